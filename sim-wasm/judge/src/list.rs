//! Lists the scenarios and searches of a task without running them.

use crate::parsing::parse_scenarios;
use protocol::{ScenarioInfo, TaskSpec};
use python::ScenarioDeclaration;
use trace::Diagnostic;

/// Returns the scenarios in source order, or the errors that prevent `scenarios.py` from loading.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    Ok(declarations(spec)?.iter().filter(|declaration| !declaration.is_search).map(scenario_info).collect())
}

/// Returns the searches in source order. Fails like [`list`].
pub fn list_searches(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    let searches = declarations(spec)?.into_iter().filter(|declaration| declaration.is_search);
    Ok(searches
        .map(|found| ScenarioInfo { name: found.name, title: found.title, checks: Vec::new() })
        .collect())
}

fn declarations(spec: &TaskSpec) -> Result<Vec<ScenarioDeclaration>, Vec<Diagnostic>> {
    parse_scenarios(spec).and_then(|parsed| parsed.declarations()).map_err(|error| vec![error])
}

fn scenario_info(declaration: &ScenarioDeclaration) -> ScenarioInfo {
    ScenarioInfo {
        name: declaration.name.clone(),
        title: declaration.title.clone(),
        checks: declaration.checks.iter().cloned().chain([crate::ACTIVITY.to_owned()]).collect(),
    }
}
