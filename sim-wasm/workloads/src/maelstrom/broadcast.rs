//! The `broadcast` workload: clients send a topology, then values that must reach every node.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::topology::{TOPOLOGIES, Topology};
use crate::workload::{ClientInfo, Workload, body, int};
use rand::{Rng, RngCore};
use settings::{Setting, SettingType};
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "broadcast",
    description: "The clients first send the topology to every node. Then half of the operations broadcast the \
           numbers 0, 1, 2, ..., and half read the values of a node. At the end every client reads once more.",
    settings: &[Setting {
        name: "topology",
        value_type: SettingType::Choice { default: "grid", choices: &TOPOLOGIES },
        description: "which nodes are neighbours; tree means tree2",
    }],
    rpcs: RPCS,
    build: |settings| {
        let topology = Topology::from_name(settings.choice("topology"));
        let topology = topology.expect("the setting accepts only names of topologies");
        Box::new(BroadcastWorkload { topology, next_value: 0 })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "topology",
        description: "Sends the neighbours of each node. A node with several clients receives it several times.",
        request: &[field(
            "topology",
            FieldType::Map,
            "for each node's name, a list of its neighbours' names",
        )],
        response: &[],
    },
    Rpc {
        name: "broadcast",
        description: "Asks the node to spread a value to all nodes.",
        request: &[field("message", FieldType::Any, "the value, a number that no other broadcast uses")],
        response: &[],
    },
    Rpc {
        name: "read",
        description: "Requests all values that the node has.",
        request: &[],
        response: &[field("messages", FieldType::List, "the values, in any order")],
    },
];

#[derive(Debug, Clone)]
struct BroadcastWorkload {
    topology: Topology,
    next_value: u64,
}

impl Workload for BroadcastWorkload {
    fn setup_request(&self, client: &ClientInfo<'_>) -> Option<Value> {
        Some(body("topology", [("topology", self.topology.to_value(client.nodes))]))
    }

    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if rng.gen_ratio(1, 2) {
            return body("read", []);
        }
        self.next_value += 1;
        body("broadcast", [("message", int(self.next_value - 1))])
    }

    fn final_read_type(&self) -> Option<&'static str> {
        Some("read")
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "read"
    }

    fn last_unique_number(&self) -> u64 {
        self.next_value
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.next_value = last;
    }
}
