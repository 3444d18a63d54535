//! Wraps one interpreter that is suspended between handler calls. The caller feeds it sources in order. It
//! then runs until all coroutines wait, and resumes when a pending host call is resolved.

use crate::print_buffer::PrintBuffer;
use crate::resource_limits::{final_exception, tracker};
use metering::{InstructionLimit, ResourceTracker};
use monty::{Dump, MontyRepl, PeekedSession, ReplProgress, ReplStartError, SessionRef};
use monty_types::{
    CallArgs, CompileOptions, DateTimeSource, ExcType, ExtFunctionResult, MontyException, MontyObject,
    NameLookupResult, OsFunctionCall, OsPolicy, PrintWriter, RandomSeed, RandomStart, SleepMode, TimeCaller,
};
use std::sync::Arc;
use std::time::Duration;

/// Tracebacks name each source with this prefix and a number.
const SCRIPT_NAME: &str = "netsplit";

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
    fn notice_failure(&mut self, _handled: &dyn Fn() -> Option<MontyException>) {}

    /// Serves a call of `READS_MARKS`, for which the host reads the program's values in place.
    fn read_marks(&mut self, _session: PeekedSession<'_>) -> HostResponse {
        HostResponse::none()
    }

    /// Counts a function call, name lookup or OS call, and returns whether the program may continue. Each of
    /// them restarts the count of instructions, which therefore can't stop a loop of calls.
    fn admit_call(&mut self) -> bool;
}

/// The browser replays a run instead of copying it, so its download leaves out the serializer.
/// Natively, `verify` takes up to twice as long for a demo without copies.
const HAS_SERIALIZER: bool = !cfg!(target_arch = "wasm32");

/// The exception message when [`Host::admit_call`] stops a program.
pub const TOO_MANY_CALLS: &str = "too many host calls";

/// An `except` block calls this host function to report its exception.
pub const REPORTS_FAILURE: &str = "_sim_failed";

/// The debugger's tracer calls this host function after each statement.
const READS_MARKS: &str = "_sim_read_marks";

const TOP_LEVEL_AWAIT: &str =
    "`await` doesn't work at the top level, which runs before simulated time begins";

const BLOCKS: &str = "time.sleep would block the whole node: use `await sleep(ms)` in an `async def`";

/// The type and message of an exception that the host raises at the calling line.
pub type PyError = (ExcType, String);

pub type HostResult = Result<HostResponse, PyError>;

/// The interpreter lacks `ConnectionError`, so this otherwise unused subclass of `OSError` replaces it. The
/// preludes and [`crate::explain`] rename it.
pub const CONNECTION_ERROR: ExcType = ExcType::IsADirectoryError;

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
}

impl HostResponse {
    pub fn none() -> Self {
        Self::Value(MontyObject::none())
    }

    fn into_result(self, id: u32) -> ExtFunctionResult {
        match self {
            Self::Value(value) => ExtFunctionResult::Return(value),
            Self::Raise(kind, message) => ExtFunctionResult::Error(MontyException::new(kind, Some(message))),
            Self::Pending | Self::Held => ExtFunctionResult::Future(id),
            Self::Abort => ExtFunctionResult::Error(terminated_error()),
        }
    }
}

#[derive(Debug)]
pub struct Interpreter {
    state: InterpreterState,
}

#[derive(Debug)]
enum InterpreterState {
    Idle(Box<MontyRepl>),
    Blocked(Box<ReplProgress>),
    /// A fork that has not run yet. Deserialization is lazy because many snapshots are never resumed.
    Serialized(Arc<[u8]>),
    Terminated,
}

type ReplResult = Result<ReplProgress, Box<ReplStartError>>;

impl Interpreter {
    /// Creates an interpreter whose `random` module starts from `seed`.
    pub fn new(seed: u64, limit: InstructionLimit) -> Self {
        Self::with_tracker(seed, tracker(limit))
    }

    pub fn with_tracker(seed: u64, tracker: ResourceTracker) -> Self {
        let policy = OsPolicy {
            datetime: DateTimeSource::CallHost,
            sleep: SleepMode::CallHost,
            random_start: RandomStart::Seed(RandomSeed::Str(seed.to_string())),
            ..OsPolicy::default()
        };
        let options = CompileOptions { source_scan_threshold: 0, ..CompileOptions::default() };
        let repl = MontyRepl::new(SCRIPT_NAME, tracker, options).with_os_policy(policy);
        Self { state: InterpreterState::Idle(Box::new(repl)) }
    }

    /// Returns the name that tracebacks will use for the next source.
    pub fn next_script_name(&self) -> String {
        match &self.state {
            InterpreterState::Idle(repl) => repl.next_script_name(),
            InterpreterState::Blocked(_) | InterpreterState::Serialized(_) | InterpreterState::Terminated => {
                String::new()
            }
        }
    }

    /// Runs a source until it ends or waits. An uncaught exception terminates the interpreter.
    pub fn feed(&mut self, source: &str, host: &mut dyn Host) -> Result<(), MontyException> {
        self.deserialize();
        let InterpreterState::Idle(repl) = std::mem::replace(&mut self.state, InterpreterState::Terminated)
        else {
            return Err(terminated_error());
        };
        let mut printer = PrintBuffer::new(None, host);
        let progress = repl.feed_start_cached(source, printer.writer());
        self.drive(progress, printer, host)
    }

    /// Resolves a pending call and runs until all coroutines wait again. An uncaught exception terminates the
    /// interpreter.
    pub fn resolve(
        &mut self,
        id: u32,
        response: HostResponse,
        host: &mut dyn Host,
    ) -> Result<(), MontyException> {
        let mut printer = PrintBuffer::new(Some(id), host);
        let progress = loop {
            break match *self.take_blocked().ok_or_else(terminated_error)? {
                ReplProgress::ResolveFutures(blocked) => {
                    blocked.resume(vec![(id, response.into_result(id))], printer.writer())
                }
                ReplProgress::FunctionCall(held) if held.call_id == id => {
                    held.resume(response.into_result(id), printer.writer())
                }
                ReplProgress::FunctionCall(held) => {
                    self.serve_until_blocked(held.resume_pending(printer.writer()), &mut printer, host)?;
                    continue;
                }
                _ => return Err(terminated_error()),
            };
        };
        self.drive(progress, printer, host)
    }

    /// Aborts a program that is blocked on a top-level `await`, and returns an exception that points at it.
    pub fn abort_top_level_await(&mut self) -> Option<MontyException> {
        let blocked = self.take_blocked()?.into_resolve_futures()?;
        let exception = MontyException::new(ExcType::RuntimeError, Some(TOP_LEVEL_AWAIT.to_owned()));
        blocked.abort(exception, PrintWriter::Disabled).err().map(|failure| failure.error)
    }

    /// Returns the variables of a program that waits.
    pub fn peek(&mut self) -> Option<PeekedSession<'_>> {
        self.deserialize();
        let InterpreterState::Blocked(progress) = &self.state else { return None };
        progress.peek()
    }

    fn take_blocked(&mut self) -> Option<Box<ReplProgress>> {
        self.deserialize();
        match std::mem::replace(&mut self.state, InterpreterState::Terminated) {
            InterpreterState::Blocked(progress) => Some(progress),
            other => {
                self.state = other;
                None
            }
        }
    }

    /// Copies the interpreter, or returns `None` if its state can't be serialized. A copy takes about 80 kB
    /// plus the program's data.
    pub fn fork(&self) -> Option<Self> {
        if !HAS_SERIALIZER {
            return None;
        }
        let state = match &self.state {
            InterpreterState::Idle(repl) => SessionRef::Idle(repl),
            InterpreterState::Blocked(progress) => SessionRef::Suspended(progress),
            InterpreterState::Serialized(bytes) => {
                return Some(Self { state: InterpreterState::Serialized(Arc::clone(bytes)) });
            }
            InterpreterState::Terminated => return Some(Self { state: InterpreterState::Terminated }),
        };
        let bytes = monty::dump(SCRIPT_NAME, None, &[], state).ok()?;
        Some(Self { state: InterpreterState::Serialized(bytes.into()) })
    }

    /// Restores a serialized fork. [`Self::fork`] wrote the bytes, so loading should not fail; if it does,
    /// the program terminates.
    fn deserialize(&mut self) {
        let (InterpreterState::Serialized(bytes), true) = (&self.state, HAS_SERIALIZER) else { return };
        self.state = match Dump::load(bytes).map(|dump| dump.state) {
            Ok(monty::Session::Idle(repl)) => InterpreterState::Idle(repl),
            Ok(monty::Session::Suspended(progress)) => InterpreterState::Blocked(progress),
            Ok(monty::Session::Running(_)) | Err(_) => InterpreterState::Terminated,
        };
    }

    fn drive(
        &mut self,
        progress: ReplResult,
        mut printer: PrintBuffer,
        host: &mut dyn Host,
    ) -> Result<(), MontyException> {
        let result = self.serve_until_blocked(progress, &mut printer, host);
        printer.finish(host);
        result
    }

    fn serve_until_blocked(
        &mut self,
        mut progress: ReplResult,
        printer: &mut PrintBuffer,
        host: &mut dyn Host,
    ) -> Result<(), MontyException> {
        let blocked = loop {
            printer.flush(host);
            let request = match progress.map_err(|failure| final_exception(*failure))? {
                blocked @ ReplProgress::ResolveFutures(_) => break blocked,
                ReplProgress::Complete { repl, .. } => {
                    self.state = InterpreterState::Idle(repl);
                    return Ok(());
                }
                request => request,
            };
            if !host.admit_call() {
                return Err(abort_with_timeout(request, TOO_MANY_CALLS));
            }
            progress = match request {
                ReplProgress::FunctionCall(call) if is_host_function(&call.function_name) => {
                    let id = call.call_id;
                    if call.function_name == REPORTS_FAILURE {
                        host.notice_failure(&|| call.handled_exception());
                    }
                    let response = match call.function_name.as_str() {
                        READS_MARKS => host.read_marks(call.peek()),
                        name => host.call(id, name, &call.args),
                    };
                    match response {
                        HostResponse::Held => break ReplProgress::FunctionCall(call),
                        HostResponse::Pending => call.resume_pending(printer.writer()),
                        HostResponse::Abort => call.abort(terminated_error(), printer.writer()),
                        immediate => call.resume(immediate.into_result(id), printer.writer()),
                    }
                }
                other => serve_request(other, printer, host),
            };
        };
        self.state = InterpreterState::Blocked(Box::new(blocked));
        Ok(())
    }
}

fn serve_request(request: ReplProgress, printer: &mut PrintBuffer, host: &mut dyn Host) -> ReplResult {
    match request {
        // The interpreter treats a call of any undefined name as a host call.
        ReplProgress::FunctionCall(call) => {
            let not_found = ExtFunctionResult::NotFound(call.function_name.clone());
            call.resume(not_found, printer.writer())
        }
        ReplProgress::OsCall(call) => {
            let response = os_call(call.call_id, &call.function_call, host);
            printer.read_clocks(host);
            call.resume(response, printer.writer())
        }
        ReplProgress::NameLookup(lookup) => {
            let found = look_up_name(&lookup.name);
            lookup.resume(found, printer.writer())
        }
        other @ (ReplProgress::ResolveFutures(_) | ReplProgress::Complete { .. }) => Ok(other),
    }
}

/// Terminates a program at its current request. The program can't catch this exception.
fn abort_with_timeout(request: ReplProgress, message: &str) -> MontyException {
    let exception = || MontyException::new(ExcType::TimeoutError, Some(message.to_owned()));
    let result = match request {
        ReplProgress::FunctionCall(call) => call.abort(exception(), PrintWriter::Disabled),
        ReplProgress::OsCall(call) => call.abort(exception(), PrintWriter::Disabled),
        ReplProgress::NameLookup(lookup) => lookup.abort(exception(), PrintWriter::Disabled),
        ReplProgress::ResolveFutures(blocked) => blocked.abort(exception(), PrintWriter::Disabled),
        complete @ ReplProgress::Complete { .. } => Ok(complete),
    };
    result.err().map_or_else(exception, |failure| failure.error)
}

fn terminated_error() -> MontyException {
    MontyException::new(ExcType::RuntimeError, Some("this program has ended".to_owned()))
}

fn is_host_function(name: &str) -> bool {
    name.starts_with("_sim_")
}

/// Resolves a name that the program doesn't define.
fn look_up_name(name: &str) -> NameLookupResult {
    if is_host_function(name) {
        NameLookupResult::Value(MontyObject::function(name, None))
    } else {
        NameLookupResult::Undefined
    }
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
            HostResponse::Raise(ExcType::RuntimeError, BLOCKS.to_owned()).into_result(id)
        }
        OsFunctionCall::Import(name) => ExtFunctionResult::NotFound(name.clone()),
        other => ExtFunctionResult::Error(other.on_no_handler()),
    }
}
