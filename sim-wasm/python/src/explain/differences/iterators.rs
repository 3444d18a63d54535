//! Finds code that notices that generator expressions, `map`, `filter`, `zip`, `enumerate` and `reversed` are lists.

use super::{Difference, ExpressionSite, called_method, called_name, leaves_loop, range_of};
use crate::scan::has_word;
use ruff_python_ast::{CmpOp, Expr, Operator, Stmt, StmtAssign, UnaryOp};
use ruff_text_size::{Ranged, TextRange};

const USED_AS_LIST: Difference = (
    "this is a list here, but in CPython it is an iterator, which you can only loop over",
    "Create it with `list(...)`, or with a list comprehension in square brackets.",
);

const SECOND_PASS: Difference = (
    "in CPython, this iterator is empty after its first use, but here it starts again",
    "To use the items twice, create it with `list(...)`, or with a list comprehension in square brackets.",
);

const CHANGED_SOURCE: Difference = (
    "the source of this iterator changes before it ends, and only CPython sees that change",
    "Loop over a copy, such as `list(items)`.",
);

const EXTRA_EFFECTS: Difference = (
    "this iterator runs for all items here, but in CPython only for the items that are taken from it",
    "Its calls have side effects, so write a `for` loop.",
);

pub const COMPUTED_AT_ONCE: Difference = (
    "this iterator computes all its items at once here, but in CPython one at a time, and only for one pass",
    "If that is what you want, create it with `list(...)` or square brackets. Otherwise write a `for` loop.",
);

const AWAITS: Difference = (
    "in CPython, `await` makes this an asynchronous generator, which an ordinary function can't read",
    "Write a list comprehension in square brackets.",
);

const RESIZING_METHODS: &str =
    "add append appendleft clear discard extend insert pop popitem popleft remove setdefault update";

const OUTPUT_FUNCTIONS: &str = "emit log print reply send write";

impl<'a> ExpressionSite<'a> {
    pub(super) fn eager_iterator(&self) -> Option<Difference> {
        if self.awaits() {
            Some(AWAITS)
        } else if self.kinds.is_stepped(self.expr) || is_stored(self.expr) {
            // A variable that is passed to `next` holds a real iterator.
            None
        } else if self.is_used_as_list() {
            Some(USED_AS_LIST)
        } else if self.is_second_pass() {
            Some(SECOND_PASS)
        } else if self.has_source_changed() || self.is_source_changed_by_loop() {
            Some(CHANGED_SOURCE)
        } else {
            (self.may_end_early() && self.has_effects()).then_some(EXTRA_EFFECTS)
        }
    }

    fn awaits(&self) -> bool {
        let Expr::Generator(generator) = self.expr else { return false };
        let Some(source) = self.kinds.sources(self.expr).first() else { return false };
        let awaits_per_item =
            |part: &Expr| part.is_await_expr() && !source.range().contains_range(part.range());
        !generator.generators.iter().any(|clause| clause.is_async)
            && self.expressions_in(self.expr.range()).any(awaits_per_item)
    }

    fn is_used_as_list(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Subscript(item)) => self.is(&item.value),
            Some(Expr::Attribute(method)) => {
                matches!(&*method.attr, "append" | "count" | "index" | "pop" | "sort")
            }
            Some(Expr::BinOp(operation)) => operation.op == Operator::Add,
            Some(Expr::Compare(test)) => matches!(&*test.ops, [CmpOp::Eq | CmpOp::NotEq]),
            Some(Expr::UnaryOp(operation)) => operation.op == UnaryOp::Not,
            Some(Expr::If(choice)) => self.is(&choice.test),
            Some(Expr::Call(call)) if call.arguments.args.first().is_some_and(|first| self.is(first)) => {
                matches!(
                    self.function(0),
                    Some("bool" | "choice" | "dumps" | "len" | "reversed" | "sample" | "shuffle")
                )
            }
            Some(Expr::Dict(_)) => matches!(self.function(1), Some("dumps" | "reply" | "rpc" | "send")),
            Some(_) => false,
            None => self.statements().next().is_some_and(|stmt| stmt.is_if_stmt() || stmt.is_while_stmt()),
        }
    }

    /// Returns the other mentions of the variable that come before this one.
    fn earlier_mentions(&self) -> impl Iterator<Item = &'a Expr> {
        let place = self.kinds.place(self.expr).filter(|_| self.expr.is_name_expr());
        let earlier = self.expressions_in(TextRange::up_to(self.expr.start()));
        earlier.filter(move |other| place.is_some() && self.kinds.place(other) == place)
    }

    /// Returns the variable's latest assignment before this use.
    fn assignment(&self) -> Option<&'a StmtAssign> {
        let own = self.statements().next()?;
        let is_target = |other: &&Expr| is_stored(other) && !own.range().contains_range(other.range());
        let target = self.earlier_mentions().filter(is_target).last()?;
        self.file.span(target.range()).statements().next()?.as_assign_stmt()
    }

    fn is_second_pass(&self) -> bool {
        let Some(assignment) = self.assignment() else { return false };
        let mut outer = self.statements().filter(|stmt| !stmt.range().contains_range(assignment.range()));
        let own = self.statements().next().and_then(Stmt::as_assign_stmt);
        let is_same = |target: &Expr| self.text(target) == self.text(self.expr);
        let is_reassigned = own.is_some_and(|own| own.targets.iter().any(is_same));
        let repeats = outer.any(|stmt| match stmt {
            Stmt::For(block) => !block.iter.range().contains_range(self.expr.range()),
            Stmt::While(_) => true,
            // A decorator registers a handler, which runs again and again.
            Stmt::FunctionDef(function) => !function.decorator_list.is_empty(),
            _ => false,
        });
        let mut uses =
            self.earlier_mentions().filter(|other| other.start() >= assignment.end() && !is_stored(other));
        (repeats && !is_reassigned) || uses.any(|other| self.always_follows(other, assignment))
    }

    /// Returns whether no condition stands between an earlier expression and this one.
    fn always_follows(&self, earlier: &Expr, assignment: &StmtAssign) -> bool {
        let mut statements = self.file.span(earlier.range()).statements();
        let contains_this = |stmt: &Stmt| stmt.range().contains_range(self.expr.range());
        let is_chosen = self.ancestors.iter().any(|outer| outer.is_if_expr());
        let is_branch = |stmt: &Stmt| {
            matches!(stmt, Stmt::If(_) | Stmt::Match(_) | Stmt::Try(_))
                && !stmt.range().contains_range(assignment.range())
        };
        statements.next();
        !is_chosen && statements.all(|stmt| contains_this(stmt) && !is_branch(stmt))
    }

    /// Returns the call or generator expression that made the value.
    fn origin(&self) -> &'a Expr {
        self.assignment().map_or(self.expr, |assignment| &assignment.value)
    }

    /// Returns the statements in a range that add items to a source, or remove some.
    fn changes_in(&self, range: TextRange) -> impl Iterator<Item = &'a Stmt> {
        let sources = self.kinds.sources(self.origin());
        let is_source =
            move |items: &Expr| sources.iter().any(|source| self.text(viewed(source)) == self.text(items));
        let changes = self.expressions_in(range).filter(move |expr| match expr {
            Expr::Attribute(method) => has_word(RESIZING_METHODS, &method.attr) && is_source(&method.value),
            Expr::Subscript(item) => item.ctx.is_del() && is_source(&item.value),
            _ => false,
        });
        changes.filter_map(|change| self.file.span(change.range()).statements().next())
    }

    fn has_source_changed(&self) -> bool {
        let between = self.assignment().map(|assignment| TextRange::new(assignment.end(), self.expr.start()));
        between.is_some_and(|range| self.changes_in(range).next().is_some())
    }

    /// A loop may remove an item and then end, or remove items while it walks backwards.
    fn is_source_changed_by_loop(&self) -> bool {
        let Some(body) = self.loop_body().map(range_of) else { return false };
        let is_backwards = self.text(self.origin()).contains("reversed(");
        let goes_on =
            |change: &Stmt| !self.statements_in(TextRange::new(change.start(), body.end())).any(leaves_loop);
        !is_backwards && self.changes_in(body).any(goes_on)
    }

    fn may_end_early(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Compare(test)) => matches!(&*test.ops, [CmpOp::In | CmpOp::NotIn]),
            // `polyfill` stops an iterator that stands directly in `any` or `all`.
            Some(_) => match self.function(0) {
                Some("any" | "all") => self.expr.is_name_expr(),
                function => matches!(function, Some("islice" | "takewhile")),
            },
            None => {
                let exits = |body| {
                    self.statements_in(range_of(body))
                        .any(|stmt| stmt.is_break_stmt() || stmt.is_return_stmt())
                };
                self.loop_body().is_some_and(exits)
                    || self.statements().next().is_some_and(Stmt::is_expr_stmt)
            }
        }
    }

    /// Looks at the code that runs for each item, and at the program's functions that this code names.
    fn has_effects(&self) -> bool {
        let origin = self.origin();
        let Some(source) = self.kinds.sources(origin).first() else { return false };
        let first_argument = origin.as_call_expr().and_then(|call| call.arguments.args.first());
        let mut parts =
            self.expressions_in(origin.range()).filter(|part| !source.range().contains_range(part.range()));
        parts.any(|part| {
            let name = part.as_attribute_expr().map_or_else(|| self.text(part), |method| &method.attr);
            let mut own = self.file.functions.iter().filter(|function| &function.name == name);
            let is_passed = first_argument.is_some_and(|first| std::ptr::eq(first, part));
            (is_passed && is_effect(name))
                || part.as_call_expr().is_some_and(|call| is_effect(called_name(call)))
                || own.any(|function| self.changes_state(function.range()))
        })
    }

    /// Changes to a function's own variables don't count.
    fn changes_state(&self, function: TextRange) -> bool {
        let is_shared = |owner: &Expr| self.kinds.place(owner).is_some_and(|place| !place.contains('@'));
        self.statements_in(function).any(|stmt| stmt.is_global_stmt() || stmt.is_nonlocal_stmt())
            || self.expressions_in(function).any(|expr| match expr {
                Expr::Call(call) => has_word(OUTPUT_FUNCTIONS, called_name(call)),
                Expr::Attribute(field) => {
                    field.ctx.is_store() || (is_effect(&field.attr) && is_shared(&field.value))
                }
                Expr::Subscript(item) => !item.ctx.is_load() && is_shared(&item.value),
                _ => false,
            })
    }
}

fn is_stored(expr: &Expr) -> bool {
    expr.as_name_expr().is_some_and(|name| !name.ctx.is_load())
}

fn is_effect(function: &str) -> bool {
    has_word(RESIZING_METHODS, function) || has_word(OUTPUT_FUNCTIONS, function)
}

/// Returns `d` for `d.items()`.
fn viewed(source: &Expr) -> &Expr {
    let view = called_method(source).filter(|method| matches!(&*method.attr, "items" | "keys" | "values"));
    view.map_or(source, |method| &method.value)
}
