//! The messages in flight, as a sorted array. Equal networks have equal arrays, whatever order built them.

use super::RegisterNode;

/// Paxos needs the most: each of three leaders can have six messages to its peers and one of a client.
const IN_FLIGHT_MAX: usize = 23;
const NODE_BITS: u16 = 3;
const MESSAGE_BITS: u16 = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkOrder {
    /// Any message in flight can arrive next.
    Unordered,
    /// Messages from one node to another arrive in the order in which they were sent.
    Ordered,
}

/// From the highest bit: the destination, the source, and the index of the interned message.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct PackedEnvelope(u16);

impl PackedEnvelope {
    pub(super) fn new(source: RegisterNode, destination: RegisterNode, message_index: usize) -> Self {
        assert!(message_index < 1 << MESSAGE_BITS, "the model has too many distinct messages");
        let link = (u16::from(destination) << NODE_BITS) | u16::from(source);
        Self((link << MESSAGE_BITS) | message_index as u16)
    }

    pub fn source(self) -> RegisterNode {
        ((self.0 >> MESSAGE_BITS) % (1 << NODE_BITS)) as RegisterNode
    }

    pub fn destination(self) -> RegisterNode {
        (self.0 >> (MESSAGE_BITS + NODE_BITS)) as RegisterNode
    }

    pub(super) fn message_index(self) -> usize {
        usize::from(self.0 % (1 << MESSAGE_BITS))
    }

    /// Numbers the pairs of message and source without large gaps.
    pub(super) fn input_index(self) -> usize {
        (self.message_index() << NODE_BITS) | usize::from(self.source())
    }

    /// Envelopes with the same key wait in one queue.
    fn queue_key(self, order: LinkOrder) -> u16 {
        match order {
            LinkOrder::Unordered => self.0,
            LinkOrder::Ordered => self.0 >> MESSAGE_BITS,
        }
    }
}

/// The envelopes are sorted by queue key and then by age.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct PackedNetwork {
    envelopes: [PackedEnvelope; IN_FLIGHT_MAX],
    count: u8,
}

impl PackedNetwork {
    fn in_flight(&self) -> &[PackedEnvelope] {
        &self.envelopes[..usize::from(self.count)]
    }

    pub(super) fn send(&mut self, envelope: PackedEnvelope, order: LinkOrder) {
        let mut slot = usize::from(self.count);
        assert!(slot < IN_FLIGHT_MAX, "the model has more than {IN_FLIGHT_MAX} messages in flight");
        while slot > 0 && self.envelopes[slot - 1].queue_key(order) > envelope.queue_key(order) {
            self.envelopes[slot] = self.envelopes[slot - 1];
            slot -= 1;
        }
        self.envelopes[slot] = envelope;
        self.count += 1;
    }

    pub(super) fn remove(&mut self, envelope: PackedEnvelope) {
        let slot = self.in_flight().iter().position(|other| *other == envelope);
        let slot = slot.expect("only a message in flight is delivered");
        self.envelopes.copy_within(slot + 1.., slot);
        self.count -= 1;
    }

    /// Returns the oldest envelope of each queue.
    pub(super) fn deliverable(&self, order: LinkOrder) -> impl Iterator<Item = PackedEnvelope> {
        self.in_flight().chunk_by(move |a, b| a.queue_key(order) == b.queue_key(order)).map(|queue| queue[0])
    }
}

/// Hashes four envelopes at a time, and skips unused slots.
impl std::hash::Hash for PackedNetwork {
    fn hash<H: std::hash::Hasher>(&self, hasher: &mut H) {
        hasher.write_u8(self.count);
        for four in self.in_flight().chunks(4) {
            hasher.write_u64(four.iter().fold(0, |word, envelope| (word << 16) | u64::from(envelope.0)));
        }
    }
}
