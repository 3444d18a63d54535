//! Redirects a built-in function to the library, but only where the interpreter's own version falls short.
//! The library's version has the same name with a trailing underscore.

use super::Polyfiller;
use super::library::PREFIX;
use crate::syntax::scan::has_word;
use ruff_python_ast::{Arguments, Expr, ExprCall};
use ruff_text_size::{Ranged, TextSize};

/// These functions read all items of their argument before they return anything.
const COLLECTORS: &str = "dict frozenset list max min set sorted sum tuple";

pub const BUILTIN_NAMES: &str = "abs all any bin bool bytes chr complex dict divmod enumerate eval exec filter float \
    format frozenset getattr hasattr hash hex id int isinstance iter len list locals map max min next object \
    oct open ord pow print property range repr reversed round set setattr slice sorted str sum tuple type zip";

fn may_name_a_file(arguments: &Arguments) -> bool {
    arguments.keywords.iter().any(|keyword| keyword.arg.as_ref().is_none_or(|name| name == "file"))
}

impl Polyfiller<'_> {
    /// `arguments` is set if the name is called.
    pub(super) fn redirect_builtin(&mut self, expr: &Expr, arguments: Option<&Arguments>) {
        let Some(name) = self.builtin_name(expr) else { return self.protect_loop_variable(expr) };
        if name == "print" && self.facts.features.reads_stdin() {
            self.edits.replace(expr.range(), &format!("{PREFIX}standard_output.print_"));
        } else if name == "print" && arguments.is_none_or(may_name_a_file) {
            self.edits.replace(expr.range(), &format!("{PREFIX}printing.print_"));
        } else if let Some(file) = file_for_builtin(name, arguments) {
            self.edits.replace(expr.range(), &format!("{PREFIX}{file}.{name}_"));
        } else if let Some(file) = self.file_adding("builtins", name) {
            self.edits.replace(expr.range(), &format!("{}.{name}", file.variable()));
        }
    }

    /// In `{id: 0 for id in peers}` at the top level, the interpreter would read the built-in `id`. Inside a
    /// function it finds the variable.
    fn protect_loop_variable(&mut self, expr: &Expr) {
        if let Expr::Name(name) = expr
            && name.ctx.is_load()
            && self.scopes.is_top_level()
            && self.scopes.binds(&name.id)
            && has_word(BUILTIN_NAMES, &name.id)
        {
            self.edits.replace(name.range, &format!("(lambda:{})()", name.id));
        }
    }

    /// `sum(x for x in items)` becomes `sum([x for x in items])`. The result is the same, and a list is faster.
    pub(super) fn collect_at_once(&mut self, call: &ExprCall) {
        let [Expr::Generator(items), ..] = &*call.arguments.args else { return };
        if self.builtin_name(&call.func).is_some_and(|name| has_word(COLLECTORS, name)) {
            let brackets = TextSize::from(u32::from(items.parenthesized));
            self.edits.surround(items.range.add_start(brackets).sub_end(brackets), "[", "]");
        }
    }
}

fn file_for_builtin(name: &str, arguments: Option<&Arguments>) -> Option<&'static str> {
    match (name, arguments.map(|arguments| (&*arguments.args, arguments.len()))) {
        ("hash", _) => Some("hashing"),
        ("pow", Some(([_, Expr::UnaryOp(_), _], _))) => Some("inverse"),
        ("callable", _) | ("object", Some(([], _))) | ("round", Some((_, 2))) => Some("builtins"),
        ("bytes", Some(([source], 1))) if !source.is_literal_expr() => Some("builtins"),
        _ => None,
    }
}
