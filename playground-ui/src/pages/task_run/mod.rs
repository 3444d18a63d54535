//! The live run of a task, at the task's address with the parameter `program`. It looks and works like a demo.
//!
//! Architecture Invariant: this page stores nothing, so it never changes a learner's progress.

mod address;
mod choices;
mod opening;

pub use address::{label, run_source, shared_parameters};

use super::NotFound;
use super::demo::{loading, session_page, use_session_options};
use super::task::{TaskPage, TaskPageProps};
use crate::components::{RunPoster, ScenePair, SessionView, load_failure, third_party_tag};
use crate::hooks::{ExtraWorker, FetchState, HEADING_ID, use_load, use_page, use_track, use_view};
use crate::route::use_fragment;
use crate::services::{AppServices, use_services};
use crate::session::{JudgedStart, LiveSession, SessionOptions};
use crate::strings::{live_run as texts, not_found, task};
use crate::view::{PageView, parameter};
use opening::OpenedRuns;
use std::rc::Rc;
use tracks::Task;
use tracks::demo::DemoCard;
use yew::prelude::*;

#[component]
pub fn TaskOrRunPage(props: &TaskPageProps) -> Html {
    let is_run = parameter(&use_fragment(), "program").is_some();
    html! { if is_run { <TaskRunPage ..props.clone() /> } else { <TaskPage ..props.clone() /> } }
}

#[component]
fn TaskRunPage(props: &TaskPageProps) -> Html {
    let ((track, retry), services) = (use_track(&props.track), use_services());
    use_memo((), |()| services.supervisor.preload());
    let task = use_memo(track.ready(), |track| {
        track.as_ref()?.tasks.iter().find(|task| task.card.slug == props.task).cloned().map(Rc::new)
    });
    session_page(match (&*task, track) {
        // The build of the site has no Python.
        (Some(task), _) if crate::prerender::IS_ACTIVE => poster(task),
        (Some(task), _) => html! { <TaskRun {task} /> },
        (_, FetchState::Loading) => loading(),
        (_, FetchState::Failed(reason)) => load_failure(task::FAILED, &reason, &retry),
        _ => return html! { <NotFound message={not_found::task(&props.track, &props.task)} /> },
    })
}

#[derive(Properties, PartialEq)]
struct TaskRunProps {
    task: Rc<Task>,
}

#[component]
fn TaskRun(TaskRunProps { task }: &TaskRunProps) -> Html {
    let (supervisor, loaded) = (use_services().supervisor, Rc::clone(task));
    let fragment = use_fragment();
    let (runs, retry) = use_load(fragment.to_string(), move |query| {
        opening::open(Rc::clone(&loaded), query, supervisor.clone())
    });
    use_page(&task.card.title);
    // The last run stays until the next one is ready.
    let shown = use_mut_ref(|| None);
    if runs != FetchState::Loading {
        shown.replace(runs.ready());
    }
    let solution =
        html! { <p><a href={format!("#/{}?program=solution", task.id)}>{ texts::OPEN_SOLUTION }</a></p> };
    match (shown.borrow().clone(), runs) {
        (Some(runs), _) => html! { <RunSessions key={Rc::as_ptr(&runs).addr()} {task} runs={&runs} /> },
        (_, FetchState::Loading) => poster(task),
        (_, FetchState::Failed(reason)) => {
            html! { <div class="session">{ heading(task) }{ load_failure(texts::FAILED, &reason, &retry) }{ solution }</div> }
        }
        _ => load_failure(texts::FAILED, task::FAILED, &retry),
    }
}

fn poster(task: &Rc<Task>) -> Html {
    let class = classes!("session", PageView::current().is_embed().then_some("is-embedded"));
    html! { <div {class}>{ heading(task) }<RunPoster {task} /></div> }
}

fn heading(task: &Task) -> Html {
    html! { <h1 id={HEADING_ID} tabindex="-1"><span>{ &task.card.title }</span>{ third_party_tag(task.card.is_third_party) }</h1> }
}

#[derive(Properties, PartialEq)]
struct RunSessionsProps {
    task: Rc<Task>,
    runs: Rc<OpenedRuns>,
}

#[component]
fn RunSessions(RunSessionsProps { task, runs }: &RunSessionsProps) -> Html {
    let (services, options, view) = (use_services(), use_session_options(), use_view());
    // A worker keeps one session.
    let second_worker = use_memo((), |()| ExtraWorker(services.supervisor.sibling()));
    let sessions = use_memo((), |()| {
        let second_services = AppServices { supervisor: second_worker.0.clone(), ..services.clone() };
        let first = open_session(task, runs, 0, &SessionOptions { seed: None, ..options }, services);
        let beside = (runs.runs.len() > 1).then(|| {
            let sessions =
                [Rc::clone(&first), open_session(task, runs, 1, &SessionOptions::default(), second_services)];
            (
                Rc::clone(&sessions[1]),
                Callback::from(move |cluster| html! { <ScenePair sessions={sessions.clone()} {cluster} /> }),
            )
        });
        (first, beside)
    });

    let ((session, beside), (report, source)) = ((*sessions).clone(), &runs.runs[0]);
    let panel = choices::choices(task, &runs.address, &runs.scenarios, report);
    html! { <SessionView {session} {beside} route={source.route.clone()} {view} heading={heading(task)} {panel} /> }
}

fn open_session(
    task: &Task,
    runs: &OpenedRuns,
    side: usize,
    options: &SessionOptions,
    services: AppServices,
) -> Rc<LiveSession> {
    let (report, source) = runs.runs[side].clone();
    let mut summary = format!("{}.", report.title.trim_end_matches('.'));
    if runs.runs.len() == 1 {
        summary = format!("{summary} {}: {}.", texts::PROGRAM, source.program_name);
    }
    let card = DemoCard {
        title: task.card.title.clone(),
        summary,
        is_third_party: task.card.is_third_party,
        ..DemoCard::default()
    };
    let mut judged = JudgedStart::new(report, Some(source));
    judged.is_compared = runs.runs.len() > 1;
    LiveSession::of_run(judged, card, options, services)
}
