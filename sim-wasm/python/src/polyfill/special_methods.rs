//! The interpreter ignores some special methods. If a program defines its own truth, its conditions
//! go through the library. The other ignored methods get a note.

use super::Polyfiller;
use super::library::PREFIX;
use super::scopes::for_clauses;
use ruff_python_ast::{BoolOp, Expr, ExprBoolOp, ExprCall, Stmt, StmtClassDef, UnaryOp};
use ruff_text_size::Ranged;
use trace::{Diagnostic, Severity};

/// Special methods that never run, without their underscores, and what to do instead.
const IGNORED_METHODS: &[(&str, &str)] = &[
    (
        "getstate setstate reduce reduce_ex",
        "To change how `copy` works, define `__copy__` and `__deepcopy__`.",
    ),
    ("del class_getitem getattribute", "Give the method an ordinary name, and call it yourself."),
];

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

    /// The program still runs, because it may never need the method.
    pub(super) fn note_ignored_methods(&mut self, class: &StmtClassDef) {
        for method in class.body.iter().filter_map(Stmt::as_function_def_stmt) {
            let Some(advice) = advice_if_ignored(&method.name) else { continue };
            let (line, start) = self.source.position(method.name.start().to_usize());
            let columns = (start, start + method.name.range().len().to_u32());
            let message = format!("this playground's Python never calls `{}`", method.name);
            let diagnostic = self.source.diagnostic(line, columns, message, Some(advice.to_owned()));
            self.notes.push(Diagnostic { severity: Severity::Note, ..diagnostic });
        }
    }
}

fn advice_if_ignored(method: &str) -> Option<&'static str> {
    let name = method.strip_prefix("__")?.strip_suffix("__")?;
    let row = IGNORED_METHODS.iter().find(|(names, _)| names.split(' ').any(|ignored| ignored == name));
    row.map(|(_, advice)| *advice)
}
