//! Makes the learner's bound methods and functions compare as in CPython.
//!
//! The interpreter compares bound methods by identity, so the library keeps one per object and method. It compares
//! functions by their code and the variables that they capture, so each gets a variable of its own:
//!
//! ```text
//! node.tick        identity.methods(node, "tick").tick
//! lambda: 5        (lambda c: lambda: (5) if c else 0)(1)
//! def f(): ...     @identity.distinct
//! ```

use super::Polyfiller;
use super::lazy::can_be_lambda;
use super::library::PREFIX;
use crate::bindings::ScopeBindings;
use ruff_python_ast::helpers::any_over_body;
use ruff_python_ast::{Expr, ExprAttribute, ExprCall, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;

impl Polyfiller<'_> {
    /// Finds the functions that only sort or set a timer. The library would keep their objects alive for nothing.
    pub(super) fn skip_uncompared(&mut self, call: &ExprCall) {
        self.uncompared.extend(call.arguments.find_keyword("key").map(|key| key.value.start()));
        let name = call.func.as_name_expr().map(|name| name.id.as_str());
        if matches!(name, Some("after" | "every" | "map" | "filter" | "defaultdict")) {
            self.uncompared.extend(call.arguments.args.iter().map(Ranged::start));
        }
    }

    fn may_be_compared(&self, value: &impl Ranged) -> bool {
        self.is_learners() && !self.uncompared.contains(&value.start())
    }

    /// A method of the library counts only if the program has no field of that name, because fields must stay fast.
    pub(super) fn keep_bound_method(&mut self, attribute: &ExprAttribute) {
        let (name, kinds) = (attribute.attr.as_str(), &self.facts.kinds);
        let is_method = kinds.methods.contains(name)
            || (self.facts.features.objects.has_method(name) && !kinds.has_field(name));
        if is_method && self.may_be_compared(attribute) && !self.is_module(&attribute.value) {
            self.edits.wrap_with(&*attribute.value, "identity.methods", &format!("'{}'", self.mangled(name)));
        }
    }

    pub(super) fn keep_method_by_name(&mut self, call: &ExprCall) {
        let is_called = self.source.text[call.end().to_usize()..].starts_with('(');
        let has_methods = !self.facts.kinds.methods.is_empty();
        if self.builtin_name(&call.func) == Some("getattr")
            && has_methods
            && !is_called
            && self.may_be_compared(call)
        {
            self.edits.wrap(&*call.func, "identity.finding_methods");
        }
    }

    pub(super) fn distinguish_lambda(&mut self, expr: &Expr) {
        if let Expr::Lambda(lambda) = expr
            && self.may_be_compared(expr)
            && !self.is_class_member()
            && can_be_lambda(expr)
        {
            self.edits.surround(expr, "(lambda _sim_cell:", " if _sim_cell else 0)(1)");
            self.edits.surround(&*lambda.body, "(", ")");
        }
    }

    /// Without a loop, a function that uses a variable of the function around it is distinct already.
    pub(super) fn distinguish_function(&mut self, function: &StmtFunctionDef) {
        let repeats = |stmt: &&&Stmt| {
            matches!(stmt, Stmt::For(_) | Stmt::While(_) | Stmt::FunctionDef(_) | Stmt::ClassDef(_))
        };
        let is_ambiguous = match self.statements.iter().rfind(repeats) {
            None | Some(Stmt::ClassDef(_)) => false,
            Some(Stmt::FunctionDef(outer)) => {
                let shared = &local_names(outer) - &local_names(function);
                !any_over_body(&function.body, |part| {
                    part.as_name_expr().is_some_and(|name| shared.contains(&*name.id))
                })
            }
            Some(_) => true,
        };
        let is_value =
            !function.decorator_list.is_empty() || self.facts.kinds.is_passed_around(&function.name);
        if is_ambiguous && is_value && self.is_learners() {
            let keyword =
                function.decorator_list.last().map_or(function.start(), |last| self.edits.token_after(last));
            let indentation = self.edits.indentation(keyword);
            self.edits.prepend(keyword, &format!("@{PREFIX}identity.distinct\r{indentation}"));
        }
    }
}

fn local_names(function: &StmtFunctionDef) -> std::collections::BTreeSet<String> {
    let bindings = ScopeBindings::of(&function.body);
    let mut names = &bindings.bound - &bindings.globals;
    names.extend(function.parameters.iter().map(|parameter| parameter.name().to_string()));
    names
}
