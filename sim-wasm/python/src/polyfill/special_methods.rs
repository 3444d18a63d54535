//! The interpreter ignores some special methods. If a program defines its own truth, its conditions
//! go through the library.

use super::Polyfiller;
use super::library::PREFIX;
use super::scopes::for_clauses;
use ruff_python_ast::{BoolOp, Expr, ExprBoolOp, ExprCall, Stmt, UnaryOp};
use ruff_text_size::Ranged;

impl Polyfiller<'_> {
    pub(super) fn redirect_condition(&mut self, condition: &Expr) {
        if self.facts.features.has_truth && !condition.is_compare_expr() {
            self.edits.wrap(condition, "truth.bool_");
        }
    }

    /// `filter(bool, queues)` and `key=bool` must ask the objects too. Elsewhere, `bool` may stand for the type.
    pub(super) fn redirect_bool_callback(&mut self, call: &ExprCall) {
        let takes_function = matches!(self.builtin_name(&call.func), Some("filter" | "map"));
        let first = call.arguments.args.first().filter(|_| takes_function);
        let callback = first.or_else(|| Some(&call.arguments.find_keyword("key")?.value));
        if let Some(callback) = callback.filter(|callback| self.builtin_name(callback) == Some("bool"))
            && self.facts.features.has_truth
        {
            self.edits.replace(callback.range(), &format!("{PREFIX}truth.bool_"));
        }
    }

    pub(super) fn redirect_conditions(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::If(block) => {
                self.redirect_condition(&block.test);
                let conditions = block.elif_else_clauses.iter().filter_map(|clause| clause.test.as_ref());
                conditions.for_each(|condition| self.redirect_condition(condition));
            }
            Stmt::While(block) => self.redirect_condition(&block.test),
            Stmt::Assert(assertion) => self.redirect_condition(&assertion.test),
            Stmt::Match(block) => {
                let guards = block.cases.iter().filter_map(|case| case.guard.as_deref());
                guards.for_each(|guard| self.redirect_condition(guard));
            }
            _ => {}
        }
    }

    pub(super) fn redirect_operators(&mut self, expr: &Expr) {
        let special = &self.facts.features;
        match expr {
            Expr::If(choice) => self.redirect_condition(&choice.test),
            Expr::UnaryOp(unary) if unary.op == UnaryOp::Not => self.redirect_condition(&unary.operand),
            Expr::BoolOp(operation) if special.has_truth => self.redirect_and_or(operation),
            Expr::Compare(comparison) => self.redirect_comparison(comparison),
            _ => {
                let conditions = for_clauses(expr).iter().flat_map(|clause| &clause.ifs);
                conditions.for_each(|condition| self.redirect_condition(condition));
            }
        }
    }

    fn redirect_and_or(&mut self, operation: &ExprBoolOp) {
        if operation.op == BoolOp::And {
            self.edits.wrap(operation, "truth.and_result");
        }
        for operand in operation.values.iter().rev().skip(1) {
            self.edits.wrap(operand, &format!("truth.{}_operand", operation.op));
        }
    }
}
