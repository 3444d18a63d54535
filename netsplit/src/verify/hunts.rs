//! Tries each hunt of a task on a few seeds. The solution must pass, so a hunt that is broken or unfair shows at once.
//! It also repeats the finds of mistakes, which shows that the hunts still catch them.

use crate::judging::guarded;
use crate::report::{failure_reason, format_diagnostics};
use crate::stopwatch::CpuClock;
use crate::verify::probe::{ProbeResult, TaskContext};
use crate::verify::problem::Problem;
use crate::{files, hunt};
use std::path::Path;
use trace::{CheckReport, Outcome, RunVerdict, ScenarioReport, Severity};
use tracks::prose::Advice;
use tracks::{ACTIVITY, Mistake, Task};
use worker_api::failure::{HUNT_EVENTS, HuntPlan, TaskProgram, Variation, VariationRules};
use worker_api::{FIRST_SEED, SEEDS_PER_RUN, ScenarioInfo};

/// `tracks/lib/node_model.py` declares this hunt.
const MODEL_HUNT: &str = "hunt_model";

#[must_use]
pub fn probe(context: &TaskContext<'_>) -> ProbeResult {
    let clock = CpuClock::start();
    // The other probes report scenarios that don't load.
    let Ok([scenarios, _, hunts]) = guarded(|| judge::list_all(&context.spec)) else {
        return ProbeResult::default();
    };
    let mut problems = Vec::new();
    let mut advice = None;
    for hunt in hunts {
        match try_solution(context, &hunt.name) {
            Ok(found) => advice = advice.or(found),
            Err(text) => problems.push(Problem::Hunt(hunt.name, text)),
        }
    }
    if let Some(rules) = &context.spec.variation {
        let unknown = unknown_names(context, rules, &scenarios).into_iter();
        problems.extend(unknown.map(|text| Problem::Hunt("of task.toml".to_owned(), text)));
    }
    ProbeResult { problems, advice, cpu_time: clock.elapsed(), ..ProbeResult::default() }
}

/// A misspelled name would silently change what the hunt does.
fn unknown_names(
    context: &TaskContext<'_>,
    rules: &VariationRules,
    scenarios: &[ScenarioInfo],
) -> Vec<String> {
    let spec = &context.spec;
    let mut sources = vec![&spec.scenarios, &spec.solution];
    sources.extend(spec.library.iter().map(|(_, text)| text).chain(spec.given.iter().map(|file| &file.text)));
    let is_used = |kind: &str| sources.iter().any(|text| names_type(text, kind));
    let types =
        rules.requests.iter().chain(&rules.once).chain(rules.responses.keys()).chain(rules.messages.keys());
    let types = types.filter(|kind| !is_used(kind));
    let checks = rules.checks.iter().filter(|check| !spec.checks.contains(check));
    let is_scenario = |name: &str| scenarios.iter().any(|scenario| scenario.name == name);
    let skipped = rules
        .skip
        .iter()
        .filter(|name| !is_scenario(Variation::parse(name).map_or(name, |varied| varied.scenario)));
    let mut problems: Vec<_> =
        types.map(|name| format!("{name:?} is not the type of any message.")).collect();
    problems.extend(checks.map(|name| format!("{name:?} is not a check.")));
    problems.extend(skipped.map(|name| format!("{name:?} is not a scenario.")));
    problems
}

/// A program can build the type of a response from that of its request.
fn names_type(source: &str, kind: &str) -> bool {
    let request = kind.trim_end_matches("_ok");
    let is_in_name = |next: char| next.is_alphanumeric() || next == '_';
    source.match_indices(request).any(|(start, _)| {
        let after = source[start + request.len()..].trim_start_matches("_ok");
        !source[..start].ends_with(is_in_name) && !after.starts_with(is_in_name)
    })
}

fn try_solution(context: &TaskContext<'_>, name: &str) -> Result<Option<Advice>, String> {
    // A task has many hunts, and another probe tries its scenarios with more seeds.
    let seeds = match Variation::parse(name).map(|varied| varied.variation) {
        Some(Variation::Seeds) => 0,
        Some(_) => 1,
        None => SEEDS_PER_RUN as usize,
    };
    let mut advice = None;
    for seed in (FIRST_SEED..).take(seeds) {
        let report = guarded(|| judge::run(&context.spec, &context.task.solution, name, seed))
            .map_err(|errors| format!("the solution can't be run:\n{}", format_diagnostics(&errors)))?;
        if report.broken_invariant.is_some() {
            return Err(format!("the solution breaks an invariant with seed {seed}."));
        }
        // At other times, a scenario may end without reaching a check. The hunt then discards that run.
        let is_only_undecided = Variation::parse(name)
            .is_some_and(|varied| varied.variation == Variation::Times)
            && report.checks.iter().all(|check| !check.outcome.is_fail())
            && report.diagnostics.iter().all(|found| found.severity != Severity::Fatal);
        if let Some(reason) = crate::invariant::problem(&report) {
            return Err(format!("the solution has a problem with seed {seed}: {reason}"));
        }
        if let Some(reason) = why_model_is_idle(&report) {
            advice = Some(Advice::IdleModel { hunt: name.to_owned(), reason: reason.to_owned() });
        } else if !report.passed() && !is_only_undecided {
            return Err(format!("the solution doesn't pass with seed {seed}: {}", failure_reason(&report)));
        }
    }
    Ok(advice)
}

/// Release 1.1 accepted a task whose model makes no move, so that is no problem.
fn why_model_is_idle(report: &ScenarioReport) -> Option<&str> {
    let open = Vec::from_iter(report.checks.iter().filter(|check| !check.outcome.is_pass()));
    let [CheckReport { name, outcome: Outcome::Unknown { reason }, .. }] = open[..] else { return None };
    let is_idle = report.scenario == MODEL_HUNT && name == ACTIVITY;
    (is_idle && report.verdict() == RunVerdict::Undecided).then_some(reason)
}

fn program_of(task: &Task, mistake: &Mistake) -> TaskProgram {
    let spec = mistake.stage.map_or_else(|| task.spec(), |stage| task.at_stage(stage).spec());
    TaskProgram { spec, source: mistake.program.clone() }
}

/// The mistake's probe reports a program that doesn't load.
pub fn has_stale_find(task: &Task, mistake: &Mistake) -> bool {
    mistake.find.is_some()
        && matches!(hunt::repeat(&program_of(task, mistake), mistake.find.as_slice()), Ok(None))
}

/// Hunts again in each mistake that passes its find, and writes the new find into its file.
pub fn renew_finds(root: &Path, task: &Task) -> Result<(), String> {
    for mistake in task.mistakes.iter().filter(|mistake| has_stale_find(task, mistake)) {
        let plan = HuntPlan { first_seed: FIRST_SEED, budget: HUNT_EVENTS };
        let report =
            hunt::run(plan, &program_of(task, mistake), &[]).map_err(|errors| format_diagnostics(&errors))?;
        let Some((name, seed)) = report.find else { continue };
        let path = root.join(&task.id).join(mistake.file());
        let text = files::read(&path)?;
        let is_find = |line: &&str| line.split_once('=').is_some_and(|(key, _)| key.trim() == "find");
        if let Some(old) = text.lines().find(is_find) {
            files::write(&path, text.replacen(old, &format!("find = [{name:?}, {seed}]"), 1))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_a_word_is_no_type_of_a_message() {
        let source =
            "@node.on('put')\ndef handle(msg): reply(msg, {'type': 'read_ok', 'value': values.get(1)})";
        let named = ["put", "put_ok", "read", "ge", "ut"].map(|kind| names_type(source, kind));
        assert_eq!(named, [true, true, true, false, false]);
    }
}
