//! Prints a set of small integers in CPython's order.

use super::Polyfiller;
use super::kinds::ValueKind;
use ruff_python_ast::{Expr, ExprCall};

impl Polyfiller<'_> {
    pub(super) fn show_arguments(&mut self, call: &ExprCall) {
        if call.func.as_name_expr().is_some_and(|name| matches!(&*name.id, "log" | "print" | "repr" | "str"))
        {
            call.arguments.args.iter().for_each(|argument| self.show(argument));
        }
    }

    pub(super) fn show(&mut self, value: &Expr) {
        if self.kinds.kind(value) == ValueKind::Set {
            self.edits.wrap(value, "set_display.ordered");
        }
    }
}
