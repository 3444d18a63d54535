//! Finds the statements about classes and exceptions whose result still differs from CPython's.

use super::{Difference, SyntaxIndex, called_name};
use crate::syntax::scan::{has_word, last_name, methods_of};
use ruff_python_ast::{ExceptHandler, Expr, Stmt, StmtAssign, StmtClassDef, StmtTry};
use ruff_text_size::{Ranged, TextRange};

const INEFFECTIVE: Difference = ("this assignment doesn't change the class here", "Create a new object.");

const COPIED_FIELDS: Difference =
    ("this dict is a copy of the fields here", "Change a field with `setattr`.");

const CONNECTION_ERRORS: Difference = (
    "all connection errors are one class here, so this catches them all",
    "Put `connect` into a `try` of its own, to tell a refused connection from a broken one.",
);

const RENAME: &str = "Give the method an ordinary name, and call it yourself.";

/// The special methods that never run. The program still loads, because it may never need them.
const IGNORED_METHODS: [(&str, Difference); 3] = [
    ("__del__", ("this playground's Python never calls `__del__`", RENAME)),
    ("__getattribute__", ("this playground's Python never calls `__getattribute__`", RENAME)),
    (
        "__getstate__ __setstate__ __reduce__ __reduce_ex__",
        (
            "this playground's Python never calls this method",
            "To change how `copy` works, define `__copy__` and `__deepcopy__`.",
        ),
    ),
];

type Found = (TextRange, Difference);

pub(super) fn differences(file: &SyntaxIndex<'_>) -> Vec<Found> {
    let mut found = Vec::new();
    for stmt in &file.statements {
        match stmt {
            Stmt::Assign(assignment) => found.extend(changed_fields(assignment, file.source.text)),
            Stmt::ClassDef(class) => found.extend(ignored_methods(class)),
            Stmt::Try(block) => found.extend(connection_errors(block)),
            _ => {}
        }
    }
    found
}

fn changed_fields(assignment: &StmtAssign, text: &str) -> Option<Found> {
    let is_attribute = |expr: &Expr, name: &str| {
        expr.as_attribute_expr().is_some_and(|attribute| attribute.attr.as_str() == name)
    };
    let (target, value) = (&assignment.targets[0], &*assignment.value);
    let is_namespace = is_attribute(value, "__dict__")
        || value.as_call_expr().is_some_and(|call| call.func.is_name_expr() && called_name(call) == "vars");
    let is_changed = |name: &str| {
        text.split(name).skip(1).any(|rest| {
            rest.starts_with(".update(")
                || (rest.starts_with('[') && rest.lines().next().is_some_and(|line| line.contains("] = ")))
        })
    };
    if is_attribute(target, "__class__") {
        return Some((target.range(), INEFFECTIVE));
    }
    if is_attribute(target, "__dict__") && !value.is_dict_expr() {
        return Some((value.range(), COPIED_FIELDS));
    }
    (is_namespace && last_name(target).is_some_and(is_changed)).then_some((value.range(), COPIED_FIELDS))
}

fn ignored_methods(class: &StmtClassDef) -> impl Iterator<Item = Found> {
    methods_of(class).filter_map(|method| {
        let (_, difference) = IGNORED_METHODS.iter().find(|(names, _)| has_word(names, &method.name))?;
        Some((method.name.range, *difference))
    })
}

fn connection_errors(block: &StmtTry) -> Option<Found> {
    let mut kinds =
        block.handlers.iter().filter_map(|ExceptHandler::ExceptHandler(clause)| clause.type_.as_deref());
    let first = kinds
        .find(|kind| matches!(last_name(kind), Some("ConnectionRefusedError" | "ConnectionResetError")))?;
    kinds
        .any(|kind| last_name(kind).is_some_and(|name| name.starts_with("Connection")))
        .then_some((first.range(), CONNECTION_ERRORS))
}
