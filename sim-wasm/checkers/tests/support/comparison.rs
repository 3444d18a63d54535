//! Helpers that run a check and compare its verdicts with those of a reference model.

use crate::support::verdict::has_passed;
use checkers::{Evidence, find_check};
use trace::Value;

pub fn parse_options(json: &str) -> Vec<(String, Value)> {
    let Value::Map(options) = Value::from_json(json).unwrap() else { panic!("options are a map: {json}") };
    options
}

/// Returns whether the check passes, or `None` if the verdict is unknown. `options` is a JSON map.
pub fn run_check(name: &str, run: &Evidence, options: &str) -> Option<bool> {
    let options = parse_options(options);
    let finding = find_check(name).unwrap().judge(run, &options);
    let finding = finding.unwrap_or_else(|error| panic!("{name} {options:?}: {error:?}: {run:#?}"));
    if let Some(failure) = finding.failure() {
        assert!(failure.reason.ends_with('.'), "{}", failure.reason);
    }
    has_passed(&finding.verdict)
}

/// Counts the verdicts on which a check and its reference model agreed.
#[derive(Default)]
pub struct VerdictComparison {
    passes: u64,
    failures: u64,
    total: u64,
}

impl VerdictComparison {
    pub fn assert_equal(&mut self, run: &Evidence, check: Option<bool>, reference: Option<bool>) {
        assert_eq!(
            check, reference,
            "the check returned {check:?}, the reference model {reference:?}: {run:#?}"
        );
        self.total += 1;
        self.passes += u64::from(check == Some(true));
        self.failures += u64::from(check == Some(false));
    }

    /// Asserts that at least a tenth of the runs passed and at least a tenth failed.
    pub fn assert_balanced(&self, name: &str) {
        let Self { passes, failures, total } = self;
        println!("{name}: {passes} pass, {failures} fail, of {total}");
        assert!(
            passes * 10 >= *total && failures * 10 >= *total,
            "{name}: {passes} pass, {failures} fail, of {total}"
        );
    }
}
