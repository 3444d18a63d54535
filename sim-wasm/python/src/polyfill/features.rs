//! Finds out what the objects of a whole program need from the edits. The search covers all files that can pass objects
//! to each other, including those of `stdlib/`. A feature that is found without need only costs speed.

use super::event_loop::needs_event_loop;
use super::files::PolyfillFile;
use super::modules::{local_name, module_path};
use super::object_features::{ObjectFeature, ObjectFeatures};
use crate::scan::{without_comments, words_of};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_interpolated_string_element, walk_stmt};
use ruff_python_ast::{Expr, InterpolatedStringElement, Stmt, StmtImportFrom};
use std::collections::{BTreeMap, BTreeSet};
use trace::Origin;

const TRUTH_NAMES: [&str; 2] = ["__bool__", "__len__"];
const ORDER_NAMES: [&str; 5] = ["__ge__", "__gt__", "__le__", "__lt__", "cmp_to_key"];
/// An edit can ask for these names, and for those of special methods.
const WATCHED_NAMES: [&str; 6] =
    ["NamedTuple", "bytearray", "cmp_to_key", "datetime", "groupby", "namedtuple"];

#[derive(Debug, Clone, Default)]
pub struct ProgramFeatures {
    pub(super) has_truth: bool,
    pub(super) has_order: bool,
    pub(super) has_enums: bool,
    pub(super) has_floats: bool,
    /// The watched names in all files, and in the program's own files.
    words: BTreeSet<String>,
    own_words: BTreeSet<String>,
    pub(super) has_event_loop: bool,
    /// Maps `b` to `a` after `import a as b`.
    module_aliases: BTreeMap<String, String>,
    stdlib: BTreeSet<PolyfillFile>,
    pub(super) objects: ObjectFeatures,
    /// Pairs of a module and a name whose file is searched only if the program needs it, each with its local name.
    deferred: BTreeSet<(String, String, String)>,
    /// The names that start with a capital and are read outside annotations.
    read_classes: BTreeSet<String>,
}

impl ProgramFeatures {
    pub fn find<'a>(texts: impl IntoIterator<Item = &'a str>) -> Self {
        Self::default().search_all(texts)
    }

    /// Only a node can have the event loop of `asyncio`. Any message can bring it floats.
    pub fn find_in_node(texts: &[&str]) -> Self {
        let has_event_loop = texts.iter().copied().any(needs_event_loop);
        let mut found = Self { has_event_loop, has_floats: true, ..Self::default() };
        found.search_file(PolyfillFile::adding("asyncio", "Task"));
        found.search_all(texts.iter().copied())
    }

    fn search_all<'a>(self, texts: impl IntoIterator<Item = &'a str>) -> Self {
        let mut found = self;
        for text in texts {
            let text = &without_comments(text);
            found.own_words.extend(watched_words(text));
            found.has_order |= super::uuids::may_keep_uuid(text);
            found.search(text);
        }
        while let Some(file) = found.needed_deferred_file() {
            found.search_file(Some(file));
        }
        found.objects.finish();
        let has_containers = found.objects.has(ObjectFeature::Containers);
        found.has_truth |= has_containers;
        found.has_order |= has_containers || found.objects.has_ordered_dataclasses;
        found.has_enums = found.stdlib.iter().any(|file| file.module() == Some("enum"));
        if found.has_enums || has_containers {
            found.words.insert("__reversed__".to_owned());
        }
        found
    }

    pub(super) fn imports_maelstrom(&self) -> bool {
        self.stdlib.iter().any(|file| file.module() == Some("maelstrom"))
    }

    pub(super) fn reads_stdin(&self) -> bool {
        self.has_event_loop && self.stdlib.iter().any(|file| file.defines_stdin())
    }

    pub(super) fn allows(&self, file: PolyfillFile) -> bool {
        self.has_event_loop || !file.needs_event_loop()
    }

    fn needed_deferred_file(&self) -> Option<PolyfillFile> {
        let needed = self.deferred.iter().filter(|(module, _, local)| match module.as_str() {
            "collections" => self.objects.shows_ordered_dicts(),
            _ => self.read_classes.contains(local),
        });
        needed
            .filter_map(|(module, name, _)| PolyfillFile::adding(module, name))
            .find(|file| !self.stdlib.contains(file))
    }

    /// Returns whether an imported name needs no value.
    pub(super) fn is_only_in_annotations(&self, module: &str, name: &str) -> bool {
        let mut imports =
            self.deferred.iter().filter(|import| import.0 == module && import.1 == name).peekable();
        module != "collections"
            && imports.peek().is_some()
            && imports.all(|(_, _, local)| !self.read_classes.contains(local))
    }

    fn search_member(&mut self, module: &str, name: &str, local: Option<&str>) {
        self.objects.search_module_member(module, name);
        let Some(file) = PolyfillFile::adding(module, name) else { return };
        let is_annotation =
            matches!(module, "typing" | "collections.abc") && local.is_some_and(is_capitalised);
        if is_annotation || (module, name) == ("collections", "OrderedDict") {
            self.deferred.insert((module.to_owned(), name.to_owned(), local.unwrap_or(name).to_owned()));
        } else {
            self.search_file(Some(file));
        }
    }

    fn search_import_from(&mut self, import: &StmtImportFrom) {
        let module = import.module.as_deref().unwrap_or_default();
        self.search_file(PolyfillFile::of_module(module));
        for alias in &import.names {
            self.search_member(module, &alias.name, Some(local_name(alias)));
            let submodule = format!("{module}.{}", alias.name);
            if PolyfillFile::of_module(&submodule).is_some() {
                self.module_aliases.insert(local_name(alias).to_owned(), submodule);
            }
        }
    }

    fn search(&mut self, text: &str) {
        let words = watched_words(text);
        self.has_truth |= TRUTH_NAMES.iter().any(|name| words.contains(*name));
        self.has_order |= ORDER_NAMES.iter().any(|name| words.contains(*name));
        self.words.extend(words);
        if let Ok(module) = SourceText::new(text, Origin::Program).parse() {
            self.visit_body(&module.body);
        }
    }

    fn search_file(&mut self, file: Option<PolyfillFile>) {
        if let Some(file) = file.filter(|file| self.allows(*file) && self.stdlib.insert(*file)) {
            let has_order = self.has_order;
            self.search(&without_comments(file.text()));
            if file.module() == Some("uuid") {
                self.has_order = has_order;
            }
        }
    }

    pub(super) fn mentions(&self, name: &str) -> bool {
        assert!(is_watched(name), "{name}");
        self.words.contains(name)
    }

    /// Leaves out the files of `stdlib/`.
    pub(super) fn program_mentions(&self, name: &str) -> bool {
        self.own_words.contains(name)
    }

    /// Returns the module that a variable may hold.
    pub(super) fn module_behind<'a>(&'a self, variable: &'a str) -> &'a str {
        self.module_aliases.get(variable).map_or(variable, String::as_str)
    }
}

fn is_capitalised(name: &str) -> bool {
    name.starts_with(char::is_uppercase)
}

fn watched_words(code: &str) -> BTreeSet<String> {
    words_of(code).filter(|word| is_watched(word)).map(str::to_owned).collect()
}

fn is_watched(word: &str) -> bool {
    word.starts_with("__") || WATCHED_NAMES.contains(&word)
}

impl<'a> Visitor<'a> for ProgramFeatures {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.objects.search_statement(stmt);
        if stmt.as_for_stmt().is_some_and(|block| block.is_async) {
            self.search_file(PolyfillFile::adding("builtins", "aiter"));
        }
        match stmt {
            Stmt::Import(import) => {
                for alias in &import.names {
                    if alias.asname.is_some() {
                        self.module_aliases.insert(local_name(alias).to_owned(), alias.name.to_string());
                    }
                    self.search_file(PolyfillFile::of_module(&alias.name));
                }
            }
            Stmt::ImportFrom(import) => self.search_import_from(import),
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.objects.search_expression(expr);
        self.has_floats |= super::builtins::may_make_float(expr);
        if super::scopes::for_clauses(expr).iter().any(|clause| clause.is_async) {
            self.search_file(PolyfillFile::adding("builtins", "aiter"));
        }
        match expr {
            Expr::Name(name) if name.ctx.is_load() => {
                self.read_classes.extend(is_capitalised(&name.id).then(|| name.id.to_string()));
                self.search_file(PolyfillFile::adding("builtins", &name.id));
            }
            Expr::Attribute(attribute) => {
                if let Some(path) = module_path(&attribute.value) {
                    let module = self.module_aliases.get(&*path).cloned();
                    self.search_member(module.as_deref().unwrap_or(&path), &attribute.attr, None);
                }
            }
            _ => {}
        }
        walk_expr(self, expr);
    }

    fn visit_interpolated_string_element(&mut self, element: &'a InterpolatedStringElement) {
        self.objects.search_formatted(element);
        walk_interpolated_string_element(self, element);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}
}
