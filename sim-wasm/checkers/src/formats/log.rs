//! Parses operations as Jepsen prints them: a process, a type, a function, a value and perhaps an error, as in
//! `0 :invoke :cas [1 2]`. `history.txt` has only these columns. In `jepsen.log` and on the console, they
//! follow the name of a logger, among other lines that are skipped. Locations are lines.

use super::builder::{Dialect, HistoryEntry, build};
use super::functions::JepsenDialect;
use super::normalize::{ValueAtLine, by_line, normalize};
use super::pasted::is_ellipsis;
use super::{FormatError, FunctionRenames, content_lines, edn};
use crate::evidence::Evidence;
use crate::history::Operation;
use trace::Value;

/// The loggers that print operations, in old and new versions of Jepsen.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

const LINE_FORM: &str = "a line must have a process, a type, a function and a value: `0 :invoke :write 3`";

/// Parses a log.
///
/// # Errors
/// Reports the first line that is invalid or inconsistent with earlier lines.
pub fn read(text: &str, functions: FunctionRenames<'_>) -> Result<Evidence, FormatError> {
    // The analysis at the end of a log may repeat operations without the logger's name.
    let is_log = text.lines().any(|line| logged_columns(line).is_some());
    let columns = if is_log { logged_columns } else { plain_columns };
    let mut operations = Vec::new();
    for (line, text) in content_lines(text) {
        let error = |message| FormatError { line, message };
        if is_ellipsis(text) {
            return Err(error("lines are left out here, but a check needs the whole history".to_owned()));
        }
        if let Some(columns) = columns(text) {
            operations.push(ValueAtLine { line, value: parse_columns(columns).map_err(error)? });
        } else if !is_log && has_hidden_operation(text) {
            return Err(error(format!("there is text before this operation; {LINE_FORM}")));
        }
    }
    if operations.is_empty() {
        return Err(FormatError { line: 1, message: format!("the file contains no operation; {LINE_FORM}") });
    }
    let entries = normalize(by_line(operations));
    let dialect = LogDialect(JepsenDialect::detect(&entries, functions));
    build(entries, &dialect)
}

pub fn has_operations(text: &str) -> bool {
    content_lines(text).any(|(_, line)| plain_columns(line).or_else(|| logged_columns(line)).is_some())
}

fn logged_columns(line: &str) -> Option<&str> {
    let (_, message) = LOGGERS.iter().find_map(|logger| line.split_once(logger))?;
    let message = message.trim_start();
    plain_columns(message.strip_prefix([':', '-']).unwrap_or(message))
}

/// Returns the columns if the line starts like a client's operation: with a number and a keyword. An index may
/// come first.
fn plain_columns(line: &str) -> Option<&str> {
    let is_number = |word: &str| word.parse::<i64>().is_ok();
    let (first, rest) = line.trim_start().split_once(char::is_whitespace)?;
    let mut words = rest.split_whitespace();
    match words.next().filter(|_| is_number(first))? {
        ":nemesis" => None,
        word if word.starts_with(':') => Some(line),
        word => (is_number(word) && words.next()?.starts_with(':')).then_some(rest),
    }
}

/// Skipping a line such as `- 0 :ok :read 3` would silently change the history.
fn has_hidden_operation(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    words.windows(2).any(|pair| {
        pair[0].ends_with(|last: char| last.is_ascii_digit())
            && matches!(pair[1], ":invoke" | ":ok" | ":fail" | ":info")
    })
}

fn parse_columns(mut rest: &str) -> Result<Value, String> {
    let mut next = || {
        if rest.trim().is_empty() {
            return Err(LINE_FORM.to_owned());
        }
        let edn::FirstValue { value, rest: after } = edn::parse_first(rest).map_err(|error| error.message)?;
        rest = after;
        Ok(value)
    };
    let process = next()?;
    let mut kind = next()?;
    let function = next()?;
    let value = next()?;
    // The error column is free text.
    let error = next().unwrap_or(Value::Null);
    // The etcd test logs some timeouts as failures, although their outcome is unknown.
    if kind.as_text() == Some("fail") && value.as_text() == Some("timed-out") {
        kind = Value::text("info");
    }
    Ok(Value::map([
        ("process", process),
        ("type", kind),
        ("f", function),
        ("value", value),
        ("error", error),
    ]))
}

/// Also checks that the completion of a write repeats its call, because a copied log may lack lines.
struct LogDialect<'a>(JepsenDialect<'a>);

impl Dialect for LogDialect<'_> {
    fn input(&self, entry: &HistoryEntry) -> Result<Vec<(String, Value)>, String> {
        self.0.input(entry)
    }

    fn output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        if matches!(entry.function.as_str(), "write" | "cas")
            && self.input(entry)?.iter().any(|(name, value)| call.argument(name) != Some(value))
        {
            let process = &entry.process;
            let input = &call.input;
            let value = &entry.value;
            return Err(format!(
                "{process} called {input}, but this is the response to another call: {value}"
            ));
        }
        self.0.output(entry, call)
    }
}

#[cfg(test)]
mod tests {
    use super::read;
    use crate::verdict::Location;

    fn log(lines: &[&str]) -> String {
        lines.iter().map(|line| format!("INFO  jepsen.util - {line}\n")).collect()
    }

    #[test]
    fn a_log_is_read_line_by_line() {
        let text = log(&[
            "0\t:invoke\t:read\tnil",
            "1   :invoke :write  4",
            "0\t:ok\t:read\tnil",
            "1 :info :write :timed-out",
            "1 :invoke :cas [4 2]",
            "0 :invoke :read nil",
            "1 :fail :cas [4 2]",
            "0 :fail :read :timed-out",
            "0 :invoke :read nil",
        ]);
        let history = read(&format!("\n{text}"), &[]).unwrap().history;
        let summaries: Vec<String> = history
            .operations
            .iter()
            .map(|operation| {
                let completion = (
                    operation.is_ok(),
                    operation.is_failed(),
                    operation.returned.map_or(0, |location| location.0),
                );
                format!("{} {} {completion:?}", history.process(operation), operation.input)
            })
            .collect();
        assert_eq!(
            summaries,
            [
                r#"c0 {"type": "read"} (true, false, 4)"#,
                r#"c1 {"type": "write", "value": 4} (false, false, 0)"#,
                r#"c1/2 {"type": "cas", "from": 4, "to": 2} (false, true, 8)"#,
                r#"c0 {"type": "read"} (false, false, 0)"#,
                r#"c0/2 {"type": "read"} (false, false, 0)"#,
            ]
        );
        assert_eq!(history.operations[1].called, Location(3));
        assert_eq!(history.operations[0].output().unwrap().to_json(), r#"{"value": null}"#);
        assert!(history.is_timed);
    }

    #[test]
    fn errors_name_their_line() {
        let table: [(&[&str], &str); 12] = [
            (&["0 :ok :read 3"], "line 1: c0 has no open call of `read`"),
            (&["0 :invoke :read nil", "0 :invoke :read nil"], "line 2: c0 calls `read` before its `read`"),
            (
                &["0 :invoke :read nil", "0 :ok :write 3"],
                "line 2: c0 called `read`, but this is the response to",
            ),
            (
                &["0 :invoke :write 3", "0 :ok :write 4"],
                "line 2: c0 called {\"type\": \"write\", \"value\": 3}",
            ),
            (&["0 :invoke :cas [1 2]", "0 :ok :cas [1 3]"], "line 2: c0 called {\"type\": \"cas\""),
            (
                &["0 :invoke :cas [1 2]", "0 :ok :cas :timed"],
                "line 2: the value of a `cas` must be [from to], not \"timed\"",
            ),
            (&["0 :invoke :cas 3"], "line 1: the value of a `cas` must be [from to], not 3"),
            (&["0 :invoke :read"], "line 1: a line must have a process, a type"),
            (&["0 :begin :read nil"], "line 1: `begin` is not a type"),
            (&["-3 :invoke :read nil"], "line 1: -3 is not a process"),
            (&["0 :invoke :write 9z"], "line 1: `9z` is not a valid number"),
            (&["0 :invoke :write [3"], "line 1: the bracket that opens here has no closing `]`"),
        ];
        for (lines, expected) in table {
            let error = read(&log(lines), &[]).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{lines:?}: {error}");
        }
        assert!(
            read("hello", &[]).unwrap_err().to_string().starts_with("line 1: the file contains no operation")
        );
    }
}
