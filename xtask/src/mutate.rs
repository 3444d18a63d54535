//! `./dev mutate`: looks for holes in a task's scenarios. It makes mutants of the solution, each with one small change to a
//! function that the learner writes, and judges each as the page judges a program.
//!
//! A mutant whose traces equal the solution's doesn't count. The scenarios must catch nine in ten of the others. Survivors
//! are listed until the task's `mutants.toml` explains them: `equivalent: ...` for one that does the same in another way,
//! which doesn't count either, and `allowed: ...` for one that does worse but still solves the task.

use crate::files;
use crate::judging::{in_parallel, list, run};
use crate::table::table;
use indexmap::IndexMap;
use python::{Mutant, function_names, mutants};
use std::path::{Path, PathBuf};
use trace::Digest;
use trace::protocol::TaskSpec;
use tracks::{MUTANTS_FILE, Task};

/// The seeds of each scenario: as many as one press of Run tries.
const SEEDS: u64 = 3;

/// How the explanation begins for a mutant that does what the solution does.
const EQUIVALENT: &str = "equivalent: ";

/// How it begins for a mutant that does worse but solves the task.
const ALLOWED: &str = "allowed: ";

/// How many percent of the mutants that behave differently must be caught.
const CAUGHT_PERCENT_MIN: usize = 90;

/// Which tasks to look at.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MutateOptions {
    /// The folder of the course.
    pub root: PathBuf,
    /// A track or a task.
    pub only: String,
}

/// What a mutant did in the scenarios.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MutantOutcome {
    /// It failed.
    Caught,
    /// It did the same as the solution.
    Same,
    /// It did something else, and passed.
    Survived,
}

/// Judges the mutants of each task and prints the survivors. Tells whether every task catches enough of them.
///
/// # Errors
/// If there is no such task, or its scenarios can't be loaded.
pub fn command(options: &MutateOptions) -> Result<bool, String> {
    let survey = files::survey(&options.root)?;
    let prefix = format!("{}/", options.only);
    let tasks = survey.tracks.iter().flat_map(|track| &track.tasks);
    let tasks: Vec<&Task> =
        tasks.filter(|task| task.id == options.only || task.id.starts_with(&prefix)).collect();
    if tasks.is_empty() {
        return Err(format!("There is no track or task called {:?}.", options.only));
    }
    let heading = ["task", "mutants", "same as solution", "caught", "allowed", "survived", "caught %"];
    let mut rows = vec![heading.map(str::to_owned).to_vec()];
    let mut all_is_well = true;
    for task in tasks {
        let (row, is_well) = of_task(&options.root, task)?;
        rows.push(row);
        all_is_well &= is_well;
    }
    print!("{}", table(&rows));
    Ok(all_is_well)
}

fn of_task(root: &Path, task: &Task) -> Result<(Vec<String>, bool), String> {
    let explained = explained(root, task)?;
    let spec = task.spec();
    let runs = runs(&spec)?;
    let solution: Vec<Option<Digest>> =
        in_parallel(&runs, |(scenario, seed)| digest(&spec, &task.solution, scenario, *seed).ok());
    let all = mutants_of(task);
    let outcomes = in_parallel(&all, |mutant| run_mutant(&spec, mutant, &runs, &solution));
    let count = |outcome| outcomes.iter().filter(|one| **one == outcome).count();
    let survivors = || all.iter().zip(&outcomes).filter(|(_, outcome)| **outcome == MutantOutcome::Survived);
    let open: Vec<_> =
        survivors().map(|(mutant, _)| mutant).filter(|one| !explained.contains_key(&place(one))).collect();
    for mutant in &open {
        println!(
            "{}: no scenario notices this change of line {}: \"{}\"",
            task.id,
            mutant.line,
            place(mutant)
        );
    }
    for place in stale(&explained, survivors().map(|(mutant, _)| mutant)) {
        println!(
            "{}: {MUTANTS_FILE} explains a mutant that doesn't survive. Remove the line of \"{place}\".",
            task.id
        );
    }
    let equivalent = survivors()
        .filter(|(mutant, _)| explained.get(&place(mutant)).is_some_and(|why| why.starts_with(EQUIVALENT)));
    let (caught, equivalent) = (count(MutantOutcome::Caught), equivalent.count());
    let survived = count(MutantOutcome::Survived) - equivalent;
    let percent = 100 * caught / (caught + survived).max(1);
    let row = [
        task.id.clone(),
        all.len().to_string(),
        (count(MutantOutcome::Same) + equivalent).to_string(),
        caught.to_string(),
        (survived - open.len()).to_string(),
        open.len().to_string(),
        percent.to_string(),
    ];
    Ok((row.to_vec(), open.is_empty() && percent >= CAUGHT_PERCENT_MIN))
}

/// The explanations of the task's `mutants.toml`, by place.
fn explained(root: &Path, task: &Task) -> Result<IndexMap<String, String>, String> {
    let path = root.join(&task.id).join(MUTANTS_FILE);
    if !path.is_file() {
        return Ok(IndexMap::new());
    }
    let read: IndexMap<String, String> = toml::from_str(&files::read(&path)?)
        .map_err(|why| format!("{}: {}", path.display(), why.message()))?;
    let odd = read.iter().find(|(_, why)| !why.starts_with(EQUIVALENT) && !why.starts_with(ALLOWED));
    match odd {
        Some((place, _)) => Err(format!(
            "{}: the explanation of \"{place}\" must begin with {EQUIVALENT:?} or {ALLOWED:?}.",
            path.display()
        )),
        None => Ok(read),
    }
}

/// The places that are explained although no mutant survives there.
fn stale<'a>(
    explained: &IndexMap<String, String>,
    survivors: impl Iterator<Item = &'a Mutant>,
) -> Vec<String> {
    let living: Vec<String> = survivors.map(place).collect();
    explained.keys().filter(|place| !living.contains(place)).cloned().collect()
}

/// The name of a mutant: its function and its change.
fn place(mutant: &Mutant) -> String {
    let one_line: Vec<&str> = mutant.description.split_whitespace().collect();
    format!("{}: {}", mutant.function, one_line.join(" "))
}

/// The mutants of what the learner writes: the steps, and functions that only the solution has.
fn mutants_of(task: &Task) -> Vec<Mutant> {
    let scaffold = function_names(&task.starter).unwrap_or_default();
    let written = function_names(&task.solution).unwrap_or_default();
    let is_learners = |name: &&str| {
        task.functions.iter().any(|function| function == name) || !scaffold.iter().any(|own| own == name)
    };
    let learners: Vec<&str> = written.iter().map(String::as_str).filter(is_learners).collect();
    mutants(&task.solution, &learners)
}

fn runs(spec: &TaskSpec) -> Result<Vec<(String, u64)>, String> {
    let scenarios =
        list(spec).map_err(|why| why.first().map(|why| why.message.clone()).unwrap_or_default())?;
    let each = |seed| scenarios.iter().map(move |scenario| (scenario.name.clone(), seed));
    Ok((1..=SEEDS).flat_map(each).collect())
}

/// The digest of a run that passed.
fn digest(spec: &TaskSpec, program: &str, scenario: &str, seed: u64) -> Result<Digest, ()> {
    let report = run(spec, program, scenario, seed).map_err(|_| ())?;
    if report.passed() { Ok(report.digest) } else { Err(()) }
}

fn run_mutant(
    spec: &TaskSpec,
    mutant: &Mutant,
    runs: &[(String, u64)],
    solution: &[Option<Digest>],
) -> MutantOutcome {
    let mut outcome = MutantOutcome::Same;
    for ((scenario, seed), right) in runs.iter().zip(solution) {
        match digest(spec, &mutant.source, scenario, *seed) {
            Err(()) => return MutantOutcome::Caught,
            Ok(digest) if Some(digest) != *right => outcome = MutantOutcome::Survived,
            Ok(_) => {}
        }
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mutant(function: &str, what: &str) -> Mutant {
        Mutant { line: 1, function: function.to_owned(), description: what.to_owned(), source: String::new() }
    }

    #[test]
    fn a_place_is_one_line() {
        assert_eq!(place(&mutant("call", "without `send(\n    a,\n)`")), "call: without `send( a, )`");
    }

    #[test]
    fn what_is_explained_and_does_not_survive_is_named() {
        let explained = [("call: a", ""), ("call: b", "")].map(|(key, why)| (key.to_owned(), why.to_owned()));
        let explained = IndexMap::from(explained);
        assert_eq!(stale(&explained, [mutant("call", "a")].iter()), ["call: b"]);
    }
}
