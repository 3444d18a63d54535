//! Supplies parts of Python that the interpreter lacks. Edits redirect a construct to a small Python file
//! ([`files`]), and only the files that a program refers to are loaded.
//!
//! No edit moves a line or changes the order of evaluation. A built-in name is redirected only where the
//! program doesn't rebind it, and a method only after a run-time check of the receiver's type.
//!
//! Architecture Invariant: the edits never see a comment.
//!
//! Scenarios get the same edits as programs, except those of `deferred` and `identity`.
//! Each feature has one file of edits and one of support, and both can be
//! deleted when the interpreter learns the feature. `features` first finds what the whole program uses, so other
//! programs get neither the edits nor the files.
//!
//! | part | how it works |
//! | --- | --- |
//! | `stdlib/` | Each file is a module, or adds names to one. The files are ordinary Python, and are rewritten like a program. |
//! | `classes`, `attributes` | A class gets a copy of each inherited member. Only attributes with the name of a property are redirected. |
//! | `library/comparisons.py` | Orders objects through a hook, which a patch in `sim-wasm/monty` adds to the interpreter. |
//! | `exceptions` | The program sees objects. Each is raised as a built-in exception whose text holds the object's number. |
//! | `library/scheduler.py` | The event loop of `asyncio`. A task is a coroutine of the interpreter that waits for a host call. |
//! | `library/clocks.py` | A method that the interpreter itself calls can't reach the host, so it reads the clocks through `print`. |
//! | `kinds` | Infers from assignments whether a value is a set, a number or an iterator. Edits and notes use this. |
//!
//! `explain::differences` makes all notes on lines that depend on a remaining difference. `judge/tests/python_language`
//! compares snippets, and the seeded random programs of `tests/cpython`, with CPython.
//!
//! Generators are refused, because the interpreter can't suspend inside a `__next__` that a built-in such as `list` calls.

mod adapters;
mod asynchronous;
mod attributes;
mod builtins;
mod class_members;
mod class_patterns;
mod classes;
mod comparisons;
mod containers;
mod deferred;
mod display;
mod editor;
mod event_loop;
mod exceptions;
mod features;
mod files;
mod formatting;
mod functions;
mod generators;
mod identity;
mod items;
mod kinds;
mod labelled_fields;
mod lazy;
mod library;
mod members;
mod methods;
mod modules;
mod object_features;
mod patterns;
mod private_names;
mod scopes;
mod statements;
mod uuids;

pub use class_patterns::class_patterns;
pub use event_loop::{RUN_FOREVER, event_loop_setup, is_for_maelstrom};
pub use exceptions::carried_exception;
pub use features::ProgramFeatures;
pub use files::module_names;
pub use kinds::{FileKinds, ValueKind, assignments};
pub use library::{LibraryFiles, load};
pub use members::{class_members, module_members};
pub use object_features::{ObjectFeature, ObjectFeatures, last_name};
pub use scopes::for_clauses;

use crate::bindings::ScopeBindings;
use crate::explain::FileDifferences;
use crate::rewrite::TextEdit;
use crate::scan::without_comments;
use crate::source::SourceText;
use classes::EnclosingClass;
use editor::NestedEdits;
use ruff_python_ast::helpers::any_over_body;
use ruff_python_ast::visitor::{
    Visitor, walk_comprehension, walk_except_handler, walk_expr, walk_interpolated_string_element, walk_stmt,
};
use ruff_python_ast::{
    Arguments, Comprehension, ExceptHandler, Expr, ExprAttribute, ExprCall, InterpolatedStringElement,
    ModModule, Pattern, Stmt, StmtFunctionDef,
};
use ruff_text_size::{TextRange, TextSize};
use scopes::ScopeStack;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, Origin};

/// Facts about a whole program that decide how each of its files is edited.
#[derive(Debug, Clone, Default)]
pub struct ProgramFacts {
    globals: BTreeSet<String>,
    may_have_big_integers: bool,
    features: ProgramFeatures,
    kinds: kinds::ProgramKinds,
    /// The texts of the given files.
    given: Vec<std::rc::Rc<str>>,
    /// Set if a file of `stdlib/` is edited.
    file: Option<files::PolyfillFile>,
}

impl ProgramFacts {
    /// `modules` are the files that share one namespace.
    pub fn of(modules: &[ModModule], features: ProgramFeatures) -> Self {
        let mut facts = Self { features, kinds: kinds::ProgramKinds::of(modules), ..Self::default() };
        for module in modules {
            let bindings = ScopeBindings::of(&module.body);
            facts.globals.extend(bindings.bound.into_iter().chain(bindings.globals));
            facts.may_have_big_integers |= any_over_body(&module.body, modules::may_be_big_integer);
        }
        facts
    }

    #[must_use]
    pub fn with_given(self, sources: &[SourceText<'_>]) -> Self {
        let given = sources.iter().filter(|source| source.file.is_some());
        Self { given: given.map(|source| without_comments(source.text).into()).collect(), ..self }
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
    const REWRITTEN: &str = "callable classmethod delattr dir issubclass staticmethod super vars";
    builtins::BUILTIN_NAMES.split(' ').chain(REWRITTEN.split(' ')).any(|builtin| builtin == name)
        || files::PolyfillFile::adding("builtins", name).is_some()
        || name.parse::<monty_types::ExcType>().is_ok()
}

/// Returns the edits for one file, and notes about differences from CPython. The edits must come after
/// all others, so that they nest inside those at the same position.
pub fn collect(
    source: SourceText<'_>,
    module: &ModModule,
    facts: &ProgramFacts,
) -> (Vec<TextEdit>, Vec<Diagnostic>) {
    let text = without_comments(source.text);
    let code = SourceText { text: &text, ..source };
    let kinds = FileKinds::of(module, facts.kinds.clone());
    let mut differences = match facts.file {
        None => FileDifferences::find(code, &module.body, &kinds, &facts.features.objects),
        Some(_) => FileDifferences::default(),
    };
    let mut polyfiller = Polyfiller {
        source: code,
        facts,
        edits: NestedEdits::new(code.text),
        scopes: ScopeStack::default(),
        module_aliases: BTreeMap::new(),
        enclosing: None,
        kinds,
        lazy: Vec::new(),
        eager: Vec::new(),
        noted: std::mem::take(&mut differences.iterators),
        functions: std::mem::take(&mut differences.functions),
        statements: Vec::new(),
        uncompared: BTreeSet::new(),
    };
    polyfiller.visit_body(&module.body);
    (polyfiller.edits.finish(), differences.into_notes(source, polyfiller.eager))
}

struct Polyfiller<'a> {
    source: SourceText<'a>,
    facts: &'a ProgramFacts,
    edits: NestedEdits<'a>,
    scopes: ScopeStack,
    /// Maps `b` to `a` after `import a as b`.
    module_aliases: BTreeMap<&'a str, &'a str>,
    enclosing: Option<EnclosingClass<'a>>,
    kinds: FileKinds,
    /// The generator expressions and the names of called functions that [`lazy`] redirects.
    lazy: Vec<TextRange>,
    /// The iterators that should be lazy, but can't be.
    eager: Vec<TextRange>,
    /// The iterators and their variables that have a note.
    noted: Vec<&'a Expr>,
    functions: Vec<&'a StmtFunctionDef>,
    /// The statements around the current place, outermost first.
    statements: Vec<&'a Stmt>,
    /// The starts of the expressions that [`identity`] leaves alone.
    uncompared: BTreeSet<TextSize>,
}

impl<'a> Polyfiller<'a> {
    /// Returns the expression's name if it is a name that the program doesn't bind here.
    fn builtin_name<'e>(&self, expr: &'e Expr) -> Option<&'e str> {
        let name = expr.as_name_expr().filter(|name| name.ctx.is_load())?.id.as_str();
        (!self.facts.globals.contains(name) && !self.scopes.binds(name)).then_some(name)
    }

    /// Scenarios, given code and the library are tested on this interpreter, so they skip the slower edits.
    fn is_learners(&self) -> bool {
        self.source.origin == Origin::Program && self.source.file.is_none() && self.facts.file.is_none()
    }

    /// A lambda doesn't see the names of a class, so it can't enclose a member's value.
    fn is_class_member(&self) -> bool {
        matches!(self.statements[..], [.., Stmt::ClassDef(_), _])
    }

    /// Applies the edits that change what a statement does, as opposed to those that make it load.
    fn redirect_statement(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::Assign(assignment) => self.redirect_item_assignment(assignment),
            Stmt::FunctionDef(function) => self.distinguish_function(function),
            Stmt::ClassDef(class) => {
                self.iterate_by_index(class);
                self.return_iterator(class);
            }
            _ => {}
        }
        self.redirect_stored_iterator(stmt);
    }

    fn redirect_arguments(&mut self, call: &ExprCall) {
        self.redirect_bool_callback(call);
        self.expose_attribute(call);
        self.translate_pattern(call);
        self.show_arguments(call);
        self.defer_in_call(call);
        self.skip_uncompared(call);
    }

    fn visit_call(&mut self, call: &'a ExprCall) {
        self.redirect_exception_call(call);
        self.redirect_construction(&call.func);
        self.adapt_function(call);
        self.keep_method_by_name(call);
        self.redirect_bisection(call);
        self.redirect_arguments(call);
        match &*call.func {
            Expr::Name(_) => {
                self.stop_generator_early(call);
                self.redirect_builtin(&call.func, Some(&call.arguments));
            }
            Expr::Attribute(attribute) => self.visit_attribute(attribute, Some(&call.arguments)),
            other => self.visit_expr(other),
        }
        self.visit_arguments(&call.arguments);
    }

    /// `arguments` is set if the attribute is called.
    fn visit_attribute(&mut self, attribute: &'a ExprAttribute, arguments: Option<&Arguments>) {
        if self.redirect_object_attribute(attribute) {
            return;
        }
        if attribute.ctx.is_load() {
            self.redirect_attribute(attribute, arguments);
        }
        self.redirect_function_attribute(&attribute.value, &attribute.attr);
        if attribute.ctx.is_load() {
            self.redirect_reading(attribute);
            if arguments.is_none() {
                self.keep_bound_method(attribute);
            }
        }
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
            Stmt::Raise(raise) => self.redirect_raise(raise),
            Stmt::Match(block) if self.has(ObjectFeature::Classes) => self.redirect_class_patterns(block),
            _ if self.has(ObjectFeature::Classes) => self.redirect_writing(stmt),
            _ => {}
        }
        self.redirect_statement(stmt);
        self.statements.push(stmt);
        self.defer_in_statement(stmt);
        let depth = self.scopes.enter_statement(stmt);
        match stmt {
            Stmt::ClassDef(class) if self.has(ObjectFeature::Classes) => self.visit_class(class, ""),
            _ => walk_stmt(self, stmt),
        }
        self.statements.pop();
        self.scopes.leave(depth);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.redirect_equality(expr);
        self.convert_containers(expr);
        self.record_key(expr);
        self.redirect_item_access(expr);
        self.redirect_iterator(expr);
        self.redirect_await(expr);
        self.name_handler(expr);
        self.distinguish_lambda(expr);
        match expr {
            Expr::Call(call) => return self.visit_call(call),
            Expr::Name(name) if name.id.starts_with("__") && self.is_in_class_body() => {
                self.mangle(&name.id, name.range)
            }
            Expr::Name(_) => self.redirect_builtin(expr, None),
            Expr::Attribute(attribute) => return self.visit_attribute(attribute, None),
            Expr::Subscript(subscript) if self.has(ObjectFeature::Classes) => {
                self.redirect_generic(subscript)
            }
            _ => {}
        }

        let depth = self.scopes.enter_expression(expr);
        walk_expr(self, expr);
        self.scopes.leave(depth);
    }

    fn visit_except_handler(&mut self, handler: &'a ExceptHandler) {
        let ExceptHandler::ExceptHandler(clause) = handler;
        self.redirect_handler(clause);
        walk_except_handler(self, handler);
    }

    fn visit_comprehension(&mut self, clause: &'a Comprehension) {
        self.redirect_async_clause(clause);
        self.defer_in_clause(clause);
        walk_comprehension(self, clause);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}

    /// A pattern can't contain a call.
    fn visit_pattern(&mut self, _: &'a Pattern) {}

    fn visit_interpolated_string_element(&mut self, element: &'a InterpolatedStringElement) {
        let Some(field) = element.as_interpolation() else { return };
        if field.debug_text.is_none() {
            self.redirect_format_field(field);
            self.show(&field.expression);
        } else if !self.expand_labelled_field(field) {
            return;
        }
        walk_interpolated_string_element(self, element);
    }
}
