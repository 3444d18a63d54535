//! Resolves imports of the modules in `stdlib/`, and of the names that it adds to other modules.

use super::Polyfiller;
use super::files::PolyfillFile;
use super::library::PREFIX;
use crate::syntax::edits::{TextEdit, replace_import};
use ruff_python_ast::{Alias, Expr, ExprAttribute, StmtImport, StmtImportFrom};
use ruff_text_size::TextRange;
use std::borrow::Cow;

pub fn local_name(alias: &Alias) -> &str {
    alias.asname.as_ref().unwrap_or(&alias.name)
}

impl<'a> Polyfiller<'a> {
    /// Returns the file that adds a name to a module. That file itself gets the interpreter's version.
    pub(super) fn file_adding(&self, module: &str, name: &str) -> Option<PolyfillFile> {
        PolyfillFile::adding(module, name)
            .filter(|file| Some(*file) != self.facts.file && self.facts.features.allows(*file))
    }

    pub(super) fn redirect_import(&mut self, import: &'a StmtImport) {
        self.module_aliases.extend(import.names.iter().map(|alias| (local_name(alias), alias.name.as_str())));
        let replacement = |alias: &Alias| {
            let file = PolyfillFile::of_module(&alias.name)?;
            match alias.name.split_once('.').filter(|_| alias.asname.is_none()) {
                // `import a.b` binds `a`, and `a.b` counts as a name that `a` gains.
                Some((parent, _)) => Some(PolyfillFile::of_module(parent).map_or_else(
                    || format!("import {parent}"),
                    |file| format!("{parent}={}", file.variable()),
                )),
                None => Some(format!("{}={}", local_name(alias), file.variable())),
            }
        };
        let replacements = import.names.iter().map(replacement).collect();
        self.split_import(import.range, "import", &import.names, replacements);
    }

    pub(super) fn redirect_import_from(&mut self, import: &StmtImportFrom) {
        let Some(module) = import.module.as_deref().filter(|_| import.level == 0) else { return };
        let assignment = |alias: &Alias| {
            let name = alias.name.as_str();
            let local = local_name(alias);
            if self.facts.features.is_only_in_annotations(module, local)
                && self.source_of(module, name).is_some()
            {
                return Some(format!("{local}=None"));
            }
            let source = match self.source_of(module, name) {
                Some(source) => source,
                None if name == "*" => return None,
                None => PolyfillFile::of_module(module)?.variable(),
            };
            Some(format!("{local}={source}.{name}"))
        };
        let assignments: Vec<_> = import.names.iter().map(assignment).collect();
        self.split_import(import.range, &format!("from {module} import"), &import.names, assignments);
    }

    /// `import heapq, json` becomes `import json;heapq=_sim_py_stdlib_heapq`. Each alias has its replacement, if any.
    fn split_import(
        &mut self,
        range: TextRange,
        keywords: &str,
        aliases: &[Alias],
        replacements: Vec<Option<String>>,
    ) {
        if replacements.iter().all(Option::is_none) {
            return;
        }
        let kept = aliases.iter().zip(&replacements).filter(|(_, replacement)| replacement.is_none());
        let import = |(alias, _): (&Alias, _)| match &alias.asname {
            Some(local) => format!("{keywords} {} as {local}", alias.name),
            None => format!("{keywords} {}", alias.name),
        };
        let mut statements: Vec<String> = kept.map(import).collect();
        statements.extend(replacements.into_iter().flatten());
        let TextEdit { range, replacement: text } = replace_import(self.source.text, range, statements);
        self.edits.replace(range, &text);
    }

    /// Returns the variable of the file that supplies a name of a module.
    fn source_of(&self, module: &str, name: &str) -> Option<String> {
        self.file_adding(module, name).map(PolyfillFile::variable)
    }

    /// In `functools.wraps`, the file that adds `wraps` takes the place of the module.
    pub(super) fn redirect_module_member(&mut self, attribute: &ExprAttribute) {
        let Some(name) = module_path(&attribute.value) else { return };
        let module = self.module_aliases.get(&*name).copied();
        let module = module.unwrap_or_else(|| self.facts.features.module_behind(&name));
        if let Some(variable) = self.source_of(module, &attribute.attr) {
            self.edits.wrap(&*attribute.value, &format!("{}._if_module", &variable[PREFIX.len()..]));
        }
    }
}

/// Returns the text of `a` or `a.b`, which may name a module.
pub(super) fn module_path(expr: &Expr) -> Option<Cow<'_, str>> {
    match expr {
        Expr::Name(name) => Some(name.id.as_str().into()),
        Expr::Attribute(attribute) => {
            Some(format!("{}.{}", attribute.value.as_name_expr()?.id, attribute.attr).into())
        }
        _ => None,
    }
}
