//! Lists the scenarios, searches and hunts of a task without running them.

use crate::parsing::parse_scenarios;
use protocol::{ScenarioInfo, TaskSpec};
use python::{ScenarioDeclaration, ScenarioKind};
use trace::Diagnostic;

/// Returns the scenarios in source order, or the errors that prevent `scenarios.py` from loading.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    Ok(list_all(spec)?.0)
}

/// Returns the searches in source order. Fails like [`list`].
pub fn list_searches(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    Ok(list_all(spec)?.1)
}

/// Returns the scenarios and the searches, and loads their file only once.
pub fn list_all(spec: &TaskSpec) -> Result<(Vec<ScenarioInfo>, Vec<ScenarioInfo>), Vec<Diagnostic>> {
    let all = declarations(spec)?;
    let scenarios = all.iter().filter(|found| found.kind == ScenarioKind::Run).map(scenario_info);
    let searches = all
        .iter()
        .filter(|found| found.kind == ScenarioKind::Search)
        .map(|found| ScenarioInfo { checks: Vec::new(), ..scenario_info(found) });
    Ok((scenarios.collect(), searches.collect()))
}

/// Returns the hunts in source order. Fails like [`list`].
pub fn list_hunts(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    Ok(declarations(spec)?
        .iter()
        .filter(|found| found.kind == ScenarioKind::Hunt)
        .map(scenario_info)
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
