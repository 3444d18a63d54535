//! The bar under a small figure: the sentence of the open step, and at most one control.

use super::SessionProps;
use super::deed::latest_deed;
use super::guide::{preview, use_card};
use super::looping::{FigureLoop, use_loop};
use super::slider::slider;
use crate::address::{Address, FigureControl};
use crate::components::cluster::{latest_moment, marked_text};
use crate::hooks::use_scene_effect;
use crate::prerender;
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepCard, StepPhase, ranges_with_button};
use crate::strings::cluster::{PAUSE, PLAY};
use crate::strings::embed::figure as texts;
use crate::strings::session::guide;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FigureBarProps {
    pub session: Rc<LiveSession>,
    pub control: FigureControl,
    /// The element of the whole figure.
    pub root: NodeRef,
    pub has_popup: bool,
}

#[component]
pub fn FigureBar(FigureBarProps { session, control, root, has_popup }: &FigureBarProps) -> Html {
    let options = use_memo((), |()| SessionOptions::current());
    use_scene_effect((Rc::clone(session), *control, options.step), |(session, control, position)| {
        if *control == FigureControl::Slider {
            session.send(SessionCommand::Slide((*position).min(session.demo.slider.len().saturating_sub(1))));
        }
    });
    let card = use_card(session);
    let is_changed = use_played_actions(session);
    let steps = shown_steps(session, &options);
    let loops = *control == FigureControl::Loop && !is_changed;
    let FigureLoop { is_running, on_toggle } =
        use_loop(session, (loops && !has_popup).then(|| steps.clone()), root);
    let card = use_earlier_result(card);
    let Some(card) = card else { return html! { <section class="figure-bar" /> } };
    let control = match control {
        _ if is_changed && card.index < session.demo.steps.len() => {
            Some(button(session, texts::UNDO.to_owned(), Some(SessionCommand::ShowResult(card.index))))
        }
        FigureControl::Slider if !session.demo.slider.is_empty() => slider(session),
        _ if prerender::IS_ACTIVE => Some(still_buttons(session, &card)),
        FigureControl::Play | FigureControl::Slider => {
            let PlayButton { label, command } = play_action(session, &card, steps);
            Some(button(session, label, command))
        }
        FigureControl::Loop => Some(html! {
            <button type="button" class="button" onclick={on_toggle}>{ if is_running { PAUSE } else { PLAY } }</button>
        }),
        FigureControl::Host | FigureControl::Live => None,
    };
    let sentence = if is_changed { latest_deed(session) } else { sentence(session, &card) };
    html! {
        <section class="figure-bar" data-test="figure" data-step={(card.index + 1).to_string()}
            data-steps={session.demo.steps.len().to_string()} data-phase={super::guide::phase_name(&card.phase)}
            data-loops={loops.then_some("")}>
            <div class="figure-sentence" aria-live={(!loops).then_some("polite")} tabindex="0">{ sentence }</div>{ control }
        </section>
    }
}

/// Returns whether the reader has acted. A figure then plays, because it has no other way to show the effect.
#[hook]
fn use_played_actions(session: &Rc<LiveSession>) -> bool {
    let is_changed = session.state().run.record().has_own_actions();
    let actions = is_changed.then(|| session.state().run.record().actions.len());
    use_effect_with((Rc::clone(session), actions), |(session, actions)| {
        actions.iter().for_each(|_| session.animator.play());
    });
    is_changed
}

/// A step without a text of its own keeps the author's sentence while it plays again.
#[hook]
pub fn use_earlier_result(card: Option<StepCard>) -> Option<StepCard> {
    let results = use_mut_ref(Vec::<String>::new);
    let mut card = card?;
    let mut results = results.borrow_mut();
    if let StepPhase::Reached(result) = &card.phase {
        let count = results.len().max(card.index + 1);
        results.resize(count, String::new());
        results[card.index].clone_from(result);
    } else if let Some(result) = results.get(card.index)
        && card.phase == StepPhase::Running
        && card.text.is_empty()
    {
        card.text.clone_from(result);
    }
    Some(card)
}

pub fn shown_steps(session: &LiveSession, options: &SessionOptions) -> RangeInclusive<usize> {
    let range = options.figure_steps.as_ref().expect("the address is that of a figure");
    let last = session.demo.steps.len().saturating_sub(1).min(*range.end());
    last.min(*range.start())..=last
}

/// Stands in for the caption of an embed that has no panel.
#[component]
pub fn StepSentence(SessionProps { session }: &SessionProps) -> Html {
    let card = use_card(session);
    preview(session).or_else(|| sentence(session, &card?)).unwrap_or_default()
}

pub fn sentence(session: &LiveSession, card: &StepCard) -> Option<Html> {
    let text = match &card.phase {
        StepPhase::Reached(result) => result.clone(),
        StepPhase::Slider(result) => format!("{} {result}", card.text),
        StepPhase::Missed => guide::MISSED.to_owned(),
        StepPhase::Ready | StepPhase::Running if !card.text.is_empty() => card.text.clone(),
        _ => return latest_moment(&session.animator),
    };
    Some(html! { <p>{ marked_text(&session.animator, &text) }</p> })
}

/// One still serves all figures that open at its step. `www/boot/fits.js` keeps the button that fits the address.
fn still_buttons(session: &Rc<LiveSession>, card: &StepCard) -> Html {
    let mut ranges_by_label = BTreeMap::<String, Vec<String>>::new();
    for range in ranges_with_button(card.index + 1) {
        let options =
            SessionOptions::of(&Address::parse(&format!("?view=embed&controls=play&steps={range}")));
        let label = play_action(session, card, shown_steps(session, &options)).label;
        ranges_by_label.entry(label).or_default().push(range);
    }
    let play_button = |(label, ranges): (String, Vec<String>)| {
        let fits = format!("controls=play steps={}", ranges.join("|"));
        html! { <button type="button" class="button is-primary" data-fits={fits}>{ label }</button> }
    };
    html! {
        <>
            { for ranges_by_label.into_iter().map(play_button) }
            <button type="button" class="button" data-fits="controls=loop">{ PLAY }</button>
            { super::live_figure::still_controls(session) }
        </>
    }
}

struct PlayButton {
    label: String,
    command: Option<SessionCommand>,
}

/// Returns the button that plays these steps.
fn play_action(session: &LiveSession, card: &StepCard, steps: RangeInclusive<usize>) -> PlayButton {
    let (first, last) = steps.into_inner();
    match card.phase {
        _ if session.animator.is_playing() => PlayButton { label: PAUSE.to_owned(), command: None },
        StepPhase::Reached(_) | StepPhase::Missed if card.index < last => PlayButton {
            label: texts::next(card.index + 1 - first, last + 1 - first),
            command: Some(SessionCommand::PlayStep(card.index + 1)),
        },
        StepPhase::Reached(_) | StepPhase::Missed => {
            PlayButton { label: texts::AGAIN.to_owned(), command: Some(SessionCommand::PlayStep(first)) }
        }
        _ => PlayButton { label: PLAY.to_owned(), command: None },
    }
}

/// Without a command, the button plays or pauses.
fn button(session: &Rc<LiveSession>, label: String, command: Option<SessionCommand>) -> Html {
    let session = Rc::clone(session);
    let onclick = move |_| match command.clone() {
        Some(command) => session.send(command),
        None => session.animator.toggle(),
    };
    html! { <button type="button" class="button is-primary" data-test="proceed" {onclick}>{ label }</button> }
}
