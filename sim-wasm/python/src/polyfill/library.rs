//! Loads the Python files in `library/`. The file `heapq.py` becomes the object `_sim_py_heapq`, and it is
//! loaded if a rewritten source or another loaded file contains that name.
//!
//! The files aren't rewritten themselves, so they use only what the interpreter has. Their annotations never
//! run and need no imports.

use crate::interpreter::{Host, Interpreter};
use crate::source::PythonScript;
use monty_types::MontyException;
use std::collections::BTreeSet;

pub const PREFIX: &str = "_sim_py_";

macro_rules! files {
    ($($name:literal),*) => { &[$(($name, include_str!(concat!("library/", $name, ".py")))),*] };
}

/// A file may use only files that come before it.
const FILES: &[(&str, &str)] = files![
    "builtins",
    "callbacks",
    "collections",
    "comparisons",
    "dataclasses",
    "deletion",
    "enum",
    "functools",
    "hashing",
    "methods",
    "numbers",
    "operator",
    "random",
    "search",
    "sets",
    "sorting",
    "heapq",
    "statistics",
    "string",
    "struct",
    "translation",
    "truth",
    "uuid"
];

/// The built-ins that the files use. A program may rebind these names, so each file keeps its own references.
const BUILTINS: &str = "any bin bool bytes chr complex dict divmod enumerate float frozenset getattr hasattr \
    hash hex id int isinstance iter len list map max min next ord range round set setattr slice sorted str sum \
    tuple type zip";

/// A set of files, by their index in [`FILES`].
#[derive(Debug, Clone, Default)]
pub struct LibraryFiles(BTreeSet<usize>);

impl LibraryFiles {
    pub fn used_by(text: &str) -> Self {
        let mut files = Self::default();
        files.add_used_by(text);
        files
    }

    fn add_used_by(&mut self, text: &str) {
        for rest in text.split(PREFIX).skip(1) {
            if let Some(index) = FILES.iter().position(|(name, _)| rest.starts_with(name))
                && self.0.insert(index)
            {
                self.add_used_by(FILES[index].1);
            }
        }
    }
}

/// Loads the files that the scripts use. Call it before any script runs.
pub fn load<'a>(
    scripts: impl IntoIterator<Item = &'a PythonScript>,
    interpreter: &mut Interpreter,
    host: &mut dyn Host,
) -> Result<(), MontyException> {
    let used: BTreeSet<usize> = scripts.into_iter().flat_map(|script| &script.polyfills.0).copied().collect();
    if used.is_empty() {
        return Ok(());
    }
    let mut source = include_str!("library/modules.py").to_owned();
    source.extend(used.into_iter().map(|index| module_source(FILES[index])));
    interpreter.feed(&source, host)
}

/// Runs a file as the body of a function, which gives it a namespace of its own.
fn module_source((name, text): (&str, &str)) -> String {
    let builtins = BUILTINS.split(' ').filter(|builtin| text.contains(builtin)).collect::<Vec<_>>().join(",");
    let body = text.replace('\n', "\n ");
    format!(
        "def _sim_module_body({builtins}):\n {body}return locals()\n\
         {PREFIX}{name} = _sim_module('{name}', _sim_module_body({builtins}))\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::NodeProgram;

    fn loaded_files(source: &str) -> Vec<&'static str> {
        let program = NodeProgram::single(source).unwrap();
        program.files[0].polyfills.0.iter().map(|index| FILES[*index].0).collect()
    }

    #[test]
    fn a_program_loads_only_the_files_that_it_needs() {
        let plain = "import random\nif a < len(self.items):\n    a.update(b.get(random.randint(1, 6)))\n\
                     sorted(a, key=lambda b: (len(b), b))\n";
        assert_eq!(loaded_files(plain), [""; 0]);
        assert_eq!(loaded_files("import heapq"), ["comparisons", "sorting", "heapq"]);
    }

    #[test]
    fn a_file_uses_only_earlier_files() {
        for (index, (name, text)) in FILES.iter().enumerate() {
            assert!(LibraryFiles::used_by(text).0.iter().all(|used| *used < index), "{name}");
        }
    }

    #[test]
    fn the_manual_lists_every_module() {
        let manual =
            crate::api::NODE_PAGE.sections.iter().map(|section| section.description).collect::<String>();
        for name in crate::polyfill::module_names() {
            assert!(manual.contains(&format!("`{name}`")), "{name}");
        }
    }
}
