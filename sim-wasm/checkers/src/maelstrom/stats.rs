//! The check `stats`: counts operations by outcome, and fails if a function never succeeded.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{Completion, Operation};
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::Settings;
use std::collections::BTreeMap;
use trace::Value;

pub(super) const STATS: Check = Check {
    name: "stats",
    needs: EvidenceKind::History,
    settings: &[],
    description: "Every function that clients called succeeded at least once. Use it together with other checks, because most of \
           them pass easily if nothing ever works.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `count` is the number of operations. `ok_count` of them succeeded, `fail_count` failed and \
           `info_count` have an unknown outcome. `by_f` has the same numbers for each function, and `valid`.\n\n\
           Source: `stats` in the results of Maelstrom and Jepsen.",
    is_measurement: false,
    run,
};

#[derive(Default)]
struct CompletionCounts {
    ok: usize,
    failed: usize,
    unknown: usize,
    first_call: Option<Location>,
}

impl CompletionCounts {
    fn add(&mut self, operation: &Operation) {
        self.first_call.get_or_insert(operation.called);
        match operation.completion {
            Completion::Ok(_) => self.ok += 1,
            Completion::Fail { .. } => self.failed += 1,
            Completion::Info => self.unknown += 1,
        }
    }

    const fn total(&self) -> usize {
        self.ok + self.failed + self.unknown
    }

    fn fields(&self) -> [(&'static str, Value); 4] {
        [
            ("count", int_value(self.total())),
            ("ok_count", int_value(self.ok)),
            ("fail_count", int_value(self.failed)),
            ("info_count", int_value(self.unknown)),
        ]
    }

    fn describe_failure(&self, function: &str) -> String {
        let calls = match (self.failed, self.unknown) {
            (1, 0) => format!("The only `{function}` call failed"),
            (0, 1) => format!("The only `{function}` call has an unknown outcome"),
            (2, 0) => format!("Both `{function}` calls failed"),
            (failed, 0) => format!("All {failed} `{function}` calls failed"),
            (0, unknown) => format!("All {unknown} `{function}` calls have an unknown outcome"),
            (failed, 1) => {
                format!("Of {} `{function}` calls, {failed} failed and 1 has an unknown outcome", failed + 1)
            }
            (failed, unknown) => {
                format!(
                    "Of {} `{function}` calls, {failed} failed and {unknown} have an unknown outcome",
                    self.total()
                )
            }
        };
        format!("{calls}. At least one must succeed.")
    }
}

fn run(evidence: &Evidence, _settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let mut all = CompletionCounts::default();
    let mut by_function: BTreeMap<&str, CompletionCounts> = BTreeMap::new();
    for operation in &evidence.history.operations {
        all.add(operation);
        by_function.entry(&operation.function).or_default().add(operation);
    }
    let unsuccessful: Vec<(&&str, &CompletionCounts)> =
        by_function.iter().filter(|(_, counts)| counts.ok == 0).collect();
    let mut finding = if all.total() == 0 {
        Finding::unknown("no client called anything, so there is nothing to count")
    } else if unsuccessful.is_empty() {
        Finding::pass()
    } else {
        let reasons: Vec<String> =
            unsuccessful.iter().map(|(function, counts)| counts.describe_failure(function)).collect();
        let mut locations: Vec<Location> =
            unsuccessful.iter().filter_map(|(_, counts)| counts.first_call).collect();
        locations.sort_unstable();
        Finding::fail(reasons.join("\n"), locations)
    };
    for (field, value) in all.fields() {
        finding = finding.with(field, value);
    }
    let functions = by_function.iter().map(|(function, counts)| {
        let valid = ("valid", Value::Bool(counts.ok > 0));
        ((*function).to_owned(), Value::map([valid].into_iter().chain(counts.fields())))
    });
    Ok(finding.with("by_f", Value::Map(functions.collect())))
}
