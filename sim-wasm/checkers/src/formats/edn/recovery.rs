//! Reads an operation field by field if it isn't valid as a whole. Jepsen prints exceptions and other Java
//! objects into its histories, and those follow no grammar except that their brackets and quotes match.

use super::super::fields::keep_readable;
use super::{EdnParser, EdnResult};
use trace::Value;

impl EdnParser<'_> {
    /// Parses a value. If it is a map, only the fields that checks depend on must be valid.
    pub(super) fn parse_operation(&mut self, depth: usize) -> EdnResult<Value> {
        let start = *self;
        self.parse_form(depth).or_else(|error| {
            *self = start;
            keep_readable(self.parse_fields(depth).ok_or(error)?)
        })
    }

    /// Returns `None` if the next value is not a map with distinct keys.
    fn parse_fields(&mut self, depth: usize) -> Option<Vec<(String, EdnResult<Value>)>> {
        if self.peek()? == '#' {
            self.next_token();
            self.skip_ignored(depth).ok()?;
        }
        self.advance().filter(|bracket| *bracket == '{')?;
        let mut fields: Vec<(String, EdnResult<Value>)> = Vec::new();
        loop {
            self.skip_ignored(depth).ok()?;
            if self.peek()? == '}' {
                self.advance();
                return Some(fields);
            }
            let name = self.next_token().strip_prefix(':')?;
            if fields.iter().any(|(known, _)| known == name) {
                return None;
            }
            let mut value = *self;
            self.skip_form()?;
            fields.push((name.to_owned(), value.parse_form(depth + 1)));
        }
    }

    /// Skips one value of any depth without interpreting it.
    fn skip_form(&mut self) -> Option<()> {
        let mut open_brackets = 0_usize;
        loop {
            self.skip_ignored(0).ok()?;
            let token = self.next_token();
            let is_tag = token.strip_prefix('#').is_some_and(|tag| !tag.starts_with(['#', '\'']));
            if token.is_empty() {
                match self.advance()? {
                    '(' | '[' | '{' => open_brackets += 1,
                    '"' => self.skip_string()?,
                    '\\' => {
                        self.advance();
                        self.next_token();
                    }
                    _ => open_brackets = open_brackets.checked_sub(1)?,
                }
            }
            if open_brackets == 0 && !is_tag {
                return Some(());
            }
        }
    }

    fn skip_string(&mut self) -> Option<()> {
        loop {
            match self.advance()? {
                '"' => return Some(()),
                '\\' => _ = self.advance(),
                _ => {}
            }
        }
    }
}
