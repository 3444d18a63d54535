//! The top-level variables of a Python node, as JSON for the inspector or as Python values for a scenario.

use crate::debug::{is_constant, show};
use crate::values::{VIEW_BYTES_MAX, data_of, to_display_value, to_python, unwrapped, view_from_python};
use engine::World;
use monty_types::{MontyObject, ObjectRef};
use trace::{ProcessId, Value, Variable};

/// Each copied value counts as this many bytes, in addition to its text.
const BYTES_PER_VALUE: usize = 20;

const SHOWN_CHARS: usize = 4_000;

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

pub fn json_variable(name: String, value: ObjectRef<'_>) -> Variable {
    let object = unwrapped(value);
    let pairs = object.pairs().filter(|_| object.type_name() == "dict");
    let size = pairs.map(|pairs| pairs.len()).or_else(|| Some(object.items()?.len()));
    Variable { name, value: to_display_value(object), size }
}

pub fn native_variables(world: &mut World, process: ProcessId) -> Option<Box<PythonVariables>> {
    world.inspect(process, |program, context| program.native_variables(context))??.downcast().ok()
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
