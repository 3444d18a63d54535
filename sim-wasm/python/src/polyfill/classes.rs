//! Gives classes their bases, which the interpreter rejects. The bases become the arguments of a decorator:
//!
//! ```text
//! class Leader(Node): ...
//! @classes.define("Leader@120", "step")(Node)␍class Leader: ...
//! ```
//!
//! The parser ends a line at a carriage return, but tracebacks count only line feeds. So no line moves.

use super::Polyfiller;
use super::library::PREFIX;
use super::object_features::{ObjectFeature, last_name};
use crate::bindings::ScopeBindings;
use crate::scan::{line_breaks, words_of};
use ruff_python_ast::visitor::Visitor;
use ruff_python_ast::{Expr, ExprAttribute, ExprSubscript, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange};

/// The built-in classes whose special methods a subclass may call by name, as in `dict.__init__(self)`.
const BASE_CLASSES: [&str; 9] =
    ["object", "dict", "list", "set", "frozenset", "tuple", "str", "int", "float"];

/// The class and the method around an expression.
#[derive(Debug, Clone, Copy)]
pub struct EnclosingClass<'a> {
    pub class: &'a StmtClassDef,
    /// The method's first parameter, or `None` directly in the class.
    pub receiver: Option<&'a str>,
}

/// Identifies a class for `super()`, because its name may be rebound.
fn place(class: &StmtClassDef) -> String {
    format!("'{}@{}'", class.name, class.start().to_u32())
}

/// Returns the names that a statement gives a value, in their order in the text.
pub fn assigned_members(stmt: &Stmt, text: &str) -> Vec<String> {
    match stmt {
        Stmt::AnnAssign(field) if field.value.is_none() => return Vec::new(),
        Stmt::FunctionDef(method) => return vec![method.name.to_string()],
        Stmt::Assign(assignment) if let [Expr::Name(name)] = &*assignment.targets => {
            return vec![name.id.to_string()];
        }
        _ => {}
    }
    let mut names: Vec<String> = ScopeBindings::of(std::slice::from_ref(stmt)).bound.into_iter().collect();
    names.sort_by_key(|name| words_of(&text[stmt.range()]).position(|word| word == name));
    names
}

/// By convention, only the name of a class starts with a capital and has a small letter.
fn may_name_class(expr: &Expr) -> bool {
    let name =
        last_name(expr).filter(|_| !expr.is_subscript_expr()).unwrap_or_default().trim_start_matches('_');
    name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase)
}

impl<'a> Polyfiller<'a> {
    pub(super) fn has(&self, feature: ObjectFeature) -> bool {
        self.facts.features.objects.has(feature)
    }

    pub(super) fn is_in_class_body(&self) -> bool {
        self.enclosing.is_some_and(|enclosing| enclosing.receiver.is_none())
    }

    /// `extra` is the indentation that the class gains.
    pub(super) fn visit_class(&mut self, class: &'a StmtClassDef, extra: &str) {
        for (index, decorator) in class.decorator_list.iter().enumerate() {
            self.edits.prepend(decorator.start(), if index == 0 { "" } else { extra });
            self.visit_decorator(decorator);
        }
        self.move_bases_to_decorator(class, extra);
        let outer = self.enclosing.replace(EnclosingClass { class, receiver: None });
        for stmt in &class.body {
            self.visit_member(stmt, class);
        }
        self.enclosing = outer;
    }

    fn move_bases_to_decorator(&mut self, class: &'a StmtClassDef, extra: &str) {
        let text = self.source.text;
        let keyword = class.decorator_list.last().map_or(class.start(), |last| self.edits.token_after(last));
        let name_end = class.type_params.as_ref().map_or(class.name.end(), |parameters| parameters.end());
        let header =
            TextRange::new(keyword, class.arguments.as_ref().map_or(name_end, |bases| bases.start()));
        let members = class.body.iter().flat_map(|stmt| assigned_members(stmt, text));
        let members: Vec<String> = members.map(|name| super::private_names::mangled(&name, class)).collect();
        let options = self.stand_in_builders()
            + if self.has(ObjectFeature::Namespaces) { ",records_fields=True" } else { "" };
        let lines = line_breaks(&text[header]);
        let indent = if class.decorator_list.is_empty() { "" } else { extra };
        let decorator = format!(
            "{indent}@{PREFIX}classes.define({},'{}'{options}{lines})",
            place(class),
            members.join(" ")
        );
        let statement = format!("\r{}{extra}class {}", self.edits.indentation(keyword), class.name);
        let Some(bases) = &class.arguments else {
            return self.edits.replace(header, &format!("{decorator}(){statement}"));
        };
        self.edits.replace(header, &decorator);
        self.edits.append(bases.end(), &statement);
        bases.args.iter().for_each(|base| self.visit_base(base));
        bases.keywords.iter().for_each(|keyword| self.visit_keyword(keyword));
    }

    /// Drops the arguments of a generic base, which may be type parameters that don't exist at run time.
    fn visit_base(&mut self, base: &'a Expr) {
        match base {
            Expr::Subscript(generic)
                if !generic.slice.is_literal_expr() || may_name_class(&generic.value) =>
            {
                let arguments = TextRange::new(generic.value.end(), generic.end());
                self.edits.replace(arguments, &line_breaks(&self.source.text[arguments]));
                self.visit_expr(&generic.value);
            }
            _ => self.visit_expr(base),
        }
    }

    /// Returns the further arguments of `classes.stand_in`.
    fn stand_in_builders(&self) -> String {
        let files = [(ObjectFeature::Exceptions, "exceptions"), (ObjectFeature::Containers, "containers")];
        let used = files.iter().filter(|(feature, _)| self.has(*feature));
        used.map(|(_, file)| format!(",{PREFIX}{file}.build")).collect()
    }

    /// Rewrites `super().name` and `dict.__init__`, and returns whether the attribute was one of them.
    pub(super) fn redirect_base_member(&mut self, attribute: &ExprAttribute) -> bool {
        let (text, name) = (self.source.text, attribute.attr.as_str());
        if let Some(base) = self.builtin_name(&attribute.value) {
            let is_base = BASE_CLASSES.contains(&base) || super::exceptions::is_builtin_exception(base);
            let is_member = is_base && name.starts_with("__") && name != "__name__";
            if is_member {
                let stand_in = format!("{PREFIX}classes.stand_in({base}{})", self.stand_in_builders());
                self.edits.replace(attribute.value.range(), &stand_in);
            }
            return is_member;
        }
        let call =
            attribute.value.as_call_expr().filter(|call| self.builtin_name(&call.func) == Some("super"));
        let arguments = match (call.map(|call| &*call.arguments.args), self.enclosing) {
            (Some([class, owner]), _) => format!("{},{}", &text[class.range()], &text[owner.range()]),
            (Some([]), Some(EnclosingClass { class, receiver: Some(receiver) })) => {
                format!("{},{receiver}", place(class))
            }
            _ => return false,
        };
        let lines = line_breaks(&text[attribute.range]);
        self.edits.replace(attribute.range, &format!("{PREFIX}classes.super_({arguments},'{name}'{lines})"));
        true
    }

    /// `Stack[int]` is the class itself.
    pub(super) fn redirect_generic(&mut self, subscript: &ExprSubscript) {
        if subscript.ctx.is_load() && may_name_class(&subscript.value) {
            self.edits.wrap(&*subscript.value, "classes.generic");
        }
    }

    /// Lets `__new__` decide what the call of a class returns.
    pub(super) fn redirect_construction(&mut self, function: &Expr) {
        let may_be_class =
            may_name_class(function) || (function.is_name_expr() && self.builtin_name(function).is_none());
        if self.has(ObjectFeature::Construction) && may_be_class {
            self.edits.wrap(function, "classes.constructor");
        }
    }

    /// Returns the library file for a built-in that must know about inheritance or properties.
    pub(super) fn file_for_object_builtin(&self, name: &str) -> Option<&'static str> {
        let file = match name {
            "staticmethod" | "classmethod" => "classes",
            "isinstance" | "issubclass" => "instances",
            "property" | "getattr" | "hasattr" | "setattr" | "delattr" => "attributes",
            "vars" => "namespaces",
            _ => return None,
        };
        self.has(ObjectFeature::Classes).then_some(file)
    }
}
