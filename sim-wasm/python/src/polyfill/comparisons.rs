//! The interpreter ignores `__ne__`, and calls `__eq__` only in a nested loop. If a program defines such a method, its
//! tests for equality go through the library. `<` and its relatives need no edit, because the library sets a hook.

use super::Polyfiller;
use super::kinds::ValueKind;
use super::library::PREFIX;
use ruff_python_ast::{CmpOp, Expr, ExprCall};
use ruff_text_size::{TextRange, TextSize};

const BISECTIONS: [&str; 6] =
    ["bisect", "bisect_left", "bisect_right", "insort", "insort_left", "insort_right"];

impl Polyfiller<'_> {
    /// `a == b <= c` becomes `(link(eq, a, b) and le(middle(), c))`.
    pub(super) fn redirect_equality(&mut self, expr: &Expr) {
        let Expr::Compare(comparison) = expr else { return };
        let Some(functions) = comparison.ops.iter().map(function_for).collect::<Option<Vec<_>>>() else {
            return;
        };
        if !comparison.ops.iter().any(|operator| self.needs_library(*operator, &comparison.operands)) {
            return;
        }
        let opening = |index: usize| match functions[index] {
            last if index + 1 == functions.len() => format!("{PREFIX}comparisons.{last}("),
            function => format!("{PREFIX}comparisons.link({PREFIX}comparisons.{function},"),
        };
        self.edits.surround(comparison, &format!("({}", opening(0)), "))");
        for (index, (operator, left)) in comparison.ops.iter().zip(&comparison.operands).enumerate() {
            let range = TextRange::at(self.edits.token_after(left), TextSize::of(operator.as_str()));
            let link = format!(") and {}{PREFIX}comparisons.middle(),", opening(index));
            self.edits.replace(range, if index == 0 { "," } else { &link });
        }
    }

    fn needs_library(&self, operator: CmpOp, operands: &[Expr]) -> bool {
        let features = &self.facts.features;
        let may_be_object =
            |side: &Expr| self.kinds.kind(side) == ValueKind::Unknown && !side.is_literal_expr();
        let may_be_equal_objects = features.program_mentions("__eq__") && operands.iter().all(may_be_object);
        match operator {
            CmpOp::Eq => may_be_equal_objects,
            CmpOp::NotEq => may_be_equal_objects || features.mentions("__ne__"),
            _ => false,
        }
    }

    pub(super) fn redirect_bisection(&mut self, call: &ExprCall) {
        let name = match &*call.func {
            Expr::Name(name) => name.id.as_str(),
            Expr::Attribute(attribute) if attribute.value.is_name_expr() => &attribute.attr,
            _ => return,
        };
        if self.facts.features.has_order && BISECTIONS.contains(&name) {
            self.edits.wrap(&*call.func, "bisection.version");
        }
    }
}

const fn function_for(operator: &CmpOp) -> Option<&'static str> {
    match operator {
        CmpOp::Eq => Some("eq"),
        CmpOp::NotEq => Some("ne"),
        CmpOp::Lt => Some("lt"),
        CmpOp::LtE => Some("le"),
        CmpOp::Gt => Some("gt"),
        CmpOp::GtE => Some("ge"),
        CmpOp::Is | CmpOp::IsNot | CmpOp::In | CmpOp::NotIn => None,
    }
}
