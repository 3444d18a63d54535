//! One interpreter, suspended between steps: sources are fed to it one after the other, then its
//! driver runs until every worker waits, and goes on when a waiting call is answered.

use crate::resource_limits::{record_exceeded_limit, scale_time_limit};
use monty::{Dump, MontyRepl, ReplProgress, ReplResolveFutures, ReplStartError, SessionRef};
use monty_types::{
    CallArgs, CompileOptions, DateTimeSource, ExcType, ExtFunctionResult, MontyException, MontyObject,
    NameLookupResult, OsFunctionCall, OsPolicy, PrintWriter, PrintWriterCallback, RandomSeed, RandomStart,
    ResourceLimits, ResourceTracker, SleepMode,
};
use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

/// Memory that all programs of a run may use together; enforced where the executable installs the
/// interpreter's allocator, which counts what the whole process has.
const MEMORY_MAX: usize = 256 * 1024 * 1024;

/// Runs that this process judges at the same time: each has its share of what the process may have.
static PARALLEL_RUNS: AtomicUsize = AtomicUsize::new(1);

/// Says how many runs this process judges at the same time, 1 unless said. Otherwise runs side by side would use up
/// each other's memory. Gives the number before.
pub fn set_parallel_runs(runs: usize) -> usize {
    PARALLEL_RUNS.swap(runs.max(1), Ordering::Relaxed)
}

/// What tracebacks call a source, with its number.
const SCRIPT_NAME: &str = "netsplit";

/// How deep functions may call each other. Each level costs native stack, which a worker has little of.
const RECURSION_MAX: usize = 200;

/// Text printed between two host calls that is kept; the rest is dropped.
const PRINTED_BYTES_MAX: usize = 64 * 1024;

/// Who answers the calls that a program makes.
pub trait Host {
    /// Answers a call of a host function.
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse;

    /// What a wall clock shows, in microseconds since 1970.
    fn wall_clock(&self) -> u64;

    /// Shows a printed line.
    fn print(&mut self, line: String);

    /// Counts what a program asks for, be it a call, a name or the system. Each time its clock begins
    /// anew, so that a loop of nothing else would never be stopped by it. Tells whether it may go on.
    fn admit_call(&mut self) -> bool;
}

/// What the exception says that ends a program which asks without end.
pub const TOO_MANY_CALLS: &str = "asked without end";

/// What the exception says that ends a program whose top level waits.
const TOP_LEVEL_AWAIT: &str =
    "`await` doesn't work at the top level, which runs before simulated time begins";

/// An answer to a host call.
#[derive(Debug, Clone)]
pub enum HostResponse {
    /// A value, at once.
    Value(MontyObject),
    /// An exception, at once.
    Raise(ExcType, String),
    /// Later: whoever called waits until [`Interpreter::resolve`].
    Pending,
    /// Never: the program ends here.
    Abort,
}

impl HostResponse {
    /// Nothing to say.
    pub fn none() -> Self {
        Self::Value(MontyObject::none())
    }

    fn into_result(self, id: u32) -> ExtFunctionResult {
        match self {
            Self::Value(value) => ExtFunctionResult::Return(value),
            Self::Raise(kind, message) => ExtFunctionResult::Error(MontyException::new(kind, Some(message))),
            Self::Pending => ExtFunctionResult::Future(id),
            Self::Abort => ExtFunctionResult::Error(terminated_error()),
        }
    }
}

/// How long an interpreter may compute.
#[derive(Debug, Clone, Copy)]
pub enum TimeLimit {
    /// From one pause to the next.
    PerResume(Duration),
    /// For each source that it is fed, all stretches together.
    PerSource(Duration),
}

impl TimeLimit {
    /// What a learner wrote is taken to spin when it computes for so long without a pause. Whoever looks at a page
    /// waits for it; a native runner rather waits out a busy machine.
    pub const LEARNER_CODE: Self =
        Self::PerResume(Duration::from_millis(if cfg!(target_arch = "wasm32") { 1_000 } else { 3_000 }));
}

/// An interpreter that is fed, then driven.
#[derive(Debug)]
pub struct Interpreter {
    state: InterpreterState,
}

#[derive(Debug)]
enum InterpreterState {
    Idle(Box<MontyRepl>),
    Blocked(Box<ReplProgress>),
    /// A copy that nobody has used yet, written down: many of a run's copies never are.
    Serialized(Arc<[u8]>),
    Terminated,
}

type ReplResult = Result<ReplProgress, Box<ReplStartError>>;

impl Interpreter {
    /// An interpreter in which `random` starts from `seed`. What computes for longer than it may is
    /// stopped: wall time, a brake and never a verdict.
    pub fn new(seed: u64, time_limit: TimeLimit) -> Self {
        let policy = OsPolicy {
            datetime: DateTimeSource::CallHost,
            sleep: SleepMode::CallHost,
            random_start: RandomStart::Seed(RandomSeed::Str(seed.to_string())),
            ..OsPolicy::default()
        };
        let limits = match time_limit {
            TimeLimit::PerResume(limit) => {
                ResourceLimits::default().max_turn_duration(scale_time_limit(limit))
            }
            TimeLimit::PerSource(limit) => {
                ResourceLimits::default().max_feed_duration(scale_time_limit(limit))
            }
        };
        let limits = limits
            .max_memory(MEMORY_MAX.saturating_mul(PARALLEL_RUNS.load(Ordering::Relaxed)))
            .max_recursion_depth(RECURSION_MAX);
        let options = CompileOptions { source_scan_threshold: 0, ..CompileOptions::default() };
        let repl = MontyRepl::new(SCRIPT_NAME, ResourceTracker::new(limits), options).with_os_policy(policy);
        Self { state: InterpreterState::Idle(Box::new(repl)) }
    }

    /// What the source fed next will be called in tracebacks.
    pub fn next_script_name(&self) -> String {
        match &self.state {
            InterpreterState::Idle(repl) => repl.next_script_name(),
            InterpreterState::Blocked(_) | InterpreterState::Serialized(_) | InterpreterState::Terminated => {
                String::new()
            }
        }
    }

    /// Runs a source from top to bottom.
    ///
    /// # Errors
    /// The exception that ended it.
    pub fn feed(&mut self, source: &str, host: &mut dyn Host) -> Result<(), MontyException> {
        self.deserialize();
        let InterpreterState::Idle(repl) = std::mem::replace(&mut self.state, InterpreterState::Terminated)
        else {
            return Err(terminated_error());
        };
        let mut printer = PrintBuffer::default();
        let progress = repl.feed_start(source, vec![], printer.writer());
        self.drive(progress, printer, host)
    }

    /// Answers a call that waits, and goes on until every worker waits again.
    ///
    /// # Errors
    /// The exception that no worker caught: it ends the session.
    pub fn resolve(
        &mut self,
        id: u32,
        response: HostResponse,
        host: &mut dyn Host,
    ) -> Result<(), MontyException> {
        let Some(blocked) = self.take_blocked() else { return Err(terminated_error()) };
        let mut printer = PrintBuffer::default();
        let progress = blocked.resume(vec![(id, response.into_result(id))], printer.writer());
        self.drive(progress, printer, host)
    }

    /// Ends a program that waits although its driver does not run yet; gives where it waits.
    pub fn abort_top_level_await(&mut self) -> Option<MontyException> {
        let blocked = self.take_blocked()?;
        let exception = MontyException::new(ExcType::RuntimeError, Some(TOP_LEVEL_AWAIT.to_owned()));
        blocked.abort(exception, PrintWriter::Disabled).err().map(|failure| failure.error)
    }

    /// Takes the waiting program out, if it waits.
    fn take_blocked(&mut self) -> Option<ReplResolveFutures> {
        self.deserialize();
        match std::mem::replace(&mut self.state, InterpreterState::Terminated) {
            InterpreterState::Blocked(progress) => match *progress {
                ReplProgress::ResolveFutures(blocked) => Some(blocked),
                _ => None,
            },
            other => {
                self.state = other;
                None
            }
        }
    }

    /// A second interpreter in the same state; `None` when this one cannot be copied. It costs some
    /// 80 kB of encoding and decoding, and more as the program holds more.
    pub fn fork(&self) -> Option<Self> {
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

    /// Makes an interpreter of a copy that was only written down. The bytes are our own, so that they can
    /// always be read; were it not so, the program would have ended.
    fn deserialize(&mut self) {
        let InterpreterState::Serialized(bytes) = &self.state else { return };
        self.state = match Dump::load(bytes).map(|dump| dump.state) {
            Ok(monty::Session::Idle(repl)) => InterpreterState::Idle(repl),
            Ok(monty::Session::Suspended(progress)) => InterpreterState::Blocked(progress),
            Ok(monty::Session::Running(_)) | Err(_) => InterpreterState::Terminated,
        };
    }

    fn drive(
        &mut self,
        mut progress: ReplResult,
        mut printer: PrintBuffer,
        host: &mut dyn Host,
    ) -> Result<(), MontyException> {
        loop {
            printer.flush(host);
            let request = match progress.map_err(|failure| record_exceeded_limit(failure.error))? {
                blocked @ ReplProgress::ResolveFutures(_) => {
                    self.state = InterpreterState::Blocked(Box::new(blocked));
                    return Ok(());
                }
                ReplProgress::Complete { repl, .. } => {
                    self.state = InterpreterState::Idle(Box::new(repl));
                    return Ok(());
                }
                request => request,
            };
            if !host.admit_call() {
                return Err(abort_with_timeout(request, TOO_MANY_CALLS));
            }
            progress = serve_request(request, &mut printer, host);
        }
    }
}

/// Lets the host answer what a program asks for.
fn serve_request(request: ReplProgress, printer: &mut PrintBuffer, host: &mut dyn Host) -> ReplResult {
    match request {
        // What nothing defines is taken for a function of the host's as soon as it is called.
        ReplProgress::FunctionCall(call) if !is_host_function(&call.function_name) => {
            let not_found = ExtFunctionResult::NotFound(call.function_name.clone());
            call.resume(not_found, printer.writer())
        }
        ReplProgress::FunctionCall(call) => {
            let (id, response) = (call.call_id, host.call(call.call_id, &call.function_name, &call.args));
            match response {
                HostResponse::Pending => call.resume_pending(printer.writer()),
                HostResponse::Abort => call.abort(terminated_error(), printer.writer()),
                immediate => call.resume(immediate.into_result(id), printer.writer()),
            }
        }
        ReplProgress::OsCall(call) => {
            let response = os_call(call.call_id, &call.function_call, host);
            call.resume(response, printer.writer())
        }
        ReplProgress::NameLookup(lookup) => {
            let found = look_up_name(&lookup.name);
            lookup.resume(found, printer.writer())
        }
        other @ (ReplProgress::ResolveFutures(_) | ReplProgress::Complete { .. }) => Ok(other),
    }
}

/// Ends a program at what it asks for; no `except` of its own can keep it from ending.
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

/// Names that nothing defines: the host's own begin with `_sim_`.
fn look_up_name(name: &str) -> NameLookupResult {
    if is_host_function(name) {
        NameLookupResult::Value(MontyObject::function(name, None))
    } else {
        NameLookupResult::Undefined
    }
}

fn os_call(id: u32, call: &OsFunctionCall, host: &mut dyn Host) -> ExtFunctionResult {
    let raise =
        |kind, message: &str| ExtFunctionResult::Error(MontyException::new(kind, Some(message.to_owned())));
    match call {
        OsFunctionCall::Time(_) => {
            ExtFunctionResult::Return(MontyObject::float(host.wall_clock() as f64 / 1_000_000.0))
        }
        OsFunctionCall::AsyncSleep(duration) => {
            let ms = u64::try_from(duration.as_millis()).unwrap_or(u64::MAX).min(1 << 40);
            let mut args = CallArgs::new();
            args.push_arg(MontyObject::int(ms as i64));
            host.call(id, "_sim_sleep", &args).into_result(id)
        }
        OsFunctionCall::Sleep(_) => raise(
            ExcType::RuntimeError,
            "time.sleep would block the whole node: use `await sleep(ms)` in an `async def`",
        ),
        OsFunctionCall::DateToday | OsFunctionCall::DateTimeNow(_) => {
            raise(ExcType::RuntimeError, "use clock() to read the node's wall clock, in milliseconds")
        }
        OsFunctionCall::Import(name) => ExtFunctionResult::NotFound(name.clone()),
        OsFunctionCall::Urandom(_) => raise(
            ExcType::RuntimeError,
            "randomness from the operating system would make runs differ: use `random`",
        ),
        other => ExtFunctionResult::Error(other.on_no_handler()),
    }
}

/// Gathers printed text into lines.
#[derive(Debug, Default)]
struct PrintBuffer {
    text: String,
    is_truncated: bool,
}

impl PrintBuffer {
    fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    fn flush(&mut self, host: &mut dyn Host) {
        let Some(end) = self.text.rfind('\n') else { return };
        self.text[..end].split('\n').for_each(|line| host.print(line.to_owned()));
        self.text.drain(..=end);
        if std::mem::take(&mut self.is_truncated) {
            host.print("… (the rest of the output was cut)".to_owned());
        }
    }
}

impl PrintWriterCallback for PrintBuffer {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        if self.text.len() + output.len() <= PRINTED_BYTES_MAX {
            self.text.push_str(&output);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }

    fn stdout_push(&mut self, end: char) -> Result<(), MontyException> {
        if self.text.len() < PRINTED_BYTES_MAX
            || (self.is_truncated && end == '\n' && !self.text.ends_with('\n'))
        {
            self.text.push(end);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }
}
