//! Why operations on a container contradict each other, or why they are no special case.

use crate::phrases::join_and;

/// Operations that no order explains.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contradiction {
    /// Positions in what was given, ascending.
    pub operations: Vec<usize>,
    /// Why no order explains them.
    pub reason: ContradictionReason,
}

/// Why no order explains some operations. Values are as they were given.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContradictionReason {
    /// It was taken out, or seen, and nobody ever put it in.
    NeverInserted {
        /// Which.
        value: u32,
    },
    /// It was put in once and taken out twice.
    RemovedTwice {
        /// Which.
        value: u32,
    },
    /// Its removal had returned before its insertion was called.
    RemovedBeforeInserted {
        /// Which.
        value: u32,
    },
    /// It was seen before its insertion was called.
    SeenBeforeInserted {
        /// Which.
        value: u32,
    },
    /// It was seen in a look called after its removal had returned.
    SeenAfterRemoved {
        /// Which.
        value: u32,
    },
    /// It was looked for and not found while it was surely inside.
    MissedWhilePresent {
        /// Which.
        value: u32,
    },
    /// In a queue, the first was in before the second was inserted, and the second was out before the removal of the
    /// first was called, if it ever was.
    Overtaken {
        /// The one that was inserted first.
        first: u32,
        /// The one that was removed first.
        second: u32,
        /// Whether a removal of the first was ever called.
        was_first_removed: bool,
    },
    /// In a priority queue, something smaller was inside all through the removal.
    NotSmallest {
        /// What was removed.
        removed: u32,
        /// Smaller values, one of which was inside at each moment, in order of time.
        present: Vec<u32>,
    },
    /// In a stack, at each moment of a while one of these was surely inside, so one of them lay below all others: it
    /// came in before that while and left after it. None can have.
    NoneAtBottom {
        /// The values, in order of time.
        values: Vec<u32>,
    },
    /// It was found empty, and at each moment of that one of these was surely inside.
    EmptyWhilePresent {
        /// The values, in order of time.
        present: Vec<u32>,
    },
    /// These must have been taken out, each in time, by removals of which nobody knows what they took: there are too few.
    TooFewRemovals {
        /// The values.
        values: Vec<u32>,
    },
}

impl ContradictionReason {
    /// The reason in a sentence; `name` tells how a value is shown.
    pub fn describe(&self, name: impl Fn(u32) -> String) -> String {
        match self {
            Self::NeverInserted { value } => {
                format!("A client found {}, but no client ever added it.", name(*value))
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

/// Why something is not the special case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotCovered {
    /// Values are not all different.
    InsertedTwice {
        /// The one that was inserted again.
        value: u32,
    },
    /// Removals of which nobody knows what they took leave more than one way open.
    UnknownRemovals {
        /// How many there are.
        count: usize,
    },
    /// The container has no such operation, or one of which nobody knows what it took returned.
    UnsupportedOperation {
        /// Which, by its position in what was given.
        operation: usize,
    },
}

/// Why a decider stops before its end.
pub(super) enum DecisionError {
    Contradiction(Contradiction),
    NotCovered(NotCovered),
}

impl DecisionError {
    /// A contradiction of some operations.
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
