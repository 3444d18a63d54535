//! The page of one demo.

use super::DemoList;
use crate::components::{GuidePanel, Header, SessionView, load_failure};
use crate::hooks::{FetchState, HEADING_ID, use_demo, use_new_session, use_page, use_view};
use crate::route::Route;
use crate::session::SessionOptions;
use crate::strings::session::demos as texts;
use std::rc::Rc;
use yew::prelude::*;
use yew_router::prelude::use_location;

#[derive(Properties, PartialEq)]
pub struct DemoPageProps {
    pub slug: String,
}

#[component]
pub fn DemoPage(DemoPageProps { slug }: &DemoPageProps) -> Html {
    let (demo, retry) = use_demo(slug);
    let (options, view) = (use_session_options(), use_view());
    let session = use_new_session(demo.ready(), options);
    use_page(session.as_ref().map_or(texts::TITLE, |session| &session.demo.card.title));
    session_page(match (session, demo) {
        (Some(session), _) => html! {
            <SessionView key={Rc::as_ptr(&session).addr()} session={&session} route={Route::demo(slug)} {view}
                heading={session_heading(&session.demo.card.title)} panel={html! { <GuidePanel session={&session} /> }} />
        },
        (_, FetchState::NotFound) => return html! { <DemoList is_fallback=true /> },
        (_, FetchState::Failed(reason)) => load_failure(texts::FAILED, &reason, &retry),
        _ => loading(),
    })
}

#[hook]
pub fn use_session_options() -> SessionOptions {
    use_location().map(|location| SessionOptions::parse(location.query_str())).unwrap_or_default()
}

pub fn session_page(content: Html) -> Html {
    html! { <><Header /><main class="session-page" id="content">{ content }</main></> }
}

pub fn session_heading(title: &str) -> Html {
    html! { <h1 id={HEADING_ID} tabindex="-1">{ title }</h1> }
}

pub fn loading() -> Html {
    html! { <p class="quiet session-busy" role="status">{ texts::LOADING }</p> }
}
