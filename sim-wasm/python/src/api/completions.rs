//! Generates the editor's completions from the node API, and tests that `www/editor/api.json` is up to date.

use super::{ApiEntry, NODE, NODE_PAGE};
use crate::arguments::PySignature;
use expect_test::expect_file;
use trace::Value;

/// The exports that are objects. Only their members have entries.
const OBJECTS: [(&str, &str); 3] = [
    ("node", "This node: its id, its peers and its message handlers."),
    ("disk", "This node's disk. Synced data survives a crash."),
    ("crypto", "Hashes, encryption, signatures and random bytes."),
];

/// Returns a CodeMirror snippet with a placeholder for each required parameter.
fn snippet(entry: &'static ApiEntry, label: &str) -> String {
    if !entry.signature.contains('(') {
        return label.to_owned();
    }
    let signature = PySignature::parse(entry, false);
    let required = signature.parameters.iter().filter(|parameter| parameter.is_required);
    let names = required.map(|parameter| parameter.name).chain(signature.takes_rest.then_some("values"));
    let placeholders: Vec<String> = names.map(|name| format!("${{{name}}}")).collect();
    // A member's snippet is inserted after the dot, where `await` can't go.
    let prefix = if entry.is_awaitable() && label == entry.name { "await " } else { "" };
    format!("{prefix}{label}({})", placeholders.join(", "))
}

fn completion(owner: &str, label: &str, snippet: &str, detail: &str, info: &str) -> String {
    let fields =
        [("owner", owner), ("label", label), ("snippet", snippet), ("detail", detail), ("info", info)];
    Value::map(fields.map(|(key, text)| (key, Value::text(text)))).to_json()
}

fn entry_completion(entry: &'static ApiEntry) -> String {
    let (owner, label) = entry.name.split_once('.').unwrap_or(("", entry.name));
    let detail = entry.signature.find('(').map_or("", |start| &entry.signature[start..]);
    let note = match entry.signature {
        _ if entry.is_awaitable() => "Use with await. ",
        signature if signature.starts_with('@') => "Decorator. ",
        _ => "",
    };
    let info = format!("{note}{}", entry.description.replace('`', ""));
    completion(owner, label, &snippet(entry, label), detail, &info)
}

#[test]
fn the_editor_completions_match_the_reference() {
    let objects = OBJECTS.iter().map(|(name, info)| completion("", name, name, "", info));
    let completions: Vec<String> = objects.chain(NODE_PAGE.entries().map(entry_completion)).collect();
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/editor/api.json")]
        .assert_eq(&format!("[\n  {}\n]\n", completions.join(",\n  ")));
}

#[test]
fn every_export_has_a_completion() {
    for export in NODE {
        let is_object = OBJECTS.iter().any(|(name, _)| *name == export.name);
        assert!(is_object || NODE_PAGE.entry(export.name).is_some(), "{} has no completion", export.name);
    }
}
