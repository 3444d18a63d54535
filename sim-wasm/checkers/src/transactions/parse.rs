//! Parses the operations of a history as transactions of micro-operations on keys, and checks that each
//! response matches its request.

use crate::history::{Completion, History, Operation};
use crate::intern::Interner;
use crate::verdict::{Location, MalformedEvidence};
use indexmap::IndexMap;
use indexmap::map::Entry;
use rustc_hash::FxBuildHasher;
use std::ops::Range;
use trace::{Value, pluralize};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WriteKind {
    /// `["append", key, element]`: a key holds a list.
    Append,
    /// `["w", key, value]`: a key holds one value.
    Set,
}

impl WriteKind {
    /// Returns the name of the write function in a micro-operation.
    #[must_use]
    pub const fn function(self) -> &'static str {
        match self {
            Self::Append => "append",
            Self::Set => "w",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransactionStatus {
    Committed,
    /// The outcome is unknown.
    Open,
    Aborted,
}

/// A transaction. Its ID is the index of its operation in the history.
#[derive(Debug, Clone)]
pub struct ParsedTransaction {
    pub status: TransactionStatus,
    /// A range of [`Transactions::micro_ops`].
    pub micro_ops: Range<usize>,
}

/// One read or write within a transaction.
#[derive(Debug, Clone, Copy)]
pub struct MicroOp<'a> {
    /// An ID in [`Transactions::keys`].
    pub key: u32,
    pub action: MicroAction<'a>,
}

#[derive(Debug, Clone, Copy)]
pub enum MicroAction<'a> {
    /// The write's ID, which is an index into [`Transactions::written`].
    Write(u32),
    /// The value that was read, or `None` if the transaction has no valid response.
    Read(Option<&'a Value>),
}

/// The origin of a written value. All writes to a key are distinct, so a value identifies its write.
#[derive(Debug, Clone, Copy)]
pub struct WriteInfo {
    pub txn: u32,
    /// Whether this is the transaction's last write to the key.
    pub is_last: bool,
    /// An index into [`Transactions::micro_ops`].
    pub micro_op_index: u32,
}

/// A read of a list by a transaction that committed.
#[derive(Debug, Clone, Copy)]
pub struct ListRead<'a> {
    pub txn: u32,
    /// An index into [`Transactions::micro_ops`].
    pub micro_op_index: u32,
    pub key: u32,
    pub list: &'a [Value],
}

/// Returns the elements of a list that was read. Null stands for the empty list.
#[must_use]
pub fn list_items(read: &Value) -> &[Value] {
    match read {
        Value::List(items) => items,
        _ => &[],
    }
}

/// A key and a value in a form that is cheap to hash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WrittenValue {
    pub key: u32,
    /// Values other than integers are interned.
    pub is_interned: bool,
    /// The integer itself, or the ID of the interned value.
    pub bits: i64,
}

pub struct Transactions<'a> {
    pub history: &'a History,
    pub write_kind: WriteKind,
    /// One transaction per operation, in call order.
    pub entries: Vec<ParsedTransaction>,
    /// The micro-operations of all transactions, concatenated.
    pub micro_ops: Vec<MicroOp<'a>>,
    /// The reads of an append history. There are many, so they are collected during parsing instead of in a
    /// second pass.
    pub list_reads: Vec<ListRead<'a>>,
    pub keys: Interner,
    /// All writes. The index of an entry is the write's ID.
    pub written: IndexMap<WrittenValue, WriteInfo, FxBuildHasher>,
    /// The transactions whose response doesn't match their request, each with a sentence (without a full
    /// stop) about the mismatch.
    pub malformed_responses: Vec<(u32, String)>,
    non_integers: Interner,
}

/// The value of a key before its first write.
pub const INITIAL: Value = Value::Null;

impl<'a> Transactions<'a> {
    /// Parses all operations of a history.
    ///
    /// # Errors
    /// Fails if an operation isn't a transaction, or if a value is written to the same key twice.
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
                // The response claims a commit, but its reads are unusable, so only the writes count.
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
        let MicroOpHead { function, key } = function_and_key(micro_op)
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
            MicroAction::Write(write) if earlier.key == key => Some(write),
            _ => None,
        });
        if let Some(before) = before {
            self.written[before as usize].is_last = false;
        }
        self.micro_ops.push(MicroOp { key, action: MicroAction::Write(index) });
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

    /// Returns the ID of the write that stored `value` in `key`.
    #[must_use]
    pub fn write_of(&self, key: u32, value: &Value) -> Option<u32> {
        let version = match value {
            Value::Int(bits) => WrittenValue { key, is_interned: false, bits: *bits },
            _ => WrittenValue { key, is_interned: true, bits: i64::from(self.non_integers.find(value)?) },
        };
        self.written.get_index_of(&version).and_then(|index| u32::try_from(index).ok())
    }

    #[must_use]
    pub fn write_info(&self, write: u32) -> WriteInfo {
        self.written[write as usize]
    }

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

    /// Formats a key for messages. Strings have no quotes.
    #[must_use]
    pub fn key(&self, key: u32) -> String {
        let value = self.keys.value(key);
        value.as_text().map_or_else(|| value.to_json(), str::to_owned)
    }

    #[must_use]
    pub fn key_value(&self, key: u32) -> &Value {
        self.keys.value(key)
    }

    #[must_use]
    pub fn micro_ops_of(&self, txn: u32) -> &[MicroOp<'a>] {
        &self.micro_ops[self.entries[txn as usize].micro_ops.clone()]
    }

    #[must_use]
    pub fn operation(&self, txn: u32) -> &'a Operation {
        &self.history.operations[txn as usize]
    }

    #[must_use]
    pub fn status(&self, txn: u32) -> TransactionStatus {
        self.entries[txn as usize].status
    }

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

fn parse_micro_ops(txn: &Value) -> Result<&[Value], String> {
    match txn {
        Value::List(micro_ops) => Ok(micro_ops),
        other => Err(format!("`txn` must be a list of steps, not {other}")),
    }
}

#[derive(Clone, Copy, PartialEq)]
struct MicroOpHead<'a> {
    function: &'a str,
    key: &'a Value,
}

fn function_and_key(micro_op: &Value) -> Option<MicroOpHead<'_>> {
    let Value::List(parts) = micro_op else { return None };
    match parts.as_slice() {
        [Value::Text(function), key] | [Value::Text(function), key, _] => Some(MicroOpHead { function, key }),
        _ => None,
    }
}

fn micro_op_value(micro_op: &Value) -> Option<&Value> {
    let Value::List(parts) = micro_op else { return None };
    parts.get(2)
}

/// Returns the micro-operations in the response of a committed transaction. Fails if they don't match the
/// request.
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
        let requested = function_and_key(micro_op);
        let returned = function_and_key(result);
        let is_valid = match micro_op_value(result) {
            written if requested.is_none_or(|head| head.function != "r") => {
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
