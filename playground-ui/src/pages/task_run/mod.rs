//! The live run of a task, at the task's address with the parameter `program`. It looks and works like a demo.
//!
//! Architecture Invariant: this page stores nothing, so it never changes a learner's progress.

mod address;
mod choices;
mod directed;
mod headings;
mod opening;
mod script;
mod sessions;

pub use address::{label, run_source};
pub use directed::{DirectedRun, run_failure};
pub use opening::addressed_runs;
pub use sessions::{RunSessions, open_both_sessions, open_first_session, use_opened_runs, use_run_sessions};

use super::demo::{loading, session_page, use_session_options};
use super::task::{TaskPage, TaskPageProps};
use super::{AppPart, Lazy, NotInCourse, PartProps};
use crate::address::{Address, Parameter, use_address, use_visit};
use crate::components::frame::OnPage;
use crate::components::{GuidePanel, RunPoster, SessionView, load_failure, waiting_session};
use crate::hooks::{FetchState, Fetched, use_page, use_track};
use crate::services::use_services;
use crate::session::SessionOptions;
use crate::strings::{live_run as texts, task};
use headings::heading;
use opening::OpenedRuns;
use std::rc::Rc;
use tracks::{ProgramName, RunAddress, Task};
use yew::prelude::*;

#[component]
pub fn TaskOrRunPage(props: &TaskPageProps) -> Html {
    let is_run = use_address().has(Parameter::Program);
    html! { if is_run { <TaskRunPage ..props.clone() /> } else { <TaskPage ..props.clone() /> } }
}

#[component]
fn TaskRunPage(props: &TaskPageProps) -> Html {
    let Fetched { state: track, retry } = use_track(&props.track);
    let services = use_services();
    use_memo((), |()| services.supervisor.preload());
    let task = use_memo(track.ready(), |track| {
        track.as_ref()?.tasks.iter().find(|task| task.card.slug == props.task).cloned().map(Rc::new)
    });
    let address = use_address();
    session_page(match (&*task, track) {
        (Some(task), _) => run_or_poster(task, &address),
        (_, FetchState::Loading) => loading(),
        (_, FetchState::Failed(reason)) => load_failure(task::FAILED, &reason, &retry),
        _ => return html! { <NotInCourse id={props.id()} /> },
    })
}

fn run_or_poster(task: &Rc<Task>, address: &Address) -> Html {
    let placeholder = poster(task, &address_of(task, address));
    let props = PartProps::new(TaskRunProps { task: Rc::clone(task) });
    html! { <Lazy part={AppPart::TaskRun} {props} placeholder={Some(placeholder)} /> }
}

#[derive(Properties, PartialEq)]
pub struct TaskRunProps {
    pub task: Rc<Task>,
}

#[component]
pub fn TaskRun(TaskRunProps { task }: &TaskRunProps) -> Html {
    let address = address_of(task, &use_address());
    let Fetched { state: runs, retry } = use_opened_runs(Some(address.clone()), None);
    use_page(&task.card.title);
    // The last run stays until the next one is ready.
    let shown = use_mut_ref(|| None);
    let options = use_session_options();
    let visit = use_visit().number;
    if runs != FetchState::Loading {
        shown.replace(runs.ready().map(|runs| (runs, options, visit)));
    }
    let solution =
        html! { <p><a href={format!("#/{}?program=solution", task.id)}>{ texts::OPEN_SOLUTION }</a></p> };
    match (shown.borrow().clone(), runs) {
        (Some((runs, options, visit)), _) => {
            html! { <DerivedRun key={visit} runs={&runs} {options} /> }
        }
        (_, FetchState::Loading) => poster(task, &address),
        (_, failed) => {
            html! { <div class="session">{ heading(task, &address) }{ run_failure(&failed, &retry) }{ solution }</div> }
        }
    }
}

fn address_of(task: &Task, address: &Address) -> RunAddress {
    address.run_of(&task.id).expect("this page opens only with the parameter `program`")
}

fn poster(task: &Rc<Task>, address: &RunAddress) -> Html {
    // The poster of an incident shows its faulty program.
    let shown = if task.is_incident() { ProgramName::Starter } else { ProgramName::Solution };
    let fits = address.programs == [shown] || address.programs == [ProgramName::Solution];
    waiting_session(heading(task, address), html! { if fits { <RunPoster {task} /> } else { { loading() } } })
}

#[derive(Properties, PartialEq)]
struct DerivedRunProps {
    runs: Rc<OpenedRuns>,
    options: SessionOptions,
}

#[component]
fn DerivedRun(DerivedRunProps { runs, options }: &DerivedRunProps) -> Html {
    let OpenedRuns { task, address, scenarios, .. } = &**runs;
    let sessions = use_run_sessions(Some(Rc::clone(runs)), None, options.clone());
    let RunSessions { first: session, beside } = sessions.expect("the runs are open");
    let run = &runs.runs[0];
    let panel = html! {
        <><GuidePanel session={&session} /><OnPage>{ choices::choices(task, address, scenarios, &run.report) }</OnPage></>
    };
    html! {
            <SessionView key={Rc::as_ptr(&session).addr()} session={&session} {beside} route={run.source.route.clone()}
                heading={heading(task, address)} {panel} />
    }
}
