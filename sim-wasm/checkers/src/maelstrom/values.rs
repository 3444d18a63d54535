//! Helpers that parse, sort and describe values for the Maelstrom checks.

use crate::history::Operation;
use crate::phrases::join_and;
use crate::verdict::{Location, MalformedEvidence};
use std::cmp::Ordering;
use trace::Value;

/// A message lists this many values and only counts the others.
const DESCRIBED_VALUES_MAX: usize = 5;

/// Orders any two values. Types are ordered as null, booleans, integers, floats, strings, lists, maps.
pub(super) fn compare(a: &Value, b: &Value) -> Ordering {
    match (a, b) {
        (Value::Int(a), Value::Int(b)) => a.cmp(b),
        (Value::Float(a), Value::Float(b)) => a.total_cmp(b),
        (Value::Text(a), Value::Text(b)) => a.cmp(b),
        _ => type_rank(a).cmp(&type_rank(b)).then_with(|| a.to_json().cmp(&b.to_json())),
    }
}

const fn type_rank(value: &Value) -> u8 {
    match value {
        Value::Null => 0,
        Value::Bool(_) => 1,
        Value::Int(_) => 2,
        Value::Float(_) => 3,
        Value::Text(_) => 4,
        Value::List(_) => 5,
        Value::Map(_) => 6,
    }
}

pub(super) fn sorted<'a>(values: impl Iterator<Item = &'a Value>) -> Vec<&'a Value> {
    let mut values: Vec<&Value> = values.collect();
    values.sort_by(|a, b| compare(a, b));
    values
}

pub(super) fn list_value(values: &[&Value]) -> Value {
    Value::List(values.iter().map(|value| (*value).clone()).collect())
}

/// Returns a text such as `1, 2 and 3` or `1, 2, 3, 4, 5 and 7 more`.
pub(super) fn describe_values<'a>(values: impl ExactSizeIterator<Item = &'a Value>) -> String {
    let rest = values.len().saturating_sub(DESCRIBED_VALUES_MAX);
    let mut parts: Vec<String> = values.take(DESCRIBED_VALUES_MAX).map(Value::to_json).collect();
    if rest > 0 {
        parts.push(format!("{rest} more"));
    }
    join_and(&parts, "")
}

/// Returns the location of the response, or that of the call if there is no response.
pub(super) fn response_location(operation: &Operation) -> Location {
    operation.returned.unwrap_or(operation.called)
}

pub(super) fn require_int(
    value: &Value,
    location: Location,
    subject: &str,
) -> Result<i64, MalformedEvidence> {
    value.as_int().ok_or_else(|| {
        MalformedEvidence::at(location, format!("{subject} must be a whole number, not {value}"))
    })
}

pub(super) fn require_list<'a>(
    value: &'a Value,
    location: Location,
    subject: &str,
) -> Result<&'a [Value], MalformedEvidence> {
    match value {
        Value::List(items) => Ok(items),
        _ => Err(MalformedEvidence::at(location, format!("{subject} must be a list, not {value}"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_of_all_types_are_totally_ordered() {
        let ordered = ["null", "false", "true", "-1", "2", "0.5", "\"10\"", "\"9\"", "[1]", "{\"a\": 1}"];
        let values: Vec<Value> = ordered.iter().map(|json| Value::from_json(json).unwrap()).collect();
        let backwards = sorted(values.iter().rev());
        assert_eq!(backwards, values.iter().collect::<Vec<_>>());
    }

    #[test]
    fn a_description_lists_five_values_and_counts_the_rest() {
        let values: Vec<Value> = (1..=7).map(Value::Int).collect();
        assert_eq!(describe_values(values[..1].iter()), "1");
        assert_eq!(describe_values(values[..3].iter()), "1, 2 and 3");
        assert_eq!(describe_values(values.iter()), "1, 2, 3, 4, 5 and 2 more");
    }
}
