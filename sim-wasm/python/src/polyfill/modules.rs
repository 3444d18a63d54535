//! Resolves imports of the modules in `stdlib/`, and of the names that it adds to other modules.

use super::Polyfiller;
use super::files::PolyfillFile;
use super::library::PREFIX;
use crate::rewrite::replace_import;
use ruff_python_ast::{Alias, Expr, ExprAttribute, Number, Operator, StmtImport, StmtImportFrom};
use ruff_text_size::TextRange;

/// Recognizes the usual ways to write a number beyond 64 bits. Other programs keep the faster `randint`.
pub(super) fn may_be_big_integer(expr: &Expr) -> bool {
    match expr {
        Expr::BinOp(operation) => matches!(operation.op, Operator::Pow | Operator::LShift),
        Expr::NumberLiteral(literal) => matches!(&literal.value, Number::Int(int) if int.as_i64().is_none()),
        _ => false,
    }
}

pub(super) fn local_name(alias: &Alias) -> &str {
    alias.asname.as_ref().unwrap_or(&alias.name)
}

impl<'a> Polyfiller<'a> {
    /// Returns the file that adds a name to a module. That file itself gets the interpreter's version.
    pub(super) fn file_adding(&self, module: &str, name: &str) -> Option<PolyfillFile> {
        PolyfillFile::adding(module, name).filter(|file| Some(*file) != self.facts.file)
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
        self.split_import(
            import.range,
            "import",
            &import.names,
            import.names.iter().map(replacement).collect(),
        );
    }

    pub(super) fn redirect_import_from(&mut self, import: &StmtImportFrom) {
        let Some(module) = import.module.as_deref().filter(|_| import.level == 0) else { return };
        if let Some(name) = import.module.as_ref().filter(|_| module == "collections.abc") {
            // Annotations use these names, and `typing` has the common ones.
            return self.edits.replace(name.range, "typing");
        }
        let is_big_random = module == "random" && self.facts.may_have_big_integers;
        let assignment = |alias: &Alias| {
            let name = alias.name.as_str();
            let file = self.file_adding(module, name).or_else(|| PolyfillFile::of_module(module));
            let variable = match file.filter(|_| name != "*") {
                None if is_big_random && matches!(name, "randint" | "randrange") => format!("{PREFIX}random"),
                file => file?.variable(),
            };
            Some(format!("{}={variable}.{name}", local_name(alias)))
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
        let (range, text) = replace_import(self.source.text, range, statements);
        self.edits.replace(range, &text);
    }

    /// Returns the file that adds `wraps` for `functools.wraps`.
    pub(super) fn file_adding_attribute(&self, attribute: &ExprAttribute) -> Option<PolyfillFile> {
        let name = attribute.value.as_name_expr()?.id.as_str();
        let module = self.module_aliases.get(name).copied();
        self.file_adding(module.unwrap_or_else(|| self.facts.features.module_behind(name)), &attribute.attr)
    }
}
