//! Lets `case Base():` accept the instances of subclasses. `library/instances.py` explains how.

use super::Polyfiller;
use super::library::PREFIX;
use super::object_features::last_name;
use ruff_python_ast::visitor::{Visitor, walk_pattern};
use ruff_python_ast::{Pattern, PatternMatchClass, StmtMatch};
use ruff_text_size::Ranged;

#[derive(Default)]
struct ClassPatterns<'a> {
    found: Vec<(&'a PatternMatchClass, bool)>,
    is_nested: bool,
}

impl<'a> Visitor<'a> for ClassPatterns<'a> {
    fn visit_pattern(&mut self, pattern: &'a Pattern) {
        let is_nested = self.is_nested;
        self.found.extend(pattern.as_match_class().map(|class| (class, !is_nested)));
        self.is_nested |= !(pattern.is_match_or() || pattern.is_match_as());
        walk_pattern(self, pattern);
        self.is_nested = is_nested;
    }
}

/// Returns the class patterns of a statement, each with whether it is matched against the subject itself.
pub fn class_patterns(block: &StmtMatch) -> Vec<(&PatternMatchClass, bool)> {
    let mut patterns = ClassPatterns::default();
    block.cases.iter().for_each(|case| patterns.visit_pattern(&case.pattern));
    patterns.found
}

impl Polyfiller<'_> {
    pub(super) fn redirect_class_patterns(&mut self, block: &StmtMatch) {
        let mut classes = Vec::new();
        let variable = format!("_sim_match{}", block.start().to_u32());
        for (pattern, is_outermost) in class_patterns(block) {
            let name = last_name(&pattern.cls).unwrap_or_default();
            if is_outermost && !name.starts_with(char::is_lowercase) {
                self.edits.replace(pattern.cls.range(), &format!("{variable}.class{}", classes.len()));
                classes.push(&self.source.text[pattern.cls.range()]);
            }
        }
        if !classes.is_empty() {
            let matcher = format!("({variable}:={PREFIX}instances.matcher({})((", classes.join(","));
            self.edits.surround(&*block.subject, &matcher, "))).subject");
        }
    }
}
