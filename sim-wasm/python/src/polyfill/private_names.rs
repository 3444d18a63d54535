//! Renames `__count` in `class Log` to `_Log__count`, as CPython does, so that a class and its base each have their own.

use super::Polyfiller;
use ruff_python_ast::StmtClassDef;
use ruff_text_size::TextRange;

pub fn mangled(name: &str, class: &StmtClassDef) -> String {
    let is_private = name.starts_with("__") && !name.ends_with("__");
    if is_private { format!("_{}{name}", class.name.trim_start_matches('_')) } else { name.to_owned() }
}

impl Polyfiller<'_> {
    pub(super) fn mangled(&self, name: &str) -> String {
        self.enclosing.map_or_else(|| name.to_owned(), |enclosing| mangled(name, enclosing.class))
    }

    /// Renames an attribute or a member of the class.
    pub(super) fn mangle(&mut self, name: &str, range: TextRange) {
        let mangled = self.mangled(name);
        if mangled != name {
            self.edits.replace(range, &mangled);
        }
    }
}
