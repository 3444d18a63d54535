//! Tries the names in `tests/data/golden/errors/cpython_names.txt`. None of them may be taken for a mistake.

use crate::errors::{diagnostics, task};

const NAMES: &str = include_str!("../../../../tests/data/golden/errors/cpython_names.txt");

/// An owner is a module, or `=` and an expression for a value.
fn program(owner: &str, name: &str) -> String {
    match owner {
        "modules" => format!("import {name}"),
        "builtins" => name.to_owned(),
        _ if owner.starts_with('=') => {
            format!("import io, logging, queue, threading\n({}).{name}", &owner[1..])
        }
        _ => format!("import {owner}\n{owner}.{name}"),
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn every_name_of_cpython_works_or_is_called_missing() {
    let rows = NAMES.lines().filter(|row| !row.starts_with('#')).filter_map(|row| row.split_once(": "));
    let mut mistaken = Vec::new();
    for (owner, name) in rows.flat_map(|(owner, names)| names.split(' ').map(move |name| (owner, name))) {
        let first = diagnostics(&task(&[], ""), &program(owner, name)).into_iter().next();
        let advice = first.map(|first| first.advice.unwrap_or(first.message));
        if let Some(advice) = advice.filter(|advice| !advice.contains("is missing")) {
            mistaken.push(format!("{owner} {name}: {advice}"));
        }
    }
    assert!(mistaken.is_empty(), "{}", mistaken.join("\n"));
}
