//! Supplies parts of Python that the interpreter lacks. Edits redirect a construct to a small Python file
//! ([`files`]), and only the files that a program refers to are loaded.
//!
//! No edit moves a line or changes the order of evaluation. A built-in name is redirected only where the
//! program doesn't rebind it, and a method only after a run-time check of the receiver's type.

mod builtins;
mod editor;
mod features;
mod files;
mod generators;
mod library;
mod methods;
mod modules;
mod scopes;
mod special_methods;
mod statements;

pub use features::ProgramFeatures;
pub use files::module_names;
pub use library::{LibraryFiles, load};

use crate::bindings::ScopeBindings;
use crate::rewrite::TextEdit;
use crate::source::SourceText;
use editor::NestedEdits;
use ruff_python_ast::helpers::any_over_body;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_interpolated_string_element, walk_stmt};
use ruff_python_ast::{Expr, ExprCall, InterpolatedStringElement, ModModule, Pattern, Stmt};
use scopes::ScopeStack;
use std::collections::{BTreeMap, BTreeSet};
use trace::Diagnostic;

/// Facts about a whole program that decide how each of its files is edited.
#[derive(Debug, Default)]
pub struct ProgramFacts {
    globals: BTreeSet<String>,
    may_have_big_integers: bool,
    features: ProgramFeatures,
    /// Set if a file of `stdlib/` is edited.
    file: Option<files::PolyfillFile>,
}

impl ProgramFacts {
    /// `modules` are the files that share one namespace.
    pub fn of(modules: &[ModModule], features: ProgramFeatures) -> Self {
        let mut facts = Self { features, ..Self::default() };
        for module in modules {
            let bindings = ScopeBindings::of(&module.body);
            facts.globals.extend(bindings.bound.into_iter().chain(bindings.globals));
            facts.may_have_big_integers |= any_over_body(&module.body, modules::may_be_big_integer);
        }
        facts
    }
}

/// Returns the edits for one file, and notes about special methods that never run. The edits must come after
/// all others, so that they nest inside those at the same position.
pub fn collect(
    source: SourceText<'_>,
    module: &ModModule,
    facts: &ProgramFacts,
) -> (Vec<TextEdit>, Vec<Diagnostic>) {
    let mut polyfiller = Polyfiller {
        source,
        facts,
        edits: NestedEdits::new(source.text),
        scopes: ScopeStack::default(),
        module_aliases: BTreeMap::new(),
        notes: Vec::new(),
    };
    polyfiller.visit_body(&module.body);
    (polyfiller.edits.finish(), polyfiller.notes)
}

struct Polyfiller<'a> {
    source: SourceText<'a>,
    facts: &'a ProgramFacts,
    edits: NestedEdits<'a>,
    scopes: ScopeStack,
    /// Maps `b` to `a` after `import a as b`.
    module_aliases: BTreeMap<&'a str, &'a str>,
    notes: Vec<Diagnostic>,
}

impl<'a> Polyfiller<'a> {
    /// Returns the expression's name if it is a name that the program doesn't bind here.
    fn builtin_name<'e>(&self, expr: &'e Expr) -> Option<&'e str> {
        let name = expr.as_name_expr().filter(|name| name.ctx.is_load())?.id.as_str();
        (!self.facts.globals.contains(name) && !self.scopes.binds(name)).then_some(name)
    }

    fn visit_call(&mut self, call: &'a ExprCall) {
        match &*call.func {
            Expr::Name(_) => {
                self.stop_generator_early(call);
                self.redirect_builtin(&call.func, Some(&call.arguments));
            }
            Expr::Attribute(attribute) => {
                self.redirect_attribute(attribute, Some(&call.arguments));
                self.visit_expr(&attribute.value);
            }
            other => self.visit_expr(other),
        }
        self.visit_arguments(&call.arguments);
    }
}

impl<'a> Visitor<'a> for Polyfiller<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.redirect_conditions(stmt);
        match stmt {
            Stmt::Import(import) => self.redirect_import(import),
            Stmt::ImportFrom(import) => self.redirect_import_from(import),
            Stmt::Delete(delete) => self.redirect_delete(delete),
            Stmt::ClassDef(class) => {
                self.redirect_enum(class);
                self.note_ignored_methods(class);
            }
            _ => {}
        }
        let depth = self.scopes.enter_statement(stmt);
        walk_stmt(self, stmt);
        self.scopes.leave(depth);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.redirect_operators(expr);
        match expr {
            Expr::Call(call) => return self.visit_call(call),
            Expr::Name(_) => self.redirect_builtin(expr, None),
            Expr::Attribute(attribute) if attribute.ctx.is_load() => self.redirect_attribute(attribute, None),
            _ => {}
        }
        let depth = self.scopes.enter_expression(expr);
        walk_expr(self, expr);
        self.scopes.leave(depth);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}

    /// A pattern can't contain a call.
    fn visit_pattern(&mut self, _: &'a Pattern) {}

    /// `f"{x=}"` prints its own source, which must stay as it is.
    fn visit_interpolated_string_element(&mut self, element: &'a InterpolatedStringElement) {
        if element.as_interpolation().is_none_or(|field| field.debug_text.is_none()) {
            walk_interpolated_string_element(self, element);
        }
    }
}
