//! A node's program: the files that a task gives and the learner's own source. They are loaded into one interpreter one
//! after the other and share one namespace, so the learner writes only the functions that the task is about.
//!
//! A function that stands in a later file replaces the one of the same name in an earlier file. The earlier one is
//! blanked out before it runs, so that its decorators register nothing.

use crate::api::NODE;
use crate::imports::Imports;
use crate::outline::Outline;
use crate::rewrite::{Repairs, awaited, late_bound};
use crate::source::{Script, SourceText};
use ruff_python_ast::ModModule;
use ruff_text_size::TextRange;
use std::collections::BTreeSet;
use trace::protocol::GivenFile;
use trace::{Diagnostic, Origin};

/// The files of a node's program, ready to run.
#[derive(Debug, Clone)]
pub struct Program {
    /// In the order in which they are loaded; the learner's own is the last.
    pub(crate) files: Vec<Script>,
}

impl Program {
    /// A program that needs no other file.
    ///
    /// # Errors
    /// What is wrong with the text, in its author's words.
    pub fn single(source: &str) -> Result<Self, Diagnostic> {
        Self::new(&[], &[], source)
    }

    /// The learner's source with the files that its task gives. Of the learner's functions those in `replaced` are left
    /// out, so that the given ones run in their place.
    ///
    /// A source that does by itself what the given files do is taken alone: programs from before there was given code
    /// hold all of it.
    ///
    /// # Errors
    /// What is wrong with a text, in its author's words.
    pub fn new(given: &[GivenFile], replaced: &[String], own: &str) -> Result<Self, Diagnostic> {
        let given = given.iter().map(|file| SourceText {
            file: Some(&file.name),
            text: &file.text,
            origin: Origin::Program,
        });
        let sources: Vec<SourceText<'_>> = given.chain([SourceText::of(own, Origin::Program)]).collect();
        let modules = sources.iter().map(|source| source.parse()).collect::<Result<Vec<_>, _>>()?;
        let outlines: Vec<Outline<'_>> = modules.iter().map(|module| Outline::of(&module.body)).collect();
        let first = if is_whole(&outlines) { sources.len() - 1 } else { 0 };
        let files =
            Files { sources: &sources[first..], modules: &modules[first..], outlines: &outlines[first..] };
        Ok(Self { files: files.scripts(replaced)? })
    }

    /// The first of `withheld` that this program imports, as a complaint.
    pub(crate) fn uses_withheld(&self, withheld: &[String]) -> Option<Diagnostic> {
        self.files.iter().find_map(|file| {
            let (name, line) = file.imports.iter().find(|(name, _)| withheld.contains(name))?;
            let message = format!("`{name}` isn't available in this task");
            let advice = "In this task you build it yourself. Use what the given code imports.".to_owned();
            Some(file.source().complaint(*line, (1, 1), message, Some(advice)))
        })
    }

    /// The text of a line, without its indentation; `file` is the name of a given file.
    pub(crate) fn line(&self, file: Option<&str>, line: u32) -> &str {
        self.files.iter().find(|script| script.file.as_deref() == file).map_or("", |script| script.line(line))
    }

    /// The top-level variables of all files, sorted.
    pub(crate) fn variables(&self) -> BTreeSet<&str> {
        self.files.iter().flat_map(|file| &file.variables).map(String::as_str).collect()
    }
}

/// The files of a program while they are read.
struct Files<'a> {
    sources: &'a [SourceText<'a>],
    modules: &'a [ModModule],
    outlines: &'a [Outline<'a>],
}

impl Files<'_> {
    fn scripts(&self, replaced: &[String]) -> Result<Vec<Script>, Diagnostic> {
        let read = self.sources.iter().zip(self.modules);
        let imports = read.map(|(source, module)| Imports::of(*source, NODE, module));
        let imports = imports.collect::<Result<Vec<_>, _>>()?;
        let known_as: Vec<_> = imports.iter().flat_map(|imports| imports.known_as.iter().cloned()).collect();
        let awaited = awaited(self.modules.iter().map(|module| module.body.as_slice()), &known_as);
        let with_edits = imports.into_iter().enumerate().map(|(index, imports)| {
            let (source, module) = (self.sources[index], &self.modules[index]);
            let mut edits = imports.edits.clone();
            edits.append(&mut Repairs::of(source, &module.body, &awaited));
            if source.file.is_some() {
                edits.append(&mut late_bound(&module.body));
            }
            Script::edited(source, module, imports, edits, &self.left_out(index, replaced))
        });
        Ok(with_edits.collect())
    }

    /// The functions of a file that another file's take the place of.
    fn left_out(&self, index: usize, replaced: &[String]) -> Vec<TextRange> {
        let last = self.outlines.len() - 1;
        let is_replaced = |name: &str| replaced.iter().any(|replaced| replaced == name);
        let defines = |at: usize, name: &str| {
            self.outlines[at].functions.iter().any(|(known, _)| *known == name)
                && !(at == last && is_replaced(name))
        };
        let functions = self.outlines[index].functions.iter();
        let is_out = |name: &str| {
            (index == last && last > 0 && is_replaced(name))
                || (index + 1..=last).any(|later| defines(later, name))
        };
        functions.filter(|(name, _)| is_out(name)).map(|(_, range)| *range).collect()
    }
}

/// Whether the last source does by itself what the others do: it imports `node`, registers something that they register,
/// and needs nothing that they define.
fn is_whole(outlines: &[Outline<'_>]) -> bool {
    let Some((own, given)) = outlines.split_last() else { return true };
    let registers_alike = given.iter().any(|file| !file.registers.is_disjoint(&own.registers));
    let needs_them = own.needs.iter().any(|name| given.iter().any(|file| file.defines.contains(*name)));
    own.defines.contains("node") && registers_alike && !needs_them
}

#[cfg(test)]
mod tests {
    use super::*;

    const GIVEN: &str = "from sim import every, node, reply\ntotal = 0\n\nevery(100, gossip)\n\n\n@node.on(\"read\")\ndef read(msg):\n    reply(msg, {\"total\": total})\n";

    fn texts(own: &str, replaced: &[&str]) -> Vec<String> {
        let given = [GivenFile { name: "sum.py".to_owned(), text: GIVEN.to_owned() }];
        let replaced: Vec<String> = replaced.iter().map(|name| (*name).to_owned()).collect();
        let program = Program::new(&given, &replaced, own).unwrap();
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
    fn a_program_that_holds_the_given_code_itself_is_taken_alone() {
        let whole = format!("{GIVEN}\n\ndef gossip():\n    global total\n    total += 1\n");
        assert_eq!(texts(&whole, &[]).len(), 1);
        let lean = "from sim import node\n\n\n@node.on(\"read\")\ndef read(msg):\n    reply(msg, {\"total\": total})\n";
        assert_eq!(texts(lean, &[]).len(), 2, "it needs `reply` and `total`");
        assert_eq!(
            texts("from sim import node, send\n\n\ndef gossip():\n    send(\"n1\", {})\n", &[]).len(),
            2
        );
    }
}
