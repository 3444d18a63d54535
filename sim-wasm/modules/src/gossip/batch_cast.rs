//! `batch-cast`: tree broadcast with batching. New values collect in one outbox per neighbour. Every 100 ms,
//! the node sends each outbox as one message, which gets one acknowledgement.
//!
//! Assume 24 links, a flush interval of T ms and 100 operations per second. Batches and acknowledgements in
//! both directions then cost at most 960 / T messages per operation. In return, each hop adds a delay of T /
//! 2 on average and T at most. Nagle's algorithm (RFC 896, 1984) makes a similar trade.
//!
//! A value stays in the outbox until an acknowledgement lists it. The node resends it after 300 ms, since a
//! round trip takes 200 ms. A batch is never empty and has at most 100 values.
//!
//! The guarantees are those of `stubborn-tree`, so a crash can lose values.
//!
//! Nodes send `gossip {messages}` and respond with `gossip_ok {messages}`.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::ProcessId;

pub const MODULE: Module = Module {
    name: "batch-cast",
    description: "The tree of `tree-cast` with batching. It collects new values for each neighbour and sends them every \
           100 ms, at most 100 in one message. It sends values again until they are acknowledged.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(BatchCast::new())),
};

const FLUSH_INTERVAL_MS: u64 = 100;
/// A value is sent again if it is still unacknowledged after this time.
const RESEND_MS: u64 = 300;
const BATCH_VALUES_MAX: usize = 100;
const FLUSH_TIMER: u64 = 0;

/// Maps the index of each unacknowledged value to the time in ms when it was last sent, if ever.
type Outbox = BTreeMap<usize, Option<u64>>;

#[derive(Debug, Clone)]
struct BatchCast {
    overlay: Overlay,
    values: BroadcastValues,
    outboxes: BTreeMap<ProcessId, Outbox>,
}

impl BatchCast {
    fn new() -> Self {
        Self {
            overlay: Overlay::new(OverlayKind::Tree),
            values: BroadcastValues::default(),
            outboxes: BTreeMap::new(),
        }
    }

    fn on_gossip(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let batch = message.list("messages");
        context.reply(message, "gossip_ok", [("messages", list(batch.iter().cloned()))]);
        for value in batch {
            let new_index = self.values.insert(value);
            self.forward(new_index, message.from, context);
        }
    }

    fn forward(&mut self, new_index: Option<usize>, sender: ProcessId, context: &NodeContext<'_, '_>) {
        let Some(index) = new_index else { return };
        for neighbour in self.overlay.neighbours_except(sender, context) {
            self.outboxes.entry(neighbour).or_default().insert(index, None);
        }
    }

    fn on_ack(&mut self, message: &Message<'_>) {
        let Some(outbox) = self.outboxes.get_mut(&message.from) else { return };
        for index in message.list("messages").iter().filter_map(|value| self.values.index_of(value)) {
            outbox.remove(&index);
        }
    }

    fn flush(&mut self, context: &mut NodeContext<'_, '_>) {
        let now_ms = context.now_ms();
        for (neighbour, outbox) in &mut self.outboxes {
            let due: Vec<usize> =
                outbox.iter().filter(|(_, sent)| is_due(**sent, now_ms)).map(|(index, _)| *index).collect();
            for batch in due.chunks(BATCH_VALUES_MAX) {
                let values = batch.iter().map(|index| self.values.get(*index).clone());
                context.send(*neighbour, "gossip", [("messages", list(values))]);
            }
            outbox.extend(due.into_iter().map(|index| (index, Some(now_ms))));
        }
    }
}

fn is_due(sent_ms: Option<u64>, now_ms: u64) -> bool {
    sent_ms.is_none_or(|sent_ms| now_ms - sent_ms >= RESEND_MS)
}

impl Protocol for BatchCast {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(FLUSH_TIMER, FLUSH_INTERVAL_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "gossip" => self.on_gossip(message, context),
            "gossip_ok" => self.on_ack(message),
            kind => {
                if kind == "topology" {
                    self.overlay.on_topology(message, context);
                    let neighbours = self.overlay.neighbours(context);
                    self.outboxes.retain(|neighbour, _| neighbours.contains(neighbour));
                }
                let new_index = self.values.handle_client_request(message, context);
                self.forward(new_index, message.from, context);
            }
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        self.flush(context);
        context.set_timer(FLUSH_TIMER, FLUSH_INTERVAL_MS);
    }

    fn variables(&self) -> Fields {
        let values = |outbox: &Outbox| list(outbox.keys().map(|index| self.values.get(*index).clone()));
        let outboxes = self.outboxes.values().map(values);
        vec![("messages", self.values.to_list()), ("outboxes", list(outboxes))]
    }
}
