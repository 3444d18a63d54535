//! Parses EDN (github.com/edn-format/edn), and what else Clojure's reader and printer know, into values.
//!
//! Types that JSON lacks are approximated. Keywords, symbols, characters and patterns become strings, sets
//! become sorted lists, and tagged values lose their tag. `recovery` skips invalid fields that no check reads.

mod document;
mod literals;
mod recovery;

pub use document::parse_forms;

use super::FormatError;
use super::pasted::CURLY_QUOTES;
use literals::parse_atom;
use std::collections::BTreeSet;
use trace::Value;

pub(super) struct FirstValue<'a> {
    pub value: Value,
    pub rest: &'a str,
}

/// Parses the value at the start of a text, and returns it with the rest of the text.
pub(super) fn parse_first(text: &str) -> Result<FirstValue<'_>, FormatError> {
    let mut parser = EdnParser::new(text);
    Ok(FirstValue { value: parser.parse_form(0)?, rest: parser.rest })
}

#[derive(Clone, Copy)]
struct EdnParser<'a> {
    rest: &'a str,
    line: u32,
    /// Whether Clojure would evaluate the text, because it is inside of a call.
    is_code: bool,
}

const LONE_HASH: &str =
    "`#` stands for a value that is left out; set `*print-level*` to nil, or start a comment with `;`";

type EdnResult<T> = Result<T, FormatError>;

impl<'a> EdnParser<'a> {
    const fn new(text: &'a str) -> Self {
        Self { rest: text, line: 1, is_code: false }
    }

    fn code_error(&self, function: &str) -> FormatError {
        self.error(format!(
            "`{function}` is code, which Netsplit doesn't run; keep only the vector of operations"
        ))
    }

    fn unclosed(close: char, line: u32) -> FormatError {
        FormatError { line, message: format!("the bracket that opens here has no closing `{close}`") }
    }

    fn check_depth(&self, depth: usize) -> EdnResult<()> {
        if depth > Value::DEPTH_MAX {
            return Err(self.error(format!("values are nested more than {} levels deep", Value::DEPTH_MAX)));
        }
        Ok(())
    }

    fn error(&self, message: impl Into<String>) -> FormatError {
        FormatError { line: self.line, message: message.into() }
    }

    fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    fn advance(&mut self) -> Option<char> {
        let mut chars = self.rest.chars();
        let next = chars.next();
        self.rest = chars.as_str();
        self.line += u32::from(next == Some('\n'));
        next
    }

    /// Skips whitespace, commas, comments, quote marks, metadata and forms that `#_` discards.
    fn skip_ignored(&mut self, depth: usize) -> EdnResult<()> {
        loop {
            match self.peek() {
                Some(next) if next.is_whitespace() || matches!(next, ',' | '\'' | '`') => {
                    self.advance();
                }
                Some(';' | '#') if self.rest.starts_with(';') || self.rest.starts_with("#!") => {
                    let end = self.rest.find('\n').unwrap_or(self.rest.len());
                    self.rest = &self.rest[end..];
                }
                Some('#') if self.rest.starts_with("#_") || self.rest.starts_with("#^") => {
                    self.rest = &self.rest[2..];
                    self.parse_form(depth + 1)?;
                }
                Some('^') => {
                    self.advance();
                    self.parse_form(depth + 1)?;
                }
                _ => return Ok(()),
            }
        }
    }

    fn parse_form(&mut self, depth: usize) -> EdnResult<Value> {
        self.check_depth(depth)?;
        self.skip_ignored(depth)?;
        let start_line = self.line;
        match self.peek() {
            None => Err(self.error("the file ends where a value is missing")),
            Some('[') => self.parse_items(']', start_line, depth).map(Value::List),
            Some('(') => self.parse_list(start_line, depth),
            Some('{') => self.parse_map(start_line, depth),
            Some(quote) if quote == '"' || !quote.is_ascii() && CURLY_QUOTES.contains(&quote) => {
                self.parse_string(start_line)
            }
            Some('\\') => self.parse_character(),
            Some('#') => self.parse_tagged(start_line, depth),
            Some(close @ (']' | ')' | '}')) => Err(self.error(format!("`{close}` has no opening bracket"))),
            Some(_) => {
                let token = self.next_token();
                parse_atom(token).map_err(|message| FormatError { line: start_line, message })
            }
        }
    }

    /// Calls `visit` for each value before the `close` bracket, and consumes the bracket.
    fn parse_until(
        &mut self,
        close: char,
        start_line: u32,
        depth: usize,
        parse: fn(&mut Self, usize) -> EdnResult<Value>,
        mut visit: impl FnMut(u32, Value),
    ) -> EdnResult<()> {
        loop {
            self.skip_ignored(depth)?;
            match self.peek() {
                Some(next) if next == close => {
                    self.advance();
                    return Ok(());
                }
                None => return Err(Self::unclosed(close, start_line)),
                Some(_) => {
                    let line = self.line;
                    visit(line, parse(self, depth + 1)?);
                }
            }
        }
    }

    fn parse_items(&mut self, close: char, start_line: u32, depth: usize) -> EdnResult<Vec<Value>> {
        self.advance();
        let mut items = Vec::new();
        self.parse_until(close, start_line, depth, Self::parse_form, |_, value| items.push(value))?;
        Ok(items)
    }

    fn parse_map(&mut self, start_line: u32, depth: usize) -> EdnResult<Value> {
        self.advance();
        let mut keys = Vec::new();
        let mut values = Vec::new();
        self.parse_until('}', start_line, depth, Self::parse_form, |_, value| {
            if keys.len() == values.len() { keys.push(map_key(value)) } else { values.push(value) }
        })?;
        let fail = |message: String| Err(FormatError { line: start_line, message });
        if keys.len() != values.len() {
            return fail(format!("the key `{}` has no value", keys.last().map_or("", String::as_str)));
        }
        let mut seen = BTreeSet::new();
        if let Some(duplicate) = keys.iter().find(|key| !seen.insert(key.as_str())) {
            return fail(format!("the key `{duplicate}` is in the map twice"));
        }
        Ok(Value::Map(keys.into_iter().zip(values).collect()))
    }

    /// Parses a form that starts with `#`.
    fn parse_tagged(&mut self, start_line: u32, depth: usize) -> EdnResult<Value> {
        self.advance();
        match self.peek() {
            Some('{') => return self.parse_set(start_line, depth),
            Some('"') => return self.parse_pattern(start_line),
            Some('<') => return self.parse_unreadable(start_line),
            _ => {}
        }
        let tag = self.next_token();
        match tag {
            "#Inf" | "#-Inf" | "#NaN" => return Ok(literals::exact_number(&tag[1..])),
            _ if tag.starts_with('\'') => return Ok(Value::text(&tag[1..])),
            "" if self.peek() != Some('(') => return Err(self.error(LONE_HASH)),
            _ if tag.is_empty() || tag.starts_with(['=', '?']) => {
                return Err(self.code_error(&format!("#{tag}")));
            }
            _ if tag.starts_with(|first: char| first.is_alphabetic() || first == ':') => {}
            _ => return Err(self.error(format!("`#{tag}` is not a tag"))),
        }
        Ok(match self.parse_form(depth + 1)? {
            Value::Map(fields) if tag.starts_with(':') => {
                let namespace = tag.trim_start_matches(':');
                Value::Map(fields.into_iter().map(|(key, value)| (qualify(&key, namespace), value)).collect())
            }
            // Equal objects have different addresses, which stand between the class and the text.
            Value::List(parts) if tag == "object" && parts.len() == 3 => {
                Value::List(parts.into_iter().step_by(2).collect())
            }
            value => value,
        })
    }

    /// Sorts the elements, so that equal sets are equal values.
    fn parse_set(&mut self, start_line: u32, depth: usize) -> EdnResult<Value> {
        let mut items = self.parse_items('}', start_line, depth)?;
        items.sort_by_cached_key(|item| item.as_int().ok_or_else(|| item.to_json()));
        Ok(Value::List(items))
    }

    /// Returns the symbol at the start of the next form if that is a list.
    fn called_function(mut self) -> Option<&'a str> {
        self.rest = self.rest.strip_prefix('(')?.trim_start();
        let token = self.next_token();
        let is_symbol = token.starts_with(|first: char| !":#^'".contains(first))
            && parse_atom(token).is_ok_and(|atom| atom.as_text().is_some());
        is_symbol.then_some(token)
    }

    /// Parses a list. In code, a list that starts with a symbol is a call, and only constructors are known.
    fn parse_list(&mut self, start_line: u32, depth: usize) -> EdnResult<Value> {
        let start = *self;
        let function = self.called_function().filter(|_| self.is_code);
        let mut items = self.parse_items(')', start_line, depth)?;
        match (function.map(local_name), items.as_slice()) {
            (None, _) => Ok(Value::List(items)),
            (Some("tuple" | "vector" | "list"), [_, ..]) => Ok(Value::List(items.split_off(1))),
            (Some("op" | "map->Op"), [_, operation @ Value::Map(_)]) => Ok(operation.clone()),
            (Some(_), _) => Err(start.code_error(function.unwrap_or_default())),
        }
    }

    fn next_token(&mut self) -> &'a str {
        let is_delimiter = |character: char| character.is_whitespace() || ",;\"()[]{}\\".contains(character);
        let end = self.rest.find(is_delimiter).unwrap_or(self.rest.len());
        let (token, rest) = self.rest.split_at(end);
        self.rest = rest;
        token
    }
}

/// Converts a value to a map key. Values other than strings use their JSON text.
fn map_key(value: Value) -> String {
    match value {
        Value::Text(text) => text,
        other => other.to_json(),
    }
}

/// Returns a symbol or keyword without its namespace.
fn local_name(name: &str) -> &str {
    name.rsplit_once('/').map_or(name, |(_, local)| local)
}

/// In `#:a{:b 1, :_/c 2}`, the keys are `:a/b` and `:c`.
fn qualify(key: &str, namespace: &str) -> String {
    match key.strip_prefix("_/") {
        Some(plain) => plain.to_owned(),
        None if key.contains('/') || namespace.is_empty() => key.to_owned(),
        None => format!("{namespace}/{key}"),
    }
}

#[cfg(test)]
mod tests {
    use super::parse_forms;

    fn json(text: &str) -> String {
        let found: Vec<String> = parse_forms(text).unwrap().iter().map(|form| form.value.to_json()).collect();
        found.join(" ")
    }

    #[test]
    fn every_kind_of_value_is_read() {
        let table = [
            ("1 -2 +3 4N 1.5 -2.5e3 1.25M", "1 -2 3 4 1.5 -2500.0 1.25"),
            ("[nil true false :word :a/b symbol]", r#"null true false "word" "a/b" "symbol""#),
            (
                r#""a\n\"\\ \u00fc" "two
lines""#,
                r#""a\n\"\\ ü" "two\nlines""#,
            ),
            (r"\a \newline \space \u0041 \( \,", r#""a" "\n" " " "A" "(" ",""#),
            ("{:a 1, :b [2 (3 4)], 5 #{6}, [7] 8}", r#"{"a": 1, "b": [2, [3, 4]], "5": [6], "[7]": 8}"#),
            ("{:a 1} ; a comment\n#_{:b 2} #_ #_ 1 2 {:c 3}", r#"{"a": 1} {"c": 3}"#),
            ("#jepsen.history.Op{:f :read} #inst \"2020-01-01\"", r#"{"f": "read"} "2020-01-01""#),
            ("[{:a 1}\n {:a 2}]", r#"{"a": 1} {"a": 2}"#),
            ("({:a 1} #_ {:a 2})", r#"{"a": 1}"#),
            ("[]", ""),
            (" ,\n", ""),
        ];
        for (text, expected) in table {
            assert_eq!(json(text), expected, "{text}");
        }
    }

    #[test]
    fn each_value_has_the_line_on_which_it_begins() {
        let lines =
            |text: &str| parse_forms(text).unwrap().iter().map(|form| form.line).collect::<Vec<u32>>();
        assert_eq!(lines("[{:a\n 1}\n; no\n {:b 2}\n]"), [1, 4]);
        assert_eq!(lines("\n1\n\"a\nb\" 3"), [2, 3, 4]);
    }

    #[test]
    fn errors_name_their_line() {
        let deep = format!("{}1{}", "[".repeat(100), "]".repeat(100));
        let discards = "#_".repeat(100_000);
        let tags = "#a ".repeat(100_000);
        let table = [
            ("{:a 1", "line 1: the bracket that opens here has no closing `}`"),
            ("[1\n\n(2", "line 3: the bracket that opens here has no closing `)`"),
            ("{:a 1}\n{:a}", "line 2: the key `a` has no value"),
            ("{:a 1 :a 2}", "line 1: the key `a` is in the map twice"),
            ("\"abc", "line 1: the string that starts here has no end"),
            ("\n\"\\q\"", "line 2: `\\q` is not a valid escape in a string"),
            ("\"\\ud800\"", "line 1: `\\ud800` is not a valid character"),
            ("\"\\u1", "line 1: `\\u` is not a valid character"),
            ("1 )", "line 1: `)` has no opening bracket"),
            ("[1}", "line 1: `}` has no opening bracket"),
            ("1/0", "line 1: `1/0` is not a valid number"),
            ("08", "line 1: `08` is not a valid number"),
            ("37r1", "line 1: `37r1` is not a valid number"),
            ("1e999", "line 1: `1e999` is not a valid number"),
            ("12ab", "line 1: `12ab` is not a valid number"),
            ("##Infinity", "line 1: `##Infinity` is not a tag"),
            ("#", "line 1: `#` stands for a value that is left out"),
            ("#a", "line 1: the file ends where a value is missing"),
            (":", "line 1: a keyword needs a name"),
            ("\\wrong", "line 1: `\\wrong` is not a valid character"),
            ("\\", "line 1: the file ends where a character is missing"),
            ("[1] 2", "line 1: there is more text after the end of the history"),
            (&deep, "line 1: values are nested more than 64 levels deep"),
            (&discards, "line 1: values are nested more than 64 levels deep"),
            (&tags, "line 1: values are nested more than 64 levels deep"),
        ];
        for (text, expected) in table {
            let error = parse_forms(text).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{}: {error}", &text[..text.len().min(40)]);
        }
    }
}
