//! `./dev mutate`: mutation testing of a task's scenarios. It makes mutants of the solution, each with one small change to a
//! function that the learner writes, and judges each as the page judges a program.
//!
//! A mutant whose traces equal the solution's doesn't count. The scenarios must catch nine in ten of the others. Survivors
//! are listed until the task's `mutants.toml` explains them: `equivalent: ...` for one that does the same in another way,
//! which doesn't count either, and `allowed: ...` for one that does worse but still solves the task.

use crate::files;
use crate::judging::{in_parallel, list, run};
use crate::table::table;
use indexmap::IndexMap;
use protocol::TaskSpec;
use python::{Mutant, function_names, mutants};
use std::path::{Path, PathBuf};
use trace::Digest;
use tracks::{MUTANTS_FILE, Task};

/// Each scenario runs on as many seeds as one press of Run tries.
const SEEDS: u64 = 3;

/// The prefix of an explanation for a mutant that behaves like the solution.
const EQUIVALENT: &str = "equivalent: ";

/// The prefix of an explanation for a mutant that performs worse but solves the task.
const ALLOWED: &str = "allowed: ";

/// The scenarios must catch this share of the mutants that behave differently.
const CAUGHT_PERCENT_MIN: usize = 90;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MutateOptions {
    /// The folder of the course.
    pub root: PathBuf,
    /// The ID of a track or a task.
    pub filter: String,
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
    let scan = files::scan_course(&options.root)?;
    let prefix = format!("{}/", options.filter);
    let tasks = scan.tracks.iter().flat_map(|track| &track.tasks);
    let tasks: Vec<&Task> =
        tasks.filter(|task| task.id == options.filter || task.id.starts_with(&prefix)).collect();
    if tasks.is_empty() {
        return Err(format!("There is no track or task called {:?}.", options.filter));
    }
    let heading = ["task", "mutants", "same as solution", "caught", "allowed", "survived", "caught %"];
    let mut rows = vec![heading.map(str::to_owned).to_vec()];
    let mut all_passed = true;
    for task in tasks {
        let (row, passed) = test_task(&options.root, task)?;
        rows.push(row);
        all_passed &= passed;
    }
    print!("{}", table(&rows));
    Ok(all_passed)
}

/// Returns the task's row of the table, and whether its scenarios catch enough mutants.
fn test_task(root: &Path, task: &Task) -> Result<(Vec<String>, bool), String> {
    let explanations = read_explanations(root, task)?;
    let spec = task.spec();
    let runs = scenario_seeds(&spec)?;
    let solution_digests: Vec<Option<Digest>> =
        in_parallel(&runs, |(scenario, seed)| passing_digest(&spec, &task.solution, scenario, *seed).ok());
    let task_mutants = mutants_of(task);
    let outcomes = in_parallel(&task_mutants, |mutant| run_mutant(&spec, mutant, &runs, &solution_digests));
    let count = |outcome| outcomes.iter().filter(|other| **other == outcome).count();
    let survivors: Vec<&Mutant> = task_mutants
        .iter()
        .zip(&outcomes)
        .filter_map(|(mutant, outcome)| (*outcome == MutantOutcome::Survived).then_some(mutant))
        .collect();
    let unexplained = print_survivors(&task.id, &survivors, &explanations);
    let equivalent = survivors.iter().filter(|mutant| {
        explanations.get(&mutant_key(mutant)).is_some_and(|explanation| explanation.starts_with(EQUIVALENT))
    });
    let (caught, equivalent) = (count(MutantOutcome::Caught), equivalent.count());
    let survived = count(MutantOutcome::Survived) - equivalent;
    let percent = 100 * caught / (caught + survived).max(1);
    let row = [
        task.id.clone(),
        task_mutants.len().to_string(),
        (count(MutantOutcome::SameTraces) + equivalent).to_string(),
        caught.to_string(),
        (survived - unexplained).to_string(),
        unexplained.to_string(),
        percent.to_string(),
    ];
    Ok((row.to_vec(), unexplained == 0 && percent >= CAUGHT_PERCENT_MIN))
}

/// Prints unexplained survivors and stale explanations. Returns the number of unexplained survivors.
fn print_survivors(task: &str, survivors: &[&Mutant], explanations: &IndexMap<String, String>) -> usize {
    let mut unexplained = 0;
    for mutant in survivors {
        let key = mutant_key(mutant);
        if !explanations.contains_key(&key) {
            println!("{task}: no scenario notices this change of line {}: \"{key}\"", mutant.line);
            unexplained += 1;
        }
    }
    for key in stale_keys(explanations, survivors.iter().copied()) {
        println!(
            "{task}: {MUTANTS_FILE} explains a mutant that doesn't survive. Remove the line of \"{key}\"."
        );
    }
    unexplained
}

/// Reads the task's `mutants.toml`, which maps mutant keys to explanations.
fn read_explanations(root: &Path, task: &Task) -> Result<IndexMap<String, String>, String> {
    let path = root.join(&task.id).join(MUTANTS_FILE);
    if !path.is_file() {
        return Ok(IndexMap::new());
    }
    let explanations: IndexMap<String, String> = toml::from_str(&files::read(&path)?)
        .map_err(|error| format!("{}: {}", path.display(), error.message()))?;
    let invalid = explanations
        .iter()
        .find(|(_, explanation)| !explanation.starts_with(EQUIVALENT) && !explanation.starts_with(ALLOWED));
    match invalid {
        Some((key, _)) => Err(format!(
            "{}: the explanation of \"{key}\" must begin with {EQUIVALENT:?} or {ALLOWED:?}.",
            path.display()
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
    let solution_functions = function_names(&task.solution).unwrap_or_default();
    let is_learner_function = |name: &&str| {
        task.functions.iter().any(|function| function == name)
            || !starter_functions.iter().any(|function| function == name)
    };
    let learner_functions: Vec<&str> =
        solution_functions.iter().map(String::as_str).filter(is_learner_function).collect();
    mutants(&task.solution, &learner_functions)
}

fn scenario_seeds(spec: &TaskSpec) -> Result<Vec<(String, u64)>, String> {
    let scenarios =
        list(spec).map_err(|errors| errors.first().map(|error| error.message.clone()).unwrap_or_default())?;
    let with_seed = |seed| scenarios.iter().map(move |scenario| (scenario.name.clone(), seed));
    Ok((1..=SEEDS).flat_map(with_seed).collect())
}

/// Returns the trace digest if the run passes.
fn passing_digest(spec: &TaskSpec, program: &str, scenario: &str, seed: u64) -> Result<Digest, ()> {
    let report = run(spec, program, scenario, seed).map_err(|_| ())?;
    if report.passed() { Ok(report.digest) } else { Err(()) }
}

fn run_mutant(
    spec: &TaskSpec,
    mutant: &Mutant,
    runs: &[(String, u64)],
    solution_digests: &[Option<Digest>],
) -> MutantOutcome {
    let mut outcome = MutantOutcome::SameTraces;
    for ((scenario, seed), expected) in runs.iter().zip(solution_digests) {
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
