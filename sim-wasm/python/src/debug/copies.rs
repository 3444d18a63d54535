//! Copies a node's variables for another interpreter, which can then read them without changing the node.

use super::show::{fields, show};
use crate::values::{bytes_of, to_python, unwrapped};
use crate::variables::PythonVariables;
use engine::{LostMemory, World};
use monty_types::unstable::{MontyNode, node};
use monty_types::{MontyObject, ObjectRef};
use std::any::Any;
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// A node's variables are cut off after this many values, because a small object with shared parts can be huge as a copy.
const VALUES_MAX: usize = 200_000;
const KEY_CHARS: usize = 200;

/// Returns a dict of the variables with these names and the number of values in it, or `None` if the process is down.
/// A module has no variables, so the fields of its view take their place.
pub fn copy_variables(
    world: &mut World,
    process: ProcessId,
    names: &BTreeSet<String>,
) -> Option<(MontyObject, usize)> {
    let native = world.inspect(process, |program, context| program.native_variables(context))?;
    let view = if native.is_none() { world.view(process) } else { None };
    Some(copy_state(native.as_deref(), view, names))
}

/// Like [`copy_variables`], for a process that has crashed.
pub fn copy_lost_variables(memory: &LostMemory, names: &BTreeSet<String>) -> (MontyObject, usize) {
    copy_state(memory.native.as_deref(), memory.view.clone(), names)
}

fn copy_state(
    native: Option<&(dyn Any + Send + Sync)>,
    view: Option<Value>,
    names: &BTreeSet<String>,
) -> (MontyObject, usize) {
    let Some(variables) = native.and_then(|native| native.downcast_ref::<PythonVariables>()) else {
        let Some(Value::Map(mut view)) = view else { return (MontyObject::dict([]), 0) };
        view.retain(|(name, _)| names.contains(name));
        let view = Value::Map(view);
        return (to_python(&view), view.count());
    };
    let mut budget = VALUES_MAX;
    // The variables of a learner's module have names such as `ring.nodes`, and are known here as `nodes`.
    let named = variables.iter().filter_map(|(name, value)| Some((name.rsplit('.').next()?, value)));
    let used = named.filter(|(name, _)| names.contains(*name));
    let copied =
        MontyObject::dict(used.map(|(name, value)| (MontyObject::string(name), copy(value, 0, &mut budget))));
    (copied, VALUES_MAX - budget)
}

/// An instance becomes a dict of its fields, and a value without a copy `...`.
fn copy(object: ObjectRef<'_>, depth: usize, budget: &mut usize) -> MontyObject {
    *budget = budget.saturating_sub(1);
    if depth > Value::DEPTH_MAX || *budget == 0 {
        return MontyObject::ellipsis();
    }
    if let Some(bytes) = bytes_of(object) {
        return MontyObject::bytes(bytes);
    }
    let object = unwrapped(object);
    let items = object.items().unwrap_or_default().into_iter();
    let mut inner = |item| copy(item, depth + 1, budget);
    match node(object) {
        MontyNode::List(_) => MontyObject::list(items.map(inner)),
        MontyNode::Tuple(_) => MontyObject::tuple(items.map(inner)),
        MontyNode::Set(_) | MontyNode::FrozenSet(_) => MontyObject::set(items.map(key)),
        MontyNode::Dict(_) => {
            let pairs = object.pairs().unwrap_or_default().into_iter();
            MontyObject::dict(pairs.map(|(name, value)| (key(name), inner(value))))
        }
        MontyNode::ClassInstance { .. } => {
            // An enum member keeps its name in `_name_`.
            let fields = fields(object).unwrap_or_default().into_iter();
            let name = |name: &str| {
                MontyObject::string(if name.ends_with('_') { name.trim_matches('_') } else { name })
            };
            MontyObject::dict(fields.map(|(field, value)| (name(field), inner(value))))
        }
        MontyNode::NamedTuple { field_names, .. } => {
            MontyObject::dict(field_names.iter().map(MontyObject::string).zip(items.map(inner)))
        }
        _ if is_scalar(object) => object.to_owned(),
        _ => MontyObject::ellipsis(),
    }
}

fn is_scalar(object: ObjectRef<'_>) -> bool {
    matches!(object.type_name(), "NoneType" | "bool" | "int" | "float" | "str" | "bytes")
}

/// A key must be hashable, so an instance becomes its text.
fn key(object: ObjectRef<'_>) -> MontyObject {
    let is_plain_tuple = || {
        object.type_name() == "tuple" && object.items().is_some_and(|items| items.into_iter().all(is_scalar))
    };
    if is_scalar(object) || is_plain_tuple() {
        object.to_owned()
    } else {
        MontyObject::string(show(object, KEY_CHARS))
    }
}
