//! Keeps a browser's translator away from the values and names in a message about a run.
//!
//! Scenarios and programs write these messages as plain text, so code is recognised by its look. The marks are
//! invisible: a wrong one only leaves a word in English.

use super::markdown::render_around_code_spans;
use yew::prelude::*;

/// Like [`protect_code`], and shows the parts in backticks as code.
pub fn render_message(text: &str) -> Html {
    render_around_code_spans(text, protect_code)
}

pub fn protect_code(text: &str) -> Html {
    let part = |MessageSpan { text, is_code }| {
        if is_code {
            html! { <samp role="none" translate="no">{ text }</samp> }
        } else {
            Html::from(trace::with_commas_in_times(text))
        }
    };
    split_code(text).into_iter().map(part).collect()
}

/// Returns whether a message begins as Python prints an exception of any class, such as `Refused: no quorum`.
pub fn is_exception(message: &str) -> bool {
    let class = message.split_once(':').map_or(message, |(class, _)| class);
    class.chars().all(|letter| is_in_word(letter) || letter == '.')
}

struct MessageSpan<'a> {
    text: &'a str,
    is_code: bool,
}

fn split_code(text: &str) -> Vec<MessageSpan<'_>> {
    let mut parts = Vec::new();
    let mut prose_start = 0;
    let mut position = 0;
    while let Some(first) = text[position..].chars().next() {
        let rest = &text[position..];
        let is_apostrophe = first == '\'' && text[..position].ends_with(is_in_word);
        if let Some(length) = code_length(rest).filter(|_| !is_apostrophe) {
            parts.push(MessageSpan { text: &text[prose_start..position], is_code: false });
            parts.push(MessageSpan { text: &rest[..length], is_code: true });
            position += length;
            prose_start = position;
        } else {
            position += first_word(rest).len().max(first.len_utf8());
        }
    }
    parts.push(MessageSpan { text: &text[prose_start..], is_code: false });
    parts.retain(|part| !part.text.is_empty());
    parts
}

/// Returns the number of bytes of the code that `text` begins with. A value that was cut short reaches to the end.
fn code_length(text: &str) -> Option<usize> {
    let word = first_word(text);
    let after = &text[word.len()..];
    let is_error_class = word.ends_with("Error") || word.ends_with("Exception");
    let is_literal = ["None", "True", "False", "null", "true", "false"].contains(&word);
    match after.chars().next() {
        Some('"' | '\'' | '`' | '{' | '[') if word.is_empty() => Some(enclosed_length(text)),
        Some('(' | '[') if !word.is_empty() => Some(word.len() + enclosed_length(after)),
        Some('\'') if word == "b" => Some(word.len() + enclosed_length(after)),
        Some(':') if is_error_class => Some(text.len()),
        _ if !word.is_empty() && after.starts_with(".py") => Some(word.len() + ".py".len()),
        _ => (is_error_class || is_literal || word.contains('_')).then_some(word.len()),
    }
}

/// `text` begins with a quote or a bracket.
fn enclosed_length(text: &str) -> usize {
    let mut depth = 0;
    let mut quote = None;
    let mut letters = text.char_indices();
    while let Some((index, letter)) = letters.next() {
        match (quote, letter) {
            (Some(_), '\\') => _ = letters.next(),
            (Some(open), _) if open == letter => quote = None,
            (None, '"' | '\'' | '`') => quote = Some(letter),
            (None, '{' | '[' | '(') => depth += 1,
            (None, '}' | ']' | ')') => depth -= 1,
            _ => {}
        }
        if depth == 0 && quote.is_none() {
            return index + letter.len_utf8();
        }
    }
    text.len()
}

fn first_word(text: &str) -> &str {
    let end = text.find(|letter| !is_in_word(letter)).unwrap_or(text.len());
    &text[..end]
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

#[cfg(test)]
mod tests {
    use super::split_code;

    #[test]
    fn values_and_names_are_code_and_the_words_between_them_are_not() {
        for expected in [
            r#"c1's request «"say \"hé\""» didn't get «echo_ok» (in time), but «None»."#,
            r#"The nodes' «merge(a, b)» in «main.py» gave «{"a": ["}"]}», not «b'one'» or «'two'»."#,
            "n1 raised «KeyError: word»",
            r#"It returned «["long…»"#,
        ] {
            let text = expected.replace(['«', '»'], "");
            let mark = |super::MessageSpan { text: part, is_code }| {
                if is_code { format!("«{part}»") } else { part.to_owned() }
            };
            assert_eq!(split_code(&text).into_iter().map(mark).collect::<String>(), expected);
        }
    }
}
