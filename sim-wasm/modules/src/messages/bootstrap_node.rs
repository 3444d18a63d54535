//! `bootstrap-node`: a node that has to be told who it is. The same program runs on every node, and when it was written
//! nobody knew how many there would be: so a first message, `init`, names the node and all members of its cluster. On
//! a network nothing comes first for sure. Whoever asks too early is refused with code 11, which promises that nothing
//! was done; whoever sends an `init` again is answered again, and what the newest one says counts; and after a crash the
//! node knows nothing until it is told anew, for its cluster may have changed.
//!
//! It promises that what it says follows from the newest `init` of this life. It cannot promise that this is still true:
//! while a cluster grows from three to five, two nodes of the old list and three of the new one are majorities of
//! different lists and need not share a member (Ongaro and Ousterhout, In Search of an Understandable Consensus
//! Algorithm, 2014, section 6, is about the way out).
//!
//! | message | answer |
//! | --- | --- |
//! | `init {node_id, node_ids}` | `init_ok` |
//! | `who {}` | `who_ok {node_id, peers, majority}`, or an `error` with code 11 before any `init` |
//!
//! `init` and its error codes are Maelstrom's. A majority is the smallest number that is more than half.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "bootstrap-node",
    description: "Learns its own name and the names of all nodes from `init {node_id, node_ids}`. `who {}` → `who_ok \
           {node_id, peers, majority}`. Before the first `init` after a start, it responds with error 11 \
           (temporarily unavailable).",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(BootstrapNode { config: None })),
};

#[derive(Debug, Clone)]
struct BootstrapNode {
    config: Option<ClusterConfig>,
}

/// What an `init` has said.
#[derive(Debug, Clone)]
struct ClusterConfig {
    node_id: String,
    node_ids: Vec<String>,
}

impl ClusterConfig {
    /// Reads one; `None` for one that leaves out who is meant, or who is a member.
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
    fn restarted(&self) -> Self {
        Self { config: None }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, &self.config) {
            _ if message.in_reply_to().is_some() => {}
            ("init", _) => match ClusterConfig::parse(message) {
                Some(init) => {
                    self.config = Some(init);
                    context.reply(message, "init_ok", []);
                }
                None => {
                    context.reply_error(message, 12, "an init has a node_id, and it is one of its node_ids")
                }
            },
            ("who", Some(init)) => context.reply(message, "who_ok", init.fields()),
            ("who", None) => context.reply_error(message, 11, "no init has come yet"),
            (other, _) => context.reply_error(message, 10, format!("this node knows no {other}")),
        }
    }

    fn variables(&self) -> Fields {
        self.config.as_ref().map_or_else(Fields::new, |init| init.fields().into())
    }
}
