//! Implements `send`, `emit` and `rpc` for a node's program.

use super::NodeHost;
use crate::arguments::Arguments;
use crate::interpreter::{HostResponse, HostResult, PyError};
use crate::node::state::TimerPurpose;
use crate::values::{describe_value, from_python, unwrapped, view_from_python};
use engine::Effect;
use monty_types::{CallArgs, ExcType};
use std::sync::Arc;
use trace::{Payload, ProcessId, Severity, Time, Value};

/// Error messages truncate names to this length.
const NAME_CHARS_MAX: usize = 80;

/// Converting one byte of a message takes as much real time as processing this many bytes of a file.
const MESSAGE_COST_FACTOR: usize = 4;

impl NodeHost<'_> {
    pub(super) fn send(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let (to, body) = self.read_envelope(arguments)?;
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
        self.directory.address(name).ok_or_else(|| (ExcType::ValueError, self.unknown_process(name)))
    }

    fn read_envelope(&mut self, arguments: &Arguments<'_>) -> Result<(ProcessId, Value), PyError> {
        let function = arguments.function_name();
        let dest = arguments.get("dest");
        let Some(name) = dest.and_then(|dest| dest.as_str()) else {
            let actual = dest.map_or("nothing".to_owned(), describe_value);
            return Err((
                ExcType::TypeError,
                format!("{function}(dest, body): dest is a name such as \"n2\", not {actual}"),
            ));
        };
        let body = arguments.get("body").map(unwrapped);
        let Some(body) = body.filter(|body| body.type_name() == "dict") else {
            let actual = body.map_or("nothing".to_owned(), describe_value);
            return Err((
                ExcType::TypeError,
                format!("{function}(dest, body): body is a dict, not {actual}"),
            ));
        };
        let body = from_python(body, self.limits)
            .map_err(|reason| (ExcType::TypeError, format!("a message cannot hold {reason}")))?;
        self.charge_bytes(MESSAGE_COST_FACTOR * body.footprint());
        let to =
            self.directory.address(name).ok_or_else(|| (ExcType::ValueError, self.unknown_process(name)))?;
        Ok((to, body))
    }

    pub(super) fn unknown_process(&self, name: &str) -> String {
        let name: String = name.chars().take(NAME_CHARS_MAX).collect();
        format!("there is no process {name:?}; the processes are {}", self.directory.names().join(", "))
    }

    /// Sends a line of JSON if it is a valid envelope from this node.
    pub(super) fn emit(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let Some(line) = arguments.get("text").and_then(|line| line.as_str()) else {
            return Err((ExcType::TypeError, "emit takes one line of JSON, a str".to_owned()));
        };
        self.check_effect_limit(1)?;
        match self.parse_envelope(line) {
            Ok((to, body)) => self.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(body)) }),
            Err((severity, reason)) => {
                let message = format!("a line was not sent: {reason}");
                let advice = Some(format!("The line was: {}", line.chars().take(200).collect::<String>()));
                self.report(severity, message, advice);
            }
        }
        Ok(HostResponse::none())
    }

    /// Returns the receiver and the body. An unknown receiver is only a note, because its name may come from
    /// a corrupted message.
    fn parse_envelope(&self, line: &str) -> Result<(ProcessId, Value), (Severity, String)> {
        let error = |reason: String| (Severity::Error, reason);
        let bytes_max = self.limits.message_bytes_max;
        if line.len() > bytes_max {
            return Err(error(format!("it is longer than {} kB", bytes_max / 1024)));
        }
        let envelope =
            Value::from_json(line).map_err(|reason| error(format!("it is not JSON ({reason})")))?;
        let field = |key: &str| envelope.get(key).and_then(Value::as_text);
        let me = self.directory.name(self.me);
        match field("src") {
            Some(src) if src == me => {}
            Some(src) => return Err(error(format!("its \"src\" is {src:?}, but this node is {me:?}"))),
            None => return Err(error("it has no \"src\", which is the sender's own name".to_owned())),
        }
        let no_dest = || error("it has no \"dest\", the name of the receiver".to_owned());
        let dest = field("dest").ok_or_else(no_dest)?;
        let body = envelope.get("body").ok_or_else(|| error("it has no \"body\"".to_owned()))?;
        if !matches!(body, Value::Map(_)) {
            return Err(error("its \"body\" is no object".to_owned()));
        }
        let to = self.directory.address(dest).ok_or_else(|| (Severity::Note, self.unknown_process(dest)))?;
        Ok((to, body.clone()))
    }

    pub(super) fn rpc(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let (to, body) = self.read_envelope(arguments)?;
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
            let kind = body.get("type").cloned().unwrap_or(Value::Null);
            let response = Value::map([
                ("type", Value::text("error")),
                ("in_reply_to", msg_id.clone()),
                ("code", Value::Int(10)),
                ("text", Value::Text(format!("no step for messages of type {kind}"))),
            ]);
            self.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(response)) });
        }
        Ok(HostResponse::none())
    }
}
