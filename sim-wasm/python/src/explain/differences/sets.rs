//! Finds code whose result depends on the order of a set. A plain loop over a set usually doesn't.

use super::{Difference, ExpressionSite, called_name, leaves_loop, range_of};
use crate::polyfill::ValueKind;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{CmpOp, Expr, Operator, Stmt};
use ruff_text_size::Ranged;

const SET_ORDER: Difference = (
    "this line depends on the order of a set, which is different in CPython",
    "In CPython, the order can even differ between two nodes. If it matters, use `min` or `sorted`.",
);

const OUTPUT_FUNCTIONS: [&str; 7] = ["debug", "error", "exception", "info", "log", "print", "warning"];

impl ExpressionSite<'_> {
    pub(super) fn order_of_set(&self) -> Option<Difference> {
        let depends = self.is_first_taken() || self.is_position_used() || self.is_joined();
        (depends && !self.is_only_shown() && !self.may_have_one_item()).then_some(SET_ORDER)
    }

    fn is_first_taken(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Attribute(method)) => &method.attr == "pop" && !self.is_drained(),
            Some(Expr::Call(_)) => self.function(0) == Some("iter") && self.function(1) == Some("next"),
            Some(Expr::Generator(generator)) => {
                matches!(&*generator.generators, [only] if self.is(&only.iter) && only.ifs.is_empty())
                    && self.function(1) == Some("next")
            }
            Some(_) => false,
            None => self.loop_body().is_some_and(|body| {
                body.last().is_some_and(leaves_loop)
                    && !self.statements_in(range_of(body)).any(Stmt::is_if_stmt)
            }),
        }
    }

    /// `while pending: pending.pop()` takes every item. The test may also be inside the loop.
    fn is_drained(&self) -> bool {
        let mut loops = self.statements().filter_map(Stmt::as_while_stmt);
        loops.any(|block| {
            block.test.is_literal_expr() || self.text(&*block.test).contains(self.text(self.expr))
        })
    }

    fn is_position_used(&self) -> bool {
        let is_list = |expr: &Expr| self.kinds.kind(expr) == ValueKind::ListOfSet;
        match self.ancestor(0) {
            Some(Expr::Subscript(item)) => self.is(&item.value) && is_fixed_position(&item.slice),
            Some(Expr::Compare(test)) => {
                matches!(&*test.ops, [CmpOp::Eq | CmpOp::NotEq]) && test.operands.iter().all(is_list)
            }
            _ => false,
        }
    }

    fn is_joined(&self) -> bool {
        let is_join = |level| {
            self.ancestor(level).and_then(Expr::as_call_expr).is_some_and(|call| {
                call.func.as_attribute_expr().is_some_and(|method| method.value.is_string_literal_expr())
                    && called_name(call) == "join"
            })
        };
        let is_source = self.ancestor(0).and_then(|parent| self.kinds.sources(parent).first());
        is_join(0) || (is_source.is_some_and(|source| self.is(source)) && is_join(1))
    }

    /// The order in a log line or in the text of an error is harmless.
    fn is_only_shown(&self) -> bool {
        let mut calls = self.ancestors.iter().filter_map(|outer| outer.as_call_expr());
        let is_representation = |function: &str| matches!(function, "__repr__" | "__str__");
        calls.any(|call| OUTPUT_FUNCTIONS.contains(&called_name(call)))
            || self.statements().next().is_some_and(Stmt::is_raise_stmt)
            || (self.is_joined() && self.ancestors.iter().any(|outer| outer.is_f_string_expr()))
            || self.file.span(self.expr.range()).functions().any(|function| is_representation(&function.name))
    }

    /// Looks for a test such as `len(values) == 1` in the same function.
    fn may_have_one_item(&self) -> bool {
        let function = self.file.span(self.expr.range()).functions().next();
        let range = function.map_or_else(|| range_of(self.file.body), Ranged::range);
        self.expressions_in(range).filter_map(Expr::as_compare_expr).any(|test| match &*test.operands {
            [Expr::Call(call), count] => called_name(call) == "len" && matches!(self.text(count), "1" | "2"),
            _ => false,
        })
    }
}

/// Accepts `0`, `-1`, `:3` and `number % size`. Another index may be random, or visit every item.
fn is_fixed_position(index: &Expr) -> bool {
    match index {
        Expr::NumberLiteral(_) | Expr::UnaryOp(_) => true,
        Expr::Slice(slice) => {
            let bounds = [&slice.lower, &slice.upper];
            // `i:i + size` cuts all items into batches.
            bounds.iter().flat_map(|bound| bound.iter()).count() == 1
        }
        Expr::BinOp(operation) => {
            let is_random = |part: &Expr| part.as_name_expr().is_some_and(|name| name.id.starts_with("rand"));
            operation.op == Operator::Mod && !any_over_expr(index, is_random)
        }
        _ => false,
    }
}
