//! The interface between a process and its disk. Each operation is reported as an effect, in order with the
//! process's messages. A crash can be injected before or after any operation.

use super::{Disk, DiskError, DiskRules, UndoRecord, UndoScope};
use crate::faults::triggers::CrashMode;
use crate::process::Effect;
use std::collections::VecDeque;
use trace::{Diagnostic, DiagnosticTopic, DiskOp, Origin, Severity, Time};

#[derive(Debug, Clone, PartialEq, Eq)]
struct DiskCrashPoint {
    /// `None` matches any operation.
    op: Option<DiskOp>,
    /// `None` matches any file.
    file: Option<String>,
    /// The number of matching operations until the crash.
    remaining: u32,
    /// Whether the operation completes before the crash.
    after: bool,
    mode: CrashMode,
}

/// A disk with its pending crash points.
#[derive(Debug, Clone)]
pub struct Drive {
    disk: Disk,
    crash_points: Vec<DiskCrashPoint>,
    halted: bool,
    /// Whether a trigger could crash or pause the process between two effects of the running handler.
    keeps_undo_log: bool,
    /// A record for each operation whose effect hasn't been applied yet, oldest first.
    undo_log: VecDeque<UndoRecord>,
    /// Whether the handler's effects are partly applied. Only then does a crash undo operations. Before that,
    /// a slow disk is still working on them, and its crash policy decides how much survives.
    is_between_effects: bool,
    erasures: u32,
}

impl Drive {
    #[must_use]
    pub const fn new(disk: Disk) -> Self {
        Self {
            disk,
            crash_points: Vec::new(),
            halted: false,
            keeps_undo_log: false,
            undo_log: VecDeque::new(),
            is_between_effects: false,
            erasures: 0,
        }
    }

    /// Gives read access without cost or trace events.
    #[must_use]
    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    pub(crate) const fn disk_mut(&mut self) -> &mut Disk {
        &mut self.disk
    }

    /// Schedules a crash just before or after the `nth` matching operation from now.
    pub(crate) fn add_crash_point(
        &mut self,
        op: Option<DiskOp>,
        file: Option<String>,
        nth: u32,
        after: bool,
        mode: CrashMode,
    ) {
        self.crash_points.push(DiskCrashPoint { op, file, remaining: nth.max(1), after, mode });
    }

    pub(crate) fn clear_crash_points(&mut self) {
        self.crash_points.clear();
    }

    /// Disk operations take place immediately, but other effects are applied after the handler returns. If
    /// one of those can cause a crash, the disk operations that follow it must be undoable.
    pub(crate) fn begin_handler(&mut self, may_be_interrupted: bool) {
        self.keeps_undo_log = may_be_interrupted;
        self.is_between_effects = false;
        self.undo_log.clear();
    }

    pub(crate) const fn end_handler(&mut self) {
        self.keeps_undo_log = false;
    }

    pub(crate) const fn set_between_effects(&mut self, is_between_effects: bool) {
        self.is_between_effects = is_between_effects;
    }

    pub(crate) fn erase(&mut self) {
        self.undo_log.clear();
        self.disk.erase();
        self.erasures += 1;
    }

    /// A process with real files learns from this count that it must start without them.
    #[must_use]
    pub const fn erasures(&self) -> u32 {
        self.erasures
    }

    /// Drops the oldest undo entry, because the effect of its operation has been applied.
    pub(crate) fn commit_operation(&mut self) {
        self.undo_log.pop_front();
    }

    /// Undoes the operations that a crash has prevented.
    pub(crate) fn undo_uncommitted(&mut self) {
        self.halted = false;
        let undo_log = std::mem::take(&mut self.undo_log);
        if self.is_between_effects {
            undo_log.into_iter().rev().for_each(|record| self.disk.undo(record));
        }
    }

    /// Reads a whole file. Fails if it is missing or unreadable.
    pub fn read(&mut self, name: &str, effects: &mut Vec<Effect>) -> Result<Vec<u8>, DiskError> {
        self.operate(DiskOp::Read, name, UndoScope::LENGTH, effects, |disk| {
            disk.read(name).map(|content| (content.to_vec(), content.len() as u64))
        })
    }

    /// Reads up to `length` bytes from `offset`. Fails if the file is missing or unreadable.
    pub fn read_at(
        &mut self,
        name: &str,
        offset: usize,
        length: usize,
        effects: &mut Vec<Effect>,
    ) -> Result<Vec<u8>, DiskError> {
        self.operate(DiskOp::Read, name, UndoScope::LENGTH, effects, |disk| {
            disk.read_at(name, offset, length).map(|content| (content.to_vec(), content.len() as u64))
        })
    }

    /// Creates the file if needed. Fails if the disk is full.
    pub fn append(&mut self, name: &str, data: &[u8], effects: &mut Vec<Effect>) -> Result<(), DiskError> {
        let bytes = data.len() as u64;
        self.operate(DiskOp::Append, name, UndoScope::LENGTH, effects, |disk| {
            disk.append(name, data).map(|()| ((), bytes))
        })
    }

    /// Replaces a file's content, and creates the file if needed. Fails if the disk is full.
    pub fn write(&mut self, name: &str, data: &[u8], effects: &mut Vec<Effect>) -> Result<(), DiskError> {
        let bytes = data.len() as u64;
        self.operate(DiskOp::Write, name, UndoScope::Bytes(0..usize::MAX), effects, |disk| {
            disk.write(name, data).map(|()| ((), bytes))
        })
    }

    /// Creates the file and pads it with zeros up to `offset` if needed. Fails if the disk is full.
    pub fn write_at(
        &mut self,
        name: &str,
        data: &[u8],
        offset: usize,
        effects: &mut Vec<Effect>,
    ) -> Result<(), DiskError> {
        let bytes = data.len() as u64;
        let scope = UndoScope::Bytes(offset..offset.saturating_add(data.len()));
        self.operate(DiskOp::Write, name, scope, effects, |disk| {
            disk.write_at(name, data, offset).map(|()| ((), bytes))
        })
    }

    /// Fails if the file is missing.
    pub fn truncate(
        &mut self,
        name: &str,
        length: usize,
        effects: &mut Vec<Effect>,
    ) -> Result<(), DiskError> {
        let bytes = length as u64;
        self.operate(DiskOp::Truncate, name, UndoScope::Bytes(length..usize::MAX), effects, |disk| {
            disk.truncate(name, length).map(|()| ((), bytes))
        })
    }

    /// Replaces any file named `to`. Fails if `from` is missing.
    pub fn rename(&mut self, from: &str, to: &str, effects: &mut Vec<Effect>) -> Result<(), DiskError> {
        self.operate(DiskOp::Rename, from, UndoScope::Rename { to }, effects, |disk| {
            disk.rename(from, to).map(|()| ((), 0))
        })
    }

    /// Fails if the file is missing.
    pub fn delete(&mut self, name: &str, effects: &mut Vec<Effect>) -> Result<(), DiskError> {
        self.operate(DiskOp::Delete, name, UndoScope::File, effects, |disk| {
            disk.delete(name).map(|()| ((), 0))
        })
    }

    /// Starts to make the file's current content durable. The result arrives as [`crate::Input::Synced`].
    pub fn sync(&mut self, name: &str, token: u64, effects: &mut Vec<Effect>) {
        let before = self.due_crash(DiskOp::Sync, name, false);
        if self.halt_if(before, effects) {
            return;
        }
        effects.push(Effect::Sync { file: name.to_owned(), token });
        let after = self.due_crash(DiskOp::Sync, name, true);
        self.halt_if(after, effects);
    }

    fn operate<T>(
        &mut self,
        op: DiskOp,
        name: &str,
        scope: UndoScope<'_>,
        effects: &mut Vec<Effect>,
        operation: impl FnOnce(&mut Disk) -> Result<(T, u64), DiskError>,
    ) -> Result<T, DiskError> {
        let before = self.due_crash(op, name, false);
        self.halt_if(before, effects);
        // A slow disk defers the effects, so a trigger that is added later can still interrupt them.
        let is_slow = self.disk.rules().read_time.max(self.disk.rules().write_time) > Time::ZERO;
        let record = (self.keeps_undo_log || is_slow).then(|| self.disk.prepare_undo(name, scope));
        let outcome = operation(&mut self.disk);
        if matches!(outcome, Err(DiskError::Full))
            && self.disk.rules().capacity == DiskRules::DEFAULT_CAPACITY
        {
            effects.push(capacity_note());
        }
        let (result, bytes) = outcome?;
        if !self.halted {
            self.undo_log.extend(record);
            effects.push(Effect::Disk { op, file: name.to_owned(), bytes });
            let after = self.due_crash(op, name, true);
            self.halt_if(after, effects);
        }
        Ok(result)
    }

    /// Counts the operation for each matching crash point, and returns the first crash that is due.
    fn due_crash(&mut self, op: DiskOp, name: &str, after: bool) -> Option<CrashMode> {
        let matches = |point: &&mut DiskCrashPoint| {
            point.after == after
                && point.op.is_none_or(|expected| expected == op)
                && point.file.as_deref().is_none_or(|expected| expected == name)
        };
        let mut due = None;
        for point in self.crash_points.iter_mut().filter(matches) {
            point.remaining -= 1;
            due = due.or((point.remaining == 0).then_some(point.mode));
        }
        self.crash_points.retain(|point| point.remaining > 0);
        due
    }

    /// Freezes the disk if a crash is due. Returns whether the disk is frozen.
    fn halt_if(&mut self, due: Option<CrashMode>, effects: &mut Vec<Effect>) -> bool {
        if let Some(mode) = due.filter(|_| !self.halted) {
            self.halted = true;
            self.disk.freeze();
            effects.push(Effect::Halt(mode));
        }
        self.halted
    }

    /// Returns the total duration of the operations since the last call.
    pub(crate) fn take_cost(&mut self) -> Time {
        self.disk.take_cost()
    }
}

fn capacity_note() -> Effect {
    let message =
        format!("a write failed, because a node's disk holds {} MB", DiskRules::DEFAULT_CAPACITY >> 20);
    let advice = "Delete the data that the node no longer needs.".to_owned();
    let note = Diagnostic::new(Severity::Note, Origin::Program, message, Some(advice));
    Effect::Note(Box::new(note.with_topic(DiagnosticTopic::Limit)))
}
