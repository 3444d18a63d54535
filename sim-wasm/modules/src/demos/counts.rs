//! A map from each node's name to a number that only this node raises. It is the state of both a G-Counter and a
//! vector clock.

use crate::kit::NodeContext;
use trace::Value;

/// Returns 0 for a field that is missing or not a whole number.
pub fn number(map: &Value, name: &str) -> i64 {
    map.get(name).and_then(Value::as_int).unwrap_or(0)
}

/// Keeps the larger number of each node.
pub fn merged(ours: &Value, theirs: &Value, context: &NodeContext<'_, '_>) -> Value {
    per_node(&|name| number(ours, name).max(number(theirs, name)), context)
}

/// Adds `delta` to this node's own number.
pub fn raised(counts: &Value, delta: i64, context: &NodeContext<'_, '_>) -> Value {
    let me = context.my_name();
    per_node(&|name| number(counts, name).saturating_add(if name == me { delta } else { 0 }), context)
}

pub fn total(counts: &Value, context: &NodeContext<'_, '_>) -> i64 {
    context.nodes().iter().map(|node| number(counts, context.name(*node))).fold(0, i64::saturating_add)
}

/// Returns the numbers in the order of the nodes, as the text of a badge.
pub fn joined(counts: &Value, separator: &str, context: &NodeContext<'_, '_>) -> String {
    let numbers = context.nodes().into_iter().map(|node| number(counts, context.name(node)).to_string());
    numbers.collect::<Vec<_>>().join(separator)
}

fn per_node(count: &dyn Fn(&str) -> i64, context: &NodeContext<'_, '_>) -> Value {
    let names = context.nodes().into_iter().map(|node| context.name(node));
    Value::Map(names.map(|name| (name.to_owned(), Value::Int(count(name)))).collect())
}
