//! Splits a JSON file into values with their lines. Each value is parsed on its own, and field by field if it
//! isn't valid as a whole. So `NaN` or a huge number is harmless in a field that no check reads.

use super::FormatError;
use super::fields::keep_readable;
use super::normalize::ValueAtLine;
use super::pasted::is_ellipsis;
use trace::Value;

/// Returns the items of a top-level array, or else all top-level values.
pub fn parse_values(text: &str) -> Result<Vec<ValueAtLine>, FormatError> {
    let error = |line: u32, message: &str| FormatError { line, message: message.to_owned() };
    let mut items = split(text, 1, b",\n");
    if let Some(JsonPart { line, json: array }) =
        items.first().copied().filter(|part| part.json.starts_with('['))
    {
        if let Some(JsonPart { line, .. }) = items.get(1) {
            return Err(error(*line, "there is more text after the end of the history"));
        }
        let unclosed = || error(line, "the array that starts the file has no closing `]`");
        items = split(inside(array, '[', ']').ok_or_else(unclosed)?, line, b",");
    }
    if let Some(JsonPart { line, .. }) = items.iter().find(|part| part.json.lines().any(is_ellipsis)) {
        return Err(error(*line, "operations are left out here, but a check needs the whole history"));
    }
    let parse = |JsonPart { line, json }| match parse_object(json, parse_case_field) {
        Ok(value) => Ok(ValueAtLine { line, value }),
        Err(cause) => Err(error(line, &format!("this is not valid JSON: {cause}"))),
    };
    items.into_iter().map(parse).collect()
}

type JsonResult = Result<Value, String>;

/// An error quotes the text, because its line and column count from there and not from the start of the file.
fn parse_strictly(json: &str) -> JsonResult {
    const QUOTED_CHARS_MAX: usize = 30;
    Value::from_json(json).map_err(|error| {
        let start: String =
            json.chars().take_while(|character| !character.is_control()).take(QUOTED_CHARS_MAX).collect();
        format!("{error} (in the text that starts with `{start}`)")
    })
}

fn parse_object(json: &str, parse_field: fn(&str, &str) -> JsonResult) -> JsonResult {
    let field = |pair: &[JsonPart<'_>]| {
        let [name, value] = pair else { return None };
        let Ok(Value::Text(name)) = Value::from_json(name.json) else { return None };
        let value = parse_field(&name, value.json).map_err(|cause| format!("in `{name}`, {cause}"));
        Some((name, value))
    };
    parse_strictly(json).or_else(|error| {
        let fields = inside(json, '{', '}')
            .and_then(|members| split(members, 1, b",:").chunks(2).map(field).collect());
        keep_readable(fields.ok_or(error)?)
    })
}

/// A top-level object may be a case, whose `history` holds the operations.
fn parse_case_field(name: &str, json: &str) -> JsonResult {
    let Some(items) = inside(json, '[', ']').filter(|_| name == "history") else {
        return parse_strictly(json);
    };
    let operation = |item: JsonPart<'_>| parse_object(item.json, |_, json| parse_strictly(json));
    split(items, 1, b",").into_iter().map(operation).collect::<Result<_, _>>().map(Value::List)
}

fn inside(json: &str, open: char, close: char) -> Option<&str> {
    json.strip_prefix(open)?.strip_suffix(close)
}

#[derive(Clone, Copy)]
struct JsonPart<'a> {
    line: u32,
    json: &'a str,
}

/// Splits at the separators outside of strings and brackets. Returns the non-empty parts with their lines.
fn split<'a>(text: &'a str, mut line: u32, separators: &[u8]) -> Vec<JsonPart<'a>> {
    let mut parts = Vec::new();
    let mut start = None;
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut is_escaped = false;
    for (position, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' if is_quoted => is_escaped = true,
            b'"' => is_quoted = !is_quoted,
            b'[' | b'{' if !is_quoted => depth += 1,
            b']' | b'}' if !is_quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth == 0 && !is_quoted && separators.contains(&byte) {
            parts.extend(
                start.take().map(|(line, from): (u32, usize)| JsonPart {
                    line,
                    json: text[from..position].trim_end(),
                }),
            );
        } else if !byte.is_ascii_whitespace() {
            start = start.or(Some((line, position)));
        }
        line += u32::from(byte == b'\n');
    }
    parts.extend(start.map(|(line, from)| JsonPart { line, json: text[from..].trim_end() }));
    parts
}
