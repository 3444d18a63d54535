//! Lists the scenarios, searches and hunts of a task without running them.

use crate::programs::parsing::parse_scenarios;
use python::{ScenarioDeclaration, ScenarioKind};
use trace::Diagnostic;
use worker_api::{ScenarioInfo, TaskSpec};

/// Returns the scenarios in source order, or the errors that prevent `scenarios.py` from loading.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    list_all(spec).map(|[scenarios, _, _]| scenarios)
}

/// Returns the searches in source order. Fails like [`list`].
pub fn list_searches(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    list_all(spec).map(|[_, searches, _]| searches)
}

/// Returns the hunts in source order. Fails like [`list`].
pub fn list_hunts(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    list_all(spec).map(|[_, _, hunts]| hunts)
}

/// Returns the scenarios, the searches and the hunts, and loads their file only once.
pub fn list_all(spec: &TaskSpec) -> Result<[Vec<ScenarioInfo>; 3], Vec<Diagnostic>> {
    let all = parse_scenarios(spec).and_then(|parsed| parsed.declarations()).map_err(|error| vec![error])?;
    let of_kind = |kind| all.iter().filter(|found| found.kind == kind).map(scenario_info).collect();
    Ok([ScenarioKind::Run, ScenarioKind::Search, ScenarioKind::Hunt].map(of_kind))
}

fn scenario_info(declaration: &ScenarioDeclaration) -> ScenarioInfo {
    let checks = declaration.checks.iter().cloned().chain([crate::ACTIVITY.to_owned()]);
    ScenarioInfo {
        name: declaration.name.clone(),
        title: declaration.title.clone(),
        checks: if declaration.kind == ScenarioKind::Search { Vec::new() } else { checks.collect() },
    }
}
