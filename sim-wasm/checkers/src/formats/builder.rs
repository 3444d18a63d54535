//! Pairs invocations with their completions to build a history. The formats of other tools share this code
//! and its validation.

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
    /// Returns whether the entry leaves the outcome of its call unknown.
    fn is_open(&self, entry: &HistoryEntry, _call: &Operation) -> Result<bool, String> {
        Ok(entry.kind == HistoryEntryKind::Info)
    }
}

/// Jepsen's fault injector. It isn't a client, so its entries are skipped.
const NEMESIS: &str = "nemesis";

/// Converts a file's process to a name: Jepsen's process 3 becomes `c3`.
pub fn process_name(raw: &Value) -> Result<String, String> {
    match raw {
        Value::Int(number) if *number >= 0 => Ok(format!("c{number}")),
        Value::Text(name) if !name.is_empty() => Ok(name.clone()),
        other => Err(format!("{other} is not a process; use a number from 0 up, or a name")),
    }
}

impl HistoryEntryKind {
    pub fn by_name(name: &str) -> Result<Self, String> {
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
    pub fn parse(raw: Value) -> Result<Self, String> {
        if !matches!(raw, Value::Map(_)) {
            return Err(format!("an operation must be a map, not {raw}"));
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
pub struct HistoryBuilder {
    history: History,
    /// The index of each process's pending operation.
    open: BTreeMap<String, usize>,
    /// Each client's current process, and the number of processes that it has used. A client continues as a
    /// new process after an unknown outcome.
    clients: BTreeMap<String, (Option<u32>, u32)>,
    now_ns: i64,
    last_index: Option<i64>,
}

impl HistoryBuilder {
    pub fn push(
        &mut self,
        entry: &HistoryEntry,
        location: Location,
        dialect: &impl Dialect,
    ) -> Result<(), String> {
        self.check_order(&entry.raw)?;
        if entry.process == NEMESIS {
            return Ok(());
        }
        let at = Time(u64::try_from(self.now_ns / 1_000).unwrap_or_default());
        if entry.kind == HistoryEntryKind::Invoke {
            return self.invoke(entry, dialect.input(entry)?, (location, at));
        }
        let call = self.open_call(entry)?;
        let is_open = dialect.is_open(entry, call)?;
        let completion = match entry.kind {
            _ if is_open => Completion::Info,
            HistoryEntryKind::Ok => Completion::Ok(dialect.output(entry, call)?),
            _ => Completion::Fail { error: entry.raw.get("error").cloned().unwrap_or(Value::Null) },
        };
        self.complete(&entry.process, completion, (location, at));
        Ok(())
    }

    pub fn finish(self) -> History {
        History { is_timed: true, ..self.history }
    }

    /// Checks that `time` (in nanoseconds) never decreases and that `index` increases.
    fn check_order(&mut self, raw: &Value) -> Result<(), String> {
        let number = |name: &str| match raw.get(name) {
            None | Some(Value::Null) => Ok(None),
            Some(Value::Int(int)) if *int >= 0 => Ok(Some(*int)),
            Some(other) => Err(format!("`{name}` must be a whole number from 0 up, not {other}")),
        };
        if let Some(time) = number("time")? {
            if time < self.now_ns {
                return Err(format!("time goes back from {} ns to {time} ns", self.now_ns));
            }
            self.now_ns = time;
        }
        if let Some(index) = number("index")? {
            if let Some(last) = self.last_index.filter(|last| index <= *last) {
                return Err(format!("index {index} must be higher than the index before it, {last}"));
            }
            if u32::try_from(index).is_err() {
                return Err(format!("index {index} is too high for a history"));
            }
            self.last_index = Some(index);
        }
        Ok(())
    }

    fn invoke(
        &mut self,
        entry: &HistoryEntry,
        fields: Vec<(String, Value)>,
        (location, at): (Location, Time),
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
        let call =
            open.ok_or_else(|| format!("{} has no open call of `{}`", entry.process, entry.function))?;
        if call.function == entry.function {
            Ok(call)
        } else {
            Err(format!(
                "{} called `{}`, but this is the response to a `{}`",
                entry.process, call.function, entry.function
            ))
        }
    }

    fn complete(&mut self, process: &str, completion: Completion, (location, at): (Location, Time)) {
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
