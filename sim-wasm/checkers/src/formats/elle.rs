//! Parses the JSON histories of Elle's tests.
//!
//! A file contains operations (`process`, `type`, `f`, `value`, `index`), either one per line or in one
//! array. Alternatively, it contains one case per line (`test`, `options`, `history`, `expected`). An
//! operation without `f` is a transaction. If a history has no invocations, each operation is instantaneous.
//!
//! Locations are lines if no two operations share a line, else the operations' indices, else their positions
//! from 0.

use super::functions::pad_reads;
use super::{FormatError, HistoryCase, jepsen, line_number, locations};
use crate::evidence::Evidence;
use crate::verdict::Location;
use std::collections::BTreeMap;
use trace::Value;

/// Parses all cases of a file.
///
/// # Errors
/// Reports the first line that is invalid or inconsistent with earlier lines.
pub fn read(text: &str) -> Result<Vec<HistoryCase>, FormatError> {
    let mut values = Vec::new();
    for (line, json) in split_items(text)? {
        let value = Value::from_json(json)
            .map_err(|error| FormatError { line, message: format!("this is not valid JSON: {error}") })?;
        values.push((line, value));
    }
    match values.first() {
        None => Err(FormatError { line: 1, message: "the file contains no history".to_owned() }),
        Some((_, first)) if first.get("history").is_some() => {
            values.into_iter().map(|(line, value)| parse_case(line, value)).collect()
        }
        Some(_) => {
            let locations = locations(&values);
            let (values, locations) = normalize(values, locations);
            let evidence =
                Evidence { history: jepsen::build_history(values, &locations)?, ..Evidence::default() };
            Ok(vec![HistoryCase::unnamed(evidence)])
        }
    }
}

/// Splits a file into unparsed JSON values with their lines: the items of a top-level array, or else the
/// lines.
fn split_items(text: &str) -> Result<Vec<(u32, &str)>, FormatError> {
    if !text.trim_start().starts_with('[') {
        let lines = text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty());
        return Ok(lines.map(|(index, line)| (line_number(index + 1), line)).collect());
    }
    let mut splitter = ArraySplitter {
        items: Vec::new(),
        item_start: None,
        depth: 0,
        line: 1,
        is_quoted: false,
        is_escaped: false,
    };
    for (position, byte) in text.bytes().enumerate() {
        if splitter.feed(text, position, byte) {
            let rest = text.get(position + 1..).unwrap_or_default();
            let blank = rest.len() - rest.trim_start().len();
            let line = splitter.line + line_number(rest[..blank].matches('\n').count());
            let message = "there is more text after the end of the history".to_owned();
            return if rest.len() == blank { Ok(splitter.items) } else { Err(FormatError { line, message }) };
        }
    }
    Err(FormatError { line: 1, message: "the array that starts the file has no closing `]`".to_owned() })
}

/// Splits a JSON array into its items. All delimiters are ASCII, so it can work on bytes.
struct ArraySplitter<'a> {
    items: Vec<(u32, &'a str)>,
    /// The line and byte offset at which the current item starts.
    item_start: Option<(u32, usize)>,
    depth: u32,
    line: u32,
    is_quoted: bool,
    is_escaped: bool,
}

impl<'a> ArraySplitter<'a> {
    /// Consumes a byte and returns whether it closed the array.
    fn feed(&mut self, text: &'a str, position: usize, byte: u8) -> bool {
        let was_inside = self.depth > 0;
        match byte {
            _ if self.is_escaped => self.is_escaped = false,
            b'\\' if self.is_quoted => self.is_escaped = true,
            b'"' => self.is_quoted = !self.is_quoted,
            _ if self.is_quoted => {}
            b'[' | b'{' => self.depth = self.depth.saturating_add(1),
            b']' | b'}' => self.depth = self.depth.saturating_sub(1),
            _ => {}
        }
        let is_item = !byte.is_ascii_whitespace() && was_inside;
        let is_separator = !self.is_quoted && (self.depth == 0 || self.depth == 1 && byte == b',');
        if is_item && is_separator {
            if let Some((line, from)) = self.item_start.take() {
                self.items.push((line, text.get(from..position).unwrap_or_default()));
            }
        } else if is_item {
            self.item_start = self.item_start.or(Some((self.line, position)));
        }
        self.line += u32::from(byte == b'\n');
        was_inside && self.depth == 0
    }
}

fn parse_case(line: u32, json: Value) -> Result<HistoryCase, FormatError> {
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
    let operations: Vec<(u32, Value)> = operations.into_iter().map(|operation| (line, operation)).collect();
    let original_locations = if operations.len() == 1 { vec![Location(0)] } else { locations(&operations) };
    let (operations, locations) =
        normalize(split_overlapping_calls(operations).map_err(error)?, original_locations);
    let history = jepsen::build_history(operations, &locations)?;
    let name = json.get("test").and_then(Value::as_text).unwrap_or_default().to_owned();
    let evidence = Evidence { history, ..Evidence::default() };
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

/// Adds the default function `txn`. If the history has no invocations, adds one before each completion, at
/// the same location.
fn normalize(operations: Vec<(u32, Value)>, locations: Vec<Location>) -> (Vec<(u32, Value)>, Vec<Location>) {
    let is_call = |operation: &Value| operation.get("type").and_then(Value::as_text) == Some("invoke");
    let has_invocations = operations.iter().any(|(_, operation)| is_call(operation));
    let mut normalized = Vec::new();
    for ((line, operation), location) in operations.into_iter().zip(locations) {
        let Value::Map(mut fields) = operation else {
            normalized.push(((line, operation), location));
            continue;
        };
        if fields.iter().all(|(name, _)| name != "f") {
            fields.push(("f".to_owned(), Value::text("txn")));
        }
        if !has_invocations {
            normalized.push(((line, invocation_for(&fields)), location));
            fields.retain(|(name, _)| name != "index");
        }
        normalized.push(((line, Value::Map(fields)), location));
    }
    normalized.into_iter().unzip()
}

/// Reconstructs the invocation of an operation from the fields of its completion.
fn invocation_for(fields: &[(String, Value)]) -> Value {
    let field = |(name, value): &(String, Value)| match name.as_str() {
        "type" => (name.clone(), Value::text("invoke")),
        "value" => (name.clone(), without_read_results(value)),
        _ => (name.clone(), value.clone()),
    };
    Value::Map(fields.iter().map(field).collect())
}

fn without_read_results(value: &Value) -> Value {
    let Value::List(micro_ops) = pad_reads(value) else { return value.clone() };
    let clear_result = |micro_op: Value| match micro_op {
        Value::List(mut parts) if parts.len() == 3 && parts[0].as_text() == Some("r") => {
            parts[2] = Value::Null;
            Value::List(parts)
        }
        other => other,
    };
    Value::List(micro_ops.into_iter().map(clear_result).collect())
}

/// The pending calls of each process: the extra client's name (empty for the process itself) and the request.
type CallsByProcess = BTreeMap<String, Vec<(String, Value)>>;

/// Assigns overlapping calls of one process to separate clients, because handwritten cases may contain such
/// calls. A completion belongs to the pending call with the same request.
fn split_overlapping_calls(operations: Vec<(u32, Value)>) -> Result<Vec<(u32, Value)>, String> {
    let mut open = CallsByProcess::new();
    let mut renamed = Vec::new();
    for (index, (line, operation)) in operations.into_iter().enumerate() {
        let process = operation.get("process").map(Value::to_json).unwrap_or_default();
        let request = without_read_results(operation.get("value").unwrap_or(&Value::Null));
        let calls = open.entry(process).or_default();
        let name = if operation.get("type").and_then(Value::as_text) == Some("invoke") {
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
        renamed.push((line, with_process(operation, name)));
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

fn with_process(operation: Value, name: Option<String>) -> Value {
    let Some(name) = name else { return operation };
    let Value::Map(mut fields) = operation else { return operation };
    for (field, value) in &mut fields {
        if field == "process" {
            *value = Value::text(name.as_str());
        }
    }
    Value::Map(fields)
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
        let cases = read(text).unwrap();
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
                r#"c0 {"txn": [["append", "x", 1], ["r", "x", null]]} {"txn": [["append", "x", 1], ["r", "x", [1]]]} 3-3"#,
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
        assert_eq!(summarize(&read(&format!("{call}\n\n{end}")).unwrap()[0]), txn("1-3"));
        assert_eq!(summarize(&read(&format!("[\n{call},\n\n{end}\n]\n")).unwrap()[0]), txn("2-4"));
        assert_eq!(summarize(&read(&format!("[{call}, {end}]")).unwrap()[0]), txn("0-1"));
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
            summarize(&read(&text).unwrap()[0]),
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
            (format!("{call}\n{}", call.replace("5}", "4}")), "line 2: time goes back from 5 ns to 4 ns"),
            (format!("{call}\n{}", &call[..30]), "line 2: this is not valid JSON"),
            (format!("[{call},\n{call}"), "line 1: the array that starts the file has no closing `]`"),
            (format!("[{call}]\n\n3"), "line 3: there is more text after the end of the history"),
            (format!("{call}\n3"), "line 2: an operation must be a map, not 3"),
            (call.replace("[[\"r\", 1]]", &deep), "line 1: this is not valid JSON"),
            (call.replace('5', "99999999999999999999"), "line 1: this is not valid JSON: the number"),
            (format!("{{\"history\": []}}\n{call}"), "line 2: a case needs a `history`"),
            ("{\"history\": 3}".to_owned(), "line 1: a case needs a `history`"),
            ("{\"history\": [], \"options\": 3}".to_owned(), "line 1: `options` must be a map, not 3"),
            (both, "line 1: operation 2 could be the response to several calls"),
        ];
        for (text, expected) in table {
            let error = read(&text).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{}: {error}", &text[..text.len().min(200)]);
        }
    }
}
