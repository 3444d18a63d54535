//! Removes what comes along when people copy a history from a terminal, a REPL, an editor or an issue.
//!
//! Architecture Invariant: every line keeps its number, and no line that looks like an operation is dropped.

use super::log;
use std::borrow::Cow;

/// The start of an ANSI escape sequence.
const COLOUR_CODE: &str = "\u{1b}[";

/// Editors and chat programs put these in place of `"`.
pub const CURLY_QUOTES: [char; 3] = ['“', '”', '„'];

pub fn clean(mut text: Cow<'_, str>) -> Cow<'_, str> {
    if text.contains(COLOUR_CODE) {
        text = without_colours(&text).into();
    }
    if !text.contains('"') && text.contains(CURLY_QUOTES) {
        text = text.replace(CURLY_QUOTES, "\"").into();
    }
    let mut lines: Vec<&str> = text.split('\n').map(without_quoting).collect();
    remove_fences(&mut lines);
    remove_line_numbers(&mut lines);
    lines.iter_mut().for_each(|line| *line = without_prompt(line));
    let length = lines.iter().map(|line| line.len() + 1).sum::<usize>() - 1;
    if length == text.len() { text } else { lines.join("\n").into() }
}

fn without_colours(text: &str) -> String {
    let mut parts = text.split(COLOUR_CODE);
    let start = parts.next();
    let rest = parts.map(|part| {
        let command =
            part.trim_start_matches(|character: char| character.is_ascii_digit() || character == ';');
        command.strip_prefix(['m', 'K']).unwrap_or(part)
    });
    start.into_iter().chain(rest).collect()
}

/// Removes the `> ` of a quotation and invisible characters, such as the byte order mark of an appended file.
fn without_quoting(line: &str) -> &str {
    let is_invisible = |character: char| matches!(character, '\u{feff}' | '\u{200b}' | '\u{a0}');
    let is_margin =
        |character: char| character == '>' || character.is_whitespace() || is_invisible(character);
    let content = line.trim_start_matches(is_margin);
    let is_indented = line[..line.len() - content.len()].bytes().all(|byte| byte.is_ascii_whitespace());
    (if is_indented { line } else { content }).trim_end_matches(is_invisible)
}

fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let language = line.trim_start_matches(['`', '~']).trim_start();
    (line.starts_with("```") || line.starts_with("~~~")) && !language.contains([':', '[', '{', '('])
}

/// Removes Markdown's fences and backticks, and the prose around complete code blocks.
fn remove_fences(lines: &mut [&str]) {
    let fences = lines.iter().filter(|line| is_fence(line)).count();
    let has_blocks = fences > 0 && fences.is_multiple_of(2);
    let mut is_inside = false;
    for line in lines {
        if is_fence(line) {
            *line = "";
            is_inside = !is_inside;
            continue;
        }
        if line.trim_start().starts_with('`') || line.trim_end().ends_with("```") {
            *line = line.trim().trim_matches('`');
        }
        if has_blocks && !is_inside && !looks_like_operation(line) {
            *line = "";
        }
    }
}

fn looks_like_operation(line: &str) -> bool {
    let content = line.trim_start().trim_start_matches(['[', '(']);
    let is_record =
        content.starts_with('#') && content.split(' ').next().is_some_and(|tag| tag.contains('{'));
    let is_timed = content.strip_prefix('@').is_some_and(|time| time.starts_with(char::is_numeric));
    let is_step = ["r(", "w(", "r ", "w "].iter().any(|start| content.starts_with(start));
    content.starts_with('{')
        || is_step
        || is_record
        || is_timed
        || is_ellipsis(line)
        || log::has_operations(line)
}

/// Returns whether the text stands for something that was left out.
pub fn is_ellipsis(text: &str) -> bool {
    matches!(text.trim(), "..." | "…" | "[...]" | "[…]")
}

struct NumberedLine<'a> {
    number: u64,
    text: &'a str,
}

/// Splits `12: text` into the number and the text.
fn split_number(line: &str) -> Option<NumberedLine<'_>> {
    let line = line.trim_start();
    let (digits, rest) = line.split_at(line.find(|next: char| !next.is_ascii_digit()).unwrap_or(line.len()));
    let after_bar = rest.trim_start().strip_prefix(['|', '│']);
    let after_space = (rest.is_empty() || rest.starts_with(char::is_whitespace)).then_some(rest);
    let after_mark = rest.strip_prefix([':', '.', ')']);
    let text = after_bar.or(after_mark).or(after_space)?;
    Some(NumberedLine { number: digits.parse().ok()?, text })
}

/// Removes the numbers if all lines have one and they increase. In `0 :invoke :read nil`, the number is a process.
fn remove_line_numbers(lines: &mut [&str]) {
    let filled = lines.iter().filter(|line| !line.trim().is_empty());
    let Some(numbered) = filled.map(|line| split_number(line)).collect::<Option<Vec<_>>>() else { return };
    let first = numbered.iter().map(|line| line.text.trim()).find(|rest| !rest.is_empty());
    if first.is_some_and(|rest| !rest.starts_with(':'))
        && numbered.is_sorted_by(|one, next| one.number < next.number)
    {
        lines.iter_mut().for_each(|line| *line = split_number(line).map_or("", |line| line.text));
    }
}

/// Removes a `//` comment, a shell's command, or a REPL's prompt such as `user=>`, `user>`, `#_=>` and `=>`.
fn without_prompt(line: &str) -> &str {
    let content = line.trim_start();
    if content.starts_with("//") || content.starts_with("$ ") {
        return "";
    }
    let after_name =
        content.trim_start_matches(|next: char| next.is_alphanumeric() || ".-_#=".contains(next));
    match after_name.strip_prefix('>') {
        // The user asked for the value of a name, which the next lines show.
        Some(input)
            if !input.trim().contains(|next: char| " \t\"()[]{}".contains(next)) && !is_ellipsis(input) =>
        {
            if content.starts_with("#_") {
                input
            } else {
                ""
            }
        }
        Some(input) => input,
        None => line,
    }
}
