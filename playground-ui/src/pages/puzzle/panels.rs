//! The parts around a puzzle's diagram: its program, the line with the verdict, and the card of a win.

use super::game::{PuzzleGame, PuzzleState};
use crate::components::frame::WaysOn;
use crate::components::{Icon, IconKind, load_failure};
use crate::highlight;
use crate::hooks::FetchState;
use crate::pages::game_page::caption;
use crate::play::WinCredit;
use crate::strings::puzzle as texts;
use tracks::demo::{PuzzleAttempt, PuzzleSource};
use worker_api::live::MoveKind;
use yew::prelude::*;

pub fn promise(game: &PuzzleGame) -> Html {
    let lead = match game.attempt.is_mended {
        true => texts::MENDED,
        false if game.is_won() => texts::BROKEN,
        false => texts::BREAK,
    };
    html! {
        <p class={classes!("puzzle-promise", game.is_won().then_some("is-won"))}>
            <span>{ lead }</span>{ " " }<span>{ caption(&game.puzzle().table.promise) }</span>
        </p>
    }
}

pub fn program(game: &PuzzleGame) -> Html {
    let original = &game.demo.starter;
    let text = if game.attempt.is_mended { &game.puzzle().mended_program } else { original };
    let known = Vec::from_iter(original.lines());
    let lines = Vec::from_iter(text.trim_end().lines());
    // A line such as `return` occurs in many places, so it is old only beside one of its old neighbours.
    let is_known = |first: usize| known.windows(2).any(|pair| Some(pair) == lines.get(first..first + 2));
    let line = |(index, line): (usize, &&str)| {
        let is_changed = !is_known(index) && !is_known(index.saturating_sub(1));
        let tokens = highlight::tokenize(line)
            .into_iter()
            .map(|token| html! { <span class={token.kind.css_class()}>{ token.text }</span> });
        html! { <span class={is_changed.then_some("is-changed")} title={is_changed.then_some(texts::CHANGED_LINE)}>{ for tokens }{ "\n" }</span> }
    };
    html! { <pre class="code" tabindex="0"><code>{ for lines.iter().enumerate().map(line) }</code></pre> }
}

/// A puzzle with one kind of move needs no choice.
fn kinds(game: &PuzzleGame) -> Option<Html> {
    let button = |kind: &MoveKind| {
        let kind = *kind;
        let onclick = game.callback(move |game, _| game.change(|state| state.kind = kind));
        html! { <button type="button" class="button is-small" aria-pressed={(game.kind == kind).to_string()} {onclick}>{ texts::kind(kind) }</button> }
    };
    let allowed = &game.puzzle().table.moves;
    (allowed.len() > 1).then(|| html! { <span class="puzzle-kinds" role="group" aria-label={texts::KINDS}>{ for allowed.iter().map(button) }</span> })
}

fn verdict(game: &PuzzleGame, credit: WinCredit) -> Html {
    let least = game.puzzle().solution.len();
    let run = match &game.run {
        FetchState::Ready(run) => run,
        FetchState::Failed(_) | FetchState::NotFound => return html! { { texts::FAILED } },
        // `www/browser/progress.js` fills the bar.
        FetchState::Loading => {
            return html! { <span class="session-busy">{ texts::LOADING }<progress aria-label={texts::LOADING} /></span> };
        }
    };
    let made = run.moves().len();
    let (verdict, advice) = match (game.attempt.is_mended, run.is_broken) {
        (true, true) => (texts::MEND_BROKEN.to_owned(), None),
        (true, false) => (texts::MEND_HOLDS.to_owned(), None),
        (false, true) => match credit {
            WinCredit::Own => (texts::won(made), texts::shorter(made, least)),
            WinCredit::Uncounted => (texts::broken(made), Some(texts::UNCOUNTED.to_owned())),
            WinCredit::Borrowed => (texts::broken(made), texts::shorter(made, least)),
        },
        (false, false) if made == 0 => (texts::HOLDS.to_owned(), Some(texts::advice(game.kind))),
        (false, false) => (texts::STILL_HOLDS.to_owned(), Some(texts::shortest(least))),
    };
    let class = game.remark.is_some().then_some("puzzle-remark");
    html! {
        <>
            <strong role="none">if game.is_won() { <Icon icon={IconKind::Pass} /> }{ verdict }</strong>{ " " }
            if let Some(text) = game.remark.clone().or(advice) { <span {class}>{ text }</span> }
        </>
    }
}

pub fn verdict_line(game: &PuzzleGame, credit: WinCredit) -> Html {
    let PuzzleAttempt { moves, is_mended } = game.attempt.clone();
    let outcome = game.run.ready().map(|run| if run.is_broken { "broken" } else { "holds" });
    let is_untouched = moves.is_empty() && !is_mended;
    // It is one button, so that it keeps the focus.
    let (label, onclick) = match (is_mended, game.is_won()) {
        (false, false) => {
            let label = if game.has_seen_question { texts::NEXT_HINT } else { texts::HINT };
            (label, game.callback(|game, _| game.change(PuzzleState::hint)))
        }
        _ => {
            let onclick = game.callback(move |game, click: MouseEvent| {
                // The button turns into its opposite, so the second click of a double click would undo the first.
                if click.detail() <= 1 {
                    game.set_attempt(PuzzleAttempt { moves: moves.clone(), is_mended: !is_mended });
                }
            });
            (if is_mended { texts::UNMEND } else { texts::MEND }, onclick)
        }
    };
    html! {
        <div class="puzzle-verdict" data-outcome={outcome} data-test="puzzle-verdict">
            <p role="status">{ verdict(game, credit) }</p>
            { kinds(game).filter(|_| !game.is_won()) }
            <button type="button" class="button is-quiet is-small" aria-disabled={is_untouched.then_some("true")}
                onclick={game.callback(|game, _| game.set_attempt(PuzzleAttempt::default()))}>{ texts::AGAIN }</button>
            <button type="button" class={classes!("button", "puzzle-main", game.is_won().then_some("is-primary"))} {onclick}>{ label }</button>
        </div>
    }
}

/// `note` has the road's words for a player who has solved the puzzle.
pub fn lesson(game: &PuzzleGame, credit: WinCredit, note: Html) -> Option<Html> {
    if let FetchState::Failed(reason) = &game.run {
        return Some(load_failure(texts::FAILED, reason, &game.callback(|game, ()| game.load())));
    }
    let table = &game.puzzle().table;
    let is_mended = game.attempt.is_mended;
    // An author's texts have no links.
    let seen = |PuzzleSource { text, title, url }: &PuzzleSource| {
        let source = if game.demo.card.is_third_party {
            html! { { title } }
        } else {
            html! { <a href={url.clone()} target="_blank" rel="noreferrer">{ title }</a> }
        };
        html! { <p class="puzzle-seen">{ caption(text) }{ " " }<small>{ source }</small></p> }
    };
    (game.is_won() || is_mended).then(|| {
        html! {
            <section class="puzzle-lesson" data-test="puzzle-lesson">
                if is_mended {
                    <p>{ caption(&table.mend) }</p>
                    if credit == WinCredit::Own { { note } }
                    <p class="link-row"><WaysOn demo={&game.demo} /></p>
                } else {
                    <p>{ caption(&table.result) }</p>{ table.seen.as_ref().map(seen) }
                }
            </section>
        }
    })
}
