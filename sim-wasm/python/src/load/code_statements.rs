//! Lists the statements of a program's functions, so that a story can rank the lines that ran.

use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::ops::RangeInclusive;
use trace::{Diagnostic, Origin};

/// A simple statement, or the expression in the head of an `if`, `elif`, `while` or `for`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CodeStatement<'a> {
    /// The first of these is the line that a node reports when it runs the statement.
    pub lines: RangeInclusive<u32>,
    pub text: &'a str,
    /// The text of what it assigns to, or of the object whose method it calls.
    pub target: &'a str,
    /// For a head, the last line that depends on it.
    pub block_end: Option<u32>,
    pub function_lines: RangeInclusive<u32>,
}

/// # Errors
/// Returns a syntax error.
pub fn code_statements(text: &str) -> Result<Vec<CodeStatement<'_>>, Diagnostic> {
    let source = SourceText::new(text, Origin::Program);
    let module =
        SourceText::new(&crate::load::own_files::without_invariants(text), Origin::Program).parse()?;
    let mut lister = StatementLister { source, text, function: None, statements: Vec::new() };
    lister.visit_body(&module.body);
    lister.statements.sort_by_key(|statement| *statement.lines.start());
    Ok(lister.statements)
}

struct StatementLister<'a> {
    source: SourceText<'a>,
    text: &'a str,
    function: Option<RangeInclusive<u32>>,
    statements: Vec<CodeStatement<'a>>,
}

impl StatementLister<'_> {
    fn line(&self, offset: TextSize) -> u32 {
        self.source.position(offset.to_usize()).line
    }

    fn add(&mut self, range: TextRange, target: Option<&Expr>, block: Option<&Stmt>) {
        let Some(function_lines) = self.function.clone() else { return };
        self.statements.push(CodeStatement {
            lines: self.line(range.start())..=self.line(range.end()),
            text: &self.text[range],
            target: target.map_or("", |target| &self.text[target.range()]),
            block_end: block.map(|block| self.line(block.end())),
            function_lines,
        });
    }
}

fn target_of(stmt: &Stmt) -> Option<&Expr> {
    match stmt {
        Stmt::Assign(assignment) => assignment.targets.first(),
        Stmt::AugAssign(assignment) => Some(&assignment.target),
        Stmt::AnnAssign(assignment) => Some(&assignment.target),
        Stmt::Delete(deletion) => deletion.targets.first(),
        Stmt::Expr(call) => Some(&call.value.as_call_expr()?.func.as_attribute_expr()?.value),
        _ => None,
    }
}

impl<'a> Visitor<'a> for StatementLister<'_> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        let outer = self.function.clone();
        match stmt {
            Stmt::FunctionDef(_) => self.function = Some(self.line(stmt.start())..=self.line(stmt.end())),
            Stmt::If(block) => {
                let tests = block.elif_else_clauses.iter().filter_map(|clause| clause.test.as_ref());
                for test in tests.chain([&*block.test]) {
                    self.add(test.range(), None, Some(stmt));
                }
            }
            Stmt::While(block) => self.add(block.test.range(), None, Some(stmt)),
            Stmt::For(block) => self.add(block.iter.range(), Some(&block.target), Some(stmt)),
            Stmt::Expr(docstring) if docstring.value.is_string_literal_expr() => {}
            _ if crate::syntax::edits::may_follow_semicolon(stmt) => {
                self.add(stmt.range(), target_of(stmt), None)
            }
            _ => {}
        }
        walk_stmt(self, stmt);
        self.function = outer;
    }
}
