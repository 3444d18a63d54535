//! Programs that aren't Python, such as WASI modules. Such a program is registered once, and the text of its
//! [`ExternalFile`] then stands for it in all functions of this crate.
//!
//! So links, seeds and stories treat it like any program, and this crate depends on no runtime.

use crate::programs::provider::scenario_error;
use engine::Process;
use std::sync::{Arc, PoisonError, RwLock};
use trace::{Diagnostic, Origin};
use worker_api::ExternalFile;

/// Creates the process of one node.
pub type ExternalProgram = Arc<dyn Fn() -> Box<dyn Process> + Send + Sync>;

/// A comparison needs two programs. Earlier ones are forgotten, because each build of a module takes megabytes.
const PROGRAMS_MAX: usize = 2;

/// The latest comes first.
static PROGRAMS: RwLock<Vec<(ExternalFile, Result<ExternalProgram, String>)>> = RwLock::new(Vec::new());

/// Registers a file's program, or the message that says why it has none.
pub fn register_program(file: &ExternalFile, program: Result<ExternalProgram, String>) {
    let mut programs = PROGRAMS.write().unwrap_or_else(PoisonError::into_inner);
    programs.insert(0, (file.clone(), program));
    programs.truncate(PROGRAMS_MAX);
}

/// Returns `None` for a program in Python.
///
/// # Errors
/// Fails if the text names a file that has no program.
pub fn find_program(text: &str) -> Result<Option<ExternalProgram>, Diagnostic> {
    let Some(file) = ExternalFile::parse(text) else { return Ok(None) };
    let programs = PROGRAMS.read().unwrap_or_else(PoisonError::into_inner);
    let message = match programs.iter().find(|(known, _)| *known == file) {
        Some((_, Ok(program))) => return Ok(Some(Arc::clone(program))),
        Some((_, Err(message))) => message.clone(),
        None => format!("This program only names the file {}. Run that file instead.", file.name),
    };
    Err(Diagnostic { origin: Origin::Program, ..scenario_error(message) })
}
