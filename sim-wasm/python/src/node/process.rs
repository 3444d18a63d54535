//! A learner's program as an engine process: its lives, its failures, and how these are explained.
//!
//! A worker that catches an exception loses the lines it came through. So the inputs of a life are
//! kept, and the first time something new is raised the life is lived again up to that job, this
//! time without catching it. That costs nothing while nothing goes wrong.

use super::Rules;
use super::core::Core;
use super::input_log::InputLog;
use super::replay::{Past, Watched};
use super::state::Failed;
use crate::explain;
use crate::program::Program;
use engine::{Context, Effect, FieldChange, Input, Limits, Process, ViewUpdate};
use monty_types::MontyException;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use trace::{Diagnostic, Origin, Severity, TracebackFrame, Value, Variable};

/// Different exceptions of a run that are explained by living again.
const REPLAYS_MAX: usize = 12;

/// What is known of the exceptions of a run, shared by its nodes.
type Known = Arc<Mutex<BTreeMap<(String, String), Diagnostic>>>;

/// Makes the nodes of a run that play one learner's script.
#[derive(Debug)]
pub struct ScriptNodes {
    program: Arc<Program>,
    known: Known,
}

impl ScriptNodes {
    /// Nodes of this program.
    #[must_use]
    pub fn new(program: Program) -> Self {
        Self { program: Arc::new(program), known: Known::default() }
    }

    /// One more node under these rules.
    ///
    /// # Errors
    /// Which withheld name the script imports.
    pub fn node(&self, rules: &Rules) -> Result<ScriptProcess, Diagnostic> {
        match self.program.uses_withheld(&rules.withheld) {
            Some(complaint) => Err(complaint),
            None => Ok(ScriptProcess::new(Arc::clone(&self.program), rules.clone(), Arc::clone(&self.known))),
        }
    }
}

/// A node that runs a learner's script.
#[derive(Debug)]
pub struct ScriptProcess {
    program: Arc<Program>,
    rules: Rules,
    known: Known,
    core: Option<Core>,
    input_log: Option<InputLog>,
    reads_text: bool,
    accepts: bool,
    /// Calls of `crypto` in the lives before this one, by name.
    calls: BTreeMap<&'static str, u64>,
}

impl ScriptProcess {
    const fn new(program: Arc<Program>, rules: Rules, known: Known) -> Self {
        let calls = BTreeMap::new();
        Self { program, rules, known, core: None, input_log: None, reads_text: false, accepts: false, calls }
    }

    /// How often each function of `crypto` was called, in all lives together.
    #[must_use]
    pub fn crypto_calls(&self) -> BTreeMap<&'static str, u64> {
        let mut calls = self.calls.clone();
        if let Some(core) = &self.core {
            add(&mut calls, &core.state.crypto);
        }
        calls
    }

    fn begin(&mut self, context: &mut Context<'_>) {
        self.input_log = Some(InputLog::begin(context));
        let core = Core::new(context, &self.rules, None);
        let started = self.core.insert(core).start(&self.program, false, context);
        self.finish(started, Watched::Nothing, context);
    }

    /// Adds what is to be said at the end of a stretch: it must get through, whatever a step has asked
    /// for before.
    fn finish(&mut self, done: Result<(), MontyException>, watched: Watched, context: &mut Context<'_>) {
        if let Some(core) = &self.core {
            (self.reads_text, self.accepts) = (core.state.reads_text, core.state.accepts);
        }
        context.effects.iter_mut().for_each(|effect| self.show_lines(effect));
        let last = self.last_words(done, watched, context);
        let room = Limits::default().effects_per_handler_max.saturating_sub(last.len());
        context.effects.truncate(room);
        context.effects.extend(last);
    }

    /// Adds the text of the lines that a complaint names by number.
    fn show_lines(&self, effect: &mut Effect) {
        if let Effect::ProgramError(diagnostic) = effect {
            for frame in diagnostic.frames.iter_mut().filter(|frame| frame.code.is_empty()) {
                frame.code = explain::shortened(self.program.line(frame.file.as_deref(), frame.line));
            }
        }
    }

    fn last_words(
        &mut self,
        done: Result<(), MontyException>,
        watched: Watched,
        context: &Context<'_>,
    ) -> Vec<Effect> {
        let mut last = Vec::new();
        let Some(core) = &mut self.core else { return last };
        let failed = std::mem::take(&mut core.state.failed);
        let (flooded, exited) = (std::mem::take(&mut core.state.flooded), core.state.exited);
        for failure in &failed {
            let crashes = failure.job > 0 && (self.rules.crashes || is_exit(failure));
            let diagnostic = Box::new(self.explain(failure, context));
            last.push(if crashes { Effect::Crash(diagnostic) } else { Effect::ProgramError(diagnostic) });
        }
        if flooded {
            last.push(Effect::ProgramError(Box::new(explain::print_flood())));
        }
        match done {
            // It has ended as it wanted to.
            Err(_) if exited => {
                self.take_runtime();
                last.push(Effect::Exit);
            }
            Err(exception) => last.push(self.end(&exception, watched, context)),
            Ok(()) => {}
        }
        last
    }

    /// The interpreter goes; its calls stay counted.
    fn take_runtime(&mut self) -> Option<Core> {
        let core = self.core.take()?;
        add(&mut self.calls, &core.state.crypto);
        Some(core)
    }

    /// What becomes of a program whose interpreter has ended.
    fn end(&mut self, exception: &MontyException, watched: Watched, context: &Context<'_>) -> Effect {
        // Gone before its end is explained: that may need the memory it holds.
        let (files, jobs, outcomes) = self.take_runtime().map_or_else(Default::default, |core| {
            (core.files.clone(), core.jobs(), (core.state.outcomes, core.state.looked))
        });
        let watched = if watched == Watched::Nothing { Watched::Job(jobs) } else { watched };
        let mut diagnostic = self.diagnostic(exception, &files, Severity::Fatal);
        let Some((message, advice)) = explain::end(exception) else {
            diagnostic.severity = Severity::Error;
            return Effect::Crash(Box::new(diagnostic));
        };
        (diagnostic.message, diagnostic.advice) = (message, Some(advice));
        if let Some(input_log) = self.input_log.as_ref().filter(|_| diagnostic.frames.is_empty()) {
            let outcomes = (&outcomes.0, &outcomes.1);
            let past = Past { program: &self.program, rules: &self.rules, input_log, outcomes };
            self.add_loop(&mut diagnostic, &past, watched, context);
        }
        Effect::Abort(Box::new(diagnostic))
    }

    /// Lets the program show its view.
    fn show(
        &mut self,
        context: &mut Context<'_>,
        inspect: impl FnOnce(&mut Core, &mut Context<'_>) -> Result<(), MontyException>,
    ) -> Option<Value> {
        let core = self.core.as_mut()?;
        core.state.view = None;
        let looked = inspect(core, context);
        let view = core.state.view.take();
        self.finish(looked, Watched::View, context);
        let effects = std::mem::take(context.effects);
        context.effects.extend(effects.into_iter().map(only_complain));
        view
    }

    fn explain(&self, failure: &Failed, context: &Context<'_>) -> Diagnostic {
        let Ok(mut known) = self.known.lock() else { return plain(failure) };
        if let Some(diagnostic) = known.get(&failure.exception) {
            return diagnostic.clone();
        }
        let lived = if known.len() < REPLAYS_MAX { self.replay_failure(failure, context) } else { None };
        let diagnostic = lived.unwrap_or_else(|| plain(failure));
        known.insert(failure.exception.clone(), diagnostic.clone());
        diagnostic
    }

    /// Lives this life again until the failing job raises, and explains what it raised.
    fn replay_failure(&self, failure: &Failed, context: &Context<'_>) -> Option<Diagnostic> {
        let watched = if failure.job == 0 { Watched::View } else { Watched::Job(failure.job) };
        let state = &self.core.as_ref()?.state;
        let outcomes = (&state.outcomes, &state.looked);
        let past = Past {
            program: &self.program,
            rules: &self.rules,
            input_log: self.input_log.as_ref()?,
            outcomes,
        };
        let (core, lived) = past.replay(false, watched, context)?;
        let exception = lived.err()?;
        // The interpreter calls some by their module's name too: `json.JSONDecodeError`.
        let kind = exception.exc_type().to_string();
        (kind.rsplit('.').next() == Some(failure.exception.0.as_str()))
            .then(|| self.diagnostic(&exception, &core.files, Severity::Error))
    }

    /// Where no line is known, lives a life again with loops that count their rounds, and tells in
    /// which it was stopped.
    fn add_loop(
        &self,
        diagnostic: &mut Diagnostic,
        past: &Past<'_>,
        watched: Watched,
        context: &Context<'_>,
    ) {
        let Some((core, Err(exception))) = past.replay(true, watched, context) else { return };
        let lines = self.diagnostic(&exception, &core.files, Severity::Fatal).frames;
        diagnostic.frames = lines;
        if let Some(place) = core.state.ticked_at.filter(|_| diagnostic.frames.is_empty()) {
            let code = explain::shortened(self.program.line(place.file.as_deref(), place.line));
            diagnostic.frames.push(TracebackFrame { code, ..place.frame() });
        }
    }

    /// An exception as a diagnostic; `files` is what its interpreter calls the program's.
    fn diagnostic(&self, exception: &MontyException, files: &[String], severity: Severity) -> Diagnostic {
        let sources: Vec<_> = self.program.files.iter().zip(files.iter().map(String::as_str)).collect();
        explain::diagnostic(exception, &sources, severity)
    }
}

fn add(all: &mut BTreeMap<&'static str, u64>, more: &BTreeMap<&'static str, u64>) {
    for (name, count) in more {
        *all.entry(name).or_default() += count;
    }
}

/// Whether a step left by an exception that no `except Exception` catches: it ends the process.
fn is_exit(failure: &Failed) -> bool {
    matches!(failure.exception.0.as_str(), "SystemExit" | "KeyboardInterrupt" | "BaseException")
}

/// Nothing that a look wants to happen does, complaints apart: so its end is a complaint too.
fn only_complain(effect: Effect) -> Effect {
    match effect {
        Effect::Crash(diagnostic) | Effect::Abort(diagnostic) => Effect::ProgramError(diagnostic),
        other => other,
    }
}

/// What the prelude shows of a view that is a map: `[field]` is gone, `[field, value]` is new, and of a list
/// `[field, kept, more]` tells how many items stayed and what follows them.
fn changes(shown: Option<Value>) -> ViewUpdate {
    let field = |change: &Value| {
        let Value::List(parts) = change else { return None };
        Some(match parts.as_slice() {
            [Value::Text(name)] => (name.clone(), FieldChange::Removed),
            [Value::Text(name), value] => (name.clone(), FieldChange::Whole(value.clone())),
            [Value::Text(name), Value::Int(kept), Value::List(more)] => (
                name.clone(),
                FieldChange::Spliced { prefix_len: usize::try_from(*kept).ok()?, suffix: more.clone() },
            ),
            _ => return None,
        })
    };
    match shown.as_ref().and_then(|shown| shown.get("changes")) {
        Some(Value::List(changes)) => ViewUpdate::Fields(changes.iter().filter_map(field).collect()),
        _ => ViewUpdate::Whole(shown),
    }
}

/// A failure told without lines.
fn plain(failure: &Failed) -> Diagnostic {
    let (kind, text) = &failure.exception;
    Diagnostic {
        severity: Severity::Error,
        origin: Origin::Program,
        process: None,
        event: None,
        message: explain::named(kind, text),
        advice: None,
        frames: Vec::new(),
        count: 1,
    }
}

impl Process for ScriptProcess {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        if matches!(input, Input::Start) {
            return self.begin(context);
        }
        if let Some(input_log) = &mut self.input_log {
            input_log.note(input, context);
        }
        let Some(core) = &mut self.core else { return };
        let handled = core.handle(input, context);
        self.finish(handled, Watched::Nothing, context);
    }

    fn on_crash(&mut self) {
        self.take_runtime();
        self.input_log = None;
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        let core = match &self.core {
            Some(core) => Some(core.fork()?),
            None => None,
        };
        Some(Box::new(Self {
            program: Arc::clone(&self.program),
            rules: self.rules.clone(),
            known: Arc::clone(&self.known),
            core,
            input_log: self.input_log.clone(),
            reads_text: self.reads_text,
            accepts: self.accepts,
            calls: self.calls.clone(),
        }))
    }

    fn reads_text(&self) -> bool {
        self.reads_text
    }

    fn accepts_connections(&self) -> bool {
        self.accepts
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Vec<Variable> {
        let Some(core) = &mut self.core else { return Vec::new() };
        core.state.shown.clear();
        // A look that fails shows what it saw until then.
        let _ = core.inspect("variables", context);
        std::mem::take(&mut core.state.shown)
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.show(context, |core, context| core.inspect("view", context))
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        changes(self.show(context, |core, context| core.inspect_changes(fields, context)))
    }
}
