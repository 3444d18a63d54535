//! Shows that `last-writer-store` loses puts even with exact clocks. It provides a plan that loses a put, and
//! an audit that finds lost puts in a history.
//!
//! An acknowledged put is lost if the final reads return neither its value nor a value that causally follows
//! it. So the audit starts at the final reads, and follows the values that each writer had read. It also
//! follows unacknowledged puts, because they may have taken effect.
//!
//! | request | response |
//! | --- | --- |
//! | `plan {}` | `plan_ok {plan}`: isolate n3, and write the same key on both sides |
//! | `audit {history}` | `audit_ok {lost}` |
//!
//! A history has the form `{changes: [{read, value, ok}], last: {key: [value]}}`.

use crate::kit::error_codes::MALFORMED;
use crate::kit::{Message, NodeContext, list};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

/// The put of 4 is lost: n1 has not seen it when 5 is put there, and 4 has the smaller timestamp.
const PLAN: &str = r#"{
    "cut": {"node": "n3", "from": 500, "until": 1500},
    "changes": [
        {"at": 100, "node": "n2", "key": "tea", "value": 3},
        {"at": 800, "node": "n3", "key": "tea", "value": 4},
        {"at": 1000, "node": "n1", "key": "tea", "value": 5}
    ]
}"#;

pub(super) fn handle_request(message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
    match (message.kind, message.get("history")) {
        ("plan", _) => {
            let plan = Value::from_json(PLAN).expect("PLAN is valid JSON");
            context.reply(message, "plan_ok", [("plan", plan)]);
        }
        ("audit", Some(history)) => context.reply(message, "audit_ok", [("lost", lost_values(history))]),
        ("audit", None) => context.reply_error(message, MALFORMED, "an audit is made of a history"),
        _ => {}
    }
}

/// Returns the acknowledged values that are not in the causal past of the final reads.
fn lost_values(history: &Value) -> Value {
    let changes = items(history.get("changes"));
    let value_of = |change: &Value| change.get("value").and_then(Value::as_int);
    let reads_by_value: BTreeMap<i64, &Value> =
        changes.iter().filter_map(|change| Some((value_of(change)?, change.get("read")?))).collect();
    let mut stack: Vec<i64> = match history.get("last") {
        Some(Value::Map(last)) => last.iter().flat_map(|(_, values)| numbers(Some(values))).collect(),
        _ => Vec::new(),
    };
    let mut visited = BTreeSet::new();
    // The loop ends even if the history has cycles, because each value is expanded only once.
    while let Some(value) = stack.pop() {
        if visited.insert(value) {
            stack.extend(numbers(reads_by_value.get(&value).copied()));
        }
    }
    let acknowledged = changes.iter().filter(|change| change.get("ok") == Some(&Value::Bool(true)));
    list(acknowledged.filter_map(value_of).filter(|value| !visited.contains(value)).map(Value::Int))
}

fn items(value: Option<&Value>) -> &[Value] {
    match value {
        Some(Value::List(items)) => items,
        _ => &[],
    }
}

fn numbers(value: Option<&Value>) -> impl Iterator<Item = i64> {
    items(value).iter().filter_map(Value::as_int)
}
