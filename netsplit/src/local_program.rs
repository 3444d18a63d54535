//! Reads the learner's program: its main file, and the files of its project that it imports.

use crate::files;
use crate::judging::on_judge_thread;
use crate::program_paths::ProgramPaths;
use publish::folder::PROGRAM_FILE;
use std::path::{Path, PathBuf};
use std::sync::Once;
use tracks::{PROJECT_FILE, SOLUTION_FOLDERS, Task};
use worker_api::{INVARIANTS_FILE, Submission};

const MAIN_FILES: [&str; 2] = [PROGRAM_FILE, "main.py"];
/// One of these lies at the top of a project.
const PROJECT_MARKERS: [&str; 5] = [".git", ".hg", "pyproject.toml", "setup.py", "requirements.txt"];

#[derive(Debug, PartialEq, Eq)]
pub struct LocalProgram {
    pub text: String,
    pub paths: ProgramPaths,
}

/// Returns the main file. Without a path, it looks where `init` writes, from that folder or from the one above.
pub fn find_main(task: &Task, path: Option<&Path>) -> Result<PathBuf, String> {
    let main_in = |folder: &Path| MAIN_FILES.iter().map(|name| folder.join(name)).find(|path| path.is_file());
    match path {
        Some(folder) if folder.is_dir() => main_in(folder).ok_or_else(|| {
            format!("{} has no {}. Name your program's main file.", folder.display(), MAIN_FILES.join(" or "))
        }),
        Some(file) => Ok(file.to_owned()),
        None => main_in(Path::new(&task.card.slug)).or_else(|| main_in(Path::new(""))).ok_or_else(|| {
            format!(
                "There is no {PROGRAM_FILE} here. Name your program's file, or start with: netsplit init {}",
                task.id
            )
        }),
    }
}

/// A mistake holds only what differs from the solution.
pub fn is_mistake(path: &Path) -> bool {
    path.parent().is_some_and(|folder| folder.ends_with("mistakes"))
}

pub fn is_in_project(main: &Path) -> bool {
    main.parent().is_some_and(|folder| folder.with_file_name(PROJECT_FILE).is_file())
}

pub fn read(task: &Task, main: &Path) -> Result<LocalProgram, String> {
    let text = files::read(main)?;
    if let Some(program) = project_program(task, main)? {
        return Ok(program);
    }
    if task.spec().submission == Submission::Node && !is_mistake(main) {
        return read_with_imports(main);
    }
    Ok(LocalProgram { paths: ProgramPaths::single(&main.display().to_string()), text })
}

pub fn read_with_imports(main: &Path) -> Result<LocalProgram, String> {
    let text = files::read(main)?;
    let program = match on_judge_thread(|| join(main, &text))? {
        Some(text) => LocalProgram { paths: ProgramPaths::joined(main, &text), text },
        None => LocalProgram { paths: ProgramPaths::single(&main.display().to_string()), text },
    };
    with_invariants(program, main)
}

/// Adds the invariants that lie beside the main file, unless the program's text has some.
pub fn with_invariants(program: LocalProgram, main: &Path) -> Result<LocalProgram, String> {
    let path = main.with_file_name(INVARIANTS_FILE);
    let has_file = worker_api::split_files(&program.text).iter().any(|file| file.path == INVARIANTS_FILE);
    if path == main || has_file || !is_file(&path) {
        return Ok(program);
    }
    let invariants = match files::read(&path) {
        Ok(text) => text,
        Err(problem) => {
            // `--watch` reads the program ten times per second.
            static NOTED: Once = Once::new();
            NOTED.call_once(|| crate::terminal::note(&format!("The invariants aren't checked. {problem}")));
            return Ok(program);
        }
    };
    let text = program.text + &worker_api::join_files("", [(INVARIANTS_FILE, invariants.as_str())]);
    Ok(LocalProgram { paths: ProgramPaths::joined(main, &text), text })
}

/// The course's reader has built the programs in a project's own folder, from edits and from other projects' files.
fn project_program(task: &Task, main: &Path) -> Result<Option<LocalProgram>, String> {
    let Some(project) = task.project.as_ref().filter(|_| is_in_project(main)) else { return Ok(None) };
    let solutions = SOLUTION_FOLDERS.map(|folder| format!("{folder}/main.py"));
    let mut programs = (solutions.into_iter().zip([&task.solution, &project.second_solution]))
        .chain(task.mistakes.iter().map(|mistake| (mistake.file(), &mistake.program)));
    match programs.find(|(file, _)| main.ends_with(file)) {
        Some((_, text)) => {
            let shown = if is_mistake(main) { Path::new("main.py") } else { main };
            Ok(Some(LocalProgram { paths: ProgramPaths::joined(shown, text), text: text.clone() }))
        }
        None if is_mistake(main) => {
            Err(format!("{} has an error. To see it: netsplit verify {}", main.display(), task.id))
        }
        None => Ok(None),
    }
}

fn join(main: &Path, text: &str) -> Result<Option<String>, String> {
    let mut errors = Vec::new();
    let levels = levels_in_project(main).map_err(|error| files::read_error(main, &error))?;
    let read = |path: &str| {
        if path.matches("../").count() > levels {
            return None;
        }
        let path = Some(main.with_file_name(path)).filter(|path| is_file(path))?;
        files::read(&path).map_err(|error| errors.push(error)).ok()
    };
    let joined =
        python::join_imported_files(&main.file_name().unwrap_or_default().to_string_lossy(), text, read);
    errors.into_iter().next().map_or(Ok(joined), Err)
}

/// Counts the folders above the main file's that belong to its project. Without a marker, the project is the current folder,
/// and reaches at least one level up.
fn levels_in_project(main: &Path) -> std::io::Result<usize> {
    let folder = main.with_file_name(".").canonicalize()?;
    let current = Path::new(".").canonicalize()?;
    let marked =
        PROJECT_MARKERS.iter().find_map(|name| folder.ancestors().position(|top| top.join(name).exists()));
    Ok(marked.unwrap_or_else(|| folder.ancestors().position(|top| top == current).unwrap_or(1).max(1)))
}

/// Python tells `Ring.py` from `ring.py`, even if the file system doesn't.
fn is_file(path: &Path) -> bool {
    // If the folder can't be listed, the file system's answer counts.
    let Ok(entries) = path.with_file_name(".").read_dir() else { return path.is_file() };
    path.is_file() && entries.flatten().any(|entry| Some(&*entry.file_name()) == path.file_name())
}
