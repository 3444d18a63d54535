//! "Break it by hand": the sandbox with the program and the cluster of a project.

use super::Sandbox;
use super::choice::SandboxChoice;
use super::setup::with_workload;
use super::start::SandboxStart;
use super::start::{DEFAULT_MODULE, with_module, with_setup};
use crate::address::{Link, Parameter, Route};
use crate::components::{Notice, NoticeLevel, load_failure};
use crate::hooks::{FetchState, Fetched, ProgramSlot, use_track};
use crate::pages::demo::{loading, session_heading, session_page, use_session_options};
use crate::pages::frame::SlugProps;
use crate::strings::project::session as texts;
use crate::strings::task;
use links::{EncodedSession, SessionLink};
use std::rc::Rc;
use trace::Value;
use tracks::demo::{Demo, DemoAction, DemoButton, Selector};
use tracks::{PROJECTS, ProjectSession, Task};
use worker_api::live::{LiveRun, LiveSetup, Place, ProcessSetup, SessionRecord};
use yew::prelude::*;

#[component]
pub fn ProjectSandbox(SlugProps { slug }: &SlugProps) -> Html {
    let Fetched { state: fetched, retry } = use_track(PROJECTS);
    let is_shared = use_session_options().link.is_some();
    let track = fetched.ready();
    let project = track.iter().flat_map(|track| &track.tasks).find(|task| task.card.slug == *slug);
    // The saved program is read once, because another one would open a new session.
    let demo =
        use_memo((project.map(|project| project.id.clone()), is_shared), |_| demo(project?, is_shared));
    let link = |classes: &'static str, label: &str| {
        html! { <Link to={Route::task(PROJECTS, slug)} {classes}>{ label }</Link> }
    };
    match (&*demo, project, &fetched) {
        (Some(demo), ..) => {
            let back = link("", if is_shared { texts::OPEN } else { texts::BACK });
            html! { <Sandbox {demo} project_note={html! { <p class="project-note">{ &demo.card.summary }{ " " }{ back }</p> }} /> }
        }
        (_, Some(project), _) => session_page(html! {
            <>
                { session_heading(&project.card.title) }
                <Notice level={NoticeLevel::Info} title={texts::NO_PROGRAM} test_id="no-program">
                    <p>{ link("button", texts::OPEN) }</p>
                </Notice>
            </>
        }),
        (.., FetchState::Loading) => session_page(loading()),
        // A link has everything that it needs to run.
        _ if is_shared => html! { <Sandbox demo={Rc::new(with_module(DEFAULT_MODULE))} /> },
        (.., FetchState::Failed(reason)) => session_page(load_failure(task::FAILED, reason, &retry)),
        _ => html! { <SandboxChoice is_fallback=true /> },
    }
}

/// The learner's edits go to the project's program. A shared session brings someone else's program, so its edits go to
/// the sandbox's.
fn demo(project: &Task, is_shared: bool) -> Option<Rc<Demo>> {
    let live = &project.project.as_ref()?.live;
    let mut demo = demo_of(live)?;
    demo.card.title.clone_from(&project.card.title);
    demo.card.summary = if is_shared { texts::SHARED_SUMMARY } else { texts::SUMMARY }.to_owned();
    demo.cast.looks.clone_from(&project.looks);
    demo.starter.clear();
    if !is_shared {
        let program =
            Some(ProgramSlot::new(&project.id, "").program()).filter(|text| !text.trim().is_empty())?;
        demo.set_program(&program, |_| true);
        demo.card.slug.clone_from(&project.id);
    }
    Some(Rc::new(demo))
}

/// Returns the address of a session that brings this program along, unless the program is too long for a link.
pub fn project_link(project: &Task, program: &str) -> Option<String> {
    let cluster = setup(project.cluster()?).with_program(program, |_| true);
    let run = LiveRun::new(SessionRecord::new(cluster));
    let Ok(EncodedSession { text: link, omits_program: false }) =
        SessionLink::new(&run, Place::default()).encode()
    else {
        return None;
    };
    Some(SandboxStart::Project(project.card.slug.clone()).address().with(Parameter::Session, &link).url())
}

pub fn demo_of(live: &ProjectSession) -> Option<Demo> {
    Some(Demo { buttons: buttons(live)?, ..with_setup(setup(live)) })
}

fn setup(live: &ProjectSession) -> LiveSetup {
    let services = live.services.iter().map(|name| ProcessSetup::new(name, name)).collect();
    let setup = LiveSetup { services, ..LiveSetup::new(DEFAULT_MODULE, live.nodes as usize) };
    with_workload(&setup, live.workload.as_deref().unwrap_or_default())
}

fn buttons(live: &ProjectSession) -> Option<Vec<DemoButton>> {
    let select = |text: &str| Selector::try_from(text.to_owned()).ok();
    let button = |label: &str, actions| DemoButton { label: label.to_owned(), actions };
    let first = live.target.clone().or_else(|| select("running, first 1"))?;
    let all = select("all")?;
    let request = |body: &String| {
        let action = DemoAction::Request { to: first.clone(), from: None, body: body.clone() };
        Some(button(&texts::send(&request_name(body, &live.requests)?), vec![action]))
    };
    let repair = vec![DemoAction::Heal, DemoAction::Restart(all.clone()), DemoAction::Resume(all)];
    let is_leader = live.target == select("role = leader, first 1");
    let faults = [
        button(
            if is_leader { texts::CRASH_LEADER } else { texts::CRASH },
            vec![DemoAction::Crash(first.clone())],
        ),
        button(texts::PAUSE, vec![DemoAction::Pause(first.clone())]),
        button(texts::SPLIT, vec![DemoAction::Split(select(&format!("first {}", live.nodes / 2))?)]),
        button(texts::REPAIR, repair),
    ];
    Some(live.requests.iter().filter_map(request).chain(faults).collect())
}

/// Returns the type of a request, and the fields in which it differs from others of that type.
fn request_name(body: &str, all: &[String]) -> Option<String> {
    let Value::Map(fields) = Value::from_json(body).ok()? else { return None };
    let (_, kind) = fields.iter().find(|(name, _)| name == "type")?;
    let similar: Vec<_> = all
        .iter()
        .filter_map(|other| Value::from_json(other).ok())
        .filter(|other| other.get("type") == Some(kind))
        .collect();
    let own =
        fields.iter().filter(|(name, value)| similar.iter().any(|other| other.get(name) != Some(value)));
    let details: String =
        own.filter_map(|(name, value)| Some(format!(" {name} {}", value.as_text()?))).collect();
    Some(kind.as_text()?.to_owned() + &details)
}
