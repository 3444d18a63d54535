//! The `election` workload: clients ask every node for the current leader.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body};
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
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next_request(&mut self, _client: &ClientInfo<'_>, _rng: &mut dyn RngCore) -> Value {
        body("leader", [])
    }

    fn has_final_requests(&self) -> bool {
        true
    }

    fn final_request(
        &mut self,
        _client: &ClientInfo<'_>,
        nth: u32,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        (nth == 0).then(|| PlannedRequest::immediate(body("leader", [])))
    }

    fn is_read_only(&self, _request: &str) -> bool {
        true
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
