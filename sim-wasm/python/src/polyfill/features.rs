//! Finds out what the objects of a whole program need from the edits. The search covers all files that can pass objects
//! to each other, including those of `stdlib/`. A feature that is found without need only costs speed.

use super::files::PolyfillFile;
use super::modules::local_name;
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, Stmt};
use std::collections::{BTreeMap, BTreeSet};
use trace::Origin;

#[derive(Debug, Clone, Default)]
pub struct ProgramFeatures {
    pub(super) has_truth: bool,
    pub(super) has_order: bool,
    pub(super) has_enums: bool,
    /// Maps `b` to `a` after `import a as b`.
    module_aliases: BTreeMap<String, String>,
    stdlib: BTreeSet<PolyfillFile>,
}

impl ProgramFeatures {
    pub fn find<'a>(texts: impl IntoIterator<Item = &'a str>) -> Self {
        let mut found = Self::default();
        texts.into_iter().for_each(|text| found.search(text));
        found
    }

    fn search(&mut self, text: &str) {
        let mentions = |words: &[&str]| words.iter().any(|word| text.contains(word));
        self.has_truth |= mentions(&["__len__", "__bool__"]);
        self.has_order |= mentions(&["__lt__", "__le__", "__gt__", "__ge__", "cmp_to_key"]);
        self.has_enums |= mentions(&["import enum", "enum import", "enum.Enum"]);
        if let Ok(module) = SourceText::new(text, Origin::Program).parse() {
            self.visit_body(&module.body);
        }
    }

    fn search_file(&mut self, file: Option<PolyfillFile>) {
        if let Some(file) = file.filter(|file| self.stdlib.insert(*file)) {
            self.search(file.text());
        }
    }

    /// Returns the module that a variable may hold.
    pub(super) fn module_behind<'a>(&'a self, variable: &'a str) -> &'a str {
        self.module_aliases.get(variable).map_or(variable, String::as_str)
    }
}

impl<'a> Visitor<'a> for ProgramFeatures {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::Import(import) => {
                for alias in &import.names {
                    if alias.asname.is_some() {
                        self.module_aliases.insert(local_name(alias).to_owned(), alias.name.to_string());
                    }
                    self.search_file(PolyfillFile::of_module(&alias.name));
                }
            }
            Stmt::ImportFrom(import) => {
                let module = import.module.as_deref().unwrap_or_default();
                self.search_file(PolyfillFile::of_module(module));
                import
                    .names
                    .iter()
                    .for_each(|alias| self.search_file(PolyfillFile::adding(module, &alias.name)));
            }
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) => self.search_file(PolyfillFile::adding("builtins", &name.id)),
            Expr::Attribute(attribute) => {
                let module = attribute.value.as_name_expr().map(|name| self.module_behind(&name.id));
                self.search_file(module.and_then(|module| PolyfillFile::adding(module, &attribute.attr)));
            }
            _ => {}
        }
        walk_expr(self, expr);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}
}
