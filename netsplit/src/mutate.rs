//! `netsplit mutate`: mutation testing of a task's scenarios. It makes mutants of the solution, each with one small change to a
//! function that the learner writes, and judges each as the page judges a program.
//!
//! A mutant whose traces equal the solution's doesn't count. The scenarios must catch nine in ten of the others. Survivors
//! are listed until the task's `mutants.toml` explains them: `equivalent: ...` for one that does the same in another way,
//! which doesn't count either, and `allowed: ...` for one that does worse but still solves the task.
//!
//! A mutant that adds a limit survives even with the solution's traces, because no scenario has reached that limit.

use crate::course::{self, CourseOption};
use crate::judging::{guarded, in_parallel, list, with_progress};
use crate::table::table;
use crate::terminal;
use indexmap::IndexMap;
use python::{Mutant, function_names, mutants};
use serde::Serialize;
use trace::Digest;
use tracks::{FileTree, MUTANTS_FILE, Task};
use worker_api::TaskSpec;

pub const EXAMPLES: &str = "\
Examples:
  netsplit mutate 01-messages/call
  netsplit mutate 03-gossip --limits --json";

/// The prefix of an explanation for a mutant that behaves like the solution.
const EQUIVALENT: &str = "equivalent: ";

/// The prefix of an explanation for a mutant that performs worse but solves the task.
const ALLOWED: &str = "allowed: ";

/// The scenarios must catch this share of the mutants that behave differently.
const CAUGHT_PERCENT_MIN: usize = 90;

#[derive(Debug, clap::Args)]
pub struct MutateOptions {
    /// The track or task
    #[arg(value_name = "TRACK[/TASK]")]
    filter: String,
    /// Try only the changes that add a limit or share state
    #[arg(long)]
    limits: bool,
    /// Print the results as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    course: CourseOption,
}

/// The results for one task.
#[derive(Debug, Serialize)]
struct MutationReport {
    task: String,
    passed: bool,
    mutants: usize,
    same_as_solution: usize,
    caught: usize,
    allowed: usize,
    survived: usize,
    caught_percent: usize,
    /// A sentence for each unexplained survivor and each stale explanation.
    problems: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MutantOutcome {
    /// The mutant failed a scenario.
    Caught,
    /// All traces equal the solution's.
    SameTraces,
    /// A trace differs from the solution's, but every check passed.
    Survived,
}

/// Runs the mutants of each task and prints the survivors. Returns whether every task catches enough of them.
/// Fails if the task doesn't exist or its scenarios can't be loaded.
pub fn command(options: &MutateOptions) -> Result<bool, String> {
    let source = options.course.open()?;
    let filter = course::find_track_or_task(&source, &options.filter)?;
    let scan = course::scan_for(&source, Some(&filter));
    let is_selected = |task: &&Task| task.id == filter || task.id.starts_with(&format!("{filter}/"));
    let mut reports = Vec::new();
    for task in course::tasks(&scan).filter(is_selected) {
        let report = test_task(&source.files, task, options.limits)?;
        if !options.json {
            terminal::print(&report.problems.join("\n"));
        }
        reports.push(report);
    }
    if reports.is_empty() {
        return Err(format!("{filter} can't be read. `netsplit verify {filter}` says why."));
    }
    if options.json {
        terminal::print_json(&reports);
    } else {
        terminal::print(&format_table(&reports));
    }
    Ok(reports.iter().all(|report| report.passed))
}

fn format_table(reports: &[MutationReport]) -> String {
    let heading = ["task", "mutants", "same as solution", "caught", "allowed", "survived", "caught %"];
    let mut rows = vec![heading.map(str::to_owned).to_vec()];
    for MutationReport {
        task, mutants, same_as_solution, caught, allowed, survived, caught_percent, ..
    } in reports
    {
        let numbers =
            [mutants, same_as_solution, caught, allowed, survived, caught_percent].map(usize::to_string);
        rows.push([task.clone()].into_iter().chain(numbers).collect());
    }
    table(&rows)
}

fn test_task(files: &FileTree, task: &Task, only_limits: bool) -> Result<MutationReport, String> {
    if task.project.is_some() {
        return Err(format!("{} is a project, and `mutate` changes only the functions of tasks.", task.id));
    }
    let (tried, skipped): (Vec<_>, Vec<_>) =
        mutants_of(task).into_iter().partition(|mutant| mutant.is_limit || !only_limits);
    let mut explanations = read_explanations(files, task)?;
    explanations.retain(|key, _| skipped.iter().all(|mutant| mutant_key(mutant) != *key));
    let spec = task.spec();
    let runs = scenario_seeds(&spec)?;
    let solution_digests: Vec<Option<Digest>> = in_parallel(&runs, |MutationRun { scenario, seed }| {
        (!only_limits).then(|| passing_digest(&spec, &task.solution, scenario, *seed).ok())?
    });
    let outcomes = with_progress(&format!("mutants of {}", task.id), &tried, |mutant| {
        run_mutant(&spec, mutant, &runs, &solution_digests)
    });
    Ok(summarize(&task.id, &tried, &outcomes, &explanations))
}

fn summarize(
    task: &str,
    tried: &[Mutant],
    outcomes: &[MutantOutcome],
    explanations: &IndexMap<String, String>,
) -> MutationReport {
    let count = |outcome| outcomes.iter().filter(|other| **other == outcome).count();
    let survivors: Vec<&Mutant> = tried
        .iter()
        .zip(outcomes)
        .filter_map(|(mutant, outcome)| (*outcome == MutantOutcome::Survived).then_some(mutant))
        .collect();
    let explained_as = |prefix: &'static str| {
        survivors.iter().filter(move |mutant| {
            explanations.get(&mutant_key(mutant)).is_some_and(|text| text.starts_with(prefix))
        })
    };
    let caught = count(MutantOutcome::Caught);
    let equivalent = explained_as(EQUIVALENT).count();
    let allowed = explained_as(ALLOWED).count();
    let unexplained = survivors.len() - equivalent - allowed;
    // A limit that the lesson allows says nothing about the scenarios.
    let missed = unexplained + explained_as(ALLOWED).filter(|mutant| !mutant.is_limit).count();
    let percent = (100 * caught).checked_div(caught + missed).unwrap_or(100);
    MutationReport {
        task: task.to_owned(),
        passed: unexplained == 0 && percent >= CAUGHT_PERCENT_MIN,
        mutants: tried.len(),
        same_as_solution: count(MutantOutcome::SameTraces) + equivalent,
        caught,
        allowed,
        survived: unexplained,
        caught_percent: percent,
        problems: problems(task, &survivors, explanations),
    }
}

fn problems(task: &str, survivors: &[&Mutant], explanations: &IndexMap<String, String>) -> Vec<String> {
    let keys = survivors.iter().map(|mutant| (mutant_key(mutant), mutant.line));
    let unexplained = keys
        .filter(|(key, _)| !explanations.contains_key(key))
        .map(|(key, line)| format!("{task}: no scenario notices this change of line {line}: \"{key}\""));
    let stale = stale_keys(explanations, survivors.iter().copied()).into_iter().map(|key| {
        format!(
            "{task}: {MUTANTS_FILE} explains a mutant that doesn't survive. Remove the line of \"{key}\"."
        )
    });
    unexplained.chain(stale).collect()
}

/// Returns the key and the program of each mutant that `mutants.toml` calls right.
pub fn explained_mutants(files: &FileTree, task: &Task) -> Result<Vec<(String, String)>, String> {
    let explanations = read_explanations(files, task)?;
    let all = mutants_of(task).into_iter().map(|mutant| (mutant_key(&mutant), mutant.source));
    Ok(all.filter(|(key, _)| explanations.contains_key(key)).collect())
}

/// Reads the task's `mutants.toml`, which maps mutant keys to explanations.
fn read_explanations(files: &FileTree, task: &Task) -> Result<IndexMap<String, String>, String> {
    let path = format!("{}/{MUTANTS_FILE}", task.id);
    if !files.is_file(&path) {
        return Ok(IndexMap::new());
    }
    let bytes = files.read(&path).map_err(|error| format!("{path}: cannot be read: {error}"))?;
    let explanations: IndexMap<String, String> = toml::from_str(&crate::files::decode(&path, &bytes)?)
        .map_err(|error| format!("{path}: {}", error.message()))?;
    let invalid = explanations
        .iter()
        .find(|(_, explanation)| !explanation.starts_with(EQUIVALENT) && !explanation.starts_with(ALLOWED));
    match invalid {
        Some((key, _)) => Err(format!(
            "{path}: the explanation of \"{key}\" must begin with {EQUIVALENT:?} or {ALLOWED:?}."
        )),
        None => Ok(explanations),
    }
}

/// Returns the keys that have an explanation but no surviving mutant.
fn stale_keys<'a>(
    explanations: &IndexMap<String, String>,
    survivors: impl Iterator<Item = &'a Mutant>,
) -> Vec<String> {
    let surviving_keys: Vec<String> = survivors.map(mutant_key).collect();
    explanations.keys().filter(|key| !surviving_keys.contains(key)).cloned().collect()
}

/// Returns the mutant's key in `mutants.toml`: its function and its change.
fn mutant_key(mutant: &Mutant) -> String {
    let words: Vec<&str> = mutant.description.split_whitespace().collect();
    format!("{}: {}", mutant.function, words.join(" "))
}

/// Mutates the functions that the learner writes, including helpers that only the solution has.
fn mutants_of(task: &Task) -> Vec<Mutant> {
    let starter_functions = function_names(&task.starter).unwrap_or_default();
    let solution_functions = function_names(&python::without_invariants(&task.solution)).unwrap_or_default();
    let is_learner_function = |name: &&str| {
        task.functions.iter().any(|function| function == name)
            || !starter_functions.iter().any(|function| function == name)
    };
    let learner_functions: Vec<&str> =
        solution_functions.iter().map(String::as_str).filter(is_learner_function).collect();
    mutants(&task.solution, &learner_functions)
}

/// A run in which each mutant is compared with the solution.
struct MutationRun {
    scenario: String,
    seed: u64,
}

fn scenario_seeds(spec: &TaskSpec) -> Result<Vec<MutationRun>, String> {
    let scenarios =
        list(spec).map_err(|errors| errors.first().map(|error| error.message.clone()).unwrap_or_default())?;
    let with_seed =
        |seed| scenarios.iter().map(move |scenario| MutationRun { scenario: scenario.name.clone(), seed });
    Ok((1..=u64::from(worker_api::SEEDS_PER_RUN)).flat_map(with_seed).collect())
}

/// Returns the trace digest if the run passes.
fn passing_digest(spec: &TaskSpec, program: &str, scenario: &str, seed: u64) -> Result<Digest, ()> {
    let report = guarded(|| judge::run_for_verdict(spec, program, scenario, seed)).map_err(|_| ())?;
    if report.passed() { Ok(report.digest) } else { Err(()) }
}

fn run_mutant(
    spec: &TaskSpec,
    mutant: &Mutant,
    runs: &[MutationRun],
    solution_digests: &[Option<Digest>],
) -> MutantOutcome {
    let mut outcome = if mutant.is_limit { MutantOutcome::Survived } else { MutantOutcome::SameTraces };
    for (MutationRun { scenario, seed }, expected) in runs.iter().zip(solution_digests) {
        match passing_digest(spec, &mutant.source, scenario, *seed) {
            Err(()) => return MutantOutcome::Caught,
            Ok(digest) if Some(digest) != *expected => outcome = MutantOutcome::Survived,
            Ok(_) => {}
        }
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mutant(function: &str, description: &str) -> Mutant {
        Mutant {
            line: 1,
            function: function.to_owned(),
            description: description.to_owned(),
            source: String::new(),
            is_limit: false,
        }
    }

    #[test]
    fn a_mutant_key_is_one_line() {
        assert_eq!(mutant_key(&mutant("call", "without `send(\n    a,\n)`")), "call: without `send( a, )`");
    }

    #[test]
    fn an_explanation_without_a_surviving_mutant_is_stale() {
        let explanations = [("call: a", ""), ("call: b", "")]
            .map(|(key, explanation)| (key.to_owned(), explanation.to_owned()));
        let explanations = IndexMap::from(explanations);
        assert_eq!(stale_keys(&explanations, [mutant("call", "a")].iter()), ["call: b"]);
    }
}
