//! Parses the `history.edn` of Jepsen and Maelstrom: one map per operation, line by line or in one vector.
//! Locations are lines if no two operations share a line, and the operations' indices otherwise.

use super::builder::build;
use super::functions::JepsenDialect;
use super::normalize::{RawEntry, by_line, normalize, with_calls};
use super::{FormatError, FunctionRenames, content_lines, edn};
use crate::evidence::Evidence;

/// Parses a history.
///
/// # Errors
/// Reports the first line that is invalid or inconsistent with earlier lines.
pub fn read(text: &str, functions: FunctionRenames<'_>) -> Result<Evidence, FormatError> {
    let is_table_header = |line: &str| line.starts_with('|') && line.contains(":type");
    if let Some((line, _)) = content_lines(text).find(|(_, line)| is_table_header(line)) {
        let message = "a table doesn't show the types of its values; print the history with `prn`".to_owned();
        return Err(FormatError { line, message });
    }
    read_entries(by_line(edn::parse_forms(text)?), functions)
}

/// Builds a history from Jepsen's operation maps.
pub fn read_entries(entries: Vec<RawEntry>, functions: FunctionRenames<'_>) -> Result<Evidence, FormatError> {
    let entries = with_calls(normalize(entries));
    let dialect = JepsenDialect::detect(&entries, functions);
    build(entries, &dialect)
}

#[cfg(test)]
mod tests {
    use super::read;
    use crate::history::{Completion, Operation};
    use crate::verdict::Location;

    fn summarize(process: &str, operation: &Operation) -> String {
        let Operation { input, called, returned, .. } = operation;
        let end = returned.map_or(String::new(), |location| location.0.to_string());
        let completion = match &operation.completion {
            Completion::Ok(value) => format!("ok {value}"),
            Completion::Fail { error } => format!("fails {error}"),
            Completion::Info => "open".to_owned(),
        };
        format!("{process} {input} {completion} {}-{end}", called.0)
    }

    fn summarize_all(text: &str) -> Vec<String> {
        let history = read(text, &[]).unwrap().history;
        history.operations.iter().map(|operation| summarize(history.process(operation), operation)).collect()
    }

    fn summarize_call(function: &str, request: &str, response: &str) -> String {
        let call = format!("{{:process 0 :type :invoke :f {function} :value {request}}}");
        let mut summaries =
            summarize_all(&format!("{call}\n{{:process 0 :type :ok :f {function} :value {response}}}"));
        assert_eq!(summaries.len(), 1);
        summaries.remove(0)
    }

    /// Each case has a function, the values of its call and its completion, and the expected operation.
    const FIELD_CASES: &[(&str, &str, &str, &str)] = &[
        (":read", "nil", "3", r#"{"type": "read"} ok {"value": 3}"#),
        (":read", "nil", "[1 2]", r#"{"type": "read"} ok {"value": [1, 2], "messages": [1, 2]}"#),
        (":read", "nil", "#{1}", r#"{"type": "read"} ok {"value": [1], "messages": [1]}"#),
        (":read", "[7 nil]", "[7 3]", r#"{"type": "read", "key": 7} ok {"value": 3}"#),
        (":write", "3", "3", r#"{"type": "write", "value": 3} ok null"#),
        (":write", "[7 3]", "[7 3]", r#"{"type": "write", "key": 7, "value": 3} ok null"#),
        (":cas", "[1 2]", "[1 2]", r#"{"type": "cas", "from": 1, "to": 2} ok null"#),
        (":cas", "[7 [1 2]]", "[7 [1 2]]", r#"{"type": "cas", "key": 7, "from": 1, "to": 2} ok null"#),
        (":add", "5", "5", r#"{"type": "add", "element": 5, "delta": 5} ok null"#),
        (":broadcast", "5", "5", r#"{"type": "broadcast", "message": 5} ok null"#),
        (":enqueue", "5", "5", r#"{"type": "enqueue", "value": 5} ok null"#),
        (":dequeue", "nil", "5", r#"{"type": "dequeue"} ok {"value": 5}"#),
        (":echo", "\"a\"", "{:echo \"a\"}", r#"{"type": "echo", "echo": "a"} ok {"echo": "a"}"#),
        (":generate", "nil", "\"n1-1\"", r#"{"type": "generate"} ok {"id": "n1-1"}"#),
        (
            ":txn",
            "[[:append 1 2] [:r 1]]",
            "[[:append 1 2] [:r 1 [2]]]",
            r#"{"type": "txn", "txn": [["append", 1, 2], ["r", 1, null]]} ok {"txn": [["append", 1, 2], ["r", 1, [2]]]}"#,
        ),
        (
            ":send",
            "[[:send 8 5]]",
            "[[:send 8 [0 5]]]",
            r#"{"type": "send", "key": "8", "msg": 5} ok {"offset": 0}"#,
        ),
        (":poll", "[[:poll]]", "[[:poll {8 [[0 5]]}]]", r#"{"type": "poll"} ok {"msgs": {"8": [[0, 5]]}}"#),
        (":assign", "[1 2]", "[1 2]", r#"{"type": "assign", "keys": [1, 2]} ok null"#),
    ];

    #[test]
    fn a_value_becomes_the_fields_of_its_function() {
        for (function, request, response, expected) in FIELD_CASES {
            assert_eq!(summarize_call(function, request, response), format!("c0 {expected} 1-2"));
        }
    }

    #[test]
    fn invocations_and_completions_are_paired_by_process() {
        let text = "[{:index 0 :time 1500 :process 0 :type :invoke :f :read :value nil}
                     {:index 1 :time 2000 :process :nemesis :type :info :f :kill :value nil}
                     {:index 2 :time 2000 :process 1 :type :invoke :f :write :value 3}
                     {:index 3 :time 9000 :process 1 :type :info :f :write :value 3 :error :net-timeout}
                     {:index 4 :time 9000 :process 0 :type :fail :f :read :value nil :error [:no-leader \"x\"]}
                     #jepsen.history.Op{:index 5 :time 9000 :process 1 :type :invoke :f :read :final? true}]";
        assert_eq!(
            summarize_all(text),
            [
                r#"c0 {"type": "read"} fails ["no-leader", "x"] 1-5"#,
                r#"c1 {"type": "write", "value": 3} open 3-"#,
                r#"c1/2 {"type": "read"} open 6-"#,
            ]
        );
        let history = read(text, &[]).unwrap().history;
        let [first, write, last] = history.operations.as_slice() else { panic!("three operations") };
        assert_eq!((first.called_at.0, first.returned_at.unwrap().0), (1, 9));
        assert_eq!((write.returned_at.unwrap().0, write.is_final, last.is_final), (9, false, true));
    }

    #[test]
    fn operations_that_share_a_line_use_their_index_as_location() {
        let text = "[{:index 4 :process 0 :type :invoke :f :read} {:index 7 :process 0 :type :ok :f :read}]";
        let history = read(text, &[]).unwrap().history;
        assert_eq!(
            (history.operations[0].called, history.operations[0].returned),
            (Location(4), Some(Location(7)))
        );
        let text = text.replace(":index 4", "").replace(":index 7", "");
        let history = read(&text, &[]).unwrap().history;
        assert_eq!(
            (history.operations[0].called, history.operations[0].returned),
            (Location(0), Some(Location(1)))
        );
    }

    const CALL: &str = "{:process 0 :type :invoke :f :read :value nil :time 5 :index 3}\n";
    const KEYED_CALL: &str = "{:process 0 :type :invoke :f :read :value [1 nil]}\n";

    /// Each case has the preceding text, an invalid line and the start of the error.
    const ERROR_CASES: &[(&str, &str, &str)] = &[
        (CALL, "{:process 1 :type :ok :f :read}", "line 2: c1 has no open call of `read`"),
        (CALL, "{:process 0 :type :invoke :f :write}", "line 2: c0 calls `write` before its `read` returned"),
        (
            CALL,
            "{:process 0 :type :ok :f :cas}",
            "line 2: c0 called `read`, but this is the response to a `cas`",
        ),
        (CALL, "{:process 0 :type :yes :f :read}", "line 2: `yes` is not a type of operation"),
        (CALL, "{:process -1 :type :ok :f :read}", "line 2: -1 is not a process"),
        (CALL, "{:type :ok :f :read}", "line 2: this operation has no `process`"),
        (CALL, "{:process 0 :f :read}", "line 2: this operation has no `type`"),
        (CALL, "{:process 0 :type :ok}", "line 2: this operation has no `f`"),
        (CALL, "{:process 0 :type :ok :f 3}", "line 2: `f` must be a word, not 3"),
        (CALL, "7", "line 2: an operation must be a map, not 7"),
        (
            "",
            "{:process 0 :type :invoke :f :cas :value 3}",
            "line 1: the value of a `cas` must be [from to], not 3",
        ),
        (
            KEYED_CALL,
            "{:process 0 :type :ok :f :read :value [2 3]}",
            "line 2: the call reads key 1, but its response is about key 2",
        ),
        (
            KEYED_CALL,
            "{:process 0 :type :ok :f :read :value 3}",
            "line 2: the value of this `read` must be a key and a value",
        ),
    ];

    #[test]
    fn errors_name_their_line() {
        for (before, line, expected) in ERROR_CASES {
            let error = read(&format!("{before}{line}"), &[]).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{line}: {error}");
        }
    }
}
