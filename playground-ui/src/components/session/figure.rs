//! The bar under a small figure: the sentence of the open step, and at most one control.

use super::SessionProps;
use super::guide::{preview, use_card};
use super::slider::slider;
use crate::components::cluster::{latest_moment, marked_text};
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepCard, StepPhase};
use crate::strings::cluster::{PAUSE, PLAY};
use crate::strings::embed::figure as texts;
use crate::strings::session::guide;
use crate::view::FigureControl;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FigureBarProps {
    pub session: Rc<LiveSession>,
    pub control: FigureControl,
}

#[component]
pub fn FigureBar(FigureBarProps { session, control }: &FigureBarProps) -> Html {
    let (card, options) = (use_card(session), use_memo((), |()| SessionOptions::current()));
    let is_changed = session.state().run.record().has_own_actions();
    // A figure has no other way to show the effect of an action.
    use_effect_with(
        (Rc::clone(session), is_changed.then(|| session.state().run.record().actions.len())),
        |(session, actions)| {
            actions.iter().for_each(|_| session.player.play());
        },
    );
    use_effect_with((Rc::clone(session), *control, options.step), |(session, control, position)| {
        if *control == FigureControl::Slider {
            session.send(SessionCommand::Slide((*position).min(session.demo.slider.len().saturating_sub(1))));
        }
    });
    let Some(card) = card else { return html! { <section class="figure-bar" /> } };
    let control = match control {
        _ if is_changed && card.index < session.demo.steps.len() => {
            Some(button(session, texts::UNDO.to_owned(), Some(SessionCommand::ShowResult(card.index))))
        }
        FigureControl::Slider if !session.demo.slider.is_empty() => slider(session),
        FigureControl::Play | FigureControl::Slider => Some(play_button(session, &card, &options)),
        FigureControl::Host => None,
    };
    let sentence = if is_changed { latest_moment(&session.player) } else { sentence(session, &card) };
    html! {
        <section class="figure-bar" data-test="figure" data-step={(card.index + 1).to_string()}
            data-phase={super::guide::main_button(&card, 0).0}>
            <div class="figure-sentence" aria-live="polite" tabindex="0">{ sentence }</div>{ control }
        </section>
    }
}

/// Stands in for the caption of an embed that has no panel.
#[component]
pub fn StepSentence(SessionProps { session }: &SessionProps) -> Html {
    let card = use_card(session);
    preview(session).or_else(|| sentence(session, &card?)).unwrap_or_default()
}

fn sentence(session: &LiveSession, card: &StepCard) -> Option<Html> {
    let text = match &card.phase {
        StepPhase::Reached(result) => result.clone(),
        StepPhase::Slider(result) => format!("{} {result}", card.text),
        StepPhase::Missed => guide::MISSED.to_owned(),
        StepPhase::Ready | StepPhase::Running if !card.text.is_empty() => card.text.clone(),
        _ => return latest_moment(&session.player),
    };
    Some(html! { <p>{ marked_text(&session.player, &text) }</p> })
}

fn play_button(session: &Rc<LiveSession>, card: &StepCard, options: &SessionOptions) -> Html {
    let range = options.figure_steps.clone().expect("the address is that of a figure");
    let last = session.demo.steps.len().saturating_sub(1).min(*range.end());
    let first = last.min(*range.start());
    let (label, command) = match card.phase {
        _ if session.player.is_playing() => (PAUSE.to_owned(), None),
        StepPhase::Reached(_) | StepPhase::Missed if card.index < last => (
            texts::next(card.index + 1 - first, last + 1 - first),
            Some(SessionCommand::PlayStep(card.index + 1)),
        ),
        StepPhase::Reached(_) | StepPhase::Missed => {
            (texts::AGAIN.to_owned(), Some(SessionCommand::PlayStep(first)))
        }
        _ => (PLAY.to_owned(), None),
    };
    button(session, label, command)
}

/// Without a command, the button plays or pauses.
fn button(session: &Rc<LiveSession>, label: String, command: Option<SessionCommand>) -> Html {
    let session = Rc::clone(session);
    let onclick = move |_| match command.clone() {
        Some(command) => session.send(command),
        None => session.player.toggle(),
    };
    html! { <button type="button" class="button is-primary" data-test="proceed" {onclick}>{ label }</button> }
}
