//! What an operation did, step by step: a read or a write alone, or the steps of a transaction.

use crate::history::Operation;
use crate::intern::Interner;
use crate::verdict::Malformed;
use trace::Value;

/// The functions that are known here.
const FUNCTIONS: [&str; 3] = ["read", "write", "txn"];

/// One step; keys and values are numbers of [`Names`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RegisterStep {
    /// It read this; nobody knows what where the operation did not return.
    Read { key: u32, value: Option<u32> },
    /// It wrote this.
    Write { key: u32, value: u32 },
}

/// Numbers for keys and values.
#[derive(Debug, Default)]
pub(super) struct Names {
    pub keys: Interner,
    pub values: Interner,
}

/// The steps of an operation, in their order.
pub(super) fn parse_steps(operation: &Operation, names: &mut Names) -> Result<Vec<RegisterStep>, Malformed> {
    match operation.f.as_str() {
        "read" => {
            let value = operation.response_field("value")?.map(|value| names.values.number(value));
            Ok(vec![RegisterStep::Read { key: key(operation, names), value }])
        }
        "write" => {
            let value = names.values.number(operation.required("value")?);
            Ok(vec![RegisterStep::Write { key: key(operation, names), value }])
        }
        "txn" => transaction(operation, names),
        _ => Err(operation.unknown_function(&FUNCTIONS)),
    }
}

/// A single register has no key: then `null` is its key.
fn key(operation: &Operation, names: &mut Names) -> u32 {
    names.keys.number(operation.argument("key").unwrap_or(&Value::Null))
}

fn transaction(operation: &Operation, names: &mut Names) -> Result<Vec<RegisterStep>, Malformed> {
    let request = list(operation, operation.required("txn")?)?;
    let response = operation.response_field("txn")?.map(|response| list(operation, response)).transpose()?;
    if let Some(response) = response
        && response.len() != request.len()
    {
        let (response, request) = (response.len(), request.len());
        return Err(malformed_response(
            operation,
            format!("has {response} steps, but its request has {request}"),
        ));
    }
    let pair = |(index, request)| {
        parse_step(operation, request, response.and_then(|response| response.get(index)), names)
    };
    request.iter().enumerate().map(pair).collect()
}

fn parse_step(
    operation: &Operation,
    request: &Value,
    response: Option<&Value>,
    names: &mut Names,
) -> Result<RegisterStep, Malformed> {
    let (function, key, written) = parts(operation, request)?;
    let response = response.map(|response| parts(operation, response)).transpose()?;
    let differs = response.is_some_and(|(its, of, value)| {
        (its, of) != (function, key) || (function == "w" && value != written)
    });
    if differs {
        return Err(malformed_response(
            operation,
            format!("has another step where its request has {request}"),
        ));
    }
    let key = names.keys.number(key);
    match function {
        "r" => {
            Ok(RegisterStep::Read { key, value: response.map(|(_, _, value)| names.values.number(value)) })
        }
        "w" => Ok(RegisterStep::Write { key, value: names.values.number(written) }),
        _ => Err(malformed_step(operation, request)),
    }
}

/// `[function, key, value]`.
fn parts<'a>(operation: &Operation, step: &'a Value) -> Result<(&'a str, &'a Value, &'a Value), Malformed> {
    if let Value::List(items) = step
        && let [Value::Text(function), key, value] = items.as_slice()
    {
        return Ok((function, key, value));
    }
    Err(malformed_step(operation, step))
}

fn malformed_step(operation: &Operation, step: &Value) -> Malformed {
    let place = operation.returned.unwrap_or(operation.called);
    let message = format!("a step of `txn` must be [\"r\", key, null] or [\"w\", key, value], not {step}");
    Malformed::at(place, message)
}

fn list<'a>(operation: &Operation, value: &'a Value) -> Result<&'a [Value], Malformed> {
    match value {
        Value::List(items) => Ok(items),
        _ => {
            let place = operation.returned.unwrap_or(operation.called);
            Err(Malformed::at(place, format!("`txn` must be a list of steps, not {value}")))
        }
    }
}

fn malformed_response(operation: &Operation, message: String) -> Malformed {
    let place = operation.returned.unwrap_or(operation.called);
    Malformed::at(place, format!("the response to `txn` {message}"))
}
