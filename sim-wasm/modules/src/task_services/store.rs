//! `store`: values with versions. A `put` names the version that it has seen, and is done only if that is still the one
//! that is held; so of two who write at once, one is told. Nobody is remembered, however: a `put` that comes twice is two
//! requests, and the second is refused because the first has raised the version. Whoever sends a `put` again after
//! silence and is refused cannot tell a stranger's write from its own, which is the "maybe" of 6.5840's key-value lab.
//!
//! | request | answer |
//! | --- | --- |
//! | `get {key}` | `get_ok {key, value, version}` |
//! | `put {key, value, version}` | `put_ok {key, version}`: it holds the value now, its version is one higher; 0 names a key that is not there yet |
//! | `fill {cells}` | `fill_ok`: `{key: [value, version]}` is held from now on, beside what is held |
//! | `busy {busy}` | `busy_ok`: from now on every get and put is refused with code 11, or no more |
//!
//! Errors are definite, and say that this request did nothing: 10 for a type it does not know, 11 busy, 12 malformed,
//! 20 no such key, 22 another version. What it holds survives its crashes.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "store",
    description: "A store in which every value has a version. `get {key}` → `get_ok {key, value, version}`. `put {key, \
           value, version}` → `put_ok {key, version}`, if `version` is the current version. Errors: 10 (not \
           supported), 11 (busy), 12 (malformed), 20 (no such key), 22 (different version). `fill {cells}` adds \
           entries of the form `{key: [value, version]}`. `busy {busy}` turns error 11 for all gets and puts on or \
           off. The entries survive a crash.",
    role: ModuleRole::Service,
    settings: &[Setting {
        name: "cells",
        value_type: SettingType::Any,
        description: "the first entries, as `{key: [value, version]}`",
    }],
    factory: |settings| {
        let mut store = VersionedStore::default();
        store.fill(settings.value("cells"));
        Box::new(ProtocolProcess(store))
    },
};

#[derive(Debug, Clone, Default)]
struct VersionedStore {
    cells: BTreeMap<String, VersionedValue>,
    is_busy: bool,
}

#[derive(Debug, Clone)]
struct VersionedValue {
    value: Value,
    version: i64,
}

type StoreError = (i64, String);

impl VersionedStore {
    fn fill(&mut self, cells: &Value) {
        let Value::Map(pairs) = cells else { return };
        for (key, cell) in pairs {
            if let Value::List(parts) = cell
                && let [value, Value::Int(version)] = parts.as_slice()
            {
                self.cells.insert(key.clone(), VersionedValue { value: value.clone(), version: *version });
            }
        }
    }

    fn get(&self, key: &str) -> Result<Fields, StoreError> {
        let cell = self.cells.get(key).ok_or_else(|| (20, format!("no {key}")))?;
        Ok(vec![
            ("key", Value::text(key)),
            ("value", cell.value.clone()),
            ("version", Value::Int(cell.version)),
        ])
    }

    fn put(&mut self, key: &str, value: &Value, expected: i64) -> Result<Fields, StoreError> {
        let current = self.cells.get(key).map_or(0, |cell| cell.version);
        if current == 0 && expected > 0 {
            return Err((20, format!("no {key}")));
        }
        if current != expected {
            return Err((22, format!("{key} has version {current}, not {expected}")));
        }
        let version = expected.saturating_add(1);
        self.cells.insert(key.to_owned(), VersionedValue { value: value.clone(), version });
        Ok(vec![("key", Value::text(key)), ("version", Value::Int(version))])
    }

    fn serve(&mut self, message: &Message<'_>) -> Result<(&'static str, Fields), StoreError> {
        if self.is_busy {
            return Err((11, "busy: try again later".to_owned()));
        }
        let version = message.int("version").filter(|version| *version >= 0);
        match (message.kind, message.text("key"), message.get("value"), version) {
            ("get", Some(key), ..) => self.get(key).map(|fields| ("get_ok", fields)),
            ("put", Some(key), Some(value), Some(expected)) => {
                self.put(key, value, expected).map(|fields| ("put_ok", fields))
            }
            ("get" | "put", ..) => {
                let text = "a get has a key; a put has a key, a value and a version, which is a whole number";
                Err((12, text.to_owned()))
            }
            (other, ..) => Err((10, format!("no such type: {other}"))),
        }
    }
}

impl Protocol for VersionedStore {
    fn restarted(&self) -> Self {
        self.clone()
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "fill" => {
                self.fill(message.get("cells").unwrap_or(&Value::Null));
                context.reply(message, "fill_ok", []);
            }
            "busy" => {
                self.is_busy = message.get("busy") == Some(&Value::Bool(true));
                context.reply(message, "busy_ok", []);
            }
            _ if message.in_reply_to().is_some() => {}
            _ => match self.serve(message) {
                Ok((kind, fields)) => context.reply(message, kind, fields),
                Err((code, text)) => context.reply_error(message, code, text),
            },
        }
    }

    fn variables(&self) -> Fields {
        let cell = |(key, cell): (&String, &VersionedValue)| {
            (key.clone(), Value::List(vec![cell.value.clone(), Value::Int(cell.version)]))
        };
        vec![("cells", Value::map(self.cells.iter().map(cell))), ("busy", Value::Bool(self.is_busy))]
    }
}
