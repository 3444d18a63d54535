//! Parses the JSON histories of Elle's tests.
//!
//! A file contains operations (`process`, `type`, `f`, `value`, `index`), either one per line or in one
//! array. Alternatively, it contains one case per line (`test`, `options`, `history`, `expected`). An
//! operation without `f` is a transaction. If a history has no invocations, each operation is instantaneous.
//!
//! Locations are lines if no two operations share a line, else the operations' indices, else their positions
//! from 0.

use super::fields::{is_call, is_nemesis, set_field, value_of};
use super::functions::without_read_results;
use super::normalize::{ValueAtLine, by_index, by_line};
use super::{FormatError, FunctionRenames, HistoryCase, jepsen, json};
use std::collections::BTreeMap;
use trace::Value;

/// Parses all cases of a file.
///
/// # Errors
/// Reports the first line that is invalid or inconsistent with earlier lines.
pub fn read(text: &str, functions: FunctionRenames<'_>) -> Result<Vec<HistoryCase>, FormatError> {
    let values = json::parse_values(text)?;
    match values.first() {
        None => Err(FormatError { line: 1, message: "the file contains no history".to_owned() }),
        Some(first) if first.value.get("history").is_some() => {
            values.into_iter().map(|case| parse_case(case.line, case.value, functions)).collect()
        }
        Some(_) => Ok(vec![HistoryCase::unnamed(jepsen::read_entries(by_line(values), functions)?)]),
    }
}

fn parse_case(line: u32, json: Value, functions: FunctionRenames<'_>) -> Result<HistoryCase, FormatError> {
    let error = |message: String| FormatError { line, message };
    let field = |name: &str| json.get(name).cloned();
    let Some(Value::List(operations)) = field("history") else {
        return Err(error("a case needs a `history`, which is a list of operations".to_owned()));
    };
    let options = match field("options") {
        None | Some(Value::Null) => Vec::new(),
        Some(Value::Map(options)) => {
            options.into_iter().filter_map(|(name, value)| translate_option(&name, value)).collect()
        }
        Some(other) => return Err(error(format!("`options` must be a map, not {other}"))),
    };
    // All operations of a case share one line, so their indices serve as locations.
    let operations = operations.into_iter().filter(|operation| !is_nemesis(operation));
    let operations = split_overlapping_calls(operations.map(|value| ValueAtLine { line, value }).collect());
    let evidence = jepsen::read_entries(by_index(operations.map_err(error)?), functions)?;
    let name = json.get("test").and_then(Value::as_text).unwrap_or_default().replace(char::is_control, " ");
    Ok(HistoryCase { name, line, options, evidence, expected: field("expected") })
}

/// Translates an Elle option to a Netsplit setting. Returns `None` if the default applies.
fn translate_option(name: &str, value: Value) -> Option<(String, Value)> {
    match (name, value) {
        // Elle uses the strictest model by default, so an explicit null means that no model is checked.
        ("consistency-models", Value::Null) => Some(("models".to_owned(), Value::List(Vec::new()))),
        (_, Value::Null) => None,
        ("consistency-models", models) => Some(("models".to_owned(), models)),
        (name, value) => Some((name.trim_end_matches('?').replace('-', "_"), value)),
    }
}

/// The pending calls of each process: the extra client's name (empty for the process itself) and the request.
type CallsByProcess = BTreeMap<String, Vec<(String, Value)>>;

/// Assigns overlapping calls of one process to separate clients, because handwritten cases may contain such
/// calls. A completion belongs to the pending call with the same request.
fn split_overlapping_calls(operations: Vec<ValueAtLine>) -> Result<Vec<ValueAtLine>, String> {
    let mut open = CallsByProcess::new();
    let mut renamed = Vec::new();
    for (index, ValueAtLine { line, value: mut operation }) in operations.into_iter().enumerate() {
        let process = operation.get("process").map(Value::to_json).unwrap_or_default();
        let request = without_read_results(value_of(&operation));
        let calls = open.entry(process).or_default();
        let name = if is_call(&operation) {
            let name = extra_client_name(calls, &operation);
            calls.push((name.clone().unwrap_or_default(), request));
            name
        } else {
            let matching = calls.iter().position(|(_, pending)| *pending == request);
            match matching.or((calls.len() == 1).then_some(0)) {
                Some(position) => Some(calls.remove(position).0).filter(|name| !name.is_empty()),
                None if calls.is_empty() => None,
                None => return Err(format!("operation {index} could be the response to several calls")),
            }
        };
        if let Some(name) = name {
            set_field(&mut operation, "process", Value::Text(name));
        }
        renamed.push(ValueAtLine { line, value: operation });
    }
    Ok(renamed)
}

/// Returns an unused client name if the operation's process already has a pending call.
fn extra_client_name(calls: &[(String, Value)], operation: &Value) -> Option<String> {
    let base = super::builder::process_name(operation.get("process")?).ok()?;
    let is_free = |name: &str| calls.iter().all(|(known, _)| known != name);
    if is_free("") {
        return None;
    }
    (2..).map(|number| format!("{base}+{number}")).find(|name| is_free(name))
}

#[cfg(test)]
mod tests {
    use super::{HistoryCase, read};
    use crate::history::Operation;

    fn summarize(case: &HistoryCase) -> Vec<String> {
        let history = &case.evidence.history;
        let summary = |operation: &Operation| {
            let end = operation.returned.map_or(String::new(), |location| location.0.to_string());
            let response = match operation.output() {
                Some(output) => output.to_json(),
                None if operation.is_failed() => "failed".to_owned(),
                None => "open".to_owned(),
            };
            let request = operation.input.to_json().replace("\"type\": \"txn\", ", "");
            format!("{} {request} {response} {}-{end}", history.process(operation), operation.called.0)
        };
        history.operations.iter().map(summary).collect()
    }

    #[test]
    fn each_line_is_a_case_with_options_and_an_expected_result() {
        let text = r#"{"test": "a", "options": {"consistency-models": null, "anomalies": ["G0"]}, "history": [{"process": 0, "type": "ok", "f": "txn", "value": [["append", "x", 1], ["r", "x", [1]]], "index": 3}, {"process": 1, "type": "fail", "value": [["append", "x", 2]]}, {"process": 1, "type": "info", "value": [["append", "x", 3]]}], "expected": {"valid?": true}}

            {"test": "b", "options": {"sequential-keys?": true, "consistency-models": ["serializable"], "transaction-order": {"0": 1}, "wfr-keys?": null}, "history": []}"#;
        let cases = read(text, &[]).unwrap();
        let [a, b] = cases.as_slice() else { panic!("two cases") };
        let options = |case: &HistoryCase| {
            case.options
                .iter()
                .map(|(name, value)| format!("{name}={value}"))
                .collect::<Vec<String>>()
                .join(" ")
        };
        assert_eq!((a.name.as_str(), a.line, options(a).as_str()), ("a", 1, r#"models=[] anomalies=["G0"]"#));
        assert_eq!(a.expected.as_ref().unwrap().to_json(), r#"{"valid?": true}"#);
        assert_eq!(
            summarize(a),
            [
                r#"c0 {"txn": [["append", "x", 1], ["r", "x", null]]} {"txn": [["append", "x", 1], ["r", "x", [1]]]} 0-0"#,
                r#"c1 {"txn": [["append", "x", 2]]} failed 1-1"#,
                r#"c1 {"txn": [["append", "x", 3]]} open 2-"#,
            ]
        );
        let expected = r#"sequential_keys=true models=["serializable"] transaction_order={"0": 1}"#;
        assert_eq!((b.line, options(b).as_str(), b.expected.is_none()), (3, expected, true));
    }

    #[test]
    fn operations_may_be_lines_or_one_array() {
        let call = r#"{"process": 0, "type": "invoke", "value": [["r", 1]]}"#;
        let end = r#"{"process": 0, "type": "ok", "value": [["r", 1, "],\\\"["]]}"#;
        let txn = |locations: &str| {
            vec![format!(r#"c0 {{"txn": [["r", 1, null]]}} {{"txn": [["r", 1, "],\\\"["]]}} {locations}"#)]
        };
        assert_eq!(summarize(&read(&format!("{call}\n\n{end}"), &[]).unwrap()[0]), txn("1-3"));
        assert_eq!(summarize(&read(&format!("[\n{call},\n\n{end}\n]\n"), &[]).unwrap()[0]), txn("2-4"));
        assert_eq!(summarize(&read(&format!("[{call}, {end}]"), &[]).unwrap()[0]), txn("0-1"));
    }

    #[test]
    fn calls_of_one_process_that_overlap_in_a_case_are_two_clients() {
        let case = |history: &str| format!(r#"{{"test": "a", "history": [{history}]}}"#);
        let entry =
            |kind: &str, value: &str| format!(r#"{{"process": 0, "type": "{kind}", "value": [{value}]}}"#);
        let text = case(
            &[
                entry("invoke", r#"["r", "x", null]"#),
                entry("invoke", r#"["w", "x", 1]"#),
                entry("ok", r#"["w", "x", 1]"#),
                entry("ok", r#"["r", "x", 1]"#),
            ]
            .join(", "),
        );
        assert_eq!(
            summarize(&read(&text, &[]).unwrap()[0]),
            [
                r#"c0 {"txn": [["r", "x", null]]} {"txn": [["r", "x", 1]]} 0-3"#,
                r#"c0+2 {"txn": [["w", "x", 1]]} {"txn": [["w", "x", 1]]} 1-2"#,
            ]
        );
    }

    #[test]
    fn errors_name_their_line() {
        let call = r#"{"process": 0, "type": "invoke", "value": [["r", 1]], "time": 5}"#;
        let both = format!(r#"{{"history": [{call}, {call}, {{"process": 0, "type": "ok", "value": 3}}]}}"#)
            .replace(", \"time\": 5", "");
        let deep = format!("{}{}", "[".repeat(5_000), "]".repeat(5_000));
        let table = [
            (String::new(), "line 1: the file contains no history"),
            ("[]".to_owned(), "line 1: the file contains no history"),
            (format!("{call}\n{call}"), "line 2: c0 calls `txn` before its `txn` returned"),
            (format!("{call}\n{{\"process\": 1, \"type\": \"ok\"}}"), "line 2: c1 has no open call of `txn`"),
            (format!("{call}\n{}", &call[..30]), "line 2: this is not valid JSON"),
            (format!("[{call},\n{call}"), "line 1: the array that starts the file has no closing `]`"),
            (format!("[{call}]\n\n3"), "line 3: there is more text after the end of the history"),
            (format!("{call}\n3"), "line 2: an operation must be a map, not 3"),
            (call.replace("[[\"r\", 1]]", &deep), "line 1: this is not valid JSON"),
            (
                call.replace('1', "99999999999999999999"),
                "line 1: this is not valid JSON: in `value`, the number",
            ),
            (format!("{{\"history\": []}}\n{call}"), "line 2: a case needs a `history`"),
            ("{\"history\": 3}".to_owned(), "line 1: a case needs a `history`"),
            ("{\"history\": [], \"options\": 3}".to_owned(), "line 1: `options` must be a map, not 3"),
            (both, "line 1: operation 2 could be the response to several calls"),
        ];
        for (text, expected) in table {
            let error = read(&text, &[]).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{}: {error}", &text[..text.len().min(200)]);
        }
    }
}
