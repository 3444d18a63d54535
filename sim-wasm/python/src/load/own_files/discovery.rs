//! Follows the imports of a main file to the other files of its program. Every import counts, even if it never runs.

use super::{OwnFile, OwnFiles, is_identifier, top_name};
use crate::load::polyfill::module_names;
use crate::syntax::scan::without_comments;
use crate::syntax::text::{NO_COLUMNS, SourceText};
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::statement_visitor::{StatementVisitor, walk_stmt};
use ruff_python_ast::{Expr, ModModule, Stmt};
use std::collections::BTreeSet;
use trace::{Diagnostic, DiagnosticTopic, Origin};

/// The limit includes the main file. A chain of this many imports stays within the interpreter's depth of calls.
const FILES_MAX: usize = 50;

/// Returns the text of a file, or `None` if there is no file at this path.
type ReadFile<'a> = &'a mut dyn FnMut(&str) -> Option<Result<String, Diagnostic>>;

/// Joins a main file and the files that it imports into one program. Returns `None` if it imports none. `read` takes
/// a path from the main file's folder, and `main_path` is such a path.
///
/// A file that doesn't parse is the last one in the text, and loading the program reports it.
pub fn join_imported_files(
    main_path: &str,
    main: &str,
    mut read: impl FnMut(&str) -> Option<String>,
) -> Option<String> {
    if !matches!(OwnFiles::of_several(main), Ok(None)) {
        return None;
    }
    let mut read = |path: &str| {
        if path == main_path && !may_import_itself(path) { None } else { read(path).map(Ok) }
    };
    let mut finder = ModuleFinder::new(&mut read);
    _ = finder.follow_imports(&OwnFile::main(main.to_owned()).ok()?);
    let modules = finder.modules.iter().map(|module| (module.path.as_str(), module.text.as_str()));
    (!finder.modules.is_empty()).then(|| worker_api::join_files(main, modules))
}

/// A main file called `uuid.py` means the standard module when it imports `uuid`.
pub(super) fn may_import_itself(main_path: &str) -> bool {
    !module_names().contains(&main_path.trim_end_matches(".py"))
}

pub(super) struct ModuleFinder<'a> {
    read: ReadFile<'a>,
    tried: BTreeSet<String>,
    pub modules: Vec<OwnFile>,
    /// This is also true for a file that gave way to a built-in module.
    pub has_found_file: bool,
}

impl<'a> ModuleFinder<'a> {
    pub fn new(read: ReadFile<'a>) -> Self {
        Self { read, tried: BTreeSet::new(), modules: Vec::new(), has_found_file: false }
    }

    pub fn follow_imports(&mut self, main: &OwnFile) -> Result<(), Diagnostic> {
        let mut names = imported_names(main);
        let mut followed = 0;
        loop {
            for name in &names {
                let mut ends = name.match_indices('.').map(|(end, _)| end).chain([name.len()]);
                ends.try_for_each(|end| self.try_module(&name[..end]))?;
            }
            let Some(module) = self.modules.get(followed) else { return Ok(()) };
            names = imported_names(module);
            followed += 1;
        }
    }

    fn try_module(&mut self, name: &str) -> Result<(), Diagnostic> {
        if !self.tried.insert(name.to_owned()) || !self.may_be_own(name) {
            return Ok(());
        }
        let stem = name.replace('.', "/");
        // A file in a folder above never hides a standard module. Maelstrom's library is no part of CPython.
        let is_standard = top_name(name) != "maelstrom" && module_names().contains(&top_name(name));
        let levels = if is_standard { 0 } else { worker_api::IMPORT_LEVELS_MAX };
        let stems = (0..=levels).map(|level| "../".repeat(level) + &stem);
        let mut paths = stems.flat_map(|stem| [format!("{stem}/__init__.py"), format!("{stem}.py")]);
        let Some((text, path)) = paths.find_map(|path| Some(((self.read)(&path)?, path))) else {
            return Ok(());
        };
        self.has_found_file = true;
        let mut text = text?;
        if is_maelstrom_library(name, &text) {
            if name == "maelstrom" {
                return Ok(());
            }
            text.truncate(text.len() - text.trim_start_matches('\n').len());
            text += "from maelstrom import Body, Error, Node, Request\n";
        }
        let parsed = self.parse(&text);
        let empty =
            ModModule { node_index: Default::default(), range: Default::default(), body: Default::default() };
        let syntax = parsed.clone().unwrap_or(empty);
        self.modules.push(OwnFile { name: name.to_owned(), path, text, syntax });
        parsed.map(drop)
    }

    fn parse(&self, text: &str) -> Result<ModModule, Diagnostic> {
        let source = SourceText::new(text, Origin::Program);
        if self.modules.len() + 1 < FILES_MAX {
            return source.parse();
        }
        let line = source.position(text.len() - text.trim_start().len()).line;
        let message = format!("this program has more than {FILES_MAX} files");
        let error = source.diagnostic(line, NO_COLUMNS, message, Some("Merge some of them.".to_owned()));
        Err(error.with_topic(DiagnosticTopic::Limit))
    }

    /// As in CPython, a folder hides a standard module only if it has an `__init__.py`.
    fn may_be_own(&self, name: &str) -> bool {
        let module = |name: &str| self.modules.iter().find(|module| module.name == name);
        let Some((parent, _)) = name.rsplit_once('.') else { return !matches!(name, "sim" | "__future__") };
        let top = top_name(name);
        let is_built_in = module(top).is_none() && (top == "sim" || module_names().contains(&top));
        !is_built_in && module(parent).is_none_or(OwnFile::is_package)
    }
}

/// The built-in module runs in the place of a copy of Maelstrom's library. A learner's own library lacks a part of it.
fn is_maelstrom_library(name: &str, text: &str) -> bool {
    if name.rsplit('.').next() != Some("maelstrom") {
        return false;
    }
    let code = without_comments(text);
    ["\nclass Node", "\nclass Request", "\nclass Error", "asyncio", "stdin"]
        .iter()
        .all(|part| code.contains(part))
}

/// Returns the names that may be modules. In `from a import b`, both `a` and `a.b` may be.
fn imported_names(file: &OwnFile) -> Vec<String> {
    let mut names = Vec::new();
    for stmt in statements(&file.syntax.body) {
        match stmt {
            Stmt::Import(import) => names.extend(import.names.iter().map(|alias| alias.name.to_string())),
            Stmt::ImportFrom(import) => {
                let Some(module) = file.absolute_name(import.level, import.module.as_deref()) else {
                    continue;
                };
                let members = import.names.iter().filter(|alias| alias.name.as_str() != "*");
                names.extend(members.map(|alias| format!("{module}.{}", alias.name)));
                names.push(module);
            }
            Stmt::Assign(assign) if file.is_package() && assign.targets.iter().any(is_all) => {
                any_over_expr(&assign.value, |expr| {
                    if let Expr::StringLiteral(member) = expr
                        && is_identifier(member.value.to_str())
                    {
                        names.push(format!("{}.{}", file.name, member.value.to_str()));
                    }
                    false
                });
            }
            _ => {}
        }
    }
    names
}

fn is_all(target: &Expr) -> bool {
    target.as_name_expr().is_some_and(|name| name.id == "__all__")
}

/// Returns the statements of a body at every depth.
pub fn statements(body: &[Stmt]) -> Vec<&Stmt> {
    struct StatementList<'a>(Vec<&'a Stmt>);
    impl<'a> StatementVisitor<'a> for StatementList<'a> {
        fn visit_stmt(&mut self, stmt: &'a Stmt) {
            self.0.push(stmt);
            walk_stmt(self, stmt);
        }
    }
    let mut list = StatementList(Vec::new());
    list.visit_body(body);
    list.0
}
