//! Sends those reads and assignments of attributes through `library/attributes.py` that may run code. The names of the
//! program's properties decide which these are, so other attributes keep their speed.

use super::Polyfiller;
use super::files::PolyfillFile;
use super::library::PREFIX;
use super::object_features::{ObjectFeature, last_name};
use ruff_python_ast::visitor::Visitor;
use ruff_python_ast::{Expr, ExprAttribute, Stmt};
use ruff_text_size::{Ranged, TextRange};

fn attribute_targets<'e>(target: &'e Expr, found: &mut Vec<&'e ExprAttribute>) {
    match target {
        Expr::Attribute(attribute) => found.push(attribute),
        Expr::Tuple(tuple) => tuple.iter().for_each(|item| attribute_targets(item, found)),
        Expr::List(list) => list.iter().for_each(|item| attribute_targets(item, found)),
        Expr::Starred(rest) => attribute_targets(&rest.value, found),
        _ => {}
    }
}

impl<'a> Polyfiller<'a> {
    pub(super) fn is_module(&self, receiver: &Expr) -> bool {
        receiver.as_name_expr().is_some_and(|name| {
            name.id.starts_with("_sim_") || self.module_aliases.contains_key(name.id.as_str())
        })
    }

    /// Tasks and futures have only plain fields, and every `await` uses them.
    fn is_plain(&self, receiver: &Expr) -> bool {
        self.is_module(receiver) || self.facts.file.is_some_and(PolyfillFile::defines_tasks)
    }

    /// Rewrites the attribute, and returns whether that also covers its receiver.
    pub(super) fn redirect_object_attribute(&mut self, attribute: &'a ExprAttribute) -> bool {
        let (receiver, name) = (&*attribute.value, attribute.attr.as_str());
        if !self.has(ObjectFeature::Classes) || self.is_module(receiver) {
            return false;
        }
        if attribute.ctx.is_load()
            && (self.redirect_base_member(attribute) || self.redirect_namespace(attribute))
        {
            return true;
        }
        if name == "__new__" && attribute.ctx.is_load() {
            self.edits.wrap(receiver, "classes.with_new");
        }
        self.mangle(name, attribute.attr.range);
        false
    }

    /// This edit must be the innermost one around the receiver, except for that of a plain method.
    pub(super) fn redirect_reading(&mut self, attribute: &ExprAttribute) {
        let (receiver, name) = (&*attribute.value, attribute.attr.as_str());
        if self.facts.features.objects.manages(name)
            && !matches!(name, "__class__" | "__new__")
            && !self.is_plain(receiver)
        {
            self.edits.wrap_with(receiver, "attributes.reading", &format!("'{}'", self.mangled(name)));
        }
    }

    /// `x.__dict__` becomes `vars(x)`, or a live view where the program changes it.
    fn redirect_namespace(&mut self, attribute: &'a ExprAttribute) -> bool {
        if attribute.attr.as_str() != "__dict__" {
            return false;
        }
        let rest = &self.source.text[attribute.end().to_usize()..];
        let is_changed = ["[", ".update(", ".setdefault("].iter().any(|next| rest.starts_with(next));
        let dot = self.edits.token_after(&*attribute.value);
        self.edits.replace(TextRange::new(dot, attribute.end()), "");
        self.edits
            .wrap(&*attribute.value, if is_changed { "namespaces.Namespace" } else { "namespaces.vars_" });
        self.visit_expr(&attribute.value);
        true
    }

    /// `x.name = 1` becomes `(t:=writing(x,'name')).name = 1;commit(t)`.
    pub(super) fn redirect_writing(&mut self, stmt: &Stmt) {
        let mut targets = Vec::new();
        match stmt {
            Stmt::Assign(assignment) => {
                assignment.targets.iter().for_each(|target| attribute_targets(target, &mut targets))
            }
            Stmt::AnnAssign(assignment) if assignment.value.is_some() => {
                attribute_targets(&assignment.target, &mut targets)
            }
            Stmt::AugAssign(assignment) => attribute_targets(&assignment.target, &mut targets),
            _ => return,
        }
        targets.retain(|target| self.may_run_code_when_written(target));
        let function = if stmt.is_aug_assign_stmt() { "updating" } else { "writing" };
        let commits =
            (0..targets.len()).map(|index| format!(";{PREFIX}attributes.commit(_sim_target{index})"));
        self.edits.append(stmt.end(), &commits.collect::<Vec<_>>().concat());
        for (index, target) in targets.iter().enumerate() {
            let call = format!("(_sim_target{index}:={PREFIX}attributes.{function}(");
            self.edits.surround(&*target.value, &call, &format!(",'{}'))", self.mangled(&target.attr)));
        }
    }

    fn may_run_code_when_written(&self, target: &ExprAttribute) -> bool {
        let may_be_class = self.has(ObjectFeature::Inheritance) && last_name(&target.value) != Some("self");
        let is_managed =
            self.facts.features.objects.manages(&target.attr) || self.has(ObjectFeature::Namespaces);
        (may_be_class || is_managed) && !self.is_plain(&target.value)
    }
}
