//! Replays one incarnation of a node to get the traceback of an error. The replay uses the recorded inputs
//! and I/O results, and has no effect on the run.

use super::NodeRules;
use super::input_log::InputLog;
use super::io_log::IoLog;
use super::runtime::NodeRuntime;
use super::{lookups, unwinding};
use crate::explain::{NO_SUCH_KEY, UnwindPath};
use crate::program::NodeProgram;
use engine::{Context, Disk, DiskRules, Drive, Random, Streams};
use monty_types::MontyException;
use trace::{Diagnostic, Time};

/// The code whose exception the replay leaves uncaught, so that it keeps its traceback.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplayTarget {
    Nothing,
    Job(u64),
    View,
}

impl ReplayTarget {
    const fn job(self) -> Option<u64> {
        match self {
            Self::Job(job) => Some(job),
            Self::Nothing | Self::View => None,
        }
    }
}

/// Everything needed to replay the current incarnation.
pub struct NodeRecording<'a> {
    pub program: &'a NodeProgram,
    pub rules: &'a NodeRules,
    pub input_log: &'a InputLog,
    /// The I/O results of the handlers, and those of the last inspection.
    pub io_logs: (&'a IoLog, &'a IoLog),
}

impl NodeRecording<'_> {
    /// Replays all recorded inputs, or returns `None` if a log is incomplete. `count_iterations` runs the
    /// version with instrumented loops.
    pub fn replay(
        &self,
        count_iterations: bool,
        target: ReplayTarget,
        context: &Context<'_>,
    ) -> Option<(NodeRuntime, Result<(), MontyException>)> {
        let io_log = self.io_logs.0.for_replay()?;
        let inspection_io_log = self.io_logs.1.for_replay()?;
        if !self.input_log.is_complete() {
            return None;
        }
        let mut disk = Drive::new(Disk::new(DiskRules::default()));
        let mut effects = Vec::new();
        let (mut chooser, mut choices) = (Random { seed: 0 }, 0);
        let mut streams = Streams::default();
        let mut replay_context = Context {
            me: context.me,
            event: None,
            incarnation: context.incarnation,
            now: Time::ZERO,
            clock: self.input_log.start_clocks.clock,
            uncertainty: self.input_log.start_clocks.uncertainty,
            seed: self.input_log.seed,
            directory: context.directory,
            disk: &mut disk,
            streams: &mut streams,
            signer: context.signer,
            limits: context.limits,
            effects: &mut effects,
            // The chooser is unused, because a script draws random numbers from its own seed.
            chooser: &mut chooser,
            choices: &mut choices,
        };
        let mut runtime = NodeRuntime::new(&replay_context, self.rules, target.job());
        (runtime.state.io_log, runtime.state.inspection_io_log) = (io_log, inspection_io_log);
        let result = self.feed_inputs(&mut runtime, count_iterations, target, &mut replay_context);
        Some((runtime, result))
    }

    /// Replays with instrumented statements, and returns those that the exception left.
    pub fn unwind_path(
        &self,
        exception: &MontyException,
        target: ReplayTarget,
        context: &Context<'_>,
    ) -> Option<UnwindPath> {
        let mut program = self.program.clone();
        for (index, file) in program.files.iter_mut().enumerate() {
            file.text = unwinding::instrument(&file.text, index).into();
        }
        let (runtime, result) =
            NodeRecording { program: &program, ..*self }.replay(false, target, context)?;
        result.err().filter(|replayed| replayed.exc_type() == exception.exc_type())?;
        let (last, ..) = runtime.state.unwound.last()?;
        let reports = runtime.state.unwound.iter().filter(|(number, ..)| number == last);
        Some(reports.map(|(_, file, line)| (*file, *line)).collect())
    }

    /// Replays a `KeyError` with instrumented lookups, and returns advice that names the keys of the dict.
    pub fn key_advice(
        &self,
        error: &Diagnostic,
        target: ReplayTarget,
        context: &Context<'_>,
    ) -> Option<String> {
        error.advice.as_ref().filter(|advice| advice.starts_with(NO_SUCH_KEY))?;
        let (frame, mut program) = (error.frames.last()?, self.program.clone());
        let mut files = program.files.iter_mut().filter(|file| file.file.as_deref() == frame.file.as_deref());
        let file = files.find(|file| !file.line(frame.line).is_empty())?;
        file.text = lookups::instrument(&file.text, frame.line)?.into();
        let (runtime, _) = NodeRecording { program: &program, ..*self }.replay(false, target, context)?;
        runtime.state.missed_lookup?.advice(error)
    }

    fn feed_inputs(
        &self,
        runtime: &mut NodeRuntime,
        count_iterations: bool,
        target: ReplayTarget,
        replay_context: &mut Context<'_>,
    ) -> Result<(), MontyException> {
        runtime.start(self.program, count_iterations, replay_context)?;
        for entry in self.input_log.entries() {
            (replay_context.now, replay_context.clock) = (entry.clocks.now, entry.clocks.clock);
            replay_context.uncertainty = entry.clocks.uncertainty;
            replay_context.effects.clear();
            runtime.handle(entry.input(), replay_context)?;
        }
        if target == ReplayTarget::View { runtime.inspect("uncaught_view", replay_context) } else { Ok(()) }
    }
}
