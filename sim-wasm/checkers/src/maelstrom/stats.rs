//! `stats`: how many operations ended how, and whether any function never succeeded.

use super::words::int;
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::history::{Completion, Operation};
use crate::verdict::{Finding, Location, Malformed};
use std::collections::BTreeMap;
use trace::{Settings, Value};

/// The check.
pub(super) const STATS: Check = Check {
    name: "stats",
    needs: Needs::History,
    settings: &[],
    description: "Every function that clients called succeeded at least once. Use it together with other checks, because most of \
           them pass easily if nothing ever works.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `count` is the number of operations. `ok_count` of them succeeded, `fail_count` failed and \
           `info_count` have an unknown outcome. `by_f` has the same numbers for each function, and `valid`.\n\n\
           Source: `stats` in the results of Maelstrom and Jepsen.",
    is_number: false,
    run,
};

/// How operations ended.
#[derive(Default)]
struct Counts {
    ok: usize,
    failed: usize,
    open: usize,
    first: Option<Location>,
}

impl Counts {
    fn take(&mut self, operation: &Operation) {
        self.first.get_or_insert(operation.called);
        match operation.completion {
            Completion::Ok(_) => self.ok += 1,
            Completion::Failed { .. } => self.failed += 1,
            Completion::Open => self.open += 1,
        }
    }

    const fn all(&self) -> usize {
        self.ok + self.failed + self.open
    }

    fn fields(&self) -> [(&'static str, Value); 4] {
        [
            ("count", int(self.all())),
            ("ok_count", int(self.ok)),
            ("fail_count", int(self.failed)),
            ("info_count", int(self.open)),
        ]
    }

    fn describe_failure(&self, f: &str) -> String {
        let calls = match (self.failed, self.open) {
            (1, 0) => format!("The only `{f}` call failed"),
            (0, 1) => format!("The only `{f}` call has an unknown outcome"),
            (2, 0) => format!("Both `{f}` calls failed"),
            (failed, 0) => format!("All {failed} `{f}` calls failed"),
            (0, open) => format!("All {open} `{f}` calls have an unknown outcome"),
            (failed, 1) => {
                format!("Of {} `{f}` calls, {failed} failed and 1 has an unknown outcome", failed + 1)
            }
            (failed, open) => {
                format!("Of {} `{f}` calls, {failed} failed and {open} have an unknown outcome", self.all())
            }
        };
        format!("{calls}. At least one must succeed.")
    }
}

fn run(evidence: &Evidence, _settings: &Settings) -> Result<Finding, Malformed> {
    let mut all = Counts::default();
    let mut by_function: BTreeMap<&str, Counts> = BTreeMap::new();
    for operation in &evidence.history.operations {
        all.take(operation);
        by_function.entry(&operation.f).or_default().take(operation);
    }
    let never: Vec<(&&str, &Counts)> = by_function.iter().filter(|(_, counts)| counts.ok == 0).collect();
    let mut finding = if all.all() == 0 {
        Finding::unknown("no client called anything, so there is nothing to count")
    } else if never.is_empty() {
        Finding::pass()
    } else {
        let reasons: Vec<String> = never.iter().map(|(f, counts)| counts.describe_failure(f)).collect();
        let mut locations: Vec<Location> = never.iter().filter_map(|(_, counts)| counts.first).collect();
        locations.sort_unstable();
        Finding::fail(reasons.join("\n"), locations)
    };
    for (field, value) in all.fields() {
        finding = finding.with(field, value);
    }
    let functions = by_function.iter().map(|(f, counts)| {
        let valid = ("valid", Value::Bool(counts.ok > 0));
        ((*f).to_owned(), Value::map([valid].into_iter().chain(counts.fields())))
    });
    Ok(finding.with("by_f", Value::Map(functions.collect())))
}
