//! Reads an operation field by field if it isn't valid as a whole. Jepsen prints exceptions and other Java
//! objects into its histories, and those follow no grammar except that their brackets and quotes match.

use super::super::fields::keep_readable;
use super::{EdnParser, EdnResult, local_name};
use trace::Value;

impl EdnParser<'_> {
    /// Parses a value. If it is a map, only the fields that checks depend on must be valid.
    pub(super) fn parse_operation(&mut self, depth: usize) -> EdnResult<Value> {
        let start = *self;
        // No operation is a list, so a list is a call such as `(op {...})`.
        self.is_code |= self.peek() == Some('(');
        let operation = self.parse_form(depth).or_else(|error| {
            *self = start;
            let mut fields = self.parse_fields(depth).ok_or(error)?;
            remove_namespace(&mut fields);
            keep_readable(fields)
        });
        self.is_code = start.is_code;
        let mut operation = operation?;
        if let Value::Map(fields) = &mut operation {
            remove_namespace(fields);
            fields.iter_mut().for_each(remove_namespace_of_keyword);
        }
        Ok(operation)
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
            let name = self.next_token().strip_prefix(':')?.trim_start_matches(':');
            if fields.iter().any(|(known, _)| known == name) {
                return None;
            }
            let mut value = *self;
            self.skip_form()?;
            fields.push((name.to_owned(), value.parse_form(depth + 1)));
        }
    }

    /// Skips one value of any depth without interpreting it.
    pub(super) fn skip_form(&mut self) -> Option<()> {
        let start = *self;
        if self.parse_form(0).is_ok() {
            return Some(());
        }
        *self = start;
        let mut open_brackets = 0_usize;
        loop {
            self.skip_ignored(0).ok()?;
            let token = self.next_token();
            let is_tag = match token.strip_prefix('#') {
                Some("") => self.rest.starts_with(['{', '(', '"']),
                tag => tag.is_some_and(|tag| !tag.starts_with(['#', '\''])),
            };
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

    pub(super) fn skip_string(&mut self) -> Option<()> {
        loop {
            match self.advance()? {
                '"' => return Some(()),
                '\\' => _ = self.advance(),
                _ => {}
            }
        }
    }
}

/// If an operation has `:op/type` and no `:type`, all its fields in the namespace `op` count as plain ones.
fn remove_namespace<T>(fields: &mut [(String, T)]) {
    if fields.iter().any(|(name, _)| name == "type") {
        return;
    }
    let Some(prefix) = fields.iter().find_map(|(name, _)| Some(format!("{}/", name.strip_suffix("/type")?)))
    else {
        return;
    };
    for (name, _) in fields {
        if let Some(plain) = name.strip_prefix(&prefix) {
            *name = plain.to_owned();
        }
    }
}

/// Clojure prints `::ok` as `:user/ok`.
fn remove_namespace_of_keyword((name, value): &mut (String, Value)) {
    if let Value::Text(keyword) = value
        && keyword.contains('/')
        && (name == "type" || name == "process" && local_name(keyword) == "nemesis")
    {
        *keyword = local_name(keyword).to_owned();
    }
}
