//! Finds code whose result depends on the order of a set. A plain loop over a set usually doesn't.

use super::ValueKind;
use super::{Difference, ExpressionSite, called_method, called_name, leaves_loop, range_of};
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{CmpOp, Expr, Operator, Stmt};
use ruff_text_size::Ranged;

const SET_ORDER: Difference = Difference {
    message: "this line depends on the order of a set, which is different in CPython",
    advice: "In CPython, the order can even differ between two nodes. If it matters, use `min` or `sorted`.",
};

impl<'a> ExpressionSite<'a> {
    pub(super) fn order_of_set(&self) -> Option<Difference> {
        if self.kinds.kind(self.expr) == ValueKind::List && !self.is_list_from_set() {
            return None;
        }
        let depends = self.is_first_taken()
            || self.is_position_used()
            || self.is_joined()
            || self.is_numbered()
            || self.is_folded();
        let is_in_message = self.is_joined() && self.ancestors.iter().any(|outer| outer.is_f_string_expr());
        (depends && !is_in_message && !self.is_only_shown() && !self.may_have_one_item()).then_some(SET_ORDER)
    }

    fn has_order_of_set(&self, items: &Expr) -> bool {
        matches!(self.kinds.kind(items), ValueKind::Set | ValueKind::ListOfSet)
    }

    /// Recognizes a list that a loop over a set fills, unless the program sorts or shuffles it.
    fn is_list_from_set(&self) -> bool {
        let is_filtered = |value: &Expr| {
            let Expr::ListComp(list) = value else { return false };
            matches!(&*list.generators, [only] if self.has_order_of_set(&only.iter))
        };
        // `[x for x in names if x == wanted][0]` has only one candidate.
        let is_search = |value: &Expr| self.text(value).contains("==");
        let is_filled = self.names.is_filled_from_set(self.expr);
        (is_filled || self.names.holds(self.expr, |value| is_filtered(value) && !is_search(value)))
            && !self.names.is_reordered(self.expr)
    }

    /// Recognizes `a, b = names`, and `enumerate`, `zip` or `islice` of the items.
    fn is_numbered(&self) -> bool {
        let is_unpacked = |stmt: &Stmt| {
            stmt.as_assign_stmt().is_some_and(|assignment| {
                self.is(&assignment.value)
                    && assignment.targets[0].as_tuple_expr().is_some_and(|targets| targets.len() > 1)
            })
        };
        match self.ancestor(0) {
            // `zip(peers, responses)` pairs a list with results that were made in its order.
            Some(Expr::Call(call)) if self.function(0) == Some("zip") => {
                call.arguments.args.iter().any(|other| {
                    other.is_list_expr()
                        || other.is_string_literal_expr()
                        || self.text(other).starts_with("range(")
                })
            }
            Some(_) => matches!(self.function(0), Some("enumerate" | "islice")),
            None => self.statements().next().is_some_and(is_unpacked),
        }
    }

    /// Recognizes a loop that builds text or a hash from the items, or that stops after a number of them.
    fn is_folded(&self) -> bool {
        let Some(body) = self.loop_body().filter(|_| self.ancestors.is_empty()) else { return false };
        let is_hash = |value: &Expr| self.names.path(value).is_some_and(|path| path.starts_with("hashlib."));
        self.statements_in(range_of(body)).any(|stmt| match stmt {
            Stmt::AugAssign(sum) => {
                sum.op == Operator::Add && self.names.starts_as(&sum.target, Expr::is_string_literal_expr)
            }
            Stmt::Expr(line) if let Some(method) = called_method(&line.value) => {
                &method.attr == "update" && self.names.holds(&method.value, is_hash)
            }
            Stmt::If(block) => {
                counted_items(&block.test).is_some_and(|items| self.names.is_filled_from_set(items))
                    && block.body.last().is_some_and(Stmt::is_break_stmt)
            }
            _ => false,
        })
    }

    fn is_first_taken(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Attribute(method)) => {
                &method.attr == "pop" && self.has_order_of_set(self.expr) && !self.is_drained()
            }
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

    /// `while pending: pending.pop()` takes every item, and only a list of them keeps their order.
    fn is_drained(&self) -> bool {
        if self.ancestor(2).and_then(Expr::as_call_expr).is_some_and(|call| called_name(call) == "append") {
            return false;
        }
        let mut loops = self.statements().filter_map(Stmt::as_while_stmt);
        loops.any(|block| {
            block.test.is_literal_expr() || self.text(&*block.test).contains(self.text(self.expr))
        })
    }

    fn is_position_used(&self) -> bool {
        let is_list = |expr: &Expr| {
            matches!(self.kinds.kind(expr), ValueKind::List | ValueKind::ListOfSet)
                && expr
                    .as_list_expr()
                    .is_none_or(|list| list.len() > 1 || list.iter().any(Expr::is_starred_expr))
        };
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
            let method = self.ancestor(level).and_then(called_method);
            method.is_some_and(|method| method.value.is_string_literal_expr() && &method.attr == "join")
        };
        let is_source = match self.ancestor(0) {
            Some(Expr::Generator(items)) => self.is(&items.generators[0].iter),
            _ => matches!(self.function(0), Some("enumerate" | "filter" | "map" | "zip")),
        };
        let is_written = matches!(self.function(0), Some("repr" | "str"));
        is_written || is_join(0) || (is_source && is_join(1))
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

/// Returns `items` for `len(items) == 3`.
fn counted_items(test: &Expr) -> Option<&Expr> {
    let call = test.as_compare_expr()?.operands.first()?.as_call_expr()?;
    call.arguments.args.first().filter(|_| called_name(call) == "len")
}

/// Accepts `0`, `-1`, `:3` and `number % size`. Another index may be random, or visit every item.
fn is_fixed_position(index: &Expr) -> bool {
    match index {
        Expr::NumberLiteral(_) | Expr::UnaryOp(_) => true,
        Expr::Slice(slice) => {
            // `i:i + size` cuts all items into batches.
            slice.lower.is_some() != slice.upper.is_some()
        }
        Expr::BinOp(operation) => {
            let is_random = |part: &Expr| part.as_name_expr().is_some_and(|name| name.id.starts_with("rand"));
            operation.op == Operator::Mod && !any_over_expr(index, is_random)
        }
        _ => false,
    }
}
