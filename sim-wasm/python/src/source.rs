//! Prepares one file for the interpreter. It parses the text, resolves imports from `sim`, applies
//! [`crate::rewrite`], and collects top-level variables for the inspector. [`crate::program`] combines the
//! files of a node's program.

use crate::api::{self, Export};
use crate::explain::{ProgramKinds, notes_on_differences};
use crate::imports::Imports;
use crate::outline::assigned_names;
use crate::polyfill::{self, LibraryFiles, ProgramFacts, ProgramFeatures};
use crate::rewrite::{TextEdit, Workarounds, apply, awaitable_names, blank_out};
use crate::scan::without_comments;
use ruff_python_ast::{ModModule, Stmt};
use ruff_python_parser::{Parsed, parse_module};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity, TracebackFrame};

/// A source before any rewriting.
#[derive(Debug, Clone, Copy)]
pub struct SourceText<'a> {
    /// The name of a given file, or `None` for the author's own source.
    pub file: Option<&'a str>,
    pub text: &'a str,
    pub origin: Origin,
}

impl<'a> SourceText<'a> {
    pub const fn new(text: &'a str, origin: Origin) -> Self {
        Self { file: None, text, origin }
    }

    /// Blank lines don't count, because they stand in for other files, such as the invariants.
    pub fn check_length(self) -> Result<(), Diagnostic> {
        let lines = self.text.split_inclusive('\n').filter(|line| !line.trim_ascii().is_empty());
        if lines.map(str::len).sum::<usize>() > protocol::PROGRAM_BYTES_MAX {
            let message = format!("this program is longer than {} kB", protocol::PROGRAM_BYTES_MAX / 1024);
            return Err(self.diagnostic(1, (1, 1), message, None).with_topic(DiagnosticTopic::Limit));
        }
        Ok(())
    }

    pub fn parse(self) -> Result<ModModule, Diagnostic> {
        self.check_length()?;
        self.check_depth().map_err(|error| error.with_topic(DiagnosticTopic::Limit))?;
        parse_module(self.text)
            .map(Parsed::into_syntax)
            .map_err(|error| crate::explain::syntax_error(self, &error))
    }

    fn check_depth(self) -> Result<(), Diagnostic> {
        let source = self.text;
        if !monty::source_within_nesting_bound(source, 0) {
            let message = "brackets or blocks are nested too deeply".to_owned();
            let advice = Some("Split the expression.".to_owned());
            return Err(self.diagnostic(self.first_line_nested_too_deeply(), (1, 1), message, advice));
        }
        if let Some(offset) = crate::depth::find_too_deep(source) {
            let (line, column) = self.position(offset);
            let message = "this expression is too long".to_owned();
            let advice = Some("Split it into several, or write a loop.".to_owned());
            return Err(self.diagnostic(line, (column, column + 1), message, advice));
        }
        Ok(())
    }

    /// The interpreter only says whether a text is too deep, so this searches for the shortest start that is.
    fn first_line_nested_too_deeply(self) -> u32 {
        let line_ends: Vec<usize> = self.text.match_indices('\n').map(|(offset, _)| offset).collect();
        let is_allowed = |end: &usize| monty::source_within_nesting_bound(&self.text[..*end], 0);
        let allowed_lines = line_ends.partition_point(is_allowed);
        u32::try_from(allowed_lines + 1).expect("the length of a program is limited")
    }

    /// Returns a frame that marks the first line of a range, and at least one column.
    pub fn frame(self, range: TextRange) -> TracebackFrame {
        // An error at the end of the file belongs to the last line of code.
        let (line, column) = self.position(range.start().to_usize().min(self.text.trim_ascii_end().len()));
        let marked =
            self.text.get(range.to_std_range()).and_then(|text| text.lines().next()).unwrap_or_default();
        let width = u32::try_from(marked.chars().count()).unwrap_or_default().max(1);
        self.frame_at_columns(line, (column, column + width))
    }

    fn frame_at_columns(self, line: u32, (column, column_end): (u32, u32)) -> TracebackFrame {
        let code = self.text.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default();
        let (file, code) = (self.file.map(str::to_owned), crate::explain::shorten_line(code));
        TracebackFrame { file, line, column, column_end, function: None, code }
    }

    pub fn diagnostic_at(self, range: TextRange, message: String, advice: String) -> Diagnostic {
        let frame = self.frame(range);
        self.diagnostic(frame.line, (frame.column, frame.column_end), message, Some(advice))
    }

    /// Returns the line and column of a byte offset, both counted from 1.
    pub fn position(self, offset: usize) -> (u32, u32) {
        let before = &self.text[..self.text.floor_char_boundary(offset)];
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().map_or(0, |text| text.chars().count()) + 1;
        (u32::try_from(line).unwrap_or(u32::MAX), u32::try_from(column).unwrap_or(u32::MAX))
    }

    pub fn diagnostic(
        self,
        line: u32,
        columns: (u32, u32),
        message: String,
        advice: Option<String>,
    ) -> Diagnostic {
        let frames = vec![self.frame_at_columns(line, columns)];
        Diagnostic { frames, ..Diagnostic::new(Severity::Fatal, self.origin, message, advice) }
    }
}

/// A parsed and rewritten source, ready to run.
#[derive(Debug, Clone)]
pub struct PythonScript {
    /// The name of a given file, or `None` for the author's own source.
    pub(crate) file: Option<Arc<str>>,
    /// The rewritten text that the interpreter runs.
    pub(crate) text: Arc<str>,
    pub(crate) original: Arc<str>,
    /// The variables assigned at the top level, sorted by name.
    pub(crate) variables: Vec<String>,
    /// The names imported from `sim`, with their line numbers.
    pub(crate) imports: Vec<(String, u32)>,
    /// The imported modules of `lib`.
    pub(crate) library: BTreeSet<String>,
    pub(crate) polyfills: LibraryFiles,
    /// Notes on the lines that depend on a difference from CPython.
    pub(crate) notes: Vec<Diagnostic>,
    pub(crate) origin: Origin,
}

impl PythonScript {
    /// Parses a scenario file or a library module.
    pub(crate) fn scenarios(source: &str, features: ProgramFeatures) -> Result<Self, Diagnostic> {
        Self::parse(SourceText::new(source, Origin::Scenario), api::DIRECTOR, features)
    }

    /// Parses a learner's fault schedule.
    pub fn fault_schedule(source: &str) -> Result<Self, Diagnostic> {
        Self::parse(
            SourceText::new(source, Origin::Program),
            api::FAULT_SCHEDULE,
            ProgramFeatures::find([source]),
        )
    }

    pub(crate) fn parse(
        source: SourceText<'_>,
        table: &'static [Export],
        features: ProgramFeatures,
    ) -> Result<Self, Diagnostic> {
        let module = source.parse()?;
        let imports = Imports::collect(source, table, &module)?;
        let mut edits = imports.edits.clone();
        if source.origin == Origin::Program {
            let awaitables = awaitable_names([module.body.as_slice()], &imports.local_names);
            edits.append(&mut Workarounds::collect(source, &module.body, &awaitables));
        }
        let facts = ProgramFacts::of(std::slice::from_ref(&module), features);
        let notes = notes_on_differences(source, &module, &ProgramKinds::of(std::slice::from_ref(&module)));
        Ok(Self { notes, ..Self::with_edits(source, &module, &facts, imports, edits, &[]) })
    }

    /// Applies the edits and the polyfills to a source, and blanks out the `omitted` ranges.
    pub(crate) fn with_edits(
        source: SourceText<'_>,
        module: &ModModule,
        facts: &ProgramFacts,
        imports: Imports<'_>,
        mut edits: Vec<TextEdit>,
        omitted: &[TextRange],
    ) -> Self {
        let imported: BTreeSet<&str> = imports.names.iter().map(|(name, _)| name.as_str()).collect();
        let mut variables: Vec<String> = assigned_names(&module.body).into_iter().collect();
        variables.retain(|name| !imported.contains(name.as_str()));
        edits.extend(polyfill::collect(source, module, facts));
        let text = apply(source.text, blank_out(source.text, omitted, edits));
        Self {
            file: source.file.map(Into::into),
            polyfills: LibraryFiles::used_by(&without_comments(&text), facts),
            notes: Vec::new(),
            text: text.into(),
            original: source.text.into(),
            variables,
            imports: imports.names,
            library: imports.library,
            origin: source.origin,
        }
    }

    /// Returns an original line, counted from 1, without its indentation.
    pub(crate) fn line(&self, line: u32) -> &str {
        self.original.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default().trim()
    }

    pub(crate) fn source(&self) -> SourceText<'_> {
        SourceText { file: self.file.as_deref(), text: &self.original, origin: self.origin }
    }
}

/// Returns the names of a source's top-level functions, in order.
pub fn function_names(source: &str) -> Result<Vec<String>, Diagnostic> {
    let module = SourceText::new(source, Origin::Program).parse()?;
    let name = |stmt: &Stmt| match stmt {
        Stmt::FunctionDef(function) => Some(function.name.id.to_string()),
        _ => None,
    };
    Ok(module.body.iter().filter_map(name).collect())
}

#[cfg(test)]
#[path = "source_tests.rs"]
mod tests;
