//! Requires every Rust type name to be unique in the workspace, so that a name has one meaning and a search
//! finds one definition.

use crate::tidy::rules::RepositoryFile;
use crate::tidy::{StyleRule, StyleViolation};
use std::collections::BTreeMap;

/// This separate workspace implements the same program for several simulators, with the same names.
const EXEMPT_FOLDER: &str = "benches/peers/";

/// Maps each type name to the `path:line` of its first definition.
#[derive(Default)]
pub struct TypeNames(BTreeMap<String, String>);

impl TypeNames {
    /// Records the types of a file, and reports those whose name is already taken.
    pub fn check(&mut self, source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
        if source.extension() != "rs" || source.path.starts_with(EXEMPT_FOLDER) {
            return Vec::new();
        }
        let mut violations = Vec::new();
        for (number, line) in source.lines() {
            let Some(name) = defined_type(line) else { continue };
            if let Some(first) = self.0.get(name) {
                let message = format!("{name} is already defined at {first}; choose a more specific name");
                violations.push(source.violation(number, StyleRule::DuplicateTypeName, message));
            } else {
                self.0.insert(name.to_owned(), format!("{}:{number}", source.path));
            }
        }
        violations
    }
}

fn defined_type(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace().skip_while(|word| *word == "pub" || word.starts_with("pub("));
    match words.next()? {
        "struct" | "enum" | "trait" => {}
        // An indented `type` is usually an associated type, whose name the trait dictates.
        "type" if !line.starts_with(char::is_whitespace) => {}
        _ => return None,
    }
    let name = words.next()?.split(|character: char| !character.is_alphanumeric()).next()?;
    name.starts_with(char::is_uppercase).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks a file after another one has defined `Item`.
    fn check_second(path: &str, text: &str) -> Vec<StyleViolation> {
        let mut names = TypeNames::default();
        assert_eq!(names.check(&RepositoryFile { path: "a.rs", text: "\npub struct Item;" }), []);
        names.check(&RepositoryFile { path, text })
    }

    #[test]
    fn a_second_definition_is_reported_with_the_location_of_the_first() {
        for text in
            ["    struct Item(u8);", "pub(crate) enum Item<T> {", "trait Item: Send {", "type Item = u8;"]
        {
            let message = check_second("b.rs", text)[0].to_string();
            assert!(message.starts_with("b.rs:1: Item is already defined at a.rs:2;"), "{message}");
        }
    }

    #[test]
    fn associated_types_comments_and_other_workspaces_are_ignored() {
        assert_eq!(check_second("b.rs", "    type Item = u8;\n// struct Item;\nstruct Items;"), []);
        assert_eq!(check_second("benches/peers/b.rs", "struct Item;"), []);
        assert_eq!(check_second("b.md", "struct Item;"), []);
    }
}
