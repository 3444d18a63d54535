//! Programs that aren't Python, such as WASI modules. Requests and plans name a program by its text, so such a program is
//! registered once, and a line of text then stands for it.

use engine::Process;
use std::sync::{Arc, PoisonError, RwLock};

/// Creates the process of one node.
pub type ExternalProgram = Arc<dyn Fn() -> Box<dyn Process> + Send + Sync>;

const PREFIX: &str = "#!external ";

static PROGRAMS: RwLock<Vec<(String, ExternalProgram)>> = RwLock::new(Vec::new());

/// Returns the text that stands for the program in all functions of this crate. It replaces an earlier program of
/// the same name.
pub fn register_program(name: &str, program: ExternalProgram) -> String {
    let mut programs = PROGRAMS.write().unwrap_or_else(PoisonError::into_inner);
    programs.retain(|(known, _)| known != name);
    programs.push((name.to_owned(), program));
    format!("{PREFIX}{name}")
}

pub fn find_program(text: &str) -> Option<ExternalProgram> {
    let name = text.strip_prefix(PREFIX)?;
    let programs = PROGRAMS.read().unwrap_or_else(PoisonError::into_inner);
    programs.iter().find(|(known, _)| known == name).map(|(_, program)| Arc::clone(program))
}
