//! Living a life again, to find the lines of what went wrong in it: the same inputs, the same outcomes,
//! and nothing of it happens.

use super::Rules;
use super::core::Core;
use super::input_log::InputLog;
use super::outcomes::Outcomes;
use crate::program::Program;
use engine::{Context, Disk, DiskRules, Drive, Random, Streams};
use monty_types::MontyException;
use trace::Time;

/// What a life that is lived again lets arrive here, uncaught, with the lines it came through.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Watched {
    Nothing,
    Job(u64),
    View,
}

impl Watched {
    const fn job(self) -> Option<u64> {
        match self {
            Self::Job(job) => Some(job),
            Self::Nothing | Self::View => None,
        }
    }
}

/// A life as it was so far.
pub struct Past<'a> {
    pub program: &'a Program,
    pub rules: &'a Rules,
    pub input_log: &'a InputLog,
    /// What came of what it did, and of the last look at it.
    pub outcomes: (&'a Outcomes, &'a Outcomes),
}

impl Past<'_> {
    /// Lives it again, up to its end so far; `None` when not all of it is known. `ticks` says that its
    /// loops count their rounds.
    pub fn replay(
        &self,
        ticks: bool,
        watched: Watched,
        context: &Context<'_>,
    ) -> Option<(Core, Result<(), MontyException>)> {
        let (Some(outcomes), Some(looked)) =
            (self.outcomes.0.for_another_time(), self.outcomes.1.for_another_time())
        else {
            return None;
        };
        if !self.input_log.is_whole() {
            return None;
        }
        let mut disk = Drive::new(Disk::new(DiskRules::default()));
        let mut effects = Vec::new();
        let (mut chooser, mut choices) = (Random { seed: 0 }, 0);
        let mut streams = Streams::default();
        let mut replay_context = Context {
            me: context.me,
            incarnation: context.incarnation,
            now: Time::ZERO,
            clock: self.input_log.birth.clock,
            uncertainty: self.input_log.birth.uncertainty,
            seed: self.input_log.seed,
            directory: context.directory,
            disk: &mut disk,
            streams: &mut streams,
            signer: context.signer,
            effects: &mut effects,
            // A script draws its random numbers itself, from its seed.
            chooser: &mut chooser,
            choices: &mut choices,
        };
        let mut core = Core::new(&replay_context, self.rules, watched.job());
        (core.state.outcomes, core.state.looked) = (outcomes, looked);
        let lived = self.live(&mut core, ticks, watched, &mut replay_context);
        Some((core, lived))
    }

    fn live(
        &self,
        core: &mut Core,
        ticks: bool,
        watched: Watched,
        replay_context: &mut Context<'_>,
    ) -> Result<(), MontyException> {
        core.start(self.program, ticks, replay_context)?;
        for entry in self.input_log.entries() {
            (replay_context.now, replay_context.clock) = (entry.clocks.now, entry.clocks.clock);
            replay_context.uncertainty = entry.clocks.uncertainty;
            replay_context.effects.clear();
            core.handle(entry.input(), replay_context)?;
        }
        if watched == Watched::View { core.inspect("watch", replay_context) } else { Ok(()) }
    }
}
