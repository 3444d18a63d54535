//! Finds code that depends on the type of a key, on `nan`, or on the hash of a number.

use super::ValueKind;
use super::{Difference, ExpressionSite, called_name};
use ruff_python_ast::{CmpOp, Expr, ExprCall, ExprSubscript, Number, Operator};
use ruff_text_size::Ranged;

const REPLACED_KEY: Difference = Difference {
    message: "this replaces an equal whole number as the key here, but CPython keeps the old key",
    advice: "Use one type for all keys, for example with `int(key)`.",
};

const NAN: Difference = Difference {
    message: "a container finds any `nan` here, but in CPython only the same object",
    advice: "Use `math.isnan`, or use `None` for a missing number.",
};

const HASH: Difference = Difference {
    message: "this hash is a different number in CPython",
    advice: "If nodes must agree on a hash, use `hashlib` or `crypto.sha256`.",
};

impl<'a> ExpressionSite<'a> {
    pub(super) fn number(&self) -> Option<Difference> {
        if self.replaces_key() {
            Some(REPLACED_KEY)
        } else if self.is_searched() && self.names.holds(self.expr, |value| self.is_nan(value)) {
            Some(NAN)
        } else {
            self.expr.as_call_expr().filter(|call| self.hashes_numbers(call)).map(|_| HASH)
        }
    }

    /// Recognizes `d[1.0] = x` and `d[True] = x` for a dict that has whole numbers as keys.
    fn replaces_key(&self) -> bool {
        let Some(item) = self.expr.as_subscript_expr().filter(|item| item.ctx.is_store()) else {
            return false;
        };
        let is_whole = |key: &Expr| key.as_number_literal_expr().is_some_and(|number| number.value.is_int());
        let is_other_type = |key: &Expr| match key {
            Expr::BinOp(operation) => operation.op == Operator::Div,
            Expr::Call(call) => matches!(self.kinds.standard_function(call), Some("bool" | "float")),
            _ => key.is_boolean_literal_expr() || float(key).is_some_and(|number| number.fract() == 0.0),
        };
        let has_whole_keys =
            |dict: &Expr| dict.as_dict_expr().is_some_and(|dict| dict.iter_keys().flatten().any(is_whole));
        let stores_whole_key = |other: &ExprSubscript| {
            other.ctx.is_store()
                && is_whole(&other.slice)
                && self.kinds.place(&other.value) == self.kinds.place(&item.value)
        };
        let mut others = self.file.expressions.iter().filter_map(|other| other.as_subscript_expr());
        self.names.holds(&item.slice, is_other_type)
            && self.kinds.kind(&item.value) == ValueKind::Container
            && (self.names.starts_as(&item.value, has_whole_keys) || others.any(stores_whole_key))
    }

    fn is_searched(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Compare(test)) => matches!(&*test.ops, [CmpOp::In | CmpOp::NotIn]),
            Some(Expr::Call(call)) => matches!(called_name(call), "add" | "count" | "index" | "remove"),
            parent => parent.is_some_and(Expr::is_set_expr),
        }
    }

    /// `math.nan` is always the same object.
    fn is_nan(&self, value: &Expr) -> bool {
        self.text(value).eq_ignore_ascii_case("float('nan')")
            || self.text(value).eq_ignore_ascii_case("float(\"nan\")")
    }

    /// CPython's hash of a float or of a tuple of numbers is the same in every process. Any hash serves `__hash__`.
    fn hashes_numbers(&self, call: &'a ExprCall) -> bool {
        let Some("hash") = self.kinds.standard_function(call) else {
            return false;
        };
        let [value] = &*call.arguments.args else {
            return false;
        };
        let differs = |value: &Expr| match value {
            Expr::Tuple(parts) => parts.iter().all(|part| self.kinds.kind(part) == ValueKind::Number),
            Expr::Call(call) => matches!(called_name(call), "Decimal" | "complex" | "float"),
            _ => float(value).is_some_and(|number| number.fract() != 0.0),
        };
        self.names.holds(value, differs)
            && !self.is_only_shown()
            && !self.ancestor(0).is_some_and(Expr::is_compare_expr)
            && !self.file.span(call.range()).functions().any(|function| &function.name == "__hash__")
    }
}

fn float(expr: &Expr) -> Option<f64> {
    if let Number::Float(number) = expr.as_number_literal_expr()?.value { Some(number) } else { None }
}
