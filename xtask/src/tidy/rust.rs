//! Style rules for Rust. They rely on rustfmt's layout: a function ends at the first closing brace with the
//! same indentation.

use crate::tidy::rules::RepositoryFile;
use crate::tidy::{StyleRule, StyleViolation};

const FUNCTION_LINES_MAX: usize = 70;

pub fn check(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    let mut violations = check_function_lengths(source);
    if !is_test_file(source.path) {
        violations.extend(check_unwraps(source));
    }
    violations
}

fn is_test_file(path: &str) -> bool {
    path.starts_with("tests/")
        || path.contains("/tests/")
        || path.ends_with("_tests.rs")
        || path.ends_with("/tests.rs")
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn is_function_start(line: &str) -> bool {
    let words = line.trim_start();
    let is_modifier = |word: &&str| {
        ["pub", "const", "async", "unsafe", "extern"].contains(word) || word.starts_with("pub(")
    };
    words.split(' ').find(|word| !is_modifier(word)) == Some("fn")
}

fn check_function_lengths(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    let lines: Vec<(usize, &str)> = source.lines().collect();
    let mut violations = Vec::new();
    for (index, (number, line)) in lines.iter().enumerate().filter(|(_, (_, line))| is_function_start(line)) {
        let is_closing_brace = |other: &&(usize, &str)| {
            indentation(other.1) == indentation(line) && other.1.trim_start().starts_with('}')
        };
        let is_one_line = line.trim_end().ends_with(['}', ';']);
        let Some((end, _)) = lines[index..].iter().find(is_closing_brace).filter(|_| !is_one_line) else {
            continue;
        };
        let length = end - number + 1;
        if length > FUNCTION_LINES_MAX {
            let message = format!(
                "a function of {length} lines is more than {FUNCTION_LINES_MAX}; name its parts and split it"
            );
            violations.push(source.violation(*number, StyleRule::FunctionLength, message));
        }
    }
    violations
}

fn check_unwraps(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    // The text is split in two, so that this file doesn't match itself.
    let unwrap = [".unwrap", "()"].concat();
    let mut test_indentation: Option<usize> = None;
    let mut after_cfg_test = false;
    let mut violations = Vec::new();
    for (number, line) in source.lines() {
        if let Some(depth) = test_indentation {
            if indentation(line) == depth && line.trim_start().starts_with('}') {
                test_indentation = None;
            }
        } else if line.trim_start().starts_with("#[cfg(test)]") {
            after_cfg_test = true;
        } else if after_cfg_test && !line.trim_start().starts_with("#[") {
            after_cfg_test = false;
            test_indentation = line.trim_end().ends_with('{').then(|| indentation(line));
        } else if line.contains(&unwrap) && !line.trim_start().starts_with("//") {
            let message =
                "unwrap is only for tests; return an error, or use `expect` and say why it can't fail";
            violations.push(source.violation(number, StyleRule::Unwrap, message));
        }
    }
    violations
}
