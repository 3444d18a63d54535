//! Notes for the uses of classes and exceptions whose result still differs from CPython's.

use super::Polyfiller;
use super::object_features::last_name;
use ruff_python_ast::{ExceptHandler, Expr, Stmt, StmtAssign, StmtTry};
use ruff_text_size::{Ranged, TextRange};
use trace::{Diagnostic, Severity};

impl Polyfiller<'_> {
    pub(super) fn note_object_difference(&mut self, range: TextRange, difference: &str, advice: &str) {
        let diagnostic = self.source.diagnostic_at(
            range,
            format!("in this playground's Python, {difference}"),
            advice.to_owned(),
        );
        self.notes.push(Diagnostic { severity: Severity::Note, ..diagnostic });
    }

    pub(super) fn note_object_differences(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::Assign(assignment) => self.note_assignment(assignment),
            Stmt::Try(block) => self.note_connection_errors(block),
            _ => {}
        }
    }

    fn note_assignment(&mut self, assignment: &StmtAssign) {
        let is_attribute = |expr: &Expr, name: &str| {
            expr.as_attribute_expr().is_some_and(|attribute| attribute.attr.as_str() == name)
        };
        let (target, value) = (&assignment.targets[0], &*assignment.value);
        let is_namespace = is_attribute(value, "__dict__")
            || value.as_call_expr().is_some_and(|call| self.builtin_name(&call.func) == Some("vars"));
        let is_changed = |name: &str| {
            let mut rests = self.source.text.split(name).skip(1);
            rests.any(|rest| {
                rest.starts_with(".update(")
                    || (rest.starts_with('[')
                        && rest.lines().next().is_some_and(|line| line.contains("] = ")))
            })
        };
        if is_attribute(target, "__class__") || is_attribute(target, "__dict__") {
            let difference = "this assignment doesn't change the class or the fields";
            self.note_object_difference(target.range(), difference, "Create a new object, or use `setattr`.");
        } else if is_namespace && last_name(target).is_some_and(is_changed) {
            self.note_object_difference(
                value.range(),
                "this dict is a copy of the fields",
                "Change a field with `setattr`.",
            );
        }
    }

    fn note_connection_errors(&mut self, block: &StmtTry) {
        let kinds = block
            .handlers
            .iter()
            .filter_map(|ExceptHandler::ExceptHandler(handler)| handler.type_.as_deref());
        let is_specific =
            |kind: &&Expr| matches!(last_name(kind), Some("ConnectionRefusedError" | "ConnectionResetError"));
        let mut kinds = kinds.skip_while(|kind| !is_specific(kind));
        let is_connection_error =
            |kind: &Expr| last_name(kind).is_some_and(|name| name.starts_with("Connection"));
        if let Some(first) = kinds.next()
            && kinds.any(is_connection_error)
        {
            let advice =
                "Put `connect` into a `try` of its own, to tell a refused connection from a broken one.";
            self.note_object_difference(
                first.range(),
                "all connection errors are one class, so this catches them all",
                advice,
            );
        }
    }
}
