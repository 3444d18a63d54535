//! Presents a live session. Large type leaves room for a few lines only, so a slide has one thing in full size.
//! First that is the question under its text, and then the result under its question.

use super::guide::{inline, main_button};
use super::slider::{nudge, slider};
use crate::components::cluster::{ClusterViewProps, latest_moment, marked_text};
use crate::components::presenter::{Presenter, PresenterMove, PresenterRemote, move_by_moments};
use crate::hooks::use_session;
use crate::session::{LiveSession, SessionCommand, StepCard, StepPhase};
use crate::strings::session::guide;
use crate::strings::{cluster::PAUSE, presenter as texts};
use crate::view::{is_framed, return_keys};
use picture::DowntimeReason;
use std::cell::Cell;
use std::rc::Rc;
use trace::ProcessId;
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
    skips_questions: Cell<bool>,
}

#[component]
pub fn SessionPresenter(props: &SessionPresenterProps) -> Html {
    let SessionPresenterProps { session, cluster, menu_button, remote, on_exit } = props;
    use_session(session, true);
    let deck = use_memo((), |()| SlideDeck { session: Rc::clone(session), skips_questions: Cell::default() });
    let (moving, update, card) = (Rc::clone(&deck), use_force_update(), use_mut_ref(StepCard::default));
    let on_move = use_callback((), move |input, ()| {
        moving.follow(input);
        update.force_update();
    });
    // The last card stays while the session catches up, so that the text doesn't flicker.
    if session.state().is_settled() {
        card.replace(session.state().step_card());
    }
    let (card, total) = (card.borrow(), session.demo.steps.len());
    let mut progress = match card.phase {
        StepPhase::Slider(_) => guide::SLIDER_RUN.to_owned(),
        _ if card.index < total => guide::step(card.index, total),
        _ => String::new(),
    };
    progress.extend(deck.skips_questions.get().then_some(texts::NO_QUESTIONS));
    let caption = match total {
        0 => cluster.caption.clone(),
        _ => (!deck.is_exploring(&card)).then(|| deck.slide(&card)),
    };
    html! {
        <Presenter cluster={ClusterViewProps { caption, ..cluster.clone() }} title={session.demo.card.title.clone()}
            {progress} slider={slider(session)} next={deck.next_label(&card).to_owned()} keys={&texts::SESSION_KEYS[..]}
            menu_button={menu_button.clone()} remote={remote.clone()} {on_move} {on_exit} />
    }
}

impl SlideDeck {
    /// While the clock runs outside a step, the demo's captions take the place of the slide.
    fn is_exploring(&self, card: &StepCard) -> bool {
        self.session.player.is_playing() && !matches!(card.phase, StepPhase::Running | StepPhase::Slider(_))
    }

    fn next_label<'a>(&self, card: &'a StepCard) -> &'a str {
        match self.session.demo.steps.len() {
            0 => texts::NEXT,
            _ if self.is_exploring(card) => PAUSE,
            _ if card.phase == StepPhase::Finished && is_framed() && !card.is_experiment => guide::DONE,
            total => main_button(card, total).1,
        }
    }

    fn follow(&self, input: PresenterMove) {
        let session = &self.session;
        let (card, total) = (session.state().step_card(), session.demo.steps.len());
        let is_settled = session.state().is_settled();
        match input {
            PresenterMove::ToggleQuestions => self.skips_questions.set(!self.skips_questions.get()),
            PresenterMove::Node(node) => self.toggle_node(node),
            PresenterMove::Slide(change) => nudge(session, change),
            PresenterMove::Start => self.go_to(0),
            _ if total == 0 => move_by_moments(&session.player, input),
            _ if !is_settled => {}
            PresenterMove::Back if is_framed() && card.is_at_edge(false, total) => return_keys(),
            PresenterMove::Back => self.go_to(card.previous_index()),
            PresenterMove::Next if self.is_exploring(&card) => session.player.pause(),
            PresenterMove::Next
                if card.phase == StepPhase::Finished && is_framed() && !card.is_experiment =>
            {
                return_keys()
            }
            PresenterMove::Next => {
                session.send(main_button(&card, total).2);
                if is_framed() && card.is_at_edge(true, total) {
                    return_keys();
                }
            }
        }
    }

    fn is_free(&self) -> bool {
        self.session.state().has_left_fixed_run()
    }

    /// A step's result can be false after the presenter's own action, such as a crash of the leader that it names.
    fn moment_after_action(&self) -> Option<Html> {
        let state = self.session.state();
        let (step_end, actions) = state.actions_by_hand();
        let has_acted = actions.last().is_some_and(|action| action.place.at >= step_end);
        latest_moment(&self.session.player).filter(|_| has_acted)
    }

    fn go_to(&self, step: usize) {
        self.session.send(SessionCommand::GoToStep(step));
    }

    fn toggle_node(&self, node: ProcessId) {
        let action = match self.session.player.state().processes[node.index()].status {
            None => LiveAction::Crash(node),
            Some(DowntimeReason::Paused) => LiveAction::Resume(node),
            Some(_) => LiveAction::Restart(node),
        };
        // At the end of a judged run, Play would start again. So the action comes first.
        self.session.send(SessionCommand::Act(vec![action]));
        self.session.player.play();
    }

    fn slide(&self, card: &StepCard) -> Html {
        let (answer, player) = (card.answer.filter(|_| !self.skips_questions.get()), &self.session.player);
        let (context, content) = match (&card.phase, answer) {
            _ if !card.preview.is_empty() => (inline(&card.text), inline(&card.preview)),
            _ if let Some(moment) = latest_moment(player).filter(|_| card.is_experiment) => return moment,
            (StepPhase::Running, None) if card.text.is_empty() => {
                return latest_moment(player).unwrap_or_default();
            }
            (StepPhase::Ready | StepPhase::Running, Some(_)) => (inline(&card.text), question(card)),
            (StepPhase::Ready | StepPhase::Running, None) => (Html::default(), inline(&card.text)),
            (StepPhase::Reached(_), _) if let Some(moment) = self.moment_after_action() => return moment,
            (StepPhase::Reached(result), Some(answer)) => {
                let answer = choice(&card.choices[answer], "slide-choice is-right");
                (Html::from_iter([inline(&card.question), " ".into(), answer]), marked_text(player, result))
            }
            (StepPhase::Reached(result), None) => (Html::default(), marked_text(player, result)),
            (StepPhase::Slider(result), _) => (inline(&card.text), inline(result)),
            (StepPhase::OffScript, _)
                if let Some(moment) = latest_moment(player).filter(|_| self.is_free()) =>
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
