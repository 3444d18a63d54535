//! A node's output: log lines, metrics, views, variables and diagnostics.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::{self, describe_value, from_python, view_from_python};
use crate::load::missing_awaits::plain_def_advice;
use crate::run::arguments::Arguments;
use crate::run::node::state::IncarnationState;
use crate::run::node::state::{HandlerFailure, SourceLine};
use crate::run::record::ReplayRecorder;
use engine::Effect;
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity, Value};

/// The engine truncates log lines further.
const LINE_CHARS_MAX: usize = 4_000;

const FAILURE_CHARS_MAX: usize = 500;

const NAME_CHARS_MAX: usize = 80;

/// The debugger's replay of an endless loop at the top level stops after this many reports.
const REPORTS_MAX: usize = 100_000;

impl NodeHost<'_> {
    /// Keyword arguments are ignored, so a call that was written for `print` still works.
    pub(super) fn log(&mut self, raw_args: &CallArgs) -> HostResult {
        self.check_effect_limit(1)?;
        let mut line = String::new();
        for part in raw_args.args().take(LINE_CHARS_MAX) {
            let remaining = LINE_CHARS_MAX.saturating_sub(line.len());
            line.push_str(if line.is_empty() { "" } else { " " });
            line.push_str(&values::to_printed_text(part, remaining));
        }
        self.effects.push(Effect::Log(line));
        Ok(HostResponse::none())
    }

    pub(super) fn metric(&mut self, arguments: &Arguments<'_>) -> HostResult {
        self.check_effect_limit(1)?;
        let name: String =
            arguments.labelled_text("name", "a number's name")?.chars().take(NAME_CHARS_MAX).collect();
        let value = arguments.get("value").and_then(|value| from_python(value, self.limits).ok());
        match value {
            Some(value @ (Value::Int(_) | Value::Float(_))) => {
                self.effects.push(Effect::Metric { name, value })
            }
            _ => {
                return Err(PyError {
                    kind: ExcType::TypeError,
                    message: "metric(name, value): value is a number".to_owned(),
                });
            }
        }
        Ok(HostResponse::none())
    }

    /// Only a handler of requests gets the note, because its value may be meant as the response.
    pub(super) fn report_ignored_return(&mut self, raw_args: &CallArgs) -> HostResponse {
        let (handler, advice) = match raw_args.arg(0).and_then(|kind| kind.as_str()) {
            Some("message") => {
                let key = raw_args.arg(1).map(describe_value).unwrap_or_default();
                let advice = "To send a response, call `reply(msg, {...})`. Add `from sim import reply` if neither your \
                    code nor the given code has it.";
                (format!("handler for {key}"), advice)
            }
            Some("raw") => ("`@node.raw` handler".to_owned(), "To send a response, call `emit(...)`."),
            _ => return HostResponse::none(),
        };
        if !std::mem::replace(&mut self.state.has_reported_return, true) {
            let message = format!("the {handler} returned a value, which is ignored");
            self.report(Severity::Note, message, Some(advice.to_owned()));
        }
        HostResponse::none()
    }

    /// Reports an awaitable whose result was discarded, once per source line. A keyword says that only the name
    /// suggests an awaitable.
    pub(super) fn report_missing_await(&mut self, raw_args: &CallArgs) -> HostResponse {
        let name = raw_args.arg(0).map(|name| values::to_text(name, NAME_CHARS_MAX)).unwrap_or_default();
        let location =
            read_location(raw_args, 1).filter(|location| self.state.unawaited.insert(location.clone()));
        let Some(location) = location else { return HostResponse::none() };
        let message = format!("`{name}` was called without `await`, so your code doesn't wait for it");
        let is_proved = raw_args.kwargs().next().is_none();
        let advice = match location.file {
            _ if !is_proved => None,
            Some(_) => Some(plain_def_advice(&name)),
            None => Some(format!("Write `await {name}(...)`, in an `async def`.")),
        };
        self.report(Severity::Note, message, advice);
        if let Some(Effect::ProgramError(note)) = self.effects.last_mut() {
            note.frames.push(location.frame());
            note.topic = is_proved.then_some(DiagnosticTopic::MissingAwait);
        }
        HostResponse::none()
    }

    pub(super) fn record_failure(&mut self, raw_args: &CallArgs) -> HostResponse {
        let text = |index: usize| {
            raw_args.arg(index).map(|text| values::to_text(text, FAILURE_CHARS_MAX)).unwrap_or_default()
        };
        let failure = HandlerFailure {
            handler: text(2),
            raised: self.state.handled.take().map(|exception| exception.of_class(&text(0))),
            exception: (text(0), text(1)),
            escapes_except: raw_args.arg(3).is_some_and(|flag| flag.as_bool() == Some(true)),
        };
        if failure.handler == "top level" {
            self.state.top_level_failure = Some(failure);
        } else {
            self.state.failures.push(failure);
        }
        HostResponse::none()
    }

    /// Returns whether the program should go on reporting its lines. Only the inspector can make it begin again.
    pub(super) fn pass_reports(
        &mut self,
        record: impl FnOnce(&ReplayRecorder, &IncarnationState, &[Effect]) -> bool,
    ) -> HostResponse {
        let state = &mut *self.state;
        state.call_count = state.call_count.saturating_sub(1);
        state.report_count += 1;
        let continues = state.recorder.as_ref().is_some_and(|recorder| {
            let has_inspector = state.inspector.is_some() || state.is_inspecting;
            record(recorder, state, self.effects) || (!has_inspector && state.report_count < REPORTS_MAX)
        });
        HostResponse::Value(MontyObject::bool(continues))
    }

    pub(super) fn record_view(&mut self, raw_args: &CallArgs) -> HostResult {
        let value = raw_args.arg(0).map(view_from_python);
        match value {
            Some(Ok(value)) => self.state.view = Some(value),
            Some(Err(reason)) => {
                return Err(PyError {
                    kind: ExcType::TypeError,
                    message: format!("a view cannot hold {reason}"),
                });
            }
            None => {}
        }
        Ok(HostResponse::none())
    }

    pub(super) fn report(&mut self, severity: Severity, message: String, advice: Option<String>) {
        self.effects.push(Effect::ProgramError(program_diagnostic(severity, message, advice)));
    }

    /// Reports once per incarnation that a job found no free worker, because the delay looks like a bug.
    pub fn report_backlog(&mut self, workers: usize) {
        if std::mem::replace(&mut self.state.has_reported_backlog, true) {
            return;
        }
        let subject = if workers == 1 { "handler is" } else { "handlers are" };
        let message = format!("{workers} {subject} waiting, so new messages and timers queue");
        let advice = format!(
            "Look for an `await` that takes long or never ends. The scenario sets this limit with \
             `cluster(workers={workers})`."
        );
        let note = Diagnostic::new(Severity::Note, Origin::Program, message, Some(advice));
        self.effects.push(Effect::Note(Box::new(note.with_topic(DiagnosticTopic::Backlog))));
    }
}

fn program_diagnostic(severity: Severity, message: String, advice: Option<String>) -> Box<Diagnostic> {
    Box::new(Diagnostic::new(severity, Origin::Program, message, advice))
}

/// Reads a line number and an optional file name, starting at argument `first`.
fn read_location(raw_args: &CallArgs, first: usize) -> Option<SourceLine> {
    let line =
        raw_args.arg(first).and_then(|line| line.as_int()).and_then(|line| u32::try_from(line).ok())?;
    let file = raw_args.arg(first + 1).and_then(|file| file.as_str()).map(str::to_owned);
    Some(SourceLine { file, line })
}
