//! The reference model of each container, and a brute-force search over all orders.

use checkers::linear::distinct::{
    ContainerAction, ContainerOperation, ContainerVerdict, OPEN, priority_queue, queue, set, stack,
};

/// The reference model represents each container as a list in insertion order.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ContainerKind {
    Queue,
    Stack,
    PriorityQueue,
    Set,
}

pub const KINDS: [ContainerKind; 4] =
    [ContainerKind::Queue, ContainerKind::Stack, ContainerKind::PriorityQueue, ContainerKind::Set];

impl ContainerKind {
    pub fn decide(self, history: &[ContainerOperation]) -> ContainerVerdict {
        match self {
            Self::Queue => queue(history),
            Self::Stack => stack(history),
            Self::PriorityQueue => priority_queue(history),
            Self::Set => set(history),
        }
    }

    /// Returns the index of the value that a removal would take.
    pub fn next_removal(self, contents: &[u32]) -> Option<usize> {
        match self {
            Self::Queue | Self::Set => (!contents.is_empty()).then_some(0),
            Self::Stack => contents.len().checked_sub(1),
            Self::PriorityQueue => (0..contents.len()).min_by_key(|position| contents[*position]),
        }
    }

    /// Returns all possible contents after the action, and none if the action is invalid.
    fn successors(self, action: ContainerAction, contents: &[u32]) -> Vec<Vec<u32>> {
        let without = |position: usize| {
            let mut rest = contents.to_vec();
            rest.remove(position);
            rest
        };
        let position_of = |value: u32| contents.iter().position(|other| *other == value);
        match action {
            ContainerAction::Insert(value) => vec![contents.iter().copied().chain([value]).collect()],
            ContainerAction::Remove(value) => {
                let position =
                    if self == Self::Set { position_of(value) } else { self.next_removal(contents) };
                position.filter(|position| contents[*position] == value).map(without).into_iter().collect()
            }
            ContainerAction::RemoveEmpty => {
                if contents.is_empty() {
                    vec![Vec::new()]
                } else {
                    Vec::new()
                }
            }
            ContainerAction::RemoveUnknown if self == Self::Set => (0..contents.len()).map(without).collect(),
            ContainerAction::RemoveUnknown => self.next_removal(contents).map(without).into_iter().collect(),
            ContainerAction::Contains(value, is_found) => {
                if position_of(value).is_some() == is_found {
                    vec![contents.to_vec()]
                } else {
                    Vec::new()
                }
            }
        }
    }

    /// Tries all orders of the remaining operations that respect real time, and returns whether one is valid.
    pub fn has_order(self, remaining: &[ContainerOperation], contents: &[u32]) -> bool {
        if remaining.iter().all(|operation| operation.returned == OPEN) {
            return true;
        }
        (0..remaining.len()).any(|next| {
            let is_late = remaining.iter().any(|other| other.returned < remaining[next].called);
            let mut rest = remaining.to_vec();
            let operation = rest.remove(next);
            !is_late
                && self
                    .successors(operation.action, contents)
                    .iter()
                    .any(|contents| self.has_order(&rest, contents))
        })
    }
}
