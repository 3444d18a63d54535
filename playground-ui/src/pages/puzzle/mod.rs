//! A demo with the table `[puzzle]`: the reader spoils messages until its promise breaks, and then tries the mend.
//!
//! Each tap asks for the whole run with the new moves. The demo's recording has the first ones, so they need no Python.

mod game;
mod panels;
mod rows;
mod script;
mod sketch;

pub use game::{PuzzleGame, play};
pub use script::{at_end, on_paper};
pub use sketch::sketch;

use super::demo::{DemoProps, demo_heading};
use super::game_page::{FramedGame, caption, use_game, use_loaded_game};
use crate::components::dom::{find, focus, has_modifier, reveal, targets};
use crate::components::frame::{DemoOnward, game_tools};
use crate::components::presenter::Presenter;
use crate::hooks::use_fitted_text;
use crate::services::AppServices;
use crate::strings::puzzle as texts;
use yew::prelude::*;

#[component]
pub fn PuzzlePage(props: &DemoProps) -> Html {
    use_loaded_game(props, html! { <PuzzleView ..props.clone() /> })
}

#[component]
fn PuzzleView(props: &DemoProps) -> Html {
    let FramedGame { game, frame } = use_game(props, PuzzleGame::open);
    let root = use_node_ref();
    let onward = use_context::<DemoOnward>().unwrap_or_default();
    let shows_code = use_state(|| false);
    use_warm_up(&game);
    use_news_in_view(&game, &root);
    let is_open = *shows_code;
    use_effect_with((root.clone(), is_open), |(root, _)| reveal(root, ".puzzle-code.is-open .is-changed"));
    let is_projected = frame.is_presenting();
    let tools = game_tools(&frame);
    let class =
        classes!("puzzle", tools.is_some().then_some("is-page"), is_projected.then_some("is-projected"));
    let run = use_projected_fit(&game, &root, is_projected);
    let on_key = use_number_keys(&root);
    let on_digit = on_key.reform(|digit: usize| digit.to_string());
    let onkeydown = move |event: KeyboardEvent| {
        if !has_modifier(&event) && !targets(&event, "dialog:not(.presenter)") {
            on_key.emit(event.key());
        }
    };
    let content = html! {
        <div ref={root} {class} data-test="puzzle" {onkeydown}>
            <header>
                { demo_heading(&game.demo) }
                { panels::promise(&game) }
                <p class="puzzle-summary">{ caption(&game.demo.card.summary) }</p>
            </header>
            <div ref={run} class={classes!("puzzle-run", is_projected.then_some("is-fitted"))}>
                { game.shown.as_ref().map(|run| rows::diagram(&game, run)) }
            </div>
            <div class="puzzle-side">
                { panels::verdict_line(&game, frame.credit()) }
                // Without a box of its own, the lesson would make Yew build the verdict anew, and its button lose the focus.
                <div class="puzzle-outcome">{ panels::lesson(&game, frame.credit(), onward.note) }</div>
                <section class={classes!("puzzle-code", is_open.then_some("is-open"))}>
                    <button type="button" class="link" aria-expanded={is_open.to_string()} onclick={move |_| shows_code.set(!is_open)}>
                        { if game.attempt.is_mended { texts::MENDED_CODE } else { texts::CODE } }
                    </button>
                    { panels::program(&game) }
                    if let Some(tools) = tools { { tools }{ props.footer.clone() } }
                </section>
            </div>
        </div>
    };
    html! {
        if is_projected { <Presenter next={frame.next_label()} {frame} keys={&texts::KEYS[..]} {on_digit}>{ content }</Presenter> } else { { content } }
    }
}

/// On a projector, the texts and the diagram each shrink until they fit. Returns the reference for the diagram's box.
#[hook]
fn use_projected_fit(game: &PuzzleGame, root: &NodeRef, is_projected: bool) -> NodeRef {
    let run = use_node_ref();
    let content = is_projected.then(|| game.clone());
    use_fitted_text(root, content.clone());
    use_fitted_text(&run, content);
    run
}

/// Shows what a move or a hint has brought.
#[hook]
fn use_news_in_view(game: &PuzzleGame, root: &NodeRef) {
    let shown =
        (game.earlier.is_some() || game.hinted.is_some()).then(|| (game.run.clone(), game.hinted.clone()));
    use_effect_with((root.clone(), shown), |(root, shown)| {
        if shown.is_some() {
            [".puzzle-row:last-child .is-evidence", ".is-hinted, .puzzle-lesson", ".puzzle-code .is-changed"]
                .iter()
                .for_each(|selector| reveal(root, selector));
        }
    });
}

/// After a tap that doesn't win, the next one may need a run that the recording lacks. A simulator's first run is slow, so it
/// plays one now.
#[hook]
fn use_warm_up(game: &PuzzleGame) {
    let is_warm = use_mut_ref(|| false);
    let goes_on =
        game.earlier.is_some() && !game.is_won() && !game.attempt.is_mended && game.run.ready().is_some();
    let game = game.clone();
    use_effect_with(goes_on, move |goes_on| {
        if *goes_on && !is_warm.replace(true) {
            let live = AppServices { recording: None, ..game.services() };
            // If this fails, the next tap says why.
            wasm_bindgen_futures::spawn_local(
                async move { _ = play(&game.demo, &game.attempt, &live).await },
            );
        }
    });
}

/// Digits select the message with that number, and Enter then taps it. Any other key ends the number.
#[hook]
fn use_number_keys(root: &NodeRef) -> Callback<String> {
    let root = root.clone();
    let typed = use_mut_ref(String::new);
    Callback::from(move |key: String| {
        let before = typed.take();
        if key.parse::<u8>().is_ok() {
            let row = |number: String| Some((find(&root, &format!("[data-number='{number}']"))?, number));
            let Some((row, number)) = row(before + &key).or_else(|| row(key)) else { return };
            typed.replace(number);
            focus(Some(row));
        }
    })
}
