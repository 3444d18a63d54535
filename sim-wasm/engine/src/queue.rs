//! The event queue: by time, then by order of planning, so that what falls on the same instant comes in
//! the order in which it was planned. Payloads wait in a slab; what is ordered has 16 bytes.
//!
//! Most of what is planned comes later than everything planned before: links of constant latency, timers
//! of the same length. Such events stand in a row whose end grows and whose beginning is taken; what
//! would stand before the row's end drives those behind it into a heap. Each event enters the heap once at
//! the most, so that this is never dearer than the heap alone. The heap has four children a node: it is
//! half as deep, and 4,096 pending took 55 ns an event in wasm against 79 for the standard library's.

use dary_heap::QuaternaryHeap;
use std::cmp::Reverse;
use std::collections::VecDeque;
use trace::Time;

/// Where a planned event waits, for taking it back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct EventHandle(u32);

/// When, in which order of planning, and where the event waits.
type QueueEntry = (Time, u32, u32);

/// Events by time, then by order of planning.
#[derive(Debug, Clone)]
pub struct EventQueue<T> {
    fifo: VecDeque<QueueEntry>,
    heap: QuaternaryHeap<Reverse<QueueEntry>>,
    slab: Vec<Option<T>>,
    free: Vec<u32>,
    sequence: u32,
    len: usize,
}

impl<T> Default for EventQueue<T> {
    fn default() -> Self {
        Self {
            fifo: VecDeque::new(),
            heap: QuaternaryHeap::new(),
            slab: Vec::new(),
            free: Vec::new(),
            sequence: 0,
            len: 0,
        }
    }
}

impl<T> EventQueue<T> {
    /// Plans an event.
    ///
    /// # Panics
    /// After 4 billion events, which the limits of a run forbid.
    pub fn push(&mut self, at: Time, event: T) -> EventHandle {
        let slot = if let Some(slot) = self.free.pop() {
            self.slab[slot as usize] = Some(event);
            slot
        } else {
            self.slab.push(Some(event));
            u32::try_from(self.slab.len() - 1).expect("the limits keep the queue far below 2^32")
        };
        while let Some(last) = self.fifo.back().filter(|last| last.0 > at) {
            self.heap.push(Reverse(*last));
            self.fifo.pop_back();
        }
        self.fifo.push_back((at, self.sequence, slot));
        self.sequence = self.sequence.checked_add(1).expect("the limits end a run long before");
        self.len += 1;
        EventHandle(slot)
    }

    /// The next event and its time.
    pub fn pop(&mut self) -> Option<(Time, T)> {
        while let Some((at, _, slot)) = self.pop_entry() {
            self.free.push(slot);
            if let Some(event) = self.slab[slot as usize].take() {
                self.len -= 1;
                return Some((at, event));
            }
        }
        None
    }

    fn pop_entry(&mut self) -> Option<QueueEntry> {
        match (self.fifo.front(), self.heap.peek()) {
            (Some(fifo), Some(Reverse(heap))) if heap < fifo => self.heap.pop().map(|Reverse(entry)| entry),
            (Some(_), _) => self.fifo.pop_front(),
            (None, _) => self.heap.pop().map(|Reverse(entry)| entry),
        }
    }

    /// Takes a planned event back. Its slot is not used again before its time has come, so a ticket
    /// is good until then; the one who holds it must forget it when the event comes.
    pub fn cancel(&mut self, handle: EventHandle) {
        if self.slab[handle.0 as usize].take().is_some() {
            self.len -= 1;
        }
    }

    /// How many events are planned.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.len
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_ordered_by_time_then_by_insertion() {
        let mut queue = EventQueue::default();
        for (at, name) in [(5, "c"), (1, "a"), (5, "d"), (1, "b")] {
            queue.push(Time(at), name);
        }
        let order: Vec<&str> = std::iter::from_fn(|| queue.pop()).map(|(_, name)| name).collect();
        assert_eq!(order, ["a", "b", "c", "d"]);
    }

    #[test]
    fn random_insertions_come_out_in_time_order() {
        let mut state = 7_u64;
        let mut queue = EventQueue::default();
        let mut scheduled = std::collections::BTreeSet::new();
        for number in 0..20_000_u64 {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let at = Time((state >> 40) % if number % 3 == 0 { 5 } else { 1_000 } + number / 4);
            queue.push(at, number);
            scheduled.insert((at, number));
            // As in a run: now and then one is taken, and nothing comes before what was taken.
            if number % 2 == 1 {
                let popped = queue.pop().unwrap();
                assert_eq!(Some(popped), scheduled.pop_first());
            }
        }
        let rest: Vec<(Time, u64)> = std::iter::from_fn(|| queue.pop()).collect();
        assert_eq!(rest, scheduled.into_iter().collect::<Vec<_>>());
    }

    #[test]
    fn a_cancelled_event_never_comes_and_its_slot_is_used_again() {
        let mut queue = EventQueue::default();
        let handle = queue.push(Time(1), "cancelled");
        queue.push(Time(2), "kept");
        queue.cancel(handle);
        assert_eq!(queue.len(), 1);
        assert_eq!(queue.pop(), Some((Time(2), "kept")));
        queue.push(Time(3), "new");
        queue.push(Time(3), "newer");
        assert_eq!(queue.slab.len(), 2);
    }
}
