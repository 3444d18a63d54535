//! `./dev tidy`: checks the style rules of CONTRIBUTING.md that neither Clippy nor oxlint has a lint for.

mod changed;
mod files;
mod packing;
mod rules;
mod tokens;
mod type_names;

use crate::shell::{DevError, DevResult, variable};
use changed::ChangedCode;
use rules::RepositoryFile;
use std::fmt;
use std::path::Path;
use type_names::TypeNames;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StyleViolation {
    /// The path is relative to the repository's root.
    pub path: String,
    /// Line numbers start at 1.
    pub line: usize,
    pub rule: StyleRule,
    /// The message includes the fix.
    pub message: String,
}

impl fmt::Display for StyleViolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.path, self.line, self.message)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StyleRule {
    /// A file begins with a comment that describes it.
    Header,
    FileLength,
    /// A type name is defined only once in the workspace.
    DuplicateTypeName,
    /// No file contains a path that is specific to one machine.
    MachinePath,
    /// Open work belongs in the issue tracker, not in comments.
    WorkMarker,
    /// Styles work in the oldest browsers that the README names.
    NewCss,
    /// One file of the page reads and writes the browser's address.
    AddressOwner,
    /// In Rust, and in other new and changed code, a statement binds only one new value.
    PackedStatement,
}

/// Prints all violations. Fails if there are any, or if the files can't be listed.
pub fn command(root: &Path) -> DevResult {
    let files = files::list(root)?;
    let mut failed = 0;
    let mut checked = 0;
    let mut type_names = TypeNames::default();
    let mut changed_code = ChangedCode::read(root, variable("NETSPLIT_SINCE").as_deref())?;
    for path in &files {
        // This skips binary files, and files whose deletion isn't committed yet.
        let Ok(text) = std::fs::read_to_string(root.join(path)) else { continue };
        let source = RepositoryFile { path, text: &text };
        let violations =
            [rules::check(&source), type_names.check(&source), changed_code.check(&source)].concat();
        violations.iter().for_each(|violation| println!("{violation}"));
        checked += 1;
        failed += usize::from(!violations.is_empty());
    }
    println!("{} passed, {failed} failed", checked - failed);
    if failed == 0 { Ok(()) } else { Err(DevError::REPORTED) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(path: &str, text: &str) -> Vec<(StyleRule, usize)> {
        rules::check(&RepositoryFile { path, text })
            .into_iter()
            .map(|violation| (violation.rule, violation.line))
            .collect()
    }

    #[test]
    fn a_source_file_needs_a_header_comment() {
        assert_eq!(rules("a.rs", "//! A.\n"), []);
        assert_eq!(rules("a.mjs", "#!/usr/bin/env node\n// A.\n"), []);
        assert_eq!(rules("a.css", "/* A. */\n"), []);
        assert_eq!(rules("lib/a.py", "\"\"\"A.\"\"\"\n"), []);
        for path in ["a.rs", "a.js", "a.css", "a.py", "scenarios.py"] {
            assert_eq!(rules(path, "code\n"), [(StyleRule::Header, 1)], "{path}");
        }
        assert_eq!(rules("tracks/01-messages/echo/starter.py", "code\n"), []);
    }

    #[test]
    fn a_file_must_have_fewer_than_400_lines() {
        assert_eq!(rules("a.rs", &"// A\n".repeat(399)), []);
        assert_eq!(rules("a.rs", &"// A\n".repeat(400)), [(StyleRule::FileLength, 400)]);
    }

    #[test]
    fn css_values_that_old_browsers_ignore_are_reported() {
        for style in ["  float: inline-start;", "a { color: red; clear:inline-end }"] {
            assert_eq!(rules("a.css", &format!("/* A. */\n{style}")), [(StyleRule::NewCss, 2)]);
        }
        assert_eq!(rules("a.css", "/* A. */\na { float: left; margin-inline-start: 0 }"), []);
    }

    #[test]
    fn only_one_file_of_the_page_reaches_the_address() {
        let text = "//! A.\nlet hash = window.location().hash();\n";
        assert_eq!(rules("playground-ui/src/pages/demo.rs", text), [(StyleRule::AddressOwner, 2)]);
        assert_eq!(rules("playground-ui/src/address/bar.rs", text), []);
    }

    #[test]
    fn machine_paths_and_work_markers_are_reported() {
        let path = ["see /ho", "me/ann/x"].concat();
        assert_eq!(rules("a.md", &path), [(StyleRule::MachinePath, 1)]);
        assert_eq!(rules("a.md", "a path like /homework\n"), []);
        let note = ["TO", "DO: later"].concat();
        assert_eq!(rules("a.toml", &format!("# A\n# {note}\n")), [(StyleRule::WorkMarker, 2)]);
    }
}
