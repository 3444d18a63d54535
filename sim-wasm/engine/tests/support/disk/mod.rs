//! A disk and its dumb twin, given the same things to do.

pub mod bugs;
pub mod fuzzer;
pub mod history;
pub mod model;
pub mod torn_writes;

use engine::{DiskCounters, DiskError};
use std::collections::BTreeMap;

/// The names that are used.
pub const NAMES: [&str; 3] = ["a", "b", "c"];

/// A file's name.
pub type TestFileName = &'static str;

/// What is done with a disk.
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
    /// Ends one of the syncs under way: which, counted round.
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

/// What it answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DiskResponse {
    Nothing,
    Done(Result<(), DiskError>),
    Bytes(Result<Vec<u8>, DiskError>),
    Synced(bool),
}

/// All that can be seen of a disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskState {
    /// By name what its process sees and what is durable.
    pub files: BTreeMap<String, (Vec<u8>, Vec<u8>)>,
    /// The names, in the order in which they are listed.
    pub list: Vec<String>,
    pub used: usize,
    pub cost: u64,
    pub totals: DiskCounters,
    pub counters: [DiskCounters; NAMES.len()],
}
