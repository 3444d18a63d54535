//! A node's program consists of the task's given files and the learner's source. They load in order into one
//! namespace, so the learner writes only the functions that the task teaches.
//!
//! A function in a later file overrides one of the same name in an earlier file. The earlier function is
//! blanked out, so its decorators register nothing. The page uses this to run functions of the reference solution in
//! the learner's place. `verify` uses it to run mistakes, which hold only what differs from the solution.
//!
//! The learner's source may also hold modules, which have namespaces of their own (see [`crate::load::own_files`]).

use crate::api::NODE;
use crate::load::differences::ProgramKinds;
use crate::load::differences::notes_on_differences;
use crate::load::given_code::{is_self_contained, omission_note};
use crate::load::hidden_state::may_hide_state;
use crate::load::imports::{ImportedName, Imports};
use crate::load::missing_awaits::{LostCall, MissingAwaits, awaitable_names, find_lost_calls, index_without};
use crate::load::own_files::OwnFiles;
use crate::load::polyfill::{ProgramFacts, ProgramFeatures, is_for_maelstrom};
use crate::load::script::{PythonScript, ScriptEdits};
use crate::load::withheld::{WithheldUse, find_use};
use crate::syntax::edits::late_bind_timers;
use crate::syntax::outline::Outline;
use crate::syntax::text::{NO_COLUMNS, SourceText};
use ruff_python_ast::ModModule;
use ruff_text_size::TextRange;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, Origin};
use worker_api::GivenFile;

/// The files of a node's program, ready to run.
#[derive(Debug, Clone)]
pub struct ProgramCode {
    /// The files in load order: the learner's modules, the given files, and the learner's main file.
    pub(crate) files: Vec<PythonScript>,
    /// Leads from `nodes` to `ring.nodes`, if only a module has that variable.
    pub(crate) full_names: BTreeMap<String, String>,
    /// Whether the program may keep state outside its top-level variables.
    pub(crate) may_hide_state: bool,
    /// A note about given code that the program runs without.
    omission: Option<Diagnostic>,
}

impl ProgramCode {
    /// A self-contained source runs without the given files, because programs from the first release include
    /// that code themselves. So does a program that was written for Maelstrom.
    pub(crate) fn new(given: &[GivenFile], replaced: &[String], own: &str) -> Result<Self, Diagnostic> {
        let given = given.iter().map(|file| SourceText {
            file: Some(&file.name),
            text: &file.text,
            origin: Origin::Program,
        });
        let own = OwnFiles::parse(own)?;
        let texts = own.resolve_imports(replaced);
        let module_count = own.module_count();
        let mut sources: Vec<_> = texts.iter().map(|text| SourceText::new(text, Origin::Program)).collect();
        let parsed = sources.iter().enumerate().map(|(index, source)| own.syntax_of(index, *source));
        let mut modules = parsed.collect::<Result<Vec<_>, _>>()?;
        let given_modules = given.clone().map(SourceText::parse).collect::<Result<Vec<_>, _>>()?;
        let shared = given_modules.iter().chain(modules.last());
        let shared: Vec<Outline<'_>> = shared.map(|module| Outline::of(&module.body)).collect();
        let has_own_library = texts.iter().any(|text| is_for_maelstrom(text));
        let runs_alone = has_own_library || is_self_contained(&shared);
        let main = sources.last().filter(|_| runs_alone && !has_own_library);
        let omission = main.and_then(|main| omission_note(*main, &shared));
        if !runs_alone {
            sources.splice(module_count..module_count, given);
            modules.splice(module_count..module_count, given_modules);
        }
        let outlines: Vec<Outline<'_>> = modules.iter().map(|module| Outline::of(&module.body)).collect();
        let files = ParsedFiles { own: &own, sources: &sources, modules: &modules, outlines: &outlines };
        let mut program = Self {
            files: files.scripts(replaced)?,
            full_names: BTreeMap::new(),
            may_hide_state: true,
            omission,
        };
        program.full_names = crate::load::own_files::full_names(&program.variables());
        // Any file can add an attribute to a module.
        program.may_hide_state =
            module_count > 0 || program.has_event_loop() || may_hide_state(&modules, program.variables());
        Ok(program)
    }

    /// Returns notes on mistakes in the learner's files that raise no exception.
    #[must_use]
    pub fn warnings(&self) -> Vec<Diagnostic> {
        let warnings = |(index, file): (usize, &PythonScript)| {
            let in_module = file.variables.iter().filter_map(|name| name.rsplit('.').next());
            let variables =
                if index + 1 == self.files.len() { self.variables() } else { in_module.collect() };
            let module = file.source().parse().ok()?;
            Some(crate::load::warnings::warnings(file.source(), &module.body, &variables))
        };
        let own = self.files.iter().enumerate().filter(|(_, file)| file.file.is_none());
        self.omission.clone().into_iter().chain(own.filter_map(warnings).flatten()).collect()
    }

    /// Reports the first use of a name in `withheld`.
    pub(crate) fn find_withheld_use(&self, withheld: &[String]) -> Option<Diagnostic> {
        self.files.iter().find_map(|file| {
            let WithheldUse { name, line } = find_use(file, withheld)?;
            let message = format!("`{name}` isn't available in this task");
            let advice = "In this task you build it yourself. Use what the given code imports.".to_owned();
            Some(file.source().diagnostic(line, NO_COLUMNS, message, Some(advice)))
        })
    }

    /// Returns a line without its indentation. `file` names a given file, or is `None` for the learner's
    /// source.
    pub(crate) fn line(&self, file: Option<&str>, line: u32) -> &str {
        let scripts = self.files.iter().filter(|script| script.file.as_deref() == file);
        scripts.map(|script| script.line(line)).find(|code| !code.is_empty()).unwrap_or_default()
    }

    /// Returns notes on the lines that depend on a difference from CPython.
    pub fn differences(&self) -> impl Iterator<Item = Diagnostic> {
        self.files.iter().flat_map(|file| file.notes.iter().cloned())
    }

    /// Returns whether the first line starts Python without a buffer for stdout.
    pub(crate) fn is_unbuffered(&self) -> bool {
        let turns_off =
            |word: &str| word.starts_with('-') && word.contains('u') || word.starts_with("PYTHONUNBUFFERED=");
        self.line(None, 1).strip_prefix("#!").is_some_and(|command| command.split_whitespace().any(turns_off))
    }

    pub(crate) fn lost_calls(&self) -> impl Iterator<Item = &LostCall> {
        self.files.iter().flat_map(|file| &file.lost_calls)
    }

    pub(crate) fn has_event_loop(&self) -> bool {
        self.files.iter().any(|file| file.polyfills.has_event_loop())
    }

    /// Returns the top-level variables of all files. Those of a module have names such as `ring.nodes`.
    pub(crate) fn variables(&self) -> BTreeSet<&str> {
        self.files.iter().flat_map(|file| &file.variables).map(String::as_str).collect()
    }
}

/// The slices are in load order.
struct ParsedFiles<'a> {
    own: &'a OwnFiles,
    sources: &'a [SourceText<'a>],
    modules: &'a [ModModule],
    outlines: &'a [Outline<'a>],
}

impl ParsedFiles<'_> {
    fn scripts(&self, replaced: &[String]) -> Result<Vec<PythonScript>, Diagnostic> {
        let parsed = self.sources.iter().zip(self.modules);
        let imports = parsed.map(|(source, module)| Imports::collect(*source, NODE, module));
        let imports = imports.collect::<Result<Vec<_>, _>>()?;
        let local_names: Vec<_> =
            imports.iter().flat_map(|imports| imports.local_names.iter().cloned()).collect();
        let awaited = awaitable_names(self.modules.iter().map(|module| module.body.as_slice()), &local_names);
        let features =
            ProgramFeatures::find_in_node(&self.sources.iter().map(|source| source.text).collect::<Vec<_>>());
        let facts = ProgramFacts::of(self.modules, features);
        let kinds = ProgramKinds::of(self.modules);
        let module_count = self.own.module_count();
        let shared_facts = facts.for_namespace(&self.modules[module_count..]);
        let files = imports.into_iter().zip(self.lost_calls(replaced, &local_names));
        let with_edits = files.enumerate().map(|(index, (imports, mut lost_calls))| {
            let source = self.sources[index];
            let module = &self.modules[index];
            let warnings = MissingAwaits::collect(source, &module.body, &awaited, &mut lost_calls);
            let mut edits = ScriptEdits { rewrites: imports.edits.clone(), warnings };
            if source.file.is_some() {
                edits.rewrites.append(&mut late_bind_timers(&module.body));
            }
            let mut script = if index < module_count {
                let facts = facts.for_namespace(std::slice::from_ref(module));
                PythonScript::with_edits(source, module, &facts, imports, edits, &[])
            } else {
                let overridden = self.overridden_functions(index, replaced);
                PythonScript::with_edits(source, module, &shared_facts, imports, edits, &overridden)
            };
            script.notes = notes_on_differences(source, module, &kinds);
            script.lost_calls = lost_calls;
            if source.file.is_none() {
                self.own.finish(index.min(module_count), &mut script, shared_facts.globals())?;
            }
            Ok(script)
        });
        with_edits.collect()
    }

    fn lost_calls(&self, replaced: &[String], local_names: &[ImportedName]) -> Vec<Vec<LostCall>> {
        let module_count = self.own.module_count();
        let indexed = |index: usize| {
            let omitted =
                if index < module_count { Vec::new() } else { self.overridden_functions(index, replaced) };
            index_without(self.sources[index], &self.modules[index].body, &omitted)
        };
        let files: Vec<_> = (0..self.sources.len()).map(indexed).collect();
        find_lost_calls(&files, module_count, local_names)
    }

    /// Returns the ranges of this file's functions that another file overrides.
    fn overridden_functions(&self, index: usize, replaced: &[String]) -> Vec<TextRange> {
        let last = self.outlines.len() - 1;
        let is_replaced = |name: &str| replaced.iter().any(|replaced| replaced == name);
        let defines = |at: usize, name: &str| {
            self.outlines[at].functions.iter().any(|(defined, _)| *defined == name)
                && !(at == last && is_replaced(name))
        };
        let functions = self.outlines[index].functions.iter();
        let is_overridden = |name: &str| {
            (index == last && last > self.own.module_count() && is_replaced(name))
                || (index + 1..=last).any(|later| defines(later, name))
        };
        functions.filter(|(name, _)| is_overridden(name)).map(|(_, range)| *range).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GIVEN: &str = "from sim import every, node, reply\ntotal = 0\n\nevery(100, gossip)\n\n\n@node.on(\"read\")\ndef read(msg):\n    reply(msg, {\"total\": total})\n";

    fn texts(own: &str, replaced: &[&str]) -> Vec<String> {
        let given = [GivenFile { name: "sum.py".to_owned(), text: GIVEN.to_owned() }];
        let replaced: Vec<String> = replaced.iter().map(|name| (*name).to_owned()).collect();
        let program = ProgramCode::new(&given, &replaced, own).unwrap();
        program.files.iter().map(|file| file.text.to_string()).collect()
    }

    #[test]
    fn given_code_is_loaded_first_and_calls_functions_that_come_later() {
        let texts = texts("def gossip():\n    pass\n", &[]);
        assert_eq!(texts.len(), 2);
        assert!(texts[0].contains("every(100, lambda: gossip())\n") && texts[0].contains("def read"));
    }

    #[test]
    fn a_function_of_the_program_replaces_the_given_one_without_moving_a_line() {
        let texts = texts("@node.on(\"read\")\ndef read(msg):\n    reply(msg, {})\n", &[]);
        assert!(!texts[0].contains("read") && texts[0].matches('\n').count() == GIVEN.matches('\n').count());
        assert!(texts[1].contains("def read"));
    }

    #[test]
    fn a_replaced_function_of_the_program_leaves_the_given_one_in_place() {
        let texts = texts("x = 1\ndef read(msg): pass\ny = 2\n", &["read"]);
        assert!(texts[0].contains("def read"));
        assert_eq!(texts[1], "x = 1\n\ny = 2\n");
    }

    #[test]
    fn a_self_contained_program_runs_without_the_given_code() {
        let self_contained = format!("{GIVEN}\n\ndef gossip():\n    global total\n    total += 1\n");
        assert_eq!(texts(&self_contained, &[]).len(), 1);
        let dependent = "from sim import node\n\n\n@node.on(\"read\")\ndef read(msg):\n    reply(msg, {\"total\": total})\n";
        assert_eq!(texts(dependent, &[]).len(), 2, "it needs `reply` and `total`");
        assert_eq!(
            texts("from sim import node, send\n\n\ndef gossip():\n    send(\"n1\", {})\n", &[]).len(),
            2
        );
    }
}
