//! `store`: a key-value store with optimistic concurrency control. A `put` succeeds only if it names the
//! current version, so one of two concurrent writers gets an error.
//!
//! The store does not deduplicate requests. A retried `put` fails if its first attempt already raised the
//! version. The client then can't distinguish its own write from another client's. This is the "maybe" error
//! of MIT 6.5840's key-value lab.
//!
//! | request | response |
//! | --- | --- |
//! | `get {key}` | `get_ok {key, value, version}` |
//! | `put {key, value, version}` | `put_ok {key, version}` with the next version; version 0 creates a key |
//! | `fill {cells}` | `fill_ok`; adds the entries `{key: [value, version]}` |
//! | `busy {busy}` | `busy_ok`; turns error 11 for all gets and puts on or off |
//!
//! All errors mean that the request had no effect: 10 (not supported), 11 (busy), 12 (malformed), 20 (no such
//! key) and 22 (different version). The entries survive a crash.

use crate::kit::error_codes::{MALFORMED, NOT_FOUND, NOT_SUPPORTED, PRECONDITION_FAILED, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use settings::any;
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "store",
    description: "A store in which every value has a version. `get {key}` → `get_ok {key, value, version}`. `put {key, \
           value, version}` → `put_ok {key, version}`, if `version` is the current version. Errors: 10 (not \
           supported), 11 (busy), 12 (malformed), 20 (no such key), 22 (different version). `fill {cells}` adds \
           entries of the form `{key: [value, version]}`. `busy {busy}` turns error 11 for all gets and puts on or \
           off. The entries survive a crash.",
    role: ModuleRole::Service,
    settings: &[any("cells", "the first entries, as `{key: [value, version]}`")],
    factory: |settings| {
        let mut store = VersionedStore::default();
        store.fill(settings.value("cells"));
        Box::new(ProtocolProcess::new(store))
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

struct StoreError {
    code: i64,
    text: String,
}

struct StoreResponse {
    kind: &'static str,
    fields: Fields,
}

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
        let cell =
            self.cells.get(key).ok_or_else(|| StoreError { code: NOT_FOUND, text: format!("no {key}") })?;
        Ok(vec![
            ("key", Value::text(key)),
            ("value", cell.value.clone()),
            ("version", Value::Int(cell.version)),
        ])
    }

    fn put(&mut self, key: &str, value: &Value, expected: i64) -> Result<Fields, StoreError> {
        let current = self.cells.get(key).map_or(0, |cell| cell.version);
        if current == 0 && expected > 0 {
            return Err(StoreError { code: NOT_FOUND, text: format!("no {key}") });
        }
        if current != expected {
            return Err(StoreError {
                code: PRECONDITION_FAILED,
                text: format!("{key} has version {current}, not {expected}"),
            });
        }
        let version = expected.saturating_add(1);
        self.cells.insert(key.to_owned(), VersionedValue { value: value.clone(), version });
        Ok(vec![("key", Value::text(key)), ("version", Value::Int(version))])
    }

    fn serve(&mut self, message: &Message<'_>) -> Result<StoreResponse, StoreError> {
        if self.is_busy {
            return Err(StoreError { code: UNAVAILABLE, text: "busy: try again later".to_owned() });
        }
        let version = message.int("version").filter(|version| *version >= 0);
        match (message.kind, message.text("key"), message.get("value"), version) {
            ("get", Some(key), ..) => self.get(key).map(|fields| StoreResponse { kind: "get_ok", fields }),
            ("put", Some(key), Some(value), Some(expected)) => {
                self.put(key, value, expected).map(|fields| StoreResponse { kind: "put_ok", fields })
            }
            ("get" | "put", ..) => {
                let text = "a get has a key; a put has a key, a value and a version, which is a whole number";
                Err(StoreError { code: MALFORMED, text: text.to_owned() })
            }
            (other, ..) => Err(StoreError { code: NOT_SUPPORTED, text: format!("no such type: {other}") }),
        }
    }
}

impl Protocol for VersionedStore {
    fn restarted(&self, _initial: &Self) -> Self {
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
                Ok(StoreResponse { kind, fields }) => context.reply(message, kind, fields),
                Err(StoreError { code, text }) => context.reply_error(message, code, text),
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
