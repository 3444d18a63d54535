//! Rewrites `from sim import ...` and `from lib.x import ...` into assignments, and suggests corrections for
//! unknown names.

use crate::api::{self, Export};
use crate::syntax::edits::{TextEdit, replace_import};
use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{ModModule, Stmt, StmtImport, StmtImportFrom};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;
use trace::{Diagnostic, Origin};

/// Rewritten imports use this prefix: `_lib_probe.ask` means `ask` in `lib/probe.py`.
pub const LIBRARY_PREFIX: &str = "_lib_";

#[derive(Clone, Debug)]
pub struct ImportedName {
    pub canonical: String,
    pub local: String,
}

/// The imports of a source, and the edits that resolve them.
#[derive(Debug)]
pub struct Imports<'a> {
    source: SourceText<'a>,
    table: &'static [Export],
    pub edits: Vec<TextEdit>,
    /// The names imported from `sim`, with their line numbers.
    pub names: Vec<(String, u32)>,
    /// Pairs of a name in `sim` and the local name that the source binds it to.
    pub local_names: Vec<ImportedName>,
    /// The imported modules of `lib`.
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
    /// Collects the imports of a source. `table` lists the names that it may import from `sim`.
    pub fn collect(
        source: SourceText<'a>,
        table: &'static [Export],
        module: &ModModule,
    ) -> Result<Self, Diagnostic> {
        let mut imports = Self {
            source,
            table,
            edits: Vec::new(),
            names: Vec::new(),
            local_names: Vec::new(),
            library: BTreeSet::new(),
            error: None,
        };
        imports.visit_body(&module.body);
        imports.error.take().map_or(Ok(imports), Err)
    }

    fn import_from(&mut self, import: &StmtImportFrom) {
        let module = import.module.as_ref().map(|module| module.id.as_str()).unwrap_or_default();
        if module == "sim" {
            self.resolve_sim(import);
        } else if let Some(name) =
            module.strip_prefix("lib.").filter(|_| self.source.origin == Origin::Scenario)
        {
            self.library.insert(name.to_owned());
            self.resolve_library(import, name);
        }
    }

    /// `from sim import a, b as c` becomes `a=_sim_a;c=_sim_b`.
    fn resolve_sim(&mut self, import: &StmtImportFrom) {
        let mut assignments = Vec::new();
        for alias in &import.names {
            let imported = alias.name.id.as_str();
            let canonical = api::aliases::canonical_name(imported);
            let Some(internal) = api::internal_name(self.table, canonical) else {
                let range = if imported == "*" { import.range } else { alias.range };
                return self.report_unknown_name(range, imported);
            };
            let local_name = alias.asname.as_ref().map_or(imported, |name| name.id.as_str());
            assignments.push(format!("{local_name}={internal}"));
            self.local_names
                .push(ImportedName { canonical: canonical.to_owned(), local: local_name.to_owned() });
            self.names.push((imported.to_owned(), self.source.position(alias.range.start().to_usize()).line));
        }
        self.replace(import.range, assignments);
    }

    /// `from lib.x import a, b as c` becomes `a=_lib_x.a;c=_lib_x.b`, which the director's files resolve.
    fn resolve_library(&mut self, import: &StmtImportFrom, module: &str) {
        if import.names.iter().any(|alias| alias.name.id.as_str() == "*") {
            let advice = format!("Import the names that you use: `from lib.{module} import ...`.");
            return self.report(import.range, "`import *` doesn't work".to_owned(), Some(advice));
        }
        let assignments = import.names.iter().map(|alias| {
            let local_name = alias.asname.as_ref().unwrap_or(&alias.name);
            format!("{}={}{module}.{}", local_name.id, LIBRARY_PREFIX, alias.name.id)
        });
        let assignments = assignments.collect();
        self.replace(import.range, assignments);
    }

    fn import(&mut self, import: &StmtImport) {
        if import.names.iter().any(|alias| alias.name.id.as_str() == "sim") {
            let message = "`import sim` doesn't work".to_owned();
            let advice =
                Some("Import the names that you use: `from sim import node, send, reply`.".to_owned());
            self.report(import.range, message, advice);
        }
    }

    fn report_unknown_name(&mut self, range: TextRange, imported: &str) {
        let available: Vec<&str> = self.table.iter().map(|available| available.name).collect();
        let advice = match api::nearest(self.table, imported) {
            _ if self.table == api::NODE && api::internal_name(api::INVARIANTS, imported).is_some() => {
                format!("Invariants belong in a file of their own, called {}.", worker_api::INVARIANTS_FILE)
            }
            Some(suggestion) => format!("Did you mean `{suggestion}`?"),
            None => format!("Available: {}.", available.join(", ")),
        };
        self.report(range, format!("`sim` has no `{imported}`"), Some(advice));
    }

    fn report(&mut self, range: TextRange, message: String, advice: Option<String>) {
        let start = self.source.position(range.start().to_usize());
        let end = self.source.position(range.end().to_usize());
        let end_column = if end.line == start.line { end.column } else { start.column + 1 };
        if self.error.is_none() {
            self.error = Some(self.source.diagnostic(start.line, start.column..end_column, message, advice));
        }
    }

    fn replace(&mut self, range: TextRange, assignments: Vec<String>) {
        self.edits.push(replace_import(self.source.text, range, assignments));
    }
}
