//! Generates `www/editor/api.json`, from which the editor takes its completions and the page its reference.

use super::FORBIDDEN_IN_SCHEDULE;
use super::{
    ApiEntry, ApiSection, DIRECTOR_PAGE, Export, FAULT_SCHEDULE, INVARIANTS, NODE, NODE_PAGE, entry,
};
use expect_test::expect_file;
use trace::Value;

/// The exports that are objects, with their descriptions. Only their members have entries.
type Objects = &'static [(&'static str, &'static str)];

const NODE_OBJECTS: Objects = &[
    ("node", "This node: its id, its peers and its message handlers."),
    ("disk", "This node's disk. Synced data survives a crash."),
    ("crypto", "Hashes, encryption, signatures and random bytes."),
];

const SCHEDULE_OBJECTS: Objects = &[
    ("net", "Loses, delays and duplicates messages, and cuts links."),
    ("fault", "Crashes, pauses and restarts processes."),
    ("clock", "Sets the clocks of processes, and makes them drift."),
    ("disks", "Fills and damages disks."),
];

const SCHEDULE_DESCRIPTION: &str = "Import what your fault schedule uses by name: `from sim import fault, net, \
    sleep`. Times are milliseconds of simulated time.";

const INVARIANTS_SECTION: ApiSection = ApiSection {
    title: "Invariants",
    description: "These names exist only in `invariants.py`, which runs outside the nodes and sees copies of their variables.",
    entries: &[
        entry(
            "invariant",
            "@",
            "Calls the function after every step of a node. A failed `assert` breaks the invariant, which fails no check. \
             The function takes any of these parameters: `node` has just taken a step, `nodes` are running, `crashed` are \
             down, `sent` and `received` are this step's messages, and `now` is the time. A node has your top-level \
             variables as fields, and also `id`, `restarts` and `has_sent`.",
        ),
        entry(
            "raft_invariants",
            "(term=..., is_leader=..., vote=None, log=None, entry_term=None, commit=None, match=None)",
            "Checks the invariants of the Raft paper. Each argument is a function that reads one of your variables, as in \
             `term=lambda n: n.term`. Only `term` and `is_leader` are required.",
        ),
    ],
};

fn entry_json(usage: &str, description: &str) -> String {
    Value::map([("usage", Value::text(usage)), ("description", Value::text(description))]).to_json()
}

fn quoted(text: &str) -> String {
    Value::text(text).to_json()
}

fn section_json(section: &ApiSection, is_offered: fn(&ApiEntry) -> bool) -> Option<String> {
    let offered = section.entries.iter().filter(|entry| is_offered(entry));
    let entries: Vec<String> = offered.map(|entry| entry_json(&entry.usage(), entry.description)).collect();
    let heading =
        format!("\"title\": {}, \"description\": {}", quoted(section.title), quoted(section.description));
    (!entries.is_empty())
        .then(|| format!("{{{heading}, \"entries\": [\n    {}\n  ]}}", entries.join(",\n    ")))
}

fn page_json(description: &str, objects: Objects, sections: impl Iterator<Item = String>) -> String {
    let objects = objects.iter().map(|(name, text)| entry_json(name, text)).collect::<Vec<_>>().join(",\n  ");
    let description = quoted(description);
    let sections = sections.collect::<Vec<_>>().join(",\n  ");
    format!(
        "{{\"description\": {description}, \"objects\": [\n  {objects}\n], \"sections\": [\n  {sections}\n]}}"
    )
}

/// The introductions of the director's page, and its first title, speak of scenarios.
fn schedule_section(index: usize, section: &ApiSection) -> Option<String> {
    let title = if index == 0 { "Time and latencies" } else { section.title };
    section_json(&ApiSection { title, description: "", ..*section }, is_in_schedule)
}

fn is_in_schedule(entry: &ApiEntry) -> bool {
    let is_exported = FAULT_SCHEDULE.iter().any(|export| entry.name.split('.').next() == Some(export.name));
    is_exported && !FORBIDDEN_IN_SCHEDULE.contains(&entry.name)
}

#[test]
fn the_editor_completions_match_the_reference() {
    let sections = NODE_PAGE.sections.iter().filter_map(|section| section_json(section, |_| true));
    let node = page_json(NODE_PAGE.description, NODE_OBJECTS, sections);
    let sections = DIRECTOR_PAGE
        .sections
        .iter()
        .enumerate()
        .filter_map(|(index, section)| schedule_section(index, section));
    let schedule = page_json(SCHEDULE_DESCRIPTION, SCHEDULE_OBJECTS, sections);
    let invariants = page_json("", &[], section_json(&INVARIANTS_SECTION, |_| true).into_iter());
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/editor/api.json")].assert_eq(&format!(
        "{{\"node\": {node},\n\"fault-schedule\": {schedule},\n\"invariants\": {invariants}}}\n"
    ));
}

#[test]
fn every_export_has_a_completion() {
    assert!(
        INVARIANTS
            .iter()
            .map(|export| export.name)
            .eq(INVARIANTS_SECTION.entries.iter().map(|entry| entry.name))
    );
    let tables: [(&[Export], _, _); 2] =
        [(NODE, NODE_OBJECTS, NODE_PAGE), (FAULT_SCHEDULE, SCHEDULE_OBJECTS, DIRECTOR_PAGE)];
    for (exports, objects, page) in tables {
        for export in exports {
            let is_object = objects.iter().any(|(name, _)| *name == export.name);
            assert!(is_object || page.entry(export.name).is_some(), "{} has no completion", export.name);
        }
    }
}
