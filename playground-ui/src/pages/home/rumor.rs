//! Shows the handler of a demo beside its cluster, which loads when it comes into view.

use crate::address::{Link, Route};
use crate::components::{CodeBlock, LoopingScene, load_failure, render_code_spans};
use crate::content::{self, ContentError};
use crate::hooks::{FetchState, Fetched, use_load, use_was_seen};
use crate::recording::DemoRecording;
use crate::services::{AppServices, use_services};
use crate::session::{LiveSession, SessionOptions, StepMode};
use crate::strings::home::rumor as texts;
use crate::strings::session::demos;
use std::rc::Rc;
use yew::prelude::*;

pub const DEMO: &str = "rumor";
const PROGRAM: &str = include_str!("../../../../tracks/demos/messaging/rumor.py");

#[component]
pub fn RumorSection() -> Html {
    let node = use_node_ref();
    let was_seen = use_was_seen(&node);
    html! {
        <section>
            <h2>{ texts::TITLE }</h2>
            <p class="lead">{ render_code_spans(texts::LEAD) }{ " " }<Link to={Route::demo(DEMO)}>{ texts::EDIT }</Link></p>
            <div class="rumor">
                <CodeBlock text={handler()} python=true />
                <div ref={node} class="rumor-cluster" data-test="rumor">if was_seen { <RumorCluster /> }</div>
            </div>
        </section>
    }
}

fn handler() -> &'static str {
    let paragraph = PROGRAM.split("\n\n").find(|paragraph| paragraph.contains("@node.on"));
    paragraph.expect("the program has a handler").trim()
}

#[component]
fn RumorCluster() -> Html {
    let services = use_services();
    let Fetched { state: session, retry } = use_load(String::new(), move |_| open(services.clone()));
    match session {
        FetchState::Ready(session) => html! { <LoopingScene {session} label={texts::PICTURE} /> },
        FetchState::Failed(reason) => load_failure(demos::FAILED, &reason, &retry),
        FetchState::Loading | FetchState::NotFound => Html::default(),
    }
}

/// Without its recording, the demo loads Python.
async fn open(services: AppServices) -> Result<Rc<LiveSession>, ContentError> {
    let recording = DemoRecording::fetch(DEMO).await;
    let demo = match &recording {
        Some(recording) => Rc::new(recording.demo.clone()),
        None => content::demo(DEMO.to_owned()).await?,
    };
    let options =
        SessionOptions { step_mode: StepMode::Silent, shows_result: true, ..SessionOptions::default() };
    Ok(LiveSession::open(demo, &options, AppServices { recording, ..services }))
}
