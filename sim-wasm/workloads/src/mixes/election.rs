//! The `election` workload: clients ask every node for the current leader.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use rand::RngCore;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "election",
    description: "Clients ask their nodes which node is the leader. At the end every client asks once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(ElectionWorkload),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "leader",
    description: "Requests the leader that the node knows.",
    request: &[],
    response: &[
        field("leader", FieldType::Any, "the leader's name, or null if the node knows no leader"),
        field(
            "term",
            FieldType::Int,
            "the term of this leader: each term has at most one leader, and terms never decrease",
        ),
    ],
}];

#[derive(Debug, Clone)]
struct ElectionWorkload;

impl Workload for ElectionWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, _rng: &mut dyn RngCore) -> Value {
        body("leader", [])
    }

    fn final_read_type(&self) -> Option<&'static str> {
        Some("leader")
    }

    fn is_read_only(&self, _request: &str) -> bool {
        true
    }
}
