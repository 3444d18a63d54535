//! Lists the scenarios of a task and their checks without running them.

use python::{ScenarioDeclaration, Scenarios};
use trace::Diagnostic;
use trace::protocol::{ScenarioInfo, TaskSpec};

/// Returns the scenarios in source order, or the errors that prevent `scenarios.py` from loading.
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
