//! The `g-set` workload: a replicated grow-only set.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body, int};
use rand::{Rng, RngCore};
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "g-set",
    description: "Half of the operations add the numbers 0, 1, 2, ... to a set, and half read it. At the end every \
           client reads once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(GSetWorkload { next_element: 0 }),
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "add",
        description: "Adds an element.",
        request: &[field("element", FieldType::Any, "the element, a number that no other add uses")],
        response: &[],
    },
    Rpc {
        name: "read",
        description: "Requests all elements.",
        request: &[],
        response: &[field("value", FieldType::List, "the elements, in any order")],
    },
];

#[derive(Debug, Clone)]
struct GSetWorkload {
    next_element: u64,
}

impl Workload for GSetWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if rng.gen_ratio(1, 2) {
            return body("read", []);
        }
        self.next_element += 1;
        body("add", [("element", int(self.next_element - 1))])
    }

    fn final_read_type(&self) -> Option<&'static str> {
        Some("read")
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "read"
    }

    fn last_unique_number(&self) -> u64 {
        self.next_element
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.next_element = last;
    }
}
