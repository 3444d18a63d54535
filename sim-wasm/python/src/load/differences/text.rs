//! Finds code that uses the text of a value, where that text differs from CPython's. Logging it doesn't count.

use super::ValueKind;
use super::{Difference, ExpressionSite, called_method, called_name};
use crate::syntax::scan::{last_name, methods_of};
use ruff_python_ast::{ExceptHandler, Expr, Number, Operator, Stmt, StmtClassDef};
use ruff_text_size::Ranged;

const OBJECT: Difference = Difference {
    message: "the text of a class, a function or an object without `__repr__` is different in CPython",
    advice: "Use `__name__`, or give the class a `__repr__`.",
};

const VIEW: Difference = Difference {
    message: "in CPython, the text of this view of an `OrderedDict` starts with `odict_`, but here with `dict_`",
    advice: "Pass it to `list` first.",
};

const MODULE_ERROR: Difference = Difference {
    message: "the `repr` and the `args` of this module's exceptions are different in CPython",
    advice: "Use `str(error)`.",
};

const LAST_DIGIT: Difference = Difference {
    message: "CPython rounds the last digit of this number's text down, but here it is rounded up",
    advice: "Give the number of digits, as in `f\"{x:.6f}\"`.",
};

impl<'a> ExpressionSite<'a> {
    pub(super) fn text_of_value(&self) -> Option<Difference> {
        let reads_arguments = self.text_after().starts_with(".args");
        if !self.becomes_text() && !reads_arguments {
            return None;
        }
        let difference = if self.has_default_text() && !reads_arguments {
            OBJECT
        } else if self.names.holds(self.expr, |value| self.is_ordered_view(value)) {
            VIEW
        } else if self.names.holds(self.expr, is_rounded_differently) {
            LAST_DIGIT
        } else {
            self.text_of_exception(reads_arguments)?
        };
        (!self.is_only_shown()).then_some(difference)
    }

    pub(super) fn becomes_text(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::FString(_)) => !self.text_after().starts_with(':'),
            Some(Expr::BinOp(operation)) => {
                operation.op == Operator::Mod && operation.left.is_string_literal_expr()
            }
            Some(Expr::Call(call)) if !self.is(&call.func) => {
                matches!(self.function(0), Some("repr" | "str")) || called_name(call) == "format"
            }
            _ => false,
        }
    }

    fn has_default_text(&self) -> bool {
        let has_own_text = |class: &StmtClassDef| {
            !class.bases().iter().all(|base| last_name(base) == Some("object"))
                || !class.decorator_list.is_empty()
                || methods_of(class)
                    .any(|method| matches!(&*method.name, "__format__" | "__repr__" | "__str__"))
        };
        let instance = match self.expr {
            Expr::Call(call) if self.kinds.standard_function(call) == Some("type") => {
                call.arguments.args.first()
            }
            Expr::Attribute(attribute) if &attribute.attr == "__class__" => Some(&*attribute.value),
            _ => None,
        };
        self.kinds.kind(self.expr) == ValueKind::Function
            || self.names.class(self.expr).is_some()
            || instance.is_some_and(|instance| self.class_of(instance).is_some())
            || self.class_of(self.expr).is_some_and(|class| !has_own_text(class))
    }

    fn is_ordered_view(&self, value: &'a Expr) -> bool {
        let is_ordered =
            |dict: &Expr| self.names.path(dict).is_some_and(|path| path == "collections.OrderedDict");
        called_method(value).is_some_and(|method| {
            matches!(&*method.attr, "items" | "keys" | "values")
                && self.names.holds(&method.value, is_ordered)
        })
    }

    fn text_of_exception(&self, reads_arguments: bool) -> Option<Difference> {
        let variable = &self.expr.as_name_expr()?.id;
        let kind = self.statements().filter_map(Stmt::as_try_stmt).find_map(|block| {
            let mut clauses = block.handlers.iter().map(|ExceptHandler::ExceptHandler(clause)| clause);
            let clause = clauses.find(|clause| {
                clause.name.as_ref().is_some_and(|name| name.id == *variable)
                    && clause.range.contains_range(self.expr.range())
            })?;
            clause.type_.as_deref()
        })?;
        let is_represented = self.function(0) == Some("repr") || self.text_after().starts_with("!r");
        match self.names.path(kind).as_deref().and_then(|path| path.split('.').next()) {
            Some("decimal") if reads_arguments || is_represented => Some(MODULE_ERROR),
            _ => None,
        }
    }
}

/// Two shortest texts can be equally near to a number. Rust takes the larger one, and CPython the even one.
fn is_rounded_differently(value: &Expr) -> bool {
    let Some(Number::Float(number)) = value.as_number_literal_expr().map(|literal| &literal.value) else {
        return false;
    };
    let shortest = format!("{number:e}");
    let digits = shortest.split('e').next().unwrap_or_default().len().saturating_sub("0.".len());
    shortest != format!("{number:.digits$e}")
}
