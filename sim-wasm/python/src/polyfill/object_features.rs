//! Finds the parts of Python's object model that a program uses. A program with only flat classes and built-in
//! exceptions uses none, and runs on the interpreter's own objects.

use super::exceptions::{is_builtin_exception, needs_own_arguments};
use crate::scan::methods_of;
use ruff_python_ast::{
    Arguments, CmpOp, ExceptHandler, Expr, ExprAttribute, ExprCall, InterpolatedStringElement, Stmt,
    StmtClassDef, StmtFunctionDef,
};
use std::collections::BTreeSet;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ObjectFeature {
    /// Every class is registered with the library. All other features imply this one.
    Classes,
    /// A class has a base that the program or `stdlib/` defines, so an assignment to a class must reach its subclasses.
    Inheritance,
    Exceptions,
    /// The program may read the key of a `KeyError`.
    MissingKeys,
    /// A class inherits from a built-in container, or is a mapping.
    Containers,
    /// A class defines `__new__`.
    Construction,
    /// The program reads `vars(x)` or `x.__dict__`, or deletes a field.
    Namespaces,
    /// A class defines `__get__`, so any class variable may be a descriptor.
    Descriptors,
    /// A class defines `__getattr__` or `__setattr__`, so any attribute may run code.
    AttributeHooks,
}

#[derive(Debug, Clone, Default)]
pub struct ObjectFeatures {
    found: BTreeSet<ObjectFeature>,
    /// Attributes that are properties, or that the program deletes.
    managed: BTreeSet<String>,
    /// Members of classes that aren't plain methods or constants.
    possible_descriptors: BTreeSet<String>,
    /// The fields that classes declare with a type.
    fields: BTreeSet<String>,
    /// The plain methods of all classes, also those of `stdlib/`.
    methods: BTreeSet<String>,
    class_names: BTreeSet<String>,
    bases: BTreeSet<String>,
    exception_variables: BTreeSet<String>,
    ordered_dicts: BTreeSet<String>,
    /// Variables and fields whose values the program prints or compares.
    shown: BTreeSet<String>,
    pub(super) has_ordered_dataclasses: bool,
}

/// Returns `b` for `b`, `a.b` and `a.b[c]`.
pub fn last_name(expr: &Expr) -> Option<&str> {
    match expr {
        Expr::Name(name) => Some(&name.id),
        Expr::Attribute(attribute) => Some(&attribute.attr),
        Expr::Subscript(subscript) => last_name(&subscript.value),
        _ => None,
    }
}

/// The interpreter allows only plain methods and single assignments in a class.
pub fn is_supported_in_class(stmt: &Stmt) -> bool {
    match stmt {
        Stmt::FunctionDef(method) => method.decorator_list.is_empty(),
        Stmt::Assign(assignment) => matches!(&*assignment.targets, [Expr::Name(_)]),
        Stmt::Expr(statement) => statement.value.is_literal_expr(),
        _ => stmt.is_ann_assign_stmt() || stmt.is_pass_stmt(),
    }
}

impl ObjectFeatures {
    pub fn has(&self, feature: ObjectFeature) -> bool {
        self.found.contains(&feature)
    }

    /// Returns whether reading or writing this attribute may run code.
    pub fn manages(&self, attribute: &str) -> bool {
        self.has(ObjectFeature::AttributeHooks) || self.is_computed(attribute)
    }

    /// Returns whether the value of this attribute may come from code. `__getattr__` supplies only missing ones.
    pub fn is_computed(&self, attribute: &str) -> bool {
        (self.has(ObjectFeature::AttributeHooks) && !self.fields.contains(attribute))
            || self.managed.contains(attribute)
            || (self.has(ObjectFeature::Descriptors) && self.possible_descriptors.contains(attribute))
            || (self.has(ObjectFeature::Exceptions) && attribute == "__name__")
    }

    pub fn has_method(&self, name: &str) -> bool {
        self.methods.contains(name)
    }

    pub fn is_base(&self, class: &str) -> bool {
        self.bases.contains(class)
    }

    /// Returns whether the program can tell an `OrderedDict` from a dict.
    pub fn shows_ordered_dicts(&self) -> bool {
        self.is_base("OrderedDict") || !self.ordered_dicts.is_disjoint(&self.shown)
    }

    fn add(&mut self, feature: ObjectFeature) {
        self.found.extend([feature, ObjectFeature::Classes]);
    }

    /// Draws the conclusions that need all files.
    pub fn finish(&mut self) {
        let is_unknown = |base: &String| {
            !(self.class_names.contains(base) || is_builtin_exception(base) || base == "object")
        };
        if self.bases.iter().any(is_unknown) {
            self.add(ObjectFeature::Containers);
        }
        if !self.bases.is_disjoint(&self.class_names) {
            self.add(ObjectFeature::Inheritance);
        }
        if self.has(ObjectFeature::MissingKeys) || self.bases.iter().any(|base| is_builtin_exception(base)) {
            self.add(ObjectFeature::Exceptions);
        }
    }

    pub fn search_statement(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::ClassDef(class) => self.search_class(class),
            Stmt::Try(block) => block.handlers.iter().for_each(|handler| self.search_handler(handler)),
            Stmt::Assign(assignment) => self.search_assignment(&assignment.targets[0], &assignment.value),
            Stmt::AnnAssign(assignment) => {
                assignment.value.iter().for_each(|value| self.search_assignment(&assignment.target, value));
            }
            _ => {}
        }
    }

    fn search_assignment(&mut self, target: &Expr, value: &Expr) {
        let (Some(target), Some(function)) = (last_name(target), called_name(value)) else { return };
        match function {
            "OrderedDict" => self.ordered_dicts.insert(target.to_owned()),
            "property" => self.managed.insert(target.to_owned()),
            _ => is_builtin_exception(function) && self.exception_variables.insert(target.to_owned()),
        };
    }

    fn search_handler(&mut self, ExceptHandler::ExceptHandler(handler): &ExceptHandler) {
        let (Some(name), Some(kind)) = (&handler.name, &handler.type_) else { return };
        self.exception_variables.insert(name.to_string());
        let kinds = kind.as_tuple_expr().map_or_else(|| std::slice::from_ref(&**kind), |tuple| &tuple.elts);
        if kinds.iter().any(|kind| matches!(last_name(kind), Some("KeyError" | "LookupError"))) {
            self.add(ObjectFeature::MissingKeys);
        }
    }

    fn search_class(&mut self, class: &StmtClassDef) {
        self.class_names.insert(class.name.to_string());
        let has_bases = class.arguments.as_ref().is_some_and(|bases| !bases.is_empty());
        if has_bases || class.type_params.is_some() || !class.body.iter().all(is_supported_in_class) {
            self.add(ObjectFeature::Classes);
        }
        for base in class.bases().iter().map(|base| last_name(base).unwrap_or_default()) {
            self.bases.insert(base.to_owned());
            if base == "NamedTuple" && class.body.iter().any(Stmt::is_function_def_stmt) {
                self.add(ObjectFeature::Containers);
            }
        }
        let methods: Vec<_> = methods_of(class).map(|method| method.name.as_str()).collect();
        if methods.contains(&"keys") && methods.contains(&"__getitem__") {
            self.add(ObjectFeature::Containers);
        }
        for stmt in &class.body {
            match stmt {
                Stmt::FunctionDef(method) => self.search_method(method),
                Stmt::Assign(assignment) => {
                    self.search_member(&assignment.targets[0], Some(&assignment.value))
                }
                Stmt::AnnAssign(field) => {
                    self.fields.extend(last_name(&field.target).map(str::to_owned));
                    self.search_member(&field.target, field.value.as_deref());
                }
                _ => {}
            }
        }
    }

    fn search_member(&mut self, target: &Expr, value: Option<&Expr>) {
        if value.is_some_and(Expr::is_call_expr) {
            self.possible_descriptors.extend(last_name(target).map(str::to_owned));
        }
    }

    fn search_method(&mut self, method: &StmtFunctionDef) {
        match method.name.as_str() {
            "__new__" => self.add(ObjectFeature::Construction),
            "__exit__" | "__aexit__" if let Some(kind) = method.parameters.iter().nth(1) => {
                self.exception_variables.insert(kind.name().to_string());
            }
            "__get__" => self.add(ObjectFeature::Descriptors),
            "__getattr__" | "__setattr__" | "__delattr__" => self.add(ObjectFeature::AttributeHooks),
            // The interpreter's own dataclass can't call the host from `__post_init__`.
            "__post_init__" | "__set_name__" => self.add(ObjectFeature::Classes),
            _ => {}
        }
        self.methods.extend(method.decorator_list.is_empty().then(|| method.name.to_string()));
        for decorator in &method.decorator_list {
            match last_name(&decorator.expression) {
                Some("property") => self.managed.insert(method.name.to_string()),
                Some("staticmethod" | "classmethod") => false,
                _ => self.possible_descriptors.insert(method.name.to_string()),
            };
        }
    }

    pub fn search_expression(&mut self, expr: &Expr) {
        match expr {
            Expr::Name(name) if name.ctx.is_load() => match name.id.as_str() {
                "property" | "staticmethod" | "classmethod" | "issubclass" | "super" => {
                    self.add(ObjectFeature::Classes)
                }
                "delattr" => {
                    self.add(ObjectFeature::AttributeHooks);
                    self.add(ObjectFeature::Namespaces);
                }
                _ => {}
            },
            Expr::Attribute(attribute) => self.search_attribute(attribute),
            Expr::StringLiteral(text) if text.value == *"__dict__" => self.add(ObjectFeature::Namespaces),
            Expr::Call(call) => self.search_call(call),
            Expr::Compare(comparison) => self.search_comparison(&comparison.ops, &comparison.operands),
            _ => {}
        }
    }

    fn search_attribute(&mut self, attribute: &ExprAttribute) {
        let is_on_exception =
            last_name(&attribute.value).is_some_and(|name| self.exception_variables.contains(name));
        match attribute.attr.as_str() {
            name if attribute.ctx.is_del() => {
                self.managed.insert(name.to_owned());
                self.add(ObjectFeature::Namespaces);
            }
            "__dict__" => self.add(ObjectFeature::Namespaces),
            "args" if is_on_exception => self.add(ObjectFeature::MissingKeys),
            "__cause__" | "__context__" | "__traceback__" | "errno" | "add_note" => {
                self.add(ObjectFeature::Exceptions)
            }
            "__name__" if is_on_exception => self.add(ObjectFeature::Exceptions),
            "__name__" if attribute.value.as_name_expr().is_some_and(|name| name.id.contains("exc")) => {
                self.add(ObjectFeature::Exceptions);
            }
            "__mro__" | "__new__" | "__bases__" | "__qualname__" | "__subclasses__" => {
                self.add(ObjectFeature::Classes)
            }
            _ if is_on_exception && attribute.ctx.is_store() => self.add(ObjectFeature::Exceptions),
            _ => {}
        }
    }

    pub fn search_formatted(&mut self, element: &InterpolatedStringElement) {
        element.as_interpolation().into_iter().for_each(|field| self.show(&field.expression));
    }

    fn show(&mut self, expr: &Expr) {
        let name =
            if expr.is_subscript_expr() { None } else { last_name(expr).or_else(|| called_name(expr)) };
        self.shown.extend(name.map(str::to_owned));
        self.ordered_dicts.extend(name.filter(|name| *name == "OrderedDict").map(str::to_owned));
    }

    fn search_comparison(&mut self, operators: &[CmpOp], operands: &[Expr]) {
        let [left, right] = operands else { return };
        if matches!(operators, [CmpOp::Eq | CmpOp::NotEq]) && !right.is_dict_expr() {
            self.show(left);
        }
        // The interpreter's `type(error)` differs from the class that it has for the name.
        let is_exception = |expr: &Expr| last_name(expr).is_some_and(is_builtin_exception);
        if called_name(left) == Some("type") && ruff_python_ast::helpers::any_over_expr(right, is_exception) {
            self.add(ObjectFeature::Exceptions);
        }
    }

    fn search_call(&mut self, call: &ExprCall) {
        let arguments = &call.arguments;
        match last_name(&call.func).unwrap_or_default() {
            "print" | "str" | "repr" | "log" => {
                arguments.args.iter().for_each(|argument| self.show(argument))
            }
            "vars" => self.add(ObjectFeature::Namespaces),
            "isinstance" if arguments.args.last().and_then(last_name) == Some("type") => {
                self.add(ObjectFeature::Classes)
            }
            "dataclass" | "field" if !are_supported_options(arguments) => {
                self.has_ordered_dataclasses |= arguments.find_keyword("order").is_some();
                self.add(ObjectFeature::Classes);
            }
            name if is_builtin_exception(name) && needs_own_arguments(arguments) => {
                self.add(ObjectFeature::Exceptions)
            }
            _ => {}
        }
    }

    /// The interpreter's `dataclasses` lacks these names.
    pub fn search_module_member(&mut self, module: &str, name: &str) {
        if module == "dataclasses" && matches!(name, "fields" | "Field" | "KW_ONLY" | "InitVar") {
            self.add(ObjectFeature::Classes);
        }
    }
}

fn called_name(expr: &Expr) -> Option<&str> {
    last_name(&expr.as_call_expr()?.func)
}

/// The interpreter's own dataclass also can't call the host from a `default_factory`.
fn are_supported_options(arguments: &Arguments) -> bool {
    arguments.keywords.iter().all(|keyword| match keyword.arg.as_deref() {
        Some("default_factory") => {
            matches!(last_name(&keyword.value), Some("list" | "dict" | "set" | "deque"))
        }
        option => matches!(option, Some("frozen" | "eq" | "default")),
    })
}
