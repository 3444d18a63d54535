//! The models of queues, stacks and priority queues, which differ only in their order of removal.

use super::super::distinct::{self, ContainerAction};
use super::super::fast_path::ContainerHistory;
use super::id_table::IdTable;
use super::{
    CallEffect, ConflictSource, ObjectModel, StateMachine, format_value, format_values, invalid_argument,
    invalid_result, name_with_key,
};
use crate::history::Operation;
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use std::cmp::Ordering;
use trace::Value;

pub(super) struct CollectionKind {
    name: &'static str,
    /// The names of the functions that insert and remove a value.
    functions: &'static [&'static str; 2],
    removal_order: RemovalOrder,
    /// The phrase for the position of the next value, as in "3 was on top of the stack".
    next_phrase: &'static str,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RemovalOrder {
    Oldest,
    Newest,
    Smallest,
}

pub(super) const QUEUE: &CollectionKind = &CollectionKind {
    name: "queue",
    functions: &["enqueue", "dequeue"],
    removal_order: RemovalOrder::Oldest,
    next_phrase: "first in",
};

pub(super) const STACK: &CollectionKind = &CollectionKind {
    name: "stack",
    functions: &["push", "pop"],
    removal_order: RemovalOrder::Newest,
    next_phrase: "on top of",
};

pub(super) const PRIORITY_QUEUE: &CollectionKind = &CollectionKind {
    name: "priority queue",
    functions: &["insert", "take"],
    removal_order: RemovalOrder::Smallest,
    next_phrase: "the smallest in",
};

/// A state is an interned list of values. The last one is removed next.
pub(super) struct CollectionModel {
    kind: &'static CollectionKind,
    values: Interner,
    states: IdTable<Box<[u32]>>,
    calls: IdTable<CollectionCall>,
    /// A reusable buffer for building states.
    scratch: Vec<u32>,
}

/// Values are interned IDs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum CollectionCall {
    Put(u32),
    Take(u32),
    /// A removal that found the collection empty.
    TakeNothing,
    /// A removal with an unknown outcome.
    TakeAny,
}

impl CollectionModel {
    pub(super) fn new(kind: &'static CollectionKind) -> Self {
        Self {
            kind,
            values: Interner::default(),
            states: IdTable::default(),
            calls: IdTable::default(),
            scratch: Vec::new(),
        }
    }

    fn encode_take(&mut self, operation: &Operation) -> Result<CollectionCall, MalformedEvidence> {
        Ok(match operation.response_field("value")? {
            None => CollectionCall::TakeAny,
            Some(Value::Null) => CollectionCall::TakeNothing,
            Some(actual) => {
                self.check_comparable(actual)
                    .map_err(|expected| invalid_result(operation, &expected, actual))?;
                CollectionCall::Take(self.values.intern(actual))
            }
        })
    }

    fn encode_put(&mut self, operation: &Operation) -> Result<CollectionCall, MalformedEvidence> {
        let actual = operation.required_argument("value")?;
        if *actual == Value::Null {
            let message = format!(
                "the `{}` request must not have null as `value`, which means \"empty\"",
                operation.function
            );
            return Err(MalformedEvidence::at(operation.called, message));
        }
        self.check_comparable(actual).map_err(|expected| invalid_argument(operation, &expected, actual))?;
        Ok(CollectionCall::Put(self.values.intern(actual)))
    }

    /// Checks that a priority queue can compare the value with earlier ones. The error describes the expected
    /// type.
    fn check_comparable(&self, actual: &Value) -> Result<(), String> {
        let known = if self.values.is_empty() { actual } else { self.values.value(0) };
        match (self.kind.removal_order, known, actual) {
            (RemovalOrder::Oldest | RemovalOrder::Newest, ..)
            | (_, Value::Int(_), Value::Int(_))
            | (_, Value::Text(_), Value::Text(_)) => Ok(()),
            (_, Value::Int(_), _) => Err("a whole number as `value`, like all others".to_owned()),
            (_, Value::Text(_), _) => Err("a text as `value`, like all others".to_owned()),
            _ => Err("a whole number or a text as `value`".to_owned()),
        }
    }

    /// Returns the index in `scratch` at which the value belongs.
    fn insertion_index(&self, value: u32) -> usize {
        match self.kind.removal_order {
            RemovalOrder::Oldest => 0,
            RemovalOrder::Newest => self.scratch.len(),
            RemovalOrder::Smallest => {
                let new = self.values.value(value);
                self.scratch.partition_point(|item| compare(self.values.value(*item), new).is_gt())
            }
        }
    }

    fn peek(&self, state: u32) -> Option<u32> {
        self.states.get(state).last().copied()
    }

    fn without_next(&mut self, state: u32) -> u32 {
        self.scratch.clear();
        self.scratch.extend(self.states.get(state).iter());
        self.scratch.pop();
        self.states.intern_slice(&self.scratch)
    }

    fn format_value(&self, value: u32) -> String {
        format_value(self.values.value(value))
    }
}

impl StateMachine for CollectionModel {
    fn initial_state(&mut self) -> u32 {
        self.states.intern_slice(&[])
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        let next = self.peek(state);
        match *self.calls.get(call) {
            CollectionCall::Put(value) => {
                self.scratch.clear();
                self.scratch.extend(self.states.get(state).iter());
                let index = self.insertion_index(value);
                self.scratch.insert(index, value);
                Some(self.states.intern_slice(&self.scratch))
            }
            CollectionCall::Take(value) => (next == Some(value)).then(|| self.without_next(state)),
            CollectionCall::TakeNothing => next.is_none().then_some(state),
            CollectionCall::TakeAny => Some(self.without_next(state)),
        }
    }

    fn call_effect(&self, call: u32) -> CallEffect {
        if *self.calls.get(call) == CollectionCall::TakeNothing {
            CallEffect::ReadOnly
        } else {
            CallEffect::Update
        }
    }

    fn size_in_words(&self) -> usize {
        self.states.size_in_words()
    }
}

impl ObjectModel for CollectionModel {
    fn encode(&mut self, operation: &Operation, _: &str) -> Result<u32, MalformedEvidence> {
        let [put, take] = *self.kind.functions;
        let call = match operation.function.as_str() {
            function if function == put => self.encode_put(operation)?,
            function if function == take => self.encode_take(operation)?,
            _ => return Err(operation.unknown_function(self.kind.functions)),
        };
        Ok(self.calls.intern(call))
    }

    fn describe_call(&self, call: u32, _: &str) -> String {
        match *self.calls.get(call) {
            CollectionCall::Put(value) | CollectionCall::Take(value) => self.format_value(value),
            CollectionCall::TakeNothing => "null".to_owned(),
            CollectionCall::TakeAny => String::new(),
        }
    }

    fn object_name(&self, key: Option<&Value>) -> String {
        name_with_key(self.kind.name, key)
    }

    fn describe_state(&self, state: u32) -> String {
        let items = self.states.get(state);
        let text = format_values(items.iter().rev().map(|item| self.values.value(*item)));
        match items.len() {
            0 => "was empty".to_owned(),
            1 => format!("held {text}"),
            _ => format!("held {text} (in the order of removal)"),
        }
    }

    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String {
        let kind = self.kind;
        let describe_next = |value| format!("{} was {} {name}", self.format_value(value), kind.next_phrase);
        match (*self.calls.get(call), self.peek(state)) {
            (CollectionCall::Take(value), _) if self.calls.find(&CollectionCall::Put(value)).is_none() => {
                format!(
                    "returned {}, but no client successfully put it into {name}",
                    self.format_value(value)
                )
            }
            (CollectionCall::Take(value), None) => {
                format!("returned {}, but {name} was empty", self.format_value(value))
            }
            (CollectionCall::Take(value), Some(next)) => {
                format!("returned {}, but {}", self.format_value(value), describe_next(next))
            }
            (CollectionCall::TakeNothing, Some(next)) => {
                format!("returned nothing, but {}", describe_next(next))
            }
            (CollectionCall::Put(value), _) => format!("put {} into {name}", self.format_value(value)),
            (CollectionCall::TakeNothing | CollectionCall::TakeAny, _) => format!("took from {name}"),
        }
    }

    fn container(&self, calls: &[u32]) -> Option<ContainerHistory> {
        let mut values: Vec<u32> = (0..u32::try_from(self.values.len()).ok()?).collect();
        if self.kind.removal_order == RemovalOrder::Smallest {
            values.sort_by(|left, right| compare(self.values.value(*left), self.values.value(*right)));
        }
        let mut ranks = vec![0; values.len()];
        (0..).zip(&values).for_each(|(rank, value)| ranks[*value as usize] = rank);
        let action = |call: &u32| match *self.calls.get(*call) {
            CollectionCall::Put(value) => ContainerAction::Insert(ranks[value as usize]),
            CollectionCall::Take(value) => ContainerAction::Remove(ranks[value as usize]),
            CollectionCall::TakeNothing => ContainerAction::RemoveEmpty,
            CollectionCall::TakeAny => ContainerAction::RemoveUnknown,
        };
        let decide = match self.kind.removal_order {
            RemovalOrder::Oldest => distinct::queue,
            RemovalOrder::Newest => distinct::stack,
            RemovalOrder::Smallest => distinct::priority_queue,
        };
        Some(ContainerHistory { decide, actions: calls.iter().map(action).collect(), values })
    }

    fn describe_value(&self, value: u32) -> String {
        self.format_value(value)
    }

    /// Points to the insertion of the next value, or to the removal that emptied the collection.
    fn conflict_source(&self, state: u32, call: u32) -> ConflictSource {
        match *self.calls.get(call) {
            CollectionCall::Take(value) if self.calls.find(&CollectionCall::Put(value)).is_none() => {
                ConflictSource::Unattributed
            }
            _ => match self.peek(state).and_then(|next| self.calls.find(&CollectionCall::Put(next))) {
                Some(put) => ConflictSource::Calls(vec![put]),
                None => ConflictSource::AnyChange,
            },
        }
    }
}

/// Compares two integers or two strings. A priority queue never mixes these types.
fn compare(left: &Value, right: &Value) -> Ordering {
    match (left, right) {
        (Value::Int(left), Value::Int(right)) => left.cmp(right),
        (Value::Text(left), Value::Text(right)) => left.cmp(right),
        _ => Ordering::Equal,
    }
}
