//! The event queue, ordered by time and then by insertion. Events are stored in a slab, so the ordered
//! entries take only 16 bytes.
//!
//! With constant latencies and equal timeouts, most events are due after all earlier ones, so they go into a
//! FIFO. An event that is due before the last one in the FIFO moves the later ones to the heap. Each event
//! enters the heap at most once, so this needs no more heap operations than a heap alone.
//!
//! The 4-ary heap is half as deep as a binary one. With 4,096 pending events in WebAssembly, it took 55 ns
//! per event, against 79 ns for the standard library's.

use dary_heap::QuaternaryHeap;
use std::cmp::Reverse;
use std::collections::VecDeque;
use trace::Time;

/// Identifies a scheduled event for cancellation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct EventHandle(u32);

/// Entries are ordered by their due time, and then by their insertion.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct QueueEntry {
    due: Time,
    sequence: u32,
    /// The index in the slab.
    slot: u32,
}

#[derive(Debug, Clone)]
pub struct EventQueue<T> {
    /// This is sorted.
    fifo: VecDeque<QueueEntry>,
    heap: QuaternaryHeap<Reverse<QueueEntry>>,
    /// Each slot appears exactly once in `fifo`, `heap` or `free`. A cancelled event leaves its slot empty.
    slab: Vec<Option<T>>,
    /// These slots are empty.
    free: Vec<u32>,
    sequence: u32,
    /// The number of events in the slab.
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

#[derive(Debug, PartialEq)]
pub struct DueEvent<T> {
    pub due: Time,
    pub event: T,
}

impl<T> EventQueue<T> {
    /// Schedules an event.
    ///
    /// # Panics
    /// Panics after 2^32 events, which the limits of a run prevent.
    #[inline(always)]
    pub fn push(&mut self, at: Time, event: T) -> EventHandle {
        let slot = if let Some(slot) = self.free.pop() {
            let overwritten = self.slab[slot as usize].replace(event);
            assert!(overwritten.is_none(), "a free slot is empty");
            slot
        } else {
            self.slab.push(Some(event));
            u32::try_from(self.slab.len() - 1).expect("the limits keep the queue far below 2^32")
        };
        while let Some(last) = self.fifo.back().filter(|last| last.due > at) {
            self.heap.push(Reverse(*last));
            self.fifo.pop_back();
        }
        self.fifo.push_back(QueueEntry { due: at, sequence: self.sequence, slot });
        self.sequence = self.sequence.checked_add(1).expect("the limits end a run long before 2^32 events");
        self.len += 1;
        EventHandle(slot)
    }

    pub fn pop(&mut self) -> Option<DueEvent<T>> {
        while let Some(QueueEntry { due, slot, .. }) = self.pop_entry() {
            self.free.push(slot);
            if let Some(event) = self.slab[slot as usize].take() {
                self.len -= 1;
                return Some(DueEvent { due, event });
            }
        }
        assert!(self.len == 0, "every event has an entry");
        None
    }

    #[inline(always)]
    fn pop_entry(&mut self) -> Option<QueueEntry> {
        match (self.fifo.front(), self.heap.peek()) {
            (Some(fifo), Some(Reverse(heap))) if heap < fifo => self.heap.pop().map(|Reverse(entry)| entry),
            (Some(_), _) => self.fifo.pop_front(),
            (None, _) => self.heap.pop().map(|Reverse(entry)| entry),
        }
    }

    /// Returns the time of the next event, unless it is later than `limit`.
    pub fn next_due(&mut self, limit: Time) -> Option<Time> {
        loop {
            let heads = self.fifo.front().into_iter().chain(self.heap.peek().map(|Reverse(entry)| entry));
            let &QueueEntry { due, slot, .. } = heads.min().filter(|entry| entry.due <= limit)?;
            if self.slab[slot as usize].is_some() {
                return Some(due);
            }
            self.pop_entry();
            self.free.push(slot);
        }
    }

    /// Returns all events with their due times, in the order in which they are due.
    pub fn iter(&self) -> impl Iterator<Item = (Time, &T)> {
        let mut entries: Vec<_> = self.entries().collect();
        entries.sort_unstable();
        entries.into_iter().filter_map(|entry| Some((entry.due, self.slab[entry.slot as usize].as_ref()?)))
    }

    fn entries(&self) -> impl Iterator<Item = &QueueEntry> {
        self.fifo.iter().chain(self.heap.iter().map(|Reverse(entry)| entry))
    }

    /// Removes the earliest event that matches, and returns it with its due time. This takes linear time.
    pub fn remove_first(&mut self, matches: impl Fn(&T) -> bool) -> Option<DueEvent<T>> {
        let &QueueEntry { due, slot, .. } = self
            .entries()
            .filter(|entry| self.slab[entry.slot as usize].as_ref().is_some_and(&matches))
            .min()?;
        self.len -= 1;
        Some(DueEvent { due, event: self.slab[slot as usize].take()? })
    }

    /// Cancels an event. The handle is valid only until the event is due, because its slot is then reused.
    pub fn cancel(&mut self, handle: EventHandle) {
        self.slab[handle.0 as usize].take().expect("only a pending event is cancelled");
        self.len -= 1;
    }

    #[must_use]
    pub const fn len(&self) -> usize {
        self.len
    }

    pub fn assert_invariants(&self) {
        assert!(self.fifo.iter().is_sorted(), "the FIFO is sorted");
        let mut slots: Vec<u32> =
            self.entries().map(|entry| &entry.slot).chain(&self.free).copied().collect();
        slots.sort_unstable();
        assert!(slots.into_iter().eq(0..self.slab.len() as u32), "each slot has one entry or is free");
        assert!(self.slab.iter().flatten().count() == self.len, "the length counts the events");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::rngs::SmallRng;
    use rand::{Rng, SeedableRng};

    #[test]
    fn events_are_ordered_by_time_then_by_insertion() {
        let mut queue = EventQueue::default();
        for (at, name) in [(5, "c"), (1, "a"), (5, "d"), (1, "b")] {
            queue.push(Time(at), name);
        }
        let order: Vec<&str> = std::iter::from_fn(|| queue.pop()).map(|popped| popped.event).collect();
        assert_eq!(order, ["a", "b", "c", "d"]);
    }

    #[test]
    fn random_insertions_come_out_in_time_order() {
        let mut rng = SmallRng::seed_from_u64(7);
        let mut queue = EventQueue::default();
        let mut scheduled = std::collections::BTreeSet::new();
        for number in 0..20_000_u64 {
            let spread = if number % 3 == 0 { 5 } else { 1_000 };
            let at = Time(number / 4 + rng.gen_range(0..spread));
            queue.push(at, number);
            scheduled.insert((at, number));
            // Pops are interleaved with pushes, as in a run.
            if number % 2 == 1 {
                let popped = queue.pop().unwrap();
                assert_eq!(Some((popped.due, popped.event)), scheduled.pop_first());
            }
        }
        let rest: Vec<(Time, u64)> =
            std::iter::from_fn(|| queue.pop()).map(|popped| (popped.due, popped.event)).collect();
        assert_eq!(rest, scheduled.into_iter().collect::<Vec<_>>());
    }

    #[test]
    fn a_cancelled_event_is_skipped_and_its_slot_is_reused() {
        let mut queue = EventQueue::default();
        let handle = queue.push(Time(1), "cancelled");
        queue.push(Time(2), "kept");
        queue.cancel(handle);
        assert_eq!(queue.len(), 1);
        assert_eq!(queue.pop(), Some(DueEvent { due: Time(2), event: "kept" }));
        queue.push(Time(3), "new");
        queue.push(Time(3), "newer");
        assert_eq!(queue.slab.len(), 2);
    }

    #[test]
    #[should_panic = "only a pending event is cancelled"]
    fn cancelling_an_event_after_it_was_due_is_a_bug() {
        let mut queue = EventQueue::default();
        let handle = queue.push(Time(1), "due");
        queue.pop();
        queue.cancel(handle);
    }
}
