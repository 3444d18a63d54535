//! Searches for an order that explains every response. This is the backtracking search of Wing and Gong (JPDC
//! 1993) with Lowe's memoization (Concurrency and Computation 2017).
//!
//! An operation is open if its outcome is unknown. Four rules prune orders that can't do better than others:
//!
//! - A read-only operation that matches the current state is taken immediately.
//! - Of equal ready calls, only the most urgent is tried, and successful ones are preferred to open ones.
//! - An open operation is taken only if it changes the state and isn't overwritten immediately.
//! - A configuration isn't visited again with a superset of its open operations ([`Memo`]).

use super::frontier::{Frontier, operation_id};
use super::memo::Memo;
use super::models::{CallEffect, StateMachine};
use crate::budget::Budget;
use trace::pluralize;

/// The memory limit of a search in 64-bit words, chosen to fit in a browser tab.
const WORDS_MAX: usize = 30_000_000;

pub(super) struct SearchResult {
    pub(super) outcome: SearchOutcome,
    /// The number of distinct configurations (taken operations and model state) that the search visited.
    pub(super) states: usize,
}

/// The variants refer to operations by their IDs in the subhistory.
pub(super) enum SearchOutcome {
    /// This order explains every response.
    Ordered(Vec<u32>),
    /// No valid order exists.
    Stuck {
        /// The first order found that contains the most successful operations.
        longest: Vec<u32>,
        /// The successful operations that are ready after `longest`.
        next: Vec<u32>,
    },
    /// The search ran out of steps or memory, as the text explains.
    LimitReached(String),
}

/// Searches for a valid order of `calls`. The first `ok_count` calls succeeded, and the others are open.
pub(super) fn search(
    machine: &mut dyn StateMachine,
    calls: &[u32],
    ok_count: usize,
    frontier: impl Frontier,
    budget: &mut Budget,
) -> SearchResult {
    let mut search = OrderSearch {
        state: machine.initial_state(),
        machine,
        calls,
        ok_count,
        frontier,
        open: OpenOperations::new(calls, ok_count),
        memo: Memo::default(),
        path: Vec::new(),
        choices: Vec::new(),
        choices_start: 0,
        ready: Vec::new(),
        words: Vec::new(),
        representatives: vec![(0, 0); calls.iter().max().map_or(0, |highest| *highest as usize + 1)],
        longest: LongestOrder::default(),
    };
    let outcome = match search.run(budget) {
        Ok(true) => SearchOutcome::Ordered(search.path.iter().map(|frame| frame.operation).collect()),
        Ok(false) => search.stuck_outcome(),
        Err(reason) => SearchOutcome::LimitReached(reason),
    };
    SearchResult { outcome, states: search.memo.len() }
}

struct OrderSearch<'a, F> {
    machine: &'a mut dyn StateMachine,
    calls: &'a [u32],
    ok_count: usize,
    frontier: F,
    open: OpenOperations,
    memo: Memo,
    state: u32,
    path: Vec<SearchFrame>,
    /// A stack of the untried choices of all states on the path. The current state's choices begin at
    /// `choices_start`, with the best one last.
    choices: Vec<u32>,
    choices_start: usize,
    /// `ready` and `words` are buffers that are reused for each state.
    ready: Vec<u32>,
    words: Vec<u64>,
    /// For each call, the last visit in which it was a choice, and the index in `ready` of the operation that
    /// represents it.
    representatives: Vec<(usize, usize)>,
    longest: LongestOrder,
}

/// A taken operation, with the data that is needed to undo it.
struct SearchFrame {
    operation: u32,
    state_before: u32,
    choices_start: usize,
}

#[derive(Default)]
struct LongestOrder {
    operations: Vec<u32>,
    ok_count: usize,
    /// The length of the prefix that `operations` shares with the current path.
    shared_prefix: usize,
}

struct OpenOperations {
    /// The operations grouped by call ID, each group in call order.
    classes: Vec<(u32, Vec<u32>)>,
    /// A bit set in which bit 0 stands for operation `first`.
    taken: Vec<u64>,
    first: usize,
}

impl<F: Frontier> OrderSearch<'_, F> {
    /// Returns whether a valid order exists.
    fn run(&mut self, budget: &mut Budget) -> Result<bool, String> {
        loop {
            self.take_matching_reads(budget)?;
            if self.frontier.remaining() == 0 {
                return Ok(true);
            }
            self.choices_start = self.choices.len();
            if self.visit()? {
                self.push_choices();
            }
            if !self.advance(budget)? {
                return Ok(false);
            }
        }
    }

    /// Afterwards, `self.ready` holds the operations that may come next.
    fn take_matching_reads(&mut self, budget: &mut Budget) -> Result<(), String> {
        let mut ready = std::mem::take(&mut self.ready);
        loop {
            self.frontier.ready(&mut ready);
            let before = self.path.len();
            for operation in &ready {
                let call = self.calls[*operation as usize];
                if self.machine.call_effect(call) == CallEffect::ReadOnly {
                    budget.step().map_err(|exhausted| exhausted.reason())?;
                    if self.machine.step(self.state, call).is_some() {
                        self.choices_start = self.choices.len();
                        self.take(*operation, self.state);
                    }
                }
            }
            if self.path.len() == before || self.frontier.remaining() == 0 {
                break;
            }
        }
        self.ready = ready;
        Ok(())
    }

    /// Records the current configuration in the memo, and returns whether it is new.
    fn visit(&mut self) -> Result<bool, String> {
        if self.memo.size_in_words() + self.machine.size_in_words() > WORDS_MAX {
            return Err(format!(
                "the search filled its memory with {} before it found an answer",
                pluralize(self.memo.len(), "state")
            ));
        }
        self.words.clear();
        let base = self.frontier.encode_taken(&mut self.words);
        Ok(self.memo.insert(self.state, base, &self.words, &self.open.taken))
    }

    /// Pushes the candidates for the next operation, with the best one last.
    fn push_choices(&mut self) {
        let stamp = self.memo.len();
        for (index, operation) in self.ready.iter().enumerate() {
            let deadline = self.frontier.deadline(*operation);
            let representative = &mut self.representatives[self.calls[*operation as usize] as usize];
            let is_first = representative.0 != stamp
                || deadline.is_some_and(|own| {
                    self.frontier.deadline(self.ready[representative.1]).is_some_and(|other| own < other)
                });
            if is_first {
                *representative = (stamp, index);
            }
        }
        for (call, operations) in &self.open.classes {
            let next =
                operations.iter().find(|open| self.frontier.is_ready(**open) && !self.open.is_taken(**open));
            if let Some(open) = next.filter(|_| self.representatives[*call as usize].0 != stamp) {
                self.choices.push(*open);
            }
        }
        for (index, operation) in self.ready.iter().enumerate().rev() {
            let representative = self.representatives[self.calls[*operation as usize] as usize];
            if representative.1 == index || self.frontier.deadline(*operation).is_none() {
                self.choices.push(*operation);
            }
        }
    }

    /// Takes the next valid choice, and backtracks as far as necessary. Returns `false` if no choice remains.
    fn advance(&mut self, budget: &mut Budget) -> Result<bool, String> {
        loop {
            while self.choices.len() > self.choices_start {
                let Some(operation) = self.choices.pop() else { break };
                budget.step().map_err(|exhausted| exhausted.reason())?;
                if let Some(next) = self.next_state(operation) {
                    self.take(operation, next);
                    return Ok(true);
                }
            }
            self.longest.update(&self.path, self.ok_count - self.frontier.remaining());
            let Some(frame) = self.path.pop() else { return Ok(false) };
            self.longest.shared_prefix = self.longest.shared_prefix.min(self.path.len());
            self.undo(&frame);
        }
    }

    /// Returns the state after the operation, or `None` if the operation is invalid here or pruned.
    fn next_state(&mut self, operation: u32) -> Option<u32> {
        let call = self.calls[operation as usize];
        let is_open = |operation: u32| operation as usize >= self.ok_count;
        let after_open = self.path.last().is_some_and(|last| is_open(last.operation));
        if after_open && self.machine.call_effect(call) == CallEffect::Overwrite {
            return None;
        }
        let next = self.machine.step(self.state, call)?;
        (next != self.state || !is_open(operation)).then_some(next)
    }

    fn take(&mut self, operation: u32, next: u32) {
        if (operation as usize) < self.ok_count {
            self.frontier.take(operation);
        } else {
            self.open.toggle(operation);
        }
        self.path.push(SearchFrame {
            operation,
            state_before: self.state,
            choices_start: self.choices_start,
        });
        self.state = next;
    }

    fn undo(&mut self, frame: &SearchFrame) {
        if (frame.operation as usize) < self.ok_count {
            self.frontier.undo(frame.operation);
        } else {
            self.open.toggle(frame.operation);
        }
        self.state = frame.state_before;
        self.choices_start = frame.choices_start;
    }

    /// Requires that the search has backtracked to the empty path.
    fn stuck_outcome(&mut self) -> SearchOutcome {
        let longest = std::mem::take(&mut self.longest.operations);
        for operation in longest.iter().filter(|operation| (**operation as usize) < self.ok_count) {
            self.frontier.take(*operation);
        }
        let mut next = Vec::new();
        self.frontier.ready(&mut next);
        SearchOutcome::Stuck { longest, next }
    }
}

impl LongestOrder {
    fn update(&mut self, path: &[SearchFrame], ok_count: usize) {
        if ok_count > self.ok_count {
            self.ok_count = ok_count;
            self.operations.truncate(self.shared_prefix);
            self.operations.extend(path[self.shared_prefix..].iter().map(|frame| frame.operation));
            self.shared_prefix = path.len();
        }
    }
}

impl OpenOperations {
    fn new(calls: &[u32], ok_count: usize) -> Self {
        let mut classes: Vec<(u32, Vec<u32>)> = Vec::new();
        for (index, call) in calls.iter().enumerate().skip(ok_count) {
            match classes.iter_mut().find(|(known, _)| known == call) {
                Some((_, operations)) => operations.push(operation_id(index)),
                None => classes.push((*call, vec![operation_id(index)])),
            }
        }
        Self { classes, taken: vec![0; (calls.len() - ok_count).div_ceil(64)], first: ok_count }
    }

    fn is_taken(&self, operation: u32) -> bool {
        let index = operation as usize - self.first;
        self.taken[index / 64] & (1 << (index % 64)) != 0
    }

    fn toggle(&mut self, operation: u32) {
        let index = operation as usize - self.first;
        self.taken[index / 64] ^= 1 << (index % 64);
    }
}
