//! Each file of a scenario has its own names. The interpreter has one namespace for all that it is fed, so a
//! function `who` of the scenario would replace the `who` that a module of `lib` calls. Every name that a file binds
//! at its top level is therefore marked: its identifier ends in characters that Python allows there and that nobody
//! sees. No line and no word on it moves, and [`demangle`] takes the marks out of whatever is shown.
//!
//! A class keeps its bare name while it is the only one of that name, because its values show it when they are printed.

use crate::rewrite::{TextEdit, apply};
use ruff_python_ast::visitor::{Visitor, walk_except_handler, walk_expr, walk_pattern, walk_stmt};
use ruff_python_ast::{
    Alias, Comprehension, ExceptHandler, Expr, ExprContext, Identifier, ModModule, Parameters, Pattern, Stmt,
    StmtClassDef, StmtFunctionDef,
};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;

/// One of the variation selectors: part of an identifier, and invisible.
const MARKER: char = '\u{E0100}';

/// What stands for a module of `lib` after its import was read: `_lib_probe.ask` is the `ask` of `lib/probe.py`.
pub const LIBRARY_PREFIX: &str = "_lib_";

/// A text without the marks, as its author wrote it.
pub fn demangle(text: &str) -> String {
    text.replace(MARKER, "")
}

/// How many columns of a line the marks before a place take.
pub fn markers_before(line: &str, column: u32) -> u32 {
    let before = line.chars().take(column.saturating_sub(1) as usize);
    u32::try_from(before.filter(|character| *character == MARKER).count()).unwrap_or_default()
}

/// The top-level names of one file.
#[derive(Debug, Clone, Default)]
pub struct FileNamespace {
    /// How many marks its names have.
    marker_count: usize,
    bound: BTreeSet<String>,
    /// Classes that keep their bare names.
    unmangled_classes: BTreeSet<String>,
}

impl FileNamespace {
    /// The names that the `number`th file binds; `classes` are the bare ones of the files before it.
    pub fn of(module: &ModModule, file_index: usize, classes: &mut BTreeSet<String>) -> Self {
        let mut top = TopLevelBindings::default();
        top.visit_body(&module.body);
        top.bound.append(&mut top.globals);
        let unmangled_classes = top.classes.into_iter().filter(|name| classes.insert(name.clone())).collect();
        Self { marker_count: file_index + 1, bound: top.bound, unmangled_classes }
    }

    /// Whether the file binds this name.
    pub fn contains(&self, name: &str) -> bool {
        self.bound.contains(name)
    }

    /// All of them.
    pub fn all(&self) -> impl Iterator<Item = &str> {
        self.bound.iter().map(String::as_str)
    }

    /// What the interpreter calls a name of this file.
    pub fn mangled_name(&self, name: &str) -> String {
        let marker_count = if self.is_mangled(name) { self.marker_count } else { 0 };
        name.chars().chain(std::iter::repeat_n(MARKER, marker_count)).collect()
    }

    fn is_mangled(&self, name: &str) -> bool {
        self.bound.contains(name) && !self.unmangled_classes.contains(name)
    }
}

/// A name of `lib` that a module there does not have.
#[derive(Debug, PartialEq, Eq)]
pub struct MissingName {
    pub module: String,
    pub name: String,
    /// Where it is asked for, as an offset in the text.
    pub offset: usize,
}

/// The text of a file in which its own names are marked and those of `lib` are the modules' own.
///
/// # Errors
/// The first name that a module of `lib` does not have.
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

// ---- what is bound at the top level ------------------------------------------------------------------

/// Collects what statements bind where they stand, and what functions in them call `global`.
#[derive(Default)]
struct TopLevelBindings {
    bound: BTreeSet<String>,
    classes: BTreeSet<String>,
    globals: BTreeSet<String>,
    /// How many functions and classes are around the statement.
    depth: usize,
}

impl TopLevelBindings {
    fn bind(&mut self, name: &str) {
        // What the playground offers is nobody's own.
        if self.depth == 0 && !name.starts_with("_sim_") {
            self.bound.insert(name.to_owned());
        }
    }

    fn visit_nested(&mut self, body: &[Stmt]) {
        self.depth += 1;
        for stmt in body {
            self.visit_stmt(stmt);
        }
        self.depth -= 1;
    }
}

impl<'a> Visitor<'a> for TopLevelBindings {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => {
                self.bind(&function.name);
                self.visit_nested(&function.body);
            }
            Stmt::ClassDef(class) => {
                self.bind(&class.name);
                if self.depth == 0 {
                    self.classes.insert(class.name.to_string());
                }
                self.visit_nested(&class.body);
            }
            Stmt::Global(global) => self.globals.extend(global.names.iter().map(ToString::to_string)),
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_annotation(&mut self, _: &'a Expr) {}

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) if name.ctx == ExprContext::Store => self.bind(&name.id),
            Expr::Lambda(_) => {}
            _ => walk_expr(self, expr),
        }
    }

    fn visit_comprehension(&mut self, comprehension: &'a Comprehension) {
        self.visit_expr(&comprehension.iter);
        comprehension.ifs.iter().for_each(|test| self.visit_expr(test));
    }

    fn visit_except_handler(&mut self, handler: &'a ExceptHandler) {
        exception_name(handler).into_iter().for_each(|name| self.bind(name));
        walk_except_handler(self, handler);
    }

    fn visit_pattern(&mut self, pattern: &'a Pattern) {
        captured_name(pattern).into_iter().for_each(|name| self.bind(name));
        walk_pattern(self, pattern);
    }

    fn visit_alias(&mut self, alias: &'a Alias) {
        bound_name(alias).into_iter().for_each(|name| self.bind(name));
    }
}

const fn exception_name(handler: &ExceptHandler) -> Option<&Identifier> {
    let ExceptHandler::ExceptHandler(handler) = handler;
    handler.name.as_ref()
}

/// What a pattern binds by itself.
const fn captured_name(pattern: &Pattern) -> Option<&Identifier> {
    match pattern {
        Pattern::MatchAs(capture) => capture.name.as_ref(),
        Pattern::MatchStar(rest) => rest.name.as_ref(),
        Pattern::MatchMapping(mapping) => mapping.rest.as_ref(),
        _ => None,
    }
}

/// What an import binds; a module inside another one keeps its name, which is the outer one's.
fn bound_name(alias: &Alias) -> Option<&Identifier> {
    alias.asname.as_ref().or_else(|| Some(&alias.name).filter(|name| !name.contains(['.', '*'])))
}

// ---- marking -----------------------------------------------------------------------------------------

/// Marks every use of the file's names. Variables of functions that are called like one are marked as well, which
/// changes nothing; parameters and members are not, because others call them by their names.
struct Mangler<'a, F> {
    names: &'a FileNamespace,
    library: F,
    edits: Vec<TextEdit>,
    /// Parameters of the functions around.
    parameters: BTreeSet<&'a str>,
    /// Directly in a class: the members so far.
    members: Option<BTreeSet<String>>,
    missing: Option<MissingName>,
}

impl<'a, 'n, F: Fn(&str) -> Option<&'n FileNamespace>> Mangler<'a, F> {
    fn mangle_identifier(&mut self, name: &str, range: TextRange) {
        if !self.parameters.contains(name) && self.names.is_mangled(name) {
            let suffix = MARKER.to_string().repeat(self.names.marker_count);
            self.edits.push((TextRange::empty(range.end()), suffix));
        }
    }

    /// A name that is given a value, or a definition's: directly in a class it is a member.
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

    /// Does something in the scope of a function with these parameters.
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
            let mut bound = TopLevelBindings::default();
            bound.visit_stmt(stmt);
            self.members.get_or_insert_default().append(&mut bound.bound);
        }
        self.members = outer;
    }

    /// `_lib_probe.ask` becomes what `lib/probe.py` has under that name.
    fn resolve_library_name(&mut self, module: &str, name: &str, range: TextRange) {
        match (self.library)(module) {
            Some(names) if names.contains(name) => self.edits.push((range, names.mangled_name(name))),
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

    /// They are never evaluated.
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
            // It has a scope of its own, in which the members of a class around it are not seen.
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
            self.edits.push((TextRange::empty(alias.range.end()), renamed));
        }
    }
}
