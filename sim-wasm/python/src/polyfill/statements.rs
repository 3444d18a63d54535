//! Rewrites two statements that the interpreter rejects: `del` of an item, and a class that inherits `Enum`.

use super::Polyfiller;
use ruff_python_ast::{Expr, Stmt, StmtClassDef, StmtDelete};
use ruff_text_size::{Ranged, TextRange, TextSize};

impl Polyfiller<'_> {
    /// `del a[i], b[j]` becomes the tuple `0, Target(a)[i].delete(), Target(b)[j].delete()`.
    pub(super) fn redirect_delete(&mut self, delete: &StmtDelete) {
        if !delete.targets.iter().all(Expr::is_subscript_expr) {
            return;
        }
        self.edits.replace(TextRange::at(delete.start(), TextSize::of("del")), "0,");
        for target in delete.targets.iter().filter_map(Expr::as_subscript_expr) {
            self.edits.append(target.end(), ".delete()");
            self.edits.wrap(&*target.value, "deletion.Target");
        }
    }

    /// Replaces the base class `Enum` with a decorator.
    pub(super) fn redirect_enum(&mut self, class: &StmtClassDef) {
        let text = self.source.text;
        let Some(bases) = &class.arguments else { return };
        let base = text[bases.range()].trim_matches(['(', ' ', ')']);
        if !matches!(base, "Enum" | "enum.Enum") {
            return;
        }
        let members: Vec<&str> = class.body.iter().flat_map(member_names).collect();
        let indentation = text[..class.start().to_usize()].rsplit(['\n', '\r']).next().unwrap_or_default();
        // The parser ends a line at a carriage return, but tracebacks count only line feeds.
        let decorator = format!("@{base}._define('{}'.split())\r{indentation}", members.join(" "));
        self.edits.prepend(class.start(), &decorator);
        self.edits.replace(bases.range(), "");
    }
}

fn member_names(stmt: &Stmt) -> impl Iterator<Item = &str> {
    let targets = match stmt {
        Stmt::Assign(assignment) => &assignment.targets[..],
        Stmt::AnnAssign(assignment) if assignment.value.is_some() => {
            std::slice::from_ref(&*assignment.target)
        }
        _ => &[],
    };
    let names = targets.iter().filter_map(Expr::as_name_expr).map(|name| name.id.as_str());
    names.filter(|name| !name.starts_with("__"))
}
