//! `election`: everybody asks who leads.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body};
use trace::Value;

pub const INFO: Info = Info {
    name: "election",
    description: "Clients ask their nodes which node is the leader. At the end every client asks once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(Election),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "leader",
    description: "Requests the leader that the node knows.",
    request: &[],
    reply: &[
        field("leader", FieldType::Any, "the leader's name, or null if the node knows no leader"),
        field(
            "term",
            FieldType::Int,
            "the term of this leader: each term has at most one leader, and terms never decrease",
        ),
    ],
}];

#[derive(Debug, Clone)]
struct Election;

impl Workload for Election {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, _client: &ClientInfo<'_>, _draws: &mut Draws<'_>) -> Value {
        body("leader", [])
    }

    fn has_finals(&self) -> bool {
        true
    }

    fn next_final(
        &mut self,
        _client: &ClientInfo<'_>,
        nth: u32,
        _draws: &mut Draws<'_>,
    ) -> Option<PlannedRequest> {
        (nth == 0).then(|| PlannedRequest::now(body("leader", [])))
    }

    fn is_idempotent(&self, _request: &str) -> bool {
        true
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
