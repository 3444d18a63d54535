//! The `echo` workload: a node must return the value that it receives.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body};
use rand::{Rng, RngCore};
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "echo",
    description: "Clients send strings from \"Please echo 0\" to \"Please echo 127\" and expect the same string \
           back.",
    settings: &[],
    rpcs: RPCS,
    build: |_| Box::new(EchoWorkload),
};

const RPCS: &[Rpc] = &[Rpc {
    name: "echo",
    description: "Requests the same value back.",
    request: &[field("echo", FieldType::Any, "the value to send back, a string")],
    response: &[field("echo", FieldType::Any, "the same value")],
}];

const TEXT_COUNT: u64 = 128;

#[derive(Debug, Clone)]
struct EchoWorkload;

impl Workload for EchoWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        let text = format!("Please echo {}", rng.gen_range(0..TEXT_COUNT));
        body("echo", [("echo", Value::Text(text))])
    }
}
