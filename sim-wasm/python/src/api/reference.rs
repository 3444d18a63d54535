//! Renders the API tables as the Markdown pages in `docs/`. A test fails when a page is out of date.

use super::{ApiEntry, ApiPage, ApiSection, DIRECTOR_PAGE, NODE_PAGE, keyword_for_setting};
use checkers::{Check, EvidenceKind, FAMILIES};
use settings::options_table;
use std::fmt::Write as _;

/// Returns the file name and the content of every page.
#[must_use]
pub fn reference() -> Vec<(&'static str, String)> {
    let director = render_page(&DIRECTOR_PAGE) + &render_workloads();
    vec![
        (NODE_PAGE.file, render_page(&NODE_PAGE)),
        (DIRECTOR_PAGE.file, director),
        ("checks.md", render_checks()),
    ]
}

fn render_page(page: &ApiPage) -> String {
    let mut text = format!("# {}\n\n{}\n\n```python\n{}```\n", page.title, page.description, page.example);
    for section in page.sections {
        render_section(section, &mut text);
    }
    text
}

fn render_section(section: &ApiSection, text: &mut String) {
    // Writing to a String cannot fail.
    let _ = write!(text, "\n## {}\n", section.title);
    if !section.description.is_empty() {
        let _ = write!(text, "\n{}\n", section.description);
    }
    for entry in section.entries {
        render_entry(entry, text);
    }
}

fn render_entry(entry: &ApiEntry, text: &mut String) {
    let example = entry.example.map(|example| format!(" For example `{example}`.")).unwrap_or_default();
    let _ = write!(text, "\n### `{}`\n\n{}{example}\n", entry.usage(), entry.description);
}

fn render_workloads() -> String {
    let mut text = String::from("\n## The workloads\n");
    for workload in workloads::WORKLOADS {
        let _ = write!(
            text,
            "\n### `workload.{}`\n\n{}\n",
            workload.name.replace('-', "_"),
            workload.description
        );
        text.push_str(&options_table(workload.settings, str::to_owned));
    }
    text
}

fn render_checks() -> String {
    let mut text = String::from(include_str!("director/checks.md"));
    for family in FAMILIES {
        let _ = write!(text, "\n## {}\n", family.name);
        if !family.description.is_empty() {
            let _ = write!(text, "\n{}\n", family.description.trim_end());
        }
        family.checks.iter().for_each(|check| render_check(check, &mut text));
    }
    text
}

fn render_check(check: &Check, text: &mut String) {
    let number = if check.is_measurement { " Its result is a number." } else { "" };
    let evidence = match check.needs {
        EvidenceKind::History => "operations",
        EvidenceKind::Records => "views or facts",
        EvidenceKind::Trace => "the whole run",
    };
    let _ = write!(
        text,
        "\n### `check.{}`\n\n{}\n\nLooks at {evidence}.{number}\n",
        check.name, check.description
    );
    text.push_str(&options_table(check.settings, keyword_for_setting));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::{Export, NODE};
    use crate::syntax::public_members::{public_fields, public_methods};
    use expect_test::expect_file;

    #[test]
    fn the_reference_pages_are_up_to_date() {
        for (file, page) in reference() {
            expect_file![format!("{}/../../docs/{file}", env!("CARGO_MANIFEST_DIR"))].assert_eq(&page);
        }
    }

    #[test]
    fn every_entry_has_a_full_sentence_and_balanced_brackets() {
        for entry in NODE_PAGE.entries() {
            assert!(entry.description.ends_with('.'), "{}: {}", entry.name, entry.description);
            let brackets = entry.signature.matches('(').count() == entry.signature.matches(')').count();
            assert!(brackets, "{}{}", entry.name, entry.signature);
        }
    }

    #[test]
    fn exports_and_entries_match() {
        let belongs = |entry: &ApiEntry, name: &Export| {
            let first = entry.name.split('.').next().unwrap_or_default();
            // A `conn` is not imported: it comes from `connect` or an accept handler.
            first == name.name || (first == "conn" && name.name == "connect")
        };
        for name in NODE {
            assert!(NODE_PAGE.entries().any(|entry| belongs(entry, name)), "{} has no entry", name.name);
        }
        for entry in NODE_PAGE.entries() {
            assert!(NODE.iter().any(|name| belongs(entry, name)), "{} cannot be imported", entry.name);
        }
    }

    const PRELUDE: &str = include_str!("../run/prelude/node.py");

    #[test]
    fn prelude_members_and_entries_match() {
        let objects = [
            ("_SimNode", "node"),
            ("_SimDisk", "disk"),
            ("_SimConn", "conn"),
            ("_SimCrypto", "crypto"),
            ("_SimMailbox", "mailbox"),
        ];
        for (class, object) in objects {
            let documented =
                NODE_PAGE.entries().filter_map(|entry| entry.name.strip_prefix(object)?.strip_prefix('.'));
            let members = &public_methods(PRELUDE, class) | &public_fields(PRELUDE, class);
            assert_eq!(members, documented.map(str::to_owned).collect(), "{object}");
        }
    }
}
