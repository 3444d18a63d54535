//! Tests that the modules of the page, of `python` and of `netsplit` depend on each other in one direction only. Rust's
//! visibility can't hide a module from some of its siblings, so this test parses the sources and resolves their paths.

#![cfg(test)]

use proc_macro2::{TokenStream, TokenTree};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use syn::visit::{self, Visit};

/// A module may use only the modules that come after it.
const PAGE_LAYERS: [&str; 25] = [
    "play_tests",
    "app",
    "pages",
    "components",
    "play",
    "hooks",
    "session",
    "animator",
    "state",
    "services",
    "recording",
    "supervisor",
    "styles",
    "content",
    "search",
    "editor",
    "store",
    "fetch",
    "host",
    "address",
    "browser",
    "prerender",
    "describe",
    "highlight",
    "strings",
];

const PYTHON_LAYERS: [&str; 7] = ["inspect", "run", "explain", "load", "interpreter", "api", "syntax"];

/// The commands come first, down to `site`. The rest is what they share.
const PROGRAM_LAYERS: &[&str] = &[
    "cli",
    "verify",
    "mutate",
    "draw",
    "grade",
    "init",
    "list",
    "check",
    "new",
    "maelstrom",
    "run",
    "site",
    "external",
    "local_program",
    "load_errors",
    "text_warnings",
    "playthrough",
    "passed_run",
    "drawn_run",
    "live_run",
    "hunt",
    "report",
    "judging",
    "driver",
    "course",
    "release_0_1",
    "invariant",
    "operation_chart",
    "program_paths",
    "shard",
    "stopwatch",
    "table",
    "terminal",
    "files",
    "built_in",
];

/// Collects the paths that start with `crate` or `super`, as seen from the crate's root.
#[derive(Default)]
struct UsedPaths {
    module: Vec<String>,
    paths: BTreeSet<Vec<String>>,
}

impl UsedPaths {
    fn of_source(module: &[String], source: &str) -> BTreeSet<Vec<String>> {
        let mut used = Self { module: module.to_vec(), ..Self::default() };
        used.visit_file(&syn::parse_file(source).unwrap());
        used.paths
    }

    /// Reads a file, or all files below a folder. `parent` is the module that contains it.
    fn of_files(parent: &[String], path: &Path) -> BTreeSet<Vec<String>> {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let module: Vec<_> = parent.iter().cloned().chain((name != "mod").then(|| name.to_owned())).collect();
        if path.is_dir() {
            let entries = fs::read_dir(path).unwrap();
            entries.flat_map(|entry| Self::of_files(&module, &entry.unwrap().path())).collect()
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            Self::of_source(&module, &fs::read_to_string(path).unwrap())
        } else {
            BTreeSet::new()
        }
    }

    fn add(&mut self, path: &[String]) {
        let path = path.strip_prefix(&["self".to_owned()]).unwrap_or(path);
        let levels = path.iter().take_while(|segment| *segment == "super").count();
        if levels > 0 {
            self.paths.insert([&self.module[..self.module.len() - levels], &path[levels..]].concat());
        } else if let Some(rest) = path.strip_prefix(&["crate".to_owned()]) {
            self.paths.insert(rest.to_vec());
        }
    }

    fn add_import(&mut self, prefix: &[String], tree: &syn::UseTree) {
        let with = |name: &dyn ToString| [prefix, &[name.to_string()]].concat();
        match tree {
            syn::UseTree::Path(path) => self.add_import(&with(&path.ident), &path.tree),
            syn::UseTree::Name(name) => self.add(&with(&name.ident)),
            syn::UseTree::Rename(rename) => self.add(&with(&rename.ident)),
            syn::UseTree::Glob(_) => self.add(&with(&"*")),
            syn::UseTree::Group(group) => group.items.iter().for_each(|tree| self.add_import(prefix, tree)),
        }
    }

    /// The body of a macro such as `html!` is not Rust, but it may have a path at any token.
    fn add_macro_body(&mut self, tokens: TokenStream) {
        let mut path = Vec::new();
        let mut colons = 0;
        for token in tokens {
            if matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ':') {
                colons += 1;
                continue;
            }
            if std::mem::take(&mut colons) != 2 {
                self.add(&std::mem::take(&mut path));
            }
            match token {
                TokenTree::Ident(name) => path.push(name.to_string()),
                TokenTree::Group(group) => self.add_macro_body(group.stream()),
                TokenTree::Punct(_) | TokenTree::Literal(_) => {}
            }
        }
        self.add(&path);
    }
}

impl Visit<'_> for UsedPaths {
    fn visit_item_mod(&mut self, item: &syn::ItemMod) {
        self.module.push(item.ident.to_string());
        visit::visit_item_mod(self, item);
        self.module.pop();
    }

    fn visit_item_use(&mut self, item: &syn::ItemUse) {
        self.add_import(&[], &item.tree);
    }

    fn visit_path(&mut self, path: &syn::Path) {
        self.add(&path.segments.iter().map(|segment| segment.ident.to_string()).collect::<Vec<_>>());
        visit::visit_path(self, path);
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        self.add_macro_body(call.tokens.clone());
        visit::visit_macro(self, call);
    }

    /// The path in `pub(super)` uses nothing.
    fn visit_visibility(&mut self, _: &syn::Visibility) {}
}

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../playground-ui/src");
const PYTHON: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../sim-wasm/python/src");
const PROGRAM: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../netsplit/src");

fn assert_layers(sources: &str, layers: &[&str]) {
    let entries = fs::read_dir(sources).unwrap().map(|entry| entry.unwrap().path());
    for entry in entries.filter(|entry| !entry.ends_with("lib.rs") && !entry.ends_with("main.rs")) {
        let module = entry.file_stem().unwrap().to_str().unwrap();
        let layer = layers.iter().position(|name| *name == module);
        let allowed = &layers[layer.unwrap_or_else(|| panic!("the module {module:?} has no layer"))..];
        for path in UsedPaths::of_files(&[], &entry) {
            assert!(allowed.contains(&path[0].as_str()), "{module} may not use {}", path.join("::"));
        }
    }
}

#[test]
fn modules_use_only_lower_layers() {
    assert_layers(PAGE, &PAGE_LAYERS);
    assert_layers(PYTHON, &PYTHON_LAYERS);
    assert_layers(PROGRAM, PROGRAM_LAYERS);
}

/// Returns whether a file, or one in a folder, names this module of the crate `tracks`.
fn uses_from_tracks(path: &Path, module: &str) -> bool {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().any(|entry| uses_from_tracks(&entry.unwrap().path(), module));
    }
    let text = String::from_utf8_lossy(&fs::read(path).unwrap()).into_owned();
    text.split("tracks::").skip(1).any(|rest| {
        let group = rest.strip_prefix('{').and_then(|group| group.split(';').next());
        let mut words =
            group.unwrap_or(rest).split(|letter: char| !letter.is_alphanumeric() && letter != '_');
        if group.is_some() { words.any(|word| word == module) } else { words.next() == Some(module) }
    })
}

/// `verify --cache` keeps its proofs when one of these sources changes.
#[test]
fn no_proof_uses_the_sources_that_its_digest_leaves_out() {
    // `verify` reads the course anew for each run, and what it has read is part of a proof's name.
    const NEVER_CACHED: [&str; 6] = [
        "netsplit/src/cli.rs",
        "netsplit/src/site",
        "netsplit/src/text_warnings.rs",
        "tracks/src/folder",
        "tracks/src/site.rs",
        "tracks/src/main.rs",
    ];
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let outside = Vec::from_iter(include_str!("../netsplit/outside_proofs.txt").lines());
    let provers_in = |folder: &Path| {
        let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
        Vec::from_iter(
            entries.filter(|user| !outside.iter().chain(&NEVER_CACHED).any(|path| user.ends_with(path))),
        )
    };
    for source in outside.iter().map(|path| root.join(path)) {
        assert!(source.exists(), "{}", source.display());
        // A crate without a library has no users.
        if source.ends_with("src") {
            assert!(!source.join("lib.rs").exists(), "{}", source.display());
            continue;
        }
        let module = source.file_stem().unwrap().to_str().unwrap();
        for user in provers_in(source.parent().unwrap()) {
            let uses_it = UsedPaths::of_files(&[], &user).iter().any(|path| path[0] == module);
            assert!(!uses_it, "{} uses {module}", user.display());
        }
        if source.starts_with(root.join("tracks")) {
            for user in ["netsplit/src", "playground-ui/proof/src"]
                .iter()
                .flat_map(|path| provers_in(&root.join(path)))
            {
                assert!(!uses_from_tracks(&user, module), "{} uses tracks::{module}", user.display());
            }
        }
    }
}

#[test]
fn components_do_not_take_the_whole_page_state() {
    let uses_page_state = |module| {
        let paths = UsedPaths::of_files(&[], &Path::new(PAGE).join(module));
        paths
            .iter()
            .any(|path| path[0] == "state" && path.iter().any(|name| name == "TaskState" || name == "*"))
    };
    assert!(uses_page_state("pages"));
    assert!(!uses_page_state("components"));
}

#[test]
fn every_form_of_path_is_resolved() {
    let source = r#"
        use crate::{a, b::{c as d, *}};
        pub(crate) fn f(_: Vec<super::super::e::E>) {
            // crate::comment
            html! { <crate::g::G text="crate::text" style={ S { field: super::h() } } /> }
        }
        mod inner { use super::i; }
    "#;
    let paths = UsedPaths::of_source(&["top".to_owned(), "file".to_owned()], source);
    let paths: Vec<String> = paths.iter().map(|path| path.join("::")).collect();
    assert_eq!(paths, ["a", "b::*", "b::c", "e::E", "g::G", "top::file::i", "top::h"]);
}
