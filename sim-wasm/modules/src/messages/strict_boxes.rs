//! `strict-boxes`: a server that validates raw input, which may be corrupted or come from a buggy client. It
//! handles each line in one of three ways:
//!
//! - It ignores a line that is not JSON, or has no sender or `msg_id`. It also ignores responses, because two
//!   nodes could otherwise exchange errors forever.
//! - It rejects an unknown type with error 10 (not supported), and any other invalid request with error 12
//!   (malformed).
//! - It executes a valid request.
//!
//! No input stops the server, and a rejected request changes nothing. But validation can't detect that
//! `"delta": 5` became `"delta": 4`. That needs a checksum from the sender (Stone and Partridge, When the CRC
//! and TCP Checksum Disagree, 2000). A crash empties all boxes.
//!
//! | request | response |
//! | --- | --- |
//! | `add {box, delta}` | `add_ok` |
//! | `move {from, to, n}` | `move_ok` |
//! | `read {}` | `read_ok {boxes}`, with the amount in each box |
//!
//! Every 100 ms the node sends an `add` to each peer, so that it also receives responses. Numbers must fit
//! into 64 bits, and a request that would overflow a box gets error 12.

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "strict-boxes",
    description: "Validates raw lines. It carries out `add`, `move` and `read` requests for its boxes, and returns error \
           10 (not supported) or 12 (malformed) for other requests. It ignores lines that nobody expects a response \
           to. Every 100 ms it sends an `add` to all other nodes.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(StrictBoxes::default())),
};

const RESTOCK_INTERVAL_MS: u64 = 100;
const RESTOCK_TIMER: u64 = 1;

#[derive(Debug, Clone, Default)]
struct StrictBoxes {
    boxes: BTreeMap<String, i64>,
    sent: i64,
}

/// A request that has passed validation.
enum BoxRequest<'a> {
    Add { to: &'a str, delta: i64 },
    Move { from: &'a str, to: &'a str, n: i64 },
    Read,
}

#[derive(Clone, Copy)]
struct BoxError {
    code: i64,
    text: &'static str,
}

impl<'a> BoxRequest<'a> {
    /// Parses a request, or returns the error code and text for its response.
    fn parse(body: &'a Value) -> Result<Self, BoxError> {
        let malformed = BoxError { code: MALFORMED, text: "a field is missing, or of another type" };
        let text = |field| body.get(field).and_then(Value::as_text).ok_or(malformed);
        let int = |field| body.get(field).and_then(Value::as_int).ok_or(malformed);
        match text("type")? {
            "add" => Ok(Self::Add { to: text("box")?, delta: int("delta")? }),
            "move" => Ok(Self::Move { from: text("from")?, to: text("to")?, n: int("n")? }),
            "read" => Ok(Self::Read),
            _ => Err(BoxError { code: NOT_SUPPORTED, text: "an unknown type" }),
        }
    }
}

/// A line whose sender expects a response.
struct RequestEnvelope {
    src: String,
    dest: Value,
    msg_id: i64,
    body: Value,
}

impl RequestEnvelope {
    /// Returns `None` if a response is impossible or not expected.
    fn parse(line: &str) -> Option<Self> {
        let envelope = Value::from_json(line).ok()?;
        let body = envelope.get("body")?;
        if body.get("in_reply_to").is_some() {
            return None;
        }
        Some(Self {
            src: envelope.get("src")?.as_text()?.to_owned(),
            dest: envelope.get("dest").cloned().unwrap_or(Value::Null),
            msg_id: body.get("msg_id")?.as_int()?,
            body: body.clone(),
        })
    }
}

impl StrictBoxes {
    /// Applies a request atomically: it computes all new amounts before it changes a box.
    fn apply(&mut self, request: &BoxRequest<'_>) -> Result<Fields, BoxError> {
        let (kind, changes) = match *request {
            BoxRequest::Add { to, delta } => ("add_ok", vec![(to, i128::from(delta))]),
            BoxRequest::Move { from, to, n } => {
                ("move_ok", vec![(from, -i128::from(n)), (to, i128::from(n))])
            }
            BoxRequest::Read => {
                let boxes = self.boxes.iter().map(|(name, amount)| (name.clone(), Value::Int(*amount)));
                return Ok(vec![("type", Value::text("read_ok")), ("boxes", Value::map(boxes))]);
            }
        };
        let mut sums = BTreeMap::new();
        for (name, change) in changes {
            let amount =
                sums.entry(name).or_insert_with(|| self.boxes.get(name).copied().map_or(0, i128::from));
            *amount += change;
        }
        let narrow =
            |(name, amount): (&str, i128)| i64::try_from(amount).map(|amount| (name.to_owned(), amount));
        let sums: Result<Vec<_>, _> = sums.into_iter().map(narrow).collect();
        self.boxes.extend(sums.map_err(|_| BoxError { code: MALFORMED, text: "no box can hold so much" })?);
        Ok(vec![("type", Value::text(kind))])
    }
}

impl Protocol for StrictBoxes {
    fn reads_lines(&self) -> bool {
        true
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(RESTOCK_TIMER, RESTOCK_INTERVAL_MS);
    }

    fn on_line(&mut self, line: &str, context: &mut NodeContext<'_, '_>) {
        let Some(envelope) = RequestEnvelope::parse(line) else { return };
        let is_for_me = envelope.dest.as_text() == Some(context.my_name());
        let result = if is_for_me {
            BoxRequest::parse(&envelope.body).and_then(|request| self.apply(&request))
        } else {
            Err(BoxError { code: MALFORMED, text: "this is for somebody else" })
        };
        let fields = result.unwrap_or_else(|BoxError { code, text }| {
            vec![("type", Value::text("error")), ("code", Value::Int(code)), ("text", Value::text(text))]
        });
        // If the sender's name was corrupted, the response has no destination.
        if let Some(sender) = context.lookup(&envelope.src) {
            let in_reply_to = ("in_reply_to", Value::Int(envelope.msg_id));
            context.send_body(sender, Value::map(fields.into_iter().chain([in_reply_to])));
        }
    }

    /// This is never called, because all input goes to [`Protocol::on_line`].
    fn on_message(&mut self, _message: &Message<'_>, _context: &mut NodeContext<'_, '_>) {}

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        let to = Value::Text(format!("from {}", context.my_name()));
        for peer in context.peers() {
            self.sent += 1;
            let add = [("msg_id", Value::Int(self.sent)), ("box", to.clone()), ("delta", Value::Int(1))];
            context.send(peer, "add", add);
        }
        context.set_timer(RESTOCK_TIMER, RESTOCK_INTERVAL_MS);
    }

    fn variables(&self) -> Fields {
        let boxes = self.boxes.iter().map(|(name, amount)| (name.clone(), Value::Int(*amount)));
        vec![("boxes", Value::map(boxes))]
    }
}
