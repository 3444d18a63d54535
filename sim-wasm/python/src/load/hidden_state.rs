//! Finds out whether a program may keep state outside its top-level variables. If it does, a search can't compare two
//! of its states by these variables.

use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, ModModule, Parameters, Stmt};
use std::collections::BTreeSet;

/// Errs on the safe side: any class, closure or mutable default argument counts.
pub fn may_hide_state(modules: &[ModModule], variables: BTreeSet<&str>) -> bool {
    let mut finder = HiddenStateFinder { variables, depth: 0, is_found: false };
    modules.iter().for_each(|module| finder.visit_body(&module.body));
    finder.is_found
}

struct HiddenStateFinder<'a> {
    variables: BTreeSet<&'a str>,
    /// The number of functions around the statement.
    depth: usize,
    is_found: bool,
}

impl<'a> Visitor<'a> for HiddenStateFinder<'_> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.is_found |= match stmt {
            Stmt::ClassDef(_) => true,
            Stmt::FunctionDef(function) => self.depth > 0 || has_mutable_default(&function.parameters),
            Stmt::Global(global) => global.names.iter().any(|name| !self.variables.contains(name.as_str())),
            _ => false,
        };
        let depth = self.depth;
        self.depth += usize::from(stmt.is_function_def_stmt());
        walk_stmt(self, stmt);
        self.depth = depth;
    }

    /// `every` keeps its callback, and a lambda in a function can hold that function's variables.
    fn visit_expr(&mut self, expr: &'a Expr) {
        // Without a class, an assigned attribute belongs to a function.
        self.is_found |= expr.as_attribute_expr().is_some_and(|attribute| attribute.ctx.is_store());
        if let Expr::Call(call) = expr {
            let is_every = call.func.as_name_expr().is_some_and(|name| name.id == "every")
                || call.func.as_attribute_expr().is_some_and(|attribute| attribute.attr.as_str() == "every");
            self.is_found |=
                is_every && self.depth > 0 && call.arguments.args.iter().any(Expr::is_lambda_expr);
        }
        walk_expr(self, expr);
    }
}

fn has_mutable_default(parameters: &Parameters) -> bool {
    let mut defaults = parameters.iter_non_variadic_params().filter_map(|parameter| parameter.default());
    defaults
        .any(|default| !(default.is_literal_expr() || default.is_name_expr() || default.is_unary_op_expr()))
}

#[cfg(test)]
mod tests {
    use crate::load::program::ProgramCode;

    #[test]
    fn state_outside_top_level_variables_is_found() {
        let hides = |source: &str| ProgramCode::new(&[], &[], source).unwrap().may_hide_state;
        assert!(!hides("n = 0\ndef f(step=1):\n    global n\n    n += step\n"));
        assert!(hides("def f():\n    global n\n    n = 1\n"));
        assert!(hides("def f(seen=[]):\n    seen.append(1)\n"));
        assert!(hides("def f():\n    f.calls = 1\n"));
        assert!(hides("class Counter:\n    n = 0\n"));
        assert!(hides("def f():\n    seen = []\n    def g():\n        seen.append(1)\n    return g\n"));
        assert!(hides(
            "from sim import every\ndef f():\n    seen = []\n    every(5, lambda: seen.append(1))\n"
        ));
    }
}
