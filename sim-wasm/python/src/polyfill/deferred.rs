//! Decides which of the learner's iterators must be lazy, because other code can run between their items. These are the ones that a
//! loop reads, and the ones that are stored, returned or passed on. `lazy` makes the edits.
//!
//! A lazy iterator can't call the host while a loop or a built-in reads it. One that may do so stays a list, and gets a
//! note. An iterator that has a note already stays a list too, so that a program that takes its `len` keeps working.

use super::Polyfiller;
use super::kinds::{ValueKind, assignments};
use super::lazy::can_be_lambda;
use super::methods::owner_types;
use super::object_features::{ObjectFeature, last_name};
use crate::scan::{has_word, words_of};
use ruff_python_ast::helpers::{any_over_body, any_over_expr};
use ruff_python_ast::{Comprehension, Expr, ExprCall, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;

const SELF_CONTAINED: &str = "abs all any bool bytes chr dict divmod enumerate float frozenset hex int isinstance len list \
    max min ord range repr reversed round set sorted str sum tuple zip";
/// The search follows this many calls of the program's functions in a row, so it also ends a recursion.
const CALLS_FOLLOWED_MAX: usize = 2;

impl Polyfiller<'_> {
    pub(super) fn defer_in_statement(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::For(block) if !block.is_async => self.defer_iterator(&block.iter),
            Stmt::Return(exit) => {
                let function = self.statements.iter().rev().find_map(|outer| outer.as_function_def_stmt());
                if let (Some(function), Some(value)) = (function, &exit.value)
                    && !self.has_iterator_note(|place| {
                        words_of(place).next() == Some(&function.name) && place.ends_with("()")
                    })
                    && self.is_iterator(value)
                    && !self.is_known_to_given_code(&function.name)
                    && &function.name != "__iter__"
                {
                    self.defer_iterator(value);
                }
            }
            _ => {}
        }
        for (target, value) in assignments(stmt) {
            // Without a place, the target unpacks the items at once.
            let Some(place) = self.kinds.place(target) else { continue };
            if !self.kinds.is_stepped(target) && !self.has_iterator_note(|noted| noted == place) {
                self.defer_iterator(value);
            }
        }
    }

    /// A group of `groupby` is empty once the next one has been read, so a comprehension must not read ahead.
    pub(super) fn defer_in_clause(&mut self, clause: &Comprehension) {
        if self.facts.features.mentions("groupby") && !clause.is_async && self.can_defer(&clause.iter) {
            self.defer_iterator(&clause.iter);
        }
    }

    pub(super) fn defer_in_call(&mut self, call: &ExprCall) {
        let Some(name) = last_name(&call.func) else { return };
        let is_own = self.facts.kinds.defines(name) && owner_types(name).next().is_none();
        let keeps_argument = is_own || matches!(name, "append" | "chain" | "islice" | "iter" | "takewhile");
        let keywords = call.arguments.keywords.iter().map(|keyword| &keyword.value);
        for argument in call.arguments.args.iter().chain(keywords) {
            if !self.is_iterator(argument) {
                continue;
            }
            if keeps_argument && !(is_own && self.is_known_to_given_code(name)) {
                self.defer_iterator(argument);
            } else if matches!(name, "extend" | "update") && self.reads_receiver(call, argument) {
                self.eager.push(argument.range());
            }
        }
    }

    /// Recognizes `seen.extend(v for v in values if v not in seen)`.
    fn reads_receiver(&self, call: &ExprCall, items: &Expr) -> bool {
        let text = |expr: &Expr| &self.source.text[expr.range()];
        let receiver = call.func.as_attribute_expr().map(|method| text(&method.value));
        any_over_expr(items, |part| Some(text(part)) == receiver)
    }

    fn is_iterator(&self, expr: &Expr) -> bool {
        match expr {
            Expr::If(choice) => self.is_iterator(&choice.body) || self.is_iterator(&choice.orelse),
            _ => {
                self.is_learners()
                    && self.kinds.kind(expr) == ValueKind::Iterator
                    && !self.kinds.sources(expr).is_empty()
            }
        }
    }

    fn has_iterator_note(&self, is_place: impl Fn(&str) -> bool) -> bool {
        self.noted.iter().any(|expr| self.kinds.place(expr).is_some_and(&is_place))
    }

    /// The given code was written for lists, and programs of earlier releases give it iterators.
    fn is_known_to_given_code(&self, function: &str) -> bool {
        self.facts.given.iter().any(|text| words_of(text).any(|word| word == function))
    }

    fn defer_iterator(&mut self, expr: &Expr) {
        if !self.is_iterator(expr)
            || self.is_class_member()
            || self.noted.iter().any(|noted| std::ptr::eq(*noted, expr))
        {
            return;
        }
        match expr {
            Expr::If(choice) => {
                [&choice.body, &choice.orelse].into_iter().for_each(|branch| self.defer_iterator(branch))
            }
            Expr::Call(call) if self.builtin_name(&call.func) == Some("reversed") => {
                if !self.statements.last().is_some_and(|stmt| stmt.is_for_stmt()) {
                    self.edits.wrap(expr, "lazy.iter_");
                }
            }
            _ if self.can_defer(expr) => self.make_lazy(expr),
            _ => self.eager.push(expr.range()),
        }
    }

    /// The inner loops of a generator expression run to their end at once, which a condition would notice.
    fn can_defer(&self, expr: &Expr) -> bool {
        let sources = self.kinds.sources(expr);
        let is_per_item =
            |part: &Expr| !sources.iter().any(|source| source.range().contains_range(part.range()));
        let is_safe = match expr {
            Expr::Generator(generator) => {
                can_be_lambda(expr)
                    && generator.generators.iter().all(|clause| !clause.is_async)
                    && generator.generators[1..].iter().all(|clause| clause.ifs.is_empty())
                    && !any_over_expr(expr, |part| is_per_item(part) && self.may_reach_host(part, 0))
            }
            Expr::Call(call) if !sources.is_empty() && is_per_item(&call.arguments.args[0]) => {
                !self.may_reach_host_if_called(&call.arguments.args[0], 0)
            }
            _ => true,
        };
        is_safe && sources.iter().all(|source| self.can_defer(source))
    }

    fn may_reach_host(&self, part: &Expr, depth: usize) -> bool {
        match part {
            Expr::Call(call) => {
                let key = call.arguments.find_keyword("key").map(|key| &key.value);
                key.into_iter()
                    .chain([&*call.func])
                    .any(|function| self.may_reach_host_if_called(function, depth))
            }
            Expr::Attribute(attribute) if self.facts.features.objects.manages(&attribute.attr) => {
                let is_hooked =
                    self.has(ObjectFeature::AttributeHooks) && !self.facts.kinds.defines(&attribute.attr);
                self.may_reach_host_implicitly(if is_hooked { "__getattr__" } else { &attribute.attr }, depth)
            }
            Expr::Subscript(item) if self.may_define(&item.value, "__getitem__") => {
                self.may_reach_host_implicitly("__getitem__", depth)
            }
            Expr::Compare(test)
                if test.operands.iter().any(|operand| self.may_define(operand, "__contains__")) =>
            {
                self.may_reach_host_implicitly("__contains__", depth)
            }
            _ => part.is_await_expr(),
        }
    }

    /// `method` is a property or a special method. These can run each other without a call, so the calls in all of them count.
    fn may_reach_host_implicitly(&self, method: &str, depth: usize) -> bool {
        let is_own =
            self.functions.iter().any(|own| &own.name == method) && !self.is_known_to_given_code(method);
        let is_implicit = |own: &&&StmtFunctionDef| {
            &own.name == method
                || has_word("__contains__ __get__ __getattr__ __getitem__", &own.name)
                || (!own.decorator_list.is_empty() && self.facts.features.objects.manages(&own.name))
        };
        let is_risky_call = |part: &Expr| {
            part.is_call_expr() && (depth == CALLS_FOLLOWED_MAX || self.may_reach_host(part, depth + 1))
        };
        !is_own
            || self.functions.iter().filter(is_implicit).any(|own| any_over_body(&own.body, is_risky_call))
    }

    fn may_reach_host_if_called(&self, function: &Expr, depth: usize) -> bool {
        let name = match function {
            Expr::NoneLiteral(_) => return false,
            Expr::Lambda(lambda) => {
                return any_over_expr(&lambda.body, |part| self.may_reach_host(part, depth));
            }
            Expr::Name(name) if !self.scopes.binds(&name.id) => name.id.as_str(),
            Expr::Attribute(method) if last_name(&method.value) != Some("disk") => method.attr.as_str(),
            _ => return true,
        };
        let mut own = self.functions.iter().filter(|own| &own.name == name).peekable();
        match (own.peek(), function) {
            (Some(_), _) => own.any(|own| {
                depth == CALLS_FOLLOWED_MAX
                    || !own.decorator_list.is_empty()
                    || any_over_body(&own.body, |part| self.may_reach_host(part, depth + 1))
            }),
            (None, Expr::Name(_)) => {
                !self.builtin_name(function).is_some_and(|name| has_word(SELF_CONTAINED, name))
            }
            (None, _) => self.facts.kinds.methods.contains(name) || owner_types(name).next().is_none(),
        }
    }
}
