//! Runs one scenario with one seed and builds its report.

use crate::inspector::NodeVariables;
use crate::outcomes::check_reports;
use crate::programs::TaskPrograms;
use engine::{Chooser, Engine, Limits, Random, StopReason, World};
use python::{NodeProgram, PythonScript, Scenarios, ScriptDirector, ScriptNodes};
use trace::protocol::{NodePrograms, Submission, TaskSpec};
use trace::{Diagnostic, Digest, Origin, ScenarioReport, Severity};

/// Runs a program in a scenario and evaluates the checks.
///
/// # Errors
/// Fails if the program or the scenario can't be loaded. Errors during the run are part of the report.
pub fn run(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    let mut engine = build_engine(spec, program, scenario, Box::new(Random { seed }))?;
    let stop_reason = engine.run();
    Ok(build_report(engine, &stop_reason, scenario, seed))
}

pub(crate) fn node_variables(mut engine: Engine<ScriptDirector>) -> NodeVariables {
    let nodes = engine.world.directory().nodes.clone();
    let name = |engine: &Engine<ScriptDirector>, node| engine.world.directory().name(node).to_owned();
    nodes.into_iter().map(|node| (name(&engine, node), engine.world.variables(node))).collect()
}

pub(crate) fn build_engine(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    chooser: Box<dyn Chooser>,
) -> Result<Engine<ScriptDirector>, Vec<Diagnostic>> {
    let single_error = |error| vec![error];
    let scenarios = Scenarios::parse(&spec.scenarios, &spec.library).map_err(single_error)?;
    let mut world = World::new(chooser, Limits::default());
    let (scenarios, nodes) = match spec.submission {
        // No node runs the learner's program, so its errors don't matter.
        Submission::Node if matches!(spec.node_programs, NodePrograms::Module(_)) => (scenarios, None),
        Submission::Node => {
            let program = NodeProgram::new(&spec.given, &spec.replaced, program).map_err(single_error)?;
            program.ignored_methods().chain(program.warnings()).for_each(|note| world.diagnose(note));
            (scenarios, Some(ScriptNodes::new(program)))
        }
        Submission::FaultSchedule => (
            scenarios.with_fault_schedule(PythonScript::fault_schedule(program).map_err(single_error)?),
            None,
        ),
    };
    let programs = Box::new(TaskPrograms::new(nodes, spec));
    let director = ScriptDirector::new(scenarios, scenario, programs);
    Ok(Engine::new(world, director))
}

pub(crate) fn build_report(
    engine: Engine<ScriptDirector>,
    stop_reason: &StopReason,
    scenario: &str,
    seed: u64,
) -> ScenarioReport {
    let Engine { mut world, director, .. } = engine;
    if let Some((message, advice)) = early_stop_message(stop_reason, &director) {
        world.diagnose(fatal_diagnostic(&message, advice));
    }
    let declaration = director.declarations().iter().find(|declaration| declaration.name == scenario);
    let checks = check_reports(declaration, &director, stop_reason);
    let figures = director.figures().to_vec();
    let title = declaration.map(|declaration| declaration.title.clone()).unwrap_or_default();
    let record = world.into_record();
    let digest = Digest::of(&record.trace);
    ScenarioReport {
        scenario: scenario.to_owned(),
        title,
        seed,
        checks,
        diagnostics: record.diagnostics,
        statistics: record.statistics,
        figures,
        trace: record.trace,
        digest,
    }
}

/// Returns a message and advice for a run that stopped early, unless another diagnostic already explains it.
fn early_stop_message(stop_reason: &StopReason, director: &ScriptDirector) -> Option<(String, &'static str)> {
    const FLOOD_ADVICE: &str =
        "Look for messages that cause more and more messages, or for timers that never stop.";
    const TRIGGER_ADVICE: &str = "The scenario waits for something that may never happen. `wait_for(..., timeout=1000)` stops waiting after 1000 ms.";
    const POLLING_ADVICE: &str = "The scenario may wait for something that never happens. Give its loop a deadline, or use `wait_for(..., timeout=1000)`.";
    const VIEWS_ADVICE: &str = "Choose the fields that the checks need, `watch(fields=[\"role\", \"term\"])`, or return less in `@node.view`.";
    let advice = match stop_reason {
        StopReason::Limit(limit) if limit.contains("watch()") => VIEWS_ADVICE,
        _ if director.is_waiting_for_trigger() => TRIGGER_ADVICE,
        _ if director.blocked_at().is_some() => POLLING_ADVICE,
        _ => FLOOD_ADVICE,
    };
    let location = director.blocked_at().map_or(String::new(), |line| format!(" in {line}"));
    match stop_reason {
        StopReason::Limit(limit) if !director.has_failed() && !location.is_empty() => {
            Some((format!("{limit}, while the scenario was waiting{location}"), advice))
        }
        StopReason::Limit(limit) if !director.has_failed() => Some((limit.clone(), advice)),
        StopReason::Idle if !director.is_done() && !director.has_failed() => Some((
            format!("the simulation ran out of events while the scenario was still waiting{location}"),
            advice,
        )),
        StopReason::Limit(_)
        | StopReason::Done
        | StopReason::Idle
        | StopReason::Paused
        | StopReason::Aborted => None,
    }
}

fn fatal_diagnostic(message: &str, advice: &str) -> Diagnostic {
    Diagnostic {
        severity: Severity::Fatal,
        origin: Origin::Program,
        process: None,
        event: None,
        message: message.to_owned(),
        advice: Some(advice.to_owned()),
        frames: Vec::new(),
        count: 1,
    }
}
