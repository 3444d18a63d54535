//! Implements the engine's [`Process`] for a learner's program, and explains the program's errors.
//!
//! An exception loses its traceback when a worker catches it. So each new exception triggers a replay of the
//! incarnation, in which the failing job runs uncaught. Programs without errors are never replayed.

use super::NodeRules;
use super::failures::{KnownFailures, failure_effect, has_type_of};
use super::input_log::InputLog;
use super::refusals::RefusalLog;
use super::replay::{NodeRecording, ReplayTarget};
use super::runtime::NodeRuntime;
use super::state::HandlerFailure;
use crate::api::NODE;
use crate::explain::{self, UnwindPath};
use crate::program::NodeProgram;
use engine::{Context, Effect, FieldChange, Input, Process, ViewUpdate};
use monty_types::MontyException;
use std::sync::Arc;
use trace::{Diagnostic, Severity, TracebackFrame, Value, Variable};

/// Creates the nodes that run one Python program.
#[derive(Debug)]
pub struct ScriptNodes {
    program: Arc<NodeProgram>,
}

impl ScriptNodes {
    #[must_use]
    pub fn new(program: NodeProgram) -> Self {
        Self { program: Arc::new(program) }
    }

    /// Creates a node, or fails if the program uses a name that the rules withhold.
    pub fn node(&self, rules: &NodeRules) -> Result<ScriptProcess, Diagnostic> {
        match self.program.find_withheld_use(&rules.withheld) {
            Some(diagnostic) => Err(diagnostic),
            None => Ok(ScriptProcess::new(Arc::clone(&self.program), rules.clone())),
        }
    }
}

/// A node that runs a learner's script.
#[derive(Debug)]
pub struct ScriptProcess {
    program: Arc<NodeProgram>,
    rules: NodeRules,
    known_failures: KnownFailures,
    refusals: RefusalLog,
    runtime: Option<NodeRuntime>,
    input_log: Option<InputLog>,
    reads_text: bool,
    accepts_connections: bool,
}

impl ScriptProcess {
    fn new(program: Arc<NodeProgram>, rules: NodeRules) -> Self {
        Self {
            program,
            rules,
            known_failures: KnownFailures::default(),
            refusals: RefusalLog::default(),
            runtime: None,
            input_log: None,
            reads_text: false,
            accepts_connections: false,
        }
    }

    /// Returns `None` if the program has ended.
    pub(crate) fn peek(&mut self) -> Option<(&NodeProgram, monty::PeekedSession<'_>)> {
        Some((&self.program, self.runtime.as_mut()?.interpreter.peek()?))
    }

    fn start(&mut self, context: &mut Context<'_>) {
        self.input_log = self.program.locates_errors.then(|| InputLog::new(context));
        let runtime = self.runtime.insert(NodeRuntime::new(context, &self.rules, None));
        runtime.state.recorder.clone_from(&self.program.recorder);
        let result = self.refusals.watch(&self.program, runtime, context, |runtime, context| {
            runtime.start(&self.program, false, context)
        });
        self.finish(result, ReplayTarget::Nothing, context);
    }

    /// Appends the errors and the exit of a handler call. They must fit within the limit on effects, so they
    /// displace earlier effects if necessary.
    fn finish(
        &mut self,
        result: Result<(), MontyException>,
        target: ReplayTarget,
        context: &mut Context<'_>,
    ) {
        if let Some(runtime) = &self.runtime {
            (self.reads_text, self.accepts_connections) =
                (runtime.state.reads_text, runtime.state.accepts_connections);
        }
        context.effects.iter_mut().for_each(|effect| self.fill_source_lines(effect));
        let effects = self.final_effects(result, target, context);
        let remaining = context.limits.effects_per_handler_max.saturating_sub(effects.len());
        context.effects.truncate(remaining);
        context.effects.extend(effects);
    }

    /// Adds the source text to frames that have only a line number.
    fn fill_source_lines(&self, effect: &mut Effect) {
        if let Effect::ProgramError(diagnostic) = effect {
            for frame in diagnostic.frames.iter_mut().filter(|frame| frame.code.is_empty()) {
                frame.code = explain::shorten_line(self.program.line(frame.file.as_deref(), frame.line));
            }
        }
    }

    fn final_effects(
        &mut self,
        result: Result<(), MontyException>,
        target: ReplayTarget,
        context: &Context<'_>,
    ) -> Vec<Effect> {
        let mut effects = Vec::new();
        let Some(runtime) = &mut self.runtime else { return effects };
        let failures = std::mem::take(&mut runtime.state.failures);
        let (has_dropped_output, has_exited) =
            (std::mem::take(&mut runtime.state.has_dropped_output), runtime.state.has_exited);
        let top_level_failure = runtime.state.top_level_failure.take();
        for failure in &failures {
            effects.push(failure_effect(failure, self.explain(failure, context), &self.rules));
        }
        if has_dropped_output {
            effects.push(Effect::ProgramError(Box::new(explain::too_many_effects(
                context.limits.effects_per_handler_max,
            ))));
        }
        match result {
            // `node.exit()` aborts the interpreter, which is not an error.
            Err(_) if has_exited => {
                self.runtime = None;
                effects.push(Effect::Exit);
            }
            Err(exception) => {
                let in_task = top_level_failure.filter(|failure| has_type_of(&exception, failure));
                let crash = in_task.and_then(|failure| self.replay_failure(&failure, context));
                let effect = self.termination_effect(&exception, target, context);
                effects.push(crash.map_or(effect, |diagnostic| Effect::Crash(Box::new(diagnostic))));
            }
            Ok(()) => {}
        }
        effects
    }

    /// Returns a crash if the program raised the exception, or aborts the run if a limit caused it.
    fn termination_effect(
        &mut self,
        exception: &MontyException,
        target: ReplayTarget,
        context: &Context<'_>,
    ) -> Effect {
        // The interpreter is dropped first, because the replay may need its memory.
        let (script_names, last_job, io_logs) =
            self.runtime.take().map_or_else(Default::default, |runtime| {
                (
                    runtime.script_names.clone(),
                    runtime.job_count(),
                    (runtime.state.io_log, runtime.state.inspection_io_log),
                )
            });
        let target = if target == ReplayTarget::Nothing { ReplayTarget::Job(last_job) } else { target };
        let (program, rules, io_logs) = (&*self.program, &self.rules, (&io_logs.0, &io_logs.1));
        let recording =
            self.input_log.as_ref().map(|input_log| NodeRecording { program, rules, input_log, io_logs });
        let Some((message, advice)) = explain::limit_explanation(exception, "a handler") else {
            let unwind_path = || recording.as_ref()?.unwind_path(exception, target, context);
            let mut error = self.diagnostic(exception, &script_names, &unwind_path);
            error.advice =
                recording.and_then(|node| node.key_advice(&error, target, context)).or(error.advice);
            return Effect::Crash(Box::new(error));
        };
        let mut diagnostic = self.diagnostic(exception, &script_names, &|| None);
        (diagnostic.severity, diagnostic.message, diagnostic.advice) =
            (Severity::Fatal, message, Some(advice));
        diagnostic.topic = explain::limit_topic(exception);
        if let Some(recording) = recording.filter(|_| diagnostic.frames.is_empty()) {
            self.locate_endless_loop(&mut diagnostic, &recording, target, context);
        }
        Effect::Abort(Box::new(diagnostic))
    }

    /// Evaluates the program's view with `inspect`.
    fn inspect_view(
        &mut self,
        context: &mut Context<'_>,
        inspect: impl FnOnce(&mut NodeRuntime, &mut Context<'_>) -> Result<(), MontyException>,
    ) -> Option<Value> {
        let runtime = self.runtime.as_mut()?;
        runtime.state.view = None;
        let result = inspect(runtime, context);
        let view = runtime.state.view.take();
        self.finish(result, ReplayTarget::View, context);
        let effects = std::mem::take(context.effects);
        context.effects.extend(effects.into_iter().map(downgrade_to_error));
        view
    }

    fn explain(&mut self, failure: &HandlerFailure, context: &Context<'_>) -> Diagnostic {
        let inputs = self.input_log.as_ref().map_or(0, |log| log.entries().len());
        let mut known = std::mem::take(&mut self.known_failures);
        let diagnostic = known.explain(failure, inputs, || self.replay_failure(failure, context));
        self.known_failures = known;
        diagnostic
    }

    /// Replays the incarnation until the failing job raises, and explains that exception.
    fn replay_failure(&self, failure: &HandlerFailure, context: &Context<'_>) -> Option<Diagnostic> {
        let target = if failure.is_in_view() { ReplayTarget::View } else { ReplayTarget::Job(failure.job) };
        let state = &self.runtime.as_ref()?.state;
        let io_logs = (&state.io_log, &state.inspection_io_log);
        let recording = NodeRecording {
            program: &self.program,
            rules: &self.rules,
            input_log: self.input_log.as_ref()?,
            io_logs,
        };
        let (runtime, replayed) = recording.replay(false, target, context)?;
        let exception = replayed.err().filter(|exception| has_type_of(exception, failure))?;
        let unwind_path = || recording.unwind_path(&exception, target, context);
        let mut error = self.diagnostic(&exception, &runtime.script_names, &unwind_path);
        // The next replay may need this one's memory.
        drop(runtime);
        error.advice = recording.key_advice(&error, target, context).or(error.advice);
        Some(error)
    }

    /// Replays the incarnation with instrumented loops, and adds the loop that hit the limit to the
    /// diagnostic.
    fn locate_endless_loop(
        &self,
        diagnostic: &mut Diagnostic,
        recording: &NodeRecording<'_>,
        target: ReplayTarget,
        context: &Context<'_>,
    ) {
        let Some((runtime, Err(exception))) = recording.replay(true, target, context) else { return };
        diagnostic.frames = self.diagnostic(&exception, &runtime.script_names, &|| None).frames;
        if let Some(location) = runtime.state.last_loop.filter(|_| diagnostic.frames.is_empty()) {
            let code = explain::shorten_line(self.program.line(location.file.as_deref(), location.line));
            diagnostic.frames.push(TracebackFrame { code, ..location.frame() });
        }
    }

    /// Converts an exception to a diagnostic. `script_names` are the traceback names of the program's files.
    fn diagnostic(
        &self,
        exception: &MontyException,
        script_names: &[String],
        unwind_path: &dyn Fn() -> Option<UnwindPath>,
    ) -> Diagnostic {
        let sources: Vec<_> =
            self.program.files.iter().zip(script_names.iter().map(String::as_str)).collect();
        Diagnostic {
            severity: Severity::Error,
            ..explain::diagnostic(exception, &sources, NODE, unwind_path)
        }
    }
}

/// An inspection may only report errors, so a crash or an abort becomes an error too.
fn downgrade_to_error(effect: Effect) -> Effect {
    match effect {
        Effect::Crash(diagnostic) | Effect::Abort(diagnostic) => Effect::ProgramError(diagnostic),
        other => other,
    }
}

/// Parses the prelude's delta of a dict view. `[field]` removes a field, and `[field, value]` sets it.
/// `[field, prefix_len, suffix]` keeps the first `prefix_len` items of a list and appends `suffix`.
fn parse_view_changes(view: Option<Value>) -> ViewUpdate {
    let field = |change: &Value| {
        let Value::List(parts) = change else { return None };
        Some(match parts.as_slice() {
            [Value::Text(name)] => (name.clone(), FieldChange::Removed),
            [Value::Text(name), value] => (name.clone(), FieldChange::Whole(value.clone())),
            [Value::Text(name), Value::Int(prefix_len), Value::List(suffix)] => (
                name.clone(),
                FieldChange::Spliced {
                    prefix_len: usize::try_from(*prefix_len).ok()?,
                    suffix: suffix.clone(),
                },
            ),
            _ => return None,
        })
    };
    match view.as_ref().and_then(|view| view.get("changes")) {
        Some(Value::List(changes)) => ViewUpdate::Fields(changes.iter().filter_map(field).collect()),
        _ => ViewUpdate::Whole(view),
    }
}

impl Process for ScriptProcess {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        if matches!(input, Input::Start) {
            return self.start(context);
        }
        if let Some(input_log) = &mut self.input_log {
            input_log.record(input, context);
        }
        let Some(runtime) = &mut self.runtime else { return };
        let result = self
            .refusals
            .watch(&self.program, runtime, context, |runtime, context| runtime.handle(input, context));
        self.finish(result, ReplayTarget::Nothing, context);
    }

    fn on_crash(&mut self) {
        self.runtime = None;
        self.input_log = None;
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        let runtime = match &self.runtime {
            Some(runtime) => Some(runtime.fork()?),
            None => None,
        };
        Some(Box::new(Self {
            program: Arc::clone(&self.program),
            rules: self.rules.clone(),
            known_failures: self.known_failures.clone(),
            refusals: self.refusals.clone(),
            runtime,
            input_log: self.input_log.clone(),
            reads_text: self.reads_text,
            accepts_connections: self.accepts_connections,
        }))
    }

    fn refusal(&self) -> Option<Diagnostic> {
        self.refusals.first(&self.program)
    }

    fn reads_text(&self) -> bool {
        self.reads_text
    }

    fn accepts_connections(&self) -> bool {
        self.accepts_connections
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Vec<Variable> {
        self.runtime.as_mut().map(|runtime| runtime.variables(context).into_json()).unwrap_or_default()
    }

    fn native_variables(
        &mut self,
        context: &mut Context<'_>,
    ) -> Option<Box<dyn std::any::Any + Send + Sync>> {
        Some(Box::new(self.runtime.as_mut()?.variables(context)))
    }

    fn as_any(&mut self) -> Option<&mut dyn std::any::Any> {
        Some(self)
    }

    fn state_key(&mut self, context: &mut Context<'_>) -> Option<String> {
        self.runtime.as_mut().filter(|_| !self.program.may_hide_state)?.state_key(context)
    }

    fn take_executed_lines(&mut self, context: &mut Context<'_>) -> Vec<u32> {
        match self.runtime.as_mut().and_then(|runtime| runtime.report("lines", context)) {
            Some(Value::List(lines)) => {
                lines.iter().filter_map(|line| line.as_int()?.try_into().ok()).collect()
            }
            _ => Vec::new(),
        }
    }

    fn take_timed_out_request(&mut self) -> Option<i64> {
        self.runtime.as_mut()?.state.timed_out_rpc.take()
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.inspect_view(context, |runtime, context| runtime.inspect("view", context))
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        parse_view_changes(
            self.inspect_view(context, |runtime, context| runtime.inspect_changes(fields, context)),
        )
    }
}
