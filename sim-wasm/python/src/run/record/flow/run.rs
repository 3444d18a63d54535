//! The log of a run: handlers, calls, statements and readings, and the ways from one to another.

use super::code::{FlowCode, FlowProbeKind, FlowSite, ProbeId, ProbedKey, ScopedName, SiteId};
use super::heap::{EntryKey, FlowHeap, FlowShape, ValueId, index_key, name_key};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;
use std::sync::Arc;
use trace::{DiskOp, Event, EventId, Payload, ProcessId};

index_type!(ReadingId, FlowReading);
index_type!(StatementId, FlowStatement);
index_type!(FrameId, FlowFrame);

#[derive(Debug, Default)]
pub struct RunFlow {
    pub(crate) code: FlowCode,
    pub(crate) heap: FlowHeap,
    pub(crate) readings: Vec<FlowReading>,
    pub(crate) statements: Vec<FlowStatement>,
    pub(crate) frames: Vec<FlowFrame>,
    pub(crate) handlers: Vec<FlowHandler>,
    /// The call that began after a reading. It is `None` if there were several, as for `key=`.
    pub(crate) callees: BTreeMap<ReadingId, Option<FrameId>>,
    /// The statements that have called each function.
    pub(crate) callers: BTreeMap<SiteId, BTreeSet<SiteId>>,
    pub(crate) file_uses: Vec<FileUse>,
    pub(crate) events: Vec<Event>,
    /// The event that sent each message.
    pub(crate) sends: Vec<EventId>,
    /// The handler in which the log reached its limit.
    pub(crate) cut_at: Option<EventId>,
}

/// One value of one probe.
#[derive(Debug)]
pub struct FlowReading {
    pub probe: ProbeId,
    pub value: ValueId,
    pub statement: StatementId,
    /// The statement's previous reading. Its first one refers to itself.
    pub previous: ReadingId,
}

/// One run of one site.
#[derive(Debug)]
pub struct FlowStatement {
    pub site: SiteId,
    pub frame: FrameId,
    pub first: ReadingId,
    pub last: ReadingId,
    /// The frame's previous statement.
    pub previous: Option<StatementId>,
}

/// One call of a function, or the top level of one incarnation.
#[derive(Debug)]
pub struct FlowFrame {
    pub process: ProcessId,
    pub variables: ValueId,
    /// The frame in which the function was defined.
    pub outer: Option<FrameId>,
    /// The caller's last reading before the call. A handler has none.
    pub caller: Option<ReadingId>,
    pub is_async: bool,
    pub last: Option<StatementId>,
    pub result: Option<ReadingId>,
}

#[derive(Debug)]
pub struct FlowHandler {
    pub event: EventId,
    pub process: ProcessId,
    /// Each incarnation has its own top-level variables.
    pub globals: ValueId,
    pub readings: std::ops::Range<usize>,
    /// Each message, with the last reading before it was sent.
    pub sent: Vec<(Option<ReadingId>, Arc<Payload>)>,
}

#[derive(Debug)]
pub struct FileUse {
    /// The last reading before the operation.
    pub after: ReadingId,
    pub op: DiskOp,
    pub file: String,
}

pub(crate) struct UsedEntry {
    pub owner: ReadingId,
    pub key: EntryKey,
}

impl RunFlow {
    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    pub(crate) fn kind(&self, reading: ReadingId) -> &FlowProbeKind {
        &self.code.probes[self.readings[reading].probe].kind
    }

    pub(crate) fn value(&self, reading: ReadingId) -> ValueId {
        self.readings[reading].value
    }

    pub(crate) fn statement(&self, reading: ReadingId) -> &FlowStatement {
        &self.statements[self.readings[reading].statement]
    }

    pub(crate) fn site(&self, reading: ReadingId) -> &FlowSite {
        &self.code.sites[self.statement(reading).site]
    }

    pub(crate) fn frame(&self, reading: ReadingId) -> &FlowFrame {
        &self.frames[self.statement(reading).frame]
    }

    pub(crate) fn handler(&self, reading: ReadingId) -> &FlowHandler {
        &self.handlers[self.handlers.partition_point(|handler| handler.readings.end <= reading.0)]
    }

    pub(crate) fn handler_of_event(&self, event: EventId) -> Option<&FlowHandler> {
        self.handlers.iter().rfind(|handler| handler.event == event)
    }

    pub(crate) fn is_same_statement(&self, first: ReadingId, second: ReadingId) -> bool {
        self.readings[first].statement == self.readings[second].statement
    }

    pub(crate) fn ends_statement(&self, reading: ReadingId) -> bool {
        self.site(reading).last_probe == self.readings[reading].probe
    }

    /// Returns a reading and the earlier ones of its statement, latest first.
    pub(crate) fn readings_until(&self, last: ReadingId) -> impl Iterator<Item = ReadingId> {
        successors(Some(last), |later| Some(self.readings[*later].previous).filter(|earlier| earlier < later))
    }

    /// Returns a statement and the earlier ones of its frame, latest first.
    pub(crate) fn statements_until(&self, last: Option<StatementId>) -> impl Iterator<Item = StatementId> {
        successors(last, |later| self.statements[*later].previous)
    }

    pub(crate) fn last_run(&self, site: SiteId, until: Option<StatementId>) -> Option<StatementId> {
        self.statements_until(until).find(|statement| self.statements[*statement].site == site)
    }

    /// Returns the reading of a probe that went into `reading`. A loop's iterable is in an earlier statement.
    pub(crate) fn operand(&self, reading: ReadingId, probe: ProbeId) -> Option<ReadingId> {
        let own = self.readings[reading].statement;
        let statement = self.last_run(self.code.probes[probe].site, Some(own))?;
        let last = if statement == own { reading } else { self.statements[statement].last };
        self.readings_until(last).find(|earlier| self.readings[*earlier].probe == probe)
    }

    /// Returns the call of the program's own function or property that produced a reading.
    pub(crate) fn callee(&self, reading: ReadingId) -> Option<&FlowFrame> {
        if !matches!(self.kind(reading), FlowProbeKind::Call(_) | FlowProbeKind::Entry(_)) {
            return None;
        }
        Some(&self.frames[(*self.callees.get(&self.readings[reading].previous)?)?])
    }

    /// Returns a frame's variables, and then those around it.
    pub(crate) fn scopes(&self, frame: FrameId) -> impl Iterator<Item = ValueId> {
        successors(Some(frame), |inner| self.frames[*inner].outer).map(|frame| self.frames[frame].variables)
    }

    pub(crate) fn scope(&self, reading: ReadingId, variable: &ScopedName) -> Option<ValueId> {
        let mut scopes = self.scopes(self.statement(reading).frame);
        match variable.distance {
            Some(distance) => scopes.nth(distance),
            None => scopes.last(),
        }
    }

    pub(crate) fn key(&self, reading: ReadingId, key: &ProbedKey) -> Option<EntryKey> {
        Some(match key {
            ProbedKey::Field(name) => name_key(name),
            ProbedKey::Constant(key) => key.clone(),
            ProbedKey::Computed(probe) => self.heap.key(self.value(self.operand(reading, *probe)?), reading),
        })
    }

    /// Returns the reading of the container and the key that a reading has used. A negative index becomes a positive one.
    pub(crate) fn entry(&self, reading: ReadingId, owner: ProbeId, key: &ProbedKey) -> Option<UsedEntry> {
        let owner = self.operand(reading, owner)?;
        let key = self.key(reading, key)?;
        let is_sequence = matches!(self.heap.shape(self.value(owner)), FlowShape::List | FlowShape::Tuple);
        match key.parse::<isize>() {
            Ok(index) if is_sequence && index < 0 => {
                let length = self.heap.entries(self.value(owner), owner).len();
                Some(UsedEntry { owner, key: index_key(length.checked_add_signed(index)?) })
            }
            _ => Some(UsedEntry { owner, key }),
        }
    }
}
