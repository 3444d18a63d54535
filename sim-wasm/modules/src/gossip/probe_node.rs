//! `probe-node`: a failure detector. Each second it asks one other node whether it is there, and if nothing comes
//! back, three others to try it: see [`super::probing`] for the probes and their messages. Who was silent to all of
//! them is a suspect; one word of it in a later turn, and it is none.
//!
//! It promises completeness: who is dead is suspected by everybody within 2 n turns. It cannot promise accuracy, as
//! no detector can where messages may be lost or late (Chandra and Toueg, 1996): with one in ten lost, one turn in
//! 130 suspects a node that is well. Nodes do not tell each other whom they suspect: that, and a verdict, is
//! `member-list`.
//!
//! Its view is `{"suspects": [names]}`.

use super::probing::{Membership, Prober};
use crate::kit::{Fields, NodeContext, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "probe-node",
    description: "Failure detector. Every second it pings one node from a shuffled list. If the node does not respond \
           within 200 ms, it asks three other nodes to ping it. If they get no response either, it suspects the \
           node until the node responds again.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(Prober::new(Suspects::default()))),
};

#[derive(Debug, Clone, Default)]
struct Suspects(BTreeSet<ProcessId>);

impl Membership for Suspects {
    const PERIOD_MS: u64 = 1_000;

    fn restarted(&self) -> Self {
        Self::default()
    }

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
