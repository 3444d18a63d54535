//! Presents a live session. Large type leaves room for a few lines only, so a slide has one thing in full size.
//! First that is the question under its text, and then the result under its question.

use super::aftermath::Aftermath;
use super::controls::SessionControls;
use super::guide::inline;
use super::slider::slider;
use crate::components::cluster::{ClusterView, ClusterViewProps, SceneSwitch, latest_moment, marked_text};
use crate::components::controls::dom::{find_in_page, focus};
use crate::components::presenter::Presenter;
use crate::hooks::use_session;
use crate::session::{LiveSession, StepCard, StepPhase};
use crate::strings::presenter as texts;
use crate::strings::session::guide;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SessionPresenterProps {
    pub controls: Rc<SessionControls>,
    pub cluster: ClusterViewProps,
    pub menu_button: Html,
    pub skips_questions: bool,
}

#[component]
pub fn SessionPresenter(props: &SessionPresenterProps) -> Html {
    let SessionPresenterProps { controls, cluster, menu_button, skips_questions } = props;
    let session = &controls.session;
    use_session(session, true);
    let shown = use_mut_ref(|| (StepCard::default(), Some(texts::NEXT.to_owned())));
    // The last card stays while the session catches up, so that the text doesn't flicker.
    if session.state().is_settled() {
        shown.replace((session.state().step_card(), controls.frame.next_label()));
    }
    let (card, next) = shown.borrow().clone();
    let next = if session.state().worker.failure.is_some() { controls.frame.next_label() } else { next };
    let total = session.demo.steps.len();
    let last = controls.frame.stage().steps.map_or(total, |steps| steps.last);
    let mut progress = match card.phase {
        StepPhase::Slider(_) => guide::SLIDER_RUN.to_owned(),
        _ if card.index < total => guide::step(card.index, last.clamp(card.index + 1, total)),
        _ => String::new(),
    };
    progress.extend(skips_questions.then_some(texts::NO_QUESTIONS));
    let caption = match total {
        _ if is_after_action(session, &card) => Some(html! { <Aftermath {session} /> }),
        0 => cluster.caption.clone(),
        _ => (!controls.play.is_exploring(&card)).then(|| slide(session, &card, *skips_questions)),
    };
    // After a pointer has pressed the switch, Space must still play and pause.
    let onclick = |event: MouseEvent| focus(find_in_page(".presenter .arena").filter(|_| event.detail() > 0));
    let tools = html! { <><span {onclick}><SceneSwitch animator={session.animator.clone()} /></span>{ menu_button.clone() }</> };
    let cluster = ClusterViewProps { caption, is_projected: true, ..cluster.clone() };
    let layout = Callback::from(move |actions| html! { <ClusterView {actions} ..cluster.clone() /> });
    html! {
        <Presenter frame={&controls.frame} {next} {progress} keys={&texts::CLUSTER_KEYS[..]} {tools} layout={Some(layout)}
            slider={slider(session).unwrap_or_default()} remote={controls.remote.clone()} />
    }
}

/// A step's text can be false after the presenter's own action, such as a crash of the leader that it names.
fn is_after_action(session: &LiveSession, card: &StepCard) -> bool {
    let state = session.state();
    let step_end = state.halt_time();
    let actions = state.actions_by_hand();
    match card.phase {
        _ if !card.preview.is_empty() => false,
        _ if card.is_experiment => true,
        StepPhase::Reached(_) => actions.last().is_some_and(|action| action.place.at >= step_end),
        _ => false,
    }
}

fn slide(session: &LiveSession, card: &StepCard, skips_questions: bool) -> Html {
    let answer = card.answer.filter(|_| !skips_questions);
    let animator = &session.animator;
    let (context, content) = match (&card.phase, answer) {
        _ if !card.preview.is_empty() => (inline(&card.text), inline(&card.preview)),
        (StepPhase::Running, None) if card.text.is_empty() => {
            return latest_moment(animator).unwrap_or_default();
        }
        (StepPhase::Ready | StepPhase::Running, Some(_)) => (inline(&card.text), question(card)),
        (StepPhase::Ready | StepPhase::Running, None) => (Html::default(), inline(&card.text)),
        (StepPhase::Reached(result), Some(answer)) => {
            let answer = choice(&card.choices[answer], "slide-choice is-right");
            (Html::from_iter([inline(&card.question), " ".into(), answer]), marked_text(animator, result))
        }
        (StepPhase::Reached(result), None) => (Html::default(), marked_text(animator, result)),
        (StepPhase::Slider(result), _) => (inline(&card.text), inline(result)),
        (StepPhase::OffScript, _)
            if let Some(moment) =
                latest_moment(animator).filter(|_| session.state().has_left_fixed_run()) =>
        {
            return moment;
        }
        (StepPhase::OffScript, _) => (Html::default(), inline(guide::OFF_SCRIPT)),
        (StepPhase::Missed, _) => (Html::default(), inline(guide::MISSED)),
        (StepPhase::Finished, _) => (Html::default(), inline(ending(&session.demo.card.summary))),
    };
    html! { <p><small class="slide-context">{ context }{ " " }</small>{ content }</p> }
}

fn ending(summary: &str) -> &str {
    if summary.is_empty() { guide::YOUR_TURN } else { summary }
}

fn question(card: &StepCard) -> Html {
    html! {
        <>
            <strong>{ inline(&card.question) }{ " " }</strong>
            <span class="slide-choices">{ for card.choices.iter().map(|text| choice(text, "slide-choice")) }</span>
        </>
    }
}

/// A choice has no letter or number, because those keys have other meanings. Remote controls even send B.
fn choice(text: &str, class: &'static str) -> Html {
    html! { <span {class}>{ inline(text) }{ " " }</span> }
}
