//! The reasons why a container's history isn't linearizable, or why the fast path can't decide it.

use crate::phrases::join_and;

/// A set of operations that has no valid order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contradiction {
    /// Indices into the input, in ascending order.
    pub operations: Vec<usize>,
    pub reason: ContradictionReason,
}

/// The violated rule. Values have the same numbers as in the input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContradictionReason {
    /// The value was removed or found, but never inserted.
    NeverInserted { value: u32 },
    /// Two removals returned a value that was inserted at most once.
    RemovedTwice { value: u32 },
    /// The removal returned before the insertion was called.
    RemovedBeforeInserted { value: u32 },
    /// A lookup found the value before its insertion was called.
    SeenBeforeInserted { value: u32 },
    /// A lookup found the value, although it was called after the removal had returned.
    SeenAfterRemoved { value: u32 },
    /// A lookup missed the value while it was definitely present.
    MissedWhilePresent { value: u32 },
    /// In a queue, `first` was inserted before `second`, but `second` was removed before any removal of
    /// `first` was called.
    Overtaken { first: u32, second: u32, was_first_removed: bool },
    /// In a priority queue, a smaller value was present during the whole removal.
    NotSmallest {
        removed: u32,
        /// The smaller values that together cover the removal, in chronological order.
        present: Vec<u32>,
    },
    /// In a stack, these values together cover an interval, so one of them must be at the bottom throughout.
    /// But none can be inserted before the interval and removed after it.
    NoneAtBottom {
        /// The values in chronological order.
        values: Vec<u32>,
    },
    /// A removal found the container empty, although one of these values was definitely present at every
    /// moment.
    EmptyWhilePresent {
        /// The values in chronological order.
        present: Vec<u32>,
    },
    /// Only open removals can have removed these values in time, and there are too few of them.
    TooFewRemovals { values: Vec<u32> },
}

impl ContradictionReason {
    /// Returns the reason as a sentence. `name` formats a value.
    pub fn describe(&self, name: impl Fn(u32) -> String) -> String {
        match self {
            Self::NeverInserted { value } => {
                format!("A client found {}, but no client successfully added it.", name(*value))
            }
            Self::RemovedTwice { value } => format!("{} was added once, but removed twice.", name(*value)),
            Self::RemovedBeforeInserted { value } => {
                format!("{} was removed before any client started to add it.", name(*value))
            }
            Self::SeenBeforeInserted { value } => {
                format!("A client found {0} before any client started to add {0}.", name(*value))
            }
            Self::SeenAfterRemoved { value } => {
                format!("A client found {0} after {0} had been removed.", name(*value))
            }
            Self::MissedWhilePresent { value } => {
                format!(
                    "A client didn't find {0}, although {0} was there during the whole call.",
                    name(*value)
                )
            }
            Self::Overtaken { first, second, was_first_removed } => {
                describe_overtaken(&name(*first), &name(*second), *was_first_removed)
            }
            Self::NotSmallest { removed, present } => {
                describe_not_smallest(&name(*removed), &value_names(present, name))
            }
            Self::NoneAtBottom { values } => describe_none_at_bottom(&value_names(values, name)),
            Self::EmptyWhilePresent { present } => describe_empty_while_present(&value_names(present, name)),
            Self::TooFewRemovals { values } => format!(
                "Later operations show that {} had been removed, but there are too few removals that could have done it.",
                join_and(&value_names(values, name), "nothing")
            ),
        }
    }
}

fn describe_overtaken(first: &str, second: &str, was_first_removed: bool) -> String {
    let end = if was_first_removed {
        format!("before any client started to remove {first}")
    } else {
        format!("and {first} never was")
    };
    format!("{first} was in the queue before {second} was added, but {second} was removed {end}.")
}

fn describe_not_smallest(removed: &str, present: &[String]) -> String {
    match present {
        [one] => format!("{removed} was removed while {one} was there, which must be removed first."),
        many => format!(
            "{removed} was removed while one of {} was there at every moment. All of these must be removed first.",
            join_and(many, "nothing")
        ),
    }
}

fn describe_none_at_bottom(values: &[String]) -> String {
    match values {
        [below, above] => format!(
            "{above} was pushed after {below}, so it was above {below}. But {below} was popped while {above} was still on the \
             stack."
        ),
        many => format!(
            "At every moment, at least one of {} was on the stack. So one of them was at the bottom all that time: pushed \
             before the others and popped after them. None of them was.",
            join_and(many, "nothing")
        ),
    }
}

fn describe_empty_while_present(present: &[String]) -> String {
    match present {
        [one] => format!("A client found nothing, although {one} was there."),
        many => {
            format!(
                "A client found nothing, although one of {} was there at every moment.",
                join_and(many, "nothing")
            )
        }
    }
}

fn value_names(values: &[u32], name: impl Fn(u32) -> String) -> Vec<String> {
    values.iter().map(|value| name(*value)).collect()
}

/// The reason why the fast path can't decide a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotCovered {
    /// The values aren't distinct.
    InsertedTwice { value: u32 },
    /// Removals with unknown values can be matched with values in more than one way.
    UnknownRemovals { count: usize },
    /// The container has no such operation, or a removal with an unknown value isn't open.
    UnsupportedOperation {
        /// An index into the input.
        operation: usize,
    },
}

/// The reason why a decision procedure returns early.
pub(super) enum DecisionError {
    Contradiction(Contradiction),
    NotCovered(NotCovered),
}

impl DecisionError {
    pub(super) fn contradiction(
        reason: ContradictionReason,
        operations: impl IntoIterator<Item = usize>,
    ) -> Self {
        let mut operations: Vec<usize> = operations.into_iter().collect();
        operations.sort_unstable();
        operations.dedup();
        Self::Contradiction(Contradiction { operations, reason })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reasons_are_described_with_the_names_of_their_values() {
        let cases = [
            (
                ContradictionReason::Overtaken { first: 1, second: 2, was_first_removed: true },
                "v1 was in the queue before v2 was added, but v2 was removed before any client started to remove v1.",
            ),
            (
                ContradictionReason::Overtaken { first: 1, second: 2, was_first_removed: false },
                "v1 was in the queue before v2 was added, but v2 was removed and v1 never was.",
            ),
            (
                ContradictionReason::NotSmallest { removed: 9, present: vec![1, 2] },
                "v9 was removed while one of v1 and v2 was there at every moment. All of these must be removed first.",
            ),
            (
                ContradictionReason::NoneAtBottom { values: vec![1, 2] },
                "v2 was pushed after v1, so it was above v1. But v1 was popped while v2 was still on the stack.",
            ),
            (
                ContradictionReason::EmptyWhilePresent { present: vec![1, 2, 3] },
                "A client found nothing, although one of v1, v2 and v3 was there at every moment.",
            ),
        ];
        for (reason, expected) in cases {
            assert_eq!(reason.describe(|value| format!("v{value}")), expected);
        }
    }
}
