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
mod scene;
mod script;
mod slot;
mod strip;

pub use game::{ChallengeGame, play};
pub use script::{at_end, on_paper};

use super::demo::{DemoProps, demo_heading};
use super::game_page::{FramedGame, use_game, use_loaded_game};
use crate::components::dom::reveal;
use crate::components::frame::{follow_key, game_tools};
use crate::components::presenter::Presenter;
use crate::hooks::{use_frames, use_is_on_screen, use_width};
use crate::play::{PlayFrame, WinCredit};
use crate::services::AppServices;
use crate::strings::challenge as texts;
use arena::DayArena;
use board::ChallengeBoard;
use clock::ClockPhase;
use note::{DayNote, TriedDesigns};
use std::rc::Rc;
use yew::prelude::*;

pub const STYLES: &str = "generated/challenge.css";
/// A narrower challenge has its tiers from top to bottom, as in `styles/challenge/narrow.css`.
const UPRIGHT_WIDTH_MAX: f64 = 599.0;

#[component]
pub fn ChallengePage(props: &DemoProps) -> Html {
    use_loaded_game(props, html! { <ChallengeView ..props.clone() /> })
}

#[component]
fn ChallengeView(props: &DemoProps) -> Html {
    let FramedGame { game, frame } = use_game(props, ChallengeGame::open);
    use_warm_up(&game);
    let tools = game_tools(&frame);
    let footer = tools.is_some().then(|| props.footer.clone());
    let head = html! {
        <header class="challenge-head">{ demo_heading(&props.demo) }<p>{ &props.demo.card.summary }</p>{ tools }</header>
    };
    let is_projected = frame.is_presenting();
    let day =
        html! { <ChallengeDayView {game} {head} frame={&frame} credit={frame.credit()} {is_projected} /> };
    html! {
        if is_projected { <Presenter next={frame.next_label()} {frame} keys={&texts::KEYS[..]}>{ day }</Presenter> } else { { day }{ footer } }
    }
}

/// Loads Python while the recorded day plays. A simulator's first run is slow, so it plays one.
#[hook]
fn use_warm_up(game: &ChallengeGame) {
    let game = game.clone();
    use_effect_with(game.needs_python, move |needs_python| {
        let start = game.challenge.start_setting();
        let services = game.services();
        let asks_itself = game.round > 0 && (game.setting != start || services.recording.is_none());
        if *needs_python && !asks_itself {
            let live = AppServices { recording: None, ..services };
            // If this fails, the first swap says why.
            wasm_bindgen_futures::spawn_local(async move { _ = play(&game.challenge, &start, &live).await });
        }
    });
}

#[derive(Properties, PartialEq)]
struct DayViewProps {
    game: ChallengeGame,
    head: Html,
    frame: Rc<PlayFrame>,
    credit: WinCredit,
    is_projected: bool,
}

/// This renders in every frame of a day. The slots and the note are components of their own, so they don't.
#[component]
fn ChallengeDayView(props: &DayViewProps) -> Html {
    let DayViewProps { ref game, ref head, credit, is_projected, .. } = *props;
    let root = use_node_ref();
    let phase = game.phase.get();
    let update = use_force_update();
    let on_frame = game.callback(move |game, elapsed_ms| {
        game.tick(elapsed_ms);
        update.force_update();
    });
    let is_on_screen = use_is_on_screen(&root);
    use_frames(matches!(phase, ClockPhase::Playing(_)) && is_on_screen, on_frame);
    let is_upright = use_width(&root, UPRIGHT_WIDTH_MAX + 1.0) <= UPRIGHT_WIDTH_MAX;
    let is_over = phase.is_over();
    let frame = Rc::clone(&props.frame);
    // A phone may be too low for the whole challenge.
    use_effect_with((root.clone(), is_over && is_upright), |(root, has_result)| {
        if *has_result {
            reveal(root, ".challenge-note");
        }
    });
    html! {
        <div ref={root} class={classes!("challenge", is_projected.then_some("is-projected"))}
            data-test="challenge" data-phase={phase.name()} onkeydown={move |event| follow_key(&frame, &event)}>
            <div class="challenge-grid">
                { head.clone() }
                { meters::meters(game) }
                <div class="challenge-board" data-tiers={game.challenge.tiers.len().to_string()} data-slot-rows={board::slot_rows(&game.challenge).to_string()}>
                    <ChallengeBoard game={game.clone()} />
                    <DayArena scene={&game.scene} now={game.shown_time()} tells_story={phase.tells_story()} {is_upright} {is_projected} />
                </div>
                { strip::day_bar(game) }
                <DayNote game={game.clone()} {is_over} {credit} />
                <TriedDesigns game={game.clone()} />
            </div>
        </div>
    }
}
