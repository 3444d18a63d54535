//! How mistakes fail, recorded beside them in `seen.toml`. `verify` reads there which run shows a mistake, and the page
//! finds there which explanation fits a learner's failures.
//!
//! A mistake is run as the page runs a program: each scenario on one seed after the other, until it fails.

use crate::files;
use crate::judging;
use crate::verify::MISTAKE_SEEDS_MIN;
use crate::verify::probe::Subject;
use crate::verify::problem::{MistakeProblem, Problem, Unexplained};
use std::fmt::Write as _;
use std::path::Path;
use trace::protocol::ScenarioInfo;
use tracks::{FailureSignature, Mistake, SIGNATURES_FILE, Task, likely_mistakes};

/// How many seeds a press of Run on the page tries in every scenario.
pub const SEEDS_A_RUN: u64 = 3;

const HEAD: &str = "\
# How each mistake fails: scenario, seed, check, and digests of the sentence's shape and of its words.
# Written by `./dev verify <task> --bless`; verify says when it no longer holds.
";

/// What one press of Run shows of a mistake. When its own check isn't among that, also the first run that fails it.
#[must_use]
pub fn collect(subject: &Subject<'_>, mistake: &Mistake) -> Vec<FailureSignature> {
    let failed = |scenario: &ScenarioInfo, seed| {
        let judged = judging::run(&subject.mistakes, &mistake.program, &scenario.name, seed);
        judged.ok().filter(|report| !report.passed()).map(|report| FailureSignature::from_report(&report))
    };
    let first = |scenario| (1..=SEEDS_A_RUN).find_map(|seed| failed(scenario, seed));
    let mut signatures: Vec<FailureSignature> =
        subject.scenarios.iter().filter_map(first).flatten().collect();
    let is_own = |signature: &FailureSignature| signature.check == mistake.failing_check;
    if !signatures.iter().any(is_own) {
        let runs =
            (1..=MISTAKE_SEEDS_MIN).flat_map(|seed| subject.scenarios.iter().map(move |of| (of, seed)));
        let relevant_runs = runs.filter(|(scenario, _)| scenario.checks.contains(&mistake.failing_check));
        let mut failures = relevant_runs.filter_map(|(scenario, seed)| failed(scenario, seed));
        signatures.extend(failures.find(|failures| failures.iter().any(is_own)).unwrap_or_default());
    }
    signatures
}

/// Why a learner who makes this mistake and presses Run once wouldn't see its explanation, if that is so.
#[must_use]
pub fn unexplained(task: &Task, mistake: &Mistake) -> Option<Problem> {
    // Without a record there is another problem to solve first.
    let own = mistake
        .signatures
        .iter()
        .filter(|signature| signature.check == mistake.failing_check)
        .min_by_key(|signature| signature.seed)?;
    let shown = first_failures(&mistake.signatures);
    let explained = likely_mistakes(task, &shown);
    if explained.iter().any(|other| other.slug == mistake.slug) {
        return None;
    }
    let (scenario, seed) = (own.scenario.clone(), own.seed);
    let before: Vec<&FailureSignature> = shown.iter().filter(|other| other.scenario == scenario).collect();
    let because = if shown.iter().any(|signature| signature.check == mistake.failing_check) {
        Unexplained::LooksLike(explained.into_iter().map(|other| other.slug.clone()).collect())
    } else if let Some(first) = before.first() {
        let checks = before.iter().map(|other| other.check.clone()).collect();
        Unexplained::FailsOthersFirst { scenario, seed: first.seed, checks }
    } else {
        Unexplained::FailsLater { scenario, seed }
    };
    Some(Problem::Mistake(mistake.slug.clone(), MistakeProblem::NotExplained(because)))
}

/// What one press of Run shows: a scenario ends at the first seed that fails.
fn first_failures(signatures: &[FailureSignature]) -> Vec<FailureSignature> {
    let is_first = |one: &&FailureSignature| {
        one.seed <= SEEDS_A_RUN
            && !signatures.iter().any(|other| other.scenario == one.scenario && other.seed < one.seed)
    };
    signatures.iter().filter(is_first).cloned().collect()
}

/// Writes how a task's mistakes fail beside them.
///
/// # Errors
/// When the file cannot be written.
pub fn write(root: &Path, task: &Task, by_mistake: &[(String, Vec<FailureSignature>)]) -> Result<(), String> {
    let mut text = HEAD.to_owned();
    for (slug, signatures) in by_mistake {
        // Writing to a String cannot fail.
        let _ = write!(text, "\n{slug} = [\n");
        for signature in signatures {
            let _ = writeln!(text, "  \"{}\",", String::from(signature.clone()));
        }
        text.push_str("]\n");
    }
    files::write(&root.join(&task.id).join("mistakes").join(SIGNATURES_FILE), text)
}
