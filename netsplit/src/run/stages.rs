//! `--stage`, and the verdict on each stage of a project.

use super::scenarios::ScenarioVerdict;
use trace::RunVerdict;
use tracks::Task;

/// Fails if the task has no such stage.
pub fn select(task: Task, stage: Option<usize>) -> Result<Task, String> {
    let Some(stage) = stage else { return Ok(task) };
    match task.stages().len() {
        0 => {
            Err(format!("{} has no stages. `netsplit list projects` shows the projects, which do.", task.id))
        }
        count if (1..=count).contains(&stage) => Ok(task.at_stage(stage)),
        count => Err(format!("{} has no stage {stage}. Its stages are 1 to {count}.", task.id)),
    }
}

/// Returns a line for each stage whose scenarios have run.
pub fn overview(task: &Task, results: &[ScenarioVerdict]) -> String {
    let line = |(number, stage): (usize, &tracks::Stage)| {
        let reports = results.iter().map(|result| &result.report);
        let own: Vec<_> = reports.filter(|report| task.stage_of(&report.scenario) == Some(number)).collect();
        let passed = own.iter().filter(|report| report.passed()).count();
        let undecided = match own.iter().filter(|report| report.verdict() == RunVerdict::Undecided).count() {
            0 => String::new(),
            count => format!(", {count} without a verdict"),
        };
        (!own.is_empty()).then(|| {
            format!("Stage {number}, {}: {passed} of {} passed{undecided}\n", stage.title, own.len())
        })
    };
    (1..).zip(task.stages()).filter_map(line).collect()
}
