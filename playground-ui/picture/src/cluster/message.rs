//! Reads the few things that the stage needs to know about a message.

use std::borrow::Cow;
use trace::{EventId, EventKind, Payload, Trace, Value};

const RESPONSE_SUFFIXES: [&str; 5] = ["_ok", "_res", "_response", "_reply", "_ack"];
const RESPONSE_TYPES: [&str; 4] = ["ack", "nack", "promise", "accepted"];

/// Returns `None` for a line that is no JSON.
pub(super) fn body_of(payload: &Payload) -> Option<Cow<'_, Value>> {
    match payload {
        Payload::Body(body) => Some(Cow::Borrowed(body)),
        Payload::Text(text) => {
            let line = Value::from_json(text).ok()?;
            Some(Cow::Owned(line.get("body").cloned().unwrap_or(line)))
        }
    }
}

/// Returns `None` for the traffic of a connection.
pub(super) fn message_body(trace: &Trace, sent: EventId) -> Option<Cow<'_, Value>> {
    let EventKind::Send { payload, .. } = &trace.events.get(sent.index())?.kind else { return None };
    body_of(payload)
}

pub(super) fn is_response(body: &Value) -> bool {
    let kind = body.get("type").and_then(Value::as_text).unwrap_or_default();
    body.get("in_reply_to").is_some()
        || RESPONSE_TYPES.contains(&kind)
        || RESPONSE_SUFFIXES.iter().any(|suffix| kind.ends_with(suffix))
}

/// Returns the type of a message. Raft has no type for heartbeats, but every explanation of it uses that word.
#[must_use]
pub fn message_kind(body: &Value) -> Option<&str> {
    match (body.get("type")?.as_text()?, body.get("entries")) {
        ("append_entries", Some(Value::List(entries))) if entries.is_empty() => Some("heartbeat"),
        (kind, _) => Some(kind),
    }
}

/// The meanings are short enough for a client's box.
#[must_use]
pub const fn error_meaning(code: i64) -> Option<&'static str> {
    Some(match code {
        -112 | 45 => "expired",
        -111 => "not empty",
        -110 => "znode exists",
        -103 => "bad version",
        -101 => "no such znode",
        0 => "no response",
        1 => "no such node",
        10 => "unsupported",
        11 | 503 => "unavailable",
        12 => "malformed",
        13 => "crash",
        14 => "aborted",
        20 => "no such key",
        21 => "key exists",
        22 => "refused",
        30 => "conflict",
        42 => "bad certificate",
        48 => "unknown CA",
        401 => "not logged in",
        403 => "forbidden",
        404 => "not found",
        _ => return None,
    })
}
