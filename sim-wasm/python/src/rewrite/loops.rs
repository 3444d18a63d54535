//! Counts loop iterations and recursive calls, to locate code that doesn't end.

use super::{TextEdit, insert, location_arguments};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;

/// Inserts `_sim_tick(line)` into every loop iteration, and `_sim_recurse()` into every function that
/// calls itself. This is slow, so only the replay that locates an endless loop uses it.
pub struct LoopInstrumenter<'a> {
    source: SourceText<'a>,
    pub edits: Vec<TextEdit>,
}

impl<'a> LoopInstrumenter<'a> {
    pub const fn new(source: SourceText<'a>) -> Self {
        Self { source, edits: Vec::new() }
    }

    fn tick(&self, stmt: &Stmt) -> String {
        format!("_sim_tick({})", location_arguments(self.source, stmt.range().start()))
    }

    /// Ticks whenever the expression is evaluated, without changing its value.
    fn wrap(&mut self, expression: &Expr, tick: &str) {
        insert(&mut self.edits, expression.range().start(), format!("{tick} or ("));
        insert(&mut self.edits, expression.range().end(), ")".to_owned());
    }

    /// Ticks whenever execution enters the body.
    fn instrument_body(&mut self, body: &[Stmt], tick: &str) {
        match body.first() {
            Some(Stmt::If(block)) => self.wrap(&block.test, tick),
            Some(Stmt::While(block)) => self.wrap(&block.test, tick),
            Some(Stmt::For(block)) if !block.is_async => self.wrap(&block.iter, tick),
            Some(Stmt::Match(block)) => self.wrap(&block.subject, tick),
            Some(Stmt::Try(block)) => self.instrument_body(&block.body, tick),
            Some(first) if may_follow_semicolon(first) => {
                insert(&mut self.edits, first.range().start(), format!("{tick};"));
            }
            _ => {}
        }
    }
}

impl<'a> Visitor<'a> for LoopInstrumenter<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::While(block) => {
                let tick = self.tick(stmt);
                self.wrap(&block.test, &tick);
            }
            Stmt::For(block) => {
                let tick = self.tick(stmt);
                self.instrument_body(&block.body, &tick);
            }
            Stmt::FunctionDef(function) if calls_itself(function) => {
                self.instrument_body(&function.body, "_sim_recurse()");
            }
            _ => {}
        }
        walk_stmt(self, stmt);
    }
}

fn calls_itself(function: &StmtFunctionDef) -> bool {
    let mut finder = CallFinder { name: function.name.as_str(), is_found: false };
    finder.visit_body(&function.body);
    finder.is_found
}

struct CallFinder<'a> {
    name: &'a str,
    is_found: bool,
}

impl<'a> Visitor<'a> for CallFinder<'a> {
    fn visit_expr(&mut self, expression: &'a Expr) {
        let callee = expression.as_call_expr().and_then(|call| call.func.as_name_expr());
        self.is_found |= callee.is_some_and(|callee| callee.id == self.name);
        walk_expr(self, expression);
    }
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
