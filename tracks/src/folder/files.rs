//! The reader's access to files. A path begins with the name of its course, as it does in errors.

use super::file_tree::{FileTree, FolderEntry, below};
use super::{CourseReader, file_name};
use crate::demo::FILE_BYTES_MAX;
use crate::error::{AuthorError, LintRule};
use crate::{TextFileError, format, read_text_file};

/// The first part of each path in the base course.
pub(super) const BASE_NAME: &str = "<built-in course>";

const REPOSITORY_FILES: [&str; 8] =
    ["AUTHORS", "CHANGELOG", "CONTRIBUTING", "COPYING", "LICENCE", "LICENSE", "NOTICE", "README"];

struct PathInTree<'a> {
    tree: &'a FileTree,
    /// This is relative to the tree's root.
    path: &'a str,
}

impl CourseReader {
    fn locate<'a>(&'a self, path: &'a str) -> PathInTree<'a> {
        let inside = |name: &str| if path == name { Some("") } else { below(name, path) };
        match (&self.source.base, inside(BASE_NAME)) {
            (Some(base), Some(rest)) => PathInTree { tree: base, path: rest },
            _ => PathInTree { tree: &self.source.files, path: inside(&self.course_name).unwrap_or(path) },
        }
    }

    pub(super) fn is_file(&self, path: &str) -> bool {
        let PathInTree { tree, path } = self.locate(path);
        tree.is_file(path)
    }

    pub(super) fn is_folder(&self, path: &str) -> bool {
        let PathInTree { tree, path } = self.locate(path);
        tree.is_folder(path)
    }

    /// Returns the full path of a file in the course, or in the base if only the base has it.
    pub(super) fn own_or_base(&self, file: &str) -> String {
        let is_in_base = self.source.base.as_ref().is_some_and(|base| base.is_file(file));
        let course =
            if is_in_base && !self.source.files.is_file(file) { BASE_NAME } else { &self.course_name };
        format!("{course}/{file}")
    }

    pub(super) fn report_unexpected_file(&mut self, path: &str, message: &str) {
        let message = format!("unexpected file: {message}");
        self.report(AuthorError::new(LintRule::UnexpectedFile, path, message, "delete or rename it"));
    }

    pub(super) fn read_toml<T: serde::de::DeserializeOwned>(&mut self, path: &str) -> Option<T> {
        let text = self.read_text(path)?;
        format::parse(path, &text).map_err(|error| self.report(error)).ok()
    }

    /// Reports an error and returns `None` if the file is missing, empty, too large or not text.
    pub(super) fn read_text(&mut self, path: &str) -> Option<String> {
        let PathInTree { tree, path: inside } = self.locate(path);
        let error = match tree.read(inside) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
                let fix = format!("write it; {} is described in tracks/README.md", file_name(path));
                AuthorError::new(LintRule::MissingFile, path, "this file is missing", fix)
            }
            Err(error) => AuthorError::new(
                LintRule::UnreadableFile,
                path,
                format!("cannot be read ({error})"),
                "check its permissions",
            ),
            Ok(bytes) if bytes.len() > FILE_BYTES_MAX => {
                let message =
                    format!("this file has {} bytes, but the limit is {FILE_BYTES_MAX}", bytes.len());
                AuthorError::new(LintRule::FileSize, path, message, "shorten it")
            }
            Ok(bytes) => match read_text_file(&bytes) {
                Ok(text) if !text.trim().is_empty() => return Some(text),
                Ok(_) => AuthorError::new(LintRule::FileSize, path, "this file is empty", "write it"),
                Err(TextFileError { line, message, fix }) => {
                    AuthorError { line, ..AuthorError::new(LintRule::UnreadableFile, path, message, fix) }
                }
            },
        };
        self.report(error);
        None
    }

    /// Returns the errors, each with the line that it is about if its file has one.
    pub(super) fn located_errors(&self) -> Vec<AuthorError> {
        let with_line = |error: &AuthorError| {
            let PathInTree { tree, path } = self.locate(&error.path);
            let find = || error.find_line(&read_text_file(&tree.read(path).ok()?).ok()?);
            AuthorError { line: error.line.or_else(find), ..error.clone() }
        };
        self.errors.iter().map(with_line).collect()
    }

    pub(super) fn read_optional_folder(&mut self, path: &str) -> Vec<FolderEntry> {
        if self.is_folder(path) { self.read_folder(path) } else { Vec::new() }
    }

    /// Leaves out the files that speak to people who browse the folder, such as a README.
    pub(super) fn read_folder(&mut self, path: &str) -> Vec<FolderEntry> {
        let PathInTree { tree, path: inside } = self.locate(path);
        let mut entries = tree.list(inside).unwrap_or_else(|error| {
            let message = format!("this folder cannot be read ({error})");
            self.report(AuthorError::new(LintRule::UnreadableFile, path, message, "check its path"));
            Vec::new()
        });
        entries.retain(|entry| entry.is_folder || !is_repository_file(&entry.name));
        entries
    }
}

/// Accepts names such as `README.md`, `Readme.de.txt` and `LICENSE-MIT`.
fn is_repository_file(name: &str) -> bool {
    let first_word = name.split(['.', '-', '_']).next().unwrap_or_default();
    let is_content = name.ends_with(".py") || name.ends_with(".toml") || name.ends_with(".json");
    !is_content && REPOSITORY_FILES.iter().any(|known| known.eq_ignore_ascii_case(first_word))
}
