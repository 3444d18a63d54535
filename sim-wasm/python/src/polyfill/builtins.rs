//! Redirects a built-in function to the library, but only where the interpreter's own version falls short.
//! The library's version has the same name with a trailing underscore.

use super::Polyfiller;
use super::kinds::ValueKind;
use super::library::PREFIX;
use super::object_features::ObjectFeature;
use crate::scan::has_word;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::{Arguments, Expr, ExprCall, Operator};
use ruff_text_size::Ranged;

/// Built-ins that are common in keys and never call the host.
const SELF_CONTAINED_BUILTINS: [&str; 9] =
    ["abs", "float", "int", "len", "list", "repr", "str", "sum", "tuple"];

const DATA_TYPES: &str = "bool dict float int list set str tuple";

pub const BUILTIN_NAMES: &str = "abs all any bin bool bytes chr complex dict divmod enumerate eval exec filter float \
    format frozenset getattr hasattr hash hex id int isinstance iter len list locals map max min next object \
    oct open ord pow print property range repr reversed round set setattr slice sorted str sum tuple type zip";

fn may_name_a_file(arguments: &Arguments) -> bool {
    arguments.keywords.iter().any(|keyword| keyword.arg.as_ref().is_none_or(|name| name == "file"))
}

/// Recognizes the usual sources of floats. Other programs keep the faster `sum`.
pub(super) fn may_make_float(expr: &Expr) -> bool {
    const NAMES: &str = "expovariate float gauss math monotonic perf_counter random statistics time uniform";
    match expr {
        Expr::NumberLiteral(literal) => literal.value.is_float(),
        Expr::BinOp(operation) => operation.op == Operator::Div,
        Expr::Name(name) => has_word(NAMES, &name.id),
        _ => false,
    }
}

impl Polyfiller<'_> {
    /// `arguments` is set if the name is called.
    pub(super) fn redirect_builtin(&mut self, expr: &Expr, arguments: Option<&Arguments>) {
        let Some(name) = self.builtin_name(expr) else { return self.protect_loop_variable(expr) };
        let lazy = self.lazy.contains(&expr.range()).then_some("lazy");
        if name == "print" && self.facts.features.reads_stdin() {
            self.edits.replace(expr.range(), &format!("{PREFIX}standard_output.print_"));
        } else if name == "print" && arguments.is_none_or(may_name_a_file) {
            self.edits.replace(expr.range(), &format!("{PREFIX}printing.print_"));
        } else if let Some(function) = arguments.and_then(|arguments| self.shortcut(name, arguments)) {
            self.edits.replace(expr.range(), &function);
        } else if let Some(file) =
            lazy.or_else(|| self.file_for_name(name)).or_else(|| self.file_for_call(name, arguments?))
        {
            self.edits.replace(expr.range(), &format!("{PREFIX}{file}.{name}_"));
        } else if let Some(file) = self.file_adding("builtins", name) {
            self.edits.replace(expr.range(), &format!("{}.{name}", file.variable()));
        }
    }

    /// `filter(bool, queues)` and `key=bool` must ask the objects too. Elsewhere, `bool` may stand for the type.
    pub(super) fn redirect_bool_callback(&mut self, call: &ExprCall) {
        let takes_function = matches!(self.builtin_name(&call.func), Some("filter" | "map"));
        let first = call.arguments.args.first().filter(|_| takes_function);
        let callback = first.or_else(|| Some(&call.arguments.find_keyword("key")?.value));
        if let Some(callback) = callback.filter(|callback| self.builtin_name(callback) == Some("bool"))
            && self.facts.features.has_truth
        {
            self.edits.replace(callback.range(), &format!("{PREFIX}truth.bool_"));
        }
    }

    /// Returns a quicker function than the library's general one, if that is enough for these arguments.
    fn shortcut(&self, name: &str, arguments: &Arguments) -> Option<String> {
        let ([first, second], []) = (&*arguments.args, &*arguments.keywords) else { return None };
        let features = &self.facts.features;
        let extends_builtins = self.has(ObjectFeature::Containers) || features.has_enums;
        let is_builtin_type = self.builtin_name(second).is_some_and(|kind| has_word(DATA_TYPES, kind));
        match name {
            _ if first.is_starred_expr() || second.is_starred_expr() => None,
            "min" | "max" if features.has_order => Some(format!("{PREFIX}sorting.{name}_of_two")),
            "isinstance" if is_builtin_type && !extends_builtins => Some(name.to_owned()),
            _ => None,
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

    fn file_for_name(&self, name: &str) -> Option<&'static str> {
        let special = &self.facts.features;
        match name {
            "callable" => Some("builtins"),
            "format" if self.formats_objects() => Some("formatting"),
            "reversed" if special.mentions("__reversed__") || special.mentions("__getitem__") => {
                Some("items")
            }
            "hash" => Some("hashing"),
            "any" | "all" | "filter" if special.has_truth => Some("truth"),
            "sorted" | "min" | "max" if special.has_order => Some("sorting"),
            _ => self.file_for_object_builtin(name),
        }
    }

    fn file_for_call(&self, name: &str, arguments: &Arguments) -> Option<&'static str> {
        match (name, &*arguments.args) {
            ("type", [_]) if self.facts.features.has_enums || self.has(ObjectFeature::Exceptions) => {
                Some("instances")
            }
            ("pow", [_, Expr::UnaryOp(_), _]) => Some("inverse"),
            ("object", []) => Some("builtins"),
            ("round", _) if arguments.len() == 2 => Some("builtins"),
            ("bytes", [source]) if arguments.len() == 1 && !source.is_literal_expr() => Some("builtins"),
            ("sum", [items, ..]) if self.facts.features.has_floats && !self.are_whole_numbers(items) => {
                Some("summation")
            }
            ("bool", _) if self.facts.features.has_truth => Some("truth"),
            ("next", [items, ..])
                if self.kinds.kind(items) == ValueKind::Iterator || items.is_generator_expr() =>
            {
                Some("search")
            }
            ("sorted" | "min" | "max", _) if self.key_may_call_host(arguments) => Some("callbacks"),
            ("map" | "filter", [function, _, ..]) if self.may_call_host(function) => Some("callbacks"),
            _ => None,
        }
    }

    /// Recognizes the usual ways to count with `sum`, which keep the faster built-in.
    fn are_whole_numbers(&self, items: &Expr) -> bool {
        let item = match items {
            Expr::Generator(generator) => &*generator.elt,
            Expr::ListComp(list) => &*list.elt,
            _ => return false,
        };
        match item {
            Expr::NumberLiteral(literal) => literal.value.is_int(),
            Expr::Call(call) => matches!(self.builtin_name(&call.func), Some("int" | "len" | "ord")),
            _ => item.is_compare_expr(),
        }
    }

    pub(super) fn key_may_call_host(&self, arguments: &Arguments) -> bool {
        arguments.find_keyword("key").is_some_and(|key| self.may_call_host(&key.value))
    }

    fn may_call_host(&self, function: &Expr) -> bool {
        match function {
            Expr::NoneLiteral(_) => false,
            Expr::Lambda(lambda) => any_over_expr(&lambda.body, |part| {
                part.as_call_expr().is_some_and(|call| !self.is_self_contained(&call.func))
            }),
            _ => !self.is_self_contained(function),
        }
    }

    fn is_self_contained(&self, function: &Expr) -> bool {
        self.builtin_name(function).is_some_and(|name| SELF_CONTAINED_BUILTINS.contains(&name))
    }
}
