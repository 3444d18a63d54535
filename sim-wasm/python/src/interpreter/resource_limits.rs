//! The limits of an interpreter on computing, memory and recursion. None of them depends on other work on the machine,
//! except the clock, which is only a last guard.

use crate::interpreter::error::PythonError;
use metering::{ExceededLimit, InstructionLimit, ResourceTracker};
use monty::ReplStartError;
use monty_types::{ExcType, MontyException, ResourceLimits};
use std::cell::Cell;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use worker_api::WALL_TIME_MAX;

/// A learner's code that runs this many instructions without a call of the host counts as an endless loop.
pub const LEARNER_LIMIT: InstructionLimit = InstructionLimit::PerResume(600_000_000);

/// A scenario's code is trusted, but it reads whole traces, which a learner's program can make long.
pub const SCENARIO_LIMIT: InstructionLimit = InstructionLimit::PerSource(3_000_000_000);

/// The invariants of one run share this limit, so that slow ones can't hold up its verdict.
const INVARIANTS_LIMIT: InstructionLimit = InstructionLimit::PerSource(100_000_000);

/// One instruction can be slow, such as a call of `sorted`. So a clock also limits the invariants of one step.
const INVARIANTS_STEP_TIME_MAX: Duration = Duration::from_secs(3);

/// The messages of the exceptions with which the instruction limit and the clock stop a program.
pub const TOO_MANY_INSTRUCTIONS: &str = "instruction limit exceeded";
pub const TOO_SLOW: &str = "wall time limit exceeded";

/// The bytes that one run may use, with all its programs and its trace.
const MEMORY_MAX: usize = 256 * 1024 * 1024;

/// Bounds the depth of calls and of nested data. Comparing or printing such data uses native stack, and a web worker
/// has little of it. The interpreter has a fixed limit of 100 for the calls that it makes itself, such as `__eq__`.
const RECURSION_MAX: usize = 200;

static OTHER_MEMORY: AtomicUsize = AtomicUsize::new(0);

thread_local! {
    static INSTRUCTION_PERCENT: Cell<u64> = const { Cell::new(100) };
}

/// Raises the memory limit by the bytes that the programs in other languages may use in one run.
pub fn allow_other_memory(bytes: usize) {
    OTHER_MEMORY.store(bytes, Ordering::Relaxed);
}

/// Scales the instruction limit of the interpreters that `work` creates.
pub fn with_instruction_percent<T>(percent: u64, work: impl FnOnce() -> T) -> T {
    let previous = INSTRUCTION_PERCENT.replace(percent);
    let result = work();
    INSTRUCTION_PERCENT.set(previous);
    result
}

pub fn tracker(limit: InstructionLimit) -> ResourceTracker {
    let memory_max = MEMORY_MAX.saturating_add(OTHER_MEMORY.load(Ordering::Relaxed));
    let limits = ResourceLimits::default().max_memory(memory_max);
    match limit {
        InstructionLimit::PerResume(_) => scaled_tracker(limits.max_turn_duration(WALL_TIME_MAX), limit),
        InstructionLimit::PerSource(_) => scaled_tracker(limits.max_feed_duration(2 * WALL_TIME_MAX), limit),
    }
}

/// The invariants have memory of their own. Their time ends long before the page gives up on a silent worker.
pub fn invariants_tracker() -> ResourceTracker {
    let limits = ResourceLimits::default()
        .max_memory(MEMORY_MAX / 2)
        .max_turn_duration(INVARIANTS_STEP_TIME_MAX)
        .max_feed_duration(WALL_TIME_MAX / 2);
    scaled_tracker(limits, INVARIANTS_LIMIT)
}

fn scaled_tracker(limits: ResourceLimits, limit: InstructionLimit) -> ResourceTracker {
    let scaled = |max: u64| max / 100 * INSTRUCTION_PERCENT.get();
    let limit = match limit {
        InstructionLimit::PerResume(max) => InstructionLimit::PerResume(scaled(max)),
        InstructionLimit::PerSource(max) => InstructionLimit::PerSource(scaled(max)),
    };
    ResourceTracker::new(limits.max_recursion_depth(RECURSION_MAX), Some(limit))
}

/// Returns the exception that has ended a program. The interpreter's own doesn't say which limit was reached.
pub fn final_exception(failure: ReplStartError) -> PythonError {
    let message = match failure.repl.tracker().exceeded() {
        None => return PythonError::from(failure.error).with_own_class(failure.repl.failed_class.clone()),
        Some(ExceededLimit::Instructions) => TOO_MANY_INSTRUCTIONS,
        Some(ExceededLimit::Clock) => TOO_SLOW,
    };
    let traceback = failure.error.traceback().to_vec();
    MontyException::with_traceback(ExcType::TimeoutError, Some(message.to_owned()), traceback).into()
}

/// The exception message for a program that keeps waking up at the same instant.
pub const TOO_MANY_WAKEUPS: &str = "too many wakeups at one instant";
