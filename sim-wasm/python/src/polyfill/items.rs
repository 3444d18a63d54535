//! Supports classes that act as containers. The interpreter runs `__getitem__`, `__setitem__` and `__contains__` in a
//! nested loop, which can't call the host or nest more than 12 deep. So a stand-in takes the operator, and the library
//! then calls the method:
//!
//! ```text
//! a[k]        items.get(items.defer(a, "__getitem__")[k])
//! a[k] = v    items.defer(a, "__setitem__")[k] = v; items.store()
//! k in a      items.contains(k in items.defer(a, "__contains__"))
//! ```

use super::Polyfiller;
use super::kinds::ValueKind;
use super::library::PREFIX;
use crate::bindings::ScopeBindings;
use crate::scan::methods_of;
use ruff_python_ast::{CmpOp, Expr, StmtAssign, StmtClassDef};
use ruff_text_size::Ranged;

impl Polyfiller<'_> {
    pub(super) fn redirect_item_access(&mut self, expr: &Expr) {
        let (container, method, function) = match expr {
            Expr::Subscript(item) if item.ctx.is_load() => (&*item.value, "__getitem__", "items.get"),
            Expr::Compare(test) => match (&*test.ops, &*test.operands) {
                ([CmpOp::In | CmpOp::NotIn], [_, container]) => (container, "__contains__", "items.contains"),
                _ => return,
            },
            _ => return,
        };
        if self.may_define(container, method) {
            self.edits.wrap(expr, function);
            self.defer(container, method);
        }
    }

    pub(super) fn redirect_item_assignment(&mut self, assignment: &StmtAssign) {
        if let [Expr::Subscript(item)] = &*assignment.targets
            && self.may_define(&item.value, "__setitem__")
        {
            self.edits.append(assignment.end(), &format!(";{PREFIX}items.store()"));
            self.defer(&item.value, "__setitem__");
        }
    }

    pub(super) fn may_define(&self, container: &Expr, method: &str) -> bool {
        self.facts.features.program_mentions(method) && self.kinds.kind(container) == ValueKind::Unknown
    }

    fn defer(&mut self, container: &Expr, method: &str) {
        self.edits.wrap_with(container, "items.defer", &format!("'{method}'"));
    }

    /// Gives `__iter__` to a class that has only `__getitem__`, unless it may inherit one.
    pub(super) fn iterate_by_index(&mut self, class: &StmtClassDef) {
        let text = self.source.text;
        let is_plain =
            |base: &Expr| matches!(text[base.range()].split('[').next(), Some("object" | "Generic" | "ABC"));
        if let Some(method) = methods_of(class).find(|method| &method.name == "__getitem__")
            && class.bases().iter().all(is_plain)
            && !ScopeBindings::of(&class.body).bound.contains("__iter__")
        {
            self.edits.insert_statement(method.start(), &format!("__iter__={PREFIX}items.by_index"));
        }
    }
}
