//! The `unique-ids` workload: nodes must generate IDs that are unique in the cluster.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use rand::RngCore;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "unique-ids",
    description: "Clients request IDs. Each ID must be unique in the whole cluster.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(UniqueIdsWorkload),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "generate",
    description: "Requests a new ID.",
    request: &[],
    response: &[field("id", FieldType::Any, "the ID, of any type")],
}];

#[derive(Debug, Clone)]
struct UniqueIdsWorkload;

impl Workload for UniqueIdsWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, _rng: &mut dyn RngCore) -> Value {
        body("generate", [])
    }
}
