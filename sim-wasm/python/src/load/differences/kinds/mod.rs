//! Infers what kind of value an expression has, as far as the source shows it. A variable or field has a kind if all
//! assignments to it agree. Fields with the same name count as one, whatever their object is.
//!
//! Architecture Invariant: in doubt, a kind is `Unknown`. The inference doesn't follow values into calls.

mod classes;
mod evident;

use crate::syntax::bindings::ScopeBindings;
use evident::kind_of_type;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{
    Expr, ExprCall, ExprTuple, ModModule, Parameters, Stmt, StmtFunctionDef, StmtImportFrom,
};
use ruff_text_size::{Ranged, TextSize};
use std::collections::{BTreeMap, BTreeSet};

/// The modules whose functions are known by their names.
const MODULES: [&str; 6] = ["collections", "heapq", "itertools", "json", "random", "re"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueKind {
    Number,
    Set,
    List,
    /// A list or tuple that has the order of a set.
    ListOfSet,
    /// Another built-in container, or text.
    Container,
    Function,
    Unknown,
}

/// Names a place that holds values: `x` is a global, `x@12` a local, `.x` a field, `x[]` an item and `x()` a result.
type Holder = String;

#[derive(Debug, Clone, Default)]
pub struct ProgramKinds {
    assigned: BTreeMap<Holder, ValueKind>,
    /// Whether two keys of a dict can be equal, and still have different fields.
    pub has_lookalike_keys: bool,
}

impl ProgramKinds {
    pub fn of(modules: &[ModModule]) -> Self {
        modules.iter().fold(Self::default(), |program, module| FileKinds::of(module, program).program)
    }
}

pub struct FileKinds {
    program: ProgramKinds,
    found: BTreeMap<(TextSize, TextSize), (ValueKind, Option<Holder>)>,
    /// The local names of each enclosing scope, and the end of their places. A class has none.
    scopes: Vec<(BTreeSet<String>, Option<TextSize>)>,
    /// The place of each enclosing function's result.
    results: Vec<Holder>,
}

impl FileKinds {
    pub fn of(module: &ModModule, program: ProgramKinds) -> Self {
        let mut kinds = Self { program, found: BTreeMap::new(), scopes: Vec::new(), results: Vec::new() };
        kinds.visit_body(&module.body);
        kinds
    }

    pub fn kind(&self, expr: &Expr) -> ValueKind {
        self.found.get(&(expr.start(), expr.end())).map_or(ValueKind::Unknown, |(kind, _)| *kind)
    }

    pub fn place(&self, expr: &Expr) -> Option<&str> {
        self.found.get(&(expr.start(), expr.end()))?.1.as_deref()
    }

    pub const fn has_lookalike_keys(&self) -> bool {
        self.program.has_lookalike_keys
    }

    /// Returns the name of a called function that the program doesn't define. `itertools.count` is `count`.
    pub fn standard_function<'e>(&self, call: &'e ExprCall) -> Option<&'e str> {
        let is_foreign =
            |expr| self.place(expr).is_some_and(|place| !self.program.assigned.contains_key(place));
        match &*call.func {
            Expr::Name(name) if is_foreign(&call.func) => Some(&name.id),
            Expr::Attribute(attribute) => {
                let module = attribute.value.as_name_expr().filter(|_| is_foreign(&attribute.value))?;
                MODULES.contains(&&*module.id).then_some(&attribute.attr)
            }
            _ => None,
        }
    }

    fn place_of_name(&self, name: &str) -> Holder {
        let mut scopes = self.scopes.iter().rev().enumerate();
        // A method doesn't see the names of its class.
        let owner = scopes.find(|(depth, (names, id))| names.contains(name) && (id.is_some() || *depth == 0));
        match owner {
            Some((_, (_, Some(id)))) => format!("{name}@{}", id.to_u32()),
            Some(_) => format!(".{name}"),
            None => name.to_owned(),
        }
    }

    fn infer_place(&self, expr: &Expr) -> Option<Holder> {
        let item = |container: &Expr, key: &Expr| {
            let key = match key {
                Expr::StringLiteral(text) => text.value.to_string(),
                Expr::NumberLiteral(number) => {
                    number.value.as_int().map(ToString::to_string).unwrap_or_default()
                }
                _ => String::new(),
            };
            Some(format!("{}[{key}]", self.place(container)?))
        };
        match expr {
            Expr::Name(name) => Some(self.place_of_name(&name.id)),
            Expr::Attribute(attribute) => Some(format!(".{}", attribute.attr)),
            Expr::Subscript(access) if !access.slice.is_slice_expr() => item(&access.value, &access.slice),
            Expr::Call(call) => match (&*call.func, call.arguments.args.first()) {
                (Expr::Attribute(method), Some(key)) if matches!(&*method.attr, "get" | "setdefault") => {
                    item(&method.value, key)
                }
                // `table.keys()` may be a call on a dict, even if a class has such a method.
                (Expr::Attribute(method), _)
                    if ["dict", "list", "set", "str", "deque"]
                        .iter()
                        .any(|owner| monty::cpython::find(owner, &method.attr).is_some()) =>
                {
                    None
                }
                _ => Some(format!("{}()", self.place(&call.func)?)),
            },
            _ => None,
        }
    }

    /// Infers an expression whose parts are known already.
    fn record(&mut self, expr: &Expr) {
        let place = self.infer_place(expr);
        let assigned = || self.program.assigned.get(place.as_ref()?).copied();
        let kind = self.evident_kind(expr).or_else(assigned).unwrap_or(ValueKind::Unknown);
        self.found.insert((expr.start(), expr.end()), (kind, place));
    }

    fn assign(&mut self, place: Holder, kind: ValueKind) {
        let known = self.program.assigned.entry(place).or_insert(kind);
        if *known != kind {
            *known = ValueKind::Unknown;
        }
    }

    fn assign_to(&mut self, target: &Expr, suffix: &str, kind: ValueKind) {
        if let Some(place) = self.place(target) {
            self.assign(format!("{place}{suffix}"), kind);
        }
    }

    fn visit_assignment(&mut self, target: &Expr, value: Option<&Expr>, annotation: Option<&Expr>) {
        if target.is_tuple_expr() || target.is_list_expr() {
            return self.visit_expr(target);
        }
        walk_expr(self, target);
        self.record(target);
        // `None` only marks a place that has no value yet.
        if value.is_some_and(Expr::is_none_literal_expr) && annotation.is_none() {
            return;
        }
        let assigned = value.map(|value| self.kind(value)).filter(|kind| *kind != ValueKind::Unknown);
        let declared = annotation.map_or(ValueKind::Unknown, kind_of_type);
        self.assign_to(target, "", assigned.unwrap_or(declared));
        if value.is_some_and(|value| self.is_dict_of_sets(value)) {
            self.assign_to(target, "[]", ValueKind::Set);
        }
    }

    fn visit_import(&mut self, import: &StmtImportFrom) {
        let module = import.module.as_deref().unwrap_or_default();
        for name in import.names.iter().map(crate::load::polyfill::local_name) {
            let is_known = module == "sim" && matches!(name, "clock" | "now" | "reply" | "rpc" | "send");
            if !is_known && !MODULES.contains(&module) {
                self.assign(self.place_of_name(name), ValueKind::Unknown);
            }
        }
    }

    fn visit_effects(&mut self, call: &ExprCall) {
        let method = call.func.as_attribute_expr().map(|method| (&*method.attr, &*method.value));
        match (self.standard_function(call), method, &*call.arguments.args) {
            (Some("shuffle" | "heapify"), _, [items]) | (_, Some(("sort", items)), []) => {
                self.assign_to(items, "", ValueKind::List);
            }
            (_, Some(("setdefault", items)), [key, value]) if !key.is_literal_expr() => {
                self.assign_to(items, "[]", self.kind(value));
            }
            _ => {}
        }
    }

    fn enter_function(&mut self, id: TextSize, mut names: BTreeSet<String>, parameters: Option<&Parameters>) {
        names.extend(parameters.into_iter().flatten().map(|parameter| parameter.name().to_string()));
        self.scopes.push((names, Some(id)));
        for parameter in parameters.into_iter().flatten() {
            let annotation = parameter.annotation().filter(|_| !parameter.is_variadic());
            let kind = annotation.map_or(ValueKind::Unknown, kind_of_type);
            self.assign(self.place_of_name(parameter.name()), kind);
        }
    }

    fn visit_function(&mut self, function: &StmtFunctionDef) {
        let place = self.place_of_name(&function.name);
        // Calling a coroutine function doesn't give its result.
        self.results.push(format!("{place}(){}", if function.is_async { "!" } else { "" }));
        // A decorator may turn a method into a property.
        let kind = if place.starts_with('.') { ValueKind::Unknown } else { ValueKind::Function };
        self.assign(place, kind);
        let bindings = ScopeBindings::of(&function.body);
        let locals = &bindings.bound - &bindings.globals;
        self.enter_function(function.start(), locals, Some(&function.parameters));
        self.visit_body(&function.body);
        self.scopes.pop();
        self.results.pop();
    }
}

impl Visitor<'_> for FileKinds {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => self.visit_function(function),
            Stmt::ClassDef(class) => {
                self.program.add_class(class);
                self.assign(self.place_of_name(&class.name), ValueKind::Unknown);
                self.scopes.push((ScopeBindings::of(&class.body).bound, None));
                self.visit_body(&class.body);
                self.scopes.pop();
            }
            Stmt::Assign(assignment) => {
                self.visit_expr(&assignment.value);
                assignments(stmt)
                    .into_iter()
                    .for_each(|pair| self.visit_assignment(pair.target, Some(pair.value), None));
            }
            Stmt::AnnAssign(field) => {
                field.value.iter().for_each(|value| self.visit_expr(value));
                self.visit_assignment(&field.target, field.value.as_deref(), Some(&field.annotation));
            }
            Stmt::AugAssign(assignment) => {
                self.visit_expr(&assignment.value);
                walk_expr(self, &assignment.target);
                self.record(&assignment.target);
            }
            Stmt::ImportFrom(import) => self.visit_import(import),
            _ => walk_stmt(self, stmt),
        }
        if let (Stmt::Return(exit), Some(place)) = (stmt, self.results.last()) {
            let kind = exit.value.as_ref().map_or(ValueKind::Unknown, |value| self.kind(value));
            self.assign(place.clone(), kind);
        }
    }

    fn visit_expr(&mut self, expr: &Expr) {
        let depth = self.scopes.len();
        if let Expr::Lambda(lambda) = expr {
            self.enter_function(lambda.start(), BTreeSet::new(), lambda.parameters.as_deref());
        } else if let clauses @ [_, ..] = crate::load::polyfill::for_clauses(expr) {
            let mut bindings = ScopeBindings::default();
            clauses.iter().for_each(|clause| bindings.visit_expr(&clause.target));
            self.enter_function(expr.start(), bindings.bound, None);
        }
        walk_expr(self, expr);
        self.scopes.truncate(depth);
        self.record(expr);
        match expr {
            Expr::Call(call) => self.visit_effects(call),
            _ if is_assigned(expr) => self.assign_to(expr, "", ValueKind::Unknown),
            _ => {}
        }
    }
}

pub struct TargetValue<'a> {
    pub target: &'a Expr,
    pub value: &'a Expr,
}

/// Returns each target of an assignment with its value. `a, b = 1, 2` has two.
pub fn assignments(stmt: &Stmt) -> Vec<TargetValue<'_>> {
    let is_plain = |tuple: &ExprTuple| !tuple.iter().any(Expr::is_starred_expr);
    match stmt {
        Stmt::Assign(assignment) => match (&*assignment.targets, &*assignment.value) {
            ([Expr::Tuple(targets)], Expr::Tuple(values))
                if targets.len() == values.len() && is_plain(targets) && is_plain(values) =>
            {
                targets.iter().zip(values).map(|(target, value)| TargetValue { target, value }).collect()
            }
            (targets, value) => targets.iter().map(|target| TargetValue { target, value }).collect(),
        },
        Stmt::AnnAssign(field) => {
            field.value.iter().map(|value| TargetValue { target: &field.target, value }).collect()
        }
        _ => Vec::new(),
    }
}

const fn is_assigned(expr: &Expr) -> bool {
    match expr {
        Expr::Name(name) => name.ctx.is_store(),
        Expr::Attribute(attribute) => attribute.ctx.is_store(),
        Expr::Subscript(item) => item.ctx.is_store(),
        _ => false,
    }
}
