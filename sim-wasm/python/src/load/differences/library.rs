//! Finds code that depends on a difference in a module of the standard library.

use super::{Difference, ExpressionSite, called_name};
use crate::load::polyfill::for_clauses;
use crate::syntax::scan::has_word;
use regex_syntax::hir::Look;
use ruff_python_ast::{Expr, ExprAttribute, ExprCall, Stmt};

const EMPTY_MATCH: Difference = Difference {
    message: "CPython also finds an empty match directly after another match, but this playground doesn't",
    advice: "Write a pattern that needs at least one character, with `+` instead of `*`.",
};

const INTERPRETER: Difference = Difference {
    message: "this describes the playground's interpreter, so its value is different in CPython",
    advice: "To test for a version of Python, use `sys.version_info`.",
};

const CHARACTER_NAMES: Difference = Difference {
    message: "this playground's Python knows no names of characters",
    advice: "Write the character itself, or its number.",
};

const NO_FILES: Difference = Difference {
    message: "a node has no real files, so this finds none",
    advice: "Keep data in the node's own files: `from sim import disk`.",
};

const BACKSLASH: Difference = Difference {
    message: "a backslash separates the parts of a path here, but not in CPython on Linux",
    advice: "Separate the parts with `/`.",
};

const TIME_FIELDS: Difference = Difference {
    message: "a `struct_time` has 11 items here, and 9 in CPython",
    advice: "Read its fields by name, such as `tm_year`, or take the slice `[:9]`.",
};

const PARTIAL_DATE: Difference = Difference {
    message: "reading a date without a day is missing from this playground's Python",
    advice: "Add `%d` to the format, and a day to the text.",
};

const ANNOTATIONS: Difference = Difference {
    message: "an annotation is text here, such as `\"int\"`, but in CPython it is the type itself",
    advice: "Write `from __future__ import annotations`, which makes it text in CPython too.",
};

const INTERPRETER_FACTS: &str = "base_prefix builtin_module_names copyright dont_write_bytecode exec_prefix executable \
    flags platform prefix version";

struct PatternCall<'a> {
    pattern: &'a Expr,
    arguments: &'a [Expr],
}

impl<'a> ExpressionSite<'a> {
    pub(super) fn library(&self) -> Option<Difference> {
        let difference = match self.expr {
            Expr::Call(call) if self.misses_empty_match(call) => EMPTY_MATCH,
            Expr::Call(call) if self.lists_files(call) => NO_FILES,
            Expr::Attribute(attribute) if self.reads_annotation(attribute) => ANNOTATIONS,
            _ if self.reads_all_items()
                && self.names.holds(self.expr, |value| self.is_struct_time(value)) =>
            {
                TIME_FIELDS
            }
            _ => self.imported_name()?,
        };
        (!self.is_only_shown()).then_some(difference)
    }

    fn imported_name(&self) -> Option<Difference> {
        match (self.names.path(self.expr)?.split_once('.')?, self.expr.as_call_expr()) {
            // A test for Windows or macOS has the same result as on Linux.
            (("sys", "platform"), None) if self.text_after().lines().next()?.contains("win") => None,
            (("sys", name), None) if has_word(INTERPRETER_FACTS, name) => Some(INTERPRETER),
            (("unicodedata", "lookup" | "name"), Some(_)) => Some(CHARACTER_NAMES),
            (("os", "walk"), Some(_)) => Some(NO_FILES),
            (("time", "strptime"), Some(call)) => {
                let format = call.arguments.args.get(1)?.as_string_literal_expr()?.value.to_str();
                (format.contains("%Y") && !format.contains("%d") && !format.contains("%j"))
                    .then_some(PARTIAL_DATE)
            }
            (("pathlib", "Path"), Some(call)) => {
                let mut parts = call.arguments.args.iter().filter_map(Expr::as_string_literal_expr);
                parts.any(|part| part.value.to_str().contains('\\')).then_some(BACKSLASH)
            }
            _ => None,
        }
    }

    fn is_call_of(&self, value: &Expr, paths: &str) -> bool {
        value.is_call_expr() && self.names.path(value).is_some_and(|path| has_word(paths, &path))
    }

    fn lists_files(&self, call: &'a ExprCall) -> bool {
        let Expr::Attribute(method) = &*call.func else { return false };
        let is_path = |value: &Expr| self.is_call_of(value, "pathlib.Path pathlib.Path.cwd");
        matches!(&*method.attr, "glob" | "rglob" | "walk") && self.names.holds(&method.value, is_path)
    }

    fn misses_empty_match(&self, call: &'a ExprCall) -> bool {
        let Some(PatternCall { pattern, arguments }) = self.repeated_pattern(call) else { return false };
        let literal = self.names.only_value(pattern).unwrap_or(pattern).as_string_literal_expr();
        let replacement = arguments.first().and_then(Expr::as_string_literal_expr);
        let only_deletes =
            called_name(call) == "sub" && replacement.is_some_and(|text| text.value.is_empty());
        !only_deletes && literal.is_some_and(|literal| may_match_nothing(literal.value.to_str()))
    }

    /// Returns the pattern and the other arguments of a call that finds all matches.
    fn repeated_pattern(&self, call: &'a ExprCall) -> Option<PatternCall<'a>> {
        if !matches!(called_name(call), "findall" | "finditer" | "split" | "sub") {
            return None;
        }
        if self.names.path(self.expr).is_some_and(|path| path.starts_with("re.")) {
            let (pattern, arguments) = call.arguments.args.split_first()?;
            return Some(PatternCall { pattern, arguments });
        }
        let receiver = &*call.func.as_attribute_expr()?.value;
        let compiled = Some(self.names.only_value(receiver).unwrap_or(receiver))
            .filter(|value| self.is_call_of(value, "re.compile"))?;
        Some(PatternCall {
            pattern: compiled.as_call_expr()?.arguments.args.first()?,
            arguments: &call.arguments.args,
        })
    }

    fn is_struct_time(&self, value: &Expr) -> bool {
        self.is_call_of(value, "time.gmtime time.localtime time.strptime")
    }

    fn reads_all_items(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Subscript(item)) => self.is(&item.value) && self.text(&*item.slice).starts_with('-'),
            Some(Expr::Compare(test)) => test.operands.iter().any(Expr::is_tuple_expr),
            Some(Expr::Starred(_)) => true,
            _ => matches!(self.function(0), Some("len" | "list" | "tuple")) || self.becomes_text(),
        }
    }

    /// Recognizes the values of `__annotations__`, and `field.type` in a program that has `dataclasses.fields`.
    fn reads_annotation(&self, attribute: &ExprAttribute) -> bool {
        let is_field = |variable: &str| {
            let loops =
                self.statements().filter_map(Stmt::as_for_stmt).map(|block| (&*block.target, &*block.iter));
            let clauses = self.ancestors.iter().flat_map(|outer| for_clauses(outer));
            loops.chain(clauses.map(|clause| (&clause.target, &clause.iter))).any(|(target, items)| {
                self.text(target) == variable && self.is_call_of(items, "dataclasses.fields")
            })
        };
        let is_read = match &*attribute.attr {
            "__annotations__" => {
                ["[", ".get(", ".items(", ".values("].iter().any(|next| self.text_after().starts_with(next))
            }
            "type" => is_field(self.text(&*attribute.value)),
            _ => false,
        };
        is_read && !self.names.imports("__future__.annotations")
    }
}

/// Returns whether a pattern matches both empty and other text, at any position. An invalid pattern gets no note.
fn may_match_nothing(pattern: &str) -> bool {
    let Ok(parsed) = regex_syntax::parse(pattern) else { return false };
    let facts = parsed.properties();
    facts.minimum_len() == Some(0)
        && facts.maximum_len() != Some(0)
        && !facts.look_set_prefix().contains(Look::Start)
}
