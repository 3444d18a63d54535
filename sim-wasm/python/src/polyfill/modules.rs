//! Resolves imports of the modules that the library adds, and of the names that it adds to the interpreter's
//! own modules.

use super::Polyfiller;
use super::library::PREFIX;
use crate::rewrite::replace_import;
use ruff_python_ast::{Alias, Expr, ExprAttribute, Number, Operator, StmtImport, StmtImportFrom};
use ruff_text_size::TextRange;

const ADDED_MODULES: [&str; 7] = ["enum", "heapq", "operator", "statistics", "string", "struct", "uuid"];

/// Returns the names of all modules that a program can import, sorted.
pub fn module_names() -> Vec<&'static str> {
    let mut names = monty::builtin_module_names();
    names.extend(ADDED_MODULES);
    names.sort_unstable();
    names
}

/// Recognizes the usual ways to write a number beyond 64 bits. Other programs keep the faster `randint`.
pub(super) fn may_be_big_integer(expr: &Expr) -> bool {
    match expr {
        Expr::BinOp(operation) => matches!(operation.op, Operator::Pow | Operator::LShift),
        Expr::NumberLiteral(literal) => matches!(&literal.value, Number::Int(int) if int.as_i64().is_none()),
        _ => false,
    }
}

fn local_name(alias: &Alias) -> &str {
    alias.asname.as_ref().unwrap_or(&alias.name)
}

fn is_added_name(module: &str, name: &str) -> bool {
    matches!(
        (module, name),
        ("collections", "OrderedDict")
            | ("dataclasses", "asdict" | "astuple" | "replace")
            | ("functools", "cmp_to_key" | "total_ordering" | "wraps")
    )
}

impl<'a> Polyfiller<'a> {
    pub(super) fn redirect_import(&mut self, import: &'a StmtImport) {
        self.module_aliases.extend(import.names.iter().map(|alias| (local_name(alias), alias.name.as_str())));
        self.split_import(import.range, "import", &import.names, &|name| {
            ADDED_MODULES.contains(&name).then(|| name.to_owned())
        });
    }

    pub(super) fn redirect_import_from(&mut self, import: &StmtImportFrom) {
        let Some(module) = import.module.as_deref().filter(|_| import.level == 0) else { return };
        if let Some(name) = import.module.as_ref().filter(|_| module == "collections.abc") {
            // Annotations use these names, and `typing` has the common ones.
            return self.edits.replace(name.range, "typing");
        }
        let is_big_random = module == "random" && self.facts.may_have_big_integers;
        self.split_import(import.range, &format!("from {module} import"), &import.names, &|name| {
            let is_added = (ADDED_MODULES.contains(&module) && name != "*")
                || (is_big_random && matches!(name, "randint" | "randrange"))
                || is_added_name(module, name);
            is_added.then(|| format!("{module}.{name}"))
        });
    }

    /// `import heapq, json` becomes `import json;heapq=_sim_py_heapq`.
    fn split_import(
        &mut self,
        range: TextRange,
        keywords: &str,
        aliases: &[Alias],
        find_in_library: &dyn Fn(&str) -> Option<String>,
    ) {
        let (mut statements, mut assignments) = (Vec::new(), Vec::new());
        for alias in aliases {
            match (find_in_library(&alias.name), &alias.asname) {
                (Some(path), _) => assignments.push(format!("{}={PREFIX}{path}", local_name(alias))),
                (None, Some(local)) => statements.push(format!("{keywords} {} as {local}", alias.name)),
                (None, None) => statements.push(format!("{keywords} {}", alias.name)),
            }
        }
        if !assignments.is_empty() {
            statements.append(&mut assignments);
            let (range, text) = replace_import(self.source.text, range, statements);
            self.edits.replace(range, &text);
        }
    }

    /// Returns `functools` for `functools.wraps`, and `None` if the library doesn't add the attribute.
    pub(super) fn module_that_gains(&self, attribute: &ExprAttribute) -> Option<String> {
        let name = attribute.value.as_name_expr()?.id.as_str();
        let module = self.module_aliases.get(name).copied().unwrap_or(name);
        is_added_name(module, &attribute.attr).then(|| module.to_owned())
    }
}
