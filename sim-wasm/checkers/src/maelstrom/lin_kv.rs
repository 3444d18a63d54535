//! The check `lin_kv`: each key must be a linearizable register with compare-and-set.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::linear::LINEARIZABLE;
use crate::verdict::{Finding, MalformedEvidence, Verdict};
use trace::{Setting, Settings, Value};

pub(super) const LIN_KV: Check = Check {
    name: "lin_kv",
    needs: EvidenceKind::History,
    settings: &[BUDGET],
    description: "Each key is a linearizable register with `read` {key} -> {value}, `write` {key, value} and `cas` {key, from, to}. \
           See `linearizable` with the model `cas-register`. A key that no client has written holds null. Unlike \
           Maelstrom's checker, this one also judges a history whose first operation failed, and it judges every \
           key to its end.\n\n\
           Results: `failures` lists the keys that aren't linearizable, and the message explains the first of them. \
           `unknown` lists the keys without a verdict.\n\n\
           Source: Maelstrom's workload `lin-kv`.",
    is_measurement: false,
    run,
};

const BUDGET: Setting = Setting {
    name: "budget",
    value_type: trace::SettingType::Count { default: 2_000_000, min: 1, max: 1_000_000_000 },
    description: "The most steps that the search may take for one key. One step tries one operation.",
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let (mut failures, mut unknown, mut reported) = (Vec::new(), Vec::new(), None);
    let keys = split_by_key(&evidence.history)?;
    if keys.is_empty() {
        return Ok(Finding::unknown("no operation succeeded, so there is nothing to judge"));
    }
    for (key, history) in keys {
        let finding = check_register(history, settings)?;
        let key_list = match &finding.verdict {
            Verdict::Pass => continue,
            Verdict::Unknown { .. } => &mut unknown,
            Verdict::Fail(_) => &mut failures,
        };
        // Report the first failure or, if there is none, the first unknown verdict.
        let has_no_failure = reported.as_ref().is_none_or(|previous: &Finding| previous.failure().is_none());
        if has_no_failure && (reported.is_none() || finding.failure().is_some()) {
            reported = Some(Finding::new(finding.verdict.clone()));
        }
        key_list.push(key);
    }
    let finding = reported.unwrap_or_else(Finding::pass);
    Ok(finding.with("failures", Value::List(failures)).with("unknown", Value::List(unknown)))
}

fn check_register(history: History, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let options = [
        ("model".to_owned(), Value::text("cas-register")),
        ("budget".to_owned(), settings.value("budget").clone()),
    ];
    let settings =
        Settings::read(LINEARIZABLE.name, LINEARIZABLE.settings, &options).map_err(MalformedEvidence::new)?;
    (LINEARIZABLE.run)(&Evidence { history, ..Evidence::default() }, &settings)
}

/// Returns the history of each key that has a successful operation, in order of first appearance.
fn split_by_key(history: &History) -> Result<Vec<(Value, History)>, MalformedEvidence> {
    let mut keys = Interner::default();
    let mut parts: Vec<History> = Vec::new();
    for operation in &history.operations {
        let key = keys.intern(operation.required_argument("key")?) as usize;
        if key == parts.len() {
            parts.push(History {
                operations: Vec::new(),
                processes: history.processes.clone(),
                is_timed: history.is_timed,
            });
        }
        parts[key].operations.push(operation.clone());
    }
    let parts = (0..).zip(parts).filter(|(_, part)| part.operations.iter().any(Operation::is_ok));
    Ok(parts.map(|(key, part)| (keys.value(key).clone(), part)).collect())
}
