//! Prepares one file for the interpreter. It parses the text, resolves imports from `sim`, applies
//! [`crate::syntax::edits`], and collects top-level variables for the inspector. [`crate::load::program`] combines the
//! files of a node's program.

use crate::api::{self, Export};
use crate::load::differences::ProgramKinds;
use crate::load::differences::notes_on_differences;
use crate::load::imports::Imports;
use crate::load::missing_awaits::{LostCall, MissingAwaits, awaitable_names};
use crate::load::polyfill::{self, LibraryFiles, ProgramFacts, ProgramFeatures};
use crate::syntax::edits::{TextEdit, apply, blank_out};
use crate::syntax::outline::assigned_names;
use crate::syntax::scan::without_comments;
use crate::syntax::text::SourceText;
use ruff_python_ast::ModModule;
use ruff_text_size::TextRange;
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{Diagnostic, Origin};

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
    pub(crate) lost_calls: Vec<LostCall>,
    pub(crate) origin: Origin,
}

/// The edits of a file besides its polyfills.
pub struct ScriptEdits {
    pub rewrites: Vec<TextEdit>,
    /// Each is a statement after a call, so it must also follow the brackets that a polyfill puts around that call.
    pub warnings: Vec<TextEdit>,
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
        let mut edits = ScriptEdits { rewrites: imports.edits.clone(), warnings: Vec::new() };
        if source.origin == Origin::Program {
            let awaitables = awaitable_names([module.body.as_slice()], &imports.local_names);
            edits.warnings = MissingAwaits::collect(source, &module.body, &awaitables, &mut Vec::new());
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
        ScriptEdits { rewrites: mut edits, warnings }: ScriptEdits,
        omitted: &[TextRange],
    ) -> Self {
        let imported: BTreeSet<&str> = imports.names.iter().map(|(name, _)| name.as_str()).collect();
        let mut variables: Vec<String> = assigned_names(&module.body).into_iter().collect();
        variables.retain(|name| !imported.contains(name.as_str()));
        edits.extend(polyfill::collect(source, module, facts));
        edits.extend(warnings);
        let text = apply(source.text, blank_out(source.text, omitted, edits));
        Self {
            file: source.file.map(Into::into),
            polyfills: LibraryFiles::used_by(&without_comments(&text), facts),
            notes: Vec::new(),
            lost_calls: Vec::new(),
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::program::ProgramCode;

    fn program(source: &str) -> Result<PythonScript, Diagnostic> {
        ProgramCode::new(&[], &[], source).map(|mut program| program.files.remove(0))
    }

    #[test]
    fn imports_from_sim_are_resolved_on_their_own_lines() {
        let script = program("from sim import (\n    node,\n    send as s,\n)\nx = 1\n").unwrap();
        assert_eq!(&*script.text, "node=_sim_node;s=_sim_send\n\n\n\nx = 1\n");
        assert_eq!(script.variables, ["x"]);
    }

    #[test]
    fn a_misspelt_import_names_the_line_and_the_fix() {
        let error = program("x = 1\nfrom sim import node, sned\n").unwrap_err();
        assert_eq!((error.message.as_str(), error.line()), ("`sim` has no `sned`", Some(2)));
        assert_eq!(error.advice.as_deref(), Some("Did you mean `send`?"));
    }

    #[test]
    fn a_syntax_error_points_at_the_learners_line() {
        let error = program("def f(:\n    pass\n").unwrap_err();
        assert_eq!(error.line(), Some(1));
        assert!(error.message.starts_with("SyntaxError: "), "{}", error.message);
    }

    #[test]
    fn deep_nesting_is_rejected_before_parsing() {
        let deep = format!("x = {}1{}", "(".repeat(100_000), ")".repeat(100_000));
        assert!(program(&deep).unwrap_err().message.contains("deeply"));
    }

    #[test]
    fn deep_nesting_is_reported_at_its_own_line() {
        for opening in ["[", "-", "lambda: ", "f'{"] {
            for rest in ["", "\ny = 2\n"] {
                let source = format!("text = '''\n'''\nx = {}1{rest}", opening.repeat(5_000));
                let error = program(&source).unwrap_err();
                assert!(error.message.contains("deeply"), "{opening}");
                assert_eq!(error.line(), Some(3), "{opening}");
            }
        }
    }

    #[test]
    fn an_import_over_several_lines_may_be_followed_by_a_statement() {
        let script = program("from sim import (node,\n  send); x = 1\n").unwrap();
        assert_eq!(&*script.text, "node=_sim_node;send=(_sim_send\n); x = 1\n");
    }

    #[test]
    fn a_call_without_await_gets_a_warning() {
        let source = "from sim import sleep as nap\nasync def f():\n    nap(5)  # oh\n    await nap(5)\n    x = f()\n    f()\n";
        let text = program(source).unwrap().text.to_string();
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines[2], "    nap(5);_sim_unawaited(\"nap\", 3)  # oh");
        assert_eq!(lines[3..5], ["    await nap(5)", "    x = f()"]);
        assert_eq!(lines[5], "    f();_sim_unawaited(\"f\", 6)");
    }

    #[test]
    fn top_level_variables_are_found_wherever_they_are_assigned() {
        let source = "a = 1\nb: int = 2\nc, (d, [e]) = 1, (2, [3])\nif a:\n    f = 1\nfor g in []:\n    pass\ndef h():\n    i = 1\n";
        assert_eq!(program(source).unwrap().variables, ["a", "b", "c", "d", "e", "f", "g"]);
    }
}
