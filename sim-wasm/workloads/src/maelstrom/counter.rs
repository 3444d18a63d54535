//! The `g-counter` and `pn-counter` workloads: a replicated counter, without and with decrements.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use rand::{Rng, RngCore};
use trace::Value;

pub const G_COUNTER: WorkloadInfo = WorkloadInfo {
    name: "g-counter",
    description: "Clients add a number from 0 to 4 to a counter, and read it twice as often. Maelstrom has the same \
           ratio. At the end every client reads once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(CounterWorkload { has_decrements: false }),
};

pub const PN_COUNTER: WorkloadInfo = WorkloadInfo {
    name: "pn-counter",
    description: "Half of the operations add a number from -5 to 4 to a counter, and half read it. At the end every \
           client reads once more.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(CounterWorkload { has_decrements: true }),
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "add",
        description: "Adds to the counter.",
        request: &[field(
            "delta",
            FieldType::Int,
            "the number to add; only pn-counter uses negative numbers",
        )],
        response: &[],
    },
    Rpc {
        name: "read",
        description: "Requests the value of the counter.",
        request: &[],
        response: &[field("value", FieldType::Int, "the sum of all additions that the node knows")],
    },
];

#[derive(Debug, Clone)]
struct CounterWorkload {
    has_decrements: bool,
}

impl Workload for CounterWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        // Reads, increments and decrements have the ratio 2:1:1. Without decrements, two of three operations
        // are reads.
        let is_read = if self.has_decrements { rng.gen_ratio(1, 2) } else { rng.gen_range(0..3) < 2 };
        if is_read {
            return body("read", []);
        }
        let delta_min = if self.has_decrements { -5 } else { 0 };
        body("add", [("delta", Value::Int(rng.gen_range(delta_min..=4)))])
    }

    fn final_read_type(&self) -> Option<&'static str> {
        Some("read")
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "read"
    }
}
