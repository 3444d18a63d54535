//! The interpreter's regular expressions read `$`, `\Z` and the escapes of a replacement differently from CPython's. So
//! the library translates an argument that may contain one of them.

use super::Polyfiller;
use ruff_python_ast::{Expr, ExprCall};

const FUNCTIONS: [&str; 8] = ["compile", "findall", "finditer", "match", "search", "split", "sub", "subn"];

impl Polyfiller<'_> {
    pub(super) fn translate_pattern(&mut self, call: &ExprCall) {
        let Expr::Attribute(function) = &*call.func else { return };
        let module = function.value.as_name_expr().map(|name| self.facts.features.module_behind(&name.id));
        let may_contain = |argument: &Expr, parts: &[&str]| match argument {
            Expr::StringLiteral(text) => parts.iter().any(|part| text.value.to_str().contains(part)),
            other => module == Some("re") && !other.is_starred_expr() && !other.is_lambda_expr(),
        };
        if self.facts.file.is_some() || !FUNCTIONS.contains(&&*function.attr) {
            return;
        }
        let mut arguments = call.arguments.args.iter();
        if module == Some("re")
            && let Some(pattern) = arguments.next().filter(|pattern| may_contain(pattern, &["$", "\\Z"]))
        {
            self.edits.wrap(pattern, "patterns.pattern");
        }
        if function.attr.starts_with("sub")
            && call.arguments.len() >= 2
            && let Some(replacement) =
                arguments.next().filter(|replacement| may_contain(replacement, &["\\"]))
        {
            self.edits.wrap(replacement, "patterns.replacement");
        }
    }
}
