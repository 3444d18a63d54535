//! Requests that wait for their response, the errors that they can get, and readers for their fields.

use crate::kit::bodies::text;
use crate::kit::{Fields, Message, NodeContext, ReplyTo};
use rand::RngCore;
use trace::{ProcessId, Value};

/// An HTTP status or the number of a TLS alert, and its name.
#[derive(Debug, Clone, Copy)]
pub struct NamedError(pub i64, pub &'static str);

pub type RequestOutcome = Result<Fields, NamedError>;

pub const INVALID_REQUEST: NamedError = NamedError(400, "invalid_request");
pub const UNAUTHORIZED: NamedError = NamedError(401, "unauthorized");
pub const NOT_FOUND: NamedError = NamedError(404, "not_found");
pub const UNAVAILABLE: NamedError = NamedError(503, "unavailable");

#[derive(Debug, Clone)]
pub struct OpenRequest {
    reply_to: ReplyTo,
    pub body: Value,
    /// How often this request has lost a compare-and-set.
    pub conflict_count: u32,
}

impl OpenRequest {
    pub fn new(message: &Message<'_>) -> Self {
        Self { reply_to: ReplyTo::new(message), body: message.body.clone(), conflict_count: 0 }
    }

    pub const fn client(&self) -> ProcessId {
        self.reply_to.sender
    }

    pub fn text(&self, name: &str) -> &str {
        text(&self.body, name)
    }

    pub fn respond(self, outcome: RequestOutcome, context: &mut NodeContext<'_, '_>) {
        let (kind, fields) = match outcome {
            Ok(fields) => (format!("{}_ok", self.text("type")), fields),
            Err(NamedError(code, name)) => {
                ("error".to_owned(), vec![("code", Value::Int(code)), ("error", Value::text(name))])
            }
        };
        self.reply_to.reply(&kind, fields, context);
    }
}

pub fn number(body: &Value, name: &str) -> Option<i64> {
    body.get(name)?.as_int()
}

/// Returns no bytes for anything but hexadecimal text. No primitive accepts them as a key or a signature.
pub fn bytes(value: Option<&Value>) -> Vec<u8> {
    value.and_then(|value| crypto::unhex(value.as_text()?).ok()).unwrap_or_default()
}

pub fn hex(bytes: &[u8]) -> Value {
    Value::Text(crypto::hex(bytes))
}

/// The bytes come from the run's seed, so they are secret only inside the simulation.
pub fn random_bytes(count: usize, context: &mut NodeContext<'_, '_>) -> Vec<u8> {
    let mut bytes = vec![0; count];
    context.rng().fill_bytes(&mut bytes);
    bytes
}
