//! Writes values in Python's notation, and splits that notation into items. A story has only this text of a value that
//! JSON can't hold, such as a set.

use trace::{Value, Variable};

pub struct NotatedItem<'a> {
    /// Only the items of a dict have a key.
    pub key: Option<&'a str>,
    pub text: &'a str,
}

pub fn python_text(value: &Value) -> String {
    match value {
        Value::Null => "None".to_owned(),
        Value::Bool(true) => "True".to_owned(),
        Value::Bool(false) => "False".to_owned(),
        Value::List(items) => format!("[{}]", items.iter().map(python_text).collect::<Vec<_>>().join(", ")),
        Value::Map(pairs) => {
            let pairs: Vec<_> =
                pairs.iter().map(|(key, item)| format!("{key:?}: {}", python_text(item))).collect();
            format!("{{{}}}", pairs.join(", "))
        }
        other => other.to_json(),
    }
}

/// Returns the text of a variable that JSON can't hold.
pub fn as_notation(variable: &Variable) -> Option<&str> {
    variable.size.and(variable.value.as_text())
}

pub fn variable_text(variable: &Variable) -> String {
    as_notation(variable).map_or_else(|| python_text(&variable.value), str::to_owned)
}

/// Returns whether the text leaves a part of its value out.
pub fn is_shortened(text: &str) -> bool {
    text.contains('…')
}

pub fn shorten(mut text: String, chars_max: usize) -> String {
    if let Some((end, _)) = text.char_indices().nth(chars_max) {
        text.truncate(end);
        text.push('…');
    }
    text
}

/// Returns `None` unless the text is a whole set or dict.
pub fn entries_of(text: &str) -> Option<Vec<NotatedItem<'_>>> {
    if text == "set()" {
        return Some(Vec::new());
    }
    split_items(text.strip_prefix('{')?.strip_suffix('}')?)
}

/// Returns `None` unless the text is a whole list.
pub fn elements_of(text: &str) -> Option<Vec<&str>> {
    let items = split_items(text.strip_prefix('[')?.strip_suffix(']')?)?;
    Some(items.into_iter().map(|item| item.text).collect())
}

fn split_items(text: &str) -> Option<Vec<NotatedItem<'_>>> {
    if text.contains('\\') || is_shortened(text) {
        return None;
    }
    let mut items = Vec::new();
    let mut key = None;
    let mut start = 0;
    let mut depth = 0;
    let mut open_quote = None;
    for (index, next) in text.char_indices() {
        match next {
            _ if open_quote == Some(next) => open_quote = None,
            _ if open_quote.is_some() => {}
            '\'' | '"' => open_quote = Some(next),
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            ':' if depth == 0 => {
                key = Some(text[start..index].trim());
                start = index + 1;
            }
            ',' if depth == 0 => {
                items.push(NotatedItem { key: key.take(), text: text[start..index].trim() });
                start = index + 1;
            }
            _ => {}
        }
    }
    if start < text.len() {
        items.push(NotatedItem { key, text: text[start..].trim() });
    }
    Some(items)
}
