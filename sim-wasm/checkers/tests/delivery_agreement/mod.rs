//! What the tests of checks beside their dumb twins share: asking the check, and counting verdicts.

use checkers::{Evidence, Verdict, find_check};
use trace::Value;

/// Whether it held; `None` when nobody can say.
pub type PassOrUnknown = Option<bool>;

/// What a check says of a run, by options as a JSON map.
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

/// How often a check and its twin said what.
#[derive(Default)]
pub struct VerdictComparison {
    passes: u64,
    failures: u64,
    total: u64,
}

impl VerdictComparison {
    /// They must say the same.
    pub fn assert_equal(&mut self, run: &Evidence, check: PassOrUnknown, reference: PassOrUnknown) {
        assert_eq!(check, reference, "the check says {check:?}, the twin {reference:?}: {run:#?}");
        self.total += 1;
        self.passes += u64::from(check == Some(true));
        self.failures += u64::from(check == Some(false));
    }

    /// Both verdicts were frequent: at least a tenth each.
    pub fn assert_balanced(&self, name: &str) {
        let Self { passes, failures, total } = self;
        println!("{name}: {passes} pass, {failures} fail, of {total}");
        assert!(
            passes * 10 >= *total && failures * 10 >= *total,
            "{name}: {passes} pass, {failures} fail, of {total}"
        );
    }
}
