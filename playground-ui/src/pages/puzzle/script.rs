//! A puzzle before a room. Page Down reveals the moves of its solution and then the mend, and a handout has both runs.

use super::game::{PuzzleGame, PuzzleState, link_text, play};
use super::rows;
use crate::address::{Address, Parameter};
use crate::components::sequence;
use crate::content::ContentError;
use crate::pages::game_page::caption;
use crate::services::AppServices;
use crate::strings::puzzle as texts;
use crate::styles;
use std::rc::Rc;
use tracks::demo::{Demo, Puzzle, PuzzleAttempt, PuzzleRun};
use yew::prelude::*;

fn solved(puzzle: &Puzzle, is_mended: bool) -> PuzzleAttempt {
    PuzzleAttempt { moves: puzzle.solution.clone(), is_mended }
}

pub fn at_end(address: Address, demo: &Demo) -> Address {
    address.with(Parameter::Moves, &link_text(&solved(demo.puzzle().expect("the demo is a puzzle"), true)))
}

/// Returns `None` after the mend. A move of the room that isn't part of the solution is taken back first.
pub fn next_attempt(puzzle: &Puzzle, attempt: &PuzzleAttempt, run: &PuzzleRun) -> Option<PuzzleAttempt> {
    if attempt.is_mended {
        return None;
    }
    let mut moves = run.moves();
    if run.is_broken {
        return Some(PuzzleAttempt { moves, is_mended: true });
    }
    let differing =
        run.messages().find(|message| message.spoiled_by != puzzle.solution.get(&message.name).copied());
    let Some(message) = differing else { return Some(solved(puzzle, false)) };
    match puzzle.solution.get(&message.name) {
        Some(kind) => moves.insert(message.name.clone(), *kind),
        None => moves.remove(&message.name),
    };
    Some(PuzzleAttempt { moves, is_mended: false })
}

/// Returns `None` before the first move.
pub fn previous_attempt(attempt: &PuzzleAttempt, run: &PuzzleRun) -> Option<PuzzleAttempt> {
    if attempt.is_mended {
        return Some(PuzzleAttempt { moves: attempt.moves.clone(), is_mended: false });
    }
    let last = run.messages().filter(|message| message.spoiled_by.is_some()).last()?;
    let mut moves = run.moves();
    moves.remove(&last.name);
    Some(PuzzleAttempt { moves, is_mended: false })
}

pub async fn on_paper(demo: &Rc<Demo>, services: &AppServices) -> Result<Html, ContentError> {
    styles::load(sequence::STYLES).await?;
    let puzzle = demo.puzzle().expect("the demo is a puzzle");
    let mut figures = Vec::new();
    for is_mended in [false, true] {
        let attempt = solved(puzzle, is_mended);
        let run = play(demo, &attempt, services).await?;
        let text = if is_mended { &puzzle.table.mend } else { &puzzle.table.result };
        let game = PuzzleGame::new(PuzzleState::new(demo, attempt), services.clone(), Callback::noop());
        figures.push(html! {
            <figure data-test="handout-step">
                <div class="puzzle-run" inert=true>{ rows::diagram(&game, &run) }</div>
                <figcaption><p>{ caption(text) }</p></figcaption>
            </figure>
        });
    }
    Ok(
        html! { <><p>{ caption(&demo.card.summary) }{ " " }<b>{ texts::BREAK }</b>{ " " }{ caption(&puzzle.table.promise) }</p>{ for figures }</> },
    )
}
