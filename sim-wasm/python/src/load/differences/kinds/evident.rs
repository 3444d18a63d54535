//! The kinds of literals, operators, annotations and the results of standard functions.

use super::ValueKind::{Container, List, ListOfSet, Number, Set, Unknown};
use super::{FileKinds, ValueKind};
use ruff_python_ast::{Expr, ExprBinOp, ExprCall, Operator};

impl FileKinds {
    /// Returns `None` if the kind depends on what the program assigns.
    pub(super) fn evident_kind(&self, expr: &Expr) -> Option<ValueKind> {
        match expr {
            Expr::NumberLiteral(_) | Expr::BooleanLiteral(_) => Some(Number),
            Expr::Set(_) | Expr::SetComp(_) => Some(Set),
            Expr::List(list) => match &*list.elts {
                [Expr::Starred(items)] => Some(self.list_of(&items.value)),
                _ => Some(List),
            },
            Expr::ListComp(list) => match &*list.generators {
                [only] if only.ifs.is_empty() => Some(self.list_of(&only.iter)),
                _ => Some(List),
            },
            Expr::Dict(_) | Expr::DictComp(_) | Expr::Tuple(_) => Some(Container),
            Expr::StringLiteral(_) | Expr::FString(_) | Expr::BytesLiteral(_) => Some(Container),
            Expr::Call(call) => self.result_kind(call),
            Expr::BinOp(operation) => Some(self.operation_kind(operation)),
            Expr::UnaryOp(operation) if self.kind(&operation.operand) == Number => Some(Number),
            _ => None,
        }
    }

    pub(super) fn is_dict_of_sets(&self, expr: &Expr) -> bool {
        match expr {
            Expr::DictComp(dict) => self.kind(&dict.value) == Set,
            Expr::Call(call) if self.standard_function(call) == Some("defaultdict") => {
                call.arguments.args.first().is_some_and(|factory| kind_of_type(factory) == Set)
            }
            _ => false,
        }
    }

    fn list_of(&self, items: &Expr) -> ValueKind {
        if matches!(self.kind(items), Set | ListOfSet) { ListOfSet } else { List }
    }

    fn result_kind(&self, call: &ExprCall) -> Option<ValueKind> {
        match (self.standard_function(call), &*call.arguments.args) {
            (Some("len" | "int" | "float" | "ord" | "now" | "clock"), _) => Some(Number),
            (Some("set" | "frozenset"), _) => Some(Set),
            (Some("list"), [items]) => Some(self.list_of(items)),
            (Some("tuple"), [items]) if self.list_of(items) == ListOfSet => Some(ListOfSet),
            (Some("list" | "sorted"), _) => Some(List),
            (Some("tuple" | "dict" | "range" | "str" | "deque" | "defaultdict"), _) => Some(Container),
            _ => {
                let method =
                    call.func.as_attribute_expr().filter(|method| self.kind(&method.value) == Set)?;
                let names = ["copy", "difference", "intersection", "symmetric_difference", "union"];
                names.contains(&method.attr.as_str()).then_some(Set)
            }
        }
    }

    fn operation_kind(&self, operation: &ExprBinOp) -> ValueKind {
        match (self.kind(&operation.left), self.kind(&operation.right)) {
            (Set, _) | (_, Set) if is_set_operator(operation.op) => Set,
            (Number, Number) => Number,
            (List, List | Number) => List,
            _ => Unknown,
        }
    }
}

/// Returns the kind of the values of a type, such as `set[str]`.
pub fn kind_of_type(annotation: &Expr) -> ValueKind {
    let name = annotation.as_subscript_expr().map_or(annotation, |generic| &generic.value).as_name_expr();
    match name.map(|name| name.id.as_str()) {
        Some("int" | "float") => Number,
        Some("set" | "frozenset" | "Set") => Set,
        _ => Unknown,
    }
}

const fn is_set_operator(operator: Operator) -> bool {
    matches!(operator, Operator::Sub | Operator::BitOr | Operator::BitAnd | Operator::BitXor)
}
