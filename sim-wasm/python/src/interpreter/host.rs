//! The link between an interpreter and the simulation, for calls and for printed text.

use crate::interpreter::error::PythonError;
use monty::{DirectAnswer, DirectHost, PeekedSession, PrintWriter};
use monty_types::{
    CallArgs, ExcType, ExtFunctionResult, MontyException, MontyObject, NameLookupResult, OsFunctionCall,
    PrintWriterCallback, TimeCaller,
};
use std::borrow::Cow;
use std::time::Duration;

/// The exception message when [`Host::admit_call`] stops a program.
pub const TOO_MANY_CALLS: &str = "too many host calls";

/// An `except` block calls this host function to report its exception.
pub const REPORTS_FAILURE: &str = "_sim_failed";

/// The debugger's tracer calls this host function after each statement.
const READS_MARKS: &str = "_sim_read_marks";

/// This host function returns a number that changes whenever a handler starts, or continues after an `await`.
const READS_RESUMPTION: &str = "_sim_resumption";

/// These host functions can answer with [`HostResponse::Held`].
const HOLDING_FUNCTIONS: [&str; 2] = ["_sim_next_at_once", "_sim_wait_for_update"];

/// Output beyond this size between two host calls is dropped.
const PRINTED_BYTES_MAX: usize = 64 * 1024;

const BLOCKS: &str = "time.sleep would block the whole node: use `await sleep(ms)` in an `async def`";

/// An exception that the host raises at the calling line.
#[derive(Debug)]
pub struct PyError {
    pub kind: ExcType,
    pub message: String,
}

/// Flags an error that CPython wouldn't raise, such as that of a limit. The caller must raise it at once.
pub fn refusal(error: PyError) -> PyError {
    monty::flag_refusal();
    error
}

impl From<PyError> for HostResponse {
    fn from(error: PyError) -> Self {
        Self::Raise(error.kind, error.message)
    }
}

/// A waiting call, and the response with which it resumes.
#[derive(Clone, Debug)]
pub struct ReadyCall {
    pub call: u32,
    pub response: HostResponse,
}

pub type HostResult = Result<HostResponse, PyError>;

/// Serves the calls that a program makes to the simulation.
pub trait Host {
    /// Serves a call. If the response is pending, `id` identifies the call in [`Interpreter::resolve`].
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse;

    /// Returns the wall clock time in microseconds since 1970. Outside a simulation, both clocks stand at 0.
    fn wall_clock(&self) -> u64 {
        0
    }

    /// Returns the time behind `now()` in microseconds. It never jumps.
    fn monotonic_clock(&self) -> u64 {
        0
    }

    /// Tells the host that the program reads a clock through `time` or `datetime`.
    fn notice_clock_reading(&mut self) {}

    /// Moves both clocks forward for `time.sleep`, and returns whether that is possible now.
    fn skip_time(&mut self, _duration: Duration) -> bool {
        false
    }

    fn print(&mut self, _line: String) {}

    /// Comes just before a call of [`REPORTS_FAILURE`]. `handled` returns the exception with its traceback.
    fn notice_failure(&mut self, _handled: &dyn Fn() -> Option<PythonError>) {}

    /// Serves a call of `READS_MARKS`, for which the host reads the program's values in place.
    fn read_marks(&mut self, _session: PeekedSession<'_>) -> HostResponse {
        HostResponse::none()
    }

    /// Counts a function call or OS call, and returns whether the program may continue. Each of
    /// them restarts the count of instructions, which therefore can't stop a loop of calls.
    fn admit_call(&mut self) -> bool;
}

/// The result of a host call.
#[derive(Debug, Clone)]
pub enum HostResponse {
    Value(MontyObject),
    Raise(ExcType, String),
    /// The caller waits until [`Interpreter::resolve`].
    Pending,
    /// The whole interpreter stops at this call, so no other coroutine may be ready. If the call is resolved next, it
    /// returns its plain result, which saves a switch of coroutines. Otherwise it becomes pending.
    Held,
    /// The program terminates at this call.
    Abort,
    /// The program has reached a limit, and terminates at this call with a `TimeoutError` that it can't catch.
    OverLimit(&'static str),
}

impl HostResponse {
    pub fn none() -> Self {
        Self::Value(MontyObject::none())
    }

    pub fn into_result(self, id: u32) -> ExtFunctionResult {
        match self {
            Self::Value(value) => ExtFunctionResult::Return(value),
            Self::Raise(kind, message) => ExtFunctionResult::Error(MontyException::new(kind, Some(message))),
            Self::Pending | Self::Held => ExtFunctionResult::Future(id),
            Self::Abort => ExtFunctionResult::Error(terminated_error()),
            Self::OverLimit(message) => ExtFunctionResult::Error(limit_error(message)),
        }
    }
}

/// Connects a host for one source, or for the resumption of one call.
pub struct HostLink<'a> {
    pub host: &'a mut dyn Host,
    printed: String,
    is_truncated: bool,
    /// One more than the call whose result has resumed the program, or 0 at the top level.
    resumption: i64,
}

impl<'a> HostLink<'a> {
    pub fn new(host: &'a mut dyn Host, resumed_call: Option<u32>) -> Self {
        let resumption = resumed_call.map_or(0, |id| i64::from(id) + 1);
        Self { host, printed: String::new(), is_truncated: false, resumption }
    }

    pub fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Host(self)
    }

    /// Passes on all text, even if its last line has no newline.
    pub fn finish(&mut self) {
        if !self.printed.ends_with('\n') && (self.is_truncated || !self.printed.is_empty()) {
            self.printed.push('\n');
        }
        self.flush();
    }

    /// Passes on the complete lines.
    fn flush(&mut self) {
        let Some(end) = self.printed.rfind('\n') else { return };
        self.printed[..end].split('\n').for_each(|line| self.host.print(line.to_owned()));
        self.printed.drain(..=end);
        if std::mem::take(&mut self.is_truncated) {
            self.host.print("… (the rest of the output was cut)".to_owned());
        }
    }

    pub fn admit_call(&mut self) -> Result<(), MontyException> {
        self.flush();
        self.host.admit_call().then_some(()).ok_or_else(|| limit_error(TOO_MANY_CALLS))
    }
}

impl DirectHost for HostLink<'_> {
    fn call(&mut self, id: u32, name: &str, args: &CallArgs, session: PeekedSession<'_>) -> DirectAnswer {
        self.admit_call()?;
        let response = match name {
            READS_MARKS => self.host.read_marks(session),
            READS_RESUMPTION => HostResponse::Value(MontyObject::int(self.resumption)),
            _ if is_host_function(name) => self.host.call(id, name, args),
            // The interpreter takes the call of any undefined name for a call of the host.
            _ => return Ok(ExtFunctionResult::NotFound(name.to_owned())),
        };
        match response {
            HostResponse::Abort => Err(terminated_error()),
            HostResponse::OverLimit(message) => Err(limit_error(message)),
            _ => Ok(response.into_result(id)),
        }
    }

    fn os_call(&mut self, id: u32, call: &OsFunctionCall) -> DirectAnswer {
        self.admit_call()?;
        Ok(os_call(id, call, self.host))
    }

    fn look_up(&mut self, name: &str) -> NameLookupResult {
        if is_host_function(name) {
            NameLookupResult::Value(MontyObject::function(name, None))
        } else {
            NameLookupResult::Undefined
        }
    }

    fn suspends_at(&self, name: &str) -> bool {
        name == REPORTS_FAILURE || HOLDING_FUNCTIONS.contains(&name)
    }
}

impl PrintWriterCallback for HostLink<'_> {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        if self.printed.len() + output.len() <= PRINTED_BYTES_MAX {
            self.printed.push_str(&output);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }

    fn stdout_push(&mut self, end: char) -> Result<(), MontyException> {
        if self.printed.len() < PRINTED_BYTES_MAX
            || (self.is_truncated && end == '\n' && !self.printed.ends_with('\n'))
        {
            self.printed.push(end);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }
}

pub fn terminated_error() -> MontyException {
    MontyException::new(ExcType::RuntimeError, Some("this program has ended".to_owned()))
}

fn limit_error(message: &str) -> MontyException {
    MontyException::new(ExcType::TimeoutError, Some(message.to_owned()))
}

fn is_host_function(name: &str) -> bool {
    name.starts_with("_sim_")
}

fn read_seconds(caller: TimeCaller, host: &mut dyn Host) -> MontyObject {
    use TimeCaller::{Monotonic, MonotonicNs, PerfCounter, PerfCounterNs};
    host.notice_clock_reading();
    let is_monotonic = matches!(caller, Monotonic | MonotonicNs | PerfCounter | PerfCounterNs);
    let microseconds = if is_monotonic { host.monotonic_clock() } else { host.wall_clock() };
    MontyObject::float(microseconds as f64 / 1_000_000.0)
}

fn os_call(id: u32, call: &OsFunctionCall, host: &mut dyn Host) -> ExtFunctionResult {
    match call {
        OsFunctionCall::Time(caller) => ExtFunctionResult::Return(read_seconds(*caller, host)),
        OsFunctionCall::AsyncSleep(duration) => {
            let ms = u64::try_from(duration.as_millis()).unwrap_or(u64::MAX).min(1 << 40);
            let mut args = CallArgs::new();
            args.push_arg(MontyObject::int(ms as i64));
            host.call(id, "_sim_sleep", &args).into_result(id)
        }
        OsFunctionCall::Sleep(duration) if host.skip_time(*duration) => HostResponse::none().into_result(id),
        OsFunctionCall::Sleep(_) => {
            monty::flag_refusal();
            HostResponse::Raise(ExcType::RuntimeError, BLOCKS.to_owned()).into_result(id)
        }
        OsFunctionCall::Import(name) => ExtFunctionResult::NotFound(name.clone()),
        other => {
            monty::flag_refusal();
            ExtFunctionResult::Error(other.on_no_handler())
        }
    }
}
