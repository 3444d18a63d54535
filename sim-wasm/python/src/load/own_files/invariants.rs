//! Separates a program's invariants from what its nodes run. The file's name decides, so that no mistake in it reaches a node.

use super::{OwnFile, OwnFiles};
use crate::api::INVARIANTS;
use crate::api::internal_name;
use ruff_python_ast::Stmt;
use worker_api::{INVARIANTS_FILE, ProgramFile, split_files};

/// Returns `None` if the program has no such file, or imports it as an ordinary module.
pub fn invariants_of(program: &str) -> Option<ProgramFile<'_>> {
    let files = split_files(program);
    let found = *files.iter().find(|file| file.path == INVARIANTS_FILE)?;
    // Most programs never mention the name, and needn't be parsed.
    let module = INVARIANTS_FILE.trim_end_matches(".py");
    let is_mentioned = files.iter().any(|file| *file != found && file.text.contains(module));
    (!is_mentioned || !is_ordinary_module(program)).then_some(found)
}

fn is_ordinary_module(program: &str) -> bool {
    match OwnFiles::of_several(program) {
        Ok(Some(files)) => {
            files.0.iter().any(|file| file.path == INVARIANTS_FILE && !imports_decorator(file))
        }
        Ok(None) => false,
        // An imported file doesn't parse, and loading the program will say so.
        Err(_) => true,
    }
}

/// No node could load such a file, so importing it does nothing.
fn imports_decorator(file: &OwnFile) -> bool {
    let imports = file.syntax.body.iter().filter_map(Stmt::as_import_from_stmt);
    let of_sim = imports.filter(|import| import.module.as_deref() == Some("sim"));
    of_sim.flat_map(|import| &import.names).any(|alias| internal_name(INVARIANTS, &alias.name).is_some())
}

/// Returns what the nodes run: the program with spaces in place of its invariants, so that no offset moves.
#[must_use]
pub fn without_invariants(program: &str) -> String {
    let mut text = program.to_owned();
    if invariants_of(program).is_none() {
        return text;
    }
    for file in split_files(program).iter().filter(|file| file.path == INVARIANTS_FILE) {
        let start: usize = program.split_inclusive('\n').take(file.line_offset).map(str::len).sum();
        let blank: String = file.text.bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect();
        text.replace_range(start..start + blank.len(), &blank);
    }
    text
}
