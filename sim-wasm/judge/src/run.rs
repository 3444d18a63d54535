//! Runs one scenario with one seed and builds its report.
//!
//! 1. [`crate::programs::prepared`] parses the program (`python::NodeProgram`) and the scenarios
//!    (`python::Scenarios`). It creates a `World` with a `Chooser`, which makes all random choices. That is `Random`
//!    for a seed, or `Replay` for a recorded run.
//! 2. The engine starts the director, which is the scenario's Python code. It adds nodes, clients and actors, sends
//!    messages, injects faults and evaluates checks.
//! 3. The report has an outcome for each check that the scenario declares. `Unknown` never counts as passed. If the
//!    run is cut short, a check that hasn't failed is `Unknown`. If all pass, [`crate::verdict::uncaught`] looks for
//!    a programming error.
//! 4. If Netsplit has refused something that CPython can do, [`crate::verdict::refusal`] makes the later failures
//!    `Unknown`. [`ScenarioReport::verdict`] then says what the run counts as, and [`crate::RunSeries`] says which
//!    run comes next.
//!
//! Every seeded run gets its report here, however it was started. So a hunt and a Run can't judge it differently.
//!
//! Only [`run_paced`] can follow the real clock, for child processes. All other runs depend only on their seed.

use crate::planned_run::PlannedRun;
use crate::programs::prepared::PreparedTask;
use crate::verdict::outcomes::check_reports;
use engine::{Engine, Limits, Random, StopReason, World};
use python::{ScenarioCall, ScriptDirector};
use trace::{Diagnostic, DiagnosticTopic, Digest, Origin, ScenarioReport, Severity, Time};
use worker_api::TaskSpec;
use worker_api::failure::{RunPlan, TaskProgram};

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
    Ok(run_prepared(&PreparedTask::new(spec, program)?.with_invariants(program), scenario, seed))
}

/// Like [`run`], but checks no invariants, and doesn't look for the lines of exceptions. That
/// takes most of the time of a program that raises many.
///
/// # Errors
/// Fails like [`run`].
pub fn run_for_verdict(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    let task = PreparedTask::with_edit(spec, program, |program| program.locates_errors = false)?;
    Ok(run_prepared(&task, scenario, seed))
}

/// Each run gets a new world and a new director, so one prepared task can serve many seeds.
pub(crate) fn run_prepared(task: &PreparedTask, scenario: &str, seed: u64) -> ScenarioReport {
    let mut engine = task.engine(scenario, Box::new(Random { seed }), Limits::default());
    let stop_reason = engine.run();
    build_report(engine, &stop_reason, scenario, seed, task.is_project)
}

#[derive(Debug)]
pub struct PacedRun {
    pub report: ScenarioReport,
    /// The report assumes that each of these has reached the nodes.
    pub calls: Vec<ScenarioCall>,
}

/// Like [`run`], but `pace` decides how time passes. It returns the time up to which the run may continue.
///
/// # Errors
/// Fails like [`run`].
pub fn run_paced(
    program: &TaskProgram,
    scenario: &str,
    seed: u64,
    mut pace: impl FnMut(&mut World) -> Time,
) -> Result<PacedRun, Vec<Diagnostic>> {
    let task = PreparedTask::of(program)?;
    let mut engine = task.engine(scenario, Box::new(Random { seed }), Limits::default());
    engine.director.take_calls();
    let mut stop_reason = engine.run_until(Time::ZERO, u64::MAX);
    while stop_reason == StopReason::Idle && engine.world.now() <= engine.world.limits().time_max {
        let until = pace(&mut engine.world);
        stop_reason = engine.run_until(until, u64::MAX);
    }
    let calls = engine.director.take_calls();
    Ok(PacedRun { report: build_report(engine, &stop_reason, scenario, seed, task.is_project), calls })
}

/// Carries out a plan to its end.
///
/// # Errors
/// Fails like [`run`].
pub fn run_plan(program: &TaskProgram, plan: &RunPlan) -> Result<ScenarioReport, Vec<Diagnostic>> {
    let task = PreparedTask::of(program)?.with_invariants(&program.source);
    let mut run = PlannedRun::new(&task, plan, Limits::default())?;
    while run.step() {}
    Ok(run.into_report())
}

/// Adds the trace's digest. Equal digests mean equal runs, so tests can compare a browser's run with a native one.
pub(crate) fn build_report(
    engine: Engine<ScriptDirector>,
    stop_reason: &StopReason,
    scenario: &str,
    seed: u64,
    is_project: bool,
) -> ScenarioReport {
    let report = build_report_without_digest(engine, stop_reason, scenario, seed, is_project);
    ScenarioReport { digest: Digest::of(&report.trace), ..report }
}

/// A hunt shows none of its reports, so it saves the time for their digests.
pub(crate) fn build_report_without_digest(
    engine: Engine<ScriptDirector>,
    stop_reason: &StopReason,
    scenario: &str,
    seed: u64,
    is_project: bool,
) -> ScenarioReport {
    let Engine { mut world, director, .. } = engine;
    // A run that is cut short has undecided checks, so the learner needs to know why it stopped.
    if let Some(EarlyStop { message, advice }) = early_stop_message(stop_reason, &world, &director) {
        let error = Diagnostic::new(Severity::Fatal, Origin::Program, message, Some(advice.to_owned()));
        world.diagnose(error.with_topic(DiagnosticTopic::Limit));
    }
    let is_maelstrom = world.limits().follows_maelstrom;
    let declaration = director.declarations().iter().find(|declaration| declaration.name == scenario);
    let checks = check_reports(declaration, &director, stop_reason, is_maelstrom);
    let has_error = world.recorder().diagnostics.iter().any(|found| found.severity != Severity::Note);
    let may_fail = has_error || !checks.iter().all(|check| check.outcome.is_pass());
    // A refusal can only excuse a failure. The world knows it, so it is read before the world becomes a record.
    let refusal = may_fail.then(|| world.first_refusal()).flatten();
    let held_invariants = world.held_invariants();
    let record = world.into_record();
    let mut report = ScenarioReport {
        scenario: scenario.to_owned(),
        title: declaration.map(|declaration| declaration.title.clone()).unwrap_or_default(),
        seed,
        checks,
        broken_invariant: record.broken_invariant,
        held_invariants,
        diagnostics: record.diagnostics,
        statistics: record.statistics,
        figures: director.figures().to_vec(),
        trace: record.trace,
        digest: Digest([0; 16]),
    };
    settle_verdict(&mut report, refusal);
    if is_project && !is_maelstrom {
        adapt_to_project(&mut report);
    }
    report
}

/// Applies the two rules that go beyond the scenario's checks.
///
/// The order matters: an uncaught error can fail the run, and a refusal can then withdraw that failure too.
fn settle_verdict(report: &mut ScenarioReport, refusal: Option<Diagnostic>) {
    // Other failed checks say more, and the page recognises a known mistake by them.
    if report.checks.iter().all(|check| check.outcome.is_pass()) {
        report.checks.extend(crate::verdict::uncaught::failed_check(&report.diagnostics, &report.trace));
    }
    if report.passed() {
        // These notes could only explain a failure. A burst of requests also makes a right program queue them.
        let explains_failure = |found: &Diagnostic| {
            matches!(found.topic, Some(DiagnosticTopic::Backlog | DiagnosticTopic::Limit))
        };
        report.diagnostics.retain(|found| found.severity != Severity::Note || !explains_failure(found));
    } else if let Some(refusal) = refusal {
        crate::verdict::refusal::excuse(report, refusal);
    }
}

fn adapt_to_project(report: &mut ScenarioReport) {
    report.diagnostics.extend(crate::verdict::flood::note(report));
    // The brief says what is required, and a learner can't change the settings that these sentences name.
    report.checks.iter_mut().for_each(|check| check.blind_spots.clear());
}

struct EarlyStop {
    message: String,
    advice: &'static str,
}

/// Returns a message and advice for a run that stopped early, unless another diagnostic already explains it.
fn early_stop_message(
    stop_reason: &StopReason,
    world: &World,
    director: &ScriptDirector,
) -> Option<EarlyStop> {
    const FLOOD_ADVICE: &str =
        "Look for messages that cause more and more messages, or for timers that never stop.";
    const TRIGGER_ADVICE: &str = "The scenario waits for something that may never happen. `wait_for(..., timeout=1000)` stops waiting after 1000 ms.";
    const POLLING_ADVICE: &str = "The scenario may wait for something that never happens. Give its loop a deadline, or use `wait_for(..., timeout=1000)`.";
    const VIEWS_ADVICE: &str = "Choose the fields that the checks need, `watch(fields=[\"role\", \"term\"])`, or return less in `@node.view`.";
    let advice = match stop_reason {
        StopReason::Limit(_) if world.is_full_of_views() => VIEWS_ADVICE,
        _ if director.is_waiting_for_trigger() => TRIGGER_ADVICE,
        _ if director.blocked_at().is_some() => POLLING_ADVICE,
        _ => FLOOD_ADVICE,
    };
    let location = director.blocked_at().map_or(String::new(), |line| format!(" in {line}"));
    match stop_reason {
        StopReason::Limit(limit) if !director.has_failed() && !location.is_empty() => {
            Some(EarlyStop { message: format!("{limit}, while the scenario was waiting{location}"), advice })
        }
        StopReason::Limit(limit) if !director.has_failed() => {
            Some(EarlyStop { message: limit.clone(), advice })
        }
        StopReason::Idle if !director.is_done() && !director.has_failed() => Some(EarlyStop {
            message: format!(
                "the simulation ran out of events while the scenario was still waiting{location}"
            ),
            advice,
        }),
        StopReason::Limit(_)
        | StopReason::Done
        | StopReason::Idle
        | StopReason::Paused
        | StopReason::Aborted => None,
    }
}
