//! Finds the statements about classes and exceptions whose result still differs from CPython's.

use super::{Difference, FoundDifference, SyntaxIndex};
use crate::syntax::scan::{has_word, last_name, methods_of};
use ruff_python_ast::{ExceptHandler, Expr, Stmt, StmtAssign, StmtClassDef, StmtTry};
use ruff_text_size::Ranged;

const INEFFECTIVE: Difference =
    Difference { message: "this assignment doesn't change the class here", advice: "Create a new object." };

const CONNECTION_ERRORS: Difference = Difference {
    message: "all connection errors are one class here, so this catches them all",
    advice: "Put `connect` into a `try` of its own, to tell a refused connection from a broken one.",
};

const RENAME: &str = "Give the method an ordinary name, and call it yourself.";

/// The special methods that never run. The program still loads, because it may never need them.
const IGNORED_METHODS: [(&str, Difference); 3] = [
    ("__del__", Difference { message: "this playground's Python never calls `__del__`", advice: RENAME }),
    (
        "__getattribute__",
        Difference { message: "this playground's Python never calls `__getattribute__`", advice: RENAME },
    ),
    (
        "__getstate__ __setstate__ __reduce__ __reduce_ex__",
        Difference {
            message: "this playground's Python never calls this method",
            advice: "To change how `copy` works, define `__copy__` and `__deepcopy__`.",
        },
    ),
];

pub(super) fn differences(file: &SyntaxIndex<'_>) -> Vec<FoundDifference> {
    let mut found = Vec::new();
    for stmt in &file.statements {
        match stmt {
            Stmt::Assign(assignment) => found.extend(changed_class(assignment)),
            Stmt::ClassDef(class) => found.extend(ignored_methods(class)),
            Stmt::Try(block) => found.extend(connection_errors(block)),
            _ => {}
        }
    }
    found
}

fn changed_class(assignment: &StmtAssign) -> Option<FoundDifference> {
    let target = assignment.targets[0].as_attribute_expr()?;
    (target.attr.as_str() == "__class__")
        .then_some(FoundDifference { range: target.range, difference: INEFFECTIVE })
}

fn ignored_methods(class: &StmtClassDef) -> impl Iterator<Item = FoundDifference> {
    methods_of(class).filter_map(|method| {
        let (_, difference) = IGNORED_METHODS.iter().find(|(names, _)| has_word(names, &method.name))?;
        Some(FoundDifference { range: method.name.range, difference: *difference })
    })
}

/// A lone clause for a refused or a reset connection usually means any failure, so only a second clause gets it a note.
fn connection_errors(block: &StmtTry) -> Option<FoundDifference> {
    let is_among = |kind: &Expr, names: &str| last_name(kind).is_some_and(|name| has_word(names, name));
    let mut kinds =
        block.handlers.iter().filter_map(|ExceptHandler::ExceptHandler(clause)| clause.type_.as_deref());
    let first = kinds.find(|kind| {
        is_among(kind, "BrokenPipeError ConnectionAbortedError ConnectionRefusedError ConnectionResetError")
    })?;
    let has_second = kinds.any(|kind| last_name(kind).is_some_and(|name| name.starts_with("Connection")));
    (has_second || is_among(first, "BrokenPipeError ConnectionAbortedError"))
        .then_some(FoundDifference { range: first.range(), difference: CONNECTION_ERRORS })
}
