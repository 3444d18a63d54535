//! Resolves a task's imports from `lib`, and finds modules that no task uses.
//!
//! The course's `lib/` and the `lib/` of each track form one namespace. A module's folder says who owns it, and
//! doesn't limit who may import it.

use super::files::BASE_NAME;
use super::{CourseReader, FolderEntry, file_name};
use crate::error::{AuthorError, LintRule};
use crate::source::{self, LibraryImport};
use std::collections::BTreeMap;

/// The paths of the modules in a course, by name. A valid course has one path per name.
pub(super) type ModuleFiles = BTreeMap<String, Vec<String>>;

const LIBRARY_FOLDER: &str = "lib";

/// Scenarios that were written for the first release may import these, even if no task of the course does.
const RELEASED_MODULES: [&str; 3] = ["answers", "spread", "tradeoff"];

impl CourseReader {
    /// Finds the modules of all `lib` folders. This must happen before a task is read.
    pub(super) fn find_modules(&mut self) {
        self.module_files = self.modules_of(&self.course_name.clone());
        if self.source.base.is_some() {
            self.base_module_files = self.modules_of(BASE_NAME);
        }
    }

    fn modules_of(&mut self, course: &str) -> ModuleFiles {
        let entries = self.read_folder(course).into_iter().map(|entry| format!("{course}/{}", entry.name));
        let tracks = entries.filter(|path| self.is_file(&format!("{path}/track.toml")));
        let folders =
            std::iter::once(course.to_owned()).chain(tracks).map(|owner| format!("{owner}/{LIBRARY_FOLDER}"));
        let folders: Vec<String> = folders.filter(|folder| self.is_library(folder)).collect();
        let mut modules = ModuleFiles::new();
        for folder in folders {
            for FolderEntry { name, is_folder } in self.read_folder(&folder) {
                let file = format!("{folder}/{name}");
                match name.strip_suffix(".py").filter(|_| !is_folder) {
                    Some(module) => modules.entry(module.to_owned()).or_default().push(file),
                    None => self.report_unexpected_file(&file, "lib/ may contain only Python modules"),
                }
            }
        }
        modules
    }

    /// A task may also be called `lib`.
    pub(super) fn is_library(&self, path: &str) -> bool {
        file_name(path) == LIBRARY_FOLDER
            && self.is_folder(path)
            && !self.is_file(&format!("{path}/task.toml"))
    }

    /// Returns the file of a module that the file at `importer` imports.
    fn module_file(&self, name: &str, importer: &str) -> Result<String, AuthorError> {
        let error = |message: String, fix: &str| AuthorError::new(LintRule::Imports, importer, message, fix);
        let files = self.module_files.get(name).or_else(|| self.base_module_files.get(name));
        match files.map(Vec::as_slice).unwrap_or_default() {
            [file] => Ok(file.clone()),
            [] => Err(error(
                format!("there is no lib/{name}.py in {} or in one of its tracks", self.course_name),
                "create it, or correct the name",
            )),
            files => Err(error(
                format!("lib.{name} is ambiguous: {}", files.join(" and ")),
                "rename or delete one of them",
            )),
        }
    }

    /// Returns the modules that a source imports from `lib`, directly or indirectly. Each module follows its
    /// dependencies.
    pub(super) fn read_library(&mut self, path: &str, text: &str) -> Vec<(String, String)> {
        let mut loaded = Vec::new();
        self.read_imports(path, text, &mut loaded, &mut Vec::new());
        loaded
    }

    fn read_imports(
        &mut self,
        path: &str,
        text: &str,
        loaded: &mut Vec<(String, String)>,
        import_stack: &mut Vec<String>,
    ) {
        for LibraryImport { line, module } in source::imports(text) {
            let Some(name) = module else {
                let fix = "write `from lib.<name> import <names>`";
                let message = "this form of import from lib isn't supported";
                self.report(AuthorError::new(LintRule::Imports, path, message, fix).at_line(line));
                continue;
            };
            if import_stack.contains(&name) || loaded.iter().any(|(loaded_name, _)| *loaded_name == name) {
                continue;
            }
            self.modules_used.insert(name.clone());
            let found = self.module_file(&name, path).map_err(|error| self.report(error.at_line(line)));
            let Ok(file) = found else { continue };
            let Some(module_text) = self.read_text(&file) else { continue };
            import_stack.push(name.clone());
            self.read_imports(&file, &module_text, loaded, import_stack);
            import_stack.pop();
            loaded.push((name, module_text));
        }
    }

    pub(super) fn check_unused_modules(&mut self) {
        for (module, files) in self.module_files.clone() {
            let is_released = RELEASED_MODULES.contains(&module.as_str()) && files.len() == 1;
            if !self.modules_used.contains(&module) && !is_released {
                for file in files {
                    self.report_unexpected_file(
                        &file,
                        "no scenario imports this module, and no task draws with it",
                    );
                }
            }
        }
    }
}
