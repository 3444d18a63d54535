//! Reference models of the objects that the linearizability checks support, and random calls on them. They
//! follow the documentation, use plain values and ignore speed.

use rand::Rng;
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use trace::Value;

pub const MODELS: [&str; 11] = [
    "register",
    "cas-register",
    "kv",
    "set",
    "counter",
    "queue",
    "stack",
    "priority-queue",
    "lock",
    "semaphore",
    "log",
];

/// The number of permits of the semaphore.
pub const PERMITS: i64 = 2;

pub fn initial_state(model: &str) -> Value {
    match model {
        "register" | "cas-register" | "kv" | "lock" => Value::Null,
        "counter" | "semaphore" => Value::Int(0),
        _ => Value::List(Vec::new()),
    }
}

/// Returns the new state and the full response of a call, or `None` if the call is invalid in `state`.
pub fn apply(
    model: &str,
    state: &Value,
    function: &str,
    input: &Value,
    client: &str,
) -> Option<(Value, Value)> {
    let argument = |name: &str| input.get(name).cloned().unwrap_or(Value::Null);
    match model {
        "register" | "cas-register" | "kv" => apply_to_register(state, function, argument),
        "set" => Some(apply_to_set(items(state), function, &argument("element"))),
        "counter" if function == "read" => with_result(state.clone(), state.clone()),
        "counter" => {
            let sum = Value::Int(state.as_int()? + argument("delta").as_int()?);
            with_result(sum.clone(), sum)
        }
        "queue" | "stack" | "priority-queue" => {
            apply_to_collection(items(state), function, argument("value"))
        }
        "lock" => {
            let owner = input.get("owner").cloned().unwrap_or_else(|| Value::text(client));
            match (function, *state == Value::Null, *state == owner) {
                ("acquire", true, _) => without_result(owner),
                ("release", _, true) => without_result(Value::Null),
                _ => None,
            }
        }
        "semaphore" => {
            let held = state.as_int()? + if function == "acquire" { 1 } else { -1 };
            if (0..=PERMITS).contains(&held) { without_result(Value::Int(held)) } else { None }
        }
        _ => apply_to_log(items(state), function, argument),
    }
}

fn without_result(state: Value) -> Option<(Value, Value)> {
    Some((state, Value::Map(Vec::new())))
}

fn with_result(state: Value, result: Value) -> Option<(Value, Value)> {
    Some((state, Value::map([("value", result)])))
}

fn items(state: &Value) -> Vec<Value> {
    if let Value::List(items) = state { items.clone() } else { Vec::new() }
}

fn append(items: Vec<Value>, value: Value) -> Value {
    Value::List(items.into_iter().chain([value]).collect())
}

fn apply_to_register(
    state: &Value,
    function: &str,
    argument: impl Fn(&str) -> Value,
) -> Option<(Value, Value)> {
    match function {
        "read" | "get" => with_result(state.clone(), state.clone()),
        "write" | "put" => without_result(argument("value")),
        "delete" => without_result(Value::Null),
        "cas" => {
            let creates = argument("create_if_not_exists") == Value::Bool(true) && *state == Value::Null;
            if *state == argument("from") || creates { without_result(argument("to")) } else { None }
        }
        _ => match (state, argument("value")) {
            (Value::Null, Value::Text(text)) => without_result(Value::Text(text)),
            (Value::Null, other) => without_result(Value::List(vec![other])),
            (Value::Text(old), Value::Text(new)) => without_result(Value::Text(old.clone() + &new)),
            (Value::List(_), other) => without_result(append(items(state), other)),
            _ => None,
        },
    }
}

fn apply_to_set(mut items: Vec<Value>, function: &str, element: &Value) -> (Value, Value) {
    let found = items.contains(element);
    let result = match function {
        "read" => Value::List(items.clone()),
        "add" => Value::Bool(!found),
        _ => Value::Bool(found),
    };
    match function {
        "add" if !found => items.push(element.clone()),
        "remove" => items.retain(|item| item != element),
        _ => {}
    }
    (Value::List(items), Value::map([("value", result)]))
}

fn apply_to_collection(mut items: Vec<Value>, function: &str, value: Value) -> Option<(Value, Value)> {
    let index = match function {
        "dequeue" => Some(0),
        "pop" => items.len().checked_sub(1),
        "take" => (0..items.len()).min_by_key(|index| items[*index].as_int()),
        _ => return without_result(append(items, value)),
    };
    let taken = index.filter(|index| *index < items.len()).map(|index| items.remove(index));
    with_result(Value::List(items), taken.unwrap_or(Value::Null))
}

fn apply_to_log(
    items: Vec<Value>,
    function: &str,
    argument: impl Fn(&str) -> Value,
) -> Option<(Value, Value)> {
    if function == "append" {
        let offset = Value::Int(items.len() as i64);
        return Some((append(items, argument("value")), Value::map([("offset", offset)])));
    }
    let offset = usize::try_from(argument("offset").as_int()?).ok()?;
    let rest = items.get(offset..).unwrap_or_default().to_vec();
    let first = rest.first().cloned().unwrap_or(Value::Null);
    Some((Value::List(items), Value::map([("value", first), ("values", Value::List(rest))])))
}

/// Returns whether each field of `actual` matches `expected`. With `in_any_order`, lists are compared as
/// sets.
pub fn response_matches(actual: &Value, expected: &Value, in_any_order: bool) -> bool {
    let Value::Map(pairs) = actual else { return true };
    pairs.iter().all(|(name, actual)| match (actual, expected.get(name)) {
        (Value::List(actual), Some(Value::List(expected))) if in_any_order => {
            actual.len() == expected.len() && expected.iter().all(|item| actual.contains(item))
        }
        (actual, expected) => expected == Some(actual),
    })
}

/// Functions with their argument names. A repeated entry is chosen more often.
type CallTemplates = &'static [(&'static str, &'static [&'static str])];

fn call_templates(model: &str) -> CallTemplates {
    match model {
        "register" => &[("read", &[]), ("write", &["value"])],
        "cas-register" => &[
            ("read", &["key"]),
            ("write", &["key", "value"]),
            ("cas", &["key", "from", "to", "create_if_not_exists"]),
        ],
        "kv" => &[
            ("get", &["key"]),
            ("get", &["key"]),
            ("put", &["key", "value"]),
            ("append", &["key", "text"]),
            ("append", &["key", "text"]),
            ("cas", &["key", "from", "to"]),
            ("delete", &["key"]),
        ],
        "set" => {
            &[("add", &["element"]), ("remove", &["element"]), ("contains", &["element"]), ("read", &[])]
        }
        "counter" => &[("add", &["delta"]), ("read", &[])],
        "queue" => &[("enqueue", &["value"]), ("dequeue", &[])],
        "stack" => &[("push", &["value"]), ("pop", &[])],
        "priority-queue" => &[("insert", &["value"]), ("take", &[])],
        "lock" => &[("acquire", &[]), ("release", &[]), ("acquire", &["owner"])],
        "semaphore" => &[("acquire", &[]), ("release", &[])],
        _ => &[("append", &["value"]), ("read", &["offset"])],
    }
}

pub fn random_call(model: &str, rng: &mut SmallRng) -> (&'static str, Value) {
    let (function, arguments) = *call_templates(model).choose(rng).unwrap();
    let mut argument = |name: &'static str| match name {
        "text" => ("value", Value::text(*["a", "b"].choose(rng).unwrap())),
        "owner" => (name, Value::text("o")),
        "create_if_not_exists" => (name, Value::Bool(rng.gen_ratio(1, 4))),
        "key" | "element" => (name, Value::Int(rng.gen_range(0..2))),
        "delta" => (name, Value::Int(rng.gen_range(-1..=2))),
        _ => (name, Value::Int(rng.gen_range(0..3))),
    };
    (function, Value::map(arguments.iter().map(|name| argument(name))))
}
