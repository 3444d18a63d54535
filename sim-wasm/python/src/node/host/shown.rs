//! What is shown of a node and told about it.

use super::NodeHost;
use crate::node::arguments::NodeArguments;
use crate::node::outcomes::NodeHostResult;
use crate::node::state::{Failed, Place};
use crate::session::HostResponse;
use crate::values::{self, from_python, shown, view_from_python, words};
use engine::Effect;
use monty_types::{CallArgs, ExcType};
use trace::{Diagnostic, Origin, Severity, Value, Variable};

/// Characters of a line that are kept here; the engine cuts it further.
const LINE_CHARS_MAX: usize = 4_000;

/// Characters of an exception's text that are kept.
const FAILURE_CHARS_MAX: usize = 500;

/// Characters of a name that are kept.
const NAME_CHARS_MAX: usize = 80;

/// Rounds of loops in one stretch after which a step that was seen to spin is taken to do so there.
const TICKS_MAX: u32 = 100_000;

impl NodeHost<'_> {
    pub(super) fn log(&mut self, arguments: &NodeArguments<'_>) -> NodeHostResult {
        self.may_do(1)?;
        let mut line = String::new();
        for part in arguments.all().take(LINE_CHARS_MAX) {
            let room = LINE_CHARS_MAX.saturating_sub(line.len());
            line.push_str(if line.is_empty() { "" } else { " " });
            line.push_str(&values::text(part, room));
        }
        self.effects.push(Effect::Log(line));
        Ok(HostResponse::none())
    }

    pub(super) fn metric(&mut self, arguments: &NodeArguments<'_>) -> NodeHostResult {
        self.may_do(1)?;
        let name: String = arguments.text("name", "a number's name")?.chars().take(NAME_CHARS_MAX).collect();
        let value = arguments.get("value").and_then(|value| from_python(value).ok());
        match value {
            Some(value @ (Value::Int(_) | Value::Float(_))) => {
                self.effects.push(Effect::Metric { name, value })
            }
            _ => return Err((ExcType::TypeError, "metric(name, value): value is a number".to_owned())),
        }
        Ok(HostResponse::none())
    }

    pub(super) fn returned(&mut self, args: &CallArgs) -> HostResponse {
        if !std::mem::replace(&mut self.state.has_reported_return, true) {
            let key = args.arg(1).map(words).unwrap_or_default();
            let message = format!("the handler for {key} returned a value, which is ignored");
            let advice = Some("To send a response, call `reply(msg, {...})`.".to_owned());
            self.report(Severity::Note, message, advice);
        }
        HostResponse::none()
    }

    /// A call that gives something to await stood alone on its line: told once for each line.
    pub(super) fn unawaited(&mut self, args: &CallArgs) -> HostResponse {
        let name = args.arg(0).map(|name| values::text(name, NAME_CHARS_MAX)).unwrap_or_default();
        let place = place(args, 1).filter(|place| self.state.unawaited.insert(place.clone()));
        let Some(place) = place else { return HostResponse::none() };
        let message = format!("`{name}` was called without `await`, so your code doesn't wait for it");
        let advice = Some(format!("Write `await {name}(...)`, in an `async def`."));
        self.report(Severity::Note, message, advice);
        if let Some(Effect::ProgramError(note)) = self.effects.last_mut() {
            note.frames.push(place.frame());
        }
        HostResponse::none()
    }

    pub(super) fn failed(&mut self, args: &CallArgs) -> HostResponse {
        let word =
            |n: usize| args.arg(n).map(|word| values::text(word, FAILURE_CHARS_MAX)).unwrap_or_default();
        let job =
            args.arg(0).and_then(|job| job.as_int()).and_then(|job| u64::try_from(job).ok()).unwrap_or(0);
        self.state.failed.push(Failed { job, exception: (word(1), word(2)) });
        HostResponse::none()
    }

    pub(super) fn show(&mut self, args: &CallArgs) -> HostResponse {
        if let (Some(name), Some(value)) = (args.arg(0).and_then(|name| name.as_str()), args.arg(1)) {
            self.state.shown.push(Variable { name: name.to_owned(), value: shown(value) });
        }
        HostResponse::none()
    }

    pub(super) fn view(&mut self, args: &CallArgs) -> NodeHostResult {
        let value = args.arg(0).map(view_from_python);
        match value {
            Some(Ok(value)) => self.state.view = Some(value),
            Some(Err(why)) => return Err((ExcType::TypeError, format!("a view cannot hold {why}"))),
            None => {}
        }
        Ok(HostResponse::none())
    }

    pub(super) fn tick(&mut self, args: &CallArgs) -> NodeHostResult {
        self.state.ticks += 1;
        self.state.ticked_at = place(args, 0);
        Ok(if self.state.ticks < TICKS_MAX { HostResponse::none() } else { HostResponse::Stop })
    }

    pub(super) fn report(&mut self, severity: Severity, message: String, advice: Option<String>) {
        self.effects.push(Effect::ProgramError(Box::new(Diagnostic {
            severity,
            origin: Origin::Program,
            process: None,
            event: None,
            message,
            advice,
            frames: Vec::new(),
            count: 1,
        })));
    }
}

/// The place that a call of the prelude names from its `first` argument on: a line and perhaps a given file.
fn place(args: &CallArgs, first: usize) -> Option<Place> {
    let line = args.arg(first).and_then(|line| line.as_int()).and_then(|line| u32::try_from(line).ok())?;
    let file = args.arg(first + 1).and_then(|file| file.as_str()).map(str::to_owned);
    Some(Place { file, line })
}
