//! How often the story of a failure leads to the line at fault. A mistake is an edit of a solution, so that line is known.
//!
//! Shrinking takes most of the time. `STORY_RUNS` names a folder that keeps the shrunk runs, and `STORY_SEED` chooses
//! other mistakes of tasks. `HUNT_ONLY` selects mistakes.

use crate::edited_lines::edited_lines;
use crate::hunt::is_selected;
use crate::rows::BenchRow;
use judge::ClueMark;
use netsplit::course::{CourseOption, tasks};
use netsplit::files;
use netsplit::judging::{guarded, in_parallel};
use netsplit::report::format_diagnostics;
use python::CodeStatement;
use std::collections::BTreeMap;
use std::env;
use std::ops::RangeInclusive;
use std::path::Path;
use trace::{BrokenInvariant, Diagnostic, Digest};
use tracks::{Mistake, Task, source};
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, Story, TaskProgram};
use worker_api::{FIRST_SEED, SEEDS_PER_RUN, Submission};

const TASK_SAMPLE_SIZE: usize = 120;

/// A wrong program. Its task's `solution` is the right program that it was made from.
pub struct StorySample<'a> {
    pub task: &'a Task,
    pub mistake: &'a Mistake,
    /// The solution that the story uses.
    pub reference: &'a str,
}

impl StorySample<'_> {
    fn name(&self) -> String {
        format!("{}/{}", self.task.id, self.mistake.slug)
    }
}

#[derive(Debug, Clone)]
struct StoryScore {
    is_marked: bool,
    /// Whether a listed line is in an edited function.
    shows_function: bool,
    has_line: bool,
    /// The clues that apply, and whether each would list a line of an edited function.
    clues: Vec<(&'static str, bool)>,
}

/// Returns the whole program, as a learner would have it.
pub fn programs_of(task: &Task, mistake: &Mistake) -> ProgramPair {
    match mistake.stage {
        Some(stage) => task.program_pair(task.at_stage(stage).spec(), &mistake.program),
        None => task.program_pair(task.spec(), &source::with_definitions(&task.solution, &mistake.program)),
    }
}

/// Tries the mistake's find first, because deep bugs show only in hunts. The scenarios of its stage follow.
fn first_failure(
    task: &Task,
    mistake: &Mistake,
    own: &TaskProgram,
) -> Result<Option<FailingRun>, Vec<Diagnostic>> {
    let check = mistake.failing_check.clone();
    let mut scenarios = judge::list(&own.spec)?;
    scenarios.retain(|scenario| {
        scenario.checks.contains(&check) && task.stage_of(&scenario.name) == mistake.stage
    });
    let seeds = (FIRST_SEED..).take(SEEDS_PER_RUN as usize);
    let runs = seeds.flat_map(|seed| scenarios.iter().map(move |scenario| (scenario.name.clone(), seed)));
    let run = if BrokenInvariant::is_check_name(&check) { judge::run } else { judge::run_for_verdict };
    for (scenario, seed) in mistake.find.clone().into_iter().chain(runs) {
        let report = run(&own.spec, &own.source, &scenario, seed)?;
        if report.checks_with_invariant().iter().any(|other| other.name == check && other.outcome.is_fail()) {
            return Ok(Some(FailingRun { plan: RunPlan::whole(&scenario, seed), check }));
        }
    }
    Ok(None)
}

pub fn shrunk_run(
    task: &Task,
    mistake: &Mistake,
    programs: &ProgramPair,
) -> Result<Option<FailingRun>, String> {
    let name = format!("{}.{}.json", task.id.replace('/', "."), mistake.slug);
    let kept = env::var("STORY_RUNS").ok().map(|folder| Path::new(&folder).join(name));
    if let Some(path) = kept.as_ref().filter(|path| path.exists()) {
        return serde_json::from_str(&files::read(path)?).map_err(|error| error.to_string());
    }
    let run = guarded(|| {
        let Some(failing) = first_failure(task, mistake, &programs.own)? else { return Ok(None) };
        Ok(Some(judge::shrink(programs, &failing, &mut drop)?.map_or(failing, |shrunk| shrunk.smallest)))
    });
    let run = run.map_err(|errors| format_diagnostics(&errors))?;
    if let Some(path) = kept {
        files::write(&path, serde_json::json!(run).to_string())?;
    }
    Ok(run)
}

/// Compares a program with the solution that is most like it.
pub fn edits_of(task: &Task, source: &str) -> Vec<u32> {
    let solutions = task.project.iter().map(|project| &project.second_solution).chain([&task.solution]);
    let edits = solutions.map(|solution| edited_lines(solution, source));
    edits.min_by_key(Vec::len).expect("every task has a solution")
}

fn score(story: &Story, marks: &[ClueMark], statements: &[CodeStatement<'_>], edited: &[u32]) -> StoryScore {
    let is_edited = |lines: &RangeInclusive<u32>| edited.iter().any(|line| lines.contains(line));
    let among = |lines: &[u32]| -> Vec<&CodeStatement<'_>> {
        statements.iter().filter(|statement| lines.contains(statement.lines.start())).collect()
    };
    let has_function =
        |lines: &[u32]| among(lines).iter().any(|statement| is_edited(&statement.function_lines));
    StoryScore {
        is_marked: story.suspect.is_some(),
        shows_function: has_function(&story.suspect_lines),
        has_line: among(&story.suspect_lines).iter().any(|statement| is_edited(&statement.lines)),
        clues: marks.iter().map(|mark| (mark.clue, has_function(&mark.lines))).collect(),
    }
}

/// Returns `None` if no seeded run of the whole program fails the check.
fn measure(sample: &StorySample<'_>) -> Result<Option<StoryScore>, String> {
    let StorySample { task, mistake, reference } = *sample;
    let mut programs = programs_of(task, mistake);
    reference.clone_into(&mut programs.reference.source);
    let Some(run) = shrunk_run(task, mistake, &programs)? else { return Ok(None) };
    let statements =
        python::code_statements(&programs.own.source).map_err(|error| format_diagnostics(&[error]))?;
    let edited = edits_of(task, &programs.own.source);
    let judge::ExplainedFailure { story, .. } =
        guarded(|| judge::explain(&programs, &run)).map_err(|errors| format_diagnostics(&errors))?;
    let marks = match task.project {
        Some(_) if story.suspect.is_some() => guarded(|| judge::marks_of_clues(&programs, &run))
            .map_err(|errors| format_diagnostics(&errors))?,
        _ => Vec::new(),
    };
    let score = score(&story, &marks, &statements, &edited);
    eprintln!("{}: {score:?} {}", sample.name(), story.cause);
    Ok(Some(score))
}

/// Prints each result at once, because all of them take long.
pub fn rows_of(label: &str, samples: &[StorySample<'_>]) -> Result<Vec<BenchRow>, String> {
    let selected = Vec::from_iter(samples.iter().filter(|sample| is_selected(&sample.name())));
    let results = in_parallel(&selected, |sample| measure(sample));
    let scores = results.into_iter().filter_map(Result::transpose).collect::<Result<Vec<_>, _>>()?;
    let marked = || scores.iter().filter(|score| score.is_marked);
    let mut rows = vec![
        row(format!("{label}, a step is marked"), scores.iter().map(|score| score.is_marked)),
        row(
            format!("{label}, the mark lists a line of the edited function"),
            marked().map(|score| score.shows_function),
        ),
        row(format!("{label}, the story lists an edited line"), scores.iter().map(|score| score.has_line)),
    ];
    let mut by_clue: BTreeMap<&str, Vec<bool>> = BTreeMap::new();
    for (clue, is_right) in scores.iter().flat_map(|score| &score.clues) {
        by_clue.entry(clue).or_default().push(*is_right);
    }
    rows.extend(by_clue.into_iter().map(|(clue, results)| row(format!("clue alone: {clue}"), results)));
    Ok(rows)
}

pub fn row(name: String, results: impl IntoIterator<Item = bool>) -> BenchRow {
    let results = Vec::from_iter(results);
    BenchRow {
        name,
        value: results.iter().filter(|is_right| **is_right).count() as f64,
        unit: format!("of {}", results.len()),
        baseline: None,
        budget: None,
        within_budget: None,
    }
}

pub fn rows() -> Result<Vec<BenchRow>, String> {
    let scan = CourseOption { root: Some("tracks".into()) }.open()?.scan();
    if let Some(error) = scan.errors.first() {
        return Err(error.to_string());
    }
    let all = tasks(&scan).filter(|task| task.case.is_none() && task.submission == Submission::Node);
    let samples = all.flat_map(|task| {
        task.mistakes.iter().map(move |mistake| StorySample { task, mistake, reference: &task.solution })
    });
    let (mut projects, mut lessons): (Vec<_>, Vec<_>) =
        samples.partition(|sample| sample.task.project.is_some());
    let seed = env::var("STORY_SEED").unwrap_or_else(|_| "1".to_owned());
    for samples in [&mut lessons, &mut projects] {
        samples.sort_by_cached_key(|sample| {
            Digest::of_bytes(format!("{seed} {}", sample.name()).as_bytes()).to_string()
        });
    }
    lessons.truncate(TASK_SAMPLE_SIZE);
    Ok([rows_of("tasks", &lessons)?, rows_of("projects", &projects)?].concat())
}
