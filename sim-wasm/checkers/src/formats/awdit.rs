//! Parses transaction histories in the format of AWDIT's published examples (Møldrup and Pavlogiannis, PLDI
//! 2025). `w K V` writes V to key K, and `r K V` reads it. `-----` separates transactions, and `=====`
//! separates sessions.
//!
//! Sessions are named `s1`, `s2` and so on, and locations are lines. The file has no times, so only the order
//! within a session is known. There is no initial state: every value that is read must be written in the
//! file.

use super::FormatError;
use crate::evidence::Evidence;
use crate::history::{Completion, History, Operation};
use crate::verdict::Location;
use trace::{Time, Value};

/// Parses a file into one `txn` operation per non-empty transaction.
///
/// # Errors
/// Reports the first line that is neither a read, a write nor a divider.
pub fn read(text: &str) -> Result<Evidence, FormatError> {
    let mut parser = AwditParser { sessions: 1, ..AwditParser::default() };
    for (index, line) in text.lines().enumerate() {
        parser.line = u32::try_from(index + 1).unwrap_or(u32::MAX);
        parser.parse_line(line.trim()).map_err(|message| FormatError { line: parser.line, message })?;
    }
    parser.end_transaction();
    Ok(Evidence { history: parser.history, ..Evidence::default() })
}

#[derive(Default)]
struct AwditParser {
    line: u32,
    /// The number of sessions so far, including the current one.
    sessions: u32,
    /// The first and last line of the current transaction, or `None` while it is empty.
    span: Option<(Location, Location)>,
    request: Vec<Value>,
    response: Vec<Value>,
    history: History,
}

impl AwditParser {
    fn parse_line(&mut self, line: &str) -> Result<(), String> {
        if line.is_empty() {
            return Ok(());
        }
        if is_divider(line, '-') {
            self.end_transaction();
            return Ok(());
        }
        if is_divider(line, '=') {
            self.end_transaction();
            self.sessions += 1;
            return Ok(());
        }
        self.parse_micro_op(line)
    }

    fn parse_micro_op(&mut self, line: &str) -> Result<(), String> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [function, key, value] = words.as_slice() else {
            return Err(format!(
                "`{line}` is not a step; a line must be `r key value`, `w key value`, `-----` or `=====`"
            ));
        };
        let (key, value) = (parse_int(key)?, parse_int(value)?);
        let request_value = match *function {
            "r" => Value::Null,
            "w" => value.clone(),
            _ => return Err(format!("`{function}` is not a step; use r or w")),
        };
        let micro_op = |value| Value::List(vec![Value::text(*function), key.clone(), value]);
        self.request.push(micro_op(request_value));
        self.response.push(micro_op(value));
        let location = Location(self.line);
        self.span = Some((self.span.map_or(location, |(first, _)| first), location));
        Ok(())
    }

    fn end_transaction(&mut self) {
        let Some((called, returned)) = self.span.take() else { return };
        let process = self.history.intern_process(&format!("s{}", self.sessions));
        let body = |micro_ops| Value::map([("txn", Value::List(micro_ops))]);
        self.history.operations.push(Operation {
            node: None,
            process,
            function: "txn".to_owned(),
            input: body(std::mem::take(&mut self.request)),
            completion: Completion::Ok(body(std::mem::take(&mut self.response))),
            called,
            returned: Some(returned),
            called_at: Time::ZERO,
            returned_at: None,
            is_final: false,
        });
    }
}

fn is_divider(line: &str, symbol: char) -> bool {
    line.len() >= 3 && line.chars().all(|found| found == symbol)
}

fn parse_int(word: &str) -> Result<Value, String> {
    let number = word.parse::<i64>();
    number.map(Value::Int).map_err(|_| format!("`{word}` is not a whole number of at most 64 bits"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sessions_of_transactions_are_read_with_their_lines() {
        let history = read("w 0 1\nw 1 1\n-----\n\nr 0 1\n=====\nr 1 1").unwrap().history;
        let spans: Vec<_> = history
            .operations
            .iter()
            .map(|operation| (history.process(operation), operation.called.0, operation.returned.unwrap().0))
            .collect();
        assert_eq!(spans, [("s1", 1, 2), ("s1", 5, 5), ("s2", 7, 7)]);
        assert!(!history.is_timed);
        let read = &history.operations[2];
        assert_eq!(read.input.to_json(), r#"{"txn": [["r", 1, null]]}"#);
        assert_eq!(read.output().unwrap().to_json(), r#"{"txn": [["r", 1, 1]]}"#);
    }

    #[test]
    fn empty_sessions_and_transactions_are_skipped() {
        let history = read("=====\n-----\nr 0 1\n-----\n").unwrap().history;
        assert_eq!((history.operations.len(), history.processes.as_slice()), (1, &["s2".to_owned()][..]));
        assert!(read("").unwrap().history.operations.is_empty());
    }

    #[test]
    fn errors_name_their_line() {
        let table = [
            (
                "w 0",
                "line 1: `w 0` is not a step; a line must be `r key value`, `w key value`, `-----` or `=====`",
            ),
            ("w 0 1 2", "line 1: `w 0 1 2` is not a step"),
            ("r 0 1\n--", "line 2: `--` is not a step"),
            ("--==--", "line 1: `--==--` is not a step"),
            ("a 0 1", "line 1: `a` is not a step; use r or w"),
            ("r x 1", "line 1: `x` is not a whole number of at most 64 bits"),
            ("r 0 null", "line 1: `null` is not a whole number"),
            ("r 0 1.5", "line 1: `1.5` is not a whole number"),
            ("w 9999999999999999999 1", "line 1: `9999999999999999999` is not a whole number"),
        ];
        for (text, expected) in table {
            let error = read(text).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{text}: {error}");
        }
    }
}
