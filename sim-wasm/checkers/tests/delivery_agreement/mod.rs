//! Helpers that run a check and compare its verdicts with those of a reference model.

use checkers::{Evidence, Verdict, find_check};
use trace::Value;

/// Whether a check passed, or `None` if the verdict is unknown.
pub type PassOrUnknown = Option<bool>;

/// `options` is a JSON map.
pub fn run_check(name: &str, run: &Evidence, options: &str) -> PassOrUnknown {
    let Value::Map(options) = Value::from_json(options).unwrap() else { panic!("options are a map") };
    let finding = find_check(name).unwrap().judge(run, &options);
    match finding.unwrap_or_else(|error| panic!("{name} {options:?}: {error:?}: {run:#?}")).verdict {
        Verdict::Pass => Some(true),
        Verdict::Fail(failure) => {
            assert!(failure.reason.ends_with('.'), "{}", failure.reason);
            Some(false)
        }
        Verdict::Unknown { .. } => None,
    }
}

/// Counts the verdicts on which a check and its reference model agreed.
#[derive(Default)]
pub struct VerdictComparison {
    passes: u64,
    failures: u64,
    total: u64,
}

impl VerdictComparison {
    pub fn assert_equal(&mut self, run: &Evidence, check: PassOrUnknown, reference: PassOrUnknown) {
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
