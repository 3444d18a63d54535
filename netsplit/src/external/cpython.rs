//! Runs a program for `sim` on the user's own CPython, and advises that if the simulator lacks a part of Python.

use super::ChildCommand;
use crate::local_program::LocalProgram;
use crate::{files, terminal};
use publish::folder::{self, PACKAGE, PROGRAM_FILE};
use std::path::Path;

const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };

/// Returns the command that starts one node of a run in real time. `read` is called for a Python file only, and `lead` is
/// what the user types before the path.
pub fn node_command(
    path: &Path,
    arguments: &[String],
    lead: &str,
    read: impl FnOnce() -> Result<LocalProgram, String>,
) -> Result<ChildCommand, String> {
    let executable = ChildCommand::find(path, arguments, lead);
    if !is_python(path) || !arguments.is_empty() {
        return executable;
    }
    match read() {
        Ok(program) if imports(&program, PACKAGE) => with_package(&program),
        Ok(_) => executable,
        // An executable script may exceed the simulator's limits on a program's files.
        Err(problem) => executable.or(Err(problem)),
    }
}

pub fn is_python(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("py"))
}

fn with_package(program: &LocalProgram) -> Result<ChildCommand, String> {
    let scratch =
        tempfile::tempdir().map_err(|error| format!("The nodes need a temporary folder: {error}."))?;
    for (path, text) in folder::runnable(&program.text) {
        files::write(&scratch.path().join(path), text)?;
    }
    let [package, main] = [PACKAGE, PROGRAM_FILE].map(|name| scratch.path().join(name).display().to_string());
    let python = std::env::var("PYTHON").unwrap_or_else(|_| PYTHON.to_owned());
    let command = ChildCommand::find(Path::new(&python), &[package, "stdio".to_owned(), main], "");
    let command = command
        .and_then(ChildCommand::expect_help)
        .map_err(|problem| format!("{problem} Install Python 3.11 or later, or name it in PYTHON."))?;
    Ok(command.with_disks_in(scratch))
}

fn imports(program: &LocalProgram, module: &str) -> bool {
    let mut lines =
        program.text.lines().map(|line| line.split([' ', '\t', ',', ';']).filter(|word| !word.is_empty()));
    lines.any(|mut words| match words.next() {
        Some("from") => words.next() == Some(module),
        Some("import") => words.any(|word| word == module),
        _ => false,
    })
}

/// `words` is the command up to the name of the program.
pub fn advise(mut words: Vec<String>, program: &LocalProgram) {
    let main = program.paths.main();
    let ending: &[&str] = match imports(program, PACKAGE) {
        true if words.iter().any(|word| word == "--real-time") => &[main],
        true => &[main, "--real-time"],
        false => &[PYTHON, "--", main],
    };
    words.extend(ending.iter().copied().map(str::to_owned));
    let line = words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ");
    let library =
        if imports(program, "maelstrom") { " It then needs Maelstrom's own maelstrom.py." } else { "" };
    terminal::note(&format!(
        "Your own CPython can run this program, in real time.{library}\n\n  netsplit {line}"
    ));
}

fn quote(word: &str) -> String {
    if !word.is_empty() && word.chars().all(|letter| letter.is_alphanumeric() || "-_./,=:".contains(letter)) {
        word.to_owned()
    } else {
        // PowerShell doubles the quote.
        format!("'{}'", word.replace('\'', if cfg!(windows) { "''" } else { "'\\''" }))
    }
}
