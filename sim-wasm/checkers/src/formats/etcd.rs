//! Parses the logs of Jepsen's etcd test, which Knossos and Porcupine use as a benchmark.
//!
//! The object is one compare-and-set register, and a line looks like `INFO jepsen.util - 0 :invoke :cas [1
//! 2]`. A missing key reads as `nil`. An operation that timed out stays open; for a read, the result is
//! unknown. Locations are lines.

use super::builder::{Dialect, HistoryBuilder, HistoryEntry, HistoryEntryKind, process_name};
use super::{FormatError, edn, line_number};
use crate::evidence::Evidence;
use crate::history::Operation;
use crate::verdict::Location;
use trace::Value;

/// Parses a log.
///
/// # Errors
/// Reports the first line that is invalid or inconsistent with earlier lines.
pub fn read(text: &str) -> Result<Evidence, FormatError> {
    let mut builder = HistoryBuilder::default();
    let lines = text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty());
    for (index, line) in lines {
        let number = line_number(index + 1);
        let result = parse_entry(line).and_then(|entry| builder.push(&entry, Location(number), &EtcdDialect));
        result.map_err(|message| FormatError { line: number, message })?;
    }
    Ok(Evidence { history: builder.finish(), ..Evidence::default() })
}

fn parse_entry(line: &str) -> Result<HistoryEntry, String> {
    let rest = line.trim_start().strip_prefix("INFO").map(str::trim_start);
    let rest = rest.and_then(|rest| rest.strip_prefix("jepsen.util")).map(str::trim_start);
    let rest = rest.and_then(|rest| rest.strip_prefix('-'));
    let rest = rest.ok_or("a line must start with `INFO jepsen.util -`")?;
    let forms = edn::parse_forms(rest).map_err(|error| error.message)?;
    let [(_, process), (_, Value::Text(kind)), (_, Value::Text(function)), (_, value)] = forms.as_slice()
    else {
        return Err(
            "a line must have a process, a type, a function and a value: `0 :invoke :write 3`".to_owned()
        );
    };
    Ok(HistoryEntry {
        process: process_name(process)?,
        kind: HistoryEntryKind::by_name(kind)?,
        function: function.clone(),
        value: value.clone(),
        raw: Value::Null,
    })
}

struct EtcdDialect;

impl Dialect for EtcdDialect {
    fn input(&self, entry: &HistoryEntry) -> Result<Vec<(String, Value)>, String> {
        let value = |name: &str, value: &Value| (name.to_owned(), value.clone());
        match (entry.function.as_str(), &entry.value) {
            ("read", Value::Null) => Ok(Vec::new()),
            ("read", other) => Err(format!("the value of a `read` call must be nil, not {other}")),
            ("cas", Value::List(items)) if items.len() == 2 => {
                Ok(vec![value("from", &items[0]), value("to", &items[1])])
            }
            ("cas", other) => Err(format!("the value of a `cas` must be [from to], not {other}")),
            (_, other) => Ok(vec![value("value", other)]),
        }
    }

    fn output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        if entry.function == "read" {
            return Ok(Value::map([("value", entry.value.clone())]));
        }
        self.check_matches_call(entry, call).map(|()| Value::Null)
    }

    fn is_open(&self, entry: &HistoryEntry, call: &Operation) -> Result<bool, String> {
        let is_timeout = entry.kind != HistoryEntryKind::Ok && entry.value.as_text() == Some("timed-out");
        if entry.kind != HistoryEntryKind::Ok && !is_timeout {
            self.check_matches_call(entry, call)?;
        }
        Ok(is_timeout || entry.kind == HistoryEntryKind::Info)
    }
}

impl EtcdDialect {
    /// Checks that a completion repeats the arguments of its call.
    fn check_matches_call(&self, entry: &HistoryEntry, call: &Operation) -> Result<(), String> {
        let fields = self.input(entry)?;
        if fields.iter().all(|(name, value)| call.argument(name) == Some(value)) {
            return Ok(());
        }
        let (process, input) = (&entry.process, &call.input);
        Err(format!("{process} called {input}, but this is the response to another call: {}", entry.value))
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
        let history = read(&format!("\n{text}")).unwrap().history;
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
        let table: [(&[&str], &str); 13] = [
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
                &["0 :invoke :cas [1 2]", "0 :fail :cas :timed"],
                "line 2: the value of a `cas` must be [from to], not \"timed\"",
            ),
            (&["0 :invoke :cas 3"], "line 1: the value of a `cas` must be [from to], not 3"),
            (&["0 :invoke :read 3"], "line 1: the value of a `read` call must be nil, not 3"),
            (&["0 :invoke :read"], "line 1: a line must have a process, a type"),
            (&["0 :begin :read nil"], "line 1: `begin` is not a type"),
            (&["-3 :invoke :read nil"], "line 1: -3 is not a process"),
            (
                &["0 :invoke :write 99999999999999999999"],
                "line 1: the number 99999999999999999999 does not fit",
            ),
            (&["0 :invoke :write [3"], "line 1: the bracket that opens here has no closing `]`"),
        ];
        for (lines, expected) in table {
            let error = read(&log(lines)).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{lines:?}: {error}");
        }
        assert!(read("hello").unwrap_err().to_string().starts_with("line 1: a line must start with"));
    }
}
