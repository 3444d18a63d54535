//! `echo`: what is sent comes back.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use trace::Value;

pub const INFO: Info = Info {
    name: "echo",
    description: "Clients send strings from \"Please echo 0\" to \"Please echo 127\" and expect the same string \
           back.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(Echo),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "echo",
    description: "Requests the same value back.",
    request: &[field("echo", FieldType::Any, "the value to send back, a string")],
    reply: &[field("echo", FieldType::Any, "the same value")],
}];

/// How many texts there are.
const TEXTS: u64 = 128;

#[derive(Debug, Clone)]
struct Echo;

impl Workload for Echo {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, _client: &ClientInfo<'_>, draws: &mut Draws<'_>) -> Value {
        let text = format!("Please echo {}", draws.below(TEXTS));
        body("echo", [("echo", Value::Text(text))])
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
