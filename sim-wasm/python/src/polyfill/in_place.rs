//! The interpreter runs `a |= b` on sets as `a = a | b`, and never calls `__ior__` and its relatives. These edits wrap
//! only the right side, so the target is still evaluated once. The wrapper's reflected operator does the work.

use super::Polyfiller;
use super::kinds::ValueKind::{Container, Iterator, List, ListOfSet, Number, Set, Unknown};
use super::kinds::is_set_operator;
use super::library::PREFIX;
use ruff_python_ast::{Expr, Operator, StmtAugAssign};
use ruff_text_size::{TextRange, TextSize};

/// Classes rarely define these operators, so the left side leaves them to the wrapper.
const CARRIERS: [Operator; 4] = [Operator::RShift, Operator::LShift, Operator::FloorDiv, Operator::Pow];

impl Polyfiller<'_> {
    pub(super) fn redirect_in_place(&mut self, assignment: &StmtAugAssign) {
        let (features, operator) = (&self.facts.features, assignment.op);
        let (target, value) = (self.kinds.kind(&assignment.target), self.kinds.kind(&assignment.value));
        let may_be_set = features.has_sets && is_set_operator(operator) && self.may_be_set(&assignment.value);
        let may_be_mutable = target == List || (target == Container && self.source.text.contains("deque"));
        if target == Number || (target == Container && operator == Operator::Add) {
            return;
        }
        if features.mentions(operator.in_place_dunder())
            || (may_be_set && features.mentions(operator.dunder()))
            || (may_be_mutable && operator == Operator::Mult)
        {
            self.carry_operator(assignment);
        } else if may_be_set {
            self.wrap_unless_integer(assignment);
        } else if operator == Operator::Add
            && ((target == List && !matches!(value, List | ListOfSet | Iterator))
                || value == Set
                || is_view(&assignment.value))
        {
            self.wrap_right_side(assignment, "list_operand(");
        } else if operator == Operator::Add && self.may_be_lazy(&assignment.value) {
            self.edits.wrap(&*assignment.value, "lazy.listed");
        }
    }

    /// The interpreter adds only a list to a list.
    fn may_be_lazy(&self, value: &Expr) -> bool {
        self.is_learners()
            && self.facts.kinds.keeps_iterators
            && !value.is_tuple_expr()
            && matches!(self.kinds.kind(value), Iterator | Unknown)
    }

    fn may_be_set(&self, value: &Expr) -> bool {
        match value {
            // A view of a dict takes any iterable as its operand, but no number.
            Expr::BinOp(operation) => {
                let is_number = |side: &Expr| self.kinds.kind(side) == Number;
                is_set_operator(operation.op) && !is_number(&operation.left) && !is_number(&operation.right)
            }
            Expr::Compare(_) | Expr::UnaryOp(_) => false,
            _ => self.kinds.kind(value) != Number,
        }
    }

    /// `a += b` becomes `a >>= in_place.Operand("__iadd__", b)`.
    fn carry_operator(&mut self, assignment: &StmtAugAssign) {
        let is_free = |carrier: &&Operator| !self.facts.features.mentions(carrier.dunder());
        let carrier = CARRIERS.iter().find(is_free).unwrap_or(&CARRIERS[0]);
        let start = self.edits.token_after(&*assignment.target);
        self.edits.replace(TextRange::at(start, TextSize::of(assignment.op.as_str())), carrier.as_str());
        self.wrap_right_side(assignment, &format!("Operand('{}',", assignment.op.in_place_dunder()));
    }

    /// Testing for an integer in line is several times faster than a call.
    fn wrap_unless_integer(&mut self, assignment: &StmtAugAssign) {
        let is_rebound = |name: &str| self.facts.globals.contains(name) || self.scopes.binds(name);
        if is_rebound("type") || is_rebound("int") || self.is_in_class_body() {
            return self.wrap_right_side(assignment, "set_operand(");
        }
        let choice = format!(")) is int else {PREFIX}in_place.set_operand(_sim_operand)");
        self.edits.surround(&*assignment.value, "_sim_operand if type(_sim_operand:=(", &choice);
    }

    /// The right side may be a tuple without parentheses.
    fn wrap_right_side(&mut self, assignment: &StmtAugAssign, call: &str) {
        self.edits.surround(&*assignment.value, &format!("{PREFIX}in_place.{call}("), "))");
    }
}

pub(super) fn may_make_set(expr: &Expr) -> bool {
    match expr {
        Expr::Set(_) | Expr::SetComp(_) => true,
        Expr::Name(name) => name.id == "set",
        Expr::BinOp(operation) => is_view(&operation.left) || is_view(&operation.right),
        _ => false,
    }
}

/// Recognizes a view of a dict. Only a list or a deque can add one with `+=`.
fn is_view(value: &Expr) -> bool {
    let call = value.as_call_expr().filter(|call| call.arguments.is_empty());
    let method = call.and_then(|call| call.func.as_attribute_expr());
    method.is_some_and(|method| matches!(&*method.attr, "items" | "keys" | "values"))
}
