//! Pairs invocations with their completions to build a history. The formats of other tools share this code
//! and its validation.

use super::FormatError;
use super::normalize::RawEntry;
use crate::evidence::Evidence;
use crate::history::{Completion, History, Operation};
use crate::verdict::Location;
use std::collections::BTreeMap;
use trace::{Time, Value};

/// An invocation or a completion in a history file.
#[derive(Debug)]
pub struct HistoryEntry {
    pub process: String,
    pub kind: HistoryEntryKind,
    pub function: String,
    /// The argument of an invocation or the result of a completion.
    pub value: Value,
    /// The complete entry, for fields that only some formats have.
    pub raw: Value,
}

/// Jepsen's `:type`. See [`Completion`] for the meaning of the last three.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HistoryEntryKind {
    Invoke,
    Ok,
    Fail,
    Info,
}

/// Translates a format's arguments and results into named fields.
pub trait Dialect {
    fn input(&self, entry: &HistoryEntry) -> Result<Vec<(String, Value)>, String>;
    fn output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String>;
}

/// Builds a history. The order of the entries is the order in real time, whatever their `time` says.
pub fn build(entries: Vec<RawEntry>, dialect: &impl Dialect) -> Result<Evidence, FormatError> {
    let mut builder = HistoryBuilder::default();
    for RawEntry { line, location, map } in entries {
        let result = HistoryEntry::parse(map).and_then(|entry| builder.push(&entry, location, dialect));
        result.map_err(|message| FormatError { line, message })?;
    }
    Ok(Evidence { history: History { is_timed: true, ..builder.history }, ..Evidence::default() })
}

/// Converts a file's process to a name: Jepsen's process 3 becomes `c3`.
pub fn process_name(raw: &Value) -> Result<String, String> {
    match raw {
        Value::Int(number) if *number >= 0 => Ok(format!("c{number}")),
        // Data frames export whole numbers as floats.
        Value::Float(number) if *number >= 0.0 && number.fract() == 0.0 => Ok(format!("c{number}")),
        Value::Text(name) if !name.is_empty() => Ok(name.clone()),
        other => Err(format!("{other} is not a process; use a number from 0 up, or a name")),
    }
}

impl HistoryEntryKind {
    fn by_name(name: &str) -> Result<Self, String> {
        match name {
            "invoke" => Ok(Self::Invoke),
            "ok" => Ok(Self::Ok),
            "fail" => Ok(Self::Fail),
            "info" => Ok(Self::Info),
            _ => Err(format!("`{name}` is not a type of operation; use invoke, ok, fail or info")),
        }
    }
}

impl HistoryEntry {
    /// Parses one of Jepsen's operation maps.
    fn parse(raw: Value) -> Result<Self, String> {
        if let Value::Text(word) = &raw {
            return Err(format!("`{word}` is not an operation; remove the text around the history"));
        }
        if !matches!(raw, Value::Map(_)) {
            return Err(format!("an operation must be a map, not {raw}"));
        }
        if raw.get("valid?").is_some() && raw.get("f").is_none() {
            return Err("these are the results of a test; its history is in history.edn".to_owned());
        }
        if raw.get("src").is_some() && raw.get("body").is_some() && raw.get("f").is_none() {
            return Err(
                "this is a message between nodes; Maelstrom writes the history to history.edn".to_owned()
            );
        }
        let field = |name: &str| raw.get(name).ok_or_else(|| format!("this operation has no `{name}`"));
        let text_field = |name: &str| {
            let value = field(name)?;
            value.as_text().ok_or_else(|| format!("`{name}` must be a word, not {value}"))
        };
        let process = process_name(field("process")?)?;
        let kind = HistoryEntryKind::by_name(text_field("type")?)?;
        let function = text_field("f")?.to_owned();
        let value = raw.get("value").cloned().unwrap_or(Value::Null);
        Ok(Self { process, kind, function, value, raw })
    }
}

#[derive(Default)]
struct HistoryBuilder {
    history: History,
    /// The index of each process's pending operation.
    open: BTreeMap<String, usize>,
    /// Each client's current process, and the number of processes that it has used. A client continues as a
    /// new process after an unknown outcome.
    clients: BTreeMap<String, (Option<u32>, u32)>,
    now_ns: i64,
}

impl HistoryBuilder {
    fn push(
        &mut self,
        entry: &HistoryEntry,
        location: Location,
        dialect: &impl Dialect,
    ) -> Result<(), String> {
        // Jepsen's threads read the clock before they append to the history, so times can step back.
        self.now_ns = self.now_ns.max(entry.raw.get("time").and_then(Value::as_int).unwrap_or_default());
        let at = Time(u64::try_from(self.now_ns / 1_000).unwrap_or_default());
        if entry.kind == HistoryEntryKind::Invoke {
            return self.invoke(entry, dialect.input(entry)?, location, at);
        }
        let call = self.open_call(entry)?;
        let completion = match entry.kind {
            HistoryEntryKind::Info => Completion::Info,
            HistoryEntryKind::Ok => Completion::Ok(dialect.output(entry, call)?),
            _ => Completion::Fail { error: entry.raw.get("error").cloned().unwrap_or(Value::Null) },
        };
        self.complete(&entry.process, completion, location, at);
        Ok(())
    }

    fn invoke(
        &mut self,
        entry: &HistoryEntry,
        fields: Vec<(String, Value)>,
        location: Location,
        at: Time,
    ) -> Result<(), String> {
        if let Some(open) = self.open.get(&entry.process) {
            let open = &self.history.operations[*open].function;
            return Err(format!("{} calls `{}` before its `{open}` returned", entry.process, entry.function));
        }
        let process = self.current_process(&entry.process);
        self.open.insert(entry.process.clone(), self.history.operations.len());
        let type_field = ("type".to_owned(), Value::text(entry.function.as_str()));
        self.history.operations.push(Operation {
            node: None,
            process,
            function: entry.function.clone(),
            input: Value::Map([type_field].into_iter().chain(fields).collect()),
            completion: Completion::Info,
            called: location,
            returned: None,
            called_at: at,
            returned_at: None,
            is_final: entry.raw.get("final?") == Some(&Value::Bool(true)),
        });
        Ok(())
    }

    fn current_process(&mut self, name: &str) -> u32 {
        let (number, count) = self.clients.entry(name.to_owned()).or_default();
        *number.get_or_insert_with(|| {
            *count += 1;
            let name = if *count == 1 { name.to_owned() } else { format!("{name}/{count}") };
            self.history.processes.push(name);
            u32::try_from(self.history.processes.len() - 1).expect("a file has fewer processes than 2^32")
        })
    }

    fn open_call(&self, entry: &HistoryEntry) -> Result<&Operation, String> {
        let open = self.open.get(&entry.process).and_then(|index| self.history.operations.get(*index));
        let call = open.ok_or_else(|| {
            format!("{} has no open call of `{}`, so its `invoke` is missing", entry.process, entry.function)
        })?;
        if call.function == entry.function {
            Ok(call)
        } else {
            Err(format!(
                "{} called `{}`, but this is the response to a `{}`",
                entry.process, call.function, entry.function
            ))
        }
    }

    fn complete(&mut self, process: &str, completion: Completion, location: Location, at: Time) {
        let Some(index) = self.open.remove(process) else { return };
        let operation = &mut self.history.operations[index];
        operation.returned_at = Some(at);
        if matches!(completion, Completion::Info) {
            self.clients.entry(process.to_owned()).or_default().0 = None;
        } else {
            operation.returned = Some(location);
        }
        operation.completion = completion;
    }
}
