//! The interpreter's regular expressions ignore `re.ASCII`, and read `$`, `\Z` and the escapes of a replacement
//! differently from CPython's. So the library translates an argument that may contain one of them.

use super::Polyfiller;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{Expr, ExprCall};

const FUNCTIONS: [&str; 9] =
    ["compile", "findall", "finditer", "fullmatch", "match", "search", "split", "sub", "subn"];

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
        let keywords = call.arguments.keywords.iter().map(|keyword| &keyword.value);
        if module == Some("re")
            && let Some(pattern) = call.arguments.args.first().filter(|first| !first.is_starred_expr())
            && call.arguments.args.iter().chain(keywords).any(names_ascii_flag)
        {
            self.edits.wrap(pattern, "patterns.ascii_only");
        }
        let mut arguments = call.arguments.args.iter();
        if module == Some("re")
            && &function.attr != "fullmatch"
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

fn names_ascii_flag(argument: &Expr) -> bool {
    any_over_expr(argument, |part| {
        part.as_attribute_expr().is_some_and(|flag| {
            flag.value.as_name_expr().is_some_and(|module| module.id == "re")
                && matches!(&*flag.attr, "A" | "ASCII")
        })
    })
}
