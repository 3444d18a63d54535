//! Leads from what a node has read from its disk to the line that wrote it, also across restarts.
//!
//! A program cuts a file into records in its own way. So a record is recognized by two facts: it was computed from a
//! read, and the node has written the same text.

use super::sources::ValueSource;
use super::{TrailStop, ValueCursor};
use crate::interpreter::values::data_of;
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind};
use crate::run::record::flow::heap::{EntryKey, name_key};
use crate::run::record::flow::run::{FileUse, ReadingId, RunFlow};
use trace::DiskOp;
use worker_api::why::{HopRole, TrailEnd};

const INGREDIENTS_MAX: usize = 300;
const FILE_USES_MAX: usize = 5;

impl RunFlow {
    pub(super) fn file_source(&self, cursor: &ValueCursor) -> Option<ValueSource<'_>> {
        let reading = cursor.reading;
        let call = self.kind(reading).call()?;
        if call.name == "loads" {
            return self.parsed_record(cursor, self.operand(reading, call.operand()?)?);
        }
        let read = self.file_read(reading)?;
        let line = self.value_at(cursor).filter(|_| !cursor.path.is_empty());
        let text = line.and_then(|line| data_of(self.heap.scalar(line)?));
        let mut stops = vec![file_stop(read)];
        match text.and_then(|text| self.write_of(text, read)) {
            Some(write) => stops.push(file_stop(write)),
            None => stops.extend(self.history(read).into_iter().map(file_stop)),
        }
        Some(ValueSource::Lines(stops, Box::new(ValueSource::End(TrailEnd::Complete))))
    }

    fn parsed_record(&self, parsed: &ValueCursor, record: ReadingId) -> Option<ValueSource<'_>> {
        let text = self.text_of(record)?;
        let read = self.ingredients(record).into_iter().find_map(|reading| self.file_read(reading))?;
        let write = self.write_of(text, read)?;
        let encoded = self.ingredients(write.after).into_iter().find_map(|reading| {
            let call = self.kind(reading).call().filter(|call| call.name == "dumps")?;
            self.operand(reading, call.operand()?).filter(|_| self.text_of(reading) == Some(text))
        });
        let original = encoded
            .map(|encoded| self.before_json(encoded, &parsed.path))
            .filter(|it| self.agree(it, parsed));
        let next = original.map_or(ValueSource::End(TrailEnd::Unknown), ValueSource::Expression);
        Some(ValueSource::Lines(vec![file_stop(read), file_stop(write)], Box::new(next)))
    }

    /// Translates a path back from JSON, where a number as a key has become a string.
    fn before_json(&self, reading: ReadingId, path: &[EntryKey]) -> ValueCursor {
        let mut cursor = ValueCursor::new(reading, &[]);
        for key in path {
            let number = key.trim_matches('"');
            let has_number = self
                .value_at(&cursor)
                .is_some_and(|owner| self.heap.last_write(owner, number, reading).is_some());
            cursor.path.push(if has_number { number.into() } else { key.clone() });
        }
        cursor
    }

    fn text_of(&self, reading: ReadingId) -> Option<&[u8]> {
        Some(data_of(self.heap.scalar(self.value(reading))?)?.trim_ascii())
    }

    /// Returns the operation if the reading is the result of `disk.read` or one of its kind.
    pub(super) fn file_read(&self, reading: ReadingId) -> Option<&FileUse> {
        self.kind(reading).call().filter(|call| call.name.starts_with("read"))?;
        let previous = self.readings[reading].previous;
        self.file_uses.iter().find(|used| used.after == previous && used.op == DiskOp::Read)
    }

    /// Returns the operations that made the file what a read found, latest first. It may have had another name.
    fn uses_before<'a>(&'a self, read: &'a FileUse) -> Vec<&'a FileUse> {
        let process = self.frame(read.after).process;
        let mut name = &read.file;
        let mut uses = Vec::new();
        for used in self.file_uses.iter().rev() {
            if used.after >= read.after
                || used.op == DiskOp::Read
                || self.frame(used.after).process != process
            {
                continue;
            }
            if used.op == DiskOp::Rename && self.text_of(used.after) == Some(read.file.as_bytes()) {
                name = &used.file;
            }
            if used.file == *name || used.file == read.file {
                uses.push(used);
            }
        }
        uses
    }

    fn write_of<'a>(&'a self, text: &[u8], read: &'a FileUse) -> Option<&'a FileUse> {
        let has_text =
            |reading| self.text_of(reading).is_some_and(|data| has_record(data, text.trim_ascii()));
        let mut writes = self
            .uses_before(read)
            .into_iter()
            .filter(|used| matches!(used.op, DiskOp::Append | DiskOp::Write));
        writes.find(|write| self.readings_until(write.after).any(has_text))
    }

    /// Returns the latest operation of each line.
    fn history<'a>(&'a self, read: &'a FileUse) -> Vec<&'a FileUse> {
        let mut latest: Vec<&FileUse> = Vec::new();
        for used in self.uses_before(read) {
            if latest.iter().all(|known| self.statement(known.after).site != self.statement(used.after).site)
            {
                latest.push(used);
            }
        }
        latest.truncate(FILE_USES_MAX);
        latest
    }

    /// Returns the readings that a reading may have been computed from, the nearest first.
    fn ingredients(&self, result: ReadingId) -> Vec<ReadingId> {
        let mut found = vec![result];
        for index in 0..INGREDIENTS_MAX {
            let Some(&reading) = found.get(index) else { break };
            let mut earlier = vec![self.readings[reading].previous];
            earlier.extend(self.assigned_from(reading));
            if !matches!(self.kind(reading), FlowProbeKind::Begin) {
                let change = self.heap.writes(self.value(reading), reading).last();
                earlier.extend(change.map(|write| write.at));
            }
            earlier.retain(|reading| !found.contains(reading));
            found.extend(earlier);
        }
        found
    }

    /// Returns the reading in another statement that has passed on a reading's value.
    fn assigned_from(&self, reading: ReadingId) -> Option<ReadingId> {
        match self.kind(reading) {
            FlowProbeKind::Variable(variable) => Some(
                self.heap.last_write(self.scope(reading, variable)?, &name_key(&variable.name), reading)?.at,
            ),
            FlowProbeKind::Bind(_, AssignedValue::Item(items, _)) => self.operand(reading, *items),
            FlowProbeKind::Bind(_, AssignedValue::Parameter { .. }) => self.frame(reading).caller,
            _ => self.callee(reading)?.result,
        }
    }
}

/// The record `12` isn't in the text `123`.
fn has_record(data: &[u8], record: &[u8]) -> bool {
    let is_one_word = |end: usize| {
        end > 0 && data.get(end - 1..=end).is_some_and(|pair| pair.iter().all(u8::is_ascii_alphanumeric))
    };
    let is_at = |start: usize| {
        data[start..].starts_with(record) && !is_one_word(start) && !is_one_word(start + record.len())
    };
    !record.is_empty() && (0..data.len()).any(is_at)
}

pub fn file_stop(used: &FileUse) -> TrailStop {
    let role = match used.op {
        DiskOp::Read => HopRole::ReadFile,
        DiskOp::Sync => HopRole::SyncedFile,
        DiskOp::Append | DiskOp::Write | DiskOp::Truncate | DiskOp::Rename | DiskOp::Delete => {
            HopRole::ChangedFile
        }
    };
    TrailStop { role, reading: used.after, detail: used.file.clone() }
}
