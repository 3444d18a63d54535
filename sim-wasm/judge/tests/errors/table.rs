//! Runs the mistakes in `tests/data/golden/errors`.

use crate::errors::{diagnostics, marked_code, task};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const FIFTY: &str = include_str!("../../../../tests/data/golden/errors/fifty.toml");

const VARIATIONS: &str = include_str!("../../../../tests/data/golden/errors/variations.toml");

const MISSING: &str = include_str!("../../../../tests/data/golden/errors/missing.toml");

#[derive(PartialEq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct MistakeRow {
    program: String,
    line: u32,
    marked: String,
    message: String,
    advice: Option<String>,
}

fn rows(table: &str) -> BTreeMap<String, MistakeRow> {
    toml::from_str(table).unwrap()
}

/// Runs each program as `saved` changes it, and reports all rows that differ.
fn assert_rows(rows: BTreeMap<String, MistakeRow>, saved: fn(&str) -> String) {
    let mut differences = Vec::new();
    for (name, expected) in rows {
        let source = saved(&expected.program);
        let first = diagnostics(&task(&["read"], ""), &source).into_iter().next();
        let actual = first.map_or_else(MistakeRow::default, |first| MistakeRow {
            program: expected.program.clone(),
            line: first.line().unwrap_or_default(),
            marked: marked_code(&first, &source),
            message: first.message,
            advice: first.advice,
        });
        if actual != expected {
            differences.push(serde_json::to_string(&(name, actual)).unwrap());
        }
    }
    assert!(differences.is_empty(), "these rows now give:\n{}", differences.join("\n"));
}

#[test]
fn the_fifty_most_common_mistakes_are_marked_and_explained() {
    assert_eq!(rows(FIFTY).len(), 50);
    assert_rows(rows(FIFTY), str::to_owned);
}

#[test]
fn their_variations_are_marked_and_explained() {
    assert_rows(rows(VARIATIONS), str::to_owned);
}

#[test]
fn a_missing_feature_is_called_missing() {
    assert_rows(rows(MISSING), str::to_owned);
}

#[test]
fn a_byte_order_mark_windows_line_ends_and_tabs_change_nothing() {
    let mut all = rows(FIFTY);
    all.append(&mut rows(VARIATIONS));
    assert_rows(all, |program| {
        let is_regular = |line: &str| (line.len() - line.trim_start().len()).is_multiple_of(4);
        let indent = if program.lines().all(is_regular) { "\t" } else { "    " };
        format!("\u{FEFF}{}", program.replace('\n', "\r\n").replace("    ", indent))
    });
}

#[test]
fn a_program_that_is_cut_off_anywhere_is_marked_at_one_of_its_lines() {
    for MistakeRow { program, .. } in rows(FIFTY).into_values().chain(rows(VARIATIONS).into_values()) {
        for part in program.char_indices().flat_map(|(at, _)| [&program[..at], &program[at..]]) {
            let Err(error) = python::function_names(part) else { continue };
            assert!(
                error.advice.is_some() && error.line().unwrap() as usize <= part.lines().count(),
                "{part}"
            );
        }
    }
}
