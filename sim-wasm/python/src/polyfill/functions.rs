//! The interpreter's functions have no attributes. So `f.__name__` becomes `functions.attributes(f).__name__`, and the
//! same happens to each attribute that the program assigns to a function.

use super::Polyfiller;
use ruff_python_ast::Expr;

impl Polyfiller<'_> {
    pub(super) fn redirect_function_attribute(&mut self, owner: &Expr, name: &str) {
        let is_class = match owner {
            Expr::Call(call) => self.builtin_name(&call.func) == Some("type"),
            Expr::Attribute(attribute) => &attribute.attr == "__class__",
            _ => false,
        };
        let is_standard = matches!(name, "__name__" | "__wrapped__") && self.facts.file.is_none();
        if !is_class && (is_standard || self.facts.kinds.function_attributes.contains(name)) {
            self.edits.wrap(owner, "functions.attributes");
        }
    }
}
