//! Collects edits that nest like brackets. The caller edits an outer expression before the inner ones.

use super::library::PREFIX;
use crate::syntax::edits::TextEdit;
use crate::syntax::scan::line_before;
use ruff_text_size::{Ranged, TextRange, TextSize};

pub struct NestedEdits<'a> {
    text: &'a str,
    edits: Vec<TextEdit>,
    /// Insertions after an expression. They apply in reverse order, so the innermost comes first.
    suffixes: Vec<TextEdit>,
}

impl<'a> NestedEdits<'a> {
    pub const fn new(text: &'a str) -> Self {
        Self { text, edits: Vec::new(), suffixes: Vec::new() }
    }

    pub fn replace(&mut self, range: TextRange, text: &str) {
        // A keyword may touch the expression, as in `not[]`.
        let follows_word = self.text[..range.start().to_usize()].ends_with(char::is_alphanumeric);
        self.edits
            .push(TextEdit { range, replacement: format!("{}{text}", if follows_word { " " } else { "" }) });
    }

    pub fn prepend(&mut self, at: TextSize, text: &str) {
        self.replace(TextRange::empty(at), text);
    }

    pub fn append(&mut self, at: TextSize, text: &str) {
        self.suffixes.push(TextEdit { range: TextRange::empty(at), replacement: text.to_owned() });
    }

    /// Returns the text of the line up to this place.
    pub fn indentation(&self, at: TextSize) -> &'a str {
        line_before(self.text, at).trim_start_matches('\u{FEFF}')
    }

    pub fn surround(&mut self, expr: impl Ranged, before: &str, after: &str) {
        self.prepend(expr.start(), before);
        self.append(expr.end(), after);
    }

    /// Passes an expression to a function of the library, such as `deletion.Target`.
    pub fn wrap(&mut self, expr: impl Ranged, function: &str) {
        self.surround(expr, &format!("{PREFIX}{function}("), ")");
    }

    /// Works like [`Self::wrap`], and passes further arguments after the expression.
    pub fn wrap_with(&mut self, expr: impl Ranged, function: &str, arguments: &str) {
        self.surround(expr, &format!("{PREFIX}{function}("), &format!(",{arguments})"));
    }

    /// Replaces the operator that follows an operand with a comma.
    pub fn replace_with_comma(&mut self, operand: &impl Ranged, operator: &str) {
        self.replace(TextRange::at(self.token_after(operand), TextSize::of(operator)), ",");
    }

    /// Finds the next token after an expression. The expression's range doesn't include its parentheses, so
    /// these are skipped.
    pub fn token_after(&self, expr: &impl Ranged) -> TextSize {
        let mut rest = &self.text[expr.end().to_usize()..];
        loop {
            rest = rest.trim_start_matches(|next: char| next.is_whitespace() || matches!(next, ')' | '\\'));
            if !rest.starts_with('#') {
                return TextSize::of(self.text) - TextSize::of(rest);
            }
            rest = rest.trim_start_matches(|next| !matches!(next, '\n' | '\r'));
        }
    }

    pub fn finish(self) -> Vec<TextEdit> {
        self.suffixes.into_iter().rev().chain(self.edits).collect()
    }
}
