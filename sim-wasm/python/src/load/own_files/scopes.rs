//! Applies Python's rules of scope, to tell the top-level names of a module from local ones.

use super::top_name;
use crate::syntax::bindings::ScopeBindings;
use ruff_python_ast::statement_visitor::{StatementVisitor, walk_stmt};
use ruff_python_ast::{Parameters, Stmt};
use ruff_text_size::{Ranged, TextSize};
use std::collections::{BTreeMap, BTreeSet};

/// The names of a function, class or comprehension.
#[derive(Debug, Default)]
pub struct ScopeNames {
    pub is_class: bool,
    pub locals: BTreeSet<String>,
    globals: BTreeSet<String>,
}

impl ScopeNames {
    pub fn of(body: &[Stmt]) -> Self {
        let mut names = Self { locals: ScopeBindings::of(body).bound, ..Self::default() };
        names.visit_body(body);
        names
    }

    /// Returns the top-level names, including those that only a function assigns.
    pub fn of_module(body: &[Stmt]) -> BTreeSet<String> {
        let mut names = Self::of(body).locals;
        names.append(&mut ScopeBindings::of(body).globals);
        names
    }

    pub fn with_locals(locals: BTreeSet<String>) -> Self {
        Self { locals, ..Self::default() }
    }

    pub fn with_parameters(mut self, parameters: Option<&Parameters>) -> Self {
        self.locals.extend(parameters.into_iter().flatten().map(|parameter| parameter.name().to_string()));
        self
    }
}

impl StatementVisitor<'_> for ScopeNames {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) => {}
            Stmt::Global(global) => self.globals.extend(global.names.iter().map(ToString::to_string)),
            Stmt::Import(_) => self.locals.extend(imported_locals(stmt).map(str::to_owned)),
            _ => walk_stmt(self, stmt),
        }
    }
}

/// Returns whether a name belongs to the top level. `scopes` are those around its use, the innermost last.
pub fn is_global(scopes: &[ScopeNames], name: &str) -> bool {
    // Only the statements of a class itself see its names.
    let mut visible = scopes.iter().rev().enumerate().filter(|(depth, scope)| *depth == 0 || !scope.is_class);
    let owner = visible.find(|(_, scope)| scope.globals.contains(name) || scope.locals.contains(name));
    owner.is_none_or(|(_, scope)| scope.globals.contains(name))
}

/// Returns the names that a statement binds if it is an import.
pub fn imported_locals(stmt: &Stmt) -> impl Iterator<Item = &str> {
    let aliases = match stmt {
        Stmt::Import(import) => &import.names[..],
        Stmt::ImportFrom(import) if import.module.as_deref() != Some("__future__") => &import.names[..],
        _ => &[],
    };
    let names = aliases.iter().map(|alias| alias.asname.as_deref().unwrap_or_else(|| top_name(&alias.name)));
    names.filter(|name| *name != "*")
}

/// Maps the names that a top-level statement certainly binds to the offset from which they have a value.
pub fn certain_bindings(body: &[Stmt]) -> BTreeMap<&str, TextSize> {
    let mut offsets = BTreeMap::new();
    for stmt in body.iter().rev() {
        let mut names: Vec<&str> = imported_locals(stmt).collect();
        let targets = match stmt {
            Stmt::Assign(assign) => &assign.targets[..],
            Stmt::AnnAssign(assign) if assign.value.is_some() => std::slice::from_ref(&*assign.target),
            _ => &[],
        };
        names.extend(targets.iter().filter_map(|target| Some(target.as_name_expr()?.id.as_str())));
        names.extend(stmt.as_class_def_stmt().map(|class| class.name.as_str()));
        offsets.extend(names.into_iter().map(|name| (name, stmt.end())));
        if let Stmt::FunctionDef(function) = stmt {
            offsets.insert(function.name.as_str(), function.parameters.end());
        }
    }
    offsets
}

/// Returns the indentation of a statement, or `None` if it isn't the first on its line.
pub fn indentation_before(text: &str, start: TextSize) -> Option<&str> {
    let before = text[..start.to_usize()].rsplit(['\n', '\r', '\u{FEFF}']).next()?;
    before.trim().is_empty().then_some(before)
}
