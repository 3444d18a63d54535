//! Decides linearizability in near-linear time for queues, stacks, priority queues and sets with distinct
//! values.
//!
//! With distinct values, each removal matches one insertion, so the search reduces to a problem about time
//! intervals. See Lee and Mathur (Efficient decrease-and-conquer linearizability monitoring, OOPSLA 2025) and
//! Abdulla et al. (Efficient linearizability monitoring, PLDI 2025). Queues and empty containers use the
//! forbidden patterns of Henzinger, Sezgin and Vafeiadis (Aspect-oriented linearizability proofs, CONCUR
//! 2013) and Bouajjani et al. (On reducing linearizability to state reachability, ICALP 2015).
//!
//! Architecture Invariant: inputs and outputs are plain numbers, without histories, functions or names. Other
//! inputs are [`NotCovered`] and left to the general search.

mod cover;
mod lifetimes;
mod priority_queue;
mod queue;
mod reason;
mod set;
mod stack;
mod unknown;

pub use reason::{Contradiction, ContradictionReason, NotCovered};

use lifetimes::ValueLifetimes;
use reason::DecisionError;

/// The return position of an operation with an unknown outcome.
pub const OPEN: u32 = u32::MAX;

/// An operation on a container. All call and return positions (endpoints) are distinct, and only their order
/// matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ContainerOperation {
    pub action: ContainerAction,
    pub called: u32,
    /// [`OPEN`] if the outcome is unknown. The operation may then take effect at any time after its call, or
    /// never.
    pub returned: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ContainerAction {
    Insert(u32),
    Remove(u32),
    /// A removal that found the container empty.
    RemoveEmpty,
    /// An open removal, which may have removed any value.
    RemoveUnknown,
    /// A lookup and its result. Only sets support it.
    Contains(u32, bool),
}

/// `Ok(None)` if the operations are linearizable, `Ok(Some(_))` if they aren't, and `Err` if the general
/// search is needed.
pub type ContainerVerdict = Result<Option<Contradiction>, NotCovered>;

/// Checks a first-in, first-out queue in O(n log n).
pub fn queue(operations: &[ContainerOperation]) -> ContainerVerdict {
    decide(operations, &queue::QUEUE)
}

/// Checks a last-in, first-out stack in O(n log n).
pub fn stack(operations: &[ContainerOperation]) -> ContainerVerdict {
    decide(operations, &stack::STACK)
}

/// Checks a priority queue that removes the smallest value first, in O(n log n).
pub fn priority_queue(operations: &[ContainerOperation]) -> ContainerVerdict {
    decide(operations, &priority_queue::PRIORITY_QUEUE)
}

/// Checks a set, whose values can be removed and looked up in any order. Sorting the endpoints takes
/// O(n log n).
pub fn set(operations: &[ContainerOperation]) -> ContainerVerdict {
    decide(operations, &set::SET)
}

struct ContainerRules {
    has_contains: bool,
    /// Decides a history in which the value of every removal is known.
    decide: fn(&ValueLifetimes) -> Result<(), DecisionError>,
    /// Returns whether the first value, which was definitely inserted, must be removed before the second can
    /// be.
    blocks: fn(&lifetimes::ValueLifetime, &lifetimes::ValueLifetime) -> bool,
}

fn decide(operations: &[ContainerOperation], rules: &ContainerRules) -> ContainerVerdict {
    let result = ValueLifetimes::new(operations, rules.has_contains).and_then(|lifetimes| {
        if lifetimes.unknown_removals.is_empty() {
            (rules.decide)(&lifetimes)
        } else {
            unknown::decide(lifetimes, rules)
        }
    });
    match result {
        Ok(()) => Ok(None),
        Err(DecisionError::Contradiction(contradiction)) => Ok(Some(contradiction)),
        Err(DecisionError::NotCovered(reason)) => Err(reason),
    }
}
