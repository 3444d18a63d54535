//! The interpreter computes generator expressions, `map`, `filter`, `zip` and `enumerate` as lists. These edits make
//! them real iterators where a list can't do: if the source never ends, if the program calls `next` on them,
//! for `map` and `filter` in `any` and `all`, and where `deferred` asks for it. Elsewhere they stay lists, which are much faster.
//!
//! ```text
//! (x * x for x in count())
//! lazy.generate(lambda s: (x * x for x in s.take(lambda: count())))
//! ```

use super::Polyfiller;
use super::kinds::ValueKind::{Endless, Iterator};
use super::kinds::assignments;
use super::library::PREFIX;
use crate::scan::methods_of;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{Expr, ExprCall, Stmt, StmtClassDef};
use ruff_text_size::Ranged;

impl Polyfiller<'_> {
    pub(super) fn redirect_stored_iterator(&mut self, stmt: &Stmt) {
        for (target, value) in assignments(stmt) {
            if self.kinds.kind(value) == Iterator && self.kinds.is_stepped(target) {
                self.edits.wrap(value, "lazy.iter_");
                self.make_lazy(value);
            }
        }
    }

    /// `__iter__` must not return a list.
    pub(super) fn return_iterator(&mut self, class: &StmtClassDef) {
        let method = methods_of(class).find(|method| &method.name == "__iter__");
        let result = method.and_then(|method| method.body.last()?.as_return_stmt()?.value.as_deref());
        if let Some(result) = result.filter(|result| self.kinds.kind(result) == Iterator) {
            self.edits.wrap(result, "lazy.iter_");
        }
    }

    pub(super) fn redirect_iterator(&mut self, expr: &Expr) {
        if self.kinds.kind(expr) == Endless {
            self.make_lazy(expr);
        }
        match expr {
            Expr::Call(call) => self.redirect_search(call),
            Expr::Generator(_) if self.lazy.contains(&expr.range()) => {
                let Some(source) = self.kinds.sources(expr).first() else { return };
                self.edits.surround(expr, &format!("({PREFIX}lazy.generate(lambda _sim_source:("), ")))");
                self.edits.surround(source, "_sim_source.take(lambda:(", "))");
            }
            _ => {}
        }
    }

    /// The library's `next`, `any` and `all` advance a lazy iterator from Python, so that it can call the host.
    fn redirect_search(&mut self, call: &ExprCall) {
        let (Some("next" | "any" | "all"), Some(items)) =
            (self.builtin_name(&call.func), call.arguments.args.first())
        else {
            return;
        };
        let function = items.as_call_expr().and_then(|call| self.builtin_name(&call.func));
        let is_lazy = match self.kinds.kind(items) {
            Endless => true,
            Iterator => matches!(function, Some("map" | "filter")) || self.kinds.is_stepped(items),
            _ => false,
        };
        if is_lazy && (!items.is_generator_expr() || can_be_lambda(items)) {
            self.lazy.push(call.func.range());
            self.make_lazy(items);
        }
    }

    /// Marks a generator expression, or the name of a called function, for its edit.
    pub(super) fn make_lazy(&mut self, expr: &Expr) {
        let sources = self.kinds.sources(expr);
        match expr {
            Expr::Generator(_) if can_be_lambda(expr) => self.lazy.push(expr.range()),
            Expr::Call(call) if !sources.is_empty() && self.builtin_name(&call.func) != Some("reversed") => {
                self.lazy.push(call.func.range());
            }
            _ => return,
        }
        sources.iter().for_each(|source| self.make_lazy(source));
    }
}

pub(super) fn can_be_lambda(expr: &Expr) -> bool {
    !any_over_expr(expr, |part| part.is_await_expr() || part.is_named_expr())
}
