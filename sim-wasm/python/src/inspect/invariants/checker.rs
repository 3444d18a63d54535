//! Runs a file of invariants in an interpreter of its own, with `driver.py`.

use super::{INVARIANTS, InvariantFile};
use crate::explain;
use crate::inspect::mirror::{MirrorInterpreter, MirrorReader, NodeMirror};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{HostResponse, REPORTS_FAILURE};
use crate::interpreter::resource_limits::invariants_tracker;
use crate::interpreter::session::Interpreter;
use crate::interpreter::values::to_text;
use monty_types::{CallArgs, ExcType, MontyObject};
use std::collections::BTreeSet;
use trace::{Diagnostic, TracebackFrame, Value};

const MESSAGE_CHARS_MAX: usize = 600;

const RAISED_ADVICE: &str = "Such a step isn't checked. If a name is missing: write `node.x` for your variable `x`, and use fields instead of methods or properties. \
    If only some nodes have a variable, test it with `hasattr`.";
const RETURNED_ADVICE: &str =
    "Such a step isn't checked. Write `assert` instead of `return`, or return `True` or `False`.";

#[derive(Clone, Debug)]
pub struct InvariantMessage {
    pub name: String,
    /// The text of the invariant's exception.
    pub message: String,
}

#[derive(Debug, Clone, Default)]
pub struct StepVerdict {
    pub broken: Option<InvariantMessage>,
    pub skipped: Vec<SkippedStep>,
}

/// An invariant was neither true nor false.
#[derive(Debug, Clone)]
pub struct SkippedStep {
    pub name: String,
    /// This completes a sentence about the invariant, such as `returned []`.
    pub reason: String,
    pub advice: &'static str,
    pub exception: Option<PythonError>,
}

pub struct InvariantChecker {
    program: MirrorInterpreter<CheckerHost>,
    /// The name of the file in tracebacks.
    script_name: String,
}

impl InvariantChecker {
    pub fn start(file: &InvariantFile, selected: &[String]) -> Result<Self, Diagnostic> {
        let host = CheckerHost { selected: selected.to_vec(), ..CheckerHost::default() };
        let program = MirrorInterpreter::start(Interpreter::with_tracker(0, invariants_tracker()), host);
        let mut checker = Self { program, script_name: String::new() };
        checker.load(file).map_err(|exception| checker.explain(&exception, file))?;
        Ok(checker)
    }

    fn load(&mut self, file: &InvariantFile) -> Result<(), PythonError> {
        let program = &mut self.program;
        program.feed(include_str!("driver.py"))?;
        program.feed(include_str!("raft.py"))?;
        crate::load::polyfill::load([&file.script], &mut program.interpreter, &mut program.host)?;
        self.script_name = program.interpreter.next_script_name();
        program.feed(&file.script.text)?;
        program.feed("_sim_check_steps()")
    }

    /// Returns whether any invariant has this parameter.
    pub fn takes(&self, parameter: &str) -> bool {
        self.program.host.reader.parameters.contains(parameter)
    }

    /// Returns the names of the invariants that have skipped no step.
    pub fn held(&self) -> impl Iterator<Item = &str> {
        self.program.host.reader.held.iter().map(|(_, name)| name.as_str())
    }

    /// After an error, the checker has ended.
    pub fn check(
        &mut self,
        node: &str,
        changed: Option<&NodeMirror>,
        step: &Value,
        file: &InvariantFile,
    ) -> Result<StepVerdict, Diagnostic> {
        self.program.update(node, changed, step).map_err(|exception| self.explain(&exception, file))?;
        Ok(std::mem::take(&mut self.program.host.reader.verdict))
    }

    /// Returns the lines of the file through which an exception has passed.
    pub fn frames(&self, exception: &PythonError, file: &InvariantFile) -> Vec<TracebackFrame> {
        self.explain(exception, file).frames
    }

    fn explain(&self, exception: &PythonError, file: &InvariantFile) -> Diagnostic {
        let mut error = explain::diagnostic(exception, &[(&file.script, &self.script_name)], INVARIANTS);
        if explain::limit_explanation(exception, "an invariant").is_some() {
            error.message = "they need too much time or memory".to_owned();
            error.advice =
                Some("Look for an endless loop, and check only what the step has changed.".to_owned());
        }
        error
    }

    pub fn fork(&self) -> Option<Self> {
        Some(Self { program: self.program.fork()?, script_name: self.script_name.clone() })
    }
}

#[derive(Clone, Default)]
struct CheckerHost {
    selected: Vec<String>,
    parameters: BTreeSet<String>,
    /// Pairs of a function and an invariant. One function checks all of Raft's.
    held: Vec<(String, String)>,
    /// The exception that the driver is about to report.
    exception: Option<PythonError>,
    verdict: StepVerdict,
}

impl CheckerHost {
    fn skip(&mut self, name: String, reason: String, advice: &'static str) {
        self.held.retain(|(function, _)| *function != name);
        self.verdict.skipped.push(SkippedStep { name, reason, advice, exception: self.exception.take() });
    }
}

impl MirrorReader for CheckerHost {
    fn call(&mut self, name: &str, args: &CallArgs) -> HostResponse {
        let text = |value| to_text(value, MESSAGE_CHARS_MAX);
        match (name, args.arg(0), args.arg(1)) {
            ("_sim_selection", ..) => {
                return HostResponse::Value(MontyObject::list(self.selected.iter().map(MontyObject::string)));
            }
            ("_sim_takes", Some(names), _) => {
                self.parameters.extend(names.items().into_iter().flatten().map(text))
            }
            ("_sim_broken", Some(name), Some(message)) => {
                self.verdict
                    .broken
                    .get_or_insert(InvariantMessage { name: text(name), message: text(message) });
            }
            (REPORTS_FAILURE, Some(name), Some(message)) => {
                self.skip(text(name), format!("raised {}", text(message)), RAISED_ADVICE)
            }
            ("_sim_returned", Some(name), Some(value)) => {
                self.skip(text(name), format!("returned {}", text(value)), RETURNED_ADVICE)
            }
            ("_sim_checks", Some(function), Some(name)) => self.held.push((text(function), text(name))),
            _ => {
                return HostResponse::Raise(
                    ExcType::RuntimeError,
                    "an invariant can't act or wait".to_owned(),
                );
            }
        }
        HostResponse::none()
    }

    fn notice_failure(&mut self, exception: Option<PythonError>) {
        self.exception = exception;
    }
}
