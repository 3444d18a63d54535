//! `stubborn-flood`: the flood, over links that lose. Whoever gets a value confirms it, be it new or not; whoever
//! sent it sends it again every 500 ms until that confirmation comes. A lost message and a lost confirmation look
//! alike to the sender, so copies must be expected: each is confirmed, and the first is kept. That makes stubborn
//! links out of lossy ones (Guerraoui and Rodrigues, Introduction to Reliable Distributed Programming, 2006, chapter
//! 2).
//!
//! It promises: a value that one node has confirmed to a client comes to all nodes, once the links are whole for
//! long enough, and then all is silent. It never gives up, for no silence is long enough to prove that nobody is
//! there. It does not promise anything across a crash: what was not confirmed is forgotten with all the rest, and
//! nobody brings the forgotten values back.
//!
//! Where nothing is lost it costs twice what a flood does: each message and its confirmation. A client never waits
//! for any of that.
//!
//! Between nodes: `gossip {message}`, answered with `gossip_ok {message}`.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "stubborn-flood",
    description: "Flooding with retries. It sends every new value to each neighbour except the one that it came from, and \
           again every 500 ms until that neighbour has acknowledged it.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(StubbornFlood::new(Overlay::new(OverlayKind::Topology)))),
};

/// More than any trip there and back in the tasks: up to 200 ms, and 50 more where lines are narrow.
const RESEND_MS: u64 = 500;

/// A flood over some links that confirms and sends again.
#[derive(Debug, Clone)]
pub(super) struct StubbornFlood {
    overlay: Overlay,
    values: BroadcastValues,
    /// Which value was sent to whom and not confirmed yet. Each has a timer of its own, so that none is sent again
    /// before its confirmation can be back.
    unacknowledged: BTreeSet<PendingGossip>,
}

/// A value, by its place, on its way to a neighbour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PendingGossip {
    to: ProcessId,
    index: u32,
}

impl PendingGossip {
    fn new(to: ProcessId, index: usize) -> Self {
        Self { to, index: u32::try_from(index).expect("a run ends long before so many values") }
    }

    /// The name of its timer: the place in the upper half, the neighbour in the lower.
    const fn token(self) -> u64 {
        (self.index as u64) << 32 | self.to.0 as u64
    }

    /// The errand whose timer has this name.
    const fn from_token(token: u64) -> Self {
        Self { to: ProcessId(token as u32), index: (token >> 32) as u32 }
    }
}

impl StubbornFlood {
    /// One that knows nothing yet.
    pub fn new(overlay: Overlay) -> Self {
        Self { overlay, values: BroadcastValues::default(), unacknowledged: BTreeSet::new() }
    }

    fn on_topology(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        self.overlay.on_topology(message, context);
        let neighbours = self.overlay.neighbours(context);
        // Whoever is no neighbour any more may never confirm.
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

    /// That neighbour has that value. What others have, and what else it has, this does not say.
    fn on_ack(&mut self, from: ProcessId, value: &Value, context: &mut NodeContext<'_, '_>) {
        let Some(index) = self.values.index_of(value) else { return };
        let gossip = PendingGossip::new(from, index);
        if self.unacknowledged.remove(&gossip) {
            context.cancel_timer(gossip.token());
        }
    }
}

impl Protocol for StubbornFlood {
    fn restarted(&self) -> Self {
        Self::new(self.overlay.restarted())
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.kind == "topology" {
            self.on_topology(message, context);
        }
        let new_index = match (message.kind, message.get("message")) {
            ("gossip", Some(value)) => {
                // A known one too: the last confirmation may be lost.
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
