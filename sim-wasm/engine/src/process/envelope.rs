//! Reads a message that a program wrote as a line of JSON, as in Maelstrom's protocol.

use super::{Directory, Effect};
use crate::run::limits::Limits;
use std::sync::Arc;
use trace::{DiagnosticTopic, Payload, ProcessId, Severity, Value};

/// Error messages truncate names to this length.
const NAME_CHARS_MAX: usize = 80;

/// Why a line can't be sent.
#[derive(Debug)]
pub struct LineError {
    pub severity: Severity,
    pub topic: Option<DiagnosticTopic>,
    pub reason: String,
}

impl LineError {
    pub(super) const fn new(reason: String) -> Self {
        Self { severity: Severity::Error, topic: None, reason }
    }
}

impl Directory {
    /// Returns the effect that sends the line, or why the line can't be sent. An unknown receiver is only a note, because its
    /// name may come from a corrupted message.
    pub fn parse_line(&self, sender: ProcessId, line: &str, limits: &Limits) -> Result<Effect, LineError> {
        let error = LineError::new;
        if line.len() > limits.message_bytes_max {
            let reason = format!("it is longer than {} kB", limits.message_bytes_max / 1024);
            return Err(LineError { topic: Some(DiagnosticTopic::Limit), ..error(reason) });
        }
        let envelope =
            Value::from_json(line).map_err(|reason| error(format!("it is not JSON ({reason})")))?;
        let from = self.source(sender, &envelope, limits).map_err(error)?;
        let no_dest = || error("it has no \"dest\", the name of the receiver".to_owned());
        let dest = envelope.get("dest").and_then(Value::as_text).ok_or_else(no_dest)?;
        let body = envelope.get("body").ok_or_else(|| error("it has no \"body\"".to_owned()))?;
        if !matches!(body, Value::Map(_)) {
            return Err(error("its \"body\" is no object".to_owned()));
        }
        let unknown = || LineError { severity: Severity::Note, ..error(self.unknown_process(dest)) };
        let to = self.address(dest).ok_or_else(unknown)?;
        let payload = Arc::new(Payload::Body(body.clone()));
        Ok(if from == sender { Effect::Send { to, payload } } else { Effect::SendAs { from, to, payload } })
    }

    /// Maelstrom takes any process as `src`, so that a node can forward a request. It allows no other keys than its four.
    pub(super) fn source(
        &self,
        sender: ProcessId,
        envelope: &Value,
        limits: &Limits,
    ) -> Result<ProcessId, String> {
        if let (Value::Map(pairs), true) = (envelope, limits.follows_maelstrom) {
            for (key, value) in pairs {
                match (key.as_str(), value) {
                    ("src" | "dest" | "body", _) | ("id", Value::Int(_)) => {}
                    ("id", _) => return Err("its \"id\" isn't a whole number".to_owned()),
                    _ => {
                        return Err(format!(
                            "it has the key {:?} outside of its \"body\"",
                            super::lines::quote_line(key)
                        ));
                    }
                }
            }
        }
        let me = self.name(sender);
        match envelope.get("src").and_then(Value::as_text) {
            Some(src) if src == me => Ok(sender),
            Some(src) => {
                let other = self.id(src).filter(|_| limits.follows_maelstrom);
                other.ok_or_else(|| format!("its \"src\" is {src:?}, but this node is {me:?}"))
            }
            None => Err("it has no \"src\", which is the sender's own name".to_owned()),
        }
    }

    /// Returns the message for a name that no process has.
    #[must_use]
    pub fn unknown_process(&self, name: &str) -> String {
        let name: String = name.chars().take(NAME_CHARS_MAX).collect();
        format!("there is no process {name:?}; the processes are {}", self.names().join(", "))
    }
}
