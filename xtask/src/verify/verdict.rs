//! From the answers about a task to its verdict: which problems the author gets to read.

use crate::verify::facts::Facts;
use crate::verify::probe::{Finding, Slowest, Subject};
use crate::verify::problem::{CheckProblem, Problem};
use crate::verify::signatures;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tracks::prose::{Advice, advice};
use tracks::{ACTIVITY, AuthorError};

/// What was found in a course, or in the part of it that was asked for.
#[derive(Debug)]
pub struct Verdict {
    /// What is wrong with files that belong to no task that could be read.
    pub course: Vec<AuthorError>,
    /// The tasks, in order.
    pub tasks: Vec<TaskVerdict>,
}

impl Verdict {
    /// How many tasks are sound; the course's own files count as one more.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.tasks.len() + 1 - self.failed()
    }

    /// How many are not.
    #[must_use]
    pub fn failed(&self) -> usize {
        let tasks = self.tasks.iter().filter(|task| !task.problems.is_empty()).count();
        tasks + usize::from(!self.course.is_empty())
    }
}

/// What was found about a task.
#[derive(Debug)]
pub struct TaskVerdict {
    /// `<track>/<task>`.
    pub id: String,
    /// How many scenarios it has.
    pub scenarios: usize,
    /// On how many seeds its solution ran.
    pub seeds: u64,
    /// How many mistakes were tried.
    pub mistakes: usize,
    /// How many of them fail the check that they name.
    pub caught: usize,
    /// How many runs it took to know.
    pub runs: u32,
    /// The most expensive of them.
    pub slowest: Option<Slowest>,
    /// CPU time of all of them.
    pub spent: Duration,
    /// What the author has to correct. Without any, the task is sound.
    pub problems: Vec<Problem>,
    /// What the author may want to rewrite.
    pub advice: Vec<Advice>,
}

/// Puts together what was found about a task.
pub fn task_verdict(
    subject: &Subject<'_>,
    unloadable: Option<Problem>,
    findings: Vec<Finding>,
) -> TaskVerdict {
    let task = subject.task;
    TaskVerdict {
        id: task.id.clone(),
        scenarios: subject.scenarios.len(),
        seeds: subject.seeds,
        mistakes: if subject.is_solution_alone { 0 } else { task.mistakes.len() },
        caught: findings.iter().filter(|finding| finding.caught.is_some()).count(),
        runs: findings.iter().map(|finding| finding.runs).sum(),
        slowest: findings.iter().filter_map(|finding| finding.slowest.clone()).max(),
        spent: findings.iter().map(|finding| finding.spent).sum(),
        advice: advice(task),
        problems: match unloadable {
            Some(problem) => vec![problem],
            None if subject.scenarios.is_empty() => vec![Problem::NoScenario],
            None => problems(subject, findings),
        },
    }
}

fn problems(subject: &Subject<'_>, findings: Vec<Finding>) -> Vec<Problem> {
    let task = subject.task;
    let mut problems = check_names(subject);
    problems.extend(conditions(subject, &findings));
    problems.extend(task.mistakes.iter().filter_map(|mistake| signatures::unexplained(task, mistake)));
    for problem in findings.into_iter().flat_map(|finding| finding.problems) {
        add(&mut problems, problem);
    }
    if subject.scenario_stops.load(Ordering::Relaxed) {
        // Most questions were skipped, so any other problem may be a consequence of this one.
        problems.retain(|problem| matches!(problem, Problem::ScenarioStops { .. }));
    }
    problems
}

/// Adds a problem. The same one on more seeds, or with another program, is reported once.
fn add(problems: &mut Vec<Problem>, problem: Problem) {
    for known in problems.iter_mut() {
        match (known, &problem) {
            (
                Problem::SolutionFails { scenario, seeds, .. },
                Problem::SolutionFails { scenario: same, seeds: more, .. },
            ) if scenario == same => return seeds.extend(more),
            (
                Problem::SolutionRaises { scenario, line, seeds, .. },
                Problem::SolutionRaises { scenario: same, line: same_line, seeds: more, .. },
            ) if (&*scenario, &*line) == (same, same_line) => {
                seeds.extend(more);
                return seeds.dedup();
            }
            (
                Problem::ScenarioStops { scenario, line, .. },
                Problem::ScenarioStops { scenario: same, line: same_line, .. },
            ) if (&*scenario, &*line) == (same, same_line) => return,
            (known, problem) if known == problem => return,
            _ => {}
        }
    }
    problems.push(problem);
}

/// Every check must be in `task.toml`, in a scenario, and on the first line of a mistake.
fn check_names(subject: &Subject<'_>) -> Vec<Problem> {
    let task = subject.task;
    let mut problems = Vec::new();
    let mut used = BTreeSet::new();
    for scenario in &subject.scenarios {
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
        } else if !task.mistakes.iter().any(|mistake| mistake.failing_check == *check) {
            problems.push(Problem::Check(check.clone(), CheckProblem::NeverFails));
        }
    }
    problems
}

/// Some scenario must test a distributed system under difficult conditions, and nodes that fail must recover in one.
fn conditions(subject: &Subject<'_>, findings: &[Finding]) -> Vec<Problem> {
    let facts: Vec<Facts> = findings.iter().filter_map(|finding| finding.facts).collect();
    let any = |predicate: fn(&Facts) -> bool| facts.iter().any(predicate);
    let mut problems = Vec::new();
    let is_difficult =
        |facts: &Facts| facts.is_difficult() || (facts.is_distributed && skews_clocks(subject));
    if !facts.is_empty() && !facts.iter().any(is_difficult) {
        problems.push(Problem::TooEasy);
    }
    if any(|facts| facts.needs_recovery) && !any(|facts| facts.needs_recovery && facts.recovers) {
        problems.push(Problem::NeverRecovers);
    }
    problems
}

/// A clock that is wrong from the beginning leaves no event in the trace.
fn skews_clocks(subject: &Subject<'_>) -> bool {
    let library = subject.task.library.iter().map(|(_, text)| text);
    library.chain([&subject.task.scenarios]).any(|text| text.contains("clock.skew("))
}
