//! Measures the hunt, the stories and "Why?" on the programs in `benches/unseen/SET/TRACK/TASK/`.
//!
//! Each folder has a right `main.py`, perhaps its `invariants.py`, and its bugs as edits in `bugs.toml`.
//! `HUNT_SET` chooses the set, and `HUNT_ONLY` selects programs.

use crate::hunt::is_selected;
use crate::rows::BenchRow;
use crate::stories::{StorySample, row};
use judge::Hunter;
use netsplit::course::{CourseOption, tasks};
use netsplit::files;
use netsplit::judging::{guarded, in_parallel};
use netsplit::report::format_diagnostics;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::Path;
use trace::{Diagnostic, ScenarioReport};
use tracks::{Mistake, Replacement, Task, apply_edits};
use worker_api::failure::{HuntPlan, TaskProgram, hunt_budget};
use worker_api::{FIRST_SEED, INVARIANTS_FILE, SEEDS_PER_RUN, join_files};

/// A right program gets this many times the budget.
const RIGHT_BUDGET_FACTOR: u64 = 3;
/// The set `plain` has a beginner's bugs, for the stories. The hunt wasn't tuned on the last set.
const SETS: [&str; 3] = ["plain", "first", "second"];

#[derive(Deserialize)]
struct PlantedBug {
    why: String,
    edits: Vec<Replacement>,
}

struct UnseenProgram {
    task: Task,
    right: String,
    invariants: Option<String>,
    /// They have no find and no check yet.
    bugs: Vec<Mistake>,
}

impl PlantedBug {
    fn into_mistake(self, slug: String, right: &str, task: &Task) -> Result<Mistake, String> {
        let path = format!("{}/{slug}", task.id);
        let program = apply_edits(&path, &self.edits, "main.py", right).map_err(|error| error.to_string())?;
        let stage = task.project.is_some().then(|| task.card.last_stage());
        Ok(Mistake {
            slug,
            failing_check: String::new(),
            explanation: self.why,
            program,
            signatures: Vec::new(),
            stage,
            find: None,
        })
    }
}

impl UnseenProgram {
    fn read(task: &Task, folder: &Path) -> Result<Self, String> {
        let right = files::read(&folder.join("main.py"))?;
        let invariants = folder.join(INVARIANTS_FILE);
        let invariants = invariants.exists().then(|| files::read(&invariants)).transpose()?;
        let planted: BTreeMap<String, PlantedBug> = toml::from_str(&files::read(&folder.join("bugs.toml"))?)
            .map_err(|error| format!("{}: {error}", task.id))?;
        let bugs = planted.into_iter().map(|(slug, bug)| bug.into_mistake(slug, &right, task));
        Ok(Self { task: task.clone(), bugs: bugs.collect::<Result<_, _>>()?, right, invariants })
    }

    fn with_invariants(&self, source: &str) -> String {
        join_files(source, self.invariants.as_deref().map(|text| (INVARIANTS_FILE, text)))
    }

    /// Prints the result at once, because all of them take long.
    fn judge(&self, label: &str, source: &str, budget_factor: u64) -> Result<Option<ScenarioReport>, String> {
        let program = TaskProgram { spec: self.task.spec(), source: source.to_owned() };
        let budget = budget_factor * hunt_budget(self.task.project.is_some());
        let FlawSearch { flaw, summary } =
            guarded(|| first_flaw(&program, budget)).map_err(|errors| format_diagnostics(&errors))?;
        let place =
            flaw.as_ref().map(|run| format!(" ({}, seed {}, {})", run.scenario, run.seed, failed_check(run)));
        eprintln!("{}/{label}: {summary}{}", self.task.id, place.unwrap_or_default());
        Ok(flaw)
    }

    /// Invariants change no run, so they are tried only if the checks alone miss the bug.
    fn catch(&self, bug: &Mistake) -> Result<BugResult, String> {
        let Some(run) = self.judge(&bug.slug, &bug.program, 1)? else {
            let label = format!("{}, with invariants", bug.slug);
            let is_caught = self.invariants.is_some()
                && self.judge(&label, &self.with_invariants(&bug.program), 1)?.is_some();
            return Ok(BugResult { found: None, is_caught, reference: self.task.solution.clone() });
        };
        let found = Mistake {
            failing_check: failed_check(&run),
            find: Some((run.scenario, run.seed)),
            ..bug.clone()
        };
        let task = Task { solution: self.right.clone(), mistakes: vec![found], ..self.task.clone() };
        Ok(BugResult { found: Some(task), is_caught: true, reference: self.task.solution.clone() })
    }
}

struct BugResult {
    /// The task with this bug as its only mistake, if it was found without the program's invariants.
    found: Option<Task>,
    is_caught: bool,
    /// Our solution of the task.
    reference: String,
}

fn story_samples(bugs: &[BugResult]) -> Vec<StorySample<'_>> {
    let found = bugs.iter().filter_map(|bug| Some((bug.found.as_ref()?, bug.reference.as_str())));
    found.map(|(task, reference)| StorySample { task, mistake: &task.mistakes[0], reference }).collect()
}

fn failed_check(run: &ScenarioReport) -> String {
    let failed = run.checks_with_invariant().into_iter().find(|check| check.outcome.is_fail());
    failed.map_or_else(|| "a fatal error".to_owned(), |check| check.name)
}

struct FlawSearch {
    /// The first run of the Run or the hunt that fails or breaks an invariant.
    flaw: Option<ScenarioReport>,
    summary: String,
}
fn first_flaw(program: &TaskProgram, budget: u64) -> Result<FlawSearch, Vec<Diagnostic>> {
    let run = |scenario: &str, seed| judge::run(&program.spec, &program.source, scenario, seed);
    for seed in (FIRST_SEED..).take(SEEDS_PER_RUN as usize) {
        for scenario in judge::list(&program.spec)? {
            let report = run(&scenario.name, seed)?;
            if !report.is_flawless() {
                return Ok(FlawSearch { flaw: Some(report), summary: "The Run shows a failure.".to_owned() });
            }
        }
    }
    let Some(hunter) = Hunter::new(program, &[])? else {
        return Ok(FlawSearch { flaw: None, summary: "There is no hunt.".to_owned() });
    };
    let hunt = hunter.hunt(HuntPlan { first_seed: FIRST_SEED, budget }, &mut |_| {});
    let flaw = hunt.find.as_ref().map(|(scenario, seed)| run(scenario, *seed)).transpose()?;
    Ok(FlawSearch { flaw, summary: hunt.summary().unwrap_or_else(|reason| reason) })
}

fn read_chosen_set() -> Result<Vec<UnseenProgram>, String> {
    let set = std::env::var("HUNT_SET").unwrap_or_else(|_| SETS[SETS.len() - 1].to_owned());
    if !SETS.contains(&set.as_str()) {
        return Err(format!("HUNT_SET must be one of: {}", SETS.join(", ")));
    }
    read_set(Path::new(""), &set)
}

fn read_set(root: &Path, set: &str) -> Result<Vec<UnseenProgram>, String> {
    let scan = CourseOption { root: Some(root.join("tracks")) }.open()?.scan();
    if let Some(error) = scan.errors.first() {
        return Err(error.to_string());
    }
    let mut programs = Vec::new();
    for task in tasks(&scan) {
        let folder = root.join("benches/unseen").join(set).join(&task.id);
        if folder.is_dir() {
            programs.push(UnseenProgram::read(task, &folder)?);
        }
    }
    Ok(programs)
}

fn catch_all(programs: &[UnseenProgram]) -> Result<Vec<BugResult>, String> {
    let mut bugs = Vec::new();
    for program in programs {
        let selected =
            program.bugs.iter().filter(|bug| is_selected(&format!("{}/{}", program.task.id, bug.slug)));
        bugs.extend(selected.map(|bug| (program, bug)));
    }
    in_parallel(&bugs, |(program, bug)| program.catch(bug)).into_iter().collect()
}

pub fn bug_rows() -> Result<Vec<BenchRow>, String> {
    let (projects, lessons): (Vec<_>, Vec<_>) =
        read_chosen_set()?.into_iter().partition(|program| program.task.project.is_some());
    let in_lessons = catch_all(&lessons)?;
    let in_projects = catch_all(&projects)?;
    let mut rows = vec![
        row("tasks, found".to_owned(), in_lessons.iter().map(|bug| bug.is_caught)),
        row(
            "projects, found without invariants".to_owned(),
            in_projects.iter().map(|bug| bug.found.is_some()),
        ),
        row("projects, found with invariants".to_owned(), in_projects.iter().map(|bug| bug.is_caught)),
    ];
    let found: Vec<&Task> = in_projects.iter().filter_map(|bug| bug.found.as_ref()).collect();
    rows.extend(crate::stories::rows_of("tasks", &story_samples(&in_lessons))?);
    rows.extend(crate::stories::rows_of("projects", &story_samples(&in_projects))?);
    rows.extend(crate::why::rows_of(&found)?);
    Ok(rows)
}

pub fn false_alarm_row() -> Result<BenchRow, String> {
    let mut programs = read_chosen_set()?;
    programs.retain(|program| is_selected(&program.task.id));
    let results = in_parallel(&programs, |program| {
        Ok(program.judge("main.py", &program.with_invariants(&program.right), RIGHT_BUDGET_FACTOR)?.is_some())
    });
    let refused = results.into_iter().collect::<Result<Vec<bool>, String>>()?;
    let within_budget = Some(!refused.contains(&true));
    Ok(BenchRow {
        budget: Some("none".to_owned()),
        within_budget,
        ..row("right programs refused".to_owned(), refused)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow: ./dev test --all runs it"]
    fn every_edit_applies_and_changes_its_program() {
        for set in SETS {
            let programs = read_set(Path::new(".."), set).unwrap();
            assert!(programs.iter().any(|program| !program.bugs.is_empty()));
            for program in programs {
                assert!(program.bugs.iter().all(|bug| bug.program != program.right), "{}", program.task.id);
            }
        }
    }
}
