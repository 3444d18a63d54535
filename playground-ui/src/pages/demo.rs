//! The page of one demo, which is either in the course or in the address.
//!
//! An author's demo always reaches the page in the parameter `file`. A link has it there, a single file opens at such
//! an address, and `www/embed.js` builds one from the file that it fetches. So the page needs no permission to reach
//! another site. The demo's slug is a digest of its text.

pub use crate::components::lazy::DemoProps;

use super::demo_list::DemoListProps;
use super::frame::SlugProps;
use super::glossary::with_glossary;
use super::{AppPart, Lazy};
use crate::components::lazy::lazy;
use crate::components::{
    BesideRun, DemoOnPath, GuidePanel, Notice, NoticeLevel, SessionProps, SessionView, TextWithTerms,
    load_failure, player_header, third_party_tag,
};
use crate::hooks::{
    FetchState, Fetched, HEADING_ID, use_demo, use_new_session, use_page, use_session, use_view,
};
use crate::route::{Route, use_fragment};
use crate::services::use_services;
use crate::session::{LiveSession, SessionOptions};
use crate::strings::session::demos as texts;
use crate::strings::{authoring, common};
use crate::view::{
    PageView, fragment, go_to, is_framed, is_player, is_published_file, parameter, set_parameter,
};
use crate::{prerender, store};
use std::rc::Rc;
use tracks::demo::{Demo, DemoGame, DemoText};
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
    let link = parameter(&use_fragment(), "file").map(str::to_owned);
    let services = use_services();
    let recorded = use_memo((link, services.recording), |(link, recording)| {
        let demo = &recording.as_ref()?.demo;
        let text = read_text(link.as_deref()?).ok()?;
        (demo.card.slug == DemoText::slug(&text)).then(|| published(demo.clone()))
    });
    match (*recorded).clone() {
        Some(demo) => html! { <RecordedFilePage {demo} route={Route::SharedDemo} /> },
        None => html! { <Lazy part={AppPart::SharedDemo} /> },
    }
}

#[component]
fn RecordedFilePage(props: &DemoProps) -> Html {
    use_page(&props.demo.card.title);
    session_page(any_demo(props.clone()))
}

#[component]
pub fn SharedDemoPage() -> Html {
    let link = parameter(&use_fragment(), "file").map(str::to_owned);
    let file = use_memo(link, |link| read_link(link.as_deref().unwrap_or_default()));
    let view = use_view();
    use_page((*file).as_ref().map_or(texts::TITLE, |linked| &linked.demo.card.title));
    session_page(match (*file).clone() {
        Err(reason) => html! {
            <Notice level={NoticeLevel::Error} title={authoring::UNREADABLE} test_id="bad-demo"><p>{ reason }</p></Notice>
        },
        Ok(LinkedDemo { demo, text }) => {
            let onclick = move |_| go_to(&store::demos::add(&text));
            let footer = html! {
                if !is_player() && !view.is_embed() {
                    <p class="session-verdict">{ common::THIRD_PARTY_TITLE }{ " " }<button type="button" class="link" {onclick}>{ authoring::COPY }</button></p>
                }
            };
            any_demo(DemoProps { demo, route: Route::SharedDemo, footer })
        }
    })
}

pub fn game_part(demo: &Demo) -> Option<AppPart> {
    demo.card
        .game
        .as_ref()
        .map(|game| if matches!(game, DemoGame::Puzzle(_)) { AppPart::Puzzle } else { AppPart::Challenge })
}

fn any_demo(props: DemoProps) -> Html {
    let text =
        (!PageView::current().is_embed() && !props.demo.text.is_empty()).then(|| Rc::clone(&props.demo));
    html! {
        <>
            if let Some(part) = game_part(&props.demo) { { lazy(part, props) } } else if props.demo.run().is_some() { { lazy(AppPart::DirectedRun, props) } } else { <ClusterDemo ..props /> }
            if let Some(demo) = text { { lazy(AppPart::DemoText, DemoExplanationProps { demo }) } }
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
    let demo = Demo::from_text(&text).map_err(|error| error.to_string())?;
    let is_published = prerender::IS_ACTIVE || is_published_file();
    Ok(LinkedDemo { demo: if is_published { published(demo) } else { Rc::new(demo) }, text })
}

fn published(mut demo: Demo) -> Rc<Demo> {
    demo.card.is_published = true;
    Rc::new(demo)
}

pub fn demo_heading(Demo { card, .. }: &Demo) -> Html {
    // A small figure in an article has no title, and the article's own address says who has made it.
    let is_figure = PageView::current().figure_control().is_some() && (prerender::IS_ACTIVE || is_framed());
    html! { <h1 id={HEADING_ID} tabindex="-1"><span>{ &card.title }</span>{ third_party_tag(card.is_third_party && !card.is_published && !is_figure) }</h1> }
}

pub fn demo_view(session: &Rc<LiveSession>, beside: Option<BesideRun>, props: &DemoProps) -> Html {
    let DemoProps { demo, route, footer } = props.clone();
    html! {
        <>
            <SessionView key={Rc::as_ptr(session).addr()} {session} {beside} {route} view={PageView::current()}
                heading={demo_heading(&demo)} {footer} panel={html! { <GuidePanel {session} /> }} />
            <StepInAddress {session} />
        </>
    }
}

/// Lets Back and a reload open the same step. A link to a session has its own moment.
#[component]
pub fn StepInAddress(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, true);
    let route = Route::parse(&use_fragment());
    use_effect_with(session.state().open_step(), move |step| {
        let is_own_address = Route::parse(&fragment()) == route && SessionOptions::current().link.is_none();
        if let Some(index) = step.filter(|_| is_own_address) {
            let number = if index == 0 { String::new() } else { (index + 1).to_string() };
            // If this fails, a reload opens an earlier step.
            _ = set_parameter("step", &number);
        }
    });
    Html::default()
}

#[derive(Properties, PartialEq)]
pub struct DemoExplanationProps {
    demo: Rc<Demo>,
}

#[component]
pub fn DemoExplanation(DemoExplanationProps { demo }: &DemoExplanationProps) -> Html {
    let text = html! { <article class="prose demo-text" data-test="demo-text"><TextWithTerms markdown={demo.text.clone()} /></article> };
    // A copy of the site for one demo has no glossary.
    if is_player() { text } else { with_glossary(&format!("demo/{}", demo.card.slug), text) }
}

#[hook]
pub fn use_session_options() -> SessionOptions {
    SessionOptions::parse(&use_fragment())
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
