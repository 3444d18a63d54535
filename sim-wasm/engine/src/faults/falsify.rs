//! Changes one value in a message body. This models undetected corruption and Byzantine equivocation.

use trace::Value;

/// Returns a copy of `body` with one leaf changed, or `None` if it has only envelope fields.
/// `choose(options)` must return a number in `0..options`.
pub fn falsify(body: &Value, choose: &mut dyn FnMut(u64) -> u64) -> Option<Value> {
    let mut copy = body.clone();
    let mut leaves = Vec::new();
    collect_leaves(&mut copy, &mut leaves);
    if leaves.is_empty() {
        return None;
    }
    let chosen = choose(leaves.len() as u64) as usize;
    mutate_leaf(leaves.swap_remove(chosen), choose);
    Some(copy)
}

/// These fields never change, because the receiver needs them to route the message.
const ENVELOPE_KEYS: [&str; 6] = ["type", "msg_id", "in_reply_to", "src", "dest", "id"];

fn collect_leaves<'a>(value: &'a mut Value, leaves: &mut Vec<&'a mut Value>) {
    match value {
        Value::List(items) => items.iter_mut().for_each(|item| collect_leaves(item, leaves)),
        Value::Map(pairs) => {
            let mutable = pairs.iter_mut().filter(|(key, _)| !ENVELOPE_KEYS.contains(&key.as_str()));
            mutable.for_each(|(_, item)| collect_leaves(item, leaves));
        }
        leaf => leaves.push(leaf),
    }
}

fn mutate_leaf(leaf: &mut Value, choose: &mut dyn FnMut(u64) -> u64) {
    *leaf = match leaf {
        Value::Null => Value::Int(0),
        Value::Bool(flag) => Value::Bool(!*flag),
        Value::Int(number) => Value::Int(*number ^ (1 << choose(6))),
        Value::Float(number) => Value::Float(*number + 1.0),
        Value::Text(text) => Value::Text(mutate_text(text, choose)),
        Value::List(_) | Value::Map(_) => return,
    };
}

/// Replaces one character, or adds one to an empty string.
fn mutate_text(text: &str, choose: &mut dyn FnMut(u64) -> u64) -> String {
    let mut letters: Vec<char> = text.chars().collect();
    if letters.is_empty() {
        return "x".to_owned();
    }
    let index = choose(letters.len() as u64) as usize;
    let other = char::from(b'a' + choose(26) as u8);
    letters[index] = if letters[index] == other { '?' } else { other };
    letters.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::rngs::SmallRng;
    use rand::{Rng, SeedableRng};

    #[test]
    fn a_value_changes_but_the_envelope_does_not() {
        let body =
            Value::from_json(r#"{"type": "add", "msg_id": 7, "delta": 5, "to": ["a", "", true, null, 1.5]}"#);
        let body = body.unwrap();
        let mut seen = std::collections::BTreeSet::new();
        for seed in 0..200_u64 {
            let mut rng = SmallRng::seed_from_u64(seed);
            let other = falsify(&body, &mut |options| rng.gen_range(0..options));
            let other = other.expect("the body has fields outside the envelope");
            assert_ne!(other, body);
            assert_eq!((other.get("type"), other.get("msg_id")), (body.get("type"), body.get("msg_id")));
            seen.insert(other.to_json());
        }
        assert!(seen.len() > 10, "{seen:?}");
    }

    #[test]
    fn a_body_with_only_envelope_fields_is_not_falsified() {
        let body = Value::from_json(r#"{"type": "ping", "msg_id": 7}"#).unwrap();
        assert_eq!(falsify(&body, &mut |_| 0), None);
    }
}
