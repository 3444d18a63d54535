//! Records which resource limit stopped an interpreter. The interpreter measures wall time and the memory of
//! the whole OS process. A runner that judges programs in parallel must therefore check whether other runs
//! caused the stop.

use monty_types::{ExcType, MontyException};
use std::cell::Cell;
use std::time::Duration;

/// A limit that stopped an interpreter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExceededLimit {
    Time,
    Memory,
}

thread_local! {
    static TIME_FACTOR: Cell<u32> = const { Cell::new(1) };
    static EXCEEDED: Cell<Option<ExceededLimit>> = const { Cell::new(None) };
}

/// Runs `work` with this thread's interpreter time limits multiplied by `factor`. Also returns the last limit
/// that stopped an interpreter.
pub fn with_time_factor<T>(factor: u32, work: impl FnOnce() -> T) -> (T, Option<ExceededLimit>) {
    EXCEEDED.set(None);
    let previous = TIME_FACTOR.replace(factor);
    let result = work();
    TIME_FACTOR.set(previous);
    (result, EXCEEDED.take())
}

/// Applies the factor of [`with_time_factor`].
pub fn scale_time_limit(limit: Duration) -> Duration {
    limit.saturating_mul(TIME_FACTOR.get())
}

/// Records the limit that caused the exception, if any, and passes the exception on.
pub fn record_exceeded_limit(exception: MontyException) -> MontyException {
    let is_time_limit = || exception.message().is_some_and(|message| message.contains("time limit exceeded"));
    match exception.exc_type() {
        ExcType::TimeoutError if is_time_limit() => EXCEEDED.set(Some(ExceededLimit::Time)),
        ExcType::MemoryError => EXCEEDED.set(Some(ExceededLimit::Memory)),
        _ => {}
    }
    exception
}
