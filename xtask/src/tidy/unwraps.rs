//! Forbids `unwrap` outside of tests. The end of a test module is found by rustfmt's indentation.

use crate::tidy::rules::{RepositoryFile, indentation};
use crate::tidy::{StyleRule, StyleViolation};

pub fn check(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    if source.extension() == "rs" && !is_test_file(source.path) { check_unwraps(source) } else { Vec::new() }
}

fn is_test_file(path: &str) -> bool {
    path.starts_with("tests/")
        || path.contains("/tests/")
        || path.ends_with("_tests.rs")
        || path.ends_with("/tests.rs")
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
