//! Everything that a viewer can do to a session, apart from moving its clock.

use super::state::{SeekGoal, SessionState};
use crate::describe::actions::action_phrase;
use crate::strings::session::status as texts;
use trace::Time;
use trace::live::{LiveAction, LiveSetup, PlacedAction, SessionRecord, TooManyActions};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionCommand {
    /// Performs actions at the displayed moment, as one change.
    Act(Vec<LiveAction>),
    /// Presses the demo's button with this index.
    Press(usize),
    /// Starts the open step, skips to its result, or opens the next step.
    Proceed,
    /// Picks the choice with this index for the open step's question.
    Predict(usize),
    /// Forgets all actions, and plays the demo up to the step with this index. Index 0 starts again.
    GoToStep(usize),
    Undo,
    /// Plays the same actions from the start, with other programs.
    Replay(Box<LiveSetup>),
    /// Starts again with another cluster.
    Rebuild(Box<LiveSetup>),
    Confirm(&'static str),
    Warn(Option<String>),
    RetryWorker,
}

impl SessionState {
    pub(super) fn accept(&mut self, command: SessionCommand) {
        use SessionCommand::{Act, Press, Proceed};
        if self.is_settled() || !matches!(command, Act(_) | Press(_) | Proceed) {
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
            SessionCommand::Press(index) => self.press(index)?,
            SessionCommand::Proceed => self.proceed()?,
            SessionCommand::Predict(choice) => self.predict(choice),
            SessionCommand::GoToStep(index) => self.restart(self.setup().clone(), index)?,
            SessionCommand::Undo => self.undo(),
            SessionCommand::Replay(setup) => {
                self.replace(SessionRecord { setup: *setup, ..self.run.record().clone() })?;
                self.jump(SeekGoal::Start);
                self.resume();
            }
            SessionCommand::Rebuild(setup) => self.restart(*setup, 0)?,
            SessionCommand::Confirm(text) => self.feedback = Some(text.to_owned()),
            SessionCommand::Warn(warning) => self.warning = warning,
            SessionCommand::RetryWorker => self.worker.forgive(),
        }
        Ok(())
    }

    fn act(&mut self, actions: Vec<LiveAction>) -> Result<(), TooManyActions> {
        if actions.is_empty() {
            return Ok(());
        }
        let phrases: Vec<_> = actions.iter().map(|action| action_phrase(&self.run.trace, action)).collect();
        let (place, replaces, mut record) = (self.place(), self.has_future(), self.run.record().clone());
        record.truncate(place);
        record.actions.extend(actions.into_iter().map(|action| PlacedAction { place, action }));
        self.replace(record)?;
        self.adopt_as_step(place);
        let advice = if self.player.is_playing() { "" } else { texts::PRESS_PLAY };
        self.branch(Some(texts::acted(
            &phrases.join(" and "),
            if replaces { texts::REPLACED } else { advice },
        )));
        self.destination = Some(SeekGoal::AfterLastAction);
        Ok(())
    }

    fn press(&mut self, index: usize) -> Result<(), TooManyActions> {
        let (place, replaces) = (self.place(), self.has_future());
        if let Some(button) = self.demo.buttons.get(index).filter(|button| self.button(button).1) {
            self.guide.get_mut().press(&mut self.run, place, button)?;
            self.adopt_as_step(place);
            self.branch(replaces.then(|| texts::REPLACED.to_owned()));
            self.resume();
        }
        Ok(())
    }

    fn restart(&mut self, setup: LiveSetup, step: usize) -> Result<(), TooManyActions> {
        self.replace(SessionRecord::new(setup))?;
        self.steps.reopen();
        self.jump(SeekGoal::AfterSteps(step));
        Ok(())
    }

    fn undo(&mut self) {
        let started = self.run.record().steps.len();
        let Some(place) = self.run.undo() else { return };
        if self.run.record().steps.len() != started {
            self.steps.reopen();
        }
        self.jump(SeekGoal::Place(place));
        self.feedback = Some(texts::UNDONE.to_owned());
    }

    fn replace(&mut self, record: SessionRecord) -> Result<(), TooManyActions> {
        self.run.edit(self.place(), |current| *current = record)
    }

    /// Returns whether an action at the cursor would replace something that the viewer has seen or done.
    pub(super) fn has_future(&self) -> bool {
        self.is_in_past || self.run.record().actions.last().is_some_and(|last| last.place > self.place())
    }

    /// Makes the cursor the present, after a change of the record.
    pub(super) fn branch(&mut self, feedback: Option<String>) {
        (self.feedback, self.warning) = (feedback, None);
        (self.seen_until, self.is_in_past) = (Time::ZERO, false);
        self.worker.forgive();
    }

    fn jump(&mut self, destination: SeekGoal) {
        self.branch(None);
        self.deferred.clear();
        self.destination = Some(destination);
        self.player.pause();
    }

    /// The limit comes first, because a player that is at the end of its run would start from the beginning.
    pub(super) fn resume(&self) {
        self.player.set_limit(self.run.known_until(), false);
        self.player.play();
    }
}
