//! Differential testing of the disk against a simple reference model.

pub mod bugs;
pub mod fuzzer;
pub mod history;
pub mod model;
pub mod torn_writes;

use engine::{DiskCounters, DiskError};
use std::collections::BTreeMap;

pub const NAMES: [&str; 3] = ["a", "b", "c"];

pub type TestFileName = &'static str;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DiskCommand {
    Append(TestFileName, Vec<u8>),
    Write(TestFileName, Vec<u8>),
    WriteAt(TestFileName, Vec<u8>, usize),
    Read(TestFileName),
    ReadAt(TestFileName, usize, usize),
    Truncate(TestFileName, usize),
    Rename(TestFileName, TestFileName),
    Delete(TestFileName),
    BeginSync(TestFileName),
    /// Ends the pending sync at this index, modulo their number.
    EndSync(usize),
    FlipBit(TestFileName, usize, u8),
    Unreadable(TestFileName, bool),
    FailNextSync(TestFileName),
    Misdirect(i64),
    Capacity(usize),
    Erase,
    Freeze,
    Crash,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DiskResponse {
    Nothing,
    Done(Result<(), DiskError>),
    Bytes(Result<Vec<u8>, DiskError>),
    Synced(bool),
}

/// The observable state of a disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskState {
    /// The visible and the durable content of each file.
    pub files: BTreeMap<String, (Vec<u8>, Vec<u8>)>,
    /// The names, in the order in which they are listed.
    pub list: Vec<String>,
    pub used: usize,
    pub cost: u64,
    pub totals: DiskCounters,
    pub counters: [DiskCounters; NAMES.len()],
}
