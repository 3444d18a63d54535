//! The page on which an author writes a demo, with the result running beside it.

mod changes;
mod editors;
mod origin;
mod proving;
mod publishing;
mod sentences;
mod state;
mod step_buttons;

use super::demo::{DemoProps, session_heading, session_page};
use super::frame::when_loaded;
use super::kinds::files_of;
use super::task_run::RunSessions;
use super::{DemoList, Lazy, PartProps};
use crate::address::{Parameter, Route, use_address};
use crate::components::{GuidePanel, SessionView};
use crate::hooks::{FetchState, ProgramSlot, use_demo, use_page};
use crate::store::{self, Draft};
use crate::strings::authoring as texts;
use editors::DemoEditors;
use origin::{EXAMPLE, OriginMenu, original};
use publishing::PublishMenu;
use state::{DraftPreview, PreviewedDraft, use_demo_draft};
use std::rc::Rc;
use tracks::demo::NEW_DEMO;
use yew::prelude::*;

#[component]
pub fn MakeDemoPage() -> Html {
    let origin = use_address().get(Parameter::From).map(str::to_owned);
    let origin = origin.unwrap_or_else(|| EXAMPLE.to_owned());
    // Opening the same file again changes the draft, but not the address.
    let opened = use_state(|| 0);
    let key = format!("{origin} {}", *opened);
    let on_open = Callback::from(move |()| opened.set(*opened + 1));
    use_page(texts::TITLE);
    if original(&origin) == EXAMPLE || Draft::load(&store::demos::draft_id(&origin)).is_some() {
        session_page(html! { <DemoMaker {key} {origin} {on_open} starter={NEW_DEMO} /> })
    } else {
        html! { <DemoCopy {key} {origin} {on_open} /> }
    }
}

#[derive(Properties, PartialEq, Clone)]
struct DemoMakerProps {
    origin: String,
    on_open: Callback<()>,
    /// The text of the file, unless there is a draft.
    #[prop_or_default]
    starter: AttrValue,
}

#[component]
fn DemoCopy(props: &DemoMakerProps) -> Html {
    let demo = use_demo(original(&props.origin));
    if demo.state == FetchState::NotFound {
        return html! { <DemoList is_fallback=true /> };
    }
    session_page(when_loaded(&demo, |demo| html! { <DemoMaker starter={demo.to_text()} ..props.clone() /> }))
}

#[component]
fn DemoMaker(DemoMakerProps { origin, on_open, starter }: &DemoMakerProps) -> Html {
    let slot = ProgramSlot::new(&store::demos::draft_id(origin), starter);
    let PreviewedDraft { draft, preview: DraftPreview { sessions, notice } } = use_demo_draft(&slot);
    let session = sessions.as_ref().map(|sessions| Rc::clone(&sessions.first));
    let game = draft.demo.as_ref().filter(|demo| demo.card.is_game()).and_then(|demo| {
        let part = files_of(&demo.card.kind).part?;
        let props = PartProps::new(yew::props!(DemoProps { demo: Rc::clone(demo), route: Route::MakeDemo }));
        Some(html! { <Lazy key={Rc::as_ptr(demo).addr()} {part} {props} /> })
    });
    let preview = sessions.as_ref().map(|RunSessions { first: session, beside }| {
        html! {
            <SessionView key={Rc::as_ptr(session).addr()} {session} beside={beside.clone()} route={Route::MakeDemo}
                heading={html! { <h2>{ &session.demo.card.title }</h2> }} panel={html! { <GuidePanel {session} /> }} />
        }
    });
    html! {
        <div class="maker" data-test="maker" data-current={draft.is_current().to_string()}>
            <div class="maker-bar">
                { session_heading(texts::TITLE) }
                <OriginMenu {on_open} />
                <PublishMenu text={draft.file.clone()} session={session.clone()} />
            </div>
            <DemoEditors {slot} {draft} {session} />
            <div class="maker-preview" data-empty={texts::NO_PREVIEW}>{ game.or(preview).unwrap_or(notice) }</div>
        </div>
    }
}
