//! Rewrites two statements that the interpreter rejects: `del` and `type`.

use super::Polyfiller;
use super::library::PREFIX;
use crate::syntax::scan::line_breaks;
use ruff_python_ast::visitor::Visitor;
use ruff_python_ast::{Expr, StmtDelete, StmtTypeAlias};
use ruff_text_size::{Ranged, TextRange, TextSize};

impl<'a> Polyfiller<'a> {
    /// `del a[i], b.c, d` becomes the tuple `0, Target(a)[i].delete(), delattr(b, 'c'), (d := DELETED)`.
    pub(super) fn redirect_delete(&mut self, delete: &'a StmtDelete) {
        self.edits.replace(TextRange::at(delete.start(), TextSize::of("del")), "0,");
        delete.targets.iter().for_each(|target| self.redirect_deleted(target));
    }

    fn redirect_deleted(&mut self, target: &'a Expr) {
        match target {
            Expr::Tuple(targets) => targets.iter().for_each(|target| self.redirect_deleted(target)),
            Expr::List(targets) => targets.iter().for_each(|target| self.redirect_deleted(target)),
            Expr::Name(name) => {
                self.edits.replace(name.range, &format!("({}:={PREFIX}deletion.DELETED)", name.id))
            }
            Expr::Attribute(field) => {
                self.edits.wrap(field, "stdlib_builtins_reflection.delattr");
                self.edits.replace_with_comma(&*field.value, ".");
                self.edits.replace(field.attr.range, &format!("'{}'", self.mangled(&field.attr)));
                self.visit_expr(&field.value);
            }
            Expr::Subscript(item) => {
                self.edits.append(item.end(), ".delete()");
                self.edits.wrap(&*item.value, "deletion.Target");
                self.visit_expr(target);
            }
            _ => {}
        }
    }

    /// CPython evaluates the right side only on request, so the alias stands for any type.
    pub(super) fn redirect_type_alias(&mut self, alias: &StmtTypeAlias) {
        let name = &self.source.text[alias.name.range()];
        let lines = line_breaks(&self.source.text[alias.range]);
        let value = format!("{PREFIX}stdlib_typing_forms.TypeVar('{name}'{lines})");
        self.edits.replace(alias.range, &format!("{name}={value}"));
    }
}
