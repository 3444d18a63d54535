//! The page of a ready cluster. Its buttons and its picture name certain nodes, so its form can't change the nodes.

use super::choice::SandboxChoice;
use super::fields::{note, rate_field, seed_field};
use super::verdict::LoadVerdictPanel;
use super::{setup, use_setup_form};
use crate::address::{Link, Route};
use crate::components::form::{FormValues, checkbox};
use crate::components::{SessionProps, SessionView, latency_fields, load_failure};
use crate::hooks::{FetchState, Fetched, use_demo, use_new_session, use_page, use_session};
use crate::pages::demo::{loading, may_play_at_once, session_heading, session_page, use_session_options};
use crate::pages::frame::SlugProps;
use crate::session::SessionCommand;
use crate::strings::session::{demos, ready as texts, sandbox};
use std::rc::Rc;
use tracks::demo::Demo;
use tracks::sandbox::ReadyCluster;
use worker_api::live::{LiveSetup, LoadSetup};
use yew::prelude::*;

#[component]
pub fn ReadySandbox(SlugProps { slug }: &SlugProps) -> Html {
    let Fetched { state: fetched, retry } = use_demo(slug);
    let demo = use_memo(fetched.ready(), |demo| {
        let demo = demo.as_ref()?;
        ReadyCluster::of(&demo.card.slug)?.build(demo).map(Rc::new)
    });
    match (&*demo, fetched) {
        (Some(demo), _) => html! { <ReadySession {demo} /> },
        (_, FetchState::NotFound | FetchState::Ready(_)) => html! { <SandboxChoice is_fallback=true /> },
        (_, FetchState::Failed(reason)) => session_page(load_failure(demos::FAILED, &reason, &retry)),
        (_, FetchState::Loading) => session_page(loading()),
    }
}

#[derive(Properties, PartialEq)]
struct ReadySessionProps {
    demo: Rc<Demo>,
}

#[component]
fn ReadySession(ReadySessionProps { demo }: &ReadySessionProps) -> Html {
    let options = use_session_options();
    let session = use_new_session(Some(Rc::clone(demo)), options).expect("there is a demo");
    use_page(&demo.card.title);
    use_effect_with(Rc::clone(&session), move |session| {
        if may_play_at_once() {
            session.send(SessionCommand::Start);
        }
    });
    let panel = html! { <ReadyForm session={&session} /> };
    session_page(html! {
        <SessionView key={Rc::as_ptr(&session).addr()} session={&session} route={Route::Sandbox}
            heading={session_heading(&demo.card.title)} {panel}
            footer={html! { <LoadVerdictPanel session={&session} workload={None::<Html>} /> }} />
    })
}

#[component]
fn ReadyForm(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, false);
    let current = session.state().setup().clone();
    let offered = session.demo.cluster().and_then(|setup| setup.load.clone());
    let card = &session.demo.card;
    let fields = Html::from_iter([
        html! { <p>{ &card.summary }<br /><Link to={Route::demo(&card.slug)}>{ texts::DEMO }</Link></p> },
        checkbox(texts::LOAD, current.load.is_some()),
        latency_fields(current.latency_ms),
        seed_field(current.seed),
        current.load.as_ref().map(rate_field).unwrap_or_default(),
        note(sandbox::NOTE),
    ]);
    use_setup_form(session, Some(fields), move |values| read(values, &current, offered.as_ref()?))
}

fn read(values: &FormValues, previous: &LiveSetup, offered: &LoadSetup) -> Option<LiveSetup> {
    // The form has no rate while the load is off.
    let rate = values.number(sandbox::RATE).unwrap_or(offered.rate);
    Some(LiveSetup {
        seed: values.number(sandbox::SEED)?,
        latency_ms: setup::latency(values, previous)?,
        load: values.text(texts::LOAD).map(|_| LoadSetup { rate, ..offered.clone() }),
        ..previous.clone()
    })
}
