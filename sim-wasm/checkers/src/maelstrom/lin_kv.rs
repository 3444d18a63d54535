//! The check `lin_kv`: each key must be a linearizable register with compare-and-set.

use super::independent::judge_keys;
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{Completion, History, Operation};
use crate::linear::LINEARIZABLE;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, count};
use trace::Value;

pub(super) const LIN_KV: Check = Check {
    name: "lin_kv",
    needs: EvidenceKind::History,
    settings: &[BUDGET],
    description: "Each key is a linearizable register with `read` {key} -> {value}, `write` {key, value} and `cas` {key, from, to}. \
           See `linearizable` with the model `cas-register`. A key that no client has written holds null. Unlike \
           Maelstrom's checker, this one also judges a history whose first operation failed, and it judges every \
           key to its end. It also counts a read that gets error 20 (key does not exist) as a read of null.\n\n\
           Results: `failures` lists the keys that aren't linearizable, and the message explains the first of them. \
           `unknown` lists the keys without a verdict.\n\n\
           Source: Maelstrom's workload `lin-kv`.",
    is_measurement: false,
    run,
};

const BUDGET: Setting = count(
    "budget",
    2_000_000,
    1..=1_000_000_000,
    "The most steps that the search may take for one key. One step tries one operation.",
);

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    judge_keys(&evidence.history, &|history| check_register(history, settings))
}

fn check_register(mut history: History, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    for read in history.operations.iter_mut().filter(|operation| is_read_of_missing_key(operation)) {
        read.completion = Completion::Ok(Value::map([("value", Value::Null)]));
    }
    let options = [
        ("model".to_owned(), Value::text("cas-register")),
        ("budget".to_owned(), settings.value("budget").clone()),
    ];
    let settings =
        Settings::read(LINEARIZABLE.name, LINEARIZABLE.settings, &options).map_err(MalformedEvidence::new)?;
    (LINEARIZABLE.run)(&Evidence { history, ..Evidence::default() }, &settings)
}

/// A response has the error's code. Maelstrom's histories have its name, followed by a text.
fn is_read_of_missing_key(operation: &Operation) -> bool {
    const KEY_DOES_NOT_EXIST: i64 = 20;
    let Completion::Fail { error } = &operation.completion else { return false };
    let name = if let Value::List(parts) = error { parts.first() } else { Some(error) };
    operation.function == "read"
        && (error.get("code") == Some(&Value::Int(KEY_DOES_NOT_EXIST))
            || name.and_then(Value::as_text) == Some("key-does-not-exist"))
}
