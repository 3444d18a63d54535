//! Opens the sessions of a task's run, for its own page, for a demo that directs it, and for the demo editor.

use super::headings::headings;
use super::opening::{self, OpenedRuns};
use super::script;
use super::script::RunScript;
use crate::components::{BesideRun, ScenePair};
use crate::content::ContentError;
use crate::hooks::{ExtraWorker, FetchState, Fetched, use_load};
use crate::prerender;
use crate::services::{AppServices, use_services};
use crate::session::{JudgedStart, LiveSession, RunOffer, SessionOptions, StepMode};
use std::rc::Rc;
use tracks::RunAddress;
use tracks::demo::Demo;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct RunSessions {
    pub first: Rc<LiveSession>,
    pub beside: Option<BesideRun>,
}

/// The result is `NotFound` as long as there is no address.
#[hook]
pub fn use_opened_runs(address: Option<RunAddress>, file: Option<Rc<Demo>>) -> Fetched<OpenedRuns> {
    let services = use_services();
    // A still can show a run only if it is recorded.
    let address = address.filter(|_| !prerender::IS_ACTIVE || services.recording.is_some());
    let runs = use_load(address.as_ref().map(ToString::to_string).unwrap_or_default(), move |_| {
        let address = address.clone();
        let file = file.clone();
        let services = services.clone();
        async move { opening::open(address.ok_or(ContentError::NotFound)?, file, services).await }
    });
    let keeps_waiting = prerender::IS_ACTIVE && runs.state.ready().is_none();
    if keeps_waiting { Fetched { state: FetchState::Loading, ..runs } } else { runs }
}

/// Without a `file`, the steps come from the task.
#[hook]
pub fn use_run_sessions(
    opened: Option<Rc<OpenedRuns>>,
    file: Option<Rc<Demo>>,
    options: SessionOptions,
) -> Option<RunSessions> {
    let services = use_services();
    // A worker keeps one session.
    let second_worker = use_memo((), |()| ExtraWorker(services.supervisor.sibling()));
    let key = opened.as_ref().map(|opened| Rc::as_ptr(opened).addr());
    let sessions = use_memo((key, file, options), |(_, file, options)| {
        let second_services = AppServices { supervisor: second_worker.0.clone(), ..services.clone() };
        Some(open_sessions(opened.as_ref()?, file.as_deref(), options, [services, second_services]))
    });
    (*sessions).clone()
}

/// Opens the session that the viewer of a directed run drives.
pub async fn open_first_session(
    address: RunAddress,
    file: Rc<Demo>,
    services: AppServices,
) -> Result<Rc<LiveSession>, ContentError> {
    let opened = opening::open(address, Some(Rc::clone(&file)), services.clone()).await?;
    Ok(open_sessions(&opened, Some(&file), &SessionOptions::default(), [services.clone(), services]).first)
}

/// Opens the session of each program of the address. A pair's second one has no steps, so it needs no worker.
pub async fn open_both_sessions(
    address: RunAddress,
    file: Option<Rc<Demo>>,
    services: &AppServices,
) -> Result<Vec<Rc<LiveSession>>, ContentError> {
    let opened = opening::open(address, file.clone(), services.clone()).await?;
    let workers = [services.clone(), services.clone()];
    let RunSessions { first, beside } =
        open_sessions(&opened, file.as_deref(), &SessionOptions::default(), workers);
    Ok([first].into_iter().chain(beside.map(|beside| beside.session)).collect())
}

fn open_sessions(
    opened: &OpenedRuns,
    file: Option<&Demo>,
    options: &SessionOptions,
    [services, second_services]: [AppServices; 2],
) -> RunSessions {
    let RunScript { demo, offers } = match file {
        Some(demo) => {
            let offer = |heading| RunOffer { heading, ..RunOffer::default() };
            RunScript { demo: demo.clone(), offers: headings(opened, file).into_iter().map(offer).collect() }
        }
        None => script::derive(opened),
    };
    let end = opened.runs.iter().filter_map(|run| run.report.trace.events.last()).map(|event| event.at).max();
    let judged = |side: usize| {
        let run = &opened.runs[side];
        let mut judged = JudgedStart::new(run.report.clone(), Some(Rc::clone(&run.source)));
        judged.offer = Some(offers[side].clone());
        judged.is_directed = file.is_some();
        judged.badges = run.badges.clone();
        judged.end_beside = end.unwrap_or_default();
        judged
    };
    let first = LiveSession::of_run(Rc::new(demo.clone()), judged(0), options, services);
    let beside = (opened.runs.len() > 1).then(|| {
        let follower = Rc::new(Demo { steps: Vec::new(), captions: Vec::new(), ..demo });
        let options = SessionOptions { step_mode: StepMode::Off, ..SessionOptions::default() };
        let session = LiveSession::of_run(follower, judged(1), &options, second_services);
        let sessions = [Rc::clone(&first), Rc::clone(&session)];
        let scene =
            Callback::from(move |cluster| html! { <ScenePair sessions={sessions.clone()} {cluster} /> });
        BesideRun { session, scene }
    });
    RunSessions { first, beside }
}
