//! Presents a live session. Large type leaves room for a few lines only, so a step shows one thing at a time:
//! its text, its question, and its result.

use super::guide::{inline, main_button};
use crate::components::cluster::ClusterViewProps;
use crate::components::presenter::{Presenter, PresenterMove, move_by_moments};
use crate::hooks::use_session;
use crate::session::{LiveSession, SessionCommand, StepCard, StepPhase};
use crate::strings::session::guide;
use crate::strings::{cluster::PAUSE, presenter as texts};
use crate::view::{is_framed, return_keys};
use picture::DowntimeReason;
use protocol::live::LiveAction;
use std::cell::Cell;
use std::rc::Rc;
use trace::ProcessId;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SessionPresenterProps {
    pub session: Rc<LiveSession>,
    pub cluster: ClusterViewProps,
    pub on_exit: Callback<()>,
}

struct SlideDeck {
    session: Rc<LiveSession>,
    /// The index of the step whose question is on screen.
    asked: Cell<Option<usize>>,
    skips_questions: Cell<bool>,
}

#[component]
pub fn SessionPresenter(SessionPresenterProps { session, cluster, on_exit }: &SessionPresenterProps) -> Html {
    use_session(session, true);
    let deck = use_memo((), |()| SlideDeck {
        session: Rc::clone(session),
        asked: Cell::default(),
        skips_questions: Cell::default(),
    });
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
    let mut progress = if card.index < total { guide::step(card.index, total) } else { String::new() };
    progress.extend(deck.skips_questions.get().then_some(texts::NO_QUESTIONS));
    let caption = (total > 0 && !deck.is_exploring(&card)).then(|| deck.slide(&card));
    html! {
        <Presenter cluster={ClusterViewProps { caption, ..cluster.clone() }} title={session.demo.card.title.clone()}
            {progress} next={deck.next_label(&card).to_owned()} keys={&texts::SESSION_KEYS[..]} {on_move} {on_exit} />
    }
}

impl SlideDeck {
    /// While the clock runs outside a step, the demo's captions take the place of the slide.
    fn is_exploring(&self, card: &StepCard) -> bool {
        self.session.player.is_playing() && card.phase != StepPhase::Running
    }

    fn is_asking(&self, card: &StepCard) -> bool {
        self.asked.get() == Some(card.index) && !self.skips_questions.get()
    }

    fn asks_next(&self, card: &StepCard) -> bool {
        let has_question = !card.question.is_empty() && !self.skips_questions.get();
        card.phase == StepPhase::Ready && has_question && !self.is_asking(card)
    }

    fn next_label<'a>(&self, card: &'a StepCard) -> &'a str {
        match self.session.demo.steps.len() {
            0 => texts::NEXT,
            _ if self.is_exploring(card) => PAUSE,
            _ if self.asks_next(card) => texts::ASK,
            _ if card.phase == StepPhase::Finished && is_framed() => guide::DONE,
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
            PresenterMove::Start => self.go_to(0),
            _ if total == 0 => move_by_moments(&session.player, input),
            _ if !is_settled => {}
            PresenterMove::Back if self.is_asking(&card) => self.go_to(card.index),
            PresenterMove::Back if is_framed() && card.is_at_edge(false, total) => return_keys(),
            PresenterMove::Back => self.go_to(card.previous_index()),
            PresenterMove::Next if self.is_exploring(&card) => session.player.pause(),
            PresenterMove::Next if self.asks_next(&card) => self.asked.set(Some(card.index)),
            PresenterMove::Next if card.phase == StepPhase::Finished && is_framed() => return_keys(),
            PresenterMove::Next if card.phase == StepPhase::Finished => self.go_to(0),
            PresenterMove::Next => {
                session.send(main_button(&card, total).2);
                if is_framed() && card.is_at_edge(true, total) {
                    return_keys();
                }
            }
        }
    }

    fn go_to(&self, step: usize) {
        self.asked.take();
        self.session.send(SessionCommand::GoToStep(step));
    }

    fn toggle_node(&self, node: ProcessId) {
        let action = match self.session.player.state().processes[node.index()].status {
            None => LiveAction::Crash(node),
            Some(DowntimeReason::Paused) => LiveAction::Resume(node),
            Some(_) => LiveAction::Restart(node),
        };
        self.session.player.play();
        self.session.send(SessionCommand::Act(vec![action]));
    }

    fn slide(&self, card: &StepCard) -> Html {
        let text = match &card.phase {
            StepPhase::Ready | StepPhase::Running if self.is_asking(card) => return question(card),
            StepPhase::Ready | StepPhase::Running => &card.text,
            StepPhase::Reached(result) => result,
            StepPhase::OffScript => guide::OFF_SCRIPT,
            StepPhase::Missed => guide::MISSED,
            StepPhase::Finished => &self.session.demo.card.summary,
        };
        let answer =
            card.answer.filter(|_| self.is_asking(card) && matches!(card.phase, StepPhase::Reached(_)));
        html! { <p>{ answer.map(|index| choice(card, index, "slide-choice is-right")) }{ inline(text) }</p> }
    }
}

/// A question of one line rarely makes sense alone, and it leaves room for the step's text in smaller type.
fn question(card: &StepCard) -> Html {
    let has_room = card.question.chars().count() <= 50 && card.text.chars().count() <= 220;
    html! {
        <p>
            if has_room { <small class="slide-context">{ inline(&card.text) }{ " " }</small> }
            <strong>{ inline(&card.question) }</strong><br />
            { for (0..card.choices.len()).map(|index| choice(card, index, "slide-choice")) }
        </p>
    }
}

/// The letter lets a room vote by a show of hands.
fn choice(card: &StepCard, index: usize, class: &'static str) -> Html {
    let letter = ('A'..).nth(index).map(String::from);
    html! { <span {class}><b>{ letter }</b>{ " " }{ inline(&card.choices[index]) }{ " " }</span> }
}
