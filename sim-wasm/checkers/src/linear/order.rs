//! Which operation may come next: real time's rule, and the processes' own.

use super::subhistory::Subhistory;
use crate::history::History;
use std::collections::BTreeMap;

/// No operation.
const NONE: u32 = u32::MAX;

/// The bits of a word.
const WORD_BITS: usize = 64;

/// What may come next, while operations are taken and put back (the last taken first). Operations that happened have
/// the numbers from 0; each must be taken at last.
pub(super) trait Frontier {
    /// How many that happened are not taken yet.
    fn remaining(&self) -> usize;

    /// Those that happened and may come next, in order of their calls. Called before [`Self::is_ready`].
    fn ready(&mut self, out: &mut Vec<u32>);

    /// Whether one of which nobody knows may come next, unless it was taken.
    fn is_ready(&self, open: u32) -> bool;

    /// By when one has to be taken. Of two equal calls that may come next, the one that has to be taken first may
    /// stand for both; `None` where they cannot stand for each other.
    fn deadline(&self, operation: u32) -> Option<u32>;

    /// Takes one that happened.
    fn take(&mut self, operation: u32);

    /// Puts back the one that was taken last.
    fn undo(&mut self, operation: u32);

    /// What was taken of those that happened: all before what is returned (in words), and these words.
    fn encode_taken(&self, out: &mut Vec<u64>) -> u32;
}

/// An operation that returned before another was called comes before it.
pub(super) struct RealTimeFrontier {
    /// Calls and returns, by operation.
    called: Vec<u32>,
    returned: Vec<u32>,
    /// Those not taken as a ring in order of their calls (Knuth's dancing links); the last number is its knot.
    next: Vec<u32>,
    previous: Vec<u32>,
    bits: Vec<u64>,
    ok_count: usize,
    remaining: usize,
    /// The first return of those that are ready.
    horizon: u32,
}

impl RealTimeFrontier {
    /// Nothing taken yet.
    pub(super) fn new(part: &Subhistory, history: &History) -> Self {
        let operations = || part.ops.iter().map(|op| &history.operations[op.history_index]);
        let ok_count = part.ok_count;
        let count = operation_id(ok_count);
        Self {
            called: operations().map(|operation| operation.called.0).collect(),
            returned: operations()
                .map(|operation| operation.returned.map_or(NONE, |location| location.0))
                .collect(),
            next: (1..=count).chain([0]).collect(),
            previous: [count].into_iter().chain(0..count).collect(),
            bits: vec![0; ok_count.div_ceil(WORD_BITS)],
            ok_count,
            remaining: ok_count,
            horizon: NONE,
        }
    }
}

impl Frontier for RealTimeFrontier {
    fn remaining(&self) -> usize {
        self.remaining
    }

    fn ready(&mut self, out: &mut Vec<u32>) {
        out.clear();
        self.horizon = NONE;
        let mut current = self.next[self.ok_count];
        while (current as usize) < self.ok_count && self.called[current as usize] <= self.horizon {
            self.horizon = self.horizon.min(self.returned[current as usize]);
            out.push(current);
            current = self.next[current as usize];
        }
    }

    fn is_ready(&self, open: u32) -> bool {
        self.called[open as usize] <= self.horizon
    }

    fn deadline(&self, operation: u32) -> Option<u32> {
        Some(self.returned[operation as usize])
    }

    fn take(&mut self, operation: u32) {
        let index = operation as usize;
        let (previous, next) = (self.previous[index], self.next[index]);
        self.next[previous as usize] = next;
        self.previous[next as usize] = previous;
        self.bits[index / WORD_BITS] |= 1 << (index % WORD_BITS);
        self.remaining -= 1;
    }

    fn undo(&mut self, operation: u32) {
        let index = operation as usize;
        let (previous, next) = (self.previous[index], self.next[index]);
        self.next[previous as usize] = operation;
        self.previous[next as usize] = operation;
        self.bits[index / WORD_BITS] &= !(1 << (index % WORD_BITS));
        self.remaining += 1;
    }

    /// Only operations that overlap the first one left can have been taken out of turn, so few words are left.
    fn encode_taken(&self, out: &mut Vec<u64>) -> u32 {
        let base = self.next[self.ok_count] as usize / WORD_BITS;
        let mut rest = (self.ok_count - self.remaining).saturating_sub(base * WORD_BITS);
        for word in self.bits.iter().skip(base) {
            if rest == 0 {
                break;
            }
            rest -= word.count_ones() as usize;
            out.push(*word);
        }
        operation_id(base)
    }
}

/// Operations of one process come in order of their calls; nothing else is asked. One of which nobody knows comes
/// after all that its process did before it.
pub(super) struct ProcessFrontier {
    /// Of each process its operations that happened, and how many of them were taken.
    processes: Vec<(Vec<u32>, u32)>,
    /// Of each operation its process, and how many of that process's come before it.
    positions: Vec<(usize, u32)>,
    remaining: usize,
}

impl ProcessFrontier {
    /// Nothing taken yet.
    pub(super) fn new(part: &Subhistory, history: &History) -> Self {
        let mut process_indices = BTreeMap::new();
        let mut processes: Vec<(Vec<u32>, u32)> = Vec::new();
        let mut positions = vec![(0, 0); part.ops.len()];
        let mut in_call_order: Vec<usize> = (0..part.ops.len()).collect();
        in_call_order.sort_by_key(|index| part.ops[*index].history_index);
        for index in in_call_order {
            let process = history.operations[part.ops[index].history_index].process;
            let process = *process_indices.entry(process).or_insert_with(|| {
                processes.push((Vec::new(), 0));
                processes.len() - 1
            });
            let operations = &mut processes[process].0;
            positions[index] = (process, operation_id(operations.len()));
            if index < part.ok_count {
                operations.push(operation_id(index));
            }
        }
        Self { processes, positions, remaining: part.ok_count }
    }
}

impl Frontier for ProcessFrontier {
    fn remaining(&self) -> usize {
        self.remaining
    }

    fn ready(&mut self, out: &mut Vec<u32>) {
        out.clear();
        out.extend(self.processes.iter().filter_map(|(operations, taken)| operations.get(*taken as usize)));
        out.sort_unstable();
    }

    fn is_ready(&self, open: u32) -> bool {
        let (process, before) = self.positions[open as usize];
        self.processes[process].1 >= before
    }

    fn deadline(&self, _: u32) -> Option<u32> {
        None
    }

    fn take(&mut self, operation: u32) {
        self.processes[self.positions[operation as usize].0].1 += 1;
        self.remaining -= 1;
    }

    fn undo(&mut self, operation: u32) {
        self.processes[self.positions[operation as usize].0].1 -= 1;
        self.remaining += 1;
    }

    fn encode_taken(&self, out: &mut Vec<u64>) -> u32 {
        out.extend(
            self.processes
                .chunks(2)
                .map(|pair| pair.iter().fold(0, |word, (_, taken)| (word << 32) | u64::from(*taken))),
        );
        0
    }
}

/// The number of an operation.
pub(super) fn operation_id(index: usize) -> u32 {
    u32::try_from(index).expect("a history has fewer operations than 2^32")
}
