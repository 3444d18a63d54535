//! Byzantine behaviour: omitting, altering and replaying messages, and forging senders. A Byzantine process
//! can't forge signatures.

use crate::chooser::{Draw, DrawKind};
use crate::falsify::falsify;
use crate::network::Probability;
use crate::world::World;
use std::collections::VecDeque;
use std::sync::Arc;
use trace::{FaultId, Payload, ProcessId};

/// The probability of each behaviour per message. `None` means never.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ByzantineRules {
    /// The process omits the message.
    pub silent: Option<Probability>,
    /// The process changes a value, independently for each receiver.
    pub equivocate: Option<Probability>,
    /// The process also sends a message that it received earlier.
    pub replay: Option<Probability>,
    /// The process uses another node as the sender, if authentication is off.
    pub forge: Option<Probability>,
}

#[derive(Debug, Clone)]
pub(crate) struct ByzantineState {
    pub fault: FaultId,
    pub rules: ByzantineRules,
    received: VecDeque<(ProcessId, Arc<Payload>)>,
}

/// The number of received messages that are kept for replaying.
const RECEIVED_MAX: usize = 32;

impl ByzantineState {
    pub const fn new(fault: FaultId, rules: ByzantineRules) -> Self {
        Self { fault, rules, received: VecDeque::new() }
    }

    pub fn record_received(&mut self, from: ProcessId, payload: &Arc<Payload>) {
        if self.received.len() == RECEIVED_MAX {
            self.received.pop_front();
        }
        self.received.push_back((from, Arc::clone(payload)));
    }
}

/// The claimed sender and the payload.
type ByzantineMessage = (ProcessId, Arc<Payload>);

impl World {
    /// Returns the messages that a Byzantine process sends in place of `payload`.
    pub(crate) fn byzantine_messages(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        payload: Arc<Payload>,
    ) -> Vec<ByzantineMessage> {
        let others: Vec<ProcessId> =
            self.directory.nodes.iter().copied().filter(|node| *node != from && *node != to).collect();
        let can_forge = self.network.unauthenticated.is_some() && !others.is_empty();
        let entry = &mut self.processes[from.index()];
        let Some(byzantine) = &entry.byzantine else { return vec![(from, payload)] };
        entry.byzantine_sends += 1;
        let (rules, count) = (byzantine.rules, entry.byzantine_sends);
        let received = &byzantine.received;
        let mut draw_count = 0;
        let chooser = &mut self.chooser;
        let mut choose = |options: u64| {
            draw_count += 1;
            let draw = Draw {
                kind: DrawKind::Byzantine,
                subject: Self::lie_key(from, to),
                sequence: (count << 8) | draw_count,
            };
            chooser.choose(draw, options.max(1))
        };
        let occurs = |probability: Option<Probability>, choose: &mut dyn FnMut(u64) -> u64| {
            probability.is_some_and(|probability| {
                choose(u64::from(probability.denominator)) < u64::from(probability.numerator)
            })
        };
        if occurs(rules.silent, &mut choose) {
            return Vec::new();
        }
        let mut messages = Vec::new();
        let sender = if can_forge && occurs(rules.forge, &mut choose) {
            others[choose(others.len() as u64) as usize]
        } else {
            from
        };
        messages.push(match &*payload {
            Payload::Body(body) if occurs(rules.equivocate, &mut choose) => {
                (sender, falsify(body, &mut choose).map_or(payload, |body| Arc::new(Payload::Body(body))))
            }
            _ => (sender, payload),
        });
        if !received.is_empty() && occurs(rules.replay, &mut choose) {
            let (original_sender, replayed) = &received[choose(received.len() as u64) as usize];
            messages.push((if can_forge { *original_sender } else { from }, Arc::clone(replayed)));
        }
        messages
    }
}
