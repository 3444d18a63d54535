//! The model of a counter with `add` and `read`.

use super::id_table::IdTable;
use super::{
    CallEffect, ObjectModel, StateMachine, invalid_argument, invalid_result, name_with_key, optional_result,
};
use crate::history::Operation;
use crate::verdict::MalformedEvidence;
use settings::Settings;
use trace::Value;

const FUNCTIONS: &[&str] = &["add", "read"];

/// A state is an interned sum. An `i128` can hold the sum of any history without overflow.
pub(super) struct CounterModel {
    initial: i64,
    sums: IdTable<i128>,
    calls: IdTable<CounterCall>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum CounterCall {
    /// The delta, and the new sum if the response contains it.
    Add(i64, Option<i64>),
    Read(i64),
}

impl CounterModel {
    /// Starts at the `initial` setting, or at 0.
    pub(super) fn new(settings: &Settings) -> Result<Self, MalformedEvidence> {
        let initial = match settings.value("initial") {
            Value::Null => 0,
            Value::Int(initial) => *initial,
            other => {
                return Err(MalformedEvidence::new(format!(
                    "the `initial` value of a counter must be a whole number, not {other}"
                )));
            }
        };
        Ok(Self { initial, sums: IdTable::default(), calls: IdTable::default() })
    }
}

impl StateMachine for CounterModel {
    fn initial_state(&mut self) -> u32 {
        self.sums.intern(i128::from(self.initial))
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        let sum = *self.sums.get(state);
        match *self.calls.get(call) {
            CounterCall::Read(value) => (i128::from(value) == sum).then_some(state),
            CounterCall::Add(delta, actual) => {
                let next = sum + i128::from(delta);
                actual.is_none_or(|actual| i128::from(actual) == next).then(|| self.sums.intern(next))
            }
        }
    }

    fn call_effect(&self, call: u32) -> CallEffect {
        match self.calls.get(call) {
            CounterCall::Read(_) | CounterCall::Add(0, _) => CallEffect::ReadOnly,
            CounterCall::Add(..) => CallEffect::Update,
        }
    }

    fn size_in_words(&self) -> usize {
        self.sums.size_in_words()
    }
}

impl ObjectModel for CounterModel {
    fn encode(&mut self, operation: &Operation, _: &str) -> Result<u32, MalformedEvidence> {
        let as_integer = |actual: &Value| {
            actual.as_int().ok_or_else(|| invalid_result(operation, "a whole number as `value`", actual))
        };
        let call = match operation.function.as_str() {
            "read" => CounterCall::Read(
                operation.response_field("value")?.map(as_integer).transpose()?.unwrap_or_default(),
            ),
            "add" => {
                let actual = operation.required_argument("delta")?;
                let delta = actual
                    .as_int()
                    .ok_or_else(|| invalid_argument(operation, "a whole number as `delta`", actual))?;
                CounterCall::Add(delta, optional_result(operation, "value").map(as_integer).transpose()?)
            }
            _ => return Err(operation.unknown_function(FUNCTIONS)),
        };
        Ok(self.calls.intern(call))
    }

    fn describe_call(&self, call: u32, _: &str) -> String {
        match self.calls.get(call) {
            CounterCall::Read(value) => value.to_string(),
            CounterCall::Add(delta, None) => delta.to_string(),
            CounterCall::Add(delta, Some(sum)) => format!("{delta}: {sum}"),
        }
    }

    fn object_name(&self, key: Option<&Value>) -> String {
        name_with_key("counter", key)
    }

    fn describe_state(&self, state: u32) -> String {
        format!("was at {}", self.sums.get(state))
    }

    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String {
        let state_text = self.describe_state(state);
        match self.calls.get(call) {
            CounterCall::Read(value) => format!("returned {value}, but {name} {state_text}"),
            CounterCall::Add(delta, Some(actual)) => {
                let sum = self.sums.get(state) + i128::from(*delta);
                format!("of {delta} returned {actual} (expected {sum}, because {name} {state_text})")
            }
            CounterCall::Add(delta, None) => format!("added {delta} to {name}"),
        }
    }
}
