//! What a byzantine process does to what it sends: it says other things to others, keeps silent,
//! repeats what it heard, borrows names where nobody checks them. It cannot make another's mark.

use crate::chooser::{Draw, DrawKind};
use crate::falsify::falsify;
use crate::network::Probability;
use crate::world::World;
use std::collections::VecDeque;
use std::sync::Arc;
use trace::{FaultId, Payload, ProcessId};

/// How often a liar does what; never where `None`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ByzantineRules {
    /// It does not send what it should.
    pub silent: Option<Probability>,
    /// It changes a value, another one for each receiver.
    pub equivocate: Option<Probability>,
    /// It sends something that it heard before along with it.
    pub replay: Option<Probability>,
    /// It sends in another node's name, where senders are not authenticated.
    pub forge: Option<Probability>,
}

/// A process that may lie.
#[derive(Debug, Clone)]
pub(crate) struct ByzantineState {
    pub fault: FaultId,
    pub rules: ByzantineRules,
    received: VecDeque<(ProcessId, Arc<Payload>)>,
}

/// Messages that a liar remembers.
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

/// A message as a liar sends it: in whose name, and what.
type ByzantineMessage = (ProcessId, Arc<Payload>);

impl World {
    /// What a liar sends instead of a message of its own.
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
