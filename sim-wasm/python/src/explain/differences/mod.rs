//! Finds the lines where a program depends on a difference from CPython that `polyfill` doesn't remove.
//!
//! Architecture Invariant: a note needs evidence in the source. Missing a dependence is better than a false alarm.

mod iterators;
mod objects;
mod sets;

use super::index::SyntaxIndex;
use crate::polyfill::{FileKinds, ValueKind};
use crate::source::SourceText;
use ruff_python_ast::{Expr, ExprCall, Stmt};
use ruff_text_size::{Ranged, TextRange};
use trace::{Diagnostic, Severity};

/// A run keeps only a limited number of diagnostics, and errors matter more than notes.
const NOTES_MAX: usize = 10;

/// A message and its advice.
type Difference = (&'static str, &'static str);

/// Returns at most one note per line.
pub fn differences(source: SourceText<'_>, body: &[Stmt], kinds: &FileKinds) -> Vec<Diagnostic> {
    let file = SyntaxIndex::new(source, body);
    let mut notes = Vec::new();
    let mut ancestors: Vec<&Expr> = Vec::new();
    for expr in &file.expressions {
        while ancestors.pop_if(|outer| !outer.range().contains_range(expr.range())).is_some() {}
        let site = ExpressionSite { file: &file, kinds, expr, ancestors: &ancestors };
        let difference = match kinds.kind(expr) {
            ValueKind::Set | ValueKind::ListOfSet => site.order_of_set(),
            ValueKind::Iterator => site.eager_iterator(),
            _ => site.object_model(),
        };
        notes.extend(difference.map(|(message, advice)| Diagnostic {
            severity: Severity::Note,
            ..source.diagnostic_at(expr.range(), message.to_owned(), advice.to_owned())
        }));
        ancestors.push(expr);
    }
    notes.dedup_by_key(|note| note.line());
    notes.truncate(NOTES_MAX);
    notes
}

/// An expression with the code around it.
struct ExpressionSite<'a> {
    file: &'a SyntaxIndex<'a>,
    kinds: &'a FileKinds,
    expr: &'a Expr,
    /// The expressions around it, outermost first.
    ancestors: &'a [&'a Expr],
}

impl<'a> ExpressionSite<'a> {
    /// The parent is at level 0.
    fn ancestor(&self, level: usize) -> Option<&'a Expr> {
        self.ancestors.iter().rev().nth(level).copied()
    }

    /// Returns the name of the standard function that an ancestor calls.
    fn function(&self, level: usize) -> Option<&'a str> {
        self.kinds.standard_function(self.ancestor(level)?.as_call_expr()?)
    }

    /// Returns the statements around the expression, innermost first.
    fn statements(&self) -> impl Iterator<Item = &'a Stmt> {
        self.file.span(self.expr.range()).statements()
    }

    /// Returns the body of the `for` loop that iterates over the expression.
    fn loop_body(&self) -> Option<&'a [Stmt]> {
        let block = self.statements().next()?.as_for_stmt()?;
        self.is(&block.iter).then_some(&block.body)
    }

    fn is(&self, expr: &Expr) -> bool {
        std::ptr::eq(self.expr, expr)
    }

    fn text(&self, node: &impl Ranged) -> &'a str {
        &self.file.source.text[node.range()]
    }

    fn expressions_in(&self, range: TextRange) -> impl Iterator<Item = &'a Expr> {
        self.file.expressions.iter().copied().filter(move |expr| range.contains_range(expr.range()))
    }

    fn statements_in(&self, range: TextRange) -> impl Iterator<Item = &'a Stmt> {
        self.file.statements.iter().copied().filter(move |stmt| range.contains_range(stmt.range()))
    }
}

/// Returns `f` for `f(...)` and for `a.f(...)`.
fn called_name(call: &ExprCall) -> &str {
    match &*call.func {
        Expr::Name(name) => &name.id,
        Expr::Attribute(attribute) => &attribute.attr,
        _ => "",
    }
}

fn range_of(body: &[Stmt]) -> TextRange {
    body.iter().map(Ranged::range).reduce(TextRange::cover).unwrap_or_default()
}

const fn leaves_loop(stmt: &Stmt) -> bool {
    matches!(stmt, Stmt::Break(_) | Stmt::Return(_) | Stmt::Raise(_))
}
