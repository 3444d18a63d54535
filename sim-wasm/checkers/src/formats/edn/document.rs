//! Finds the operations in a file: one after the other, in one vector, or in code such as `(def h [...])`.
//!
//! Architecture Invariant: no code runs. Code that could change the operations is an error, never skipped.

use super::{EdnParser, EdnResult, local_name};
use crate::formats::normalize::ValueAtLine;

/// These functions and macros name, index or print a history, and leave its operations as they are.
const WRAPPERS: [&str; 15] = [
    "def", "defonce", "history", "index", "quote", "vec", "seq", "doall", "pprint", "prn", "pr", "println",
    "print", "list", "vector",
];

/// Parses all operations of a file.
pub fn parse_forms(text: &str) -> EdnResult<Vec<ValueAtLine>> {
    let mut parser = EdnParser::new(text);
    let mut forms = Vec::new();
    let mut is_complete = false;
    // Skipped code is an error only if the file has no history besides it.
    let mut skipped_code = None;
    loop {
        parser.skip_ignored(0)?;
        let start = parser;
        if parser.peek().is_none() {
            return match skipped_code {
                Some(error) if forms.is_empty() && !is_complete => Err(error),
                _ => Ok(forms),
            };
        } else if parser.skip_repl_result() {
            continue;
        } else if let Some(function) = parser.called_function().filter(|_| !start.has_operation()) {
            parser.skip_form().ok_or_else(|| EdnParser::unclosed(')', start.line))?;
            skipped_code = skipped_code.or_else(|| Some(start.code_error(function)));
        } else if is_complete {
            return Err(parser.error("there is more text after the end of the history"));
        } else if forms.is_empty() && matches!(parser.peek(), Some('[' | '(')) {
            parser.parse_history(0, &mut forms)?;
            is_complete = true;
        } else {
            forms.push(ValueAtLine { line: start.line, value: parser.parse_operation(0)? });
        }
    }
}

impl EdnParser<'_> {
    /// Skips the `nil` or `#'user/h` that a REPL prints after `pprint` or `def`.
    fn skip_repl_result(&mut self) -> bool {
        let mut after = *self;
        let token = after.next_token();
        let is_result = token == "nil" || token.starts_with("#'");
        if is_result {
            *self = after;
        }
        is_result
    }

    /// Returns whether the next form contains a map with a `type`.
    fn has_operation(mut self) -> bool {
        let text = self.rest;
        let form = self.skip_form().map_or(text, |()| &text[..text.len() - self.rest.len()]);
        form.split_once('{').is_some_and(|(_, fields)| fields.contains(":type") || fields.contains("/type"))
    }

    /// Parses a sequence of operations, or a wrapper around one.
    fn parse_history(&mut self, depth: usize, forms: &mut Vec<ValueAtLine>) -> EdnResult<()> {
        self.check_depth(depth)?;
        let start = *self;
        let function = self.called_function();
        let close = if self.advance() == Some('[') { ']' } else { ')' };
        let Some(function) = function else { return self.parse_operations(close, start.line, depth, forms) };
        if !WRAPPERS.contains(&local_name(function)) {
            return Err(start.code_error(function));
        }
        self.skip_ignored(depth)?;
        self.next_token();
        self.is_code = true;
        if matches!(local_name(function), "list" | "vector") {
            return self.parse_operations(close, start.line, depth, forms);
        }
        loop {
            self.skip_ignored(depth)?;
            match self.peek() {
                Some(')') => break,
                None => return Err(Self::unclosed(close, start.line)),
                Some('[' | '(') if forms.is_empty() => self.parse_history(depth + 1, forms)?,
                _ if self.has_operation() => return Err(start.code_error(function)),
                // This is a name, a docstring or a map of options.
                _ => _ = self.parse_form(depth + 1)?,
            }
        }
        self.advance();
        Ok(())
    }

    fn parse_operations(
        &mut self,
        close: char,
        line: u32,
        depth: usize,
        forms: &mut Vec<ValueAtLine>,
    ) -> EdnResult<()> {
        self.parse_until(close, line, depth, Self::parse_operation, |line, value| {
            forms.push(ValueAtLine { line, value })
        })
    }
}
