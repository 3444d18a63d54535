//! The interface of a WebAssembly runtime.

use crate::errno::Errno;
use std::ops::Range;

/// `path_open` has the most arguments.
pub const ARGUMENTS_MAX: usize = 9;

/// The stack of a guest ends at this depth of calls.
pub const CALL_DEPTH_MAX: usize = 20_000;

/// A module that is ready to run.
pub trait Runtime: Send + Sync {
    /// Returns an instance that stands before `_start`.
    fn instantiate(&self, memory_bytes_max: usize) -> Result<Box<dyn Guest>, GuestEnd>;
}

/// A running instance of a module.
pub trait Guest: Send {
    /// Continues until the next call to the outside. `result` is that of the previous call.
    fn resume(&mut self, result: u32) -> Result<SystemCall, GuestEnd>;

    /// Renews the budget that ends an endless loop.
    fn refuel(&mut self);

    fn read(&mut self, at: u32, buffer: &mut [u8]) -> Result<(), Errno>;

    fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Errno>;
}

#[derive(Debug, Clone, Copy, Default)]
pub struct SystemCall {
    /// The position of the function among the module's imports.
    pub import: usize,
    pub arguments: [u64; ARGUMENTS_MAX],
}

/// Why a guest can't continue. Runtimes word their traps differently, so a trap has no text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GuestEnd {
    Exit(u32),
    Trap,
    StackOverflow,
    OutOfMemory,
    EndlessLoop,
}

/// Returns the place of `length` bytes in a memory of `size` bytes.
pub fn memory_range(at: u32, length: usize, size: usize) -> Result<Range<usize>, Errno> {
    let end = (at as usize).checked_add(length).filter(|end| *end <= size);
    Ok(at as usize..end.ok_or(Errno::BadAddress)?)
}

impl dyn Guest + '_ {
    /// The caller bounds the length.
    pub fn read_bytes(&mut self, at: u32, length: usize) -> Result<Vec<u8>, Errno> {
        let mut bytes = vec![0; length];
        self.read(at, &mut bytes).map(|()| bytes)
    }

    /// Writes a count or an address.
    pub fn write_size(&mut self, at: u32, size: usize) -> Result<(), Errno> {
        self.write(at, &u32::try_from(size).map_err(|_| Errno::Invalid)?.to_le_bytes())
    }
}
