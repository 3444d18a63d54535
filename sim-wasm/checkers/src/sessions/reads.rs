//! The write that each read names, and the reads that name none, or several.

use super::model::FastMap;
use super::steps::RegisterStep;
use crate::history::History;

/// A read that cannot be taken for a read of another transaction's last write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct AnomalousRead {
    /// The operation that reads.
    pub operation: usize,
    pub key: u32,
    pub value: u32,
    pub kind: ReadAnomaly,
}

/// What is odd about it. All but the last are wrong whatever the order of the writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadAnomaly {
    /// Nobody writes this.
    ThinAir,
    /// Only operations that failed write this: such a one.
    Aborted { writer: usize },
    /// The transaction that wrote it wrote the key once more.
    Intermediate { writer: usize, last: u32 },
    /// The same session writes it later, or the same transaction.
    FutureWrite { writer: usize },
    /// Its own transaction had written something else before.
    Internal { written: u32 },
    /// Several writes could be meant.
    Ambiguous,
}

/// One write of a value.
#[derive(Debug, Clone, Copy)]
struct WritePosition {
    operation: usize,
    step: usize,
}

/// Where values come from.
pub(super) struct ReadResolver<'a> {
    history: &'a History,
    steps: &'a [Vec<RegisterStep>],
    initial: u32,
    by_value: FastMap<(u32, u32), Vec<WritePosition>>,
    pub anomalous_reads: Vec<AnomalousRead>,
    /// How many reads there were.
    pub read_count: usize,
}

impl<'a> ReadResolver<'a> {
    /// All writes of a history.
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

    /// What an operation that happened read from others: keys, and the operations that wrote what it read (none for the
    /// state before any write).
    pub fn resolve_reads(&mut self, operation: usize) -> Vec<(u32, Option<usize>)> {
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
                        Ok(Some(from)) => external_reads.push((key, from)),
                        Err(kind) => self.anomalous_reads.push(AnomalousRead { operation, key, value, kind }),
                    }
                }
                RegisterStep::Read { value: None, .. } => {}
            }
        }
        external_reads
    }

    /// The operation that a value is from, `Some(None)` for the state before any write; `None` for one's own write.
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
