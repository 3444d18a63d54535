//! What the replicated stores have in common: changes that count once they are durable, and rounds in which a node
//! meets one random peer.

use crate::kit::{Fields, Message, NodeContext};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// How long a round takes.
const ROUND_MS: u32 = 200;
/// The token of the timer of rounds.
const ROUND_TIMER: u64 = 0;
/// Where changes are written down, a line of JSON each.
const LOG_FILE: &str = "changes";

/// Begins the rounds at a moment of the node's own, so that nodes which start together do not act together.
pub(super) fn start_rounds(context: &mut NodeContext<'_, '_>) {
    let phase_ms = context.draw(ROUND_MS as usize);
    context.set_timer(ROUND_TIMER, phase_ms as u64);
}

/// A timer came: if it is the round's, shows one peer, whichever it is, all that is here, in a message of this type.
pub(super) fn run_round(
    token: u64,
    kind: &str,
    state: impl FnOnce() -> Fields,
    context: &mut NodeContext<'_, '_>,
) {
    if token != ROUND_TIMER {
        return;
    }
    context.set_timer(ROUND_TIMER, ROUND_MS.into());
    let peers = context.peers();
    if let Some(peer) = context.sample(peers, 1).first() {
        context.send(*peer, kind, state());
    }
}

/// All changes that this node had written down, the oldest first. A disk that cannot be read has none.
pub(super) fn read_change_log(context: &mut NodeContext<'_, '_>) -> Vec<Value> {
    let lines = context.read_lines(LOG_FILE).unwrap_or_default();
    lines.iter().filter_map(|line| Value::from_json(line).ok()).collect()
}

/// A change of the node's own, and whom to tell when it is durable.
#[derive(Debug, Clone)]
pub(super) struct PendingChange {
    /// The change as it is written down: a state that holds nothing else.
    pub(super) delta: Value,
    from: ProcessId,
    /// `put_ok` for a put.
    response_type: String,
    /// The request's number, if it has one.
    msg_id: Option<Value>,
}

impl PendingChange {
    /// Tells whoever asked for it that it is durable.
    pub(super) fn acknowledge(self, context: &mut NodeContext<'_, '_>) {
        let response = [("type", Value::Text(self.response_type))].into_iter();
        context.send_body(self.from, Value::map(response.chain(self.msg_id.map(|id| ("in_reply_to", id)))));
    }
}

/// The changes that wait for the disk, each under the token of its sync.
#[derive(Debug, Clone, Default)]
pub(super) struct PendingChanges {
    waiting: BTreeMap<u64, PendingChange>,
    last_token: u64,
}

impl PendingChanges {
    /// Writes down what a client asked for, or refuses it when there is no room.
    pub(super) fn write(&mut self, delta: Value, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if context.append_line(LOG_FILE, &delta.to_json()).is_err() {
            return context.reply_error(message, 11, "the disk is full");
        }
        self.last_token += 1;
        context.sync(LOG_FILE, self.last_token);
        let (response_type, msg_id) = (format!("{}_ok", message.kind), message.get("msg_id").cloned());
        self.waiting
            .insert(self.last_token, PendingChange { delta, from: message.from, response_type, msg_id });
    }

    /// A sync has ended: the change that it made durable. One that failed is dropped, and nobody is told: it may or may
    /// not be on the disk.
    pub(super) fn on_synced(&mut self, token: u64, ok: bool) -> Option<PendingChange> {
        self.waiting.remove(&token).filter(|_| ok)
    }
}
