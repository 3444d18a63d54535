//! The text of one file: parses it within the limits, and turns its ranges into diagnostics.

use ruff_python_ast::{ModModule, Stmt};
use ruff_python_parser::{Parsed, parse_module};
use ruff_text_size::TextRange;
use std::ops::Range;
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity, TracebackFrame};

/// A source before any rewriting.
#[derive(Debug, Clone, Copy)]
pub struct SourceText<'a> {
    /// The name of a given file, or `None` for the author's own source.
    pub file: Option<&'a str>,
    pub text: &'a str,
    pub origin: Origin,
}

/// The columns of a diagnostic that marks no part of its line.
pub const NO_COLUMNS: Range<u32> = 1..1;

pub struct LineColumn {
    pub line: u32,
    pub column: u32,
}

impl<'a> SourceText<'a> {
    pub const fn new(text: &'a str, origin: Origin) -> Self {
        Self { file: None, text, origin }
    }

    /// Blank lines don't count, because they stand in for other files, such as the invariants.
    pub fn check_length(self) -> Result<(), Diagnostic> {
        let lines = self.text.split_inclusive('\n').filter(|line| !line.trim_ascii().is_empty());
        if lines.map(str::len).sum::<usize>() > worker_api::PROGRAM_BYTES_MAX {
            let message = format!("this program is longer than {} kB", worker_api::PROGRAM_BYTES_MAX / 1024);
            return Err(self.diagnostic(1, NO_COLUMNS, message, None).with_topic(DiagnosticTopic::Limit));
        }
        Ok(())
    }

    pub fn parse(self) -> Result<ModModule, Diagnostic> {
        self.check_length()?;
        self.check_depth().map_err(|error| error.with_topic(DiagnosticTopic::Limit))?;
        parse_module(self.text)
            .map(Parsed::into_syntax)
            .map_err(|error| crate::syntax::errors::syntax_error(self, &error))
    }

    fn check_depth(self) -> Result<(), Diagnostic> {
        let source = self.text;
        if !monty::source_within_nesting_bound(source, 0) {
            let message = "brackets or blocks are nested too deeply".to_owned();
            let advice = Some("Split the expression.".to_owned());
            return Err(self.diagnostic(self.first_line_nested_too_deeply(), NO_COLUMNS, message, advice));
        }
        if let Some(offset) = crate::syntax::depth::find_too_deep(source) {
            let LineColumn { line, column } = self.position(offset);
            let message = "this expression is too long".to_owned();
            let advice = Some("Split it into several, or write a loop.".to_owned());
            return Err(self.diagnostic(line, column..column + 1, message, advice));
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
        let LineColumn { line, column } =
            self.position(range.start().to_usize().min(self.text.trim_ascii_end().len()));
        let marked =
            self.text.get(range.to_std_range()).and_then(|text| text.lines().next()).unwrap_or_default();
        let width = u32::try_from(marked.chars().count()).unwrap_or_default().max(1);
        self.frame_at_columns(line, column..column + width)
    }

    fn frame_at_columns(self, line: u32, columns: Range<u32>) -> TracebackFrame {
        let code = self.text.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default();
        let file = self.file.map(str::to_owned);
        let code = crate::syntax::scan::shorten_line(code);
        TracebackFrame { file, line, column: columns.start, column_end: columns.end, function: None, code }
    }

    pub fn diagnostic_at(self, range: TextRange, message: String, advice: String) -> Diagnostic {
        let frame = self.frame(range);
        self.diagnostic(frame.line, frame.column..frame.column_end, message, Some(advice))
    }

    /// Returns the line and column of a byte offset, both counted from 1.
    pub fn position(self, offset: usize) -> LineColumn {
        let before = &self.text[..self.text.floor_char_boundary(offset)];
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().map_or(0, |text| text.chars().count()) + 1;
        LineColumn {
            line: u32::try_from(line).unwrap_or(u32::MAX),
            column: u32::try_from(column).unwrap_or(u32::MAX),
        }
    }

    pub fn diagnostic(
        self,
        line: u32,
        columns: Range<u32>,
        message: String,
        advice: Option<String>,
    ) -> Diagnostic {
        let frames = vec![self.frame_at_columns(line, columns)];
        Diagnostic { frames, ..Diagnostic::new(Severity::Fatal, self.origin, message, advice) }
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
