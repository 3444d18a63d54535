//! Turns the operations of a workload into the facts that the checks of delivery and of protocols read.

use checkers::{History, Operation, Record};
use trace::{Time, Value};

/// Returns the facts that one operation shows, or `None` if it shows none.
pub type FactReader = fn(&History, &Operation) -> Option<Vec<Record>>;

pub fn records(history: &History, read: FactReader) -> Vec<Record> {
    let mut records: Vec<Record> =
        history.operations.iter().filter_map(|operation| read(history, operation)).flatten().collect();
    records.sort_by_key(|record| (record.at, record.location));
    records
}

pub fn queue(history: &History, operation: &Operation) -> Option<Vec<Record>> {
    deliveries(history, operation, "value", |output| {
        Some(vec![output.get("value").filter(|value| **value != Value::Null)?.clone()])
    })
}

pub fn stream(history: &History, operation: &Operation) -> Option<Vec<Record>> {
    deliveries(history, operation, "event", |output| {
        let Value::List(events) = output.get("events")? else { return None };
        let value = |event: &Value| if let Value::List(parts) = event { parts.get(2).cloned() } else { None };
        Some(events.iter().filter_map(value).collect())
    })
}

pub fn file(history: &History, operation: &Operation) -> Option<Vec<Record>> {
    deliveries(history, operation, "data", |output| {
        Some(output.get("data")?.as_text()?.split_inclusive('\n').map(Value::text).collect())
    })
}

/// A request sends the value of its `field`, and `received` finds such values in a response.
fn deliveries(
    history: &History,
    operation: &Operation,
    field: &str,
    received: fn(&Value) -> Option<Vec<Value>>,
) -> Option<Vec<Record>> {
    let Some(value) = operation.argument(field) else {
        let applied = |value| at_return(operation, operation.node.as_deref()?, [("applied", value)]);
        return received(operation.output()?)?.into_iter().map(applied).collect();
    };
    // A request with an unknown outcome counts only if it turns out to have taken effect.
    let is_received = || {
        let outputs = history.operations.iter().filter(|other| other.argument(field).is_none());
        outputs.filter_map(|other| received(other.output()?)).any(|values| values.contains(value))
    };
    (operation.is_ok() || (operation.is_open() && is_received()))
        .then(|| vec![at_call(operation, history.process(operation), [("sent", value.clone())])])
}

pub fn election(_: &History, operation: &Operation) -> Option<Vec<Record>> {
    let output = operation.output()?;
    let fields = [("role", Value::text("leader")), ("term", output.get("term")?.clone())];
    Some(vec![at_return(operation, output.get("leader")?.as_text()?, fields)?])
}

/// A client holds a lock from the response to `acquire` until it calls `release`, or until its lease ends.
pub fn lock(_: &History, operation: &Operation) -> Option<Vec<Record>> {
    let token = operation.argument("token").or_else(|| operation.output()?.get("token"))?;
    let holder = format!("{} (token {token})", operation.argument("owner")?.as_text()?);
    let lock = operation.argument("lock")?;
    let event = |name: &str| [("event", Value::text(name)), ("lock", lock.clone())];
    let released = at_call(operation, &holder, event("released"));
    if operation.function == "release" {
        return Some(vec![released]);
    }
    let expired = Record { at: lease_end(operation)?, ..released };
    Some(vec![at_return(operation, &holder, event("acquired"))?, expired])
}

pub fn tokens(_: &History, operation: &Operation) -> Option<Vec<Record>> {
    lease_end(operation)?;
    let token = operation.output()?.get("token")?.clone();
    let fields = [("token", token), ("resource", operation.argument("lock")?.clone())];
    Some(vec![at_return(operation, operation.argument("owner")?.as_text()?, fields)?])
}

/// Returns the earliest time at which a lease can end, unless the response to `acquire` came even later.
fn lease_end(acquire: &Operation) -> Option<Time> {
    let lease_ms = u32::try_from(acquire.argument("lease_ms")?.as_int()?).ok()?;
    let end = acquire.called_at + Time::from_ms(lease_ms.into());
    (acquire.returned_at? < end).then_some(end)
}

fn at_call<const N: usize>(operation: &Operation, node: &str, fields: [(&str, Value); N]) -> Record {
    let value = Value::map(fields);
    Record { location: operation.called, at: operation.called_at, node: node.to_owned(), value }
}

fn at_return<const N: usize>(
    operation: &Operation,
    node: &str,
    fields: [(&str, Value); N],
) -> Option<Record> {
    Some(Record {
        location: operation.returned?,
        at: operation.returned_at?,
        ..at_call(operation, node, fields)
    })
}
