//! Recognises a refusal: an exception that CPython wouldn't have raised. The interpreter refuses with ordinary exceptions,
//! so only their type, their text and their place tell.

use super::{RaisedError, attributes, missing};
use crate::syntax::scan::words_of;
use monty_types::ExcType;
use ruff_text_size::Ranged;

/// Parts of the texts with which the interpreter, the polyfills and the host refuse something.
const PHRASES: &[(ExcType, &[&str])] = &[
    (
        ExcType::RuntimeError,
        &[
            "threads don't take turns",
            "would wait forever",
            "would block the whole node",
            "can loop over this input",
            "is not supported in this environment",
            "things at once",
            "unfinished tasks",
        ],
    ),
    (
        ExcType::TypeError,
        &[
            "not yet support",
            "an integer outside",
            "'PosixPath' and 'PosixPath'",
            "cannot hold more than",
            "cannot hold that much text",
            "cannot hold values nested deeper",
        ],
    ),
    (ExcType::ValueError, &["an integer outside"]),
    (ExcType::SyntaxError, &["not yet support"]),
    (ExcType::PermissionError, &["Permission denied"]),
];

/// This is quick enough for every exception of a run. [`is_refusal`] decides about those that it accepts.
pub fn may_be_refusal(kind: ExcType, text: &str) -> bool {
    match kind {
        ExcType::NotImplementedError => !text.is_empty(),
        ExcType::AttributeError
        | ExcType::ImportError
        | ExcType::ModuleNotFoundError
        | ExcType::NameError
        | ExcType::RecursionError => true,
        _ => {
            let row = PHRASES.iter().find(|(listed, _)| *listed == kind);
            row.is_some_and(|(_, phrases)| phrases.iter().any(|phrase| text.contains(phrase)))
        }
    }
}

pub(super) fn is_refusal(error: &RaisedError<'_>) -> bool {
    if error.has_own_class || is_raised_by_program(error) {
        return false;
    }
    match (error.kind, error.quoted(0), error.quoted(1)) {
        // CPython may lack any other package too.
        (ExcType::ModuleNotFoundError, module, _) => module.is_some_and(missing::is_standard),
        (ExcType::NameError, name, _) => name.and_then(missing::builtin_advice).is_some(),
        (ExcType::AttributeError, Some("module"), _) if error.text.contains("for setting") => true,
        (ExcType::AttributeError, Some(owner), Some(name))
        | (ExcType::ImportError, Some(name), Some(owner)) => {
            is_asked_for(error, name) && attributes::is_missing(error, owner, name)
        }
        (ExcType::AttributeError | ExcType::ImportError, ..) => false,
        (kind, ..) => may_be_refusal(kind, &error.text),
    }
}

fn is_raised_by_program(error: &RaisedError<'_>) -> bool {
    error.span().is_some_and(|span| {
        let mut raises = span.file.statements.iter().filter(|stmt| stmt.is_raise_stmt());
        error.kind != ExcType::RecursionError
            && raises.any(|stmt| stmt.range().intersect(span.range).is_some())
    })
}

/// The polyfills also look for names that needn't exist, for example in `hasattr` and `import *`.
fn is_asked_for(error: &RaisedError<'_>, name: &str) -> bool {
    let Some(span) = error.span() else { return false };
    match span.statements().next().filter(|stmt| stmt.is_import_from_stmt()) {
        Some(import) => words_of(span.file.span(import.range()).text()).any(|word| word == name),
        None => span.with_continuation().text().contains(&format!(".{name}")),
    }
}
