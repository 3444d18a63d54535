//! The sandbox's first screen. Each choice is a link, so a reload keeps it and Back returns here.

use super::start::{self, SandboxStart};
use crate::address::{Link, Route};
use crate::components::form::{labelled, select_option};
use crate::components::{
    Header, ModuleButtons, ModuleDrop, Notice, NoticeLevel, PlainGroup, load_failure, render_code_spans,
};
use crate::hooks::{FetchState, Fetched, ProgramSlot, use_demo_list, use_page, use_storage_revision};
use crate::pages::demo::{loading, session_heading};
use crate::pages::demo_list::thumbnail;
use crate::pages::outdated::UnlessOutdated;
use crate::strings::session::{choice as texts, demos, sandbox};
use std::rc::Rc;
use tracks::demo::{DemoCard, DemoKind};
use tracks::sandbox::{READY_CLUSTERS, ReadyCluster};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SandboxChoiceProps {
    /// The address names a demo that doesn't exist.
    #[prop_or_default]
    pub is_fallback: bool,
}

#[component]
pub fn SandboxChoice(props: &SandboxChoiceProps) -> Html {
    use_page(sandbox::TITLE);
    use_storage_revision();
    let slot = ProgramSlot::of_demo(&start::with_module(""));
    let label = if slot.program() == slot.starter { texts::WRITE } else { texts::CONTINUE };
    let own = html! { <><p class="quiet">{ texts::OWN_DETAILS }{ " " }<ModuleButtons has_module=false /></p>{ link(label, &SandboxStart::OwnCode, true) }</> };
    let Fetched { state: fetched, retry } = use_demo_list();
    let demo_choice = match &fetched {
        FetchState::Ready(cards) => html! { <DemoChoice {cards} /> },
        FetchState::Failed(reason) => load_failure(demos::LIST_FAILED, reason, &retry),
        FetchState::Loading | FetchState::NotFound => loading(),
    };
    let on_change = |_| SandboxStart::OwnCode.address().open();
    html! {
        <ModuleDrop slot={slot.id.clone()} {on_change}>
            <Header />
            <main class="home is-wide" id="content">
                <PlainGroup>
                    <div class="page-head">{ session_heading(sandbox::TITLE) }<p class="lead">{ texts::LEAD }{ " " }
                        <a href="#/make">{ crate::strings::authoring::INVITATION }</a></p></div>
                    if props.is_fallback {
                        <UnlessOutdated><Notice level={NoticeLevel::Warning} title={demos::MISSING} test_id="missing" /></UnlessOutdated>
                    }
                    <ul class="sandbox-choices" data-test="sandbox-choice">
                        { fetched.ready().and_then(|cards| free_play(&cards)) }
                        { card(sandbox::OWN_CODE, texts::OWN_TEXT, own) }
                        { card(texts::DEMO_TITLE, texts::DEMO_TEXT, demo_choice) }
                    </ul>
                    { fetched.ready().and_then(|cards| ready_clusters(&cards)) }
                </PlainGroup>
            </main>
        </ModuleDrop>
    }
}

#[derive(Properties, PartialEq)]
struct DemoChoiceProps {
    cards: Rc<Vec<DemoCard>>,
}

#[component]
fn DemoChoice(DemoChoiceProps { cards }: &DemoChoiceProps) -> Html {
    let chosen = use_state(String::new);
    let cards = Vec::from_iter(cards.iter().filter(|card| card.has_code()));
    let Some(demo) = cards.iter().find(|card| card.slug == *chosen).or(cards.first()) else {
        return Html::default();
    };
    let options = cards.iter().map(|card| select_option(&card.slug, &card.title, card == demo));
    html! {
        <>
            { picker(texts::DEMO, options.collect(), chosen.setter(), &demo.summary) }
            { link(texts::OPEN_DEMO, &SandboxStart::DemoCode(demo.slug.clone()), false) }
        </>
    }
}

fn free_play(demos: &[DemoCard]) -> Option<Html> {
    let demo = demos.iter().find(|demo| demo.kind == DemoKind::FreePlay)?;
    let body = html! {
        <>
            <p class="quiet">{ texts::BUILD_DETAILS }</p>
            <Link to={Route::demo(&demo.slug)} classes="button">{ texts::BUILD }</Link>
        </>
    };
    Some(card(&demo.title, &demo.summary, body))
}

/// Returns `None` on an author's site that has none of their demos.
fn ready_clusters(demos: &[DemoCard]) -> Option<Html> {
    let card = |ready: &ReadyCluster| {
        let demo = demos.iter().find(|demo| demo.slug == ready.demo && !demo.is_third_party)?;
        let href = SandboxStart::Ready(demo.slug.clone()).address().to_string();
        Some(
            html! { <li><a class="demo-card" {href}>{ thumbnail(demo) }<h3>{ ready.name }</h3><p>{ ready.summary }</p></a></li> },
        )
    };
    let cards: Vec<Html> = READY_CLUSTERS.iter().filter_map(card).collect();
    (!cards.is_empty()).then(|| {
        html! {
            <section class="ready-clusters" data-test="ready-clusters">
                <h2>{ texts::READY_TITLE }</h2><p>{ texts::READY_TEXT }</p>
                <ul class="demo-cards">{ for cards }</ul>
            </section>
        }
    })
}

fn card(title: &str, text: &str, body: Html) -> Html {
    html! { <li><h2>{ title }</h2><p>{ text }</p>{ body }</li> }
}

fn picker(label: &str, options: Html, chosen: UseStateSetter<String>, description: &str) -> Html {
    let onchange = move |event: Event| chosen.set(event.target_unchecked_into::<HtmlSelectElement>().value());
    html! {
        <>
            { labelled(label, html! { <select class="field" {onchange}>{ options }</select> }) }
            <p class="quiet">{ render_code_spans(description) }</p>
        </>
    }
}

fn link(label: &str, start: &SandboxStart, is_primary: bool) -> Html {
    html! { <a class={classes!("button", is_primary.then_some("is-primary"))} href={start.address().to_string()}>{ label }</a> }
}
