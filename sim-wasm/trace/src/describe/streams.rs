//! Events of connections as text.

use super::EventText;
use super::disk::byte_count;
use crate::{ConnectionId, EventKind, ProcessId, StreamEvent};
use std::fmt::Write as _;

/// Received text is truncated to this many characters. Other data is truncated to `BYTES_SHOWN` bytes.
const CHARS_SHOWN: usize = 120;
const BYTES_SHOWN: usize = 16;

struct ConnectionParties {
    initiator: ProcessId,
    responder: ProcessId,
}

impl EventText<'_> {
    pub(super) fn stream(&self, connection: ConnectionId, detail: &StreamEvent) -> String {
        let number = connection.0;
        match detail {
            StreamEvent::Connect { from, to } => {
                format!("{} tries to connect to {} (connection {number})", self.name(*from), self.name(*to))
            }
            StreamEvent::Accept => self.connect_result(connection, "accepts", "accepted"),
            StreamEvent::Refuse => self.connect_result(connection, "refuses", "refused"),
            StreamEvent::Arrive { to, data } => {
                let size = byte_count(data.len() as u64);
                format!("{} receives {size} on connection {number}: {}", self.name(*to), content(data))
            }
            StreamEvent::End { to } => {
                format!("{} receives the end of connection {number}: no more data will come", self.name(*to))
            }
            StreamEvent::Reset { to } => {
                format!(
                    "{} loses connection {number}: it was reset, or the other side does not respond",
                    self.name(*to)
                )
            }
            StreamEvent::Handle { by } => {
                format!("{} handles what it received on connection {number}", self.name(*by))
            }
        }
    }

    fn connect_result(&self, connection: ConnectionId, active_verb: &str, passive_verb: &str) -> String {
        let number = connection.0;
        match self.endpoints(connection) {
            Some(ConnectionParties { initiator: from, responder: to }) => {
                format!("{} {active_verb} connection {number} from {}", self.name(to), self.name(from))
            }
            None => format!("connection {number} is {passive_verb}"),
        }
    }

    /// The search goes backwards, because the response to an attempt
    /// follows soon after it.
    fn endpoints(&self, connection: ConnectionId) -> Option<ConnectionParties> {
        self.trace.events[..self.event.index()].iter().rev().find_map(|event| match &event.kind {
            EventKind::Stream { connection: id, detail: StreamEvent::Connect { from, to } }
                if *id == connection =>
            {
                Some(ConnectionParties { initiator: *from, responder: *to })
            }
            _ => None,
        })
    }
}

/// Formats bytes as quoted text if they are printable, and otherwise in hexadecimal.
fn content(data: &[u8]) -> String {
    let is_printable = |character: char| !character.is_control() || matches!(character, '\t' | '\n' | '\r');
    match std::str::from_utf8(data) {
        Ok(text) if text.chars().all(is_printable) => {
            let shown: String = text.chars().take(CHARS_SHOWN).collect();
            let rest = if shown.len() < text.len() { "…" } else { "" };
            format!("{shown:?}{rest}")
        }
        _ => hexadecimal(data),
    }
}

fn hexadecimal(data: &[u8]) -> String {
    let mut text = String::new();
    for (index, byte) in data.iter().take(BYTES_SHOWN).enumerate() {
        let written = write!(text, "{}{byte:02x}", if index == 0 { "" } else { " " });
        debug_assert!(written.is_ok(), "writing to a string cannot fail");
    }
    if data.len() > BYTES_SHOWN {
        text.push_str(" …");
    }
    text
}
