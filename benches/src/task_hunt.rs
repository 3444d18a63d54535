//! Counts the finds of task hunts in wrong and in right programs. It reads the same variables as [`crate::hunt`].

use crate::hunt::is_selected;
use crate::rows::BenchRow;
use judge::Hunter;
use netsplit::course::{CourseOption, tasks};
use netsplit::hunt::parse_budget;
use netsplit::judging::{guarded, in_parallel};
use netsplit::report::{failure_reason, format_diagnostics};
use netsplit::{files, mutate};
use std::env;
use std::path::Path;
use trace::Diagnostic;
use tracks::{FileTree, Task};
use worker_api::failure::{HuntPlan, HuntReport, TaskProgram, Variation, hunt_budget};
use worker_api::{FIRST_SEED, SEEDS_PER_RUN};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ProgramSet {
    /// Each fails a scenario, so these get only other requests and other times.
    Mistakes,
    /// The mutants that survive, and are explained as right.
    Mutants,
    /// The files in `$HUNT_PROGRAMS/<track>/<task>/`.
    Folder,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ProgramFate {
    FailsRun,
    Found,
    Survives,
}

fn read_folder(task: &Task) -> Result<Vec<(String, String)>, String> {
    let root = env::var("HUNT_PROGRAMS").map_err(|_| "HUNT_PROGRAMS must name a folder")?;
    let folder = Path::new(&root).join(&task.id);
    let mut programs = Vec::new();
    if folder.is_dir() {
        for entry in folder.read_dir().map_err(|error| files::read_error(&folder, &error))? {
            let entry = entry.map_err(|error| files::read_error(&folder, &error))?;
            programs.push((entry.file_name().display().to_string(), files::read(&entry.path())?));
        }
    }
    programs.sort();
    Ok(programs)
}

fn failure_of_run(program: &TaskProgram) -> Result<Option<String>, Vec<Diagnostic>> {
    for seed in (FIRST_SEED..).take(SEEDS_PER_RUN as usize) {
        for scenario in judge::list(&program.spec)? {
            let report = judge::run_for_verdict(&program.spec, &program.source, &scenario.name, seed)?;
            if !report.passed() {
                return Ok(Some(format!("fails the Run in {}: {}", scenario.name, failure_reason(&report))));
            }
        }
    }
    Ok(None)
}

struct HuntedProgram {
    fate: ProgramFate,
    /// The fate in words, with its details.
    text: String,
}

impl ProgramSet {
    fn programs(self, course: &FileTree, task: &Task) -> Result<Vec<(String, TaskProgram)>, String> {
        let sources = match self {
            Self::Mistakes => {
                task.mistakes.iter().map(|wrong| (wrong.file(), wrong.program.clone())).collect()
            }
            Self::Mutants => mutate::explained_mutants(course, task)?,
            Self::Folder => read_folder(task)?,
        };
        let spec = if self == Self::Mistakes { task.spec_for_mistakes() } else { task.spec() };
        let named =
            |(name, source)| (format!("{}/{name}", task.id), TaskProgram { spec: spec.clone(), source });
        Ok(sources.into_iter().map(named).collect())
    }

    fn hunt(self, program: &TaskProgram, budget: u64) -> Result<HuntReport, Vec<Diagnostic>> {
        let mut hunts: Vec<_> = judge::list_hunts(&program.spec)?.into_iter().map(|hunt| hunt.name).collect();
        hunts.retain(|name| {
            self != Self::Mistakes
                || Variation::parse(name).is_none_or(|varied| varied.variation != Variation::Seeds)
        });
        if !hunts.is_empty()
            && let Some(hunter) = Hunter::new(program, &hunts)?
        {
            return Ok(hunter.hunt(HuntPlan { first_seed: FIRST_SEED, budget }, &mut |_| {}));
        }
        Ok(HuntReport::default())
    }

    fn judge(self, program: &TaskProgram, budget: u64) -> Result<HuntedProgram, Vec<Diagnostic>> {
        if self != Self::Mistakes
            && let Some(failure) = failure_of_run(program)?
        {
            return Ok(HuntedProgram { fate: ProgramFate::FailsRun, text: failure });
        }
        let HuntReport { runs, discarded, find, .. } = self.hunt(program, budget)?;
        let Some((hunt, seed)) = find else {
            let text = format!("survives {runs} runs, of which {discarded} are discarded");
            return Ok(HuntedProgram { fate: ProgramFate::Survives, text });
        };
        let reason = failure_reason(&judge::run(&program.spec, &program.source, &hunt, seed)?);
        Ok(HuntedProgram {
            fate: ProgramFate::Found,
            text: format!("found in {hunt} with seed {seed}: {reason}"),
        })
    }
}

/// Prints each result at once, because all of them take long.
pub fn rows(set: ProgramSet) -> Result<Vec<BenchRow>, String> {
    let budget = env::var("HUNT_BUDGET").map_or(Ok(hunt_budget(false)), |text| parse_budget(&text))?;
    let course = CourseOption { root: Some("tracks".into()) }.open()?;
    let scan = course.scan();
    if let Some(error) = scan.errors.first() {
        return Err(error.to_string());
    }
    let mut programs = Vec::new();
    for task in tasks(&scan).filter(|task| task.case.is_none() && task.spec().variation.is_some()) {
        programs.extend(set.programs(&course.files, task)?.into_iter().filter(|(name, _)| is_selected(name)));
    }
    let verdicts = in_parallel(&programs, |(name, program)| {
        let HuntedProgram { fate, text } = guarded(|| set.judge(program, budget)).unwrap_or_else(|errors| {
            HuntedProgram { fate: ProgramFate::FailsRun, text: format_diagnostics(&errors) }
        });
        eprintln!("{name}: {text}");
        fate
    });
    let row = |(verdict, name): (ProgramFate, &str)| BenchRow {
        name: name.to_owned(),
        value: verdicts.iter().filter(|other| **other == verdict).count() as f64,
        unit: "programs".to_owned(),
        baseline: None,
        budget: None,
        within_budget: None,
    };
    Ok([
        (ProgramFate::FailsRun, "fail the Run"),
        (ProgramFate::Found, "found by the hunt"),
        (ProgramFate::Survives, "survive"),
    ]
    .map(row)
    .into())
}
