//! Imports of a source: what `from sim import ...` stands for takes its place, and what cannot be
//! imported is refused with the name that was meant.

use crate::api::{self, Name};
use crate::rewrite::{Edit, in_place_of};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{ModModule, Stmt, StmtImport, StmtImportFrom};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;
use trace::{Diagnostic, Origin};

/// What a source imports, and the edits that resolve it.
#[derive(Debug)]
pub struct Imports<'a> {
    source: SourceText<'a>,
    table: &'static [Name],
    pub edits: Vec<Edit>,
    /// What is imported from `sim`: (name, line).
    pub names: Vec<(String, u32)>,
    /// Each name of `sim` with what the source calls it.
    pub known_as: Vec<(String, String)>,
    /// Modules of `lib`.
    pub library: BTreeSet<String>,
    error: Option<Diagnostic>,
}

impl<'a> Visitor<'a> for Imports<'_> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::ImportFrom(import) => self.import_from(import),
            Stmt::Import(import) => self.import(import),
            _ => walk_stmt(self, stmt),
        }
    }
}

impl<'a> Imports<'a> {
    /// The imports of a source, `table` being what `sim` offers to it.
    pub fn of(
        source: SourceText<'a>,
        table: &'static [Name],
        module: &ModModule,
    ) -> Result<Self, Diagnostic> {
        let mut imports = Self {
            source,
            table,
            edits: Vec::new(),
            names: Vec::new(),
            known_as: Vec::new(),
            library: BTreeSet::new(),
            error: None,
        };
        imports.visit_body(&module.body);
        imports.error.take().map_or(Ok(imports), Err)
    }

    fn import_from(&mut self, import: &StmtImportFrom) {
        let module = import.module.as_ref().map(|module| module.id.as_str()).unwrap_or_default();
        if module == "sim" {
            self.resolve(import);
        } else if let Some(name) =
            module.strip_prefix("lib.").filter(|_| self.source.origin == Origin::Scenario)
        {
            self.library.insert(name.to_owned());
            self.of_library(import, name);
        }
    }

    /// `from sim import a, b as c` becomes `a=_sim_a;c=_sim_b`.
    fn resolve(&mut self, import: &StmtImportFrom) {
        let mut parts = Vec::new();
        for alias in &import.names {
            let wanted = alias.name.id.as_str();
            let Some(inside) = api::inside(self.table, wanted) else {
                let at = if wanted == "*" { import.range } else { alias.range };
                return self.refuse(at, wanted);
            };
            let known_as = alias.asname.as_ref().map_or(wanted, |name| name.id.as_str());
            parts.push(format!("{known_as}={inside}"));
            self.known_as.push((wanted.to_owned(), known_as.to_owned()));
            self.names.push((wanted.to_owned(), self.source.position(alias.range.start().to_usize()).0));
        }
        self.replace(import.range, parts);
    }

    /// `from lib.x import a, b as c` becomes `a=_lib_x.a;c=_lib_x.b`, which the director's files resolve.
    fn of_library(&mut self, import: &StmtImportFrom, module: &str) {
        if import.names.iter().any(|alias| alias.name.id.as_str() == "*") {
            let advice = format!("Import the names that you use: `from lib.{module} import ...`.");
            return self.complain(import.range, "`import *` doesn't work".to_owned(), Some(advice));
        }
        let parts = import.names.iter().map(|alias| {
            let known_as = alias.asname.as_ref().unwrap_or(&alias.name);
            format!("{}={}{module}.{}", known_as.id, crate::director::LIBRARY, alias.name.id)
        });
        let parts = parts.collect();
        self.replace(import.range, parts);
    }

    fn import(&mut self, import: &StmtImport) {
        if import.names.iter().any(|alias| alias.name.id.as_str() == "sim") {
            let message = "`import sim` doesn't work".to_owned();
            let advice =
                Some("Import the names that you use: `from sim import node, send, reply`.".to_owned());
            self.complain(import.range, message, advice);
        }
    }

    fn refuse(&mut self, at: TextRange, wanted: &str) {
        let offered: Vec<&str> = self.table.iter().map(|offered| offered.name).collect();
        let advice = match api::nearest(self.table, wanted) {
            Some(meant) => format!("Did you mean `{meant}`?"),
            None => format!("Available: {}.", offered.join(", ")),
        };
        self.complain(at, format!("`sim` has no `{wanted}`"), Some(advice));
    }

    fn complain(&mut self, at: TextRange, message: String, advice: Option<String>) {
        let start = self.source.position(at.start().to_usize());
        let end = self.source.position(at.end().to_usize());
        let end_column = if end.0 == start.0 { end.1 } else { start.1 + 1 };
        if self.error.is_none() {
            self.error = Some(self.source.complaint(start.0, (start.1, end_column), message, advice));
        }
    }

    fn replace(&mut self, range: TextRange, parts: Vec<String>) {
        self.edits.push(in_place_of(self.source.text, range, parts));
    }
}
