//! `probe-node`: a failure detector. Every second it probes one peer, first directly and then through three
//! other nodes: see [`super::probing`]. If the probe fails, it suspects the peer until a later probe
//! succeeds.
//!
//! The detector is complete: all nodes suspect a crashed node within 2 n periods. No detector can also be
//! accurate if messages can be lost or late (Chandra and Toueg, 1996). With 10% loss, one probe in 130
//! suspects a healthy node. Unlike in `member-list`, nodes don't share suspicions or declare nodes dead.
//!
//! The view is `{"suspects": [names]}`.

use super::probing::{Membership, Prober};
use crate::kit::{Fields, NodeContext, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "probe-node",
    description: "Failure detector. Every second it pings one node from a shuffled list. If the node does not respond \
           within 200 ms, it asks three other nodes to ping it. If they get no response either, it suspects the \
           node until the node responds again.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(Prober::new(Suspects::default()))),
};

#[derive(Debug, Clone, Default)]
struct Suspects(BTreeSet<ProcessId>);

impl Membership for Suspects {
    const PERIOD_MS: u64 = 1_000;

    fn on_probe_success(&mut self, node: ProcessId) {
        self.0.remove(&node);
    }

    fn on_probe_failure(&mut self, node: ProcessId, _context: &NodeContext<'_, '_>) {
        self.0.insert(node);
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Value {
        let names = self.0.iter().map(|node| Value::text(context.name(*node)));
        Value::map([("suspects", list(names))])
    }

    fn variables(&self) -> Fields {
        vec![("suspect_count", Value::Int(i64::try_from(self.0.len()).unwrap_or(i64::MAX)))]
    }
}
