//! A learner's program can consist of several files in one text (see [`worker_api::split_files`]). The interpreter
//! has one namespace and can't import a source, so this module supplies both.
//!
//! - `discovery` follows the imports to the files, and `invariants` finds the one that no node runs.
//! - `statements` and `wildcards` rewrite the imports into calls of `polyfill/library/importing.py`.
//! - `namespace` and `scopes` keep the top-level names of a module in an object.
//!
//! Architecture Invariant: each file is padded with empty lines, so every line number refers to the whole text.

mod discovery;
mod invariants;
mod namespace;
mod scopes;
mod statements;
mod wildcards;

pub use discovery::{join_imported_files, statements};
pub use invariants::{invariants_of, without_invariants};
pub use namespace::without_namespaces;

use crate::load::script::PythonScript;
use crate::syntax::outline::assigned_names;
use crate::syntax::scan::for_each_expression;
use crate::syntax::text::{NO_COLUMNS, SourceText};
use discovery::ModuleFinder;
use monty::{PeekedSession, PeekedValue};
use ruff_python_ast::{Expr, ModModule};
use ruff_python_parser::parse_expression;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, Origin};
use worker_api::{ProgramFile, main_file, split_files};

/// The rewritten sources refer to `importing.py` by this name.
const IMPORTING: &str = "_sim_py_importing";

/// The main file, or a module that it imports directly or indirectly.
#[derive(Debug)]
pub struct OwnFile {
    /// The name to import, such as `store.log`. It is empty for the main file.
    name: String,
    path: String,
    text: String,
    syntax: ModModule,
}

impl OwnFile {
    fn main(text: String) -> Result<Self, Diagnostic> {
        let syntax = SourceText::new(&text, Origin::Program).parse()?;
        Ok(Self { name: String::new(), path: String::new(), text, syntax })
    }

    fn is_main(&self) -> bool {
        self.name.is_empty()
    }

    fn is_package(&self) -> bool {
        self.path.ends_with("/__init__.py")
    }

    /// Returns the package at which a relative import starts.
    fn package(&self) -> &str {
        if self.is_package() {
            &self.name
        } else {
            self.name.rsplit_once('.').map_or("", |(parent, _)| parent)
        }
    }

    /// Returns the absolute name of the module in `from ..module import`, unless it has too many dots.
    fn absolute_name(&self, level: u32, module: Option<&str>) -> Option<String> {
        if level == 0 {
            return module.map(str::to_owned);
        }
        let package = Some(self.package()).filter(|package| !package.is_empty())?;
        let base = (1..level).try_fold(package, |package, _| Some(package.rsplit_once('.')?.0))?;
        Some(module.map_or_else(|| base.to_owned(), |module| format!("{base}.{module}")))
    }
}

/// The modules of a program, followed by its main file.
#[derive(Debug)]
pub struct OwnFiles(Vec<OwnFile>);

impl OwnFiles {
    pub fn parse(program: &str) -> Result<Self, Diagnostic> {
        // The interpreter would keep the "\r" in a string of several lines.
        let program = without_invariants(program).replace("\r\n", "\n");
        SourceText::new(&program, Origin::Program).check_length()?;
        match Self::of_several(&program)? {
            Some(files) => Ok(files),
            None => Ok(Self(vec![OwnFile::main(program)?])),
        }
    }

    /// Returns `None` unless the main file imports one of the others. The markers are then ordinary comments.
    fn of_several(program: &str) -> Result<Option<Self>, Diagnostic> {
        let files = split_files(program);
        let padded = |file: &ProgramFile<'_>| "\n".repeat(file.line_offset) + file.text;
        let Some(main) = main_file(&files) else { return Ok(None) };
        let Ok(main_file) = OwnFile::main(padded(main)) else { return Ok(None) };
        let mut read = |path: &str| {
            let mut found = files.iter().filter(|file| file.path == path);
            let file = found.next().filter(|file| *file != main || discovery::may_import_itself(path))?;
            Some(found.next().map_or_else(|| Ok(padded(file)), |second| Err(repeated_file(program, second))))
        };
        let mut finder = ModuleFinder::new(&mut read);
        finder.follow_imports(&main_file)?;
        Ok(finder.has_found_file.then(|| Self(finder.modules.into_iter().chain([main_file]).collect())))
    }

    pub const fn module_count(&self) -> usize {
        self.0.len() - 1
    }

    /// Returns each text with the imports that the interpreter can't run rewritten. The main file doesn't import the
    /// names in `replaced`.
    pub fn resolve_imports(&self, replaced: &[String]) -> Vec<String> {
        self.0.iter().map(|file| statements::resolve(file, self, replaced)).collect()
    }

    /// Does the same for a file that stands alone.
    pub fn resolve_imports_of(source: SourceText<'_>) -> Result<String, Diagnostic> {
        let text = source.text.to_owned();
        let files =
            Self(vec![OwnFile { name: String::new(), path: String::new(), text, syntax: source.parse()? }]);
        Ok(statements::resolve(&files.0[0], &files, &[]))
    }

    /// Parses a result of [`Self::resolve_imports`].
    pub fn syntax_of(&self, index: usize, resolved: SourceText<'_>) -> Result<ModModule, Diagnostic> {
        let file = &self.0[index];
        if file.text == resolved.text { Ok(file.syntax.clone()) } else { resolved.parse() }
    }

    /// Completes the script of a file. `shared_names` are the top-level names of the main file and the given code.
    pub fn finish(
        &self,
        index: usize,
        script: &mut PythonScript,
        shared_names: &BTreeSet<String>,
    ) -> Result<(), Diagnostic> {
        let file = &self.0[index];
        let assigned = assigned_names(&file.syntax.body);
        script.variables.retain(|name| assigned.contains(name));
        script.original = file.text.as_str().into();
        if !file.is_main() {
            script.variables.retain(|name| !name.starts_with("__"));
            script.variables.iter_mut().for_each(|name| *name = format!("{}.{name}", file.name));
            let hidden_builtins = shared_names | &self.assigned_attributes();
            script.text = namespace::enclose(&script.text, file, &hidden_builtins)?.into();
        }
        Ok(())
    }

    /// Returns the names that a file may add to a module from outside, as in `config.size = 1`.
    fn assigned_attributes(&self) -> BTreeSet<String> {
        let statements = self.0.iter().flat_map(|file| statements(&file.syntax.body));
        let imported: BTreeSet<&str> = statements.flat_map(scopes::imported_locals).collect();
        let mut names = BTreeSet::new();
        for file in &self.0 {
            for_each_expression(&file.syntax.body, |expr| {
                let assigned = assigned_attribute(expr).filter(|assigned| imported.contains(&assigned.owner));
                names.extend(assigned.map(|assigned| assigned.name.to_owned()));
            });
        }
        names
    }

    fn module(&self, name: &str) -> Option<&OwnFile> {
        self.0.iter().find(|file| file.name == name)
    }

    /// Returns whether a name such as `store.log` begins with a file or a folder of the program.
    fn provides(&self, name: &str) -> bool {
        self.0.iter().any(|file| top_name(&file.name) == top_name(name))
    }
}

/// Returns the expression that reads a variable such as `total` or `ring.nodes`.
pub fn variable_expression(name: &str) -> String {
    match name.rsplit_once('.') {
        Some((module, name)) => format!("{IMPORTING}.variable('{module}', '{name}')"),
        None => name.to_owned(),
    }
}

/// Reads what [`variable_expression`] would, but runs no code.
pub fn peek_variable<'a>(session: &PeekedSession<'a>, name: &str) -> Option<PeekedValue<'a>> {
    match name.rsplit_once('.') {
        Some((module, name)) => session.global(IMPORTING)?.get("modules")?.get(module)?.get(name),
        None => session.global(name),
    }
}

/// Returns the variables by their short names, except those that several files have.
pub fn full_names(variables: &BTreeSet<&str>) -> BTreeMap<String, String> {
    let mut owners = BTreeMap::<&str, Vec<&str>>::new();
    for full_name in variables {
        let name = full_name.rsplit_once('.').map_or(*full_name, |(_, name)| name);
        owners.entry(name).or_default().push(full_name);
    }
    owners.retain(|_, full_names| full_names.len() == 1);
    owners.into_iter().map(|(name, full_names)| (name.to_owned(), full_names[0].to_owned())).collect()
}

struct AssignedAttribute<'a> {
    owner: &'a str,
    name: &'a str,
}

/// Returns `a` and `c` for `a.b.c = ...` and for `setattr(a.b, "c", ...)`.
fn assigned_attribute(expr: &Expr) -> Option<AssignedAttribute<'_>> {
    let (mut owner, name) = match expr {
        Expr::Attribute(attribute) if attribute.ctx.is_store() => {
            (&*attribute.value, attribute.attr.as_str())
        }
        Expr::Call(call) if call.func.as_name_expr()?.id == "setattr" => {
            let [owner, Expr::StringLiteral(name), _] = &*call.arguments.args else { return None };
            (owner, Some(name.value.to_str()).filter(|name| is_identifier(name))?)
        }
        _ => return None,
    };
    while let Expr::Attribute(outer) = owner {
        owner = &outer.value;
    }
    Some(AssignedAttribute { owner: owner.as_name_expr()?.id.as_str(), name })
}

fn is_identifier(text: &str) -> bool {
    text.chars().all(|next| next.is_alphanumeric() || next == '_')
        && parse_expression(text).is_ok_and(|parsed| parsed.expr().is_name_expr())
}

fn top_name(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

fn repeated_file(program: &str, file: &ProgramFile<'_>) -> Diagnostic {
    let line = u32::try_from(file.line_offset).unwrap_or(u32::MAX);
    let message = format!("this program has two files called {}", file.path);
    let advice = "Remove one of the two `# file:` lines, or give one file another name.".to_owned();
    SourceText::new(program, Origin::Program).diagnostic(line, NO_COLUMNS, message, Some(advice))
}
