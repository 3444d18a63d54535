//! Tests that `when` means the same everywhere, and what `verify` says about the rules and marks of a demo.

use super::demos::with_course;
use netsplit::verify::{VerifyOptions, verify};
use trace::{RuleTests, Value};
use tracks::demo::Demo;
use worker_api::live::ViewTransition;

const COUNTER: &str = r#"title = "A counter"
nodes = 3
LOOKS

[[steps]]
text = "A client writes to n1."
do = [{ request = { to = "n1", body = { type = "write", value = "tea", id = "7" } } }]
until = [{ nodes = "value = tea", count = 3 }]
for_ms = 20
result = "All nodes have tea at last, and n2 too."
MARKS

[program]
code = """
from sim import node, reply, send

state = {}

@node.on("write")
def write(msg):
    state["value"] = msg["body"]["value"]
    for peer in node.peers:
        send(peer, {"type": "copy", "value": state["value"]})
    reply(msg, {"type": "write_ok"})

@node.on("copy")
def copy(msg):
    state["value"] = msg["body"]["value"]

node.view(lambda: state)
"""
"#;

/// Returns each warning from its line on. The demo must be valid.
pub fn warnings_of(text: &str) -> Vec<String> {
    with_course("", "", |root| {
        std::fs::write(root.join("demos/test.toml"), text).unwrap();
        std::fs::remove_file(root.join("demos/test.py")).unwrap();
        let report =
            verify(&VerifyOptions { course: root.to_owned().into(), ..VerifyOptions::default() }).unwrap();
        assert_eq!(report.demos[0].problems, [""; 0]);
        let from_line = |warning: String| warning.split_once("demos/test.toml:").unwrap().1.to_owned();
        report.warnings.iter().map(ToString::to_string).map(from_line).collect()
    })
}

fn warnings(looks: &str, marks: &str) -> Vec<String> {
    warnings_of(&COUNTER.replace("LOOKS", looks).replace("MARKS", marks))
}

#[test]
fn a_test_holds_for_a_rule_exactly_if_it_holds_for_a_caption() {
    let json = r##"{"mode": "boss", "term": 2, "last": 2, "items": ["a, b", "c"], "vote": null, "count": 0,
                   "log": {"#text": "5 items", "#size": 5}, "raft.role": "leader"}"##;
    let view = Value::from_json(json).unwrap();
    let change = ViewTransition {
        event: trace::EventId(0),
        process: trace::ProcessId(0),
        before: None,
        after: Some(view.clone()),
    };
    let process = trace::ProcessInfo { name: "n1".to_owned(), kind: trace::ProcessKind::Node };
    let run = trace::Trace { processes: vec![process], ..trace::Trace::default() };
    for (when, holds) in [
        ("mode = boss", true),
        (r#"mode = "boss""#, true),
        ("mode != boss", false),
        ("term > 1, term <= 2.0", true),
        ("term < 2", false),
        ("term = {node.last}", true),
        (r#"items = ["a, b", "c"]"#, true),
        ("items has c, not items has d", true),
        ("vote = null", true),
        ("missing != 1", false),
        ("mode is set, not vote is set, not count is set, not missing is set", true),
        ("log.length = 5", true),
        ("raft.role = leader", true),
    ] {
        let text =
            format!("title = 'T'\nnodes = 1\nmodule = 'echo'\n[[captions]]\nwhen = '{when}'\ntitle = 'T'");
        let rule = RuleTests::try_from(when.to_owned()).unwrap();
        assert_eq!(
            Demo::from_text(&text).unwrap().caption(&run, &change).is_some(),
            holds,
            "caption: {when}"
        );
        assert_eq!(rule.hold_for(&view), holds, "rule: {when}");
        assert_eq!(rule.old_spellings().count(), 0, "{when}");
    }
}

#[test]
fn rules_and_marks_that_apply_get_no_warning() {
    // Only the client's call has both the type of the response and the value of the request.
    let looks = r#"looks.nodes = [{ when = 'value = "tea"', color = "{value}" }]
                   looks.messages = [{ when = "type = write_ok", label = "{value}" }, { label = "{value}" }]"#;
    assert_eq!(warnings(looks, r#"marks = ["{n2}", "tea"]"#), [""; 0]);
    assert_eq!(warnings("", r#"marks = ["n1"]"#), [""; 0], "only the step's text has this mark");
}

#[test]
fn a_rule_that_never_applies_or_has_an_old_spelling_gets_a_warning_with_its_line() {
    for (looks, expected) in [
        ("nodes = [{ when = 'value = rice', color = 'red' }]", "because no node passed `value = rice`"),
        ("nodes = [{ color = '{value}', label = 'x={valeu}' }]", "because {valeu} never had a value"),
        ("messages = [{ label = '{id} {in_reply_to} {nothing}' }]", "because {nothing} never had a value"),
        ("messages = [{ color = 'red' }, { label = '{type}' }]", "rule 2 for messages never applied"),
        ("messages = [{ when = 'type == copy', color = 'red' }]", "write `type = copy`"),
        ("messages = [{ when = 'type=copy', color = 'red' }]", "write `type = copy`"),
        ("messages = [{ when = 'id = 7', color = 'red' }]", r#"write `id = "7"`"#),
        ("nodes = [{ when = 'value', color = 'red' }]", "write `value is set`"),
        ("messages = [{ color = '#888888' }]", r#"write "grey", which is the nearest"#),
        ("messages = [{ color = 'yellow' }]", "none of Netsplit's colours, so the page draws another one"),
    ] {
        let found = warnings(&format!("looks.{looks}"), "");
        assert!(
            found.iter().any(|warning| warning.starts_with("3: ") && warning.contains(expected)),
            "{looks}: {found:#?}"
        );
    }
}

#[test]
fn a_label_that_has_two_colours_at_once_gets_a_warning() {
    let with_owner = COUNTER.replace("lambda: state", r#"lambda: {**state, "owner": node.id}"#);
    let found = |label: &str| {
        let looks = format!("looks.nodes = [{{ color = '{{owner}}', label = '{label}' }}]");
        warnings_of(&with_owner.replace("LOOKS", &looks).replace("MARKS", ""))
    };
    let clash = found("{value}");
    assert!(clash.len() == 1 && clash[0].starts_with(r#"3: two nodes said "tea" at the same"#), "{clash:#?}");
    assert_eq!(found("{owner}"), [""; 0]);
}

#[test]
fn a_mark_that_marks_nothing_gets_a_warning_with_its_cause() {
    for (mark, cause) in [
        ("{nobody}", "its placeholder named nothing"),
        ("n3", "the step's sentences didn't have it"),
        ("at last", "no process, colour or label had that name"),
    ] {
        let found = warnings("", &format!("marks = ['n2', '{mark}']"));
        let expected = format!("11: the mark {mark:?} marked nothing, because {cause}");
        assert!(found.len() == 1 && found[0].starts_with(&expected), "{found:#?}");
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn all_rules_of_our_tasks_and_projects_apply() {
    let source = netsplit::course::built_in_course();
    let scan = source.scan();
    let tasks = Vec::from_iter(netsplit::course::tasks(&scan));
    let warnings = netsplit::verify::looks::tasks::warnings(&source, &tasks).unwrap();
    assert!(warnings.is_empty(), "{:#?}", Vec::from_iter(warnings.iter().map(ToString::to_string)));
}

/// `played_course` tests the other demos.
#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn all_rules_of_our_puzzles_apply() {
    let mut puzzles = netsplit::course::built_in_course().scan_demos().demos;
    puzzles.retain(|demo| demo.card.is_puzzle());
    assert!(!puzzles.is_empty());
    for puzzle in puzzles {
        let course = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks").into();
        let filter = Some(format!("demos/{}", puzzle.card.slug));
        let report = verify(&VerifyOptions { course, filter, ..VerifyOptions::default() }).unwrap();
        assert_eq!((report.failed(), report.warnings), (0, Vec::new()));
    }
}
