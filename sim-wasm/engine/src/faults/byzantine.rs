//! Byzantine behaviour: omitting, altering and replaying messages, and forging senders. A Byzantine process
//! can't forge signatures.

use super::falsify::falsify;
use crate::network::{Probability, link_key};
use crate::random::chooser::{Draw, DrawKind};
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

    /// Applies the rules to one message. `forgeable` lists the nodes that the process can impersonate.
    fn tamper(
        &self,
        from: ProcessId,
        payload: Arc<Payload>,
        forgeable: &[ProcessId],
        choose: &mut dyn FnMut(u64) -> u64,
    ) -> Vec<ByzantineMessage> {
        if occurs(self.rules.silent, choose) {
            return Vec::new();
        }
        let can_forge = !forgeable.is_empty();
        let sender = if can_forge && occurs(self.rules.forge, choose) {
            forgeable[choose(forgeable.len() as u64) as usize]
        } else {
            from
        };
        let falsified = match &*payload {
            Payload::Body(body) if occurs(self.rules.equivocate, choose) => falsify(body, choose),
            _ => None,
        };
        let mut messages = vec![ByzantineMessage {
            sender,
            payload: falsified.map_or(payload, |body| Arc::new(Payload::Body(body))),
        }];
        if !self.received.is_empty() && occurs(self.rules.replay, choose) {
            let (original_sender, replayed) = &self.received[choose(self.received.len() as u64) as usize];
            messages.push(ByzantineMessage {
                sender: if can_forge { *original_sender } else { from },
                payload: Arc::clone(replayed),
            });
        }
        messages
    }
}

fn occurs(probability: Option<Probability>, choose: &mut dyn FnMut(u64) -> u64) -> bool {
    probability.is_some_and(|ratio| choose(u64::from(ratio.denominator)) < u64::from(ratio.numerator))
}

pub(crate) struct ByzantineMessage {
    /// The claimed sender, which may be forged.
    pub sender: ProcessId,
    pub payload: Arc<Payload>,
}

impl World {
    /// Returns the messages that a Byzantine process sends in place of `payload`.
    pub(crate) fn byzantine_messages(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        payload: Arc<Payload>,
    ) -> Vec<ByzantineMessage> {
        let can_forge = self.network.unauthenticated.is_some();
        let nodes = self.directory.nodes.iter().copied();
        let forgeable: Vec<_> = nodes.filter(|node| can_forge && *node != from && *node != to).collect();
        let entry = &mut self.processes[from.index()];
        let Some(byzantine) = &entry.byzantine else {
            return vec![ByzantineMessage { sender: from, payload }];
        };
        entry.byzantine_sends += 1;
        let subject = link_key(from, to);
        let mut draw_count = 0;
        byzantine.tamper(from, payload, &forgeable, &mut |options| {
            draw_count += 1;
            let sequence = (entry.byzantine_sends << 8) | draw_count;
            self.chooser.choose_checked(Draw { kind: DrawKind::Byzantine, subject, sequence }, options)
        })
    }
}
