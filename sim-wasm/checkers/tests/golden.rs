//! Runs each check on its golden files in `tests/data/golden/histories`. Files in `ok/<check>/` must pass, those
//! in `bad/<check>/` must fail, and those in `unknown/<check>/` must be unknown. `BLESS=1` updates the
//! expected messages.
//!
//! The files use Netsplit's own format, and their first comment describes the scenario. `# check:` sets
//! options with JSON values (`# check: model="queue" budget=5`). Each `# says:` holds one line of the
//! expected message, and `# lines:` lists the expected witness.

use crate::support::golden::{golden_files, golden_folder, golden_options};
use checkers::formats::netsplit;
use checkers::{Check, Finding, Verdict, all_checks};
use expect_test::expect_file;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Each check needs golden files for at least this many distinct failure messages.
const FAILURE_REASONS_MIN: usize = 3;

fn run_check(check: &Check, path: &Path, text: &str) -> Finding {
    let evidence = netsplit::read(text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    check
        .judge(&evidence, &golden_options(text))
        .unwrap_or_else(|error| panic!("{}: {error:?}", path.display()))
}

/// Formats a finding as the comment lines of a golden file.
fn expectation_lines(finding: &Finding) -> Vec<String> {
    match &finding.verdict {
        Verdict::Pass => finding.blind_spots.iter().map(|sentence| format!("# says: {sentence}")).collect(),
        Verdict::Unknown { reason } => vec![format!("# says: {reason}")],
        Verdict::Fail(failure) => {
            let lines: Vec<String> = failure.witness.iter().map(|location| location.0.to_string()).collect();
            let reasons = failure.reason.lines().map(|line| format!("# says: {line}"));
            let anomalies = failure.anomalies.iter().map(|anomaly| format!("# anomaly: {}", anomaly.name));
            reasons.chain(anomalies).chain([format!("# lines: {}", lines.join(" "))]).collect()
        }
    }
}

const EXPECTATION_PREFIXES: [&str; 3] = ["# says:", "# anomaly:", "# lines:"];

fn is_expectation(line: &str) -> bool {
    EXPECTATION_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
}

/// Expectations stand below the events, so that an update keeps the events' line numbers.
fn assert_matches_golden(path: &Path, text: &str, finding: &Finding) {
    let events: Vec<&str> = text.lines().filter(|line| !is_expectation(line)).collect();
    let actual = format!("{}\n\n{}\n", events.join("\n").trim_end(), expectation_lines(finding).join("\n"));
    expect_file![path].assert_eq(&actual);
}

#[test]
fn valid_histories_pass_with_the_recorded_blind_spots() {
    for check in all_checks() {
        let files = golden_files("ok", check.name);
        assert!(!files.is_empty(), "{} has no history that passes", check.name);
        for path in files {
            let text = fs::read_to_string(&path).unwrap();
            let finding = run_check(check, &path, &text);
            assert!(finding.is_pass(), "{}: {:?}", path.display(), finding.verdict);
            if !finding.blind_spots.is_empty() || text.lines().any(is_expectation) {
                assert_matches_golden(&path, &text, &finding);
            }
        }
    }
}

#[test]
fn invalid_histories_fail_with_the_recorded_messages_and_distinct_reasons() {
    for check in all_checks() {
        let mut reasons = BTreeSet::new();
        for path in golden_files("bad", check.name) {
            let text = fs::read_to_string(&path).unwrap();
            let finding = run_check(check, &path, &text);
            let failure =
                finding.failure().unwrap_or_else(|| panic!("{}: {:?}", path.display(), finding.verdict));
            assert!(
                failure.reason.trim_end().ends_with('.'),
                "{}: the text must end with a full stop: {}",
                path.display(),
                failure.reason
            );
            reasons.insert(failure.reason.clone());
            assert_matches_golden(&path, &text, &finding);
        }
        assert!(reasons.len() >= FAILURE_REASONS_MIN, "{} fails for {} reasons", check.name, reasons.len());
    }
}

#[test]
fn undecidable_histories_are_unknown_with_the_recorded_reason() {
    for check in all_checks() {
        for path in golden_files("unknown", check.name) {
            let text = fs::read_to_string(&path).unwrap();
            let finding = run_check(check, &path, &text);
            assert!(
                matches!(finding.verdict, Verdict::Unknown { .. }),
                "{}: {:?}",
                path.display(),
                finding.verdict
            );
            assert_matches_golden(&path, &text, &finding);
        }
    }
}

#[test]
fn every_folder_of_histories_belongs_to_a_check() {
    for kind in ["ok", "bad", "unknown"] {
        for folder in fs::read_dir(golden_folder().join(kind)).unwrap() {
            let name = folder.unwrap().file_name().into_string().unwrap();
            assert!(all_checks().any(|check| check.name == name), "{kind}/{name} belongs to no check");
        }
    }
}

#[test]
fn every_check_has_a_unique_name_and_a_description() {
    let mut names = BTreeSet::new();
    for check in all_checks() {
        assert!(names.insert(check.name), "two checks are called {}", check.name);
        assert!(check.description.ends_with('.'), "{}: the text must end with a full stop", check.name);
        let is_identifier_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
        assert!(check.name.chars().all(is_identifier_char), "{} is not a Python identifier", check.name);
        for setting in check.settings {
            assert!(setting.description.ends_with('.'), "{}: {}", check.name, setting.name);
        }
    }
}
