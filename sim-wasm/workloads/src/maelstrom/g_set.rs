//! `g-set`: a set that only grows.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int};
use trace::Value;

pub const INFO: Info = Info {
    name: "g-set",
    description: "Half of the operations add the numbers 0, 1, 2, ... to a set, and half read it. At the end every \
           client reads once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(GSet { added: 0 }),
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "add",
        description: "Adds an element.",
        request: &[field("element", FieldType::Any, "the element, a number that no other add uses")],
        reply: &[],
    },
    Rpc {
        name: "read",
        description: "Requests all elements.",
        request: &[],
        reply: &[field("value", FieldType::List, "the elements, in any order")],
    },
];

#[derive(Debug, Clone)]
struct GSet {
    added: u64,
}

impl Workload for GSet {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, _client: &ClientInfo<'_>, draws: &mut Draws<'_>) -> Value {
        if draws.happens(1, 2) {
            return body("read", []);
        }
        self.added += 1;
        body("add", [("element", int(self.added - 1))])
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
        (nth == 0).then(|| PlannedRequest::now(body("read", [])))
    }

    fn is_idempotent(&self, request: &str) -> bool {
        request == "read"
    }

    fn numbered(&self) -> u64 {
        self.added
    }

    fn number_after(&mut self, last: u64) {
        self.added = last;
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
