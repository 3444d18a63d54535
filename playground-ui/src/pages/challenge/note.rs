//! The card beside the arena, which invites the reader and then tells the result, and the list of earlier designs.

use super::arena::tone;
use super::board::GameProps;
use super::clock::ClockPhase;
use super::game::{ChallengeGame, DayEntry, TriedDesign};
use super::meters::verdict_mark;
use super::strip::{FATES, fate_class};
use crate::components::dom::{find_in_page, focus};
use crate::components::frame::{DemoOnward, WaysOn};
use crate::components::load_failure;
use crate::pages::game_page::caption;
use crate::play::WinCredit;
use crate::strings::challenge as texts;
use tracks::challenge::{DayRun, Design, GoalMeasure, LossStory, RequestFate};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DayNoteProps {
    pub game: ChallengeGame,
    pub is_over: bool,
    pub credit: WinCredit,
}

/// The content of the note, and the class that colours it.
struct NoteParts {
    class: &'static str,
    title: String,
    body: Html,
    foot: Html,
}

impl NoteParts {
    fn plain(title: &str, body: Html, foot: Html) -> Self {
        Self { class: "is-plain", title: title.to_owned(), body, foot }
    }
}

#[component]
pub fn DayNote(DayNoteProps { game, is_over, credit }: &DayNoteProps) -> Html {
    let onward = use_context::<DemoOnward>().unwrap_or_default();
    let hints = use_state(|| ShownHint { round: 0, number: 0 });
    let challenge = &game.challenge;
    let NoteParts { class, title, body, foot } = match (&game.scene.run, &game.failure) {
        (_, Some(reason)) => NoteParts::plain(
            "",
            load_failure(texts::FAILED, reason, &game.callback(|game, ()| game.run_day())),
            Html::default(),
        ),
        (None, _) if game.phase.get() == ClockPhase::Idle => invitation(game),
        // `www/browser/progress.js` fills the bar.
        (None, _) => {
            let busy = html! { <p class="challenge-busy session-busy">{ texts::LOADING }<progress aria-label={texts::LOADING} /></p> };
            NoteParts::plain(texts::RUNNING, busy, key(game))
        }
        (Some(_), _) if !is_over => {
            NoteParts::plain(texts::RUNNING, html! { <p>{ texts::DOTS }</p> }, key(game))
        }
        (Some(DayRun { story: Some(story), .. }), _) => loss(story),
        (Some(run), _) if challenge.free_play => NoteParts::plain(
            &texts::all_right(run.requests.len()),
            html! { <p>{ texts::ONE_DAY }</p> },
            Html::default(),
        ),
        (Some(run), _) if run.is_won() => win(game, *credit, onward.note),
        (Some(run), _) => too_dear(run),
    };
    let is_lost = matches!(class, "is-wrong" | "is-missed");
    let hint =
        challenge.hints.get(hints.number.wrapping_sub(1)).filter(|_| is_lost && hints.round == game.round);
    html! {
        <section class={classes!("challenge-note", class)} data-test="note">
            <div class="note-text" role="status" tabindex="0">
                if !title.is_empty() { <h2>{ title }</h2> }
                if let Some(hint) = hint { <p class="note-hint">{ caption(hint) }</p> }
                { body }
            </div>
            <div class="note-foot">
                { foot }
                if is_lost && !challenge.hints.is_empty() { { hint_button(game, &hints) } }
            </div>
        </section>
    }
}

/// A hint stays until the next day. After the last hint comes the first one again.
#[derive(Clone, Copy, PartialEq)]
struct ShownHint {
    round: u32,
    /// This counts from 1, and is 0 before the first hint.
    number: usize,
}

fn hint_button(game: &ChallengeGame, shown: &UseStateHandle<ShownHint>) -> Html {
    let round = game.round;
    let label = if shown.round == round { texts::NEXT_HINT } else { texts::HINT };
    let next = ShownHint { round, number: shown.number % game.challenge.hints.len() + 1 };
    let setter = shown.setter();
    html! { <button type="button" class="button note-hint-button" onclick={move |_| setter.set(next)}>{ label }</button> }
}

fn invitation(game: &ChallengeGame) -> NoteParts {
    let is_free = game.challenge.free_play;
    let body = html! {
        <>
            if game.has_bad_link { <p class="note-hint">{ texts::BAD_LINK }</p> }
            <p class="note-summary">{ &game.demo.card.summary }</p>
            <p>{ caption(if is_free { texts::FREE_INVITATION } else { texts::INVITATION }) }</p>
        </>
    };
    NoteParts::plain(if is_free { texts::FREE_QUESTION } else { texts::QUESTION }, body, key(game))
}

/// Without a limit for the wait, no request counts as slow.
fn key(game: &ChallengeGame) -> Html {
    let fates =
        FATES.into_iter().filter(|fate| *fate != RequestFate::Slow || game.challenge.goals.p95_ms.is_some());
    html! {
        <p class="day-key" aria-hidden="true">
            <span>{ texts::KEY }</span>
            { for fates.map(|fate| html! { <span><i class={fate_class(fate)} />{ texts::fate(fate) }</span> }) }
        </p>
    }
}

fn loss(story: &LossStory) -> NoteParts {
    let steps = story.steps.iter().map(|step| {
        let ms = step.at.since(Design::time_of(0)).as_ms();
        html! { <li><span>{ caption(&step.text) }</span>{ " " }<time>{ texts::seconds(ms) }</time></li> }
    });
    NoteParts {
        class: tone(story.measure),
        title: story.title.clone(),
        body: html! { <ol data-test="story">{ for steps }</ol> },
        foot: html! { <p class="note-others">{ texts::others(story.others) }</p> },
    }
}

fn too_dear(run: &DayRun) -> NoteParts {
    let limit = run.missed_goals().find(|goal| goal.measure == GoalMeasure::Cost).and_then(|goal| goal.limit);
    let text = texts::too_dear(run.design.cost, limit.expect("any other missed goal has a story"));
    NoteParts {
        class: tone(GoalMeasure::Cost),
        title: texts::TOO_DEAR.to_owned(),
        body: html! { <p>{ text }</p> },
        foot: Html::default(),
    }
}

/// `note` has the road's words for a player who has won.
fn win(game: &ChallengeGame, credit: WinCredit, note: Html) -> NoteParts {
    let onclick = game.callback(|game, _| {
        // The button disappears, and the focus must not be lost with it.
        focus(find_in_page("[data-slot] > button"));
        game.show(game.challenge.start_setting(), DayEntry::Unplayed);
    });
    let body = html! {
        <>
            if credit == WinCredit::Uncounted {
                <p class="note-hint" data-test="uncounted">{ texts::UNCOUNTED }{ " " }<button type="button" class="link" {onclick}>{ texts::EARN_TICK }</button></p>
            }
            <p>{ caption(&game.challenge.result) }</p>
            <p><b>{ texts::PRICE }</b>{ " " }{ caption(&game.challenge.price) }</p>
            if credit == WinCredit::Own { { note } }
        </>
    };
    let title = if credit == WinCredit::Own { texts::WIN_TITLE } else { texts::BORROWED_TITLE };
    NoteParts { class: "is-met", title: title.to_owned(), body, foot: html! { <WaysOn demo={&game.demo} /> } }
}

#[component]
pub fn TriedDesigns(GameProps { game }: &GameProps) -> Html {
    let goals = game.challenge.goals();
    let row = |design: &TriedDesign| {
        let labels = Vec::from_iter(
            game.challenge.chosen_options(&design.setting).map(|option| option.label.as_str()),
        )
        .join(" · ");
        let marks = goals.iter().zip(&design.met).map(|(goal, is_met)| {
            html! { <span class={if *is_met { "is-met" } else { tone(goal.measure) }}>{ verdict_mark(Some(*is_met)) }</span> }
        });
        let met = design.met.iter().filter(|is_met| **is_met).count();
        let setting = design.setting.clone();
        html! {
            <li key={game.challenge.link_text(&setting)}>
                <button type="button" aria-current={(setting == game.setting).then_some("true")} title={labels.clone()}
                    onclick={game.callback(move |game, _| game.show(setting.clone(), DayEntry::Playing))}>
                    <span class="tried-labels">{ labels }</span>
                    <span class="visually-hidden">{ ", " }{ texts::goals_met(met, goals.len()) }</span>{ for marks }
                </button>
            </li>
        }
    };
    html! {
        if !game.tried.is_empty() {
            <section class="challenge-tried" data-test="tried">
                <h2>{ texts::TRIED }</h2>
                <ol>{ for game.tried.iter().rev().map(row) }</ol>
            </section>
        }
    }
}
