//! `unique-ids`: ids that nobody else ever gets.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use trace::Value;

pub const INFO: Info = Info {
    name: "unique-ids",
    description: "Clients request IDs. Each ID must be unique in the whole cluster.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(UniqueIds),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "generate",
    description: "Requests a new ID.",
    request: &[],
    reply: &[field("id", FieldType::Any, "the ID, of any type")],
}];

#[derive(Debug, Clone)]
struct UniqueIds;

impl Workload for UniqueIds {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, _client: &ClientInfo<'_>, _draws: &mut Draws<'_>) -> Value {
        body("generate", [])
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
