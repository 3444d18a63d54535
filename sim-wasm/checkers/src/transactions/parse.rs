//! Transactions as they stand in a history: small steps, called micro-operations, on keys. What was answered is compared
//! with what was asked.

use crate::history::{Completion, History, Operation};
use crate::intern::Interner;
use crate::phrases::pluralize;
use crate::verdict::{Location, MalformedEvidence};
use indexmap::IndexMap;
use indexmap::map::Entry;
use rustc_hash::FxBuildHasher;
use std::ops::Range;
use trace::Value;

/// What a history's transactions may do to a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WriteKind {
    /// `["append", key, element]`: a key holds a list.
    Append,
    /// `["w", key, value]`: a key holds one value.
    Set,
}

impl WriteKind {
    /// The word that stands in a micro-operation.
    #[must_use]
    pub const fn function(self) -> &'static str {
        match self {
            Self::Append => "append",
            Self::Set => "w",
        }
    }
}

/// What became of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransactionStatus {
    /// It committed.
    Committed,
    /// Nobody knows.
    Open,
    /// It did not commit.
    Aborted,
}

/// A transaction of a history: its position is that of its operation.
#[derive(Debug, Clone)]
pub struct ParsedTransaction {
    /// What became of it.
    pub status: TransactionStatus,
    /// Its micro-operations: a range of [`Transactions::micro_ops`].
    pub micro_ops: Range<usize>,
}

/// One step of a transaction.
#[derive(Debug, Clone, Copy)]
pub struct MicroOp<'a> {
    /// On which key: its number.
    pub key: u32,
    /// What it does.
    pub action: MicroAction<'a>,
}

/// What a step does.
#[derive(Debug, Clone, Copy)]
pub enum MicroAction<'a> {
    /// It writes: a position in [`Transactions::written`].
    WriteInfo(u32),
    /// It reads, and was given this (`None` where the transaction gave nothing).
    Read(Option<&'a Value>),
}

/// One write. All writes to a key differ, so that a value tells who wrote it.
#[derive(Debug, Clone, Copy)]
pub struct WriteInfo {
    /// By which transaction.
    pub txn: u32,
    /// Whether it is this transaction's last to the key.
    pub is_last: bool,
    /// Which of [`Transactions::micro_ops`] it is.
    pub micro_op_index: u32,
}

/// A read of a list by a transaction that committed.
#[derive(Debug, Clone, Copy)]
pub struct ListRead<'a> {
    /// Whose.
    pub txn: u32,
    /// Which of [`Transactions::micro_ops`].
    pub micro_op_index: u32,
    /// Of which key.
    pub key: u32,
    /// What was read.
    pub list: &'a [Value],
}

/// A list that was read; null stands for the empty one.
#[must_use]
pub fn list_items(read: &Value) -> &[Value] {
    match read {
        Value::List(items) => items,
        _ => &[],
    }
}

/// The name of a value of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WrittenValue {
    /// The number of the key.
    pub key: u32,
    /// Whether `bits` is the number of a value in the table of those that are not whole numbers.
    pub is_interned: bool,
    /// The whole number itself, or the number of the value.
    pub bits: i64,
}

/// The transactions of a history.
pub struct Transactions<'a> {
    /// Where they were read from.
    pub history: &'a History,
    /// How they write.
    pub write_kind: WriteKind,
    /// One for each operation, in order of their calls.
    pub entries: Vec<ParsedTransaction>,
    /// The steps of all.
    pub micro_ops: Vec<MicroOp<'a>>,
    /// What was read of lists, if these are lists: taken while each reply is at hand, for there are many.
    pub list_reads: Vec<ListRead<'a>>,
    /// The keys.
    pub keys: Interner,
    /// What was written, and by whom.
    pub written: IndexMap<WrittenValue, WriteInfo, FxBuildHasher>,
    /// Replies that are none to what was asked: whose, and what is wrong, in a sentence without a full stop.
    pub malformed_responses: Vec<(u32, String)>,
    non_integers: Interner,
}

/// The value that a key has before anybody writes to it.
pub const INITIAL: Value = Value::Null;

impl<'a> Transactions<'a> {
    /// Reads all operations of a history.
    ///
    /// # Errors
    /// When one is no transaction, or the same value is written to a key twice.
    pub fn parse(history: &'a History, write_kind: WriteKind) -> Result<Self, MalformedEvidence> {
        let count = history.operations.len();
        let mut txns = Self {
            history,
            write_kind,
            entries: Vec::with_capacity(count),
            micro_ops: Vec::with_capacity(count * 4),
            list_reads: Vec::new(),
            keys: Interner::default(),
            written: IndexMap::with_capacity_and_hasher(count * 2, FxBuildHasher),
            malformed_responses: Vec::new(),
            non_integers: Interner::default(),
        };
        for operation in &history.operations {
            txns.add_transaction(operation)?;
        }
        Ok(txns)
    }

    fn add_transaction(&mut self, operation: &'a Operation) -> Result<(), MalformedEvidence> {
        if operation.function != "txn" {
            return Err(operation.unknown_function(&["txn"]));
        }
        let malformed = |message: String| MalformedEvidence::at(operation.called, message);
        let request = parse_micro_ops(operation.required_argument("txn")?).map_err(malformed)?;
        let first = self.micro_ops.len();
        let txn = u32::try_from(self.entries.len())
            .map_err(|_| malformed("there are too many transactions".to_owned()))?;
        let (status, response) = match validated_response(operation, request, self.write_kind) {
            Ok(Some(response)) => (TransactionStatus::Committed, Some(response)),
            Ok(None) => (status_of(operation), None),
            Err(message) => {
                self.malformed_responses.push((txn, message));
                // It said that it committed, but what it read cannot be known: only its writes count.
                (TransactionStatus::Open, None)
            }
        };
        for (index, micro_op) in request.iter().enumerate() {
            let result = response.and_then(|response| response.get(index)).and_then(micro_op_value);
            self.add_micro_op(micro_op, result, txn, first, operation.called)?;
        }
        self.entries.push(ParsedTransaction { status, micro_ops: first..self.micro_ops.len() });
        Ok(())
    }

    fn add_micro_op(
        &mut self,
        micro_op: &'a Value,
        result: Option<&'a Value>,
        txn: u32,
        first: usize,
        location: Location,
    ) -> Result<(), MalformedEvidence> {
        let (function, key) = function_and_key(micro_op)
            .ok_or_else(|| MalformedEvidence::at(location, self.invalid_micro_op_message(micro_op)))?;
        let key = self.keys.intern(key);
        if function == "r" {
            if let Some(read) = result.filter(|_| self.write_kind == WriteKind::Append) {
                let micro_op_index = u32::try_from(self.micro_ops.len()).unwrap_or(u32::MAX);
                self.list_reads.push(ListRead { txn, micro_op_index, key, list: list_items(read) });
            }
            self.micro_ops.push(MicroOp { key, action: MicroAction::Read(result) });
            return Ok(());
        }
        let value = micro_op_value(micro_op)
            .filter(|value| function == self.write_kind.function() && **value != Value::Null);
        let value =
            value.ok_or_else(|| MalformedEvidence::at(location, self.invalid_micro_op_message(micro_op)))?;
        self.add_write(key, value, txn, first, location)
    }

    fn add_write(
        &mut self,
        key: u32,
        value: &Value,
        txn: u32,
        first: usize,
        location: Location,
    ) -> Result<(), MalformedEvidence> {
        let version = self.new_version(key, value);
        let micro_op_index = u32::try_from(self.micro_ops.len()).unwrap_or(u32::MAX);
        let Entry::Vacant(entry) = self.written.entry(version) else {
            return Err(MalformedEvidence::at(
                location,
                format!(
                    "{value} is written to {} twice, but all writes to a key must differ, so that a read shows its write",
                    self.key(key)
                ),
            ));
        };
        let index = u32::try_from(entry.index()).unwrap_or(u32::MAX);
        entry.insert(WriteInfo { txn, is_last: true, micro_op_index });
        let before = self.micro_ops[first..].iter().rev().find_map(|earlier| match earlier.action {
            MicroAction::WriteInfo(write) if earlier.key == key => Some(write),
            _ => None,
        });
        if let Some(before) = before {
            self.written[before as usize].is_last = false;
        }
        self.micro_ops.push(MicroOp { key, action: MicroAction::WriteInfo(index) });
        Ok(())
    }

    fn invalid_micro_op_message(&self, micro_op: &Value) -> String {
        let function = self.write_kind.function();
        format!("a step of `txn` must be [\"r\", key, null] or [\"{function}\", key, value], not {micro_op}")
    }

    fn new_version(&mut self, key: u32, value: &Value) -> WrittenValue {
        match value {
            Value::Int(bits) => WrittenValue { key, is_interned: false, bits: *bits },
            _ => WrittenValue { key, is_interned: true, bits: i64::from(self.non_integers.intern(value)) },
        }
    }

    /// The write of a value to a key, by its position in [`Self::written`].
    #[must_use]
    pub fn write_of(&self, key: u32, value: &Value) -> Option<u32> {
        let version = match value {
            Value::Int(bits) => WrittenValue { key, is_interned: false, bits: *bits },
            _ => WrittenValue { key, is_interned: true, bits: i64::from(self.non_integers.find(value)?) },
        };
        self.written.get_index_of(&version).and_then(|index| u32::try_from(index).ok())
    }

    /// A write by its position.
    #[must_use]
    pub fn write_info(&self, write: u32) -> WriteInfo {
        self.written[write as usize]
    }

    /// What was written.
    #[must_use]
    pub fn value_of(&self, write: u32) -> Value {
        let found = self.written.get_index(write as usize);
        found.map_or(INITIAL, |(version, _)| {
            if version.is_interned {
                u32::try_from(version.bits).map_or(INITIAL, |id| self.non_integers.value(id).clone())
            } else {
                Value::Int(version.bits)
            }
        })
    }

    /// A key as it is told: text without its quotes.
    #[must_use]
    pub fn key(&self, key: u32) -> String {
        let value = self.keys.value(key);
        value.as_text().map_or_else(|| value.to_json(), str::to_owned)
    }

    /// The steps of a transaction.
    #[must_use]
    pub fn micro_ops_of(&self, txn: u32) -> &[MicroOp<'a>] {
        &self.micro_ops[self.entries[txn as usize].micro_ops.clone()]
    }

    /// The operation of a transaction.
    #[must_use]
    pub fn operation(&self, txn: u32) -> &'a Operation {
        &self.history.operations[txn as usize]
    }

    /// What became of a transaction.
    #[must_use]
    pub fn status(&self, txn: u32) -> TransactionStatus {
        self.entries[txn as usize].status
    }

    /// How many came to this.
    #[must_use]
    pub fn count(&self, status: TransactionStatus) -> usize {
        self.entries.iter().filter(|transaction| transaction.status == status).count()
    }
}

fn status_of(operation: &Operation) -> TransactionStatus {
    match operation.completion {
        Completion::Ok(_) => TransactionStatus::Committed,
        Completion::Fail { .. } => TransactionStatus::Aborted,
        Completion::Info => TransactionStatus::Open,
    }
}

/// The list of steps.
fn parse_micro_ops(txn: &Value) -> Result<&[Value], String> {
    match txn {
        Value::List(micro_ops) => Ok(micro_ops),
        other => Err(format!("`txn` must be a list of steps, not {other}")),
    }
}

fn function_and_key(micro_op: &Value) -> Option<(&str, &Value)> {
    let Value::List(parts) = micro_op else { return None };
    match parts.as_slice() {
        [Value::Text(function), key] | [Value::Text(function), key, _] => Some((function, key)),
        _ => None,
    }
}

fn micro_op_value(micro_op: &Value) -> Option<&Value> {
    let Value::List(parts) = micro_op else { return None };
    parts.get(2)
}

/// What a transaction that committed gave, when that is a reply to what was asked.
fn validated_response<'a>(
    operation: &'a Operation,
    request: &[Value],
    write_kind: WriteKind,
) -> Result<Option<&'a [Value]>, String> {
    let Some(output) = operation.output() else { return Ok(None) };
    let Some(response) = output.get("txn") else { return Err(format!("it has no `txn`: {output}")) };
    let response = parse_micro_ops(response).map_err(|_| format!("its `txn` is not a list: {response}"))?;
    if response.len() != request.len() {
        return Err(format!(
            "the request has {}, but the response has {}",
            pluralize(request.len(), "step"),
            response.len()
        ));
    }
    for (micro_op, result) in request.iter().zip(response) {
        let (requested, returned) = (function_and_key(micro_op), function_and_key(result));
        let is_valid = match micro_op_value(result) {
            written if requested.is_none_or(|(function, _)| function != "r") => {
                written == micro_op_value(micro_op)
            }
            Some(Value::List(_) | Value::Null) => true,
            Some(_) => write_kind == WriteKind::Set,
            None => false,
        };
        if !is_valid || requested != returned {
            return Err(format!("the request has {micro_op}, but the response has {result}"));
        }
    }
    Ok(Some(response))
}
