//! The models of a register, a compare-and-set register, and a key-value store with `append`.

use super::id_table::IdTable;
use super::{
    CallEffect, ConflictSource, ObjectModel, StateMachine, format_value, invalid_argument, name_with_key,
};
use crate::history::Operation;
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use settings::Settings;
use std::collections::BTreeMap;
use trace::Value;

/// The state is the ID of the current value.
pub(super) struct RegisterModel {
    kind: &'static RegisterKind,
    values: Interner,
    calls: IdTable<RegisterCall>,
    initial_state: u32,
    absent: u32,
    appends_lists: bool,
    /// The result of each (state, item) pair that was already appended.
    append_cache: IndexMap<(u32, u32), Option<u32>, FxBuildHasher>,
    /// For each value, a phrase for the first failed operation that tried to write it: `c1's write of`.
    failed_writes: BTreeMap<u32, String>,
}

struct RegisterKind {
    functions: &'static [&'static str],
    has_keys: bool,
}

const PLAIN: RegisterKind = RegisterKind { functions: &["read", "write"], has_keys: false };
const WITH_CAS: RegisterKind = RegisterKind { functions: &["read", "write", "cas"], has_keys: false };
const KEY_VALUE: RegisterKind =
    RegisterKind { functions: &["get", "put", "append", "cas", "delete", "read", "write"], has_keys: true };

/// Values are interned IDs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum RegisterCall {
    Read(u32),
    Write(u32),
    Cas { from: u32, to: u32, creates: bool },
    Append(u32),
    Delete,
}

impl RegisterModel {
    pub(super) fn plain(settings: &Settings) -> Self {
        Self::new(&PLAIN, settings)
    }

    pub(super) fn with_cas(settings: &Settings) -> Self {
        Self::new(&WITH_CAS, settings)
    }

    pub(super) fn key_value(settings: &Settings) -> Self {
        Self::new(&KEY_VALUE, settings)
    }

    fn new(kind: &'static RegisterKind, settings: &Settings) -> Self {
        let mut values = Interner::default();
        let initial = settings.value("initial");
        let absent = if kind.has_keys { settings.value("absent") } else { &Value::Null };
        let initial_state = if *initial == Value::Null { absent } else { initial };
        Self {
            kind,
            initial_state: values.intern(initial_state),
            absent: values.intern(absent),
            values,
            calls: IdTable::default(),
            appends_lists: settings.choice("appends") == "list",
            append_cache: IndexMap::default(),
            failed_writes: BTreeMap::new(),
        }
    }

    fn parse_call(&mut self, operation: &Operation) -> Result<RegisterCall, MalformedEvidence> {
        let mut value = |name| operation.required_argument(name).map(|value| self.values.intern(value));
        Ok(match operation.function.as_str() {
            "read" | "get" => match operation.response_field("value")? {
                Some(actual) => RegisterCall::Read(self.values.intern(actual)),
                None => RegisterCall::Read(self.absent),
            },
            "write" | "put" => RegisterCall::Write(value("value")?),
            "append" => RegisterCall::Append(value("value")?),
            "delete" => RegisterCall::Delete,
            _ => RegisterCall::Cas {
                from: value("from")?,
                to: value("to")?,
                creates: creates_if_missing(operation)?,
            },
        })
    }

    fn append(&mut self, state: u32, item: u32) -> Option<u32> {
        if let Some(cached) = self.append_cache.get(&(state, item)) {
            return *cached;
        }
        let old = if state == self.absent { None } else { Some(self.values.value(state)) };
        let appended = concatenate(old, self.values.value(item), self.appends_lists);
        let id = appended.map(|value| self.values.intern(&value));
        self.append_cache.insert((state, item), id);
        id
    }

    /// Returns a sentence to append if no operation can have written the value, and an empty string
    /// otherwise.
    fn never_written_note(&self, value: u32) -> String {
        let writes = |call: &RegisterCall| match call {
            RegisterCall::Write(to) | RegisterCall::Cas { to, .. } => *to == value,
            RegisterCall::Append(_) => true,
            RegisterCall::Delete => value == self.absent,
            RegisterCall::Read(_) => false,
        };
        if value == self.initial_state || self.calls.iter().any(writes) {
            return String::new();
        }
        match self.failed_writes.get(&value) {
            Some(write) => format!(". {write} {} had failed", self.format_value(value)),
            None => format!(". No client ever wrote {}", self.format_value(value)),
        }
    }

    fn format_value(&self, id: u32) -> String {
        format_value(self.values.value(id))
    }
}

impl StateMachine for RegisterModel {
    fn initial_state(&mut self) -> u32 {
        self.initial_state
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        match *self.calls.get(call) {
            RegisterCall::Read(value) => (state == value).then_some(state),
            RegisterCall::Write(value) => Some(value),
            RegisterCall::Cas { from, to, creates } => {
                (state == from || (creates && state == self.absent)).then_some(to)
            }
            RegisterCall::Append(item) => self.append(state, item),
            RegisterCall::Delete => Some(self.absent),
        }
    }

    fn call_effect(&self, call: u32) -> CallEffect {
        match self.calls.get(call) {
            RegisterCall::Read(_) => CallEffect::ReadOnly,
            RegisterCall::Cas { from, to, creates: false } if from == to => CallEffect::ReadOnly,
            RegisterCall::Write(_) | RegisterCall::Delete => CallEffect::Overwrite,
            RegisterCall::Cas { .. } | RegisterCall::Append(_) => CallEffect::Update,
        }
    }

    fn size_in_words(&self) -> usize {
        8 * self.values.len()
    }
}

impl ObjectModel for RegisterModel {
    fn encode(&mut self, operation: &Operation, _: &str) -> Result<u32, MalformedEvidence> {
        if !self.kind.functions.contains(&operation.function.as_str()) {
            return Err(operation.unknown_function(self.kind.functions));
        }
        if self.kind.has_keys {
            operation.required_argument("key")?;
        }
        let call = self.parse_call(operation)?;
        Ok(self.calls.intern(call))
    }

    fn record_failed(&mut self, operation: &Operation, process: &str) {
        let (field, preposition) = match operation.function.as_str() {
            "write" | "put" | "append" => ("value", "of"),
            "cas" => ("to", "to"),
            _ => return,
        };
        if let Some(value) = operation.argument(field) {
            let id = self.values.intern(value);
            self.failed_writes
                .entry(id)
                .or_insert_with(|| format!("{process}'s {} {preposition}", operation.function));
        }
    }

    fn describe_call(&self, call: u32, _: &str) -> String {
        match *self.calls.get(call) {
            RegisterCall::Read(value) | RegisterCall::Write(value) | RegisterCall::Append(value) => {
                self.format_value(value)
            }
            RegisterCall::Cas { from, to, .. } => {
                format!("{} to {}", self.format_value(from), self.format_value(to))
            }
            RegisterCall::Delete => String::new(),
        }
    }

    fn object_name(&self, key: Option<&Value>) -> String {
        match key {
            Some(key) => format!("key {}", format_value(key)),
            None => name_with_key("register", None),
        }
    }

    fn describe_state(&self, state: u32) -> String {
        format!("held {}", self.format_value(state))
    }

    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String {
        let state_text = self.describe_state(state);
        match *self.calls.get(call) {
            RegisterCall::Read(value) => {
                format!(
                    "returned {}, but {name} {state_text}{}",
                    self.format_value(value),
                    self.never_written_note(value)
                )
            }
            RegisterCall::Cas { from, to, .. } => {
                let note = self.never_written_note(from);
                format!(
                    "changed {} to {}, but {name} {state_text}{note}",
                    self.format_value(from),
                    self.format_value(to)
                )
            }
            RegisterCall::Append(item) => {
                format!(
                    "appended {}, but {name} {state_text}, which can't be appended to",
                    self.format_value(item)
                )
            }
            RegisterCall::Write(_) | RegisterCall::Delete => format!("overwrote {name}"),
        }
    }

    fn conflict_source(&self, _: u32, call: u32) -> ConflictSource {
        match *self.calls.get(call) {
            RegisterCall::Read(value) | RegisterCall::Cas { from: value, .. }
                if !self.never_written_note(value).is_empty() =>
            {
                ConflictSource::Unattributed
            }
            _ => ConflictSource::AnyChange,
        }
    }
}

fn creates_if_missing(operation: &Operation) -> Result<bool, MalformedEvidence> {
    match operation.argument("create_if_not_exists") {
        None | Some(Value::Null) => Ok(false),
        Some(Value::Bool(creates)) => Ok(*creates),
        Some(other) => Err(invalid_argument(operation, "true or false as `create_if_not_exists`", other)),
    }
}

/// Appends `item` to `old`, which is `None` for a missing key. Returns `None` if the types don't allow it.
fn concatenate(old: Option<&Value>, item: &Value, as_list: bool) -> Option<Value> {
    match (old, item) {
        (None, Value::Text(_)) if !as_list => Some(item.clone()),
        (None, _) => Some(Value::List(vec![item.clone()])),
        (Some(Value::Text(old)), Value::Text(item)) if !as_list => Some(Value::Text(format!("{old}{item}"))),
        (Some(Value::List(items)), _) => Some(Value::List(items.iter().chain([item]).cloned().collect())),
        (Some(_), _) => None,
    }
}
