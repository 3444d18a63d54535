//! Plays a live session. Its script is its guided steps, or else its key moments.

use super::{FrameAction, PlayOutcome, PlayPlace, PlayStage, Playable};
use crate::address::{Address, Parameter, Route, SHOWN};
use crate::session::{LiveSession, SessionCommand, SessionState, StepCard, StepPhase, Touch};
use crate::strings::session::guide;
use crate::strings::{cluster::PAUSE, common, presenter};
use links::SessionLink;
use picture::{DowntimeReason, SLOWDOWNS};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use trace::Time;
use tracks::demo::DemoCard;
use tracks::lecture::StepRange;
use worker_api::live::{LiveAction, SessionRecord};

pub struct ClusterPlay {
    session: Rc<LiveSession>,
    pub skips_questions: Cell<bool>,
    /// The last link to the viewer's own changes, and the record that it holds.
    own_link: RefCell<Option<(SessionRecord, String)>>,
}

impl PartialEq for ClusterPlay {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

pub struct GuideButton<'a> {
    pub label: &'a str,
    pub command: SessionCommand,
}

pub fn main_button(card: &StepCard, total: usize) -> GuideButton<'_> {
    if card.is_experiment {
        GuideButton { label: guide::PLAY_ON, command: SessionCommand::PlayToChange }
    } else {
        script_button(card, total)
    }
}

/// Like [`main_button`], but the button leads on through the steps even after the viewer has acted.
pub fn script_button(card: &StepCard, total: usize) -> GuideButton<'_> {
    let next = if card.index + 1 == total { guide::FINISH } else { guide::NEXT };
    let button = |label, command| GuideButton { label, command };
    match card.phase {
        StepPhase::Ready => button(card.button.as_str(), SessionCommand::Proceed),
        StepPhase::OffScript => button(guide::RETURN, SessionCommand::ReturnToScript(card.index)),
        StepPhase::Running => button(guide::SKIP, SessionCommand::Proceed),
        StepPhase::Reached(_) | StepPhase::Missed => button(next, SessionCommand::Proceed),
        StepPhase::Finished => button(guide::AGAIN, SessionCommand::GoToStep(0)),
        StepPhase::Slider(_) => button(guide::LEAVE_SLIDER, SessionCommand::GoToStep(card.index)),
    }
}

/// The effect of one press of the clicker.
enum ClusterAdvance {
    Pause,
    Send(SessionCommand),
    /// Plays to the next key moment.
    Play,
    Jump,
}

impl ClusterPlay {
    pub fn new(session: &Rc<LiveSession>) -> Self {
        Self { session: Rc::clone(session), skips_questions: Cell::default(), own_link: RefCell::default() }
    }

    fn has_guide(&self) -> bool {
        self.session.state().is_guided() && !self.session.demo.steps.is_empty()
    }

    /// Returns the link to the viewer's own actions and setup, which is empty without any. While the clock runs, the link
    /// stays at the last of them. The viewer's own program stays out of the address, because a link would hide its draft.
    fn own_link(&self, state: &SessionState) -> String {
        let record = state.run.record();
        let mut kept = self.own_link.borrow_mut();
        if !self.session.animator.is_playing() || kept.as_ref().is_none_or(|(linked, _)| linked != record) {
            let is_sandbox = self.session.demo.steps.is_empty();
            let has_own_setup = is_sandbox && state.start().cluster() != self.session.demo.cluster();
            let has_draft = state.runs_edited_code() || (is_sandbox && state.start().program().is_some());
            let is_wanted = (record.has_own_actions() || has_own_setup) && !has_draft;
            let link = is_wanted.then(|| SessionLink::new(&state.run, state.place()).encode());
            // A reload then opens the start, because no link can hold this much.
            let link = link.and_then(Result::ok).filter(|link| !link.omits_program);
            *kept = Some((record.clone(), link.map(|link| link.text).unwrap_or_default()));
        }
        kept.as_ref().expect("the first call makes the link").1.clone()
    }

    /// While the clock runs outside a step, the demo's captions take the place of that step.
    pub fn is_exploring(&self, card: &StepCard) -> bool {
        self.session.animator.is_playing() && !matches!(card.phase, StepPhase::Running | StepPhase::Slider(_))
    }

    fn advance(&self, forward: bool, stage: PlayStage) -> Option<(String, ClusterAdvance)> {
        if !self.has_guide() {
            return Some((presenter::NEXT.to_owned(), self.advance_by_moments(forward, stage)?));
        }
        let total = self.session.demo.steps.len();
        let StepRange { first, last } = stage.steps.unwrap_or(StepRange { first: 1, last: total });
        let mut card = self.session.state().step_card();
        if !forward {
            return Some((String::new(), ClusterAdvance::Send(way_back(&card, first - 1)?)));
        }
        // An experiment with nothing more to show gives way to the steps.
        let is_quiet = self.session.state().has_fallen_quiet();
        card.is_experiment &= !is_quiet;
        if self.is_exploring(&card) && !is_quiet {
            return Some((PAUSE.to_owned(), ClusterAdvance::Pause));
        }
        let has_ended = match card.phase {
            _ if card.is_experiment => false,
            StepPhase::Finished => stage.has_neighbours,
            StepPhase::Reached(_) | StepPhase::Missed => {
                stage.steps.is_some() && card.index + 1 >= last.min(total)
            }
            _ => false,
        };
        let GuideButton { label, command } = main_button(&card, total);
        (!has_ended).then(|| (label.to_owned(), ClusterAdvance::Send(command)))
    }

    fn advance_by_moments(&self, forward: bool, stage: PlayStage) -> Option<ClusterAdvance> {
        let animator = &self.session.animator;
        // A live cluster has no end.
        let is_endless = forward && animator.playback().is_live() && animator.is_playing();
        match (forward, animator.is_playing()) {
            _ if animator.is_at_edge(forward) || (is_endless && stage.has_neighbours) => None,
            (true, false) => Some(ClusterAdvance::Play),
            _ => Some(ClusterAdvance::Jump),
        }
    }

    fn follow_script(&self, forward: bool, stage: PlayStage) {
        let animator = &self.session.animator;
        match self.advance(forward, stage).expect("the frame has asked for the label").1 {
            ClusterAdvance::Pause => animator.pause(),
            // A press that comes before its card would be meant for the one before.
            ClusterAdvance::Send(_) if stage.is_presenting && !self.session.state().is_settled() => {}
            ClusterAdvance::Send(command) => self.session.send(command),
            ClusterAdvance::Play => {
                animator.set_stops_at_moments(true);
                animator.play();
            }
            ClusterAdvance::Jump => animator.jump(forward),
        }
    }

    fn change_speed(&self, is_slower: bool) {
        let current = self.session.animator.slowdown();
        let mut factors = SLOWDOWNS.into_iter();
        let next = if is_slower {
            factors.find(|factor| *factor > current)
        } else {
            factors.rfind(|factor| *factor < current)
        };
        self.session.animator.set_slowdown(next.unwrap_or(current));
    }

    /// An unused slider goes to its first position.
    fn nudge_slider(&self, forward: bool) {
        let session = &self.session;
        let moved = |position: Option<usize>| {
            position.map_or(0, |position| if forward { position + 1 } else { position.saturating_sub(1) })
        };
        if let Some(slider) = &session.demo.live_slider {
            let position = moved(session.state().knob());
            return session.touch(Touch::Slide(position.min(slider.positions.len() - 1)));
        }
        let position = moved(session.state().slider_position());
        session.send(SessionCommand::Slide(position));
    }

    fn toggle_node(&self, number: usize) {
        let cluster = self.session.animator.state();
        let Some(node) = number.checked_sub(1).and_then(|index| cluster.nodes().nth(index)) else { return };
        let action = match node.status {
            None => LiveAction::Crash(node.id),
            Some(DowntimeReason::Paused) => LiveAction::Resume(node.id),
            Some(_) => LiveAction::Restart(node.id),
        };
        // At the end of a judged run, Play would start again. So the action comes first.
        self.session.send(SessionCommand::Act(vec![action]));
        self.session.animator.play();
    }
}

/// Going back shows the states of the way forward in turn: the start of a step, and then the result before it.
fn way_back(card: &StepCard, first: usize) -> Option<SessionCommand> {
    let is_at_start =
        card.phase == StepPhase::Finished || (card.phase == StepPhase::Ready && !card.is_experiment);
    if is_at_start {
        (card.index > first).then(|| SessionCommand::ShowResult(card.index - 1))
    } else {
        Some(SessionCommand::GoToStep(card.index))
    }
}

impl Playable for ClusterPlay {
    fn card(&self) -> DemoCard {
        self.session.demo.card.clone()
    }

    fn start(&self, route: &Route) -> Option<Address> {
        self.session.address(route)
    }

    fn place(&self) -> Option<PlayPlace> {
        let state = self.session.state();
        let index = state.open_step()?;
        let step = if index == 0 { String::new() } else { (index + 1).to_string() };
        let mut parameters = vec![(Parameter::Step, step.clone())];
        if self.has_guide() {
            parameters.push((Parameter::Result, if state.shows_result() { SHOWN } else { "" }.to_owned()));
        }
        if self.has_guide() || (self.session.demo.steps.is_empty() && state.judged.is_none()) {
            parameters.push((Parameter::Session, self.own_link(&state)));
        }
        let is_done = state.is_guided() && !state.has_open_step();
        Some(PlayPlace {
            parameters,
            moves: step,
            outcome: if is_done { PlayOutcome::Done } else { PlayOutcome::Open },
        })
    }

    fn offers(&self, action: FrameAction, stage: PlayStage) -> bool {
        let LiveSession { demo, animator, .. } = &*self.session;
        match action {
            FrameAction::Advance { .. } => stage.is_presenting || self.has_guide(),
            // In a frame, these keys must lead back to the slides, and a live session has no last moment.
            FrameAction::Jump { forward } if stage.has_neighbours => {
                demo.steps.is_empty() && !animator.playback().is_live() && !animator.is_at_edge(forward)
            }
            FrameAction::Slide { .. } => !demo.slider.is_empty() || demo.live_slider.is_some(),
            FrameAction::ToggleQuestions => demo.steps.iter().any(|step| step.question.is_some()),
            FrameAction::SwitchView => animator.has_picture_box(),
            _ => true,
        }
    }

    fn advance_label(&self, forward: bool, stage: PlayStage) -> Option<String> {
        let label = self.advance(forward, stage)?.0;
        Some(if self.session.state().worker.failure.is_some() { common::RETRY.to_owned() } else { label })
    }

    fn has_nothing_to_show(&self) -> bool {
        let card = self.session.state().step_card();
        self.has_guide() && card.phase == StepPhase::Finished && !card.is_experiment
    }

    fn perform(&self, action: FrameAction, stage: PlayStage) {
        let animator = &self.session.animator;
        match action {
            FrameAction::Advance { forward } => self.follow_script(forward, stage),
            FrameAction::Restart => {
                self.session.send(SessionCommand::GoToStep(stage.steps.map_or(0, |steps| steps.first - 1)));
            }
            FrameAction::TogglePlay => animator.toggle(),
            FrameAction::Pause => animator.pause(),
            FrameAction::Step { forward } => animator.step(forward),
            FrameAction::Jump { forward } => animator.jump(forward),
            FrameAction::Seek { forward } => {
                animator.seek(if forward { Time(u64::MAX) } else { Time::ZERO });
                animator.pause();
            }
            FrameAction::Speed { is_slower } => self.change_speed(is_slower),
            FrameAction::Slide { forward } => self.nudge_slider(forward),
            FrameAction::Number(number) => self.toggle_node(number),
            FrameAction::ToggleQuestions => self.skips_questions.update(|skips| !skips),
            // The presenter presses the scene's own switch.
            FrameAction::SwitchView => {}
        }
    }
}
