//! The variables of a node as a story tells them: with one variable such as `raft.term` for each attribute of an object.
//!
//! Mailboxes and the objects of `asyncio` are how handlers wait for each other. They say nothing about the protocol, so
//! every variable that holds one is left out.

use crate::debug::{fields, show};
use crate::values::{unwrapped, view_from_python};
use crate::variables::{PythonVariables, json_variable, native_variables};
use engine::{LostMemory, World};
use monty_types::ObjectRef;
use trace::{ProcessId, Value, Variable};

const SHOWN_CHARS: usize = 20_000;
/// Objects that are nested deeper stay whole.
const DEPTH_MAX: usize = 4;
/// A dict with more objects stays whole.
const OBJECTS_MAX: usize = 32;

const WAITING_CLASSES: [&str; 15] = [
    "BoundedSemaphore",
    "Condition",
    "Event",
    "Future",
    "LifoQueue",
    "Lock",
    "PriorityQueue",
    "Queue",
    "Semaphore",
    "Task",
    "TaskGroup",
    "Timeout",
    "_GatheringFuture",
    "_HandlerTask",
    "_SimMailbox",
];

/// A value that JSON can't hold is text in Python's notation, and always has a size.
pub fn variables_with_attributes(world: &mut World, process: ProcessId) -> Vec<Variable> {
    match native_variables(world, process) {
        Some(native) => split_into_attributes(&native),
        None => world.variables(process),
    }
}

/// Like [`variables_with_attributes`], for a process that has just crashed.
#[must_use]
pub fn lost_variables_with_attributes(memory: &LostMemory) -> Vec<Variable> {
    match memory.native.as_ref().and_then(|native| native.downcast_ref()) {
        Some(native) => split_into_attributes(native),
        None => memory.variables.clone(),
    }
}

fn split_into_attributes(native: &PythonVariables) -> Vec<Variable> {
    let mut variables = Vec::new();
    for (name, value) in native.iter() {
        add_attributes(name.to_owned(), value, 0, &mut variables);
    }
    variables
}

fn add_attributes(name: String, value: ObjectRef<'_>, depth: usize, variables: &mut Vec<Variable>) {
    if depth < DEPTH_MAX
        && let Some(parts) = attributes(value).or_else(|| objects_by_key(value))
    {
        for (suffix, part) in parts {
            add_attributes(format!("{name}{suffix}"), part, depth + 1, variables);
        }
    } else if view_from_python(unwrapped(value)).is_ok() {
        variables.push(json_variable(name, value));
    } else if !holds_waiter(value, 0) {
        let size = unwrapped(value).items().map_or(1, |items| items.len());
        variables.push(Variable { name, value: Value::Text(show(value, SHOWN_CHARS)), size: Some(size) });
    }
}

/// A program can have its own `Lock` or `Event`, but those of `asyncio` have private fields.
fn is_waiter(value: ObjectRef<'_>) -> bool {
    WAITING_CLASSES.contains(&value.type_name())
        && fields(value).is_some_and(|fields| fields.iter().any(|(name, _)| name.starts_with('_')))
}

fn holds_waiter(value: ObjectRef<'_>, depth: usize) -> bool {
    let value = unwrapped(value);
    let entries = value.pairs().into_iter().flatten().map(|(_, entry)| entry);
    let mut parts = value.items().into_iter().flatten().chain(entries);
    is_waiter(value) || (depth < DEPTH_MAX && parts.any(|part| holds_waiter(part, depth + 1)))
}

/// A member of an enum stays whole. So do the objects of the prelude and the polyfills, which have only private fields.
fn attributes(value: ObjectRef<'_>) -> Option<Vec<(String, ObjectRef<'_>)>> {
    let fields = fields(unwrapped(value))?;
    let is_private = fields.iter().all(|(name, _)| name.starts_with('_'));
    let is_enum_member = fields.iter().any(|(name, _)| *name == "_name_");
    if is_private || is_enum_member || is_waiter(value) {
        return None;
    }
    Some(fields.into_iter().map(|(name, part)| (format!(".{name}"), part)).collect())
}

/// Returns the entries of a small dict of objects, such as one object per peer.
fn objects_by_key(value: ObjectRef<'_>) -> Option<Vec<(String, ObjectRef<'_>)>> {
    let pairs = value.pairs().filter(|pairs| value.type_name() == "dict" && pairs.len() <= OBJECTS_MAX)?;
    attributes(pairs.first()?.1)?;
    Some(pairs.into_iter().map(|(key, part)| (format!("[{}]", show(key, SHOWN_CHARS)), part)).collect())
}
