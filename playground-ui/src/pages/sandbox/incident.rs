//! "Try it by hand": a live session with the program of an incident, beside its report.

use super::choice::SandboxChoice;
use super::project::demo_of;
use crate::address::Route;
use crate::components::{SessionView, load_failure, markdown};
use crate::hooks::{FetchState, Fetched, use_new_session, use_page, use_track};
use crate::pages::demo::{loading, session_heading, session_page, use_session_options};
use crate::pages::frame::SlugProps;
use crate::strings::{cases as texts, task};
use std::rc::Rc;
use tracks::demo::Demo;
use tracks::{INCIDENTS, Task, source};
use yew::prelude::*;

#[component]
pub fn IncidentSandbox(SlugProps { slug }: &SlugProps) -> Html {
    let Fetched { state: fetched, retry } = use_track(INCIDENTS);
    let track = fetched.ready();
    let options = use_session_options();
    let step = track.iter().flat_map(|track| &track.tasks).find(|task| task.card.slug == *slug);
    let demo = use_memo(step.map(|step| step.id.clone()), |_| demo(step?));
    let session = use_new_session((*demo).clone(), options);
    use_page(session.as_ref().map_or(texts::BY_HAND, |session| &session.demo.card.title));
    session_page(match (session.zip(step), &fetched) {
        (Some((session, step)), _) => html! {
            <SessionView key={Rc::as_ptr(&session).addr()} session={&session} route={Route::Sandbox}
                heading={session_heading(&session.demo.card.title)} panel={report(step)} />
        },
        (_, FetchState::Failed(reason)) => load_failure(task::FAILED, reason, &retry),
        (_, FetchState::Ready(_) | FetchState::NotFound) if demo.is_none() => {
            return html! { <SandboxChoice is_fallback=true /> };
        }
        _ => loading(),
    })
}

/// The lesson's introduction and its step are about the fault schedule, so they are left out.
fn report(step: &Task) -> Html {
    let report = step.lesson.split("\n## Step ").next().and_then(|text| text.splitn(3, "\n\n").last());
    html! {
        <div class="prose incident-report" tabindex="0">
            <a href={format!("#/{}", step.id)}>{ texts::BACK }</a>{ markdown::render(report.unwrap_or_default()) }
        </div>
    }
}

fn demo(step: &Task) -> Option<Rc<Demo>> {
    let mut demo = demo_of(step.case.as_ref()?.live.as_ref()?)?;
    let given = step.given.iter().map(|file| file.text.clone());
    demo.starter = given.reduce(|earlier, later| source::join(&earlier, &later))?;
    let mut setup = demo.cluster()?.with_program(&demo.starter, |_| true);
    // Without a module, the program counts as the original and not as an edit.
    setup.nodes.iter_mut().for_each(|node| node.module.clear());
    demo.start = tracks::demo::DemoStart::Cluster(setup);
    demo.slowdown = Some(20);
    demo.badges.clone_from(&step.badges);
    demo.cast.looks.clone_from(&step.looks);
    demo.card.slug.clone_from(&step.card.slug);
    demo.card.title.clone_from(&step.card.case.as_ref()?.title);
    texts::SESSION.clone_into(&mut demo.card.summary);
    Some(Rc::new(demo))
}
