//! Expands `from module import *`. The interpreter must see every name that a file may bind, so the expansion lists
//! the candidates, and tests at run time which of them the module has.

use super::discovery::statements;
use super::scopes::{ScopeNames, indentation_before};
use super::statements::{is_in_sim, load, member};
use super::{IMPORTING, OwnFile, OwnFiles};
use crate::api::aliases::canonical_name;
use crate::load::polyfill::is_builtin_name;
use crate::syntax::outline::Outline;
use ruff_python_ast::StmtImportFrom;
use std::collections::BTreeSet;

pub fn is_wildcard(import: &StmtImportFrom) -> bool {
    import.names.iter().any(|alias| alias.name.as_str() == "*")
}

/// Returns the statements that replace the import.
pub fn expand(
    import: &StmtImportFrom,
    module: &str,
    file: &OwnFile,
    files: &OwnFiles,
    replaced: &[String],
) -> Option<Vec<String>> {
    let mut names = candidates(module, file, files, &mut BTreeSet::new());
    names.retain(|name| !replaced.contains(name));
    let names = names.iter();
    if files.provides(module) {
        let bind = |name: &String| {
            format!("{IMPORTING}.exports('{module}','{name}') and ({name}:={})", member(module, name))
        };
        return Some([load(module)].into_iter().chain(names.map(bind)).collect());
    }
    if module == "sim" {
        return Some(names.map(|name| format!("from sim import {name}")).collect());
    }
    let line = format!("\r{}", indentation_before(&file.text, import.range.start())?);
    let attempt = |name| {
        format!("{line}try: from {module} import {name}{line}except (ImportError, AttributeError): pass")
    };
    Some(vec![format!("import {module} as _sim_unused{}{line}pass", names.map(attempt).collect::<String>())])
}

/// Returns the names that `from module import *` may bind in a file. `seen` ends a cycle of such imports.
fn candidates(
    module: &str,
    file: &OwnFile,
    files: &OwnFiles,
    seen: &mut BTreeSet<String>,
) -> BTreeSet<String> {
    if !files.provides(module) {
        let mut names = wanted_names(file, files, &mut BTreeSet::new());
        names.retain(|name| match module {
            // An old name would replace a function of that name from another file.
            "sim" => is_in_sim(name) && canonical_name(name) == name,
            _ => {
                !name.starts_with('_')
                    && (!is_builtin_name(name) || (module, name.as_str()) == ("math", "pow"))
            }
        });
        return names;
    }
    let children = files.0.iter().filter_map(|child| child.name.strip_prefix(module)?.strip_prefix('.'));
    let mut names: BTreeSet<String> = children.map(|child| super::top_name(child).to_owned()).collect();
    if let Some(source) = files.module(module).filter(|_| seen.insert(module.to_owned())) {
        names.extend(
            ScopeNames::of_module(&source.syntax.body).into_iter().chain(files.assigned_attributes()),
        );
        for (_, inner) in imports_from(source).filter(|(import, _)| is_wildcard(import)) {
            names.append(&mut candidates(&inner, source, files, seen));
        }
    }
    names
}

/// Returns the names that a file uses without binding them, and those that other files import from it. A built-in
/// module gives only these, so that it loads nothing without need.
fn wanted_names(file: &OwnFile, files: &OwnFiles, seen: &mut BTreeSet<String>) -> BTreeSet<String> {
    if !seen.insert(file.name.clone()) {
        return BTreeSet::new();
    }
    let outline = Outline::of(&file.syntax.body);
    let mut names: BTreeSet<String> = outline.free_names.iter().map(|name| (*name).to_owned()).collect();
    for other in &files.0 {
        for (import, _) in imports_from(other).filter(|(_, module)| *module == file.name) {
            if is_wildcard(import) {
                names.append(&mut wanted_names(other, files, seen));
            } else {
                names.extend(import.names.iter().map(|alias| alias.name.to_string()));
            }
        }
    }
    names.retain(|name| !outline.definitions.contains(name));
    names
}

/// Returns a file's `from` imports, each with the absolute name of its module.
fn imports_from(file: &OwnFile) -> impl Iterator<Item = (&StmtImportFrom, String)> {
    let imports = statements(&file.syntax.body).into_iter().filter_map(|stmt| stmt.as_import_from_stmt());
    imports.filter_map(|import| Some((import, file.absolute_name(import.level, import.module.as_deref())?)))
}
