//! Resolves a task's imports from `tracks/lib`, and finds modules that no task uses.

use super::{CourseReader, FolderEntry};
use crate::error::{AuthorError, LintRule};
use crate::source::{self, LibraryImport};

/// Scenarios that were written for the first release may import these, even if no task of the course does.
const RELEASED_MODULES: [&str; 3] = ["answers", "spread", "tradeoff"];

impl CourseReader {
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
            let file = format!("{}/lib/{name}.py", self.course_name);
            if !self.base.join(&file).is_file() {
                let message = format!("there is no {file}");
                self.report(
                    AuthorError::new(LintRule::Imports, path, message, "create it, or correct the name")
                        .at_line(line),
                );
                continue;
            }
            self.modules_used.insert(name.clone());
            let Some(module_text) = self.read_text(&file) else { continue };
            import_stack.push(name.clone());
            self.read_imports(&file, &module_text, loaded, import_stack);
            import_stack.pop();
            loaded.push((name, module_text));
        }
    }

    pub(super) fn check_unused_modules(&mut self) {
        let folder = format!("{}/lib", self.course_name);
        if !self.base.join(&folder).is_dir() {
            return;
        }
        for FolderEntry { name, is_folder } in self.read_folder(&folder) {
            let file = format!("{folder}/{name}");
            match name.strip_suffix(".py").filter(|_| !is_folder) {
                None => self.report_unexpected_file(&file, "lib/ may contain only Python modules"),
                Some(module)
                    if !self.modules_used.contains(module) && !RELEASED_MODULES.contains(&module) =>
                {
                    self.report_unexpected_file(&file, "no scenario imports this module");
                }
                Some(_) => {}
            }
        }
    }
}
