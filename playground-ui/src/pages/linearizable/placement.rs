//! A learner's points in one history, and the questions that the checker gets about them.

use super::puzzles::{END, PUZZLES};
use worker_api::{RegisterAccess, TimedAccess};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PointPlacement {
    pub puzzle: usize,
    /// The time at which each call takes effect.
    pub points: Vec<u32>,
}

#[derive(Clone, Copy)]
pub struct AppliedCall {
    /// The position among the calls of the history.
    pub index: usize,
    pub value_before: u8,
    pub value_after: u8,
}

impl PointPlacement {
    pub fn new(puzzle: usize) -> Self {
        Self {
            puzzle,
            points: PUZZLES[puzzle]
                .calls
                .iter()
                .map(|call| call.start.midpoint(call.end.unwrap_or(END)))
                .collect(),
        }
    }

    pub const fn calls(&self) -> &'static [TimedAccess] {
        PUZZLES[self.puzzle].calls
    }

    /// Returns the calls in the order of their points.
    pub fn order(&self) -> Vec<AppliedCall> {
        let mut indices = Vec::from_iter(0..self.points.len());
        let mut value = 0;
        indices.sort_by_key(|index| self.points[*index]);
        let apply = |index: usize| {
            let value_before = value;
            if let RegisterAccess::Write(new) | RegisterAccess::Swap(_, new) = self.calls()[index].access {
                value = new;
            }
            AppliedCall { index, value_before, value_after: value }
        };
        indices.into_iter().map(apply).collect()
    }

    /// Returns the history up to each point, with every call shrunk to its point. The first one that isn't linearizable ends with the wrong point.
    pub fn prefixes(&self) -> Vec<Vec<TimedAccess>> {
        let shrink = |(rank, call): (u32, AppliedCall)| TimedAccess {
            start: 2 * rank,
            end: Some(2 * rank + 1),
            ..self.calls()[call.index]
        };
        let calls: Vec<_> = (0..).zip(self.order()).map(shrink).collect();
        (1..=calls.len()).map(|count| calls[..count].to_vec()).collect()
    }
}
