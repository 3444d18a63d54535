//! Finds the names that a module, class or function binds.

use ruff_python_ast::visitor::{Visitor, walk_except_handler, walk_expr, walk_pattern, walk_stmt};
use ruff_python_ast::{Alias, Comprehension, ExceptHandler, Expr, ExprContext, Identifier, Pattern, Stmt};
use std::collections::BTreeSet;

/// Collects the names that are bound directly in a body, or declared `global` in its functions.
#[derive(Default)]
pub struct ScopeBindings {
    pub bound: BTreeSet<String>,
    pub classes: BTreeSet<String>,
    pub globals: BTreeSet<String>,
    /// The number of enclosing functions and classes.
    depth: usize,
}

impl ScopeBindings {
    pub fn of(body: &[Stmt]) -> Self {
        let mut bindings = Self::default();
        bindings.visit_body(body);
        bindings
    }

    fn bind(&mut self, name: &str) {
        // All files share the prelude's names.
        if self.depth == 0 && !name.starts_with("_sim_") {
            self.bound.insert(name.to_owned());
        }
    }

    fn visit_nested(&mut self, body: &[Stmt]) {
        self.depth += 1;
        for stmt in body {
            self.visit_stmt(stmt);
        }
        self.depth -= 1;
    }
}

impl<'a> Visitor<'a> for ScopeBindings {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => {
                self.bind(&function.name);
                self.visit_nested(&function.body);
            }
            Stmt::ClassDef(class) => {
                self.bind(&class.name);
                if self.depth == 0 {
                    self.classes.insert(class.name.to_string());
                }
                self.visit_nested(&class.body);
            }
            Stmt::Global(global) => self.globals.extend(global.names.iter().map(ToString::to_string)),
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_annotation(&mut self, _: &'a Expr) {}

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) if name.ctx == ExprContext::Store => self.bind(&name.id),
            Expr::Lambda(_) => {}
            _ => walk_expr(self, expr),
        }
    }

    fn visit_comprehension(&mut self, comprehension: &'a Comprehension) {
        self.visit_expr(&comprehension.iter);
        comprehension.ifs.iter().for_each(|test| self.visit_expr(test));
    }

    fn visit_except_handler(&mut self, handler: &'a ExceptHandler) {
        exception_name(handler).into_iter().for_each(|name| self.bind(name));
        walk_except_handler(self, handler);
    }

    fn visit_pattern(&mut self, pattern: &'a Pattern) {
        captured_name(pattern).into_iter().for_each(|name| self.bind(name));
        walk_pattern(self, pattern);
    }

    fn visit_alias(&mut self, alias: &'a Alias) {
        bound_name(alias).into_iter().for_each(|name| self.bind(name));
    }
}

pub const fn exception_name(handler: &ExceptHandler) -> Option<&Identifier> {
    let ExceptHandler::ExceptHandler(handler) = handler;
    handler.name.as_ref()
}

/// Returns the name that the pattern itself binds, ignoring its subpatterns.
pub const fn captured_name(pattern: &Pattern) -> Option<&Identifier> {
    match pattern {
        Pattern::MatchAs(capture) => capture.name.as_ref(),
        Pattern::MatchStar(rest) => rest.name.as_ref(),
        Pattern::MatchMapping(mapping) => mapping.rest.as_ref(),
        _ => None,
    }
}

/// Returns the name that an import binds. `import a.b` can't be renamed with `as`, so it returns `None`.
pub fn bound_name(alias: &Alias) -> Option<&Identifier> {
    alias.asname.as_ref().or_else(|| Some(&alias.name).filter(|name| !name.contains(['.', '*'])))
}
