//! Redirects the few questions that a copy would answer wrongly to `copies.py`.

use crate::syntax::edits::{TextEdit, insert};
use crate::syntax::scan::for_each_expression;
use ruff_python_ast::{CmpOp, Expr, ExprCompare, Stmt};
use ruff_text_size::{Ranged, TextRange};

/// `role.name` becomes `_sim_member(role).name`, because the copy of a `StrEnum` is a plain text. `a is b`, `hasattr` and
/// `getattr` become calls of their own, and an assignment to a field first tests that its owner is no copy.
pub fn copy_edits(body: &[Stmt], text: &str) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    for_each_expression(body, |expr| match expr {
        Expr::Attribute(attribute)
            if attribute.ctx.is_load() && matches!(attribute.attr.as_str(), "name" | "value") =>
        {
            insert(&mut edits, attribute.value.start(), "_sim_member(".to_owned());
            insert(&mut edits, attribute.value.end(), ")".to_owned());
        }
        Expr::Attribute(attribute) if !attribute.ctx.is_load() => {
            insert(&mut edits, attribute.value.start(), "_sim_changeable(".to_owned());
            insert(&mut edits, attribute.value.end(), ")".to_owned());
        }
        Expr::Call(call)
            if let Expr::Name(name) = &*call.func
                && matches!(name.id.as_str(), "hasattr" | "getattr") =>
        {
            edits.push(TextEdit { range: name.range, replacement: format!("_sim_{}_of_copy", name.id) });
        }
        Expr::Compare(comparison) => redirect_identity(comparison, text, &mut edits),
        _ => {}
    });
    edits
}

fn redirect_identity(comparison: &ExprCompare, text: &str, edits: &mut Vec<TextEdit>) {
    let [left, right] = &comparison.operands[..] else {
        return;
    };
    let [operator @ (CmpOp::Is | CmpOp::IsNot)] = &comparison.ops[..] else {
        return;
    };
    if left.is_literal_expr() || right.is_literal_expr() {
        return;
    }
    // Brackets, line breaks and comments can stand around the operator.
    let gap = TextRange::new(left.end(), right.start());
    let code = text[gap].split('\n').map(|line| line.split('#').next().unwrap_or(line));
    let comma = Vec::from_iter(code).join("\n").replace("not", "").replace("is", ",");
    let negation = if *operator == CmpOp::IsNot { "not " } else { "" };
    insert(edits, comparison.start(), format!("({negation}_sim_is("));
    edits.push(TextEdit { range: gap, replacement: comma });
    insert(edits, comparison.end(), "))".to_owned());
}
