//! Prints the trace digests of the solutions. The table must be identical on every machine and in every
//! browser.

use netsplit::course::{self, CourseOption};
use netsplit::judging::{in_parallel, list, run};
use netsplit::{table::table, terminal};
use serde::Serialize;
use tracks::Task;
use worker_api::TaskSpec;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DigestRow {
    /// The task's ID, `<track>/<task>`.
    pub task: String,
    pub scenario: String,
    pub seed: u64,
    /// The digest of the trace, in hexadecimal.
    pub digest: String,
}

/// Prints the table for one task, or for all. Fails if there is no such task or a solution can't be loaded.
pub fn command(course: &CourseOption, task: Option<&str>, count: usize, json: bool) -> Result<bool, String> {
    let tasks: Vec<Task> = match task {
        Some(name) => vec![course.find_task(name)?],
        None => course::tasks(&course.open()?.scan()).cloned().collect(),
    };
    let rows = rows(&tasks.iter().collect::<Vec<_>>(), count)?;
    if json {
        terminal::print_json(&rows);
    } else {
        terminal::print_plain(&table(&rows.iter().map(cells).collect::<Vec<_>>()));
    }
    Ok(true)
}

fn cells(row: &DigestRow) -> Vec<String> {
    vec![row.task.clone(), row.scenario.clone(), row.seed.to_string(), row.digest.clone()]
}

/// Returns at least `count` rows. All scenarios run on seed 1, then all on seed 2, and so on. Fails if a
/// solution can't be loaded.
pub fn rows(tasks: &[&Task], count: usize) -> Result<Vec<DigestRow>, String> {
    let mut scenarios: Vec<(&Task, TaskSpec, String)> = Vec::new();
    for task in tasks {
        let spec = task.spec();
        let task_scenarios =
            list(&spec).map_err(|_| format!("{}/scenarios.py cannot be loaded: verify it", task.id))?;
        scenarios.extend(task_scenarios.into_iter().map(|scenario| (*task, spec.clone(), scenario.name)));
    }
    if scenarios.is_empty() {
        return Err("there is no task that could be run".to_owned());
    }
    let seeds = 1..=count.div_ceil(scenarios.len()) as u64;
    let jobs: Vec<_> =
        seeds.flat_map(|seed| scenarios.iter().map(move |scenario| (seed, scenario))).collect();
    in_parallel(&jobs, |(seed, (task, spec, scenario))| row(task, spec, scenario, *seed))
        .into_iter()
        .collect()
}

fn row(task: &Task, spec: &TaskSpec, scenario: &str, seed: u64) -> Result<DigestRow, String> {
    let report = run(spec, &task.solution, scenario, seed)
        .map_err(|_| format!("{}/solution.py cannot be loaded: verify it", task.id))?;
    Ok(DigestRow {
        task: task.id.clone(),
        scenario: scenario.to_owned(),
        seed,
        digest: report.digest.to_string(),
    })
}
