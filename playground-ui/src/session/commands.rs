//! Everything that a viewer can do to a session, apart from moving its clock.

use super::StepPhase;
use super::bookmark::SessionBookmark;
use super::state::{SeekGoal, SessionState, cluster_start};
use crate::describe::actions::action_phrase;
use crate::strings::session::status as texts;
use std::rc::Rc;
use trace::Time;
use tracks::demo::Guide;
use worker_api::live::{
    LiveAction, LiveRun, LiveSetup, Place, PlacedAction, RunStart, SessionRecord, TooManyActions,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionCommand {
    /// Performs actions at the displayed moment, as one change.
    Act(Vec<LiveAction>),
    /// Adds an action that comes after all others, and may be far ahead of the displayed moment.
    Append(PlacedAction),
    /// Presses the demo's button with this index.
    Press(usize),
    /// Runs the open step, skips to its result, or opens the next step.
    Proceed,
    /// Does what the Play button means at this point of the steps.
    Play,
    /// Plays up to the next change of the scene, to show what follows from the viewer's action.
    PlayToChange,
    /// Sets the scene of the open step, if it has one.
    SetScene,
    /// Shows the end of the run for this position of the demo's slider.
    Slide(usize),
    /// Performs the actions of the first step without the guide, because many clusters are idle until then.
    Start,
    /// Picks the choice with this index for the open step's question.
    Predict(usize),
    /// Forgets all actions, and plays the demo up to the step with this index. Index 0 starts again.
    GoToStep(usize),
    /// Forgets the viewer's actions, and shows the end of the step with this index.
    ShowResult(usize),
    /// Forgets the viewer's actions, and plays the step with this index.
    PlayStep(usize),
    /// Brings back the step, the moment and the changes that the viewer can undo, and pauses there.
    Restore(Box<SessionBookmark>),
    /// Like `GoToStep`, but also returns to the built-in code.
    ReturnToScript(usize),
    Undo,
    /// Pauses at this place, which the run may not have reached yet.
    Seek(Place),
    /// Plays the same actions from the start, with other programs.
    Replay(Box<LiveSetup>),
    /// Starts again with another cluster.
    Rebuild(Box<LiveSetup>),
    Confirm(&'static str),
    /// Names the failed check whose witness the viewer is stepping through.
    OpenCheck(Option<String>),
    /// Ends a judged run at this time and hides its failures, while the viewer predicts the rest.
    HoldAt(Option<Time>),
    Warn(Option<String>),
    RetryWorker,
}

impl SessionState {
    pub(super) fn accept(&mut self, command: SessionCommand) {
        use SessionCommand::{Act, Play, PlayToChange, Press, Proceed, Start};
        if self.is_settled() || !matches!(command, Act(_) | Press(_) | Proceed | Play | PlayToChange | Start)
        {
            self.perform(command);
        } else if !self.deferred.contains(&command) {
            self.deferred.push(command);
        }
    }

    pub(super) fn perform(&mut self, command: SessionCommand) {
        if let Err(error) = self.try_perform(command) {
            self.warning = Some(error.to_string());
        }
    }

    fn try_perform(&mut self, command: SessionCommand) -> Result<(), TooManyActions> {
        match command {
            SessionCommand::Act(actions) => self.act(actions)?,
            SessionCommand::Append(action) => {
                self.run.edit(self.place(), |record| record.actions.push(action))?
            }
            SessionCommand::Press(index) => self.press(index)?,
            SessionCommand::Start => self.start_unguided()?,
            SessionCommand::Proceed => self.proceed()?,
            SessionCommand::Play => self.play()?,
            SessionCommand::PlayToChange => {
                self.resume();
                self.animator.play_to_change();
            }
            SessionCommand::SetScene => self.set_scene()?,
            SessionCommand::Slide(position) => self.slide(position)?,
            SessionCommand::Predict(choice) => self.predict(choice),
            SessionCommand::GoToStep(index) => self.restart(self.start().clone(), index)?,
            SessionCommand::ShowResult(index) => self.show_result(index)?,
            SessionCommand::PlayStep(index) => self.play_step(index)?,
            SessionCommand::Restore(bookmark) => self.return_to(*bookmark),
            SessionCommand::ReturnToScript(index) => self.restart(self.scripted_start(), index)?,
            SessionCommand::Undo => self.undo(),
            SessionCommand::Seek(place) => self.jump(SeekGoal::Place(place)),
            SessionCommand::Replay(setup) => {
                self.replace(SessionRecord { start: (*setup).into(), ..self.run.record().clone() })?;
                self.jump(SeekGoal::Start);
                self.resume();
            }
            SessionCommand::Rebuild(setup) => self.restart((*setup).into(), 0)?,
            SessionCommand::Confirm(text) => self.feedback = Some(text.to_owned()),
            SessionCommand::OpenCheck(check) => self.open_check(check),
            SessionCommand::HoldAt(time) => self.hold_at(time),
            SessionCommand::Warn(warning) => self.warning = warning,
            SessionCommand::RetryWorker => self.worker.forgive(),
        }
        Ok(())
    }

    fn act(&mut self, actions: Vec<LiveAction>) -> Result<(), TooManyActions> {
        if actions.is_empty() || !self.can_act() {
            return Ok(());
        }
        let phrases: Vec<_> = actions.iter().map(|action| action_phrase(&self.run.trace, action)).collect();
        let place = self.place();
        let replaces = self.has_future();
        let caution = self.caution(&actions);
        let actions = actions.into_iter().map(|action| PlacedAction { place, action });
        self.replace_future(|_, run| run.edit(place, |record| record.actions.extend(actions)))?;
        self.adopt_as_step(place);
        let advice = if self.animator.is_playing() { "" } else { texts::PRESS_PLAY };
        let remark = if replaces { texts::REPLACED } else { advice };
        self.branch(Some(texts::acted(&phrases.join(" and "), remark)));
        self.warning = caution;
        self.destination = Some(SeekGoal::AfterLastAction);
        Ok(())
    }

    fn start_unguided(&mut self) -> Result<(), TooManyActions> {
        let place = self.place();
        let actions = self.guide.get_mut().step_actions(&self.run, place).unwrap_or_default();
        if !actions.is_empty() {
            self.replace_future(|_, run| run.edit(place, |record| record.actions.extend(actions)))?;
            self.branch(None);
        }
        self.resume();
        Ok(())
    }

    fn press(&mut self, index: usize) -> Result<(), TooManyActions> {
        let place = self.place();
        let replaces = self.has_future();
        let demo = Rc::clone(&self.demo);
        if let Some(button) = demo.buttons.get(index).filter(|button| self.button(button).is_enabled) {
            self.replace_future(|guide, run| guide.press(run, place, button))?;
            self.adopt_as_step(place);
            self.branch(replaces.then(|| texts::REPLACED.to_owned()));
            self.resume();
        }
        Ok(())
    }

    /// Returns the start for which the steps were written.
    fn scripted_start(&self) -> RunStart {
        match self.start() {
            RunStart::Cluster(setup) => cluster_start(&self.demo, Some(setup.seed)),
            other => other.clone(),
        }
    }

    /// The steps that have started stay, so that the worker needn't simulate them again.
    fn show_result(&mut self, index: usize) -> Result<(), TooManyActions> {
        let count = index.saturating_add(1).min(self.demo.steps.len());
        let mut record = self.run.record().clone();
        let has_held_actions = self.steps.open.phase == StepPhase::Ready
            && self.steps.is_guided()
            && self.steps.open.index < count;
        if record.has_own_actions() || has_held_actions || self.slider_position().is_some() {
            record = SessionRecord::new(self.start().clone());
        }
        record.steps.truncate(count);
        record.actions.truncate(record.steps.last().map_or(0, |step| step.actions.end));
        self.replace(record)?;
        self.steps.reopen(false);
        self.jump(SeekGoal::AfterSteps(count));
        Ok(())
    }

    fn play_step(&mut self, index: usize) -> Result<(), TooManyActions> {
        match index.checked_sub(1) {
            Some(previous) => self.show_result(previous)?,
            None => self.restart(self.start().clone(), 0)?,
        }
        self.deferred.push(SessionCommand::Play);
        Ok(())
    }

    fn restart(&mut self, start: RunStart, step: usize) -> Result<(), TooManyActions> {
        if self.run.record().has_own_actions() {
            self.animator.restore_chart_scales();
        }
        self.replace(SessionRecord::new(start))?;
        self.steps.reopen(true);
        self.jump(SeekGoal::AfterSteps(step));
        self.deferred.push(SessionCommand::SetScene);
        Ok(())
    }

    fn slide(&mut self, position: usize) -> Result<(), TooManyActions> {
        let record =
            self.start().cluster().and_then(|setup| self.demo.slider_record(setup.clone(), position));
        let Some(record) = record.filter(|record| record != self.run.record()) else { return Ok(()) };
        self.replace(record)?;
        self.jump(SeekGoal::AfterSteps(self.run.record().steps.len()));
        Ok(())
    }

    fn undo(&mut self) {
        let started = self.run.record().steps.len();
        let Some(place) = self.run.undo() else { return };
        if self.run.record().steps.len() != started {
            self.steps.reopen(!self.needs_scene());
        }
        self.jump(SeekGoal::Place(place));
        self.feedback = Some(texts::UNDONE.to_owned());
    }

    fn replace(&mut self, record: SessionRecord) -> Result<(), TooManyActions> {
        self.run.edit(self.place(), |current| *current = record)
    }

    /// Returns whether an action at the cursor would replace something that the viewer has seen or done.
    pub(super) fn has_future(&self) -> bool {
        self.is_in_past || self.past_actions() < self.run.record().actions.len()
    }

    /// Counts the actions before the cursor. A paused cursor can be at an action's place, but before its events.
    fn past_actions(&self) -> usize {
        let place = self.place();
        let events = self.animator.cursor().events;
        let placed = self.run.record().actions.partition_point(|action| action.place <= place);
        let first_unseen =
            self.run.results.iter().take(placed).position(|result| result.event_count > events);
        first_unseen.filter(|_| !self.animator.is_playing()).unwrap_or(placed)
    }

    /// Forgets everything after the cursor, and then makes one edit. One undo reverts both.
    pub(super) fn replace_future(
        &mut self,
        edit: impl FnOnce(&mut Guide, &mut LiveRun) -> Result<(), TooManyActions>,
    ) -> Result<(), TooManyActions> {
        let place = self.place();
        let kept = self.past_actions();
        self.run.edit(place, |record| {
            record.actions.truncate(kept);
            record.steps.retain(|step| step.actions.start < kept || step.actions.end == kept);
            record.truncate(place);
        })?;
        edit(self.guide.get_mut(), &mut self.run)?;
        self.run.merge_last_change();
        Ok(())
    }

    /// Makes the cursor the present, after a change of the record.
    pub(super) fn branch(&mut self, feedback: Option<String>) {
        self.feedback = feedback;
        self.warning = None;
        self.seen_until = Time::ZERO;
        self.is_in_past = false;
        self.worker.forgive();
    }

    pub(super) fn jump(&mut self, destination: SeekGoal) {
        self.branch(None);
        self.deferred.clear();
        self.touches.clear();
        self.steps.has_resumed = false;
        self.destination = Some(destination);
        self.animator.pause();
    }

    /// The limit comes first, because an animator that is at the end of its run would start from the beginning.
    pub(super) fn resume(&self) {
        if !self.shows_report() {
            self.animator.set_limit(self.run.known_until(), false);
        }
        self.animator.play();
    }
}
