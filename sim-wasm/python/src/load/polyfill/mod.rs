//! Supplies parts of Python that the interpreter lacks. Edits redirect a construct to a small Python file
//! ([`files`]), and only the files that a program refers to are loaded.
//!
//! No edit moves a line or changes the order of evaluation. A built-in name is redirected only where the
//! program doesn't rebind it. Programs and scenarios get the same edits.
//!
//! Architecture Invariant: the edits never see a comment, nor the arguments of a call. They bind our version where a name
//! is imported or read. If a function of the interpreter accepts too little, a patch mends it there.
//!
//! | part | how it works |
//! | --- | --- |
//! | `stdlib/` | Each file is a module, or adds names to one. The files are ordinary Python, and are rewritten like a program. |
//! | `methods/` | Each file adds methods to built-in types. It runs if a program mentions one of their names. |
//! | `library/` | Each file supports some edits, and runs when it is first used. |
//! | `library/scheduler.py` | The event loop of `asyncio`. A task is a coroutine of the interpreter that waits for a host call. |
//!
//! `judge/tests/python_language` compares snippets, and the seeded random programs of `tests/cpython`, with CPython.

mod asynchronous;
mod builtins;
mod classes;
mod editor;
mod event_loop;
mod features;
mod files;
mod labelled_fields;
mod library;
mod members;
mod modules;
mod scopes;
mod statements;

pub use event_loop::{RUN_FOREVER, event_loop_setup, is_for_maelstrom};
pub use features::ProgramFeatures;
pub use files::module_names;
pub use library::{LibraryFiles, LibraryPlace, load};
pub use members::{class_members, module_members};
pub use modules::local_name;
pub use scopes::for_clauses;

use crate::syntax::bindings::ScopeBindings;
use crate::syntax::edits::TextEdit;
use crate::syntax::scan::without_comments;
use crate::syntax::text::SourceText;
use classes::EnclosingClass;
use editor::NestedEdits;
use ruff_python_ast::visitor::{
    Visitor, walk_comprehension, walk_expr, walk_interpolated_string_element, walk_stmt,
};
use ruff_python_ast::{
    Comprehension, Expr, ExprAttribute, InterpolatedStringElement, ModModule, Pattern, Stmt,
};
use scopes::ScopeStack;
use std::collections::{BTreeMap, BTreeSet};

/// Facts about a whole program that decide how each of its files is edited.
#[derive(Debug, Clone, Default)]
pub struct ProgramFacts {
    globals: BTreeSet<String>,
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
        }
        facts
    }

    /// Returns the facts for those files of the program that share a namespace.
    pub fn for_namespace(&self, modules: &[ModModule]) -> Self {
        Self { globals: Self::of(modules, ProgramFeatures::default()).globals, ..self.clone() }
    }

    pub const fn globals(&self) -> &BTreeSet<String> {
        &self.globals
    }
}

/// Returns whether an edit may depend on this name having its built-in meaning.
pub fn is_builtin_name(name: &str) -> bool {
    const REWRITTEN: &str = "GeneratorExit dir super";
    builtins::BUILTIN_NAMES.split(' ').chain(REWRITTEN.split(' ')).any(|builtin| builtin == name)
        || files::PolyfillFile::adding("builtins", name).is_some()
        || name.parse::<monty_types::ExcType>().is_ok()
}

/// Returns the edits for one file. They must come after all others, so that they nest inside those at the same position.
pub fn collect(source: SourceText<'_>, module: &ModModule, facts: &ProgramFacts) -> Vec<TextEdit> {
    let text = without_comments(source.text);
    let code = SourceText { text: &text, ..source };
    let mut polyfiller = Polyfiller {
        source: code,
        facts,
        edits: NestedEdits::new(code.text),
        scopes: ScopeStack::default(),
        module_aliases: BTreeMap::new(),
        enclosing: None,
    };
    polyfiller.visit_body(&module.body);
    polyfiller.edits.finish()
}

struct Polyfiller<'a> {
    source: SourceText<'a>,
    facts: &'a ProgramFacts,
    edits: NestedEdits<'a>,
    scopes: ScopeStack,
    /// Maps `b` to `a` after `import a as b`.
    module_aliases: BTreeMap<&'a str, &'a str>,
    enclosing: Option<EnclosingClass<'a>>,
}

impl<'a> Polyfiller<'a> {
    /// Returns the expression's name if it is a name that the program doesn't bind here.
    fn builtin_name<'e>(&self, expr: &'e Expr) -> Option<&'e str> {
        let name = expr.as_name_expr().filter(|name| name.ctx.is_load())?.id.as_str();
        (!self.facts.globals.contains(name) && !self.scopes.binds(name)).then_some(name)
    }

    fn is_in_class_body(&self) -> bool {
        self.enclosing.is_some_and(|enclosing| enclosing.receiver.is_none())
    }

    fn visit_attribute(&mut self, attribute: &'a ExprAttribute) {
        if attribute.ctx.is_load() {
            if self.redirect_base_member(attribute) {
                return;
            }
            self.redirect_module_member(attribute);
        }
        self.mangle(&attribute.attr, attribute.attr.range);
        self.visit_expr(&attribute.value);
    }
}

impl<'a> Visitor<'a> for Polyfiller<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.redirect_async_statement(stmt);
        match stmt {
            Stmt::Import(import) => self.redirect_import(import),
            Stmt::ImportFrom(import) => self.redirect_import_from(import),
            Stmt::Delete(delete) => return self.redirect_delete(delete),
            Stmt::TypeAlias(alias) => return self.redirect_type_alias(alias),
            _ => {}
        }
        let depth = self.scopes.enter_statement(stmt);
        match stmt {
            Stmt::ClassDef(class) => self.visit_class(class),
            _ => walk_stmt(self, stmt),
        }
        self.scopes.leave(depth);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.redirect_await(expr);
        match expr {
            Expr::Name(name) if name.id.starts_with("__") && self.is_in_class_body() => {
                self.mangle(&name.id, name.range)
            }
            Expr::Name(_) => self.redirect_builtin(expr),
            Expr::Attribute(attribute) => return self.visit_attribute(attribute),
            Expr::YieldFrom(delegation) => {
                // The operand may be a `yield`, which needs brackets of its own.
                let call = format!("{}stdlib_builtins_delegation._delegate((", files::PREFIX);
                self.edits.surround(&*delegation.value, &call, "))");
            }
            _ => {}
        }

        let depth = self.scopes.enter_expression(expr);
        walk_expr(self, expr);
        self.scopes.leave(depth);
    }

    fn visit_comprehension(&mut self, clause: &'a Comprehension) {
        self.redirect_async_clause(clause);
        walk_comprehension(self, clause);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}

    /// A pattern can't contain a call.
    fn visit_pattern(&mut self, _: &'a Pattern) {}

    fn visit_interpolated_string_element(&mut self, element: &'a InterpolatedStringElement) {
        let Some(field) = element.as_interpolation() else { return };
        if field.debug_text.is_none() || self.expand_labelled_field(field) {
            walk_interpolated_string_element(self, element);
        }
    }
}
