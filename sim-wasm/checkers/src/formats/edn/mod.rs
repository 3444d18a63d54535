//! Parses EDN, Clojure's data notation (github.com/edn-format/edn), into values.
//!
//! Types that JSON lacks are approximated. Keywords, symbols and characters become strings, sets become
//! lists, and tagged values lose their tag. Ratios, numbers beyond 64 bits and infinities are rejected,
//! because converting them would lose information. `recovery` skips them in fields that no check reads.

mod recovery;

use super::FormatError;
use std::collections::BTreeSet;
use trace::Value;

/// Parses all top-level values, each with its first line. If the whole file is one vector or list, returns
/// its items.
pub fn parse_forms(text: &str) -> Result<Vec<(u32, Value)>, FormatError> {
    let mut parser = EdnParser { rest: text, line: 1 };
    parser.skip_ignored(0)?;
    let close = match parser.peek() {
        Some('[') => Some(']'),
        Some('(') => Some(')'),
        _ => None,
    };
    let mut forms = Vec::new();
    if let Some(close) = close {
        let start_line = parser.line;
        parser.advance();
        parser.parse_until(close, start_line, 0, EdnParser::parse_operation, |line, value| {
            forms.push((line, value))
        })?;
        parser.skip_ignored(0)?;
        return match parser.peek() {
            None => Ok(forms),
            Some(_) => Err(parser.error("there is more text after the end of the history")),
        };
    }
    while parser.peek().is_some() {
        let line = parser.line;
        forms.push((line, parser.parse_operation(0)?));
        parser.skip_ignored(0)?;
    }
    Ok(forms)
}

/// Parses the value at the start of a text, and returns it with the rest of the text.
pub(super) fn parse_first(text: &str) -> Result<(Value, &str), FormatError> {
    let mut parser = EdnParser { rest: text, line: 1 };
    Ok((parser.parse_form(0)?, parser.rest))
}

#[derive(Clone, Copy)]
struct EdnParser<'a> {
    rest: &'a str,
    line: u32,
}

type EdnResult<T> = Result<T, FormatError>;

impl<'a> EdnParser<'a> {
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

    /// Skips whitespace, commas, comments and forms that `#_` discards.
    fn skip_ignored(&mut self, depth: usize) -> EdnResult<()> {
        loop {
            match self.peek() {
                Some(next) if next.is_whitespace() || next == ',' => {
                    self.advance();
                }
                Some(';') => {
                    let end = self.rest.find('\n').unwrap_or(self.rest.len());
                    self.rest = &self.rest[end..];
                }
                Some('#') if self.rest.starts_with("#_") => {
                    self.rest = &self.rest[2..];
                    self.parse_form(depth + 1)?;
                }
                _ => return Ok(()),
            }
        }
    }

    fn parse_form(&mut self, depth: usize) -> EdnResult<Value> {
        if depth > Value::DEPTH_MAX {
            return Err(self.error(format!("values are nested more than {} levels deep", Value::DEPTH_MAX)));
        }
        self.skip_ignored(depth)?;
        let start_line = self.line;
        match self.peek() {
            None => Err(self.error("the file ends where a value is missing")),
            Some('[') => self.parse_list(']', start_line, depth),
            Some('(') => self.parse_list(')', start_line, depth),
            Some('{') => self.parse_map(start_line, depth),
            Some('"') => self.parse_string(start_line),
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
                None => {
                    let message = format!("the bracket that opens here has no closing `{close}`");
                    return Err(FormatError { line: start_line, message });
                }
                Some(_) => {
                    let line = self.line;
                    visit(line, parse(self, depth + 1)?);
                }
            }
        }
    }

    fn parse_list(&mut self, close: char, start_line: u32, depth: usize) -> EdnResult<Value> {
        self.advance();
        let mut items = Vec::new();
        self.parse_until(close, start_line, depth, Self::parse_form, |_, value| items.push(value))?;
        Ok(Value::List(items))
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

    fn parse_tagged(&mut self, start_line: u32, depth: usize) -> EdnResult<Value> {
        self.advance();
        if self.peek() == Some('{') {
            return self.parse_list('}', start_line, depth);
        }
        let tag = self.next_token();
        if !tag.starts_with(|first: char| first.is_alphabetic() || first == ':') {
            return Err(self.error(format!("`#{tag}` is neither a tag nor a finite number")));
        }
        self.parse_form(depth + 1)
    }

    fn parse_string(&mut self, start_line: u32) -> EdnResult<Value> {
        self.advance();
        let mut text = String::new();
        loop {
            match self.advance() {
                None => {
                    let message = "the string that starts here has no end".to_owned();
                    return Err(FormatError { line: start_line, message });
                }
                Some('"') => return Ok(Value::Text(text)),
                Some('\\') => text.push(self.parse_escape()?),
                Some(character) => text.push(character),
            }
        }
    }

    fn parse_escape(&mut self) -> EdnResult<char> {
        match self.advance() {
            Some('n') => Ok('\n'),
            Some('t') => Ok('\t'),
            Some('r') => Ok('\r'),
            Some('b') => Ok('\u{8}'),
            Some('f') => Ok('\u{c}'),
            Some(plain @ ('"' | '\\')) => Ok(plain),
            Some('u') => {
                let hex = self.rest.get(..4).unwrap_or_default();
                let character = char_from_hex(hex)
                    .ok_or_else(|| self.error(format!("`\\u{hex}` is not a valid character")))?;
                self.rest = &self.rest[4..];
                Ok(character)
            }
            other => {
                let found = other.map_or(String::new(), String::from);
                Err(self.error(format!("`\\{}` is not a valid escape in a string", found.escape_debug())))
            }
        }
    }

    fn parse_character(&mut self) -> EdnResult<Value> {
        self.advance();
        let line = self.line;
        // The first character is part of the literal even if it is a delimiter, as in `\(` and `\,`.
        let first = self.advance().ok_or_else(|| self.error("the file ends where a character is missing"))?;
        let name = format!("{first}{}", self.next_token());
        let character = match name.as_str() {
            "newline" => Some('\n'),
            "return" => Some('\r'),
            "space" => Some(' '),
            "tab" => Some('\t'),
            _ if name.chars().count() == 1 => Some(first),
            _ => name.strip_prefix('u').and_then(char_from_hex),
        };
        let message = format!("`\\{}` is not a valid character", name.escape_debug());
        character.map(Value::text).ok_or(FormatError { line, message })
    }

    fn next_token(&mut self) -> &'a str {
        let is_delimiter = |character: char| character.is_whitespace() || ",;\"()[]{}\\".contains(character);
        let end = self.rest.find(is_delimiter).unwrap_or(self.rest.len());
        let (token, rest) = self.rest.split_at(end);
        self.rest = rest;
        token
    }
}

fn char_from_hex(hex: &str) -> Option<char> {
    let is_hex = hex.len() == 4 && hex.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(hex, 16).ok().filter(|_| is_hex).and_then(char::from_u32)
}

/// Converts a value to a map key. Values other than strings use their JSON text.
fn map_key(value: Value) -> String {
    match value {
        Value::Text(text) => text,
        other => other.to_json(),
    }
}

fn parse_atom(token: &str) -> Result<Value, String> {
    let unsigned = token.strip_prefix(['+', '-']).unwrap_or(token);
    if unsigned.starts_with(|first: char| first.is_ascii_digit()) {
        return parse_number(token);
    }
    match token {
        "nil" => Ok(Value::Null),
        "true" => Ok(Value::Bool(true)),
        "false" => Ok(Value::Bool(false)),
        ":" => Err("a keyword needs a name after its colon".to_owned()),
        _ => Ok(Value::text(token.strip_prefix(':').unwrap_or(token))),
    }
}

fn parse_number(token: &str) -> Result<Value, String> {
    if token.contains('/') {
        return Err(format!("`{token}` is a ratio, which this format doesn't support"));
    }
    let integer = token.strip_suffix('N').unwrap_or(token);
    let digits = integer.strip_prefix(['+', '-']).unwrap_or(integer);
    if digits.bytes().all(|byte| byte.is_ascii_digit()) {
        let int = integer.parse().map_err(|_| format!("the number {token} does not fit in 64 bits"))?;
        return Ok(Value::Int(int));
    }
    let text = token.strip_suffix('M').unwrap_or(token);
    let is_plain = text.bytes().all(|byte| byte.is_ascii_digit() || b"+-.eE".contains(&byte));
    let float = text.parse::<f64>().ok().filter(|float| is_plain && float.is_finite());
    float.map(Value::Float).ok_or_else(|| format!("`{token}` is not a valid number"))
}

#[cfg(test)]
mod tests {
    use super::parse_forms;

    fn json(text: &str) -> String {
        let found: Vec<String> =
            parse_forms(text).unwrap().iter().map(|(_, value)| value.to_json()).collect();
        found.join(" ")
    }

    #[test]
    fn every_kind_of_value_is_read() {
        let table = [
            ("1 -2 +3 4N 1.5 -2.5e3 1.25M", "1 -2 3 4 1.5 -2500.0 1.25"),
            ("nil true false :word :a/b symbol", r#"null true false "word" "a/b" "symbol""#),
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
            |text: &str| parse_forms(text).unwrap().iter().map(|(line, _)| *line).collect::<Vec<u32>>();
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
            ("1/2", "line 1: `1/2` is a ratio"),
            ("99999999999999999999N", "line 1: the number 99999999999999999999N does not fit in 64 bits"),
            ("-99999999999999999999", "line 1: the number -99999999999999999999 does not fit in 64 bits"),
            ("1e999", "line 1: `1e999` is not a valid number"),
            ("12ab", "line 1: `12ab` is not a valid number"),
            ("##Inf", "line 1: `##Inf` is neither a tag"),
            ("#", "line 1: `#` is neither a tag"),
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
