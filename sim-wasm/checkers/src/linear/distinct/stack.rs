//! Decides last-in, first-out stacks, in which the lifetimes of any two values are disjoint or nested.
//!
//! A value whose insertion and removal overlap can be pushed and popped at once, so it is ignored. Every
//! other value is definitely present in some gaps. A hole is a gap in which no value is definitely present.
//! The stack can be assumed empty there, because any value could be popped earlier or pushed later.
//!
//! So each block of gaps between holes is checked separately. The stack is never empty within a block, so one
//! value is at the bottom throughout. Any value that can be pushed before the block and popped after it
//! qualifies. It blocks no other value, so it is eliminated, and the block splits into smaller ones. A block
//! without such a value is a contradiction.
//!
//! A value qualifies once its insertion and its removal each contain a hole. Holes never disappear, so each
//! value waits for its two holes, and each hole is processed once. This takes O(n log n) with two segment
//! trees.

use super::ContainerRules;
use super::cover;
use super::lifetimes::{ValueLifetime, ValueLifetimes};
use super::reason::{ContradictionReason, DecisionError};
use std::ops::Range;

pub(super) const STACK: ContainerRules =
    ContainerRules { has_contains: false, decide, blocks: blocks_removal };

fn decide(lifetimes: &ValueLifetimes) -> Result<(), DecisionError> {
    lifetimes.check_empty_removals()?;
    let remaining = eliminate_bottom_values(lifetimes);
    if remaining.is_empty() { Ok(()) } else { Err(contradiction(lifetimes, &remaining)) }
}

/// Repeatedly eliminates the bottom values of blocks, and returns the values that remain.
fn eliminate_bottom_values(lifetimes: &ValueLifetimes) -> Vec<usize> {
    let mut depths = DepthTree::new(lifetimes.endpoint_count + 1);
    let mut waiters = WaiterTree::new(lifetimes.endpoint_count + 1);
    let mut remaining: Vec<bool> =
        lifetimes.entries.iter().map(|lifetime| !lifetime.present_gaps().is_empty()).collect();
    for (index, lifetime) in lifetimes.entries.iter().enumerate().filter(|(index, _)| remaining[*index]) {
        depths.add(&lifetime.present_gaps(), 1);
        waiters.add(&lifetime.inserted, GapWaiter { index, is_removal: false });
        waiters.add(&lifetime.removed, GapWaiter { index, is_removal: true });
    }
    let mut holes = Vec::new();
    depths.take_holes(&mut holes);
    let mut found = vec![[false; 2]; lifetimes.entries.len()];
    while let Some(hole) = holes.pop() {
        for GapWaiter { index, is_removal } in waiters.take(hole) {
            found[index][usize::from(is_removal)] = true;
            if remaining[index] && found[index] == [true; 2] {
                remaining[index] = false;
                depths.add(&lifetimes.entries[index].present_gaps(), -1);
                depths.take_holes(&mut holes);
            }
        }
    }
    (0..remaining.len()).filter(|index| remaining[*index]).collect()
}

/// Reports the remaining block that the fewest values cover. None of them can be at its bottom.
fn contradiction(lifetimes: &ValueLifetimes, remaining: &[usize]) -> DecisionError {
    let present = |index: &usize| lifetimes.entries[*index].present_gaps();
    let mut remaining = remaining.to_vec();
    remaining.sort_unstable_by_key(|index| present(index).start);
    let mut blocks: Vec<(Range<usize>, Vec<usize>)> = Vec::new();
    for index in remaining {
        match blocks.last_mut() {
            Some((block, values)) if present(&index).start < block.end => {
                block.end = block.end.max(present(&index).end);
                values.push(index);
            }
            _ => blocks.push((present(&index), vec![index])),
        }
    }
    let chains = blocks.into_iter().map(|(block, values)| {
        cover::minimal_cover(values.iter().map(|index| (*index, present(index))), &block)
    });
    let chain = chains.min_by_key(Vec::len).unwrap_or_default();
    let chain = trim_chain(lifetimes, &chain);
    DecisionError::contradiction(
        ContradictionReason::NoneAtBottom { values: lifetimes.values(chain) },
        lifetimes.operations(chain),
    )
}

/// Removes values from both ends of the chain as long as it remains a contradiction.
fn trim_chain<'a>(lifetimes: &ValueLifetimes, mut chain: &'a [usize]) -> &'a [usize] {
    while let [_, rest @ ..] = chain
        && has_no_bottom(lifetimes, rest)
    {
        chain = rest;
    }
    while let [rest @ .., _] = chain
        && has_no_bottom(lifetimes, rest)
    {
        chain = rest;
    }
    chain
}

/// Returns whether no value of the chain can be below all others. Each value must be definitely present when
/// the next is pushed.
fn has_no_bottom(lifetimes: &ValueLifetimes, chain: &[usize]) -> bool {
    let lifetimes = || chain.iter().map(|index| &lifetimes.entries[*index]);
    let begin = lifetimes().map(|lifetime| lifetime.present_gaps().start).min();
    let end = lifetimes().map(|lifetime| lifetime.present_gaps().end).max();
    let Some(begin) = begin else { return false };
    let Some(end) = end else { return false };
    !lifetimes().any(|lifetime| lifetime.inserted.start < begin && lifetime.removed.end > end)
}

const fn blocks_removal(first: &ValueLifetime, second: &ValueLifetime) -> bool {
    second.inserted.end < first.inserted.start && first.inserted.end < second.removed.start
}

/// A range-minimum segment tree over the number of values that are definitely present in each gap.
struct DepthTree {
    size: usize,
    /// The minimum depth in each node's subtree, without the additions of its ancestors.
    minimum: Vec<i32>,
    /// The depth that each node adds to its whole subtree.
    added: Vec<i32>,
}

/// Marks a hole that was already reported. No real stack is this deep.
const TAKEN: i32 = i32::MAX / 2;

impl DepthTree {
    fn new(gaps: usize) -> Self {
        let size = gaps.next_power_of_two();
        Self { size, minimum: vec![0; 2 * size], added: vec![0; 2 * size] }
    }

    fn add(&mut self, range: &Range<usize>, depth: i32) {
        self.add_below(1, 0..self.size, range, depth);
    }

    fn add_below(&mut self, node: usize, gaps: Range<usize>, range: &Range<usize>, depth: i32) {
        if range.end <= gaps.start || gaps.end <= range.start {
            return;
        }
        if range.start <= gaps.start && gaps.end <= range.end {
            self.minimum[node] += depth;
            self.added[node] += depth;
            return;
        }
        let middle = usize::midpoint(gaps.start, gaps.end);
        self.add_below(2 * node, gaps.start..middle, range, depth);
        self.add_below(2 * node + 1, middle..gaps.end, range, depth);
        self.update_minimum(node);
    }

    /// Appends the gaps of depth 0 to `holes`. Each gap is reported only once.
    fn take_holes(&mut self, holes: &mut Vec<usize>) {
        self.take_below(1, 0, holes);
    }

    fn take_below(&mut self, node: usize, above: i32, holes: &mut Vec<usize>) {
        if self.minimum[node] + above > 0 {
            return;
        }
        if node >= self.size {
            holes.push(node - self.size);
            self.minimum[node] = TAKEN;
            return;
        }
        let above = above + self.added[node];
        self.take_below(2 * node, above, holes);
        self.take_below(2 * node + 1, above, holes);
        self.update_minimum(node);
    }

    fn update_minimum(&mut self, node: usize) {
        self.minimum[node] = self.minimum[2 * node].min(self.minimum[2 * node + 1]) + self.added[node];
    }
}

/// A segment tree of the intervals that wait for a hole. A waiter is a lifetime's index and whether the
/// interval is its removal.
struct WaiterTree {
    size: usize,
    nodes: Vec<Vec<GapWaiter>>,
}

#[derive(Clone, Copy)]
struct GapWaiter {
    /// The index of the value's lifetime.
    index: usize,
    is_removal: bool,
}

impl WaiterTree {
    fn new(gaps: usize) -> Self {
        let size = gaps.next_power_of_two();
        Self { size, nodes: vec![Vec::new(); 2 * size] }
    }

    fn add(&mut self, range: &Range<usize>, waiter: GapWaiter) {
        let mut begin = range.start + self.size;
        let mut end = range.end + self.size;
        while begin < end {
            if begin % 2 == 1 {
                self.nodes[begin].push(waiter);
                begin += 1;
            }
            if end % 2 == 1 {
                end -= 1;
                self.nodes[end].push(waiter);
            }
            begin /= 2;
            end /= 2;
        }
    }

    /// Removes and returns the waiters that are registered for this gap.
    fn take(&mut self, gap: usize) -> Vec<GapWaiter> {
        let mut taken = Vec::new();
        let mut node = gap + self.size;
        while node > 0 {
            taken.append(&mut self.nodes[node]);
            node /= 2;
        }
        taken
    }
}
