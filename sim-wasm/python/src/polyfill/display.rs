//! Makes two kinds of text equal to CPython's: a printed set of small integers, and the message of a caught `assert`.

use super::Polyfiller;
use super::kinds::ValueKind;
use ruff_python_ast::{CmpOp, Expr, ExprCall, StmtAssert};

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

    /// The interpreter adds the compared values to the message, unless the test is a plain `False`. They help in a
    /// traceback, so they stay if the program can't read the message.
    pub(super) fn keep_assertion_message(&mut self, assertion: &StmtAssert) {
        let features = &self.facts.features;
        // The instruction for `assert` also ignores the special methods for order and truth.
        let may_call_method = match assertion.test.as_compare_expr().map(|test| &*test.ops) {
            Some([CmpOp::Lt | CmpOp::LtE | CmpOp::Gt | CmpOp::GtE]) => features.has_order,
            Some(_) => false,
            None => features.has_truth,
        };
        if features.reads_assertions || may_call_method {
            self.edits.surround(&*assertion.test, "(not not (", "))");
        }
    }
}
