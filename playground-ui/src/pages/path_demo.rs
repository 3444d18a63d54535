//! A demo on the site, where it can be part of the road that its address names. There it begins to play at
//! once, and the page's menu takes the controls that its steps don't need.

use super::demo::{DemoPage, may_play_at_once};
use super::frame::SlugProps;
use super::itinerary::{along_path, breadcrumbs, roads_after, use_road_stop};
use super::kinds::section_of;
use crate::address::{Destination, Route};
use crate::browser::window;
use crate::components::dom::find_in_page;
use crate::components::frame::DemoOnward;
use crate::components::{
    DemoOnPath, DemoSection, Header, InMenu, MenuGroup, StepMarksProps, markdown, use_page_menu, with_menu,
};
use crate::hooks::use_course_progress;
use crate::session::{LiveSession, SessionCommand, StepPhase};
use crate::strings::session::guide as texts;
use crate::strings::{challenge, puzzle, task::NEXT};
use gloo::events::EventListener;
use std::mem::discriminant;
use std::rc::Rc;
use tracks::Course;
use yew::prelude::*;

#[component]
pub fn PathDemo(SlugProps { slug }: &SlugProps) -> Html {
    let id = format!("demo/{slug}");
    let progress = use_course_progress().state.ready();
    let progress = progress.as_deref();
    let card = progress.and_then(|progress| progress.course.demos.iter().find(|demo| demo.slug == *slug));
    let section = DemoSection(card.map_or(Route::Demos, |card| section_of(&card.kind)));
    let menu = use_page_menu();
    let marks = use_callback((), |props, ()| html! { <StepMarks ..props /> });
    let stop = use_road_stop(progress, &id);
    let itinerary = progress.zip(stop).map(|(progress, stop)| along_path(progress, &stop, ""));
    let context = itinerary.as_ref().map(|itinerary| DemoOnPath {
        header: html! { <Header menu={menu.clone()}>{ breadcrumbs(itinerary) }</Header> },
        marks,
    });
    let onward = match (itinerary, progress) {
        (Some(itinerary), _) => DemoOnward {
            next: itinerary.next.map(|next| Destination::new(next.to, &format!("{NEXT}: {}", next.title))),
            note: markdown::render(&itinerary.notes.after),
            roads: Vec::new(),
        },
        (None, Some(progress)) => DemoOnward {
            next: next_game(&progress.course, slug),
            roads: roads_after(progress, &id),
            ..DemoOnward::default()
        },
        (None, None) => DemoOnward::default(),
    };
    let page =
        with_menu(menu.as_ref().filter(|_| context.is_some()), html! { <DemoPage slug={slug.clone()} /> });
    html! {
        <ContextProvider<Option<DemoOnPath>> {context}>
            <ContextProvider<DemoOnward> context={onward}>
                <ContextProvider<DemoSection> context={section}>{ page }</ContextProvider<DemoSection>>
            </ContextProvider<DemoOnward>>
        </ContextProvider<Option<DemoOnPath>>>
    }
}

/// Shows how far the steps have come. The buttons that jump to a step are in the menu.
#[component]
fn StepMarks(StepMarksProps { session, open }: &StepMarksProps) -> Html {
    use_first_step(session);
    let total = session.demo.steps.len();
    let mark = |index: usize| html! { <span class={(index <= *open).then_some("is-reached")} /> };
    let jump = |index: usize| {
        let session = Rc::clone(session);
        html! {
            <button type="button" aria-label={texts::step(index, total)} aria-pressed={(index == *open).to_string()}
                onclick={move |_| session.send(SessionCommand::GoToStep(index))}>{ index + 1 }</button>
        }
    };
    html! {
        <>
            { for (0..total).map(mark) }
            <InMenu group={MenuGroup::Task}>
                <div class="step-switch">{ texts::GO_TO }<div class="switch">{ for (0..total).map(jump) }</div></div>
            </InMenu>
        </>
    }
}

/// Plays the first step as soon as the learner can see it. Behind a still, its beginning would be lost.
#[hook]
fn use_first_step(session: &Rc<LiveSession>) {
    use_effect_with(Rc::clone(session), |session| {
        let session = Rc::clone(session);
        let mut listener = None;
        if find_in_page("#still").is_some() {
            listener = window().map(|window| {
                EventListener::new(&window, "netsplit-handed-over", move |_| play_first_step(&session))
            });
        } else {
            play_first_step(&session);
        }
        move || drop(listener)
    });
}

/// A step with a question waits for the prediction.
fn play_first_step(session: &LiveSession) {
    let card = session.state().step_card();
    let is_due = card.index == 0 && card.phase == StepPhase::Ready && card.question.is_empty();
    if is_due && may_play_at_once() {
        session.send(SessionCommand::Proceed);
    }
}

/// Returns the puzzle or the challenge after this one.
fn next_game(course: &Course, slug: &str) -> Option<Destination> {
    let mut later = course.demos.iter().skip_while(|demo| demo.slug != slug);
    let own = later.next().filter(|demo| demo.is_puzzle() || demo.is_challenge())?;
    let next = later.find(|demo| discriminant(&demo.kind) == discriminant(&own.kind))?;
    let label = if next.is_puzzle() { puzzle::next(&next.title) } else { challenge::NEXT.to_owned() };
    Some(Destination::new(Route::demo(&next.slug), &label))
}
