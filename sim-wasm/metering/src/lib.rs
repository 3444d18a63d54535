//! The crate `monty-types`, with a [`ResourceTracker`] that counts instructions and the memory of one run. The published
//! tracker measures wall time and the whole process, so its results depend on the machine and its load.
//!
//! The interpreter is built against this crate, which saves a patch for each of its uses of the tracker.

pub use monty_types::*;

use monty_types::ResourceTracker as PublishedTracker;
use std::cell::Cell;
use std::ops::Deref;
use std::time::Duration;

/// The interpreter's main loop checks the limits once per this many instructions.
const INSTRUCTIONS_PER_CHECK: u64 = 256;
/// A built-in function polls once per 64 items or so. An item can be four times as quick as an instruction.
const INSTRUCTIONS_PER_POLL: u64 = 16;

type LimitResult = Result<(), ResourceError>;

thread_local! {
    static BYTES_BEFORE_RUN: Cell<isize> = const { Cell::new(0) };
}

/// From now on, the memory limit counts only what this thread allocates. A run stays on one thread.
pub fn start_counting_memory() {
    BYTES_BEFORE_RUN.set(allocator::thread_bytes());
}

/// The bytes of something that accompanies a run, but must not use up its memory.
#[derive(Debug, Clone, Copy, Default)]
pub struct MemoryAccount(isize);

impl MemoryAccount {
    /// Counts what `work` allocates and frees towards this account alone. Meanwhile, limits apply to the account.
    pub fn charge<T>(&mut self, work: impl FnOnce() -> T) -> T {
        let before = allocator::thread_bytes();
        let before_run = BYTES_BEFORE_RUN.replace(before.wrapping_sub(self.0));
        let result = work();
        let growth = allocator::thread_bytes().wrapping_sub(before);
        self.0 = self.0.wrapping_add(growth);
        BYTES_BEFORE_RUN.set(before_run.wrapping_add(growth));
        result
    }
}

#[derive(Debug, Clone, Copy, serde::Serialize, serde::Deserialize)]
pub enum InstructionLimit {
    /// Applies from each resumption to the next suspension.
    PerResume(u64),
    /// Applies to all that one source does.
    PerSource(u64),
}

/// Why the tracker has stopped a program that computed for too long.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExceededLimit {
    Instructions,
    Clock,
}

/// The published tracker inside still limits the recursion and the wall time.
#[derive(Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct ResourceTracker {
    published: PublishedTracker,
    limit: Option<InstructionLimit>,
    instructions: Cell<u64>,
    #[serde(skip)]
    exceeded: Cell<Option<ExceededLimit>>,
}

impl Deref for ResourceTracker {
    type Target = PublishedTracker;

    #[inline]
    fn deref(&self) -> &PublishedTracker {
        &self.published
    }
}

impl ResourceTracker {
    pub fn new(limits: ResourceLimits, limit: Option<InstructionLimit>) -> Self {
        Self { published: PublishedTracker::new(limits), limit, ..Self::default() }
    }

    pub fn exceeded(&self) -> Option<ExceededLimit> {
        self.exceeded.get()
    }

    fn charge(&self, instructions: u64) -> LimitResult {
        self.instructions.update(|count| count + instructions);
        if let Some(InstructionLimit::PerResume(max) | InstructionLimit::PerSource(max)) = self.limit
            && self.instructions.get() > max
        {
            self.exceeded.set(Some(ExceededLimit::Instructions));
            // The interpreter has no other error that ends a computation, so the host asks `exceeded` for the cause.
            let scope = TimeLimitScope::Turn;
            return Err(ResourceError::Time { scope, limit: Duration::ZERO, elapsed: Duration::ZERO });
        }
        self.published.check_time().inspect_err(|_| self.exceeded.set(Some(ExceededLimit::Clock)))
    }
}

/// The interpreter calls these methods. They take the place of the published ones with the same names.
impl ResourceTracker {
    pub fn on_feed_start(&self) {
        self.instructions.set(0);
        self.published.on_feed_start();
    }

    pub fn on_turn_start(&self) {
        if let Some(InstructionLimit::PerResume(_)) = self.limit {
            self.instructions.set(0);
        }
        self.published.on_turn_start();
    }

    pub fn check_time(&self) -> LimitResult {
        self.charge(INSTRUCTIONS_PER_POLL)
    }

    pub fn check_memory_time(&self) -> LimitResult {
        self.check_allocation(0)?;
        self.check_time()
    }

    /// Only this method is new. A patch makes the main loop call it.
    pub fn check_instructions(&self) -> LimitResult {
        self.check_allocation(0)?;
        self.charge(INSTRUCTIONS_PER_CHECK)
    }

    #[inline]
    pub fn check_time_every(&self, index: usize) -> LimitResult {
        if is_poll_due(index) { self.check_time() } else { Ok(()) }
    }

    #[inline]
    pub fn check_memory_time_every(&self, index: usize) -> LimitResult {
        if is_poll_due(index) { self.check_memory_time() } else { Ok(()) }
    }

    pub fn check_allocation(&self, additional: usize) -> LimitResult {
        let of_run = allocator::thread_bytes().wrapping_sub(BYTES_BEFORE_RUN.get());
        let used = additional.saturating_add_signed(of_run);
        match self.published.max_memory() {
            Some(limit) if used > limit => Err(ResourceError::Memory { limit, used }),
            _ => Ok(()),
        }
    }

    #[inline]
    pub fn check_large_result(&self, bytes: usize) -> LimitResult {
        self.check_allocation(bytes)
    }

    #[inline]
    pub fn check_pending_allocation(&self, bytes: usize) -> LimitResult {
        if bytes == 0 { Ok(()) } else { self.check_allocation(bytes) }
    }

    #[inline]
    pub fn check_growth(&self, length: usize, capacity: usize, item_bytes: usize) -> LimitResult {
        self.check_pending_allocation(Self::growth_bytes(length, capacity, item_bytes))
    }

    #[inline]
    pub fn growth_bytes(length: usize, capacity: usize, item_bytes: usize) -> usize {
        PublishedTracker::growth_bytes(length, capacity, item_bytes)
    }
}

#[inline]
const fn is_poll_due(index: usize) -> bool {
    index.wrapping_add(1).is_multiple_of(PublishedTracker::LOOP_CHECK_INTERVAL)
}
