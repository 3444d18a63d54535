//! The interpreter evaluates a generator expression to a list. Directly inside `any`, `all` or `next`, these
//! edits end its loops at the deciding item:
//!
//! ```text
//! any(x > 1 for x in items)
//! any((x > 1) and not s.clear() for s in search.start(items) for x in s.pop())
//! ```
//!
//! It remains a comprehension in the same function, so it can still call the host and assign with `:=`.

use super::Polyfiller;
use super::library::PREFIX;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{Expr, ExprCall};
use ruff_text_size::Ranged;

impl Polyfiller<'_> {
    pub(super) fn stop_generator_early(&mut self, call: &ExprCall) {
        let Some(argument @ Expr::Generator(generator)) = call.arguments.args.first() else { return };
        if self.lazy.contains(&argument.range()) {
            return;
        }
        let stop = match self.builtin_name(&call.func) {
            Some("any") => ") and not _sim_search.clear() ",
            Some("all") => ") or _sim_search.clear() ",
            Some("next") => ", _sim_search.clear())[0] ",
            _ => return,
        };
        let Some((outer, inner)) = generator.generators.split_first() else { return };
        let target = &self.source.text[outer.target.range()];
        // CPython rejects `all(await ask(peer) for peer in peers)`. Here it asks every peer, and programs may
        // rely on that.
        let awaits = any_over_expr(argument, |part| {
            part.is_await_expr() && !outer.iter.range().contains_range(part.range())
        });
        // The target moves, so it must hold neither a line break nor an expression with edits of its own.
        if awaits || target.contains('\n') || any_over_expr(&outer.target, is_item_or_attribute) {
            return;
        }
        self.edits.surround(&*generator.elt, "(", stop);
        self.edits.replace(outer.target.range(), "_sim_search ");
        let after_items = self.edits.token_after(&outer.iter).min(outer.end());
        self.edits.append(after_items, &format!(" for {target} in _sim_search.pop() "));
        self.edits.wrap(&outer.iter, "search.start");
        for clause in inner {
            self.edits.surround(&clause.iter, &format!("{PREFIX}search.loop(_sim_search, "), ")");
        }
    }
}

const fn is_item_or_attribute(expr: &Expr) -> bool {
    matches!(expr, Expr::Subscript(_) | Expr::Attribute(_))
}
