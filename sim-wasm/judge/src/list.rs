//! Lists the scenarios of a task and their checks without running them.

use python::{ScenarioDeclaration, Scenarios};
use trace::Diagnostic;
use trace::protocol::{ScenarioInfo, TaskSpec};

/// Returns the scenarios in source order, or the errors that prevent `scenarios.py` from loading.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    let scenarios = Scenarios::parse(&spec.scenarios, &spec.library).map_err(|error| vec![error])?;
    let declaration = scenarios.declarations().map_err(|error| vec![error])?;
    Ok(declaration.iter().map(scenario_info).collect())
}

fn scenario_info(declaration: &ScenarioDeclaration) -> ScenarioInfo {
    ScenarioInfo {
        name: declaration.name.clone(),
        title: declaration.title.clone(),
        checks: declaration.checks.iter().cloned().chain([crate::ACTIVITY.to_owned()]).collect(),
    }
}
