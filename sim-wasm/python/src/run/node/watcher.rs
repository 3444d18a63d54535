//! Watches one step of a node from inside the interpreter. Watching changes nothing in the run.

use crate::explain::{MissedLookup, ProgramLine};
use crate::interpreter::error::PythonError;
use crate::run::node_program::NodeProgram;
use indexmap::IndexSet;
use monty::{Gap, PeekedValue, Watcher};
use monty_types::{ExcType, SourceRange};
use rustc_hash::FxBuildHasher;

/// One step keeps this many possible refusals, and this many failed lookups.
const KEPT_MAX: usize = 64;

/// The exception is a refusal if CPython has what its gap names.
#[derive(Debug)]
pub struct PossibleRefusal {
    pub exception: PythonError,
    pub gap: Gap,
    /// The active calls, innermost last.
    pub stack: Vec<SourceRange>,
}

#[derive(Debug, Default)]
pub struct StepWatcher {
    wants_statements: bool,
    wants_lookups: bool,
    source_names: IndexSet<String, FxBuildHasher>,
    /// The statements in the order of their first runs, each as the index of a source's name and an offset.
    statements: IndexSet<(usize, u32), FxBuildHasher>,
    pub refusals: Vec<PossibleRefusal>,
    /// Whether the next exception is a refusal. It stays set if the compiler has refused a source.
    pub is_refusing: bool,
    /// The lookup whose `KeyError` is about to be raised.
    missed: Option<MissedLookup>,
    /// The latest failed lookups, each with the text of its `KeyError`.
    pub lookups: Vec<(String, MissedLookup)>,
}

impl StepWatcher {
    pub fn new(program: &NodeProgram) -> Self {
        Self {
            wants_statements: program.reported_lines.is_some()
                || (program.locates_errors && program.code.lost_calls().any(|call| call.is_proved)),
            wants_lookups: program.locates_errors,
            ..Self::default()
        }
    }

    /// Returns the statements that have run, each as the name of a source and an offset.
    pub fn statements(&self) -> impl Iterator<Item = (&str, u32)> {
        self.statements.iter().map(|(source, offset)| (self.source_names[*source].as_str(), *offset))
    }

    /// Returns the first lines of the learner's statements that have run.
    pub fn lines(&self, program: &NodeProgram, script_names: &[String]) -> impl Iterator<Item = u32> {
        self.statements().filter_map(move |(source, offset)| {
            let reported = program.reported_lines.as_ref()?;
            let ProgramLine { file, line } = place(program, script_names, source, offset)?;
            reported.first_line(file, offset, line)
        })
    }
}

/// Returns the index of a program's file and a line in it, unless the source is one of Netsplit's own.
pub fn place(
    program: &NodeProgram,
    script_names: &[String],
    source: &str,
    offset: u32,
) -> Option<ProgramLine> {
    let file = script_names.iter().position(|name| name == source)?;
    let before = program.code.files[file].text.get(..offset as usize)?;
    Some(ProgramLine { file, line: before.split('\n').count() as u32 })
}

impl Watcher for StepWatcher {
    fn wants_statements(&self) -> bool {
        self.wants_statements
    }

    fn statement(&mut self, filename: &str, offset: u32) {
        let known = self.source_names.get_index_of(filename);
        let source = known.unwrap_or_else(|| self.source_names.insert_full(filename.to_owned()).0);
        self.statements.insert((source, offset));
    }

    fn exception(
        &mut self,
        kind: ExcType,
        text: &str,
        gap: Option<&Gap>,
        stack: &dyn Fn() -> Vec<SourceRange>,
    ) {
        if let Some(lookup) = self.missed.take().filter(|_| kind == ExcType::KeyError) {
            self.lookups.drain(..self.lookups.len().saturating_sub(KEPT_MAX - 1));
            self.lookups.push((text.to_owned(), lookup));
        }
        let gap = if std::mem::take(&mut self.is_refusing) { Some(&Gap::Feature) } else { gap };
        let is_known = || self.refusals.iter().any(|known| Some(&known.gap) == gap);
        if let Some(gap) = gap.filter(|_| self.refusals.len() < KEPT_MAX && !is_known()) {
            let exception = PythonError::new(kind, Some(text.to_owned()));
            self.refusals.push(PossibleRefusal { exception, gap: gap.clone(), stack: stack() });
        }
    }

    fn refusal(&mut self) {
        self.is_refusing = true;
    }

    fn missing_key(&mut self, dict: PeekedValue<'_>, key: PeekedValue<'_>) {
        self.missed = self.wants_lookups.then(|| MissedLookup::read(dict, key));
    }
}
