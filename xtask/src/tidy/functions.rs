//! Limits the length of Rust and JavaScript functions. There is no parser here: a function ends at the first
//! closing brace that has the indentation of its first line.

use crate::tidy::rules::{RepositoryFile, indentation};
use crate::tidy::{StyleRule, StyleViolation};

/// The count includes the signature and the closing brace.
const LINES_MAX: usize = 39;

const MODIFIERS: [&str; 8] = ["pub", "const", "async", "unsafe", "extern", "\"C\"", "export", "default"];

pub fn check(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    let starts_function = match source.extension() {
        "rs" => starts_rust_function,
        "js" | "mjs" | "ts" => starts_javascript_function,
        _ => return Vec::new(),
    };
    let lines: Vec<&str> = source.text.lines().collect();
    let check_function = |start: usize| {
        let length = function_length(&lines[start..]).filter(|length| *length > LINES_MAX)?;
        let message = format!("the function has {length} lines, but the limit is {LINES_MAX}; split it");
        Some(source.violation(start + 1, StyleRule::FunctionLength, message))
    };
    (0..lines.len()).filter(|index| starts_function(lines[*index])).filter_map(check_function).collect()
}

fn first_word_after_modifiers(line: &str) -> &str {
    let is_modifier = |word: &&str| MODIFIERS.contains(word) || word.starts_with("pub(");
    line.split_whitespace().find(|word| !is_modifier(word)).unwrap_or_default()
}

fn starts_rust_function(line: &str) -> bool {
    first_word_after_modifiers(line) == "fn"
}

/// Matches function declarations, and arrow functions with a block, which include test bodies.
fn starts_javascript_function(line: &str) -> bool {
    first_word_after_modifiers(line) == "function" || line.ends_with("=> {")
}

/// Returns the length of the function that starts on the first line. A declaration ends at its semicolon.
fn function_length(lines: &[&str]) -> Option<usize> {
    let depth = indentation(lines.first()?);
    let is_last = |(index, line): (usize, &&str)| {
        let is_signature = index == 0 || line.trim_start().starts_with(')');
        let closes = line.trim_start().starts_with('}') || (is_signature && line.ends_with(['}', ';']));
        closes && indentation(line) == depth
    };
    lines.iter().enumerate().position(is_last).map(|index| index + 1)
}
