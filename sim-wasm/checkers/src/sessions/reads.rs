//! Finds the writer of each read by its value, and collects the reads without a unique valid writer.

use super::steps::RegisterStep;
use crate::fast_map::FastMap;
use crate::history::History;

/// A read that can't be attributed to the final write of exactly one other transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct AnomalousRead {
    /// An index into the operations of the history.
    pub operation: usize,
    pub key: u32,
    pub value: u32,
    pub kind: ReadAnomaly,
}

/// All kinds except `Ambiguous` are violations in every order of the writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadAnomaly {
    /// No operation writes the value.
    ThinAir,
    /// Only failed operations write the value, and `writer` is one of them.
    Aborted { writer: usize },
    /// The writer replaced the value with `last` in the same transaction.
    Intermediate { writer: usize, last: u32 },
    /// The reader's own session or transaction writes the value later.
    FutureWrite { writer: usize },
    /// The reader's own transaction had written a different value.
    Internal { written: u32 },
    /// Several writes have this value.
    Ambiguous,
}

impl ReadAnomaly {
    /// Returns the name under which the anomaly is reported.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Aborted { .. } => "G1a",
            Self::Intermediate { .. } => "G1b",
            Self::Internal { .. } => "internal",
            Self::ThinAir | Self::FutureWrite { .. } | Self::Ambiguous => "thin-air-read",
        }
    }
}

#[derive(Debug, Clone, Copy)]
struct WritePosition {
    operation: usize,
    step: usize,
}

/// An index of all writes by key and value.
pub(super) struct ReadResolver<'a> {
    history: &'a History,
    steps: &'a [Vec<RegisterStep>],
    initial: u32,
    by_value: FastMap<(u32, u32), Vec<WritePosition>>,
    pub anomalous_reads: Vec<AnomalousRead>,
    pub read_count: usize,
}

pub(super) struct ResolvedRead {
    pub key: u32,
    /// The index of the operation, or `None` for the initial value.
    pub writer: Option<usize>,
}

impl<'a> ReadResolver<'a> {
    pub fn new(history: &'a History, all_steps: &'a [Vec<RegisterStep>], initial: u32) -> Self {
        let mut by_value: FastMap<(u32, u32), Vec<WritePosition>> = FastMap::default();
        for (operation, steps) in all_steps.iter().enumerate() {
            for (step, access) in steps.iter().enumerate() {
                if let RegisterStep::Write { key, value } = access {
                    by_value.entry((*key, *value)).or_default().push(WritePosition { operation, step });
                }
            }
        }
        Self { history, steps: all_steps, initial, by_value, anomalous_reads: Vec::new(), read_count: 0 }
    }

    /// Returns the external reads of a successful operation.
    pub fn resolve_reads(&mut self, operation: usize) -> Vec<ResolvedRead> {
        if !self.history.operations[operation].is_ok() {
            return Vec::new();
        }
        let mut own_writes: FastMap<u32, u32> = FastMap::default();
        let mut external_reads = Vec::new();
        for step in &self.steps[operation] {
            match *step {
                RegisterStep::Write { key, value } => {
                    own_writes.insert(key, value);
                }
                RegisterStep::Read { key, value: Some(value) } => {
                    self.read_count += 1;
                    match self.find_writer(operation, key, value, own_writes.get(&key).copied()) {
                        Ok(None) => {}
                        Ok(Some(from)) => external_reads.push(ResolvedRead { key, writer: from }),
                        Err(kind) => self.anomalous_reads.push(AnomalousRead { operation, key, value, kind }),
                    }
                }
                RegisterStep::Read { value: None, .. } => {}
            }
        }
        external_reads
    }

    /// Returns the operation that wrote a value, `Some(None)` for the initial value, or `None` for the
    /// reader's own write.
    fn find_writer(
        &self,
        reader: usize,
        key: u32,
        value: u32,
        own_write: Option<u32>,
    ) -> Result<Option<Option<usize>>, ReadAnomaly> {
        match own_write {
            Some(written) if written == value => return Ok(None),
            Some(written) => return Err(ReadAnomaly::Internal { written }),
            None => {}
        }
        let writes = self.by_value.get(&(key, value)).map_or(&[][..], Vec::as_slice);
        let mut candidates =
            writes.iter().filter(|written| !self.history.operations[written.operation].is_failed());
        match (candidates.next(), candidates.next(), value == self.initial) {
            (None, _, true) => Ok(Some(None)),
            (None, _, false) => Err(writes
                .first()
                .map_or(ReadAnomaly::ThinAir, |written| ReadAnomaly::Aborted { writer: written.operation })),
            (Some(written), None, false) => self.validate_writer(reader, key, *written),
            _ => Err(ReadAnomaly::Ambiguous),
        }
    }

    fn validate_writer(
        &self,
        reader: usize,
        key: u32,
        written: WritePosition,
    ) -> Result<Option<Option<usize>>, ReadAnomaly> {
        let writer = written.operation;
        let process = |operation: usize| self.history.operations[operation].process;
        if process(writer) == process(reader) && writer >= reader {
            return Err(ReadAnomaly::FutureWrite { writer });
        }
        let mut later = self.steps[writer].iter().skip(written.step + 1).filter_map(|step| match step {
            RegisterStep::Write { key: written_key, value } if *written_key == key => Some(*value),
            _ => None,
        });
        match later.next_back() {
            Some(last) => Err(ReadAnomaly::Intermediate { writer, last }),
            None => Ok(Some(Some(writer))),
        }
    }
}
