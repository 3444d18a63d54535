//! Programs in other languages than Python. A WASI module runs in the simulation. Any other executable runs as child processes:
//! `child` controls one, and `real_time` makes them nodes.

mod child;
mod real_time;

pub use child::ChildCommand;
pub use real_time::run_children;

use crate::program_paths::ProgramPaths;
use crate::run::program::LocalProgram;
use base16ct::lower::encode_string;
use sha2::{Digest as _, Sha256};
use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::sync::Arc;
use wasi::WasiProgram;

/// Runs in real time would delay each other's messages.
pub const RUNS_AT_ONCE: usize = 1;
pub const REAL_TIME: &str =
    "This program runs in real time, so the run can't be replayed. A WASI module's run can.";
pub const NO_ARGUMENTS: &str =
    "A simulated Python file gets no arguments. Leave them out, or add --real-time.";

/// Fails for a task.
pub fn expect_project(task: &tracks::Task) -> Result<(), String> {
    let reason = "Only projects take other languages, because a task calls your Python functions.";
    task.project.as_ref().map(|_| ()).ok_or_else(|| format!("{} isn't a project. {reason}", task.id))
}

/// Returns `None` if the file isn't meant to be a module. The program's text names its content, so it changes with the file.
pub fn read_module(path: &Path, arguments: &[String]) -> Result<Option<LocalProgram>, String> {
    let name = path.display().to_string();
    let read = |length: usize| {
        let mut bytes = Vec::new();
        File::open(path).and_then(|file| file.take(length as u64).read_to_end(&mut bytes)).map(|_| bytes)
    };
    let has_extension = path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("wasm"));
    let has_header = path.is_file() && read(4).is_ok_and(|header| wasi::is_module(&header));
    if !has_extension && !has_header {
        return Ok(None);
    }
    let bytes = read(wasi::MODULE_BYTES_MAX + 1).map_err(|error| crate::files::read_error(path, &error))?;
    let program =
        WasiProgram::new(&bytes, arguments).map_err(|reason| format!("{name} can't be a node: {reason}"))?;
    python::allow_other_memory(wasi::RUN_MEMORY_MAX);
    let text =
        judge::register_program(&encode_string(&Sha256::digest(&bytes)), Arc::new(move || program.node()));
    Ok(Some(LocalProgram { text, paths: ProgramPaths::single(&name) }))
}
