//! The interface of a WebAssembly runtime.

use crate::errno::Errno;
use std::ops::Range;

/// `path_open` has the most arguments.
pub const ARGUMENTS_MAX: usize = 9;

/// The memory of a module grows in steps of this size.
pub const PAGE_BYTES: usize = 64 * 1024;

/// A host must provide these before the module can start.
#[derive(Debug, Clone)]
pub struct ModuleNeeds {
    /// The names of the imported functions, in order.
    pub functions: Vec<String>,
    /// The size of the memory at the start.
    pub pages: u32,
}

/// A module that is ready to run.
pub trait Runtime: Send + Sync {
    fn needs(&self) -> &ModuleNeeds;

    /// Returns an instance that stands before `_start`. `pages_max` is at least the size that the module needs.
    fn instantiate(&self, pages_max: u32) -> Result<Box<dyn Guest>, GuestEnd>;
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

impl SystemCall {
    pub fn new(import: usize, arguments: impl Iterator<Item = u64>) -> Self {
        let mut call = Self { import, ..Self::default() };
        call.arguments.iter_mut().zip(arguments).for_each(|(slot, argument)| *slot = argument);
        call
    }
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
