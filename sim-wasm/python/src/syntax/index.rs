//! A flat list of a file's statements and expressions, for looking up the code around an error.

use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, ExprName, Stmt, StmtFunctionDef};
use ruff_text_size::{Ranged, TextLen, TextRange, TextSize};
use trace::TracebackFrame;

/// In both lists, a node comes before the nodes inside it.
pub struct SyntaxIndex<'a> {
    pub source: SourceText<'a>,
    pub body: &'a [Stmt],
    pub statements: Vec<&'a Stmt>,
    pub expressions: Vec<&'a Expr>,
    pub functions: Vec<&'a StmtFunctionDef>,
}

impl<'a> Visitor<'a> for SyntaxIndex<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.statements.push(stmt);
        self.functions.extend(stmt.as_function_def_stmt());
        walk_stmt(self, stmt);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.expressions.push(expr);
        walk_expr(self, expr);
    }
}

impl<'a> SyntaxIndex<'a> {
    pub fn new(source: SourceText<'a>, body: &'a [Stmt]) -> Self {
        let mut index =
            Self { source, body, statements: Vec::new(), expressions: Vec::new(), functions: Vec::new() };
        index.visit_body(body);
        index
    }

    pub const fn span(&'a self, range: TextRange) -> CodeSpan<'a> {
        CodeSpan { file: self, range }
    }

    /// Returns a line, counted from 1, without the white space around it.
    pub fn line(&'a self, line: u32) -> CodeSpan<'a> {
        let mut lines = self.source.text.split_inclusive('\n');
        let start: TextSize =
            lines.by_ref().take(line.saturating_sub(1) as usize).map(TextLen::text_len).sum();
        let text = lines.next().unwrap_or_default().trim_end();
        let end = start + text.text_len();
        self.span(TextRange::new(end - text.trim_start().text_len(), end))
    }

    pub fn names(&self) -> impl Iterator<Item = &'a ExprName> {
        self.expressions.iter().filter_map(|expr| expr.as_name_expr())
    }

    /// Returns the parameters of a function and the variables that it assigns, except in nested functions.
    pub fn locals(&'a self, function: &'a StmtFunctionDef) -> Vec<&'a str> {
        let assigned =
            self.names().filter(|name| name.ctx.is_store() && self.span(name.range).is_in(function));
        let parameters = function.parameters.iter().map(|parameter| parameter.name().as_str());
        parameters.chain(assigned.map(|name| name.id.as_str())).collect()
    }

    /// Returns whether a function has a `global` or `nonlocal` statement for the name.
    pub fn declares(&self, function: &StmtFunctionDef, name: &str) -> bool {
        self.statements.iter().filter(|stmt| function.range.contains_range(stmt.range())).any(|stmt| {
            match stmt {
                Stmt::Global(global) => global.names.iter().any(|declared| declared == name),
                Stmt::Nonlocal(nonlocal) => nonlocal.names.iter().any(|declared| declared == name),
                _ => false,
            }
        })
    }
}

/// A piece of a file's original text.
#[derive(Clone, Copy)]
pub struct CodeSpan<'a> {
    pub file: &'a SyntaxIndex<'a>,
    pub range: TextRange,
}

impl<'a> CodeSpan<'a> {
    pub fn text(self) -> &'a str {
        &self.file.source.text[self.range]
    }

    pub fn line(self) -> u32 {
        self.file.source.position(self.range.start().to_usize()).line
    }

    /// Returns the statements around the span's start, innermost first.
    pub fn statements(self) -> impl Iterator<Item = &'a Stmt> {
        self.file
            .statements
            .iter()
            .rev()
            .copied()
            .filter(move |stmt| stmt.range().contains(self.range.start()))
    }

    /// Returns the functions around the span, innermost first. Decorators are outside their function.
    pub fn functions(self) -> impl Iterator<Item = &'a StmtFunctionDef> {
        let functions = self.file.functions.iter().rev().copied();
        functions
            .filter(move |function| (function.name.start()..function.end()).contains(&self.range.start()))
    }

    /// Returns whether this is the innermost function around the span.
    pub fn is_in(self, function: &StmtFunctionDef) -> bool {
        function.range.contains_range(self.range)
            && self.functions().next().is_some_and(|innermost| std::ptr::eq(innermost, function))
    }

    /// Returns the expressions that start in the span, outermost first.
    pub fn expressions(self) -> impl Iterator<Item = &'a Expr> {
        self.file.expressions.iter().copied().filter(move |expr| self.range.contains(expr.start()))
    }

    /// Extends the span over the following lines of the expressions that start in it.
    pub fn with_continuation(self) -> Self {
        self.file.span(self.expressions().fold(self.range, |range, expr| range.cover(expr.range())))
    }

    pub fn frame(self) -> TracebackFrame {
        let function = self.functions().next().map(|function| function.name.to_string());
        TracebackFrame { function, ..self.file.source.frame(self.range) }
    }
}
