//! Reads a message that a program wrote as a line of JSON, as in Maelstrom's protocol.

use super::Directory;
use crate::run::limits::Limits;
use trace::{ProcessId, Severity, Value};

/// Error messages truncate names to this length.
const NAME_CHARS_MAX: usize = 80;

impl Directory {
    /// Returns the receiver and the body, or why the line can't be sent. An unknown receiver is only a note, because its
    /// name may come from a corrupted message.
    pub fn parse_line(
        &self,
        sender: ProcessId,
        line: &str,
        limits: &Limits,
    ) -> Result<(ProcessId, Value), (Severity, String)> {
        let error = |reason: String| (Severity::Error, reason);
        if line.len() > limits.message_bytes_max {
            return Err(error(format!("it is longer than {} kB", limits.message_bytes_max / 1024)));
        }
        let envelope =
            Value::from_json(line).map_err(|reason| error(format!("it is not JSON ({reason})")))?;
        let field = |key: &str| envelope.get(key).and_then(Value::as_text);
        let me = self.name(sender);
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
        let to = self.address(dest).ok_or_else(|| (Severity::Note, self.unknown_process(dest)))?;
        Ok((to, body.clone()))
    }

    /// Returns the message for a name that no process has.
    #[must_use]
    pub fn unknown_process(&self, name: &str) -> String {
        let name: String = name.chars().take(NAME_CHARS_MAX).collect();
        format!("there is no process {name:?}; the processes are {}", self.names().join(", "))
    }
}
