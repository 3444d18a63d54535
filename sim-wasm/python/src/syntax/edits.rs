//! Rewrites a source before it runs. No edit moves a line, so every error points at the line that the author
//! wrote.

use crate::syntax::scan::line_breaks;
use crate::syntax::text::SourceText;
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::{Ranged, TextRange, TextSize};

#[derive(Clone, Debug)]
pub struct TextEdit {
    pub range: TextRange,
    pub replacement: String,
}

/// Applies the edits, which must not overlap.
pub fn apply(source: &str, mut edits: Vec<TextEdit>) -> String {
    edits.sort_by_key(|edit| (edit.range.start(), edit.range.end()));
    let mut text = String::with_capacity(source.len());
    let mut copied = 0;
    for TextEdit { range, replacement } in &edits {
        push_source(&mut text, &source[copied..range.start().to_usize()]);
        text.push_str(replacement);
        copied = range.end().to_usize();
    }
    push_source(&mut text, &source[copied..]);
    text
}

/// After a semicolon, the parser takes a variable called `match` for the keyword, unless it is in parentheses.
fn push_source(text: &mut String, piece: &str) {
    let is_whole_name = |rest: &&str| !rest.starts_with(|next: char| next.is_alphanumeric() || next == '_');
    match piece.strip_prefix("match").filter(is_whole_name) {
        Some(rest) if text.trim_end_matches(' ').ends_with(';') => text.extend(["(match)", rest]),
        _ => text.push_str(piece),
    }
}

/// Adds edits that replace `ranges` with empty lines, and drops the edits inside those ranges.
pub fn blank_out(text: &str, ranges: &[TextRange], mut edits: Vec<TextEdit>) -> Vec<TextEdit> {
    edits.retain(|edit| !ranges.iter().any(|range| range.contains_range(edit.range)));
    edits.extend(
        ranges.iter().map(|range| TextEdit { range: *range, replacement: line_breaks(&text[*range]) }),
    );
    edits
}

pub fn insert(edits: &mut Vec<TextEdit>, at: TextSize, text: String) {
    edits.push(TextEdit { range: TextRange::empty(at), replacement: text });
}

pub const fn may_follow_semicolon(stmt: &Stmt) -> bool {
    matches!(
        stmt,
        Stmt::Expr(_)
            | Stmt::Assign(_)
            | Stmt::AugAssign(_)
            | Stmt::AnnAssign(_)
            | Stmt::Return(_)
            | Stmt::Delete(_)
            | Stmt::Pass(_)
            | Stmt::Break(_)
            | Stmt::Continue(_)
            | Stmt::Raise(_)
            | Stmt::Assert(_)
    )
}

/// Formats a location as arguments of a host call: the line, counted from 1, and the name of a given file.
pub fn location_arguments(source: SourceText<'_>, at: TextSize) -> String {
    let line = source.position(at.to_usize()).line;
    source.file.map_or_else(|| line.to_string(), |file| format!("{line}, {file:?}"))
}

/// Rewrites a top-level `every(100, gossip)` in given code to `every(100, lambda: gossip())`, so that a later
/// file can define the function.
pub fn late_bind_timers(body: &[Stmt]) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    for stmt in body {
        if let Stmt::Expr(statement) = stmt
            && let Expr::Call(call) = &*statement.value
            && let Expr::Name(timer) = &*call.func
            && ["every", "after"].contains(&timer.id.as_str())
            && let [_, function @ Expr::Name(_)] = &*call.arguments.args
        {
            insert(&mut edits, function.range().start(), "lambda: ".to_owned());
            insert(&mut edits, function.range().end(), "()".to_owned());
        }
    }
    edits
}

/// Replaces an import with assignments that span the same number of lines.
pub fn replace_import(source: &str, range: TextRange, mut assignments: Vec<String>) -> TextEdit {
    let lines = line_breaks(&source[range]);
    let has_next_statement =
        source[range.end().to_usize()..].trim_start_matches([' ', '\t']).starts_with(';');
    if has_next_statement
        && let Some((name, value)) = assignments.last().and_then(|last| last.split_once('='))
    {
        // The line breaks go inside brackets, or the following `;` would start a line.
        let last = format!("{name}=({value}{lines})");
        assignments.pop();
        assignments.push(last);
        return TextEdit { range, replacement: assignments.join(";") };
    }
    let text = if assignments.is_empty() { "pass".to_owned() } else { assignments.join(";") };
    TextEdit { range, replacement: text + &lines }
}
