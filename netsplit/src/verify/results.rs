//! Combines the results of all probes into one report per task.

use crate::verify::cases::is_derived;
use crate::verify::coverage::ScenarioCoverage;
use crate::verify::demos::DemoReport;
use crate::verify::probe::{ProbeResult, TaskContext, TimedRun};
use crate::verify::problem::{CheckProblem, Problem};
use crate::verify::signatures;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tracks::prose::{Advice, advice};
use tracks::{ACTIVITY, AuthorError};

/// The results for the selected tasks of a course.
#[derive(Debug, Default)]
pub struct CourseReport {
    /// File errors that belong to no readable task.
    pub course_errors: Vec<AuthorError>,
    /// The lines of texts that the page would drop or can't resolve. They make nothing invalid.
    pub warnings: Vec<AuthorError>,
    pub tasks: Vec<TaskReport>,
    pub demos: Vec<DemoReport>,
    /// The number of valid tasks and demos that `--cache` has skipped. They have no report.
    pub proved_before: usize,
}

impl CourseReport {
    /// Returns the number of valid tasks and demos.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.tasks.len() + self.proved_before + self.demos.len() - self.invalid_count()
    }

    /// Problems in the course's own files count as one more failure.
    #[must_use]
    pub fn failed(&self) -> usize {
        self.invalid_count() + usize::from(!self.course_errors.is_empty())
    }

    fn invalid_count(&self) -> usize {
        let tasks = self.tasks.iter().filter(|task| !task.problems.is_empty()).count();
        let demos = self.demos.iter().filter(|demo| !demo.problems.is_empty()).count();
        tasks + demos
    }
}

#[derive(Debug)]
pub struct TaskReport {
    /// The task's ID, `<track>/<task>`.
    pub id: String,
    pub scenarios: usize,
    pub seeds: u64,
    pub mistakes: usize,
    /// The number of mistakes that fail the check that they name.
    pub caught: usize,
    pub runs: u32,
    pub slowest: Option<TimedRun>,
    /// The total over all runs of the task.
    pub cpu_time: Duration,
    /// The task is valid if this list is empty.
    pub problems: Vec<Problem>,
    /// Advice never makes a task invalid.
    pub advice: Vec<Advice>,
}

pub fn task_report(
    context: &TaskContext<'_>,
    load_failure: Option<Problem>,
    results: Vec<ProbeResult>,
) -> TaskReport {
    let task = context.task;
    TaskReport {
        id: task.id.clone(),
        scenarios: context.selected_scenarios().count(),
        seeds: context.seeds,
        mistakes: if context.is_solution_only { 0 } else { task.mistakes.len() },
        caught: results.iter().filter(|result| result.caught_by.is_some()).count(),
        runs: results.iter().map(|result| result.runs).sum(),
        slowest: results.iter().filter_map(|result| result.slowest.clone()).max(),
        cpu_time: results.iter().map(|result| result.cpu_time).sum(),
        advice: results.iter().filter_map(|result| result.advice.clone()).chain(advice(task)).collect(),
        problems: match load_failure {
            Some(problem) => vec![problem],
            None if context.scenarios.is_empty() => vec![Problem::NoScenario],
            None => collect_problems(context, results),
        },
    }
}

fn collect_problems(context: &TaskContext<'_>, results: Vec<ProbeResult>) -> Vec<Problem> {
    let task = context.task;
    let mut problems = check_name_problems(context);
    if context.only_scenario.is_none() && !is_derived(task) {
        problems.extend(coverage_problems(context, &results));
    }
    problems.extend(task.mistakes.iter().filter_map(|mistake| signatures::check_explanation(task, mistake)));
    for problem in results.into_iter().flat_map(|result| result.problems) {
        merge_problem(&mut problems, problem);
    }
    if context.is_aborted.load(Ordering::Relaxed) {
        // Most probes were skipped, so any other problem may be a consequence of this one.
        problems.retain(|problem| matches!(problem, Problem::ScenarioStops { .. }));
    }
    problems
}

/// Adds a problem. The same one on more seeds, or with another program, is reported once.
fn merge_problem(problems: &mut Vec<Problem>, problem: Problem) {
    for existing in problems.iter_mut() {
        match (existing, &problem) {
            (
                Problem::SolutionFails { program, scenario, seeds, .. },
                Problem::SolutionFails {
                    program: new_program, scenario: new_scenario, seeds: new_seeds, ..
                },
            ) if (&*program, &*scenario) == (new_program, new_scenario) => return seeds.extend(new_seeds),
            (
                Problem::SolutionRaises { scenario, line, seeds, .. },
                Problem::SolutionRaises { scenario: new_scenario, line: new_line, seeds: new_seeds, .. },
            ) if (&*scenario, &*line) == (new_scenario, new_line) => {
                seeds.extend(new_seeds);
                return seeds.dedup();
            }
            (
                Problem::ScenarioStops { scenario, line, .. },
                Problem::ScenarioStops { scenario: new_scenario, line: new_line, .. },
            ) if (&*scenario, &*line) == (new_scenario, new_line) => return,
            (existing, problem) if existing == problem => return,
            _ => {}
        }
    }
    problems.push(problem);
}

/// Every check must be in `task.toml`, in a scenario, and on the first line of a mistake.
fn check_name_problems(context: &TaskContext<'_>) -> Vec<Problem> {
    let task = context.task;
    let mut problems = Vec::new();
    let mut used = BTreeSet::new();
    for scenario in &context.scenarios {
        for check in scenario.checks.iter().filter(|check| *check != ACTIVITY) {
            let is_described = task.checks.iter().any(|(name, _)| name == check);
            if used.insert(check.as_str()) && !is_described {
                let problem = CheckProblem::Undescribed(scenario.name.clone());
                problems.push(Problem::Check(check.clone(), problem));
            }
        }
    }
    for (check, _) in &task.checks {
        if !used.contains(check.as_str()) {
            problems.push(Problem::Check(check.clone(), CheckProblem::Unused));
        } else if !is_derived(task) && !task.mistakes.iter().any(|mistake| mistake.failing_check == *check) {
            problems.push(Problem::Check(check.clone(), CheckProblem::NeverFails));
        }
    }
    problems
}

/// Some scenario must test a distributed system under difficult conditions, and nodes that fail must recover in one.
fn coverage_problems(context: &TaskContext<'_>, results: &[ProbeResult]) -> Vec<Problem> {
    let coverage: Vec<ScenarioCoverage> = results.iter().filter_map(|result| result.coverage).collect();
    let any = |predicate: fn(&ScenarioCoverage) -> bool| coverage.iter().any(predicate);
    let mut problems = Vec::new();
    let is_difficult = |coverage: &ScenarioCoverage| {
        coverage.is_difficult() || (coverage.is_distributed && skews_clocks(context))
    };
    if !coverage.is_empty() && !coverage.iter().any(is_difficult) {
        problems.push(Problem::TooEasy);
    }
    if any(|coverage| coverage.needs_recovery)
        && !any(|coverage| coverage.needs_recovery && coverage.checks_recovery)
    {
        problems.push(Problem::NeverRecovers);
    }
    problems
}

/// Searches the source, because an initial clock skew leaves no event in the trace.
fn skews_clocks(context: &TaskContext<'_>) -> bool {
    let library = context.task.library.iter().map(|(_, text)| text);
    library.chain([&context.task.scenarios]).any(|text| text.contains("clock.skew("))
}
