//! A demo on the site, where it can be part of the path that the learner follows. There it begins to play at
//! once, and the page's menu takes the controls that its steps don't need.

use super::demo::DemoPage;
use super::frame::SlugProps;
use super::game_page::NextGame;
use super::itinerary::{along_path, breadcrumbs, enter_course, use_was_open};
use crate::components::dom::find_in_page;
use crate::components::{
    DemoOnPath, DemoSection, Header, InMenu, MenuGroup, StepMarksProps, markdown, with_menu,
};
use crate::hooks::{prefers_reduced_motion, save_win, use_course_progress};
use crate::route::{Destination, Route};
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepPhase};
use crate::store;
use crate::strings::session::guide as texts;
use crate::view::{PageView, window};
use gloo::events::EventListener;
use std::rc::Rc;
use tracks::Course;
use tracks::demo::DemoGame;
use yew::prelude::*;

#[component]
pub fn PathDemo(SlugProps { slug }: &SlugProps) -> Html {
    let id = format!("demo/{slug}");
    let progress = use_course_progress().state.ready();
    use_memo(progress.is_some(), |_| progress.as_deref().map(enter_course));
    let next = NextGame(progress.as_ref().and_then(|progress| next_game(&progress.course, slug)));
    let card =
        progress.as_ref().and_then(|progress| progress.course.demos.iter().find(|demo| demo.slug == *slug));
    let section = DemoSection(match card.and_then(|card| card.game.as_ref()) {
        Some(DemoGame::Puzzle(_) | DemoGame::Challenge(_)) => Route::Challenges,
        Some(DemoGame::FreePlay) => Route::Sandbox,
        None => Route::Demos,
    });
    let menu = use_node_ref();
    let marks = use_callback((), |props, ()| html! { <StepMarks ..props /> });
    let was_open = use_was_open(progress.as_deref(), &id);
    let itinerary = progress.and_then(|progress| along_path(&progress, &id, "", was_open));
    use_effect_with(itinerary.is_some().then(|| id.clone()), |id| {
        id.as_ref().inspect(|id| _ = store::write_text(store::LAST_TASK_KEY, id));
    });
    let context = itinerary.map(|itinerary| DemoOnPath {
        header: html! { <Header menu={menu.clone()}>{ breadcrumbs(&itinerary) }</Header> },
        marks,
        ending: html! { <DemoEnding {id} note={itinerary.notes.after} /> },
        next: itinerary.next,
    });
    let page = with_menu(context.as_ref().map(|_| &menu), html! { <DemoPage slug={slug.clone()} /> });
    html! {
        <ContextProvider<Option<DemoOnPath>> {context}>
            <ContextProvider<NextGame> context={next}>
                <ContextProvider<DemoSection> context={section}>{ page }</ContextProvider<DemoSection>>
            </ContextProvider<NextGame>>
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

/// A step with a question waits for the prediction, and a link to a session stays at its moment.
fn play_first_step(session: &LiveSession) {
    let card = session.state().step_card();
    let is_due = card.index == 0 && card.phase == StepPhase::Ready && card.question.is_empty();
    let is_plain_visit = PageView::current() == PageView::Site && SessionOptions::current().link.is_none();
    if is_due && is_plain_visit && !prefers_reduced_motion() {
        session.send(SessionCommand::Proceed);
    }
}

/// Returns the puzzle or the challenge after this one.
fn next_game(course: &Course, slug: &str) -> Option<Destination> {
    let mut later = course.demos.iter().skip_while(|demo| demo.slug != slug);
    let is_puzzle = later.next()?.is_puzzle();
    let next = later.find(|demo| if is_puzzle { demo.is_puzzle() } else { demo.is_challenge() })?;
    Some(Destination::new(&Route::demo(&next.slug), &next.title))
}

#[derive(Properties, PartialEq)]
struct DemoEndingProps {
    id: String,
    note: String,
}

/// A demo counts as passed once the learner has seen its ending.
#[component]
fn DemoEnding(DemoEndingProps { id, note }: &DemoEndingProps) -> Html {
    use_effect_with(id.clone(), |id| save_win(id));
    markdown::render(note)
}
