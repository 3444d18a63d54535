//! A demo with the table `[puzzle]`: the reader spoils messages until its promise breaks, and then tries the mend.
//!
//! Each tap asks for the whole run with the new moves. The demo's recording has the first ones, so they need no Python.

mod game;
mod panels;
mod presenting;
mod rows;
mod sketch;

pub use game::play;
pub use presenting::{mended_parameter, on_paper};
pub use sketch::sketch;

use super::demo::{DemoProps, demo_heading, loading};
use super::game_page::{NextGame, caption, game_tools, use_recorded_services};
use crate::components::dom::{find, focus, has_modifier, reveal, targets};
use crate::components::presenter::use_deck_edges;
use crate::components::{DemoOnPath, sequence};
use crate::hooks::{save_win, use_fitted_text, use_view};
use crate::route::{Route, use_fragment};
use crate::services::{AppServices, use_services};
use crate::strings::puzzle as texts;
use crate::view::{PageView, set_parameter};
use game::{PARAMETER, PuzzleGame, link_text, use_game};
use std::rc::Rc;
use tracks::demo::PuzzleAttempt;
use yew::prelude::*;

#[component]
pub fn PuzzlePage(props: &DemoProps) -> Html {
    let fragment = use_fragment();
    let services = use_recorded_services(props);
    if let Some(placeholder) = sequence::use_styles(loading) {
        return placeholder;
    }
    let Some(services) = services else { return loading() };
    html! {
        <ContextProvider<AppServices> context={(*services).clone()}>
            <PuzzleView key={&*fragment} ..props.clone() />
        </ContextProvider<AppServices>>
    }
}

#[component]
fn PuzzleView(DemoProps { demo, route, footer }: &DemoProps) -> Html {
    let game = use_game(demo);
    let root = use_node_ref();
    let view = use_view();
    let path = use_context::<Option<DemoOnPath>>().flatten();
    let next = use_context::<NextGame>();
    let shows_code = use_state(|| false);
    use_consequences(&game, route, &root);
    let is_mended = game.choices.attempt.is_mended;
    let is_open = *shows_code;
    use_effect_with((root.clone(), is_open), |(root, _)| reveal(root, ".puzzle-code.is-open .is-changed"));
    let is_page = view == PageView::Site && *route != Route::MakeDemo;
    let class = classes!(
        "puzzle",
        is_page.then_some("is-page"),
        (view == PageView::Presenter).then_some("is-projected")
    );
    let run = use_projected_fit(&game, &root, view == PageView::Presenter);
    let edges = use_deck_edges();
    let on_key = use_number_keys(&root);
    let on_own_key = on_key.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if !has_modifier(&event) && !targets(&event, "dialog:not(.presenter)") {
            on_own_key.emit(event.key());
        }
    };
    let content = html! {
        <div ref={root} {class} data-test="puzzle" {onkeydown}>
            <header>
                if *route != Route::MakeDemo { { demo_heading(demo) } }
                { panels::promise(&game) }
                <p class="puzzle-summary">{ caption(&demo.card.summary) }</p>
            </header>
            <div ref={run} class={classes!("puzzle-run", (view == PageView::Presenter).then_some("is-fitted"))}>
                { game.shown.as_ref().map(|run| rows::diagram(&game, run)) }
            </div>
            <div class="puzzle-side">
                { panels::verdict_line(&game) }
                // Without a box of its own, the lesson would make Yew build the verdict anew, and its button lose the focus.
                <div class="puzzle-outcome">{ panels::lesson(&game, path, next.and_then(|next| next.0)) }</div>
                <section class={classes!("puzzle-code", is_open.then_some("is-open"))}>
                    <button type="button" class="link" aria-expanded={is_open.to_string()} onclick={move |_| shows_code.set(!is_open)}>
                        { if is_mended { texts::MENDED_CODE } else { texts::CODE } }
                    </button>
                    { panels::program(&game) }
                    if is_page { { game_tools(route, &demo.card.title, &moves_parameter(&game)) }{ footer.clone() } }
                </section>
            </div>
        </div>
    };
    if view == PageView::Presenter {
        presenting::presented(&game, &edges, route, on_key, content)
    } else {
        content
    }
}

/// On a projector, the texts and the diagram each shrink until they fit. Returns the reference for the diagram's box.
#[hook]
fn use_projected_fit(game: &PuzzleGame, root: &NodeRef, is_projected: bool) -> NodeRef {
    let run = use_node_ref();
    let content = is_projected.then(|| (game.run.clone(), (*game.choices).clone()));
    use_fitted_text(root, content.clone());
    use_fitted_text(&run, content);
    run
}

/// Keeps the address and the progress in line with the moves, and shows what a move has brought.
#[hook]
fn use_consequences(game: &PuzzleGame, route: &Route, root: &NodeRef) {
    let choices = &game.choices;
    use_effect_with((*route != Route::MakeDemo).then(|| link_text(&choices.attempt)), |text| {
        // If this fails, a reload shows earlier moves.
        _ = text.as_ref().map(|text| set_parameter(PARAMETER, text));
    });
    let is_solved = game.is_won() && choices.has_tapped && matches!(route, Route::Demo { .. });
    use_effect_with(is_solved.then(|| format!("demo/{}", game.demo.card.slug)), |id| {
        id.iter().for_each(|id| save_win(id));
    });
    use_warm_up(game);
    let shown = (game.earlier.is_some() || choices.hinted.is_some())
        .then(|| (game.run.clone(), choices.hinted.clone()));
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
    let services = use_services();
    let is_warm = use_mut_ref(|| false);
    let demo = Rc::clone(&game.demo);
    let attempt = game.choices.attempt.clone();
    let goes_on =
        game.choices.has_tapped && !game.is_won() && !attempt.is_mended && game.run.ready().is_some();
    use_effect_with(goes_on, move |goes_on| {
        if *goes_on && !is_warm.replace(true) {
            let live = AppServices { recording: None, ..services };
            // If this fails, the next tap says why.
            wasm_bindgen_futures::spawn_local(async move { _ = play(&demo, &attempt, &live).await });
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

/// Returns the parameter that has the moves, as `&name=value`.
fn moves_parameter(game: &PuzzleGame) -> String {
    attempt_parameter(&game.choices.attempt)
}

fn attempt_parameter(attempt: &PuzzleAttempt) -> String {
    let text = link_text(attempt);
    if text.is_empty() { text } else { format!("&{PARAMETER}={text}") }
}
