//! Fetches and judges what the address of a live run names.

use super::address::{shared_link, sources};
use super::script;
use crate::content::{ContentError, fetch_pack};
use crate::pages::asking::ask;
use crate::services::AppServices;
use crate::session::{JudgedStart, RunSource};
use crate::state::SharedReport;
use crate::strings::live_run;
use links::FailureLink;
use proof::AddressedRun;
use std::rc::Rc;
use trace::{PartSelection, ScenarioReport};
use tracks::demo::Demo;
use tracks::{MistakePrograms, ProgramName, RunAddress, Task, has_mistakes_pack, mistakes_pack_name};
use worker_api::failure::RunPlan;
use worker_api::live::ScenarioStart;
use worker_api::{Request, Response, RunBadges, ScenarioInfo, TaskSpec};

#[derive(PartialEq)]
pub struct OpenedRuns {
    pub task: Rc<Task>,
    pub address: RunAddress,
    pub scenarios: Vec<ScenarioInfo>,
    /// One run for each program of the address.
    pub runs: Vec<OpenedRun>,
}

#[derive(PartialEq)]
pub struct OpenedRun {
    pub report: SharedReport,
    pub source: Rc<RunSource>,
    /// A session fetches these itself, unless its steps depend on them.
    pub badges: Option<RunBadges>,
}

/// `file` is the demo that directs the run, if there is one.
pub async fn open(
    address: RunAddress,
    file: Option<Rc<Demo>>,
    services: AppServices,
) -> Result<Rc<OpenedRuns>, ContentError> {
    let whole_task = task_of_run(&address, &services).await?;
    let shared = shared_link(&address).map_err(ContentError::FetchFailed)?;
    let task = whole_task.at_stage(address.stage.unwrap_or(0));
    let spec = listed_spec(&task, &address, shared.as_ref());
    let Response::Listed { scenarios, hunts, .. } = ask(&services, &Request::List { spec }).await? else {
        unreachable!("the worker lists the scenarios")
    };
    let mut runs = Vec::new();
    for source in sources(&address, &task, &scenarios, &hunts).map_err(ContentError::FetchFailed)? {
        let request = Request::Run { program: source.program.clone(), plan: source.plan.clone() };
        let Response::Report(mut report) = ask(&services, &request).await? else {
            unreachable!("the worker reports the run")
        };
        keep_sound_checks(&mut report, &source.plan, shared.as_ref());
        runs.push(OpenedRun { report: (*report).into(), source: Rc::new(source), badges: None });
    }
    let mut opened = OpenedRuns { task: whole_task, address, scenarios, runs };
    if file.is_some() || script::needs_pictures(&opened) {
        let demo = file.unwrap_or_else(|| Rc::new(script::derive(&opened).demo));
        for run in &mut opened.runs {
            run.badges = fetch_badges(run, &demo, &services).await?;
        }
    }
    Ok(Rc::new(opened))
}

/// Returns the judged runs that a demo starts from, for its proof. The demo of a cluster has none.
pub async fn addressed_runs(
    demo: &Rc<Demo>,
    services: AppServices,
) -> Result<Vec<AddressedRun>, ContentError> {
    let Some(address) = demo.run() else { return Ok(Vec::new()) };
    let opened = open(address.clone(), Some(Rc::clone(demo)), services).await?;
    let addressed = |(name, run): (&ProgramName, &OpenedRun)| {
        let RunSource { program, plan, picture, badges, looks, .. } = RunSource::clone(&run.source);
        let RunPlan::Seeded { scenario, seed, parts } = plan else {
            return Err(ContentError::FetchFailed(live_run::ONLY_MOVES.to_owned()));
        };
        let events = run.report.statistics.events;
        let start = ScenarioStart { program, name: scenario, seed, parts, picture, events };
        Ok(AddressedRun {
            program: name.clone(),
            start,
            report: ScenarioReport::clone(&run.report),
            badges,
            looks,
        })
    };
    address.programs.iter().zip(&opened.runs).map(addressed).collect()
}

/// The scenarios of a guided task's parts are on offer only if the address names one of them.
fn listed_spec(task: &Task, address: &RunAddress, shared: Option<&FailureLink>) -> TaskSpec {
    let linked = match shared.map(|link| &link.run.plan) {
        Some(RunPlan::Seeded { scenario, .. }) => Some(scenario),
        _ => None,
    };
    let is_of_part = address.scenario.as_ref().or(linked).is_some_and(|name| task.is_part_scenario(name));
    if is_of_part { task.with_part_scenarios(task.spec()) } else { task.spec() }
}

/// Returns the task, with the programs of its mistakes if the address names one.
async fn task_of_run(address: &RunAddress, services: &AppServices) -> Result<Rc<Task>, ContentError> {
    let recording = services.recording.as_ref().filter(|recording| recording.demo.run() == Some(address));
    if let Some(task) = recording.and_then(|recording| recording.task()) {
        return Ok(Rc::new(task));
    }
    services.supervisor.preload();
    let mut task = services.content.task(&address.task).await?;
    address.check_programs(&task).map_err(ContentError::FetchFailed)?;
    if has_mistakes_pack(address.track()) && address.programs.iter().any(|name| task.mistake(name).is_some())
    {
        add_mistakes(Rc::make_mut(&mut task)).await?;
    }
    if let Some(recorder) = &services.recorder {
        recorder.borrow_mut().add_task(&task);
    }
    Ok(task)
}

async fn fetch_badges(
    run: &OpenedRun,
    demo: &Demo,
    services: &AppServices,
) -> Result<Option<RunBadges>, ContentError> {
    let judged = JudgedStart::new(run.report.clone(), Some(Rc::clone(&run.source)));
    let Some(request) = judged.badges_request(demo) else { return Ok(None) };
    let Response::Badges(badges) = ask(services, &request).await? else {
        unreachable!("the worker sends the badges")
    };
    Ok(Some(badges))
}

/// A shrunk run lacks parts of its scenario. Only the check that it was shrunk for still makes sense.
fn keep_sound_checks(report: &mut ScenarioReport, plan: &RunPlan, shared: Option<&FailureLink>) {
    if !matches!(plan, RunPlan::Seeded { parts: PartSelection::All, .. }) {
        report.checks.retain(|check| shared.is_some_and(|link| link.run.check == check.name));
    }
}

async fn add_mistakes(task: &mut Task) -> Result<(), ContentError> {
    let (track, _) = task.id.split_once('/').expect("the ID of a task names its track");
    let pack: MistakePrograms = fetch_pack(&mistakes_pack_name(track)).await?;
    let (_, programs) =
        pack.into_iter().find(|(slug, _)| *slug == task.card.slug).ok_or(ContentError::NotFound)?;
    task.mistakes.iter_mut().zip(programs).for_each(|(mistake, program)| mistake.program = program);
    Ok(())
}
