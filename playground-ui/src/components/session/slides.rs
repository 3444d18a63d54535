//! Presents a live session. Large type leaves room for a few lines only, so a slide has one thing in full size.
//! First that is the question under its text, and then the result under its question.

use super::aftermath::Aftermath;
use super::guide::{inline, main_button};
use super::slider::{nudge, slider};
use crate::components::cluster::{ClusterViewProps, latest_moment, marked_text};
use crate::components::presenter::{
    ClusterPresenter, DeckEdges, PresenterMove, PresenterProps, PresenterRemote, move_by_moments,
    use_deck_edges,
};
use crate::hooks::use_session;
use crate::session::{LiveSession, SessionCommand, StepCard, StepPhase};
use crate::strings::session::guide;
use crate::strings::{cluster::PAUSE, presenter as texts};
use crate::view::is_framed;
use picture::DowntimeReason;
use std::cell::Cell;
use std::rc::Rc;
use trace::ProcessId;
use tracks::lecture::StepRange;
use worker_api::live::LiveAction;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SessionPresenterProps {
    pub session: Rc<LiveSession>,
    pub cluster: ClusterViewProps,
    pub menu_button: Html,
    pub remote: PresenterRemote,
    pub on_exit: Callback<()>,
}

struct SlideDeck {
    session: Rc<LiveSession>,
    edges: DeckEdges,
    skips_questions: Cell<bool>,
}

#[component]
pub fn SessionPresenter(props: &SessionPresenterProps) -> Html {
    let SessionPresenterProps { session, cluster, menu_button, remote, on_exit } = props;
    use_session(session, true);
    let edges = use_deck_edges();
    let deck =
        use_memo((), |()| SlideDeck { session: Rc::clone(session), edges, skips_questions: Cell::default() });
    let moving = Rc::clone(&deck);
    let update = use_force_update();
    let card = use_mut_ref(StepCard::default);
    let on_move = use_callback((), move |input, ()| {
        moving.follow(input);
        update.force_update();
    });
    // The last card stays while the session catches up, so that the text doesn't flicker.
    if session.state().is_settled() {
        card.replace(session.state().step_card());
    }
    let card = card.borrow();
    let total = session.demo.steps.len();
    let mut progress = match card.phase {
        StepPhase::Slider(_) => guide::SLIDER_RUN.to_owned(),
        _ if card.index < total => guide::step(card.index, total),
        _ => String::new(),
    };
    progress.extend(deck.skips_questions.get().then_some(texts::NO_QUESTIONS));
    let caption = match total {
        _ if deck.is_after_action(&card) => Some(html! { <Aftermath {session} /> }),
        0 => cluster.caption.clone(),
        _ => (!deck.is_exploring(&card)).then(|| deck.slide(&card)),
    };
    let frame = yew::props!(PresenterProps {
        title: session.demo.card.title.clone(),
        progress,
        next: deck.next_label(&card).to_owned(),
        keys: &texts::CLUSTER_KEYS[..],
        slider: slider(session).unwrap_or_default(),
        tools: menu_button.clone(),
        remote: remote.clone(),
        on_move,
        on_exit: on_exit.clone(),
    });
    html! { <ClusterPresenter cluster={ClusterViewProps { caption, ..cluster.clone() }} {frame} /> }
}

impl SlideDeck {
    /// While the clock runs outside a step, the demo's captions take the place of the slide.
    fn is_exploring(&self, card: &StepCard) -> bool {
        self.session.animator.is_playing() && !matches!(card.phase, StepPhase::Running | StepPhase::Slider(_))
    }

    /// A step's text can be false after the presenter's own action, such as a crash of the leader that it names.
    fn is_after_action(&self, card: &StepCard) -> bool {
        let state = self.session.state();
        let step_end = state.halt_time();
        let actions = state.actions_by_hand();
        match card.phase {
            _ if !card.preview.is_empty() => false,
            _ if card.is_experiment => true,
            StepPhase::Reached(_) => actions.last().is_some_and(|action| action.place.at >= step_end),
            _ => false,
        }
    }

    /// Returns the steps that a lecture shows, if the session is part of one.
    fn lecture_steps(&self) -> Option<StepRange> {
        let all = StepRange { first: 1, last: self.session.demo.steps.len() };
        self.edges.lecture.as_ref().map(|lecture| lecture.steps.unwrap_or(all))
    }

    /// Returns whether a press in this direction leads to another part of the lecture.
    fn leaves_lecture_part(&self, card: &StepCard, forward: bool) -> bool {
        let Some(steps) = self.lecture_steps() else { return false };
        let number = card.index + 1;
        match card.phase {
            StepPhase::Finished => forward,
            _ if card.is_experiment => false,
            StepPhase::Ready => !forward && number <= steps.first,
            StepPhase::Reached(_) | StepPhase::Missed => forward && number >= steps.last,
            StepPhase::Running | StepPhase::OffScript | StepPhase::Slider(_) => false,
        }
    }

    fn next_label<'a>(&self, card: &'a StepCard) -> &'a str {
        match self.session.demo.steps.len() {
            0 => texts::NEXT,
            _ if self.is_exploring(card) => PAUSE,
            _ if self.leaves_lecture_part(card, true) => texts::NEXT,
            _ if card.phase == StepPhase::Finished && is_framed() && !card.is_experiment => guide::DONE,
            total => main_button(card, total).label,
        }
    }

    fn follow(&self, input: PresenterMove) {
        let session = &self.session;
        let card = session.state().step_card();
        let total = session.demo.steps.len();
        let is_settled = session.state().is_settled();
        match input {
            PresenterMove::ToggleQuestions => self.skips_questions.set(!self.skips_questions.get()),
            PresenterMove::Number(number) => {
                self.nth_node(number).into_iter().for_each(|node| self.toggle_node(node))
            }
            PresenterMove::Slide(change) => nudge(session, change),
            PresenterMove::Start => self.go_to(self.lecture_steps().map_or(0, |steps| steps.first - 1)),
            _ if total == 0 => move_by_moments(&session.animator, input, &self.edges),
            _ if !is_settled => {}
            PresenterMove::Back if self.leaves_lecture_part(&card, false) => self.edges.leave(false),
            PresenterMove::Back if is_framed() && card.is_at_edge(false, total) => self.edges.leave(false),
            PresenterMove::Back => self.go_to(card.previous_index()),
            PresenterMove::Next if self.is_exploring(&card) => session.animator.pause(),
            PresenterMove::Next if self.leaves_lecture_part(&card, true) => self.edges.leave(true),
            PresenterMove::Next
                if card.phase == StepPhase::Finished && is_framed() && !card.is_experiment =>
            {
                self.edges.leave(true)
            }
            PresenterMove::Next => {
                session.send(main_button(&card, total).command);
                if is_framed() && card.is_at_edge(true, total) {
                    self.edges.leave(true);
                }
            }
            // The cluster's presenter carries out the moves of the clock.
            _ => {}
        }
    }

    fn nth_node(&self, number: usize) -> Option<ProcessId> {
        self.session.animator.state().nodes().nth(number.checked_sub(1)?).map(|node| node.id)
    }

    fn is_free(&self) -> bool {
        self.session.state().has_left_fixed_run()
    }

    fn go_to(&self, step: usize) {
        self.session.send(SessionCommand::GoToStep(step));
    }

    fn toggle_node(&self, node: ProcessId) {
        let action = match self.session.animator.state().processes[node.index()].status {
            None => LiveAction::Crash(node),
            Some(DowntimeReason::Paused) => LiveAction::Resume(node),
            Some(_) => LiveAction::Restart(node),
        };
        // At the end of a judged run, Play would start again. So the action comes first.
        self.session.send(SessionCommand::Act(vec![action]));
        self.session.animator.play();
    }

    fn slide(&self, card: &StepCard) -> Html {
        let answer = card.answer.filter(|_| !self.skips_questions.get());
        let animator = &self.session.animator;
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
                if let Some(moment) = latest_moment(animator).filter(|_| self.is_free()) =>
            {
                return moment;
            }
            (StepPhase::OffScript, _) => (Html::default(), inline(guide::OFF_SCRIPT)),
            (StepPhase::Missed, _) => (Html::default(), inline(guide::MISSED)),
            (StepPhase::Finished, _) => (Html::default(), inline(ending(&self.session.demo.card.summary))),
        };
        html! { <p><small class="slide-context">{ context }{ " " }</small>{ content }</p> }
    }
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
