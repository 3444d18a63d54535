//! Which limit stopped an interpreter. It measures its computing time by the wall clock, and its memory as that of the
//! whole process. So a runner that judges several programs at once has to find out whether one of them really reached its
//! limit, or only waited for a core or shared the memory with another.

use monty_types::{ExcType, MontyException};
use std::cell::Cell;
use std::time::Duration;

/// A limit that stopped an interpreter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExceededLimit {
    /// It computed for too long.
    Time,
    /// It used too much memory.
    Memory,
}

thread_local! {
    static TIME_FACTOR: Cell<u32> = const { Cell::new(1) };
    static EXCEEDED: Cell<Option<ExceededLimit>> = const { Cell::new(None) };
}

/// Does `work` on this thread. Its interpreters may compute `patience` times as long as usual. Tells which limit stopped
/// the last of them that was stopped.
pub fn with_time_factor<T>(factor: u32, work: impl FnOnce() -> T) -> (T, Option<ExceededLimit>) {
    EXCEEDED.set(None);
    let previous = TIME_FACTOR.replace(factor);
    let result = work();
    TIME_FACTOR.set(previous);
    (result, EXCEEDED.take())
}

/// A time limit for an interpreter of this thread.
pub fn scale_time_limit(limit: Duration) -> Duration {
    limit.saturating_mul(TIME_FACTOR.get())
}

/// Notes it when an interpreter ended because of a limit.
pub fn record_exceeded_limit(exception: MontyException) -> MontyException {
    let is_time_limit = || exception.message().is_some_and(|message| message.contains("time limit exceeded"));
    match exception.exc_type() {
        ExcType::TimeoutError if is_time_limit() => EXCEEDED.set(Some(ExceededLimit::Time)),
        ExcType::MemoryError => EXCEEDED.set(Some(ExceededLimit::Memory)),
        _ => {}
    }
    exception
}
