//! The page of one demo, which is either in the course or in the address.
//!
//! An author's demo always reaches the page in the parameter `file`. A link has it there, a single file opens at such
//! an address, and `www/embed.js` builds one from the file that it fetches. So the page needs no permission to reach
//! another site. The demo's slug is a digest of its text.

pub use crate::components::lazy::DemoProps;

use super::demo_list::DemoListProps;
use super::frame::SlugProps;
use super::glossary::with_glossary;
use super::kinds::files_of;
use super::{AppPart, Lazy, PartProps};
use crate::address::{Parameter, Route, use_address, use_visit};
use crate::components::frame::{OnPage, OnSite};
use crate::components::lazy::lazy;
use crate::components::{
    BesideRun, DemoOnPath, GuidePanel, Notice, NoticeLevel, SessionView, TextWithTerms, load_failure,
    player_header, third_party_tag,
};
use crate::content::ContentError;
use crate::hooks::{
    FetchState, Fetched, HEADING_ID, prefers_reduced_motion, use_demo, use_load, use_new_session, use_page,
};
use crate::host::{HostChrome, PageHost};
use crate::recording::DemoRecording;
use crate::services::use_services;
use crate::session::{LiveSession, SessionOptions};
use crate::store;
use crate::strings::session::demos as texts;
use crate::strings::{authoring, common};
use std::rc::Rc;
use tracks::demo::{Demo, DemoText};
use yew::prelude::*;

#[component]
pub fn DemoPage(SlugProps { slug }: &SlugProps) -> Html {
    let Fetched { state: demo, retry } = use_demo(slug);
    use_page(demo.ready().as_ref().map_or(texts::TITLE, |demo| &demo.card.title));
    let header = use_context::<Option<DemoOnPath>>().flatten().map(|path| path.header);
    let content = match demo {
        FetchState::Ready(demo) => any_demo(yew::props!(DemoProps { demo, route: Route::demo(slug) })),
        FetchState::NotFound => {
            return lazy(AppPart::DemoList, yew::props!(DemoListProps { is_fallback: true }));
        }
        FetchState::Failed(reason) => load_failure(texts::FAILED, &reason, &retry),
        FetchState::Loading => loading(),
    };
    page_under(header, content)
}

/// Shows the demo in the address. A recording of that file saves the download of the parser of TOML, and only the site's
/// owner can have published it.
#[component]
pub fn FileDemoPage() -> Html {
    let link = use_address().get(Parameter::File).unwrap_or_default().to_owned();
    let loaded = use_services().recording;
    let recorded = use_load(link, move |link| {
        let loaded = loaded.clone();
        async move {
            let bytes = links::decode_bytes(&link).or(Err(ContentError::NotFound))?;
            let slug = DemoText::slug(&DemoText::decode(&bytes).or(Err(ContentError::NotFound))?);
            let folder = links::file_slug(&bytes);
            let may_fetch = PageHost::current().may_have_recorded(&folder);
            let recording = if may_fetch { DemoRecording::fetch(&folder).await } else { loaded };
            // Anybody can make another file with the name of that folder, but not with the same slug.
            let recording = recording.filter(|recording| recording.demo.card.slug == slug);
            Ok(Rc::new(recording.ok_or(ContentError::NotFound)?.demo.clone()))
        }
    });
    match recorded.state {
        FetchState::Ready(demo) => html! { <RecordedFilePage {demo} route={Route::SharedDemo} /> },
        FetchState::Loading => session_page(loading()),
        FetchState::NotFound | FetchState::Failed(_) => html! { <Lazy part={AppPart::SharedDemo} /> },
    }
}

#[component]
fn RecordedFilePage(props: &DemoProps) -> Html {
    use_page(&props.demo.card.title);
    session_page(any_demo(props.clone()))
}

#[component]
pub fn SharedDemoPage() -> Html {
    let link = use_address().get(Parameter::File).map(str::to_owned);
    let file = use_memo(link, |link| read_link(link.as_deref().unwrap_or_default()));
    use_page((*file).as_ref().map_or(texts::TITLE, |linked| &linked.demo.card.title));
    session_page(match (*file).clone() {
        Err(reason) => html! {
            <Notice level={NoticeLevel::Error} title={authoring::UNREADABLE} test_id="bad-demo"><p>{ reason }</p></Notice>
        },
        Ok(LinkedDemo { demo, text }) => {
            let onclick = move |_| store::demos::add(&text).open();
            let footer = html! {
                <OnPage>
                    <OnSite><p class="session-verdict">{ common::THIRD_PARTY_TITLE }{ " " }<button type="button" class="link" {onclick}>{ authoring::COPY }</button></p></OnSite>
                </OnPage>
            };
            any_demo(DemoProps { demo, route: Route::SharedDemo, footer })
        }
    })
}

fn any_demo(props: DemoProps) -> Html {
    html! { <AnyDemo ..props /> }
}

/// Each visit opens the demo anew, so a link and Back always show the place that their address names.
#[component]
fn AnyDemo(props: &DemoProps) -> Html {
    let visit = use_visit().number;
    let demo = Rc::clone(&props.demo);
    let content = match files_of(&demo.card.kind).part {
        Some(part) => html! { <Lazy key={visit} {part} props={PartProps::new(props.clone())} /> },
        None => html! { <ClusterDemo key={visit} ..props.clone() /> },
    };
    html! {
        <>
            { content }
            if !demo.text.is_empty() { <OnPage>{ lazy(AppPart::DemoText, DemoExplanationProps { demo }) }</OnPage> }
        </>
    }
}

#[component]
fn ClusterDemo(props: &DemoProps) -> Html {
    let options = use_session_options();
    let session = use_new_session(Some(Rc::clone(&props.demo)), options);
    demo_view(&session.expect("there is a demo"), None, props)
}

fn read_text(link: &str) -> Result<String, String> {
    let bytes = links::decode_bytes(link).map_err(|error| error.to_string())?;
    DemoText::decode(&bytes).map_err(|error| error.to_string())
}

#[derive(Clone)]
struct LinkedDemo {
    demo: Rc<Demo>,
    text: String,
}

fn read_link(link: &str) -> Result<LinkedDemo, String> {
    let text = read_text(link)?;
    let mut demo = Demo::from_text(&text).map_err(|error| error.to_string())?;
    demo.card.is_linked = !PageHost::current().vouches_for_file();
    Ok(LinkedDemo { demo: Rc::new(demo), text })
}

/// The page of the demo editor has a heading of its own.
pub fn demo_heading(Demo { card, .. }: &Demo) -> Html {
    html! {
        if PageHost::current().chrome != HostChrome::Editor {
            <h1 id={HEADING_ID} tabindex="-1"><span>{ &card.title }</span>{ third_party_tag(card.is_linked) }</h1>
        }
    }
}

pub fn demo_view(session: &Rc<LiveSession>, beside: Option<BesideRun>, props: &DemoProps) -> Html {
    let DemoProps { demo, route, footer } = props.clone();
    html! {
        <SessionView key={Rc::as_ptr(session).addr()} {session} {beside} {route} heading={demo_heading(&demo)} {footer}
            panel={html! { <GuidePanel {session} /> }} />
    }
}

#[derive(Properties, PartialEq)]
pub struct DemoExplanationProps {
    demo: Rc<Demo>,
}

#[component]
pub fn DemoExplanation(DemoExplanationProps { demo }: &DemoExplanationProps) -> Html {
    let text = html! { <article class="prose demo-text" data-test="demo-text"><TextWithTerms markdown={demo.text.clone()} /></article> };
    // A copy of the site for one demo has no glossary.
    if !PageHost::current().has_site {
        text
    } else {
        with_glossary(&format!("demo/{}", demo.card.slug), text)
    }
}

#[hook]
pub fn use_session_options() -> SessionOptions {
    SessionOptions::of(&use_address())
}

/// A link opens at its own moment, and an embed or a slide waits for its reader.
pub fn may_play_at_once() -> bool {
    PageHost::current().chrome == HostChrome::Site
        && SessionOptions::current().link.is_none()
        && !prefers_reduced_motion()
}

pub fn session_page(content: Html) -> Html {
    page_under(None, content)
}

/// A page of a path has a header of its own, whose menu takes the rare controls.
pub fn page_under(path_header: Option<Html>, content: Html) -> Html {
    let class = if path_header.is_some() { "session-page on-path" } else { "session-page" };
    let header = path_header.unwrap_or_else(|| player_header(None));
    html! { <>{ header }<main {class} id="content">{ content }</main></> }
}

pub fn session_heading(title: &str) -> Html {
    html! { <h1 id={HEADING_ID} tabindex="-1">{ title }</h1> }
}

pub fn loading() -> Html {
    html! { <p class="quiet session-busy" role="status">{ texts::LOADING }</p> }
}
