//! What a task demands, before anything runs.

use python::{ScenarioDeclaration, Scenarios};
use trace::Diagnostic;
use trace::protocol::{ScenarioInfo, TaskSpec};

/// The scenarios of a task, in the order of its file.
///
/// # Errors
/// What keeps the file from being loaded.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    let scenarios = Scenarios::parse(&spec.scenarios, &spec.library).map_err(|error| vec![error])?;
    let declared = scenarios.declarations().map_err(|error| vec![error])?;
    Ok(declared.iter().map(scenario_info).collect())
}

fn scenario_info(declared: &ScenarioDeclaration) -> ScenarioInfo {
    ScenarioInfo {
        name: declared.name.clone(),
        title: declared.title.clone(),
        checks: declared.checks.iter().cloned().chain([crate::ACTIVITY.to_owned()]).collect(),
    }
}
