//! Tests that no node module panics on strange requests, which anybody can type into the sandbox.

use crate::support::cluster::{ClusterAction, run_with_services};
use modules::{ModuleRole, modules};
use rand::prelude::*;
use trace::Value;

const NODES: usize = 4;
const NUMBERS: [i64; 9] = [0, 1, 1, 2, 3, -1, 1 << 31, i64::MAX, i64::MIN];
const TEXTS: [&str; 8] = ["", "a", "a b", "é", "n1", "n2", "/a", "/a/b"];

/// Returns the words in a description's code spans, which include the module's message types and fields.
fn vocabulary(description: &str) -> Vec<&str> {
    let spans = description.split('`').skip(1).step_by(2);
    let words =
        spans.flat_map(|span| span.split(|letter: char| !letter.is_ascii_lowercase() && letter != '_'));
    words.filter(|word| !word.is_empty()).chain(["read"]).collect()
}

fn random_value(words: &[&str], depth: u32, rng: &mut SmallRng) -> Value {
    match rng.gen_range(0..if depth == 0 { 9 } else { 12 }) {
        0 => [Value::Null, Value::Bool(true), Value::Float(-1e300)].choose(rng).unwrap().clone(),
        1..=4 => Value::Int(*NUMBERS.choose(rng).unwrap()),
        5..=8 => Value::text(*TEXTS.choose(rng).unwrap()),
        9 | 10 => {
            Value::List((0..rng.gen_range(0..3)).map(|_| random_value(words, depth - 1, rng)).collect())
        }
        _ => Value::map(random_fields(words, 0, rng)),
    }
}

fn random_fields<'a>(words: &[&'a str], depth: u32, rng: &mut SmallRng) -> Vec<(&'a str, Value)> {
    let field = |word: &&'a str| rng.gen_ratio(3, 4).then(|| (*word, random_value(words, depth, rng)));
    words.iter().filter_map(field).collect()
}

fn random_action(words: &[&str], rng: &mut SmallRng) -> ClusterAction {
    let node = rng.gen_range(0..NODES);
    match rng.gen_range(0..40) {
        0 => ClusterAction::Kill(node),
        1..=3 => ClusterAction::Restart(node),
        4 => ClusterAction::RecordViews,
        msg_id => {
            let header = [("type", Value::text(*words.choose(rng).unwrap())), ("msg_id", Value::Int(msg_id))];
            ClusterAction::Request(node, Value::map(random_fields(words, 2, rng).into_iter().chain(header)))
        }
    }
}

#[test]
fn no_node_module_panics_on_random_requests() {
    let survives = |name: &str, words: &[&str], seed: u64| {
        let mut rng = SmallRng::seed_from_u64(seed);
        let actions: Vec<_> = (0..300).map(|step| (3 * step, random_action(words, &mut rng))).collect();
        let run = || run_with_services(&[("lin-kv", "lin-kv", &[])], &[name; NODES], seed, 2, &actions, 300);
        std::panic::catch_unwind(run).is_ok()
    };
    let failed: Vec<_> = modules(ModuleRole::Node)
        .filter(|module| !(0..3).all(|seed| survives(module.name, &vocabulary(module.description), seed)))
        .map(|module| module.name)
        .collect();
    assert!(failed.is_empty(), "{failed:?}");
}
