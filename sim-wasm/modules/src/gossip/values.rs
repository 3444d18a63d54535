//! What a node of this track knows: values, each once, in the order in which they first came; and how it answers the
//! clients of Maelstrom's broadcast workload about them. How a value goes on from here is each module's own affair.
//!
//! | request | answer |
//! | --- | --- |
//! | `broadcast {message}` | `broadcast_ok`, at once: this node has it, which says nothing about the others |
//! | `read {}` | `read_ok {messages}`: all that this node has, each value once |
//! | `topology {topology}` | `topology_ok`; what it tells is for [`super::overlay`] |
//! | `figures {figures}` | none: a referee tells what a load came to, and the node shows it |
//!
//! Anything else that asks for an answer is refused with code 10, a broadcast without a value with code 12.

use crate::kit::{Message, NodeContext, list};
use std::collections::BTreeMap;
use trace::Value;

/// Values in the order of first arrival.
#[derive(Debug, Clone, Default)]
pub(super) struct BroadcastValues {
    /// The place of each, by its JSON.
    indices: BTreeMap<String, usize>,
    in_order: Vec<Value>,
}

impl BroadcastValues {
    /// Keeps a value; its place, if it is new.
    pub fn insert(&mut self, value: &Value) -> Option<usize> {
        let (text, index) = (value.to_json(), self.in_order.len());
        if self.indices.contains_key(&text) {
            return None;
        }
        self.indices.insert(text, index);
        self.in_order.push(value.clone());
        Some(index)
    }

    /// Where a known value stands.
    pub fn index_of(&self, value: &Value) -> Option<usize> {
        self.indices.get(&value.to_json()).copied()
    }

    /// The value at a place that [`BroadcastValues::insert`] has given.
    pub fn get(&self, index: usize) -> &Value {
        &self.in_order[index]
    }

    /// All of them.
    pub fn to_list(&self) -> Value {
        list(self.in_order.iter().cloned())
    }

    /// All that are not among these.
    pub fn without(&self, excluded: &[Value]) -> Value {
        let mut is_included = vec![true; self.in_order.len()];
        excluded.iter().filter_map(|value| self.index_of(value)).for_each(|index| is_included[index] = false);
        let included = self.in_order.iter().zip(is_included).filter(|(_, is_included)| *is_included);
        list(included.map(|(value, _)| value.clone()))
    }

    /// Answers a client; the place of a value that was broadcast, if it is new.
    pub fn handle_client_request(
        &mut self,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<usize> {
        match (message.kind, message.get("message")) {
            ("broadcast", Some(value)) => {
                context.reply(message, "broadcast_ok", []);
                return self.insert(value);
            }
            ("broadcast", None) => context.reply_error(message, 12, "a broadcast has a message"),
            ("read", _) => context.reply(message, "read_ok", [("messages", self.to_list())]),
            ("topology", _) => context.reply(message, "topology_ok", []),
            ("figures", _) => publish_metrics(message, context),
            _ if message.in_reply_to().is_some() || message.get("msg_id").is_none() => {}
            (other, _) => {
                context.reply_error(message, 10, format!("it spreads values, and knows no {other}"))
            }
        }
        None
    }
}

/// Shows the numbers that a referee tells.
fn publish_metrics(message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
    let Some(Value::Map(metrics)) = message.get("figures") else { return };
    for (name, value) in metrics {
        context.metric(name, value.clone());
    }
}
