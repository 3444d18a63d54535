//! Maelstrom's protocol on the standard streams: messages are lines of JSON on stdin and stdout, and stderr is the log.
//! It serves any program, whether it is simulated or runs as a child process.

use engine::{Context, Delivery, Effect};
use std::collections::VecDeque;
use std::sync::Arc;
use trace::{Diagnostic, Origin, Payload, Severity, Time, Value};

/// Maelstrom waits this long for `init_ok`.
pub const INIT_TIME_MAX: Time = Time::from_ms(10_000);

/// This client sends `init`. It isn't a process, so the response goes nowhere.
const STARTER: &str = "c0";
const UNREAD_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The message of a crash quotes the end of the log, from these lines.
const LAST_LINES_KEPT: usize = 200;
const LAST_LINES_SHOWN: usize = 4;
const QUOTED_CHARS_MAX: usize = 200;

/// The streams of one incarnation of a node.
#[derive(Debug, Default)]
pub struct StdioProtocol {
    /// The bytes that the program can read.
    pub stdin: VecDeque<u8>,
    /// Requests wait here until the program has responded to `init`. Responses don't, because that handler may call a service.
    early: Option<Vec<u8>>,
    stdout: Vec<u8>,
    stderr: Vec<u8>,
    last_lines: VecDeque<String>,
    line_count: u32,
    has_failed: bool,
    /// Whether [`quote_large_integers`] has changed a message.
    has_quoted: bool,
}

impl StdioProtocol {
    /// Begins with `init` on stdin.
    #[must_use]
    pub fn new(context: &Context<'_>) -> Self {
        let name = |process| Value::text(context.directory.name(process));
        let (me, nodes) =
            (name(context.me), Value::List(context.directory.nodes.iter().copied().map(name).collect()));
        let body = format!(r#"{{"type": "init", "msg_id": 1, "node_id": {me}, "node_ids": {nodes}}}"#);
        let line = format!("{{\"id\": 0, \"src\": \"{STARTER}\", \"dest\": {me}, \"body\": {body}}}\n");
        Self { stdin: line.into_bytes().into(), early: Some(Vec::new()), ..Self::default() }
    }

    #[must_use]
    pub const fn is_initialised(&self) -> bool {
        self.early.is_none()
    }

    /// Returns whether the program has ended the run.
    #[must_use]
    pub const fn has_failed(&self) -> bool {
        self.has_failed
    }

    pub fn deliver(&mut self, delivery: Delivery<'_>, context: &mut Context<'_>) {
        let mut line = context.directory.line(delivery.from, context.me, delivery.payload) + "\n";
        if let Payload::Body(body) = &**delivery.payload {
            if let Some(id) =
                body.get("in_reply_to").and_then(Value::as_text).filter(|id| self.is_quoted_id(id))
            {
                line = line.replace(&format!(r#""in_reply_to": "{id}""#), &format!(r#""in_reply_to": {id}"#));
            }
            line.insert_str(1, &format!("\"id\": {}, ", delivery.message.0));
        }
        let is_response =
            matches!(&**delivery.payload, Payload::Body(body) if body.get("in_reply_to").is_some());
        match self.early.as_mut().filter(|_| !is_response) {
            Some(early) => early.extend(line.bytes()),
            None => self.stdin.extend(line.bytes()),
        }
        if self.stdin.len() + self.early.as_ref().map_or(0, Vec::len) > UNREAD_BYTES_MAX {
            self.fail_to_read(context);
        }
    }

    /// A service returns a large `msg_id` as the text that it got, but the program expects its number.
    fn is_quoted_id(&self, id: &str) -> bool {
        self.has_quoted && id.parse::<u128>().is_ok() && id.parse::<i64>().is_err()
    }

    pub fn write_stdout(&mut self, bytes: &[u8], context: &mut Context<'_>) {
        for line in take_lines(&mut self.stdout, bytes, context.limits.message_bytes_max) {
            if !line.trim().is_empty() && !self.has_failed {
                self.send(line.trim(), context);
            }
        }
    }

    pub fn write_stderr(&mut self, bytes: &[u8], context: &mut Context<'_>) {
        for line in take_lines(&mut self.stderr, bytes, context.limits.message_bytes_max) {
            if self.last_lines.len() == LAST_LINES_KEPT {
                self.last_lines.pop_front();
            }
            self.last_lines.push_back(quote(&line));
            // One line beyond the limit makes the engine say that the rest isn't shown.
            if self.line_count <= context.limits.lines_max {
                self.line_count += 1;
                context.effects.push(Effect::Log(line));
            }
        }
    }

    fn send(&mut self, line: &str, context: &mut Context<'_>) {
        let quoted = quote_large_integers(line);
        if self.early.is_some()
            && let Some(body) = response_to_init(quoted.as_deref().unwrap_or(line))
        {
            if body.get("type").and_then(Value::as_text) != Some("init_ok") {
                let message = format!("the program responded to `init` with {}", quote(&body.to_json()));
                return self.abort(message, "The response must have the type `init_ok`.", context);
            }
            self.stdin.extend(self.early.take().unwrap_or_default());
            return;
        }
        match context.directory.parse_line(context.me, quoted.as_deref().unwrap_or(line), context.limits) {
            Ok((to, body)) => {
                self.has_quoted |= quoted.is_some();
                let is_verbatim = quoted.is_some() && context.directory.nodes.contains(&to);
                let payload = if is_verbatim { Payload::Text(line.to_owned()) } else { Payload::Body(body) };
                context.effects.push(Effect::Send { to, payload: Arc::new(payload) });
            }
            Err((severity, reason)) => {
                let message = format!("a line on stdout was not sent: {reason}");
                if severity == Severity::Note {
                    let advice = format!("The line was: {}", quote(line));
                    return context.effects.push(Effect::Note(diagnostic(severity, message, Some(advice))));
                }
                let advice =
                    format!("Stdout is only for messages, so log to stderr. The line was: {}", quote(line));
                self.abort(message, &advice, context);
            }
        }
    }

    /// Ends the whole run.
    pub fn abort(&mut self, message: String, advice: &str, context: &mut Context<'_>) {
        if !std::mem::replace(&mut self.has_failed, true) {
            let error = diagnostic(Severity::Fatal, message, Some(advice.to_owned()));
            context.effects.push(Effect::Abort(error));
        }
    }

    /// Ends the run of a program that has let [`INIT_TIME_MAX`] pass.
    pub fn fail_to_initialise(&mut self, context: &mut Context<'_>) {
        if !self.stdin.is_empty() {
            return self.fail_to_read(context);
        }
        let advice = if self.stdout.is_empty() {
            "Respond with `init_ok`, end the line with a newline, and flush stdout."
        } else {
            "It wrote something to stdout, but no newline. Each message must end with one."
        };
        self.abort("the program didn't respond to `init` within 10 s".to_owned(), advice, context);
    }

    pub fn fail_to_read(&mut self, context: &mut Context<'_>) {
        let advice = "Keep reading stdin, also while a request waits. In a Go module, a loop that calls `runtime.Gosched` \
                      prevents that, and so does `signal.Notify`.";
        self.abort("the program doesn't read its messages".to_owned(), advice, context);
    }

    /// Crashes the node. `what` completes "the program", and the end of the log says why.
    pub fn crash(&mut self, what: &str, context: &mut Context<'_>) {
        if !self.stderr.is_empty() {
            self.write_stderr(b"\n", context);
        }
        let lines: Vec<&str> =
            self.last_lines.iter().map(|line| line.trim()).filter(|line| !line.is_empty()).collect();
        let is_cause = |line: &&str| {
            line.contains("panicked") || line.starts_with("panic:") || line.starts_with("fatal error:")
        };
        let first = lines.iter().position(is_cause).unwrap_or(lines.len().saturating_sub(LAST_LINES_SHOWN));
        let shown = lines[first..].iter().take(LAST_LINES_SHOWN).copied().collect::<Vec<_>>().join(" | ");
        let advice = if shown.contains("failed to spawn thread") {
            Some(
                "A WASI module has only one thread. Use one loop with deadlines, or test a native build."
                    .to_owned(),
            )
        } else {
            (!shown.is_empty()).then(|| format!("Its log says: {shown}"))
        };
        let error = diagnostic(Severity::Error, format!("the program {what}"), advice);
        context.effects.push(Effect::Crash(error));
    }
}

fn diagnostic(severity: Severity, message: String, advice: Option<String>) -> Box<Diagnostic> {
    Box::new(Diagnostic::new(severity, Origin::Program, message, advice))
}

/// Control characters could act on the user's terminal.
fn quote(line: &str) -> String {
    line.chars().take(QUOTED_CHARS_MAX).map(|next| if next.is_control() { ' ' } else { next }).collect()
}

/// Adds bytes to a buffer, and removes its complete lines, except empty ones. A line also ends when it exceeds `bytes_max`.
fn take_lines(buffer: &mut Vec<u8>, bytes: &[u8], bytes_max: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for part in bytes.split_inclusive(|byte| *byte == b'\n') {
        if buffer.is_empty() && part == b"\n" {
            continue;
        }
        buffer.extend_from_slice(part);
        if part.ends_with(b"\n") || buffer.len() > bytes_max {
            lines.push(String::from_utf8_lossy(buffer).trim_end_matches(['\n', '\r']).to_owned());
            buffer.clear();
        }
    }
    lines
}

fn response_to_init(line: &str) -> Option<Value> {
    let envelope = Value::from_json(line).ok()?;
    envelope.get("body").filter(|_| envelope.get("dest").and_then(Value::as_text) == Some(STARTER)).cloned()
}

/// A [`Value`] has only signed 64-bit integers, but IDs are often larger. Returns the line with those as texts, if it has any.
fn quote_large_integers(line: &str) -> Option<String> {
    let (mut quoted, mut copied, mut at) = (String::new(), 0, 0);
    let (bytes, mut is_in_text) = (line.as_bytes(), false);
    while let Some(byte) = bytes.get(at) {
        let start = at;
        at += if is_in_text && *byte == b'\\' { 2 } else { 1 };
        is_in_text ^= *byte == b'"';
        if !is_in_text && (byte.is_ascii_digit() || *byte == b'-') {
            let is_in_number = |next: &&u8| next.is_ascii_digit() || b".eE+-".contains(next);
            at += bytes[at..].iter().take_while(is_in_number).count();
            let number = &line[start..at];
            if number.len() > 18
                && number.bytes().skip(1).all(|next| next.is_ascii_digit())
                && number.parse::<i64>().is_err()
            {
                quoted += &format!("{}\"{number}\"", &line[copied..start]);
                copied = at;
            }
        }
    }
    (copied > 0).then(|| quoted + &line[copied..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_integers_beyond_64_signed_bits_become_texts() {
        let line = r#"{"a": [18446744073709551615, -9223372036854775809], "b": 9223372036854775807}"#;
        let expected = r#"{"a": ["18446744073709551615", "-9223372036854775809"], "b": 9223372036854775807}"#;
        assert_eq!(quote_large_integers(line).as_deref(), Some(expected));
        assert_eq!(quote_large_integers(r#"{"é\" 18446744073709551615": 0.18446744073709551615e-2}"#), None);
        assert_eq!(quote_large_integers("\"\\é"), None);
    }

    #[test]
    fn lines_may_arrive_in_pieces_and_an_endless_one_is_cut() {
        let mut buffer = Vec::new();
        assert_eq!(take_lines(&mut buffer, b"a\r\nb", 4), ["a"]);
        assert_eq!(take_lines(&mut buffer, b"c\ndefgh", 4), ["bc", "defgh"]);
        assert!(buffer.is_empty());
    }
}
