//! Finds the lines where a program depends on a difference from CPython that `polyfill` doesn't remove.
//!
//! Architecture Invariant: a note needs evidence in the source. Missing a dependence is better than a false alarm.

mod classes;
mod kinds;
mod library;
mod names;
mod numbers;
mod objects;
mod sets;
mod text;

pub use kinds::ProgramKinds;

use crate::syntax::index::SyntaxIndex;
use crate::syntax::scan::without_comments;
use crate::syntax::text::SourceText;
use kinds::{FileKinds, ValueKind};
use names::FileNames;
use ruff_python_ast::{Expr, ExprAttribute, ExprCall, ModModule, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange};
use trace::{Diagnostic, Origin, Severity};

/// A run keeps only a limited number of diagnostics, and errors matter more than notes.
const NOTES_MAX: usize = 10;

/// A finding can cost a pass over the file, and a line can have several.
const FINDINGS_MAX: usize = 10 * NOTES_MAX;

const LOGGING_FUNCTIONS: [&str; 7] = ["debug", "error", "exception", "info", "log", "print", "warning"];

#[derive(Clone, Copy)]
struct Difference {
    message: &'static str,
    advice: &'static str,
}

struct FoundDifference {
    range: TextRange,
    difference: Difference,
}

/// Returns at most one note per line. A scenario gets only those about its classes.
pub fn notes_on_differences(
    source: SourceText<'_>,
    module: &ModModule,
    kinds: &ProgramKinds,
) -> Vec<Diagnostic> {
    let code = without_comments(source.text);
    let file = SyntaxIndex::new(SourceText { text: &code, ..source }, &module.body);
    let mut found = classes::differences(&file);
    if source.origin == Origin::Program {
        found.extend(in_expressions(&file, &FileKinds::of(module, kinds.clone())));
    }
    found.sort_by_key(|found| found.range.start());
    found.dedup_by(|later, earlier| {
        !source.text[TextRange::new(earlier.range.start(), later.range.start())].contains('\n')
    });
    let note = |FoundDifference { range, difference }: FoundDifference| Diagnostic {
        severity: Severity::Note,
        ..source.diagnostic_at(range, difference.message.to_owned(), difference.advice.to_owned())
    };
    found.into_iter().take(NOTES_MAX).map(note).collect()
}

fn in_expressions(file: &SyntaxIndex<'_>, kinds: &FileKinds) -> Vec<FoundDifference> {
    let names = FileNames::of(file, kinds);
    let mut found = Vec::new();
    let mut ancestors: Vec<&Expr> = Vec::new();
    for expr in &file.expressions {
        while ancestors.pop_if(|outer| !outer.range().contains_range(expr.range())).is_some() {}
        let site = ExpressionSite { file, kinds, names: &names, expr, ancestors: &ancestors };
        found.extend(site.difference().map(|difference| FoundDifference { range: expr.range(), difference }));
        ancestors.push(expr);
        if found.len() >= FINDINGS_MAX {
            break;
        }
    }
    found
}

/// An expression with the code around it.
struct ExpressionSite<'a> {
    file: &'a SyntaxIndex<'a>,
    kinds: &'a FileKinds,
    names: &'a FileNames<'a>,
    expr: &'a Expr,
    /// The expressions around it, outermost first.
    ancestors: &'a [&'a Expr],
}

impl<'a> ExpressionSite<'a> {
    fn difference(&self) -> Option<Difference> {
        let by_kind = match self.kinds.kind(self.expr) {
            ValueKind::Set | ValueKind::ListOfSet | ValueKind::List => self.order_of_set(),
            _ => self.object_model(),
        };
        by_kind.or_else(|| self.text_of_value()).or_else(|| self.number()).or_else(|| self.library())
    }

    /// Returns whether the expression only reaches the log or the text of an error, where a difference is harmless.
    fn is_only_shown(&self) -> bool {
        let is_logging = |expr: &Expr| {
            expr.as_call_expr().is_some_and(|call| LOGGING_FUNCTIONS.contains(&called_name(call)))
        };
        let is_representation = |function: &str| matches!(function, "__repr__" | "__str__");
        let is_shown_by = |stmt: &Stmt| match stmt {
            Stmt::Assert(assertion) => !assertion.test.range().contains_range(self.expr.range()),
            _ => stmt.is_raise_stmt(),
        };
        self.ancestors.iter().any(|outer| is_logging(outer))
            || self.statements().next().is_some_and(is_shown_by)
            || self.file.span(self.expr.range()).functions().any(|function| is_representation(&function.name))
    }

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

    fn text_after(&self) -> &'a str {
        &self.file.source.text[self.expr.end().to_usize()..]
    }

    /// Returns the program's class that this value is an instance of.
    fn class_of(&self, value: &'a Expr) -> Option<&'a StmtClassDef> {
        if self.text(value) == "self" {
            return self.statements().find_map(Stmt::as_class_def_stmt);
        }
        let class = |value: &Expr| self.names.class(&value.as_call_expr()?.func);
        class(value).or_else(|| class(self.names.only_value(value)?))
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

/// Returns `a.f` for `a.f(...)`.
fn called_method(expr: &Expr) -> Option<&ExprAttribute> {
    expr.as_call_expr()?.func.as_attribute_expr()
}

fn range_of(body: &[Stmt]) -> TextRange {
    body.iter().map(Ranged::range).reduce(TextRange::cover).unwrap_or_default()
}

const fn leaves_loop(stmt: &Stmt) -> bool {
    matches!(stmt, Stmt::Break(_) | Stmt::Return(_) | Stmt::Raise(_))
}
