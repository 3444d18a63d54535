//! `bootstrap-node`: a node that learns its name and the cluster's members from an `init` message.
//!
//! Other requests can arrive before `init`. They get error 11 (temporarily unavailable), which means that
//! they had no effect. The node responds to every `init`, and uses the latest. After a crash it waits for a
//! new `init`, because the cluster may have changed.
//!
//! The configuration can be out of date. While a cluster grows from three nodes to five, a majority of the
//! old list need not overlap one of the new list. Ongaro and Ousterhout, In Search of an Understandable
//! Consensus Algorithm (2014, section 6), solve this.
//!
//! | request | response |
//! | --- | --- |
//! | `init {node_id, node_ids}` | `init_ok` |
//! | `who {}` | `who_ok {node_id, peers, majority}`, or error 11 before the first `init` |
//!
//! `init` and the error codes come from Maelstrom. A majority is the smallest number that is more than half.

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "bootstrap-node",
    description: "Learns its own name and the names of all nodes from `init {node_id, node_ids}`. `who {}` → `who_ok \
           {node_id, peers, majority}`. Before the first `init` after a start, it responds with error 11 \
           (temporarily unavailable).",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(BootstrapNode { config: None })),
};

#[derive(Debug, Clone)]
struct BootstrapNode {
    config: Option<ClusterConfig>,
}

/// The content of an `init` message.
#[derive(Debug, Clone)]
struct ClusterConfig {
    node_id: String,
    node_ids: Vec<String>,
}

impl ClusterConfig {
    /// Returns `None` if a field is missing, or if `node_ids` does not contain `node_id`.
    fn parse(message: &Message<'_>) -> Option<Self> {
        let names = message.list("node_ids").iter().map(|name| name.as_text().map(str::to_owned));
        let init =
            Self { node_id: message.text("node_id")?.to_owned(), node_ids: names.collect::<Option<_>>()? };
        init.node_ids.contains(&init.node_id).then_some(init)
    }

    fn majority(&self) -> Value {
        Value::Int(i64::try_from(self.node_ids.len() / 2 + 1).unwrap_or(i64::MAX))
    }

    fn fields(&self) -> [(&'static str, Value); 3] {
        let peers = self.node_ids.iter().filter(|name| **name != self.node_id).map(Value::text);
        [("node_id", Value::text(&self.node_id)), ("peers", list(peers)), ("majority", self.majority())]
    }
}

impl Protocol for BootstrapNode {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, &self.config) {
            _ if message.in_reply_to().is_some() => {}
            ("init", _) => match ClusterConfig::parse(message) {
                Some(init) => {
                    self.config = Some(init);
                    context.reply(message, "init_ok", []);
                }
                None => context.reply_error(
                    message,
                    MALFORMED,
                    "an init has a node_id, and it is one of its node_ids",
                ),
            },
            ("who", Some(init)) => context.reply(message, "who_ok", init.fields()),
            ("who", None) => context.reply_error(message, UNAVAILABLE, "no init has come yet"),
            (other, _) => context.reply_error(message, NOT_SUPPORTED, format!("this node knows no {other}")),
        }
    }

    fn variables(&self) -> Fields {
        self.config.as_ref().map_or_else(Fields::new, |init| init.fields().into())
    }
}
