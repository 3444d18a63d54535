//! The shard map `{number, owners, next?}` in `lin-kv`, and how a join or leave changes it.

use crate::kit::bodies::text;
use crate::kit::list;
use trace::{Digest, Value};

pub const SHARDS: usize = 12;
pub const MAP_SERVICE: &str = "lin-kv";

/// Returns the shard of an operation's key.
pub fn shard_of(op: &Value) -> usize {
    let [a, b, c, d, ..] = Digest::of_text(text(op, "key")).0;
    u32::from_be_bytes([a, b, c, d]) as usize % SHARDS
}

pub const fn first_owner(shard: usize) -> &'static str {
    ["n1", "n2", "n3"][shard % 3]
}

pub fn first_map() -> Value {
    let owners = list((0..SHARDS).map(|shard| Value::text(first_owner(shard))));
    Value::map([("number", Value::Int(1)), ("owners", owners)])
}

/// Returns a shard's node in the list `owners` or `next`, or an empty text if there is none.
pub fn owner<'a>(map: &'a Value, list: &str, shard: usize) -> &'a str {
    match map.get(list) {
        Some(Value::List(names)) => names.get(shard).and_then(Value::as_text).unwrap_or_default(),
        _ => "",
    }
}

pub fn has_plan(map: &Value) -> bool {
    matches!(map.get("next"), Some(Value::List(_)))
}

pub fn read_request() -> Value {
    Value::map([("type", Value::text("read")), ("key", Value::text("shards"))])
}

pub fn cas_request(from: Value, to: Value) -> Value {
    Value::map([
        ("type", Value::text("cas")),
        ("key", Value::text("shards")),
        ("from", from),
        ("to", to),
        ("create_if_not_exists", Value::Bool(true)),
    ])
}

/// Returns balanced owners after `node` joins or leaves, with the fewest moves. The last node can't leave.
pub fn rebalanced(map: &Value, node: &str, joins: bool) -> Option<Value> {
    let mut owners: Vec<&str> = (0..SHARDS).map(|shard| owner(map, "owners", shard)).collect();
    let members: Vec<&str> =
        owners.iter().copied().filter(|name| *name != node).chain(joins.then_some(node)).collect();
    loop {
        let load = |name: &str| owners.iter().filter(|owner| **owner == name).count();
        let emptiest = *members.iter().min_by_key(|name| load(name))?;
        let of_fullest = (0..SHARDS).rev().max_by_key(|shard| load(owners[*shard]));
        let surplus = of_fullest.filter(|shard| load(owners[*shard]) > load(emptiest) + 1);
        match owners.iter().position(|owner| !members.contains(owner)).or(surplus) {
            Some(shard) => owners[shard] = emptiest,
            None => return Some(list(owners.into_iter().map(Value::text))),
        }
    }
}
