//! Implements `send`, `emit` and `rpc` for a node's program.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::{describe_value, from_python, view_from_python};
use crate::run::arguments::Arguments;
use crate::run::node::state::TimerPurpose;
use engine::{Effect, LineError};
use monty_types::{CallArgs, ExcType};
use std::sync::Arc;
use trace::{Diagnostic, Origin, Payload, ProcessId, Time, Value};

/// Converting one byte of a message takes as much real time as processing this many bytes of a file.
const MESSAGE_COST_FACTOR: usize = 4;

struct OutgoingBody {
    to: ProcessId,
    body: Value,
}

impl NodeHost<'_> {
    pub(super) fn send(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let OutgoingBody { to, body } = self.read_envelope(arguments)?;
        let from = self.sender(arguments)?;
        self.check_effect_limit(1)?;
        let payload = Arc::new(Payload::Body(body));
        self.effects.push(if from == self.me {
            Effect::Send { to, payload }
        } else {
            Effect::SendAs { from, to, payload }
        });
        Ok(HostResponse::none())
    }

    fn sender(&self, arguments: &Arguments<'_>) -> Result<ProcessId, PyError> {
        if arguments.get("src").is_none() {
            return Ok(self.me);
        }
        let name = arguments.labelled_text("src", "src, a sender's name,")?;
        self.directory.address(name).ok_or_else(|| PyError {
            kind: ExcType::ValueError,
            message: self.directory.unknown_process(name),
        })
    }

    fn read_envelope(&mut self, arguments: &Arguments<'_>) -> Result<OutgoingBody, PyError> {
        let function = arguments.function_name();
        let dest = arguments.get("dest");
        let Some(name) = dest.and_then(|dest| dest.as_str()) else {
            let actual = dest.map_or("nothing".to_owned(), describe_value);
            return Err(PyError {
                kind: ExcType::TypeError,
                message: format!("{function}(dest, body): dest is a name such as \"n2\", not {actual}"),
            });
        };
        let body = arguments.get("body");
        let Some(body) = body.filter(|body| body.type_name() == "dict") else {
            let actual = body.map_or("nothing".to_owned(), describe_value);
            return Err(PyError {
                kind: ExcType::TypeError,
                message: format!("{function}(dest, body): body is a dict, not {actual}"),
            });
        };
        let body = from_python(body, self.limits).map_err(|reason| {
            reason.raise(|reason| PyError {
                kind: ExcType::TypeError,
                message: format!("a message cannot hold {reason}"),
            })
        })?;
        self.charge_bytes(MESSAGE_COST_FACTOR * body.footprint());
        let to = self.directory.address(name).ok_or_else(|| PyError {
            kind: ExcType::ValueError,
            message: self.directory.unknown_process(name),
        })?;
        Ok(OutgoingBody { to, body })
    }

    /// Sends a line of JSON if it is a valid envelope from this node.
    pub(super) fn emit(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let Some(line) = arguments.get("text").and_then(|line| line.as_str()) else {
            return Err(PyError {
                kind: ExcType::TypeError,
                message: "emit takes one line of JSON, a str".to_owned(),
            });
        };
        self.check_effect_limit(1)?;
        match self.directory.parse_line(self.me, line, self.limits) {
            Ok(effect) => self.effects.push(effect),
            Err(LineError { severity, topic, reason }) => {
                let message = format!("a line was not sent: {reason}");
                let advice = Some(format!("The line was: {}", line.chars().take(200).collect::<String>()));
                let error = Diagnostic::new(severity, Origin::Program, message, advice);
                self.effects.push(Effect::ProgramError(Box::new(Diagnostic { topic, ..error })));
            }
        }
        Ok(HostResponse::none())
    }

    pub(super) fn rpc(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let OutgoingBody { to, body } = self.read_envelope(arguments)?;
        let after = arguments.duration_or("timeout", Some(Time::from_ms(1_000)))?;
        self.check_wait_limit(2)?;
        let msg_id = self.state.next_msg_id;
        self.state.next_msg_id += 1;
        let Value::Map(mut pairs) = body else { return Ok(HostResponse::none()) };
        pairs.retain(|(key, _)| key != "msg_id");
        pairs.push(("msg_id".to_owned(), Value::Int(msg_id)));
        self.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(Value::Map(pairs))) });
        let token = self.set_timer(after, TimerPurpose::RpcTimeout { msg_id, after_ms: after.as_ms() });
        self.state.pending_rpcs.insert(msg_id, (id, token));
        Ok(HostResponse::Pending)
    }

    /// Responds with error 10 (not supported) if a message without a handler is a request.
    pub(super) fn reject_unhandled(&mut self, raw_args: &CallArgs) -> HostResult {
        let Some(message) = raw_args.arg(0).and_then(|message| view_from_python(message).ok()) else {
            return Ok(HostResponse::none());
        };
        let body = message.get("body").cloned().unwrap_or(Value::Null);
        let sender = message.get("src").and_then(Value::as_text).and_then(|src| self.directory.address(src));
        if let (Some(to), Some(msg_id)) = (sender, body.get("msg_id")) {
            let kind = body.get("type").unwrap_or(&Value::Null);
            let kind = kind.as_text().map_or_else(|| kind.to_json(), str::to_owned);
            let response = Value::map([
                ("type", Value::text("error")),
                ("in_reply_to", msg_id.clone()),
                ("code", Value::Int(10)),
                ("text", Value::Text(format!("no handler for the type {kind}"))),
            ]);
            self.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(response)) });
        }
        Ok(HostResponse::none())
    }
}
