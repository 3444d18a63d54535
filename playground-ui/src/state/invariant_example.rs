//! Writes the first `invariants.py` of a program.
//!
//! Architecture Invariant: the example asserts nothing about the design, because a wrong rule would accuse a right program.

use tracks::source;
use worker_api::GivenFile;

const LISTED_VARIABLES_MAX: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum StartingValue {
    Collection,
    Number,
    Other,
}

/// Of the given code, the example uses only variables that the program names.
pub fn invariant_example(program: &str, given: &[GivenFile]) -> String {
    let is_used = |name: &str| program.split(|next| !is_in_name(next)).any(|word| word == name);
    let texts = [program].into_iter().chain(given.iter().map(|file| file.text.as_str()));
    let all: Vec<_> = texts.flat_map(source::statements).filter_map(variable).collect();
    // A name that several files define is no field of a node.
    let is_unique = |name: &str| all.iter().filter(|other| other.name == name).count() == 1;
    let mut usable: Vec<_> =
        all.iter().copied().filter(|found| is_used(found.name) && is_unique(found.name)).collect();
    usable.sort_by_key(|found| found.value);
    usable.push(DeclaredVariable { name: "id", value: StartingValue::Other });
    let fields: String =
        usable.iter().take(LISTED_VARIABLES_MAX).flat_map(|found| ["#   node.", found.name, "\n"]).collect();
    let DeclaredVariable { name, value } = usable[0];
    let rule = match value {
        StartingValue::Collection => "len(after) >= len(before)",
        StartingValue::Number => "after >= before",
        StartingValue::Other => "after == before",
    };
    include_str!("invariant_example.txt")
        .replace("FIELDS\n", &fields)
        .replace("RULE", rule)
        .replace("NAME", name)
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

#[derive(Clone, Copy)]
struct DeclaredVariable<'a> {
    name: &'a str,
    value: StartingValue,
}

/// Reads a statement such as `counts: dict = {}`. Constants don't count, and neither do objects such as mailboxes.
fn variable(statement: &str) -> Option<DeclaredVariable<'_>> {
    let (target, value) =
        statement.lines().find(|line| !line.is_empty() && !line.starts_with('#'))?.split_once('=')?;
    let name = target.split(':').next()?.trim_end();
    let value = value.trim_start();
    let kind = match value.chars().next()? {
        _ if ["[", "{", "set(", "dict(", "defaultdict("].iter().any(|start| value.starts_with(start)) => {
            StartingValue::Collection
        }
        '0'..='9' | '-' => StartingValue::Number,
        'A'..='Z' | '"' | '\'' => StartingValue::Other,
        _ => return None,
    };
    (name.starts_with(char::is_lowercase) && name.chars().all(is_in_name))
        .then_some(DeclaredVariable { name, value: kind })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_reads_the_variables_that_the_program_uses() {
        let given = GivenFile { name: "a.py".to_owned(), text: "term = 0\nunused = []\n".to_owned() };
        let program =
            "MAX = 3\nlock = mailbox()\n# Per node.\ncounts: dict = {}\ndef f(x=1):\n    return term\n";
        let example = invariant_example(program, &[given]);
        assert!(example.contains(":\n#   node.counts\n#   node.term\n#   node.id\n"), "{example}");
        assert!(example.contains("after = node.counts") && example.contains("len(after)"), "{example}");
        assert!(invariant_example("", &[]).contains("after = node.id"));
    }
}
