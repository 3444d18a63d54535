//! A program's code, together with what its nodes record and report while they run it.

use crate::load::program::ProgramCode;
use crate::run::record::ReplayRecorder;
use crate::run::record::reported_lines::ReportedLines;
use std::fmt::Write as _;
use trace::Diagnostic;
use worker_api::GivenFile;

#[derive(Debug, Clone)]
pub struct NodeProgram {
    pub(crate) code: ProgramCode,
    /// Every start of a node loads this after the program's files.
    pub(crate) variables_source: String,
    /// This is set for a replay of the debugger.
    pub(crate) recorder: Option<ReplayRecorder>,
    /// Whether an exception gets its lines and its advice. That takes a parse of the program.
    pub locates_errors: bool,
    /// This is set if nodes report the lines that they run.
    pub(crate) reported_lines: Option<ReportedLines>,
    /// Whether the top-level variables are the view, unless the program defines one.
    pub has_default_view: bool,
}

impl NodeProgram {
    /// Parses the learner's source together with the task's given files. The learner's functions named in
    /// `replaced` are omitted, so the given versions run instead.
    pub fn new(given: &[GivenFile], replaced: &[String], own: &str) -> Result<Self, Diagnostic> {
        let code = ProgramCode::new(given, replaced, own)?;
        Ok(Self {
            variables_source: variables_source(&code),
            code,
            recorder: None,
            locates_errors: true,
            reported_lines: None,
            has_default_view: false,
        })
    }

    /// Parses a program that has no given files.
    pub fn single(source: &str) -> Result<Self, Diagnostic> {
        Self::new(&[], &[], source)
    }

    /// Makes nodes report the lines that they run. `source` is the learner's text of this program.
    pub fn report_lines(&mut self, source: &str) {
        self.reported_lines = Some(ReportedLines::new(source, &self.code.files));
    }

    #[must_use]
    pub const fn code(&self) -> &ProgramCode {
        &self.code
    }
}

/// Defines the function that lists the program's variables for the key of its state.
fn variables_source(code: &ProgramCode) -> String {
    let mut source = String::from("def _sim_variables(_sim_record):\n    pass\n");
    for name in code.variables() {
        let value = crate::load::own_files::variable_expression(name);
        // Writing to a String cannot fail.
        let _ = writeln!(source, "    _sim_variable(_sim_record, \"{name}\", lambda: {value})");
    }
    source
}
