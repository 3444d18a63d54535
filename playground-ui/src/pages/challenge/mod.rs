//! A demo with the table `[challenge]`: the reader swaps modules, and runs the day until the design meets all goals.
//!
//! The worker plays a whole day at once, and the page then shows it at a slower pace. The demo's recording has the day of
//! the start, so that one needs no Python.

mod arena;
mod board;
mod clock;
mod game;
mod meters;
mod note;
mod presenting;
mod scene;
mod slot;
mod strip;

pub use game::play;
pub use presenting::{on_paper, solved_parameter};

use super::demo::{DemoProps, demo_heading, loading};
use super::game_page::{game_tools, use_recorded_services};
use crate::components::dom::reveal;
use crate::components::load_failure;
use crate::components::presenter::use_deck_edges;
use crate::hooks::{FetchState, Fetched, use_load, use_view, use_width};
use crate::route::{Route, use_fragment};
use crate::services::AppServices;
use crate::strings::session::demos;
use crate::styles;
use crate::view::PageView;
use arena::DayArena;
use board::ChallengeBoard;
use clock::use_day_clock;
use game::{ChallengeGame, use_game};
use note::{DayNote, TriedDesigns};
use std::rc::Rc;
use yew::prelude::*;

pub const STYLES: &str = "generated/challenge.css";
/// A narrower challenge has its tiers from top to bottom, as in `styles/challenge/narrow.css`.
const UPRIGHT_WIDTH_MAX: f64 = 599.0;

#[component]
pub fn ChallengePage(props: &DemoProps) -> Html {
    let fragment = use_fragment();
    let services = use_recorded_services(props);
    let Fetched { state: styles, retry } = use_load(String::new(), |_| {
        let download = styles::load(STYLES);
        async move { download.await.map(Rc::new) }
    });
    match (styles, services) {
        (FetchState::Ready(_), Some(services)) => html! {
            <ContextProvider<AppServices> context={(*services).clone()}>
                <ChallengeView key={&*fragment} ..props.clone() />
            </ContextProvider<AppServices>>
        },
        (FetchState::Failed(reason), _) => load_failure(demos::FAILED, &reason, &retry),
        _ => loading(),
    }
}

#[component]
fn ChallengeView(props: &DemoProps) -> Html {
    let game = use_game(&props.demo, &props.route);
    let view = use_view();
    let has_tools = view == PageView::Site && props.route != Route::MakeDemo;
    let head = html! {
        <header class="challenge-head">
            if props.route != Route::MakeDemo { { demo_heading(&props.demo) } }
            <p>{ &props.demo.card.summary }</p>
            if has_tools { { game_tools(&props.route, &props.demo.card.title, &game.parameter()) } }
        </header>
    };
    html! {
        <>
            <ChallengeDayView {game} {head} route={props.route.clone()} />
            if has_tools { { props.footer.clone() } }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct DayViewProps {
    game: ChallengeGame,
    head: Html,
    route: Route,
}

/// This renders in every frame of a day. The slots and the note are components of their own, so they don't.
#[component]
fn ChallengeDayView(DayViewProps { game, head, route }: &DayViewProps) -> Html {
    let root = use_node_ref();
    let clock = use_day_clock(game, &root);
    let is_projected = use_view() == PageView::Presenter;
    let is_upright = use_width(&root, UPRIGHT_WIDTH_MAX + 1.0) <= UPRIGHT_WIDTH_MAX;
    let edges = use_deck_edges();
    let is_over = clock.is_over();
    // A phone may be too low for the whole challenge.
    use_effect_with((root.clone(), is_over && is_upright), |(root, has_result)| {
        if *has_result {
            reveal(root, ".challenge-note");
        }
    });
    let content = html! {
        <div ref={root} class={classes!("challenge", is_projected.then_some("is-projected"))}
            data-test="challenge" data-phase={clock.phase.name()}>
            <div class="challenge-grid">
                { head.clone() }
                { meters::meters(game, &clock) }
                <div class="challenge-board" data-tiers={game.challenge.tiers.len().to_string()} data-slot-rows={board::slot_rows(&game.challenge).to_string()}>
                    <ChallengeBoard game={game.clone()} />
                    <DayArena scene={&game.scene} now={clock.shown_time(game)} tells_story={clock.tells_story()} {is_upright} {is_projected} />
                </div>
                { strip::day_bar(game, &clock) }
                <DayNote game={game.clone()} {is_over} />
                <TriedDesigns game={game.clone()} />
            </div>
        </div>
    };
    if is_projected { presenting::presented(game, &clock, &edges, route, content) } else { content }
}
