//! The top-level variables of a Python node, as JSON for the inspector or as Python values for a scenario.

use crate::debug::{fields, is_constant, show};
use crate::values::{VIEW_BYTES_MAX, data_of, to_display_value, to_python, unwrapped, view_from_python};
use engine::World;
use monty_types::{MontyObject, ObjectRef};
use trace::{ProcessId, Value, Variable};

/// Each copied value counts as this many bytes, in addition to its text.
const BYTES_PER_VALUE: usize = 20;

const SHOWN_CHARS: usize = 4_000;

/// Objects that are nested deeper stay whole.
const ATTRIBUTE_DEPTH_MAX: usize = 4;
/// A dict with more objects stays whole.
const OBJECTS_MAX: usize = 32;

#[derive(Debug, Clone, Default)]
pub struct PythonVariables(Vec<(String, MontyObject)>);

impl PythonVariables {
    pub fn push(&mut self, name: &str, value: ObjectRef<'_>) {
        self.0.push((name.to_owned(), value.to_owned()));
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, ObjectRef<'_>)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_ref()))
    }

    pub fn into_json(self) -> Vec<Variable> {
        self.0.into_iter().map(|(name, value)| json_variable(name, value.as_ref())).collect()
    }

    /// Returns a dict that another interpreter can load.
    pub fn to_dict(&self) -> MontyObject {
        MontyObject::dict(self.0.iter().map(|(name, value)| {
            let mut budget = VIEW_BYTES_MAX;
            let copy = copy_data(value.as_ref(), 0, &mut budget).unwrap_or_else(|| displayed(value.as_ref()));
            (MontyObject::string(name.as_str()), copy)
        }))
    }
}

fn json_variable(name: String, value: ObjectRef<'_>) -> Variable {
    let object = unwrapped(value);
    let pairs = object.pairs().filter(|_| object.type_name() == "dict");
    let size = pairs.map(|pairs| pairs.len()).or_else(|| Some(object.items()?.len()));
    Variable { name, value: to_display_value(object), size }
}

fn native_variables(world: &mut World, process: ProcessId) -> Option<Box<PythonVariables>> {
    world.inspect(process, |program, context| program.native_variables(context))??.downcast().ok()
}

/// Returns the variables of a process, with one variable such as `raft.term` for each attribute of an object.
pub fn variables_with_attributes(world: &mut World, process: ProcessId) -> Vec<Variable> {
    let Some(native) = native_variables(world, process) else { return world.variables(process) };
    let mut variables = Vec::new();
    native.iter().for_each(|(name, value)| add_attributes(name.to_owned(), value, 0, &mut variables));
    variables
}

fn add_attributes(name: String, value: ObjectRef<'_>, depth: usize, variables: &mut Vec<Variable>) {
    match attributes(value).or_else(|| objects_by_key(value)).filter(|_| depth < ATTRIBUTE_DEPTH_MAX) {
        Some(parts) => {
            for (suffix, part) in parts {
                add_attributes(format!("{name}{suffix}"), part, depth + 1, variables);
            }
        }
        None => variables.push(json_variable(name, value)),
    }
}

/// The prelude and the polyfills keep the content of their objects in private fields, so these stay whole.
fn attributes(value: ObjectRef<'_>) -> Option<Vec<(String, ObjectRef<'_>)>> {
    let fields =
        fields(unwrapped(value)).filter(|fields| fields.iter().any(|(name, _)| !name.starts_with('_')))?;
    Some(fields.into_iter().map(|(name, part)| (format!(".{name}"), part)).collect())
}

/// Returns the entries of a small dict of objects, such as one object per peer.
fn objects_by_key(value: ObjectRef<'_>) -> Option<Vec<(String, ObjectRef<'_>)>> {
    let pairs = value.pairs().filter(|pairs| value.type_name() == "dict" && pairs.len() <= OBJECTS_MAX)?;
    attributes(pairs.first()?.1)?;
    Some(pairs.into_iter().map(|(key, part)| (format!("[{}]", show(key, SHOWN_CHARS)), part)).collect())
}

/// Returns the variables of a process for a reader: constants come last, and our own objects show only their content.
pub fn readable_variables(world: &mut World, process: ProcessId) -> Vec<Variable> {
    let Some(variables) = native_variables(world, process) else { return world.variables(process) };
    let mut readable = Vec::new();
    for (name, value) in variables.iter() {
        let mut variable = json_variable(name.to_owned(), value);
        if view_from_python(value).is_err() {
            variable.value = Value::Text(show(value, SHOWN_CHARS));
        }
        readable.push(variable);
    }
    readable.sort_by_key(|variable| is_constant(&variable.name));
    readable
}

/// Copies plain data, or returns `None` if it is too large or too deep. Functions and instances belong to
/// their interpreter, so they become text.
fn copy_data(object: ObjectRef<'_>, depth: usize, budget: &mut usize) -> Option<MontyObject> {
    if depth > Value::DEPTH_MAX {
        return None;
    }
    let object = unwrapped(object);
    let mut copy = |item| copy_data(item, depth + 1, budget);
    let mut items = || object.items()?.into_iter().map(&mut copy).collect::<Option<Vec<_>>>();
    let result = match object.type_name() {
        "NoneType" | "bool" | "int" | "float" | "str" | "bytes" => object.to_owned(),
        "list" => MontyObject::list(items()?),
        "tuple" => MontyObject::tuple(items()?),
        "set" => MontyObject::set(items()?),
        "frozenset" => MontyObject::frozenset(items()?),
        "dict" => {
            let pairs = object.pairs()?.into_iter().map(|(key, value)| Some((copy(key)?, copy(value)?)));
            MontyObject::dict(pairs.collect::<Option<Vec<_>>>()?)
        }
        _ => displayed(object),
    };
    *budget = budget.checked_sub(BYTES_PER_VALUE + data_of(result.as_ref()).map_or(0, <[u8]>::len))?;
    Some(result)
}

fn displayed(object: ObjectRef<'_>) -> MontyObject {
    to_python(&to_display_value(object))
}
