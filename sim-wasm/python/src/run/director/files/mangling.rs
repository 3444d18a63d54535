//! Gives each file of a scenario its own namespace by name mangling. The interpreter has one global
//! namespace, so a scenario's function could replace a function of the same name in `lib`.
//!
//! Every top-level name therefore gets a suffix of invisible characters that Python allows in identifiers. No
//! line moves, and [`demangle`] removes the suffixes from all displayed text.
//!
//! The first class of each name stays unmangled, because printing an instance shows its class name.
//!
//! A learner's modules need more, such as cycles and module objects, and [`crate::load::own_files`] pays for that with slower
//! top-level names. Mangling costs nothing at run time.

use crate::load::imports::LIBRARY_PREFIX;
use crate::syntax::bindings::{ScopeBindings, bound_name, captured_name, exception_name};
use crate::syntax::edits::{TextEdit, apply};
use crate::syntax::scan::NAME_MARKER;
use ruff_python_ast::visitor::{Visitor, walk_except_handler, walk_expr, walk_pattern, walk_stmt};
use ruff_python_ast::{
    Alias, ExceptHandler, Expr, ExprContext, Identifier, ModModule, Parameters, Pattern, Stmt, StmtClassDef,
    StmtFunctionDef,
};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;

/// The top-level names of one file.
#[derive(Debug, Clone, Default)]
pub struct FileNamespace {
    /// The length of the suffix, which differs for each file.
    marker_count: usize,
    bound: BTreeSet<String>,
    unmangled_classes: BTreeSet<String>,
}

impl FileNamespace {
    /// Collects a file's top-level names. `classes` accumulates the unmangled class names of all files so
    /// far.
    pub fn of(module: &ModModule, file_index: usize, classes: &mut BTreeSet<String>) -> Self {
        let mut top = ScopeBindings::of(&module.body);
        top.bound.append(&mut top.globals);
        let unmangled_classes = top.classes.into_iter().filter(|name| classes.insert(name.clone())).collect();
        Self { marker_count: file_index + 1, bound: top.bound, unmangled_classes }
    }

    pub fn contains(&self, name: &str) -> bool {
        self.bound.contains(name)
    }

    pub fn all(&self) -> impl Iterator<Item = &str> {
        self.bound.iter().map(String::as_str)
    }

    pub fn mangled_name(&self, name: &str) -> String {
        let marker_count = if self.is_mangled(name) { self.marker_count } else { 0 };
        name.chars().chain(std::iter::repeat_n(NAME_MARKER, marker_count)).collect()
    }

    fn is_mangled(&self, name: &str) -> bool {
        self.bound.contains(name) && !self.unmangled_classes.contains(name)
    }
}

/// An imported name that its module of `lib` doesn't define.
#[derive(Debug, PartialEq, Eq)]
pub struct MissingName {
    pub module: String,
    pub name: String,
    /// The byte offset of the import.
    pub offset: usize,
}

/// Mangles a file's own names and resolves its references to `lib`. Fails at the first name that a module
/// doesn't define.
pub fn mangle<'a>(
    text: &str,
    module: &ModModule,
    names: &FileNamespace,
    library: impl Fn(&str) -> Option<&'a FileNamespace>,
) -> Result<String, MissingName> {
    let mut mangler = Mangler {
        names,
        library,
        edits: Vec::new(),
        parameters: BTreeSet::new(),
        members: None,
        missing: None,
    };
    mangler.visit_body(&module.body);
    match mangler.missing {
        Some(missing) => Err(missing),
        None => Ok(apply(text, mangler.edits)),
    }
}

/// Mangles every use of a file's top-level names. Local variables of the same name are mangled too, which is
/// harmless. Parameters and class members are not, because other files refer to them by name.
struct Mangler<'a, F> {
    names: &'a FileNamespace,
    library: F,
    edits: Vec<TextEdit>,
    /// The parameters of the enclosing functions.
    parameters: BTreeSet<&'a str>,
    /// The members defined so far, while visiting statements directly in a class body.
    members: Option<BTreeSet<String>>,
    missing: Option<MissingName>,
}

impl<'a, 'n, F: Fn(&str) -> Option<&'n FileNamespace>> Mangler<'a, F> {
    fn mangle_identifier(&mut self, name: &str, range: TextRange) {
        if !self.parameters.contains(name) && self.names.is_mangled(name) {
            let suffix = NAME_MARKER.to_string().repeat(self.names.marker_count);
            self.edits.push(TextEdit { range: TextRange::empty(range.end()), replacement: suffix });
        }
    }

    /// Mangles an assigned or defined name, unless it is a class member.
    fn mangle_binding(&mut self, name: &Identifier) {
        if self.members.is_none() {
            self.mangle_identifier(name, name.range);
        }
    }

    fn function(&mut self, function: &'a StmtFunctionDef) {
        function.decorator_list.iter().for_each(|decorator| self.visit_expr(&decorator.expression));
        self.visit_parameters(&function.parameters);
        self.mangle_binding(&function.name);
        let globals = function.body.iter().filter_map(|stmt| match stmt {
            Stmt::Global(global) => Some(&global.names),
            _ => None,
        });
        let globals: Vec<&str> = globals.flatten().map(Identifier::as_str).collect();
        self.in_function_scope(&function.parameters, &globals, |mangler| mangler.visit_body(&function.body));
    }

    fn in_function_scope(
        &mut self,
        parameters: &'a Parameters,
        globals: &[&str],
        visit: impl FnOnce(&mut Self),
    ) {
        let members = self.members.take();
        let outer = self.parameters.clone();
        self.parameters.extend(parameters.iter().map(|parameter| parameter.name().as_str()));
        self.parameters.retain(|name| !globals.contains(name));
        visit(self);
        self.parameters = outer;
        self.members = members;
    }

    fn class(&mut self, class: &'a StmtClassDef) {
        class.decorator_list.iter().for_each(|decorator| self.visit_expr(&decorator.expression));
        self.mangle_binding(&class.name);
        let outer = self.members.replace(BTreeSet::new());
        for stmt in &class.body {
            self.visit_stmt(stmt);
            let mut bound = ScopeBindings::default();
            bound.visit_stmt(stmt);
            self.members.get_or_insert_default().append(&mut bound.bound);
        }
        self.members = outer;
    }

    /// Replaces `_lib_probe.ask` with the mangled name of `ask` in `lib/probe.py`.
    fn resolve_library_name(&mut self, module: &str, name: &str, range: TextRange) {
        match (self.library)(module) {
            Some(names) if names.contains(name) => {
                self.edits.push(TextEdit { range, replacement: names.mangled_name(name) })
            }
            _ => {
                let missing = MissingName {
                    module: module.to_owned(),
                    name: name.to_owned(),
                    offset: range.start().to_usize(),
                };
                self.missing.get_or_insert(missing);
            }
        }
    }
}

impl<'a, 'n, F: Fn(&str) -> Option<&'n FileNamespace>> Visitor<'a> for Mangler<'a, F> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => self.function(function),
            Stmt::ClassDef(class) => self.class(class),
            Stmt::Global(global) => {
                global.names.iter().for_each(|name| self.mangle_identifier(name, name.range));
            }
            Stmt::Nonlocal(outer) => {
                outer.names.iter().for_each(|name| self.mangle_identifier(name, name.range))
            }
            _ => walk_stmt(self, stmt),
        }
    }

    /// Annotations are never evaluated.
    fn visit_annotation(&mut self, _: &'a Expr) {}

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) => {
                let is_member = match &self.members {
                    Some(members) => name.ctx == ExprContext::Store || members.contains(name.id.as_str()),
                    None => false,
                };
                if !is_member {
                    self.mangle_identifier(&name.id, name.range);
                }
            }
            Expr::Attribute(attribute) => match &*attribute.value {
                Expr::Name(object) if object.id.starts_with(LIBRARY_PREFIX) => {
                    self.resolve_library_name(
                        &object.id[LIBRARY_PREFIX.len()..],
                        &attribute.attr,
                        attribute.range,
                    );
                }
                _ => walk_expr(self, expr),
            },
            Expr::Lambda(lambda) => match &lambda.parameters {
                Some(parameters) => {
                    self.visit_parameters(parameters);
                    self.in_function_scope(parameters, &[], |mangler| mangler.visit_expr(&lambda.body));
                }
                None => self.visit_expr(&lambda.body),
            },
            // A comprehension has its own scope and can't see the members of an enclosing class.
            Expr::ListComp(_) | Expr::SetComp(_) | Expr::DictComp(_) | Expr::Generator(_) => {
                let members = self.members.take();
                walk_expr(self, expr);
                self.members = members;
            }
            _ => walk_expr(self, expr),
        }
    }

    fn visit_except_handler(&mut self, handler: &'a ExceptHandler) {
        exception_name(handler).into_iter().for_each(|name| self.mangle_binding(name));
        walk_except_handler(self, handler);
    }

    fn visit_pattern(&mut self, pattern: &'a Pattern) {
        captured_name(pattern).into_iter().for_each(|name| self.mangle_binding(name));
        walk_pattern(self, pattern);
    }

    fn visit_alias(&mut self, alias: &'a Alias) {
        let Some(name) = bound_name(alias) else { return };
        if alias.asname.is_some() {
            return self.mangle_binding(name);
        }
        if self.names.is_mangled(name) && self.members.is_none() && !self.parameters.contains(name.as_str()) {
            let renamed = format!(" as {}", self.names.mangled_name(name));
            self.edits.push(TextEdit { range: TextRange::empty(alias.range.end()), replacement: renamed });
        }
    }
}
