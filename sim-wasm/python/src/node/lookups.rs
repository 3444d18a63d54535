//! Instruments one line to report a dict that lacks a key. The interpreter's `KeyError` holds only the key's text, so a
//! replay with this source recovers what the dict had instead.

use crate::rewrite::{TextEdit, apply, insert};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::{Ranged, TextSize};
use trace::Origin;

/// Returns `None` if the line looks up nothing.
pub fn instrument(text: &str, line: u32) -> Option<String> {
    let source = SourceText::new(text.trim_start_matches('\u{FEFF}'), Origin::Program);
    let mut wrapper = LookupWrapper { source, line, edits: Vec::new() };
    wrapper.visit_body(&source.parse().ok()?.body);
    let reporter = include_str!("../prelude/lookups.py");
    (!wrapper.edits.is_empty()).then(|| reporter.to_owned() + &apply(source.text, wrapper.edits))
}

struct LookupWrapper<'a> {
    source: SourceText<'a>,
    line: u32,
    edits: Vec<TextEdit>,
}

impl LookupWrapper<'_> {
    fn wrap(&mut self, container: &Expr, key: &Expr) {
        let line_of = |at: TextSize| self.source.position(at.to_usize()).0;
        if key.is_slice_expr() || !(line_of(container.start())..=line_of(key.end())).contains(&self.line) {
            return;
        }
        let site = self.edits.len();
        for (function, part) in [("_sim_note_container", container), ("_sim_note_key", key)] {
            insert(&mut self.edits, part.start(), format!("{function}({site}, ("));
            insert(&mut self.edits, part.end(), "))".to_owned());
        }
    }
}

impl<'a> Visitor<'a> for LookupWrapper<'_> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        if let Some(item) = stmt.as_aug_assign_stmt().and_then(|update| update.target.as_subscript_expr()) {
            self.wrap(&item.value, &item.slice);
        }
        walk_stmt(self, stmt);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        if let Some(item) = expr.as_subscript_expr().filter(|item| item.ctx.is_load()) {
            self.wrap(&item.value, &item.slice);
        } else if let Expr::Call(call) = expr
            && let (Expr::Attribute(method), [key]) = (&*call.func, &*call.arguments.args)
            && method.attr.as_str() == "pop"
        {
            self.wrap(&method.value, key);
        }
        walk_expr(self, expr);
    }
}
