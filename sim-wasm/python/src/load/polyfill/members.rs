//! Lists what the modules and classes in `stdlib/` offer, so that advice can tell a misspelling from a missing name.

use super::files::{PolyfillFile, public_names};

/// Returns the names that the files of a module define.
pub fn module_members(module: &str) -> Vec<&'static str> {
    let files = PolyfillFile::all().filter(|file| file.module() == Some(module));
    files.flat_map(|file| public_names(file.text())).collect()
}

/// Returns the methods of a class, with those of the other classes in its file, from which it may inherit.
pub fn class_members(class: &str) -> Vec<&'static str> {
    let defines = |file: &PolyfillFile| {
        let mut classes =
            file.text().lines().filter_map(|line| line.strip_prefix("class ")?.split(['(', ':']).next());
        file.module().is_some() && classes.any(|name| name == class)
    };
    let lines = PolyfillFile::all().filter(defines).flat_map(|file| file.text().lines());
    let members =
        lines.filter_map(|line| line.strip_prefix("    ")).filter(|line| !line.starts_with("class "));
    members.flat_map(public_names).collect()
}
