//! `stubborn-flood`: flooding over lossy links. The sender repeats a value every 500 ms until the receiver
//! acknowledges it. The sender can't distinguish a lost value from a lost acknowledgement, so the receiver
//! acknowledges duplicates too. These are the stubborn links of Guerraoui and Rodrigues, Introduction to
//! Reliable Distributed Programming (2006, chapter 2).
//!
//! Once the links work for long enough, every acknowledged broadcast reaches all nodes, and the traffic
//! stops. A node never stops retrying, because no timeout proves that a neighbour has crashed. A node that
//! crashes permanently loses its values and its pending retries.
//!
//! Without loss, the acknowledgements double the cost of `flood`. Clients don't wait for them.
//!
//! Nodes send `gossip {message}` and respond with `gossip_ok {message}`.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "stubborn-flood",
    description: "Flooding with retries. It sends every new value to each neighbour except the one that it came from, and \
           again every 500 ms until that neighbour has acknowledged it.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(StubbornFlood::new(Overlay::new(OverlayKind::Topology)))),
};

/// This exceeds any round trip in the tasks: up to 200 ms, plus 50 ms if bandwidth is limited.
const RESEND_MS: u64 = 500;

#[derive(Debug, Clone)]
pub(super) struct StubbornFlood {
    overlay: Overlay,
    values: BroadcastValues,
    /// Each entry has its own timer, so that no value is resent before its acknowledgement can arrive.
    unacknowledged: BTreeSet<PendingGossip>,
}

/// The index of a value that was sent to a neighbour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PendingGossip {
    to: ProcessId,
    index: u32,
}

impl PendingGossip {
    fn new(to: ProcessId, index: usize) -> Self {
        Self { to, index: u32::try_from(index).expect("a run has fewer than 2^32 values") }
    }

    /// Returns the timer token: the index is in the upper 32 bits, and the neighbour is in the lower 32.
    const fn token(self) -> u64 {
        (self.index as u64) << 32 | self.to.0 as u64
    }

    const fn from_token(token: u64) -> Self {
        Self { to: ProcessId(token as u32), index: (token >> 32) as u32 }
    }
}

impl StubbornFlood {
    pub fn new(overlay: Overlay) -> Self {
        Self { overlay, values: BroadcastValues::default(), unacknowledged: BTreeSet::new() }
    }

    fn on_topology(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        self.overlay.on_topology(message, context);
        let neighbours = self.overlay.neighbours(context);
        // Stop sending to former neighbours, because they may never acknowledge.
        let (retained, dropped) =
            self.unacknowledged.iter().partition::<BTreeSet<_>, _>(|gossip| neighbours.contains(&gossip.to));
        self.unacknowledged = retained;
        dropped.into_iter().for_each(|gossip| context.cancel_timer(gossip.token()));
    }

    fn send_value(&mut self, gossip: PendingGossip, context: &mut NodeContext<'_, '_>) {
        self.unacknowledged.insert(gossip);
        context.send(gossip.to, "gossip", [("message", self.values.get(gossip.index as usize).clone())]);
        context.set_timer(gossip.token(), RESEND_MS);
    }

    /// Stops the retries for only this neighbour and this value.
    fn on_ack(&mut self, from: ProcessId, value: &Value, context: &mut NodeContext<'_, '_>) {
        let Some(index) = self.values.index_of(value) else { return };
        let gossip = PendingGossip::new(from, index);
        if self.unacknowledged.remove(&gossip) {
            context.cancel_timer(gossip.token());
        }
    }
}

impl Protocol for StubbornFlood {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.kind == "topology" {
            self.on_topology(message, context);
        }
        let new_index = match (message.kind, message.get("message")) {
            ("gossip", Some(value)) => {
                // Acknowledge duplicates too, because the previous acknowledgement may have been lost.
                context.reply(message, "gossip_ok", [("message", value.clone())]);
                self.values.insert(value)
            }
            ("gossip_ok", Some(value)) => return self.on_ack(message.from, value, context),
            _ => self.values.handle_client_request(message, context),
        };
        let Some(index) = new_index else { return };
        for neighbour in self.overlay.neighbours_except(message.from, context) {
            self.send_value(PendingGossip::new(neighbour, index), context);
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        self.send_value(PendingGossip::from_token(token), context);
    }

    fn variables(&self) -> Fields {
        let unacknowledged =
            self.unacknowledged.iter().map(|gossip| self.values.get(gossip.index as usize).clone());
        vec![("messages", self.values.to_list()), ("unconfirmed", list(unacknowledged))]
    }
}
