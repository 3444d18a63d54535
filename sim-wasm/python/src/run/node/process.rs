//! Implements the engine's [`Process`] for a learner's program, and turns the program's errors into effects.

use super::NodeRules;
use super::failures::{FailureExplainer, failure_effect};
use super::lost_calls::{LostCallReporter, note_after};
use super::refusals::NodeRefusal;
use super::runtime::NodeRuntime;
use super::state::HandlerFailure;
use super::watcher::StepWatcher;
use crate::explain;
use crate::interpreter::error::PythonError;
use crate::run::node::peeked::PeekedNode;
use crate::run::node_program::NodeProgram;
use engine::{Context, Effect, FieldChange, Input, Process, ViewUpdate};
use std::sync::Arc;
use trace::{Diagnostic, Severity, Snapshot, Value};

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
        match self.program.code.find_withheld_use(&rules.withheld) {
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
    explainer: FailureExplainer,
    lost_calls: LostCallReporter,
    refusal: Option<NodeRefusal>,
    runtime: Option<NodeRuntime>,
    /// The lines that have run since the engine last took them.
    executed_lines: Vec<u32>,
    reads_text: bool,
    accepts_connections: bool,
}

impl ScriptProcess {
    fn new(program: Arc<NodeProgram>, rules: NodeRules) -> Self {
        Self {
            program,
            rules,
            explainer: FailureExplainer::default(),
            lost_calls: LostCallReporter::default(),
            refusal: None,
            runtime: None,
            executed_lines: Vec::new(),
            reads_text: false,
            accepts_connections: false,
        }
    }

    /// Returns `None` if the program has ended.
    pub(crate) fn peek(&mut self) -> Option<PeekedNode<'_>> {
        self.runtime.as_mut()?.peek(&self.program)
    }

    /// In a live session, a program without a view shows its top-level variables.
    fn default_view(&mut self) -> Option<Value> {
        self.program.has_default_view.then(|| self.peek()?.default_view())?
    }

    /// Lets the running program take a step under a watcher.
    fn step(
        &mut self,
        context: &mut Context<'_>,
        step: impl FnOnce(&mut NodeRuntime, &NodeProgram, &mut Context<'_>) -> Result<(), PythonError>,
    ) -> Result<(), PythonError> {
        let program = &*self.program;
        let Some(runtime) = &mut self.runtime else { return Ok(()) };
        let (result, watcher) = monty::watch(StepWatcher::new(program), || {
            runtime.recorded(program, context, |runtime, context| step(runtime, program, context))
        });
        if self.refusal.is_none() {
            self.refusal =
                NodeRefusal::in_step(program, &runtime.state, &watcher, result.as_ref().err(), context);
        }
        for line in watcher.lines(program, &runtime.state.script_names) {
            if !self.executed_lines.contains(&line) {
                self.executed_lines.push(line);
            }
        }
        context.effects.extend(self.lost_calls.notes(&watcher, program, &runtime.state.script_names));
        self.explainer.add_lookups(watcher.lookups);
        result
    }

    /// Appends the errors and the exit of a handler call. They must fit within the limit on effects, so they
    /// displace earlier effects if necessary.
    fn finish(&mut self, result: Result<(), PythonError>, context: &mut Context<'_>) {
        if let Some(runtime) = &self.runtime {
            self.reads_text = runtime.state.reads_text;
            self.accepts_connections = runtime.state.accepts_connections;
        }
        context.effects.iter_mut().for_each(|effect| self.fill_source_lines(effect));
        let effects = self.final_effects(result, context);
        let remaining = context.limits.effects_per_handler_max.saturating_sub(effects.len());
        context.effects.truncate(remaining);
        context.effects.extend(effects);
    }

    /// Adds the source text to frames that have only a line number.
    fn fill_source_lines(&self, effect: &mut Effect) {
        if let Effect::ProgramError(diagnostic) = effect {
            for frame in diagnostic.frames.iter_mut().filter(|frame| frame.code.is_empty()) {
                frame.code = crate::syntax::scan::shorten_line(
                    self.program.code.line(frame.file.as_deref(), frame.line),
                );
            }
        }
    }

    fn final_effects(&mut self, result: Result<(), PythonError>, context: &Context<'_>) -> Vec<Effect> {
        let mut effects = Vec::new();
        let Some(runtime) = &mut self.runtime else { return effects };
        for failure in std::mem::take(&mut runtime.state.failures) {
            let diagnostic = self.explainer.caught(&failure, &self.program, &runtime.state.script_names);
            effects.extend(note_after(&failure, &self.program));
            effects.push(failure_effect(&failure, diagnostic, &self.rules));
        }
        if std::mem::take(&mut runtime.state.has_dropped_output) {
            let error = explain::too_many_effects(context.limits.effects_per_handler_max);
            effects.push(Effect::ProgramError(Box::new(error)));
        }
        let top_level_failure = runtime.state.top_level_failure.take();
        let Err(exception) = result else { return effects };
        let NodeRuntime { state, .. } = self.runtime.take().expect("the program was running");
        // `node.exit()` aborts the interpreter, which is not an error.
        effects.push(
            match top_level_failure.filter(|failure| exception.class_name() == failure.exception_type()) {
                _ if state.has_exited => Effect::Exit,
                Some(HandlerFailure { raised: Some(in_task), .. }) => {
                    self.termination_effect(&in_task, &state.script_names)
                }
                _ => self.termination_effect(&exception, &state.script_names),
            },
        );
        effects
    }

    /// Returns a crash if the program raised the exception, or aborts the run if a limit caused it.
    fn termination_effect(&self, exception: &PythonError, script_names: &[String]) -> Effect {
        let error = self.explainer.uncaught(exception, &self.program, script_names);
        let Some(explain::LimitExplanation { message, advice }) =
            explain::limit_explanation(exception, "a handler")
        else {
            return Effect::Crash(Box::new(error));
        };
        let topic = explain::limit_topic(exception);
        Effect::Abort(Box::new(Diagnostic {
            severity: Severity::Fatal,
            message,
            advice: Some(advice),
            topic,
            ..error
        }))
    }

    /// Evaluates the program's view with `inspect`.
    fn inspect_view(
        &mut self,
        context: &mut Context<'_>,
        inspect: impl FnOnce(&mut NodeRuntime, &mut Context<'_>) -> Result<(), PythonError>,
    ) -> Option<Value> {
        let runtime = self.runtime.as_mut()?;
        runtime.state.view = None;
        let (result, watcher) = monty::watch(StepWatcher::new(&self.program), || inspect(runtime, context));
        let view = runtime.state.view.take();
        self.explainer.add_lookups(watcher.lookups);
        self.finish(result, context);
        let effects = std::mem::take(context.effects);
        context.effects.extend(effects.into_iter().map(downgrade_to_error));
        view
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
        let result = if matches!(input, Input::Start) {
            let runtime = self.runtime.insert(NodeRuntime::new(context, &self.rules));
            runtime.state.recorder.clone_from(&self.program.recorder);
            self.step(context, NodeRuntime::start)
        } else {
            self.step(context, |runtime, _, context| runtime.handle(input, context))
        };
        self.finish(result, context);
    }

    fn on_crash(&mut self) {
        self.runtime = None;
        self.executed_lines.clear();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        let runtime = match &self.runtime {
            Some(runtime) => Some(runtime.fork()?),
            None => None,
        };
        Some(Box::new(Self {
            program: Arc::clone(&self.program),
            rules: self.rules.clone(),
            explainer: self.explainer.clone(),
            lost_calls: self.lost_calls.clone(),
            refusal: self.refusal.clone(),
            runtime,
            executed_lines: self.executed_lines.clone(),
            reads_text: self.reads_text,
            accepts_connections: self.accepts_connections,
        }))
    }

    fn refusal(&self) -> Option<Diagnostic> {
        self.refusal.as_ref().map(|refusal| refusal.explain(&self.program))
    }

    fn reads_text(&self) -> bool {
        self.reads_text
    }

    fn accepts_connections(&self) -> bool {
        self.accepts_connections
    }

    fn variables(&mut self, _context: &mut Context<'_>) -> Option<Snapshot> {
        self.peek().map(PeekedNode::snapshot)
    }

    fn as_any(&mut self) -> Option<&mut dyn std::any::Any> {
        Some(self)
    }

    fn state_key(&mut self, context: &mut Context<'_>) -> Option<String> {
        self.runtime.as_mut().filter(|_| !self.program.code.may_hide_state)?.state_key(context)
    }

    fn take_executed_lines(&mut self, _: &mut Context<'_>) -> Vec<u32> {
        std::mem::take(&mut self.executed_lines)
    }

    fn take_timed_out_request(&mut self) -> Option<i64> {
        self.runtime.as_mut()?.state.timed_out_rpc.take()
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.default_view()
            .or_else(|| self.inspect_view(context, |runtime, context| runtime.inspect("view", context)))
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        if let Some(view) = self.default_view() {
            return ViewUpdate::Whole(Some(view));
        }
        parse_view_changes(
            self.inspect_view(context, |runtime, context| runtime.inspect_changes(fields, context)),
        )
    }
}
