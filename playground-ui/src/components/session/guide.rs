//! The guided steps beside a demo. One button leads through all of them, and it never moves.

use super::SessionProps;
use super::deed::latest_deed;
use super::slider::slider_at;
use crate::address::Destination;
use crate::components::cluster::{latest_moment, marked_text};
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::markdown::render_caption;
use crate::components::frame::{DemoOnward, OnSite, WaysOn};
use crate::hooks::{use_scene_effect, use_session};
use crate::play::{GuideButton, PlayFrame, WinCredit, main_button, script_button};
use crate::session::{LiveSession, SessionCommand, StepCard, StepPhase};
use crate::strings::live_run;
use crate::strings::session::guide as texts;
use std::rc::Rc;
use yew::prelude::*;

/// The context of a demo that is part of the learner's path.
#[derive(Clone, PartialEq)]
pub struct DemoOnPath {
    pub header: Html,
    /// These take the place of the buttons for the steps.
    pub marks: Callback<StepMarksProps, Html>,
}

#[derive(Properties, PartialEq)]
pub struct StepMarksProps {
    pub session: Rc<LiveSession>,
    /// The index of the open step.
    pub open: usize,
}

#[component]
pub fn GuidePanel(SessionProps { session }: &SessionProps) -> Html {
    let shown = use_card(session);
    let path = use_context::<Option<DemoOnPath>>().flatten();
    let onward = use_context::<DemoOnward>().unwrap_or_default();
    if session.demo.steps.is_empty() {
        return html! { <section class="guide"><div class="guide-body"><GuideEnding {session} /></div></section> };
    }
    let Some(card) = &shown else { return html! { <section class="guide" /> } };
    let phase = phase_name(&card.phase);
    let GuideButton { label, command } = main_button(card, session.demo.steps.len());
    let marks = path
        .as_ref()
        .map(|path| path.marks.emit(StepMarksProps { session: Rc::clone(session), open: card.index }));
    let next = onward.next.filter(|_| card.phase == StepPhase::Finished);
    let is_primary = next.is_some()
        || card.is_experiment
        || !matches!(card.phase, StepPhase::Running | StepPhase::Finished | StepPhase::Slider(_));
    let (label, onclick) = match next {
        Some(Destination { to, title }) => (title.to_string(), Callback::from(move |_| to.open())),
        None => (label.to_owned(), on_click(session, command)),
    };
    let is_brief = session.demo.slider.is_empty()
        && session.demo.live_slider.is_none()
        && session.demo.steps.iter().all(|step| step.question.is_none());
    html! {
        <section class={classes!("guide", is_brief.then_some("is-brief"))} aria-label={texts::TITLE} data-test="guide" data-phase={phase}
            data-step={(card.index + 1).to_string()} data-steps={session.demo.steps.len().to_string()}>
            { progress(session, card, marks) }
            <div class="guide-body" aria-live="polite" tabindex="0">{ body(session, card) }{ way_back(session, card) }</div>
            { slider_at(session, card.index) }
            <button type="button" class={classes!("button", "is-big", is_primary.then_some("is-primary"))}
                data-test="proceed" {onclick}>{ label }</button>
        </section>
    }
}

/// Returns the open step. It also gives the arena the roles of that step, and marks what its text names.
#[hook]
pub fn use_card(session: &Rc<LiveSession>) -> Option<StepCard> {
    use_session(session, true);
    // The last card stays while the session catches up, so that the text doesn't flicker.
    let shown = use_mut_ref(|| None);
    if session.state().is_settled()
        || (crate::prerender::IS_ACTIVE && session.state().step_card().phase == StepPhase::Ready)
    {
        shown.replace(Some(session.state().step_card()));
    }
    let card = shown.borrow().clone();
    use_scene_effect((Rc::clone(session), card.clone().unwrap_or_default()), |(session, card)| {
        let mut roles = session.demo.cast.roles.clone();
        roles.retain(|(name, _)| card.roles.iter().all(|(replaced, _)| replaced != name));
        roles.extend_from_slice(&card.roles);
        session.animator.set_roles(roles);
        session.animator.set_sentence(card.sentence());
    });
    card
}

/// Returns the value of `data-phase`.
pub const fn phase_name(phase: &StepPhase) -> &'static str {
    match phase {
        StepPhase::Ready => "ready",
        StepPhase::OffScript => "off-script",
        StepPhase::Running => "running",
        StepPhase::Reached(_) => "reached",
        StepPhase::Missed => "missed",
        StepPhase::Finished => "finished",
        StepPhase::Slider(_) => "slider",
    }
}

/// During an experiment, the steps are the second choice.
fn way_back(session: &Rc<LiveSession>, card: &StepCard) -> Option<Html> {
    let GuideButton { label, command } = script_button(card, session.demo.steps.len());
    card.is_experiment.then(|| html! { <button type="button" class="link" data-test="script" onclick={on_click(session, command)}>{ label }</button> })
}

fn on_click(session: &Rc<LiveSession>, command: SessionCommand) -> Callback<MouseEvent> {
    let session = Rc::clone(session);
    Callback::from(move |_| session.send(command.clone()))
}

fn progress(session: &Rc<LiveSession>, card: &StepCard, marks: Option<Html>) -> Html {
    let open = card.index;
    let total = session.demo.steps.len();
    let mark = |index: usize| {
        let label = AttrValue::from(texts::step(index, total));
        html! {
            <button type="button" class={(index <= open).then_some("is-reached")} aria-label={&label} title={&label}
                aria-current={(index == open).then_some("step")}
                onclick={on_click(session, SessionCommand::GoToStep(index))} />
        }
    };
    let title = match card.phase {
        StepPhase::Slider(_) => texts::SLIDER_RUN.to_owned(),
        StepPhase::Finished => texts::DONE.to_owned(),
        _ => texts::step(open, total),
    };
    let marks = marks.unwrap_or_else(|| (0..total).map(mark).collect());
    html! { <div class="guide-progress"><h2 class="numeric">{ title }</h2>{ marks }</div> }
}

fn body(session: &Rc<LiveSession>, card: &StepCard) -> Html {
    let off_steps = |text: &str| html! { <><p class="quiet">{ text }</p>{ latest_deed(session) }</> };
    let result = match &card.phase {
        StepPhase::OffScript if session.state().has_left_fixed_run() => {
            return off_steps(live_run::LEFT_STEPS);
        }
        StepPhase::Ready | StepPhase::Reached(_) | StepPhase::OffScript if card.is_experiment => {
            return off_steps(texts::EXPERIMENT);
        }
        StepPhase::OffScript => return paragraph("", texts::OFF_SCRIPT),
        StepPhase::Finished => return html! { <GuideEnding {session} /> },
        StepPhase::Missed => {
            let onclick = on_click(session, SessionCommand::GoToStep(card.index));
            let repeat = html! { <button type="button" class="link" {onclick}>{ texts::REPEAT }</button> };
            return Html::from_iter([paragraph("", texts::MISSED), repeat]);
        }
        StepPhase::Reached(result) => Some(result),
        StepPhase::Slider(result) => Some(result).filter(|result| !result.is_empty()),
        StepPhase::Ready | StepPhase::Running => None,
    };
    let verdict =
        card.is_prediction_right().map(|is_right| if is_right { texts::RIGHT } else { texts::WRONG });
    html! {
        <>
            if !card.text.is_empty() { <p class="guide-text">{ introduction(session, card) }</p> }
            { preview(session) }
            if !card.question.is_empty() { { question(session, card) } }
            if let Some(result) = result {
                <p class="guide-result" data-test="step-result"><b>{ verdict }</b>{ marked_text(&session.animator, result) }</p>
                if card.index + 1 == session.demo.steps.len() { { problem_link(session) } }
            }
            if card.phase == StepPhase::Running && card.question.is_empty() { { moment_of_step(session, card) } }
        </>
    }
}

/// A moment of an earlier step would distract from this one.
fn moment_of_step(session: &LiveSession, card: &StepCard) -> Option<Html> {
    let start = session.state().run.record().steps.get(card.index)?.place.at;
    let moment = session.animator.playback().latest_moment()?;
    latest_moment(&session.animator).filter(|_| moment.at >= start)
}

fn question(session: &Rc<LiveSession>, card: &StepCard) -> Html {
    html! {
        <div class="guide-question" role="group" aria-label={texts::PREDICT}>
            { paragraph("", &card.question) }
            { for (0..card.choices.len()).map(|index| choice(session, card, index)) }
        </div>
    }
}

/// The scene marks the subjects of the text until the result or the poster takes its place.
fn introduction(session: &LiveSession, card: &StepCard) -> Html {
    let is_subject = matches!(card.phase, StepPhase::Ready | StepPhase::Running) && card.preview.is_empty();
    if is_subject { marked_text(&session.animator, &card.text) } else { inline(&card.text) }
}

pub fn preview(session: &LiveSession) -> Option<Html> {
    let preview = session.state().preview().filter(|preview| !preview.poster.caption.is_empty()).cloned()?;
    Some(
        html! { <p class="guide-result" data-test="preview-caption">{ marked_text(&session.animator, &preview.poster.caption) }</p> },
    )
}

fn problem_link(session: &LiveSession) -> Option<Html> {
    let address = session.state().offer()?.problem.clone()?;
    Some(html! { <a class="guide-problem" href={format!("#/{address}")}>{ live_run::PROBLEM }</a> })
}

fn choice(session: &Rc<LiveSession>, card: &StepCard, index: usize) -> Html {
    let is_revealed = matches!(card.phase, StepPhase::Reached(_));
    let is_picked = card.prediction == Some(index);
    let (class, icon) = match card.answer.filter(|_| is_revealed) {
        Some(answer) if answer == index => ("guide-choice is-right", Some(IconKind::Pass)),
        Some(_) if is_picked => ("guide-choice is-wrong", Some(IconKind::Fail)),
        _ => ("guide-choice", None),
    };
    html! {
        <button type="button" {class} aria-pressed={is_picked.to_string()} aria-disabled={is_revealed.then_some("true")}
            onclick={on_click(session, SessionCommand::Predict(index))}>
            <span class="guide-mark">if let Some(icon) = icon { <Icon {icon} /> }</span>
            <span class="visually-hidden">{ (icon == Some(IconKind::Pass)).then_some(texts::ANSWER) }</span>
            <span>{ inline(&card.choices[index]) }</span>
        </button>
    }
}

#[component]
fn GuideEnding(SessionProps { session }: &SessionProps) -> Html {
    let is_on_path = use_context::<Option<DemoOnPath>>().flatten().is_some();
    let onward = use_context::<DemoOnward>().unwrap_or_default();
    let is_uncounted =
        use_context::<Rc<PlayFrame>>().is_some_and(|frame| frame.credit() == WinCredit::Uncounted);
    let card = &session.demo.card;
    html! {
        <>
            if !card.summary.is_empty() { { paragraph("guide-result", &card.summary) } }
            if is_uncounted { <p class="quiet" data-test="uncounted">{ texts::UNCOUNTED }</p> }
            if !is_on_path {
                { paragraph("", texts::YOUR_TURN) }<OnSite>{ problem_link(session) }</OnSite><WaysOn demo={&session.demo} />
            } else if !is_uncounted {
                { onward.note }
            }
        </>
    }
}

fn paragraph(class: &'static str, text: &str) -> Html {
    html! { <p {class}>{ inline(text) }</p> }
}

/// Renders only bold text and code, because a placeholder can hold text from the program in a stranger's link.
pub fn inline(text: &str) -> Html {
    render_caption(text, &|range| Html::from(&text[range]))
}
