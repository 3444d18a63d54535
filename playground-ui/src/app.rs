//! The root component, which provides the shared services and the router.

use crate::address::{self, PageVisit, Route};
use crate::components::UnsavedWins;
use crate::hooks::{Theme, use_restart_after_removal, use_theme_root, use_unload_warning};
use crate::host::PageHost;
use crate::pages::task::BackgroundHunts;
use crate::pages::{
    AppPart, DemoPage, FileDemoPage, Home, Lazy, NotFound, NotFoundProps, PartProps, PathDemo, SlugProps,
    TaskOrRunPage, lazy,
};
use crate::services::AppServices;
use crate::supervisor::decoder::{DECODER_LOADER, DecoderLoader, ResponseDecoder, decode_response};
use crate::{browser, store, strings};
use gloo::events::EventListener;
use std::rc::Rc;
use yew::prelude::*;

pub fn start_site(loader: lazy::PartLoader) {
    lazy::LOADER.set(Some(loader));
    DECODER_LOADER.set(Some(|| Box::pin(async { Ok(decode_response as ResponseDecoder) })));
    start(site_page.into());
}

pub fn start_player(loader: lazy::PartLoader, decoder_loader: DecoderLoader) {
    DECODER_LOADER.set(Some(decoder_loader));
    lazy::LOADER.set(Some(loader));
    start(player_page.into());
}

fn start(page: Callback<Route, Html>) {
    yew::set_custom_panic_hook(Box::new(|panic| browser::show_crash(&panic.to_string())));
    begin_visit();
    store::carried::receive();
    let root = browser::document().and_then(|document| document.get_element_by_id("app"));
    yew::Renderer::<App>::with_root_and_props(root.expect("every page has this element"), AppProps { page })
        .render();
}

/// Returns the page that a new visitor sees at `fragment`.
#[cfg(not(target_arch = "wasm32"))]
pub fn render_page(
    fragment: &str,
    source: Rc<dyn crate::prerender::PageSource>,
) -> crate::prerender::RenderedPage {
    use crate::prerender::{RenderedPage, StandInOutput, finish, stand_in};
    lazy::LOADER.set(Some(|part| Box::pin(lazy::linked(part))));
    let StandInOutput { result: html, page } = stand_in(fragment, source, || {
        let renderer = yew::LocalServerRenderer::<App>::with_props(AppProps { page: site_page.into() });
        finish(renderer.hydratable(false).render())
    });
    RenderedPage { fragment: fragment.to_owned(), html, ..page }
}

/// Returns the text of a demo's recording for the site with this build ID, unless the demo must run live.
#[cfg(not(target_arch = "wasm32"))]
pub fn record_demo(
    demo: tracks::demo::Demo,
    build: &str,
    source: Rc<dyn crate::prerender::PageSource>,
) -> Option<String> {
    use crate::prerender::{finish, stand_in};
    let record = || {
        begin_visit();
        finish(crate::pages::recorder::record(demo, build, AppServices::start()))
    };
    stand_in("#/demo?view=embed", source, record).result
}

pub(crate) fn begin_visit() -> Rc<PageVisit> {
    let visit = PageVisit::begin();
    PageHost::of(&visit.address).enter();
    visit
}

#[derive(Properties, PartialEq)]
struct AppProps {
    page: Callback<Route, Html>,
}

#[component]
fn App(AppProps { page }: &AppProps) -> Html {
    let visit = use_state(begin_visit);
    use_memo(visit.setter(), |setter| {
        let setter = setter.clone();
        let follow = move |_: &Event| setter.set(begin_visit());
        browser::window().map(|window| EventListener::new(&window, "popstate", follow))
    });
    let services = use_memo((), |()| AppServices::start());
    let theme = use_theme_root();
    use_unload_warning();
    use_restart_after_removal();
    html! {
        <ContextProvider<AppServices> context={(*services).clone()}>
            <ContextProvider<Theme> context={theme}>
                <ContextProvider<Rc<PageVisit>> context={(*visit).clone()}>
                    { page.emit(visit.address.route.clone()) }
                </ContextProvider<Rc<PageVisit>>>
            </ContextProvider<Theme>>
        </ContextProvider<AppServices>>
    }
}

fn player_page(route: Route) -> Html {
    match route {
        Route::Demo { slug } => html! { <DemoPage key={slug.clone()} slug={slug.clone()} /> },
        Route::SharedDemo => html! { <FileDemoPage key="shared-demo" /> },
        _ if !PageHost::current().has_site => {
            let props = PartProps::new(yew::props!(NotFoundProps { message: strings::not_found::IN_PLAYER }));
            html! { <Lazy key="not-found" part={AppPart::NotFound} {props} /> }
        }
        // A frame that can't open a new tab follows links itself, and then needs the whole app.
        _ => {
            address::reload();
            Html::default()
        }
    }
}

fn site_page(route: Route) -> Html {
    html! { <BackgroundHunts>{ routed_page(route) }<UnsavedWins /></BackgroundHunts> }
}

fn routed_page(route: Route) -> Html {
    match route {
        _ if !PageHost::current().has_site => player_page(route),
        Route::SharedDemo => player_page(route),
        // An embed loads the files that its prerendered page has asked for, and doesn't need the course.
        Route::Demo { .. } if crate::prerender::IS_ACTIVE => player_page(route),
        Route::Demo { slug } => html! { <PathDemo key={slug.clone()} slug={slug.clone()} /> },
        Route::Home => html! { <Home key="home" /> },
        Route::Course => course(String::new()),
        Route::Path { slug } => course(slug),
        Route::Search => html! { <Lazy key="search" part={AppPart::Search} /> },
        Route::Projects => html! { <Lazy key="projects" part={AppPart::Projects} /> },
        Route::Demos => html! { <Lazy key="demos" part={AppPart::Demos} /> },
        Route::Puzzles => html! { <Lazy key="puzzles" part={AppPart::GameList} /> },
        Route::Challenges => html! { <Lazy key="challenges" part={AppPart::GameList} /> },
        Route::Sandbox => html! { <Lazy key="sandbox" part={AppPart::Sandbox} /> },
        Route::FinishedRun => html! { <Lazy key="finished-run" part={AppPart::FinishedRun} /> },
        Route::MakeDemo => html! { <Lazy key="make-demo" part={AppPart::DemoEditor} /> },
        Route::Teach => html! { <Lazy key="teach" part={AppPart::Teach} /> },
        Route::Lecture => html! { <Lazy key="lecture" part={AppPart::Lecture} /> },
        Route::Assign => html! { <Lazy key="assign" part={AppPart::Assign} /> },
        Route::Assignment => html! { <Lazy key="assignment" part={AppPart::Assignment} /> },
        Route::Grade => html! { <Lazy key="grade" part={AppPart::Grading} /> },
        Route::Manual => manual(String::new()),
        Route::Chapter { slug } => manual(slug),
        Route::Glossary => html! { <Lazy key="glossary" part={AppPart::Glossary} /> },
        Route::Linearizable => html! { <Lazy key="linearizable" part={AppPart::Linearizable} /> },
        Route::Track { track } => {
            let part = if tracks::is_lesson_track(&track) { AppPart::Track } else { AppPart::Cases };
            let props = PartProps::new(yew::props!(SlugProps { slug: track.clone() }));
            html! { <Lazy key={track} {part} {props} /> }
        }
        Route::Task { track, task } => {
            let key = format!("{track}/{task}");
            html! { <TaskOrRunPage {key} {track} {task} /> }
        }
        Route::NotFound => html! { <NotFound key="not-found" /> },
    }
}

fn course(slug: String) -> Html {
    let key = format!("course/{slug}");
    html! { <Lazy {key} part={AppPart::Course} props={PartProps::new(yew::props!(SlugProps { slug }))} /> }
}

fn manual(slug: String) -> Html {
    html! { <Lazy key="manual" part={AppPart::Manual} props={PartProps::new(yew::props!(SlugProps { slug }))} /> }
}
