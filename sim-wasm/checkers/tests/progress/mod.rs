//! Tests the progress checks against naive reference models. `delivery/malformed.rs` covers their errors.

mod events;
mod temporal;
mod waiting;

use std::sync::Arc;
use trace::{Payload, ProcessInfo, ProcessKind, Value};

fn empty_payload() -> Arc<Payload> {
    Arc::new(Payload::Body(Value::Null))
}

fn processes() -> Vec<ProcessInfo> {
    ["n1", "n2", "n3", "c1"].map(|name| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node }).into()
}
