//! Plays a day that has been simulated, and lets the reader look at any of its moments afterwards.

use super::game::{ChallengeGame, ChallengeState, DayEntry};
use trace::Time;
use tracks::challenge::Design;

/// The day plays this many times slower than real time.
const SLOWDOWN: f64 = 2.5;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ClockPhase {
    /// The day hasn't been asked for, or couldn't be run.
    Idle,
    Waiting(DayEntry),
    Playing(Time),
    Paused(Time),
    Over,
    /// The day is over, and the reader has moved the slider to this time.
    Reviewing(Time),
}

impl ClockPhase {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Waiting(_) => "waiting",
            Self::Playing(_) => "playing",
            Self::Paused(_) => "paused",
            Self::Over | Self::Reviewing(_) => "over",
        }
    }

    pub const fn is_over(self) -> bool {
        matches!(self, Self::Over | Self::Reviewing(_))
    }

    pub const fn tells_story(self) -> bool {
        matches!(self, Self::Over)
    }
}

impl ChallengeGame {
    /// Runs the day, or skips to its end.
    pub fn press(&self) {
        match self.phase.get() {
            ClockPhase::Playing(_) | ClockPhase::Paused(_) => self.change(ChallengeState::finish_day),
            ClockPhase::Waiting(_) => {}
            ClockPhase::Idle | ClockPhase::Over | ClockPhase::Reviewing(_) => self.run_day(),
        }
    }

    pub fn set_playing(&self, plays: bool) {
        match (self.phase.get(), plays) {
            (ClockPhase::Playing(now), false) => {
                self.change(|state| state.phase.set(ClockPhase::Paused(now)))
            }
            (ClockPhase::Paused(now), true) => self.change(|state| state.phase.set(ClockPhase::Playing(now))),
            (ClockPhase::Idle | ClockPhase::Over | ClockPhase::Reviewing(_), true) => self.run_day(),
            _ => {}
        }
    }

    pub fn tick(&self, elapsed_ms: f64) {
        let ClockPhase::Playing(now) = self.phase.get() else { return };
        let next = now + Time((elapsed_ms * 1_000.0 / SLOWDOWN) as u64);
        if self.scene.run.as_ref().is_some_and(|run| next < run.end) {
            self.phase.set(ClockPhase::Playing(next));
        } else {
            self.change(ChallengeState::finish_day);
        }
    }

    /// Ends the day, and shows this time of it.
    pub fn review(&self, time: Time) {
        self.change(|state| {
            state.finish_day();
            state.phase.set(ClockPhase::Reviewing(time));
        });
    }

    /// Returns the time up to which the meters and the strip show results.
    pub fn known_until(&self) -> Option<Time> {
        let run = self.scene.run.as_ref()?;
        Some(if let ClockPhase::Playing(now) | ClockPhase::Paused(now) = self.phase.get() {
            now
        } else {
            run.end
        })
    }

    /// Returns the time on the arena. A day without a story rests in its middle, where it has most to show.
    pub fn shown_time(&self) -> Option<Time> {
        let run = self.scene.run.as_ref()?;
        Some(match self.phase.get() {
            ClockPhase::Playing(now) | ClockPhase::Paused(now) | ClockPhase::Reviewing(now) => now,
            _ => run
                .story
                .as_ref()
                .map_or_else(|| Design::time_of(run.design.day.length_ms() / 2), |story| story.moment),
        })
    }
}
