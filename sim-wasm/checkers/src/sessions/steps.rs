//! Parses an operation into its read and write steps.

use crate::history::Operation;
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use trace::Value;

const FUNCTIONS: [&str; 3] = ["read", "write", "txn"];

/// One step of a transaction. Keys and values are IDs from [`Interners`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RegisterStep {
    /// The value is `None` if the operation did not succeed.
    Read {
        key: u32,
        value: Option<u32>,
    },
    Write {
        key: u32,
        value: u32,
    },
}

#[derive(Debug, Default)]
pub(super) struct Interners {
    pub keys: Interner,
    pub values: Interner,
}

pub(super) fn parse_steps(
    operation: &Operation,
    interners: &mut Interners,
) -> Result<Vec<RegisterStep>, MalformedEvidence> {
    match operation.function.as_str() {
        "read" => {
            let value = operation.response_field("value")?.map(|value| interners.values.intern(value));
            Ok(vec![RegisterStep::Read { key: intern_key(operation, interners), value }])
        }
        "write" => {
            let value = interners.values.intern(operation.required_argument("value")?);
            Ok(vec![RegisterStep::Write { key: intern_key(operation, interners), value }])
        }
        "txn" => parse_transaction(operation, interners),
        _ => Err(operation.unknown_function(&FUNCTIONS)),
    }
}

/// Operations on a single register have no key, so they use the key `null`.
fn intern_key(operation: &Operation, interners: &mut Interners) -> u32 {
    interners.keys.intern(operation.argument("key").unwrap_or(&Value::Null))
}

fn parse_transaction(
    operation: &Operation,
    interners: &mut Interners,
) -> Result<Vec<RegisterStep>, MalformedEvidence> {
    let request = require_list(operation, operation.required_argument("txn")?)?;
    let response =
        operation.response_field("txn")?.map(|response| require_list(operation, response)).transpose()?;
    if let Some(response) = response
        && response.len() != request.len()
    {
        let response = response.len();
        let request = request.len();
        return Err(malformed_response(
            operation,
            format!("has {response} steps, but its request has {request}"),
        ));
    }
    let parse = |(index, request)| {
        parse_step(operation, request, response.and_then(|response| response.get(index)), interners)
    };
    request.iter().enumerate().map(parse).collect()
}

fn parse_step(
    operation: &Operation,
    request: &Value,
    response: Option<&Value>,
    interners: &mut Interners,
) -> Result<RegisterStep, MalformedEvidence> {
    let StepParts { function, key, value: written } = split_step(operation, request)?;
    let response = response.map(|response| split_step(operation, response)).transpose()?;
    let differs = response.is_some_and(|response| {
        (response.function, response.key) != (function, key) || (function == "w" && response.value != written)
    });
    if differs {
        return Err(malformed_response(
            operation,
            format!("has another step where its request has {request}"),
        ));
    }
    let key = interners.keys.intern(key);
    match function {
        "r" => Ok(RegisterStep::Read {
            key,
            value: response.map(|response| interners.values.intern(response.value)),
        }),
        "w" => Ok(RegisterStep::Write { key, value: interners.values.intern(written) }),
        _ => Err(malformed_step(operation, request)),
    }
}

#[derive(Clone, Copy)]
struct StepParts<'a> {
    function: &'a str,
    key: &'a Value,
    value: &'a Value,
}

/// Splits `[function, key, value]`.
fn split_step<'a>(operation: &Operation, step: &'a Value) -> Result<StepParts<'a>, MalformedEvidence> {
    if let Value::List(items) = step
        && let [Value::Text(function), key, value] = items.as_slice()
    {
        return Ok(StepParts { function, key, value });
    }
    Err(malformed_step(operation, step))
}

fn malformed_step(operation: &Operation, step: &Value) -> MalformedEvidence {
    let location = operation.returned.unwrap_or(operation.called);
    let message = format!("a step of `txn` must be [\"r\", key, null] or [\"w\", key, value], not {step}");
    MalformedEvidence::at(location, message)
}

fn require_list<'a>(operation: &Operation, value: &'a Value) -> Result<&'a [Value], MalformedEvidence> {
    match value {
        Value::List(items) => Ok(items),
        _ => {
            let location = operation.returned.unwrap_or(operation.called);
            Err(MalformedEvidence::at(location, format!("`txn` must be a list of steps, not {value}")))
        }
    }
}

fn malformed_response(operation: &Operation, message: String) -> MalformedEvidence {
    let location = operation.returned.unwrap_or(operation.called);
    MalformedEvidence::at(location, format!("the response to `txn` {message}"))
}
