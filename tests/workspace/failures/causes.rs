//! Tests the way from a failure to its line in a project, where no reference solution helps.

use crate::failures::{planted, program};
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, Story};

const RESENDER: &str = include_str!("programs/resender.py");
const SCENARIOS: &str = include_str!("programs/resender_scenarios.py");

/// Returns the story of a planted bug, and the lines that it shows first.
fn told(source: &str, (right, wrong): (&str, &str), check: &str) -> (Story, Vec<String>) {
    let mut programs = planted(SCENARIOS, source, right, wrong);
    for program in [&mut programs.own, &mut programs.reference] {
        program.spec.kind = worker_api::TaskKind::Project;
    }
    let failing = FailingRun { plan: RunPlan::whole("blocked", 1), check: check.to_owned() };
    let shrunk = judge::shrink(&programs, &failing, &mut drop).unwrap().unwrap();
    let story = judge::explain(&programs, &shrunk.smallest).unwrap().story;
    let lines = story.first_lines(&programs.own.source).iter().map(|line| line.text.to_owned()).collect();
    (story, lines)
}

#[test]
fn a_missing_value_is_followed_to_the_ack_that_drops_it() {
    let (story, _) = told(RESENDER, ("value not in items", "value > max(items)"), "once");
    let texts = format!("{:#?}", story.steps.iter().map(|step| (&step.text, &step.note)).collect::<Vec<_>>());
    for expected in
        ["brings the value 97", "97 is in this message", "began at 0 ms ends", "removes 97 and 98 from"]
    {
        assert!(texts.contains(expected), "{expected}: {texts}");
    }
    let gaps: Vec<_> = story.steps.iter().map(|step| &step.gap_before).filter(|gap| gap.count > 0).collect();
    assert!(!gaps.is_empty() && gaps.iter().all(|gap| gap.steps.len() == gap.count), "{gaps:#?}");
}

#[test]
fn a_missing_retry_leads_to_the_last_attempt() {
    let (story, _) = told(RESENDER, ("every(300, resend)", ""), "once");
    assert!(story.cause.starts_with("Here n1 sends 97 to n2 for the last time"), "{story:#?}");
}

#[test]
fn a_duplicate_leads_to_the_step_that_applies_it_again() {
    let resends_for_ever = RESENDER.replace("value not in items", "True");
    let (story, lines) = told(&resends_for_ever, ("value not in seen", "value"), "once");
    assert_eq!(story.cause, "Here n2 puts 97 into `seen` a second time.");
    assert!(lines.contains(&"seen.append(value)".to_owned()), "{lines:?}");
}

#[test]
fn an_exception_comes_before_the_value_that_it_loses() {
    let (story, lines) = told(RESENDER, ("sorted(values)", "sorted(value)"), "once");
    assert!(story.marked_step().unwrap().text.contains("NameError"), "{story:#?}");
    assert!(lines[0].contains("sorted(value)"), "{lines:?}");
}

#[test]
fn without_a_clue_nothing_is_marked() {
    let (story, lines) = told(RESENDER, ("300", "200"), "unexplained");
    assert_eq!((story.suspect, lines.len()), (None, 0));
    assert!(story.cause.starts_with("The cause isn't known"));
}

/// Right code of `keeper.py`, and its replacement.
type KeeperEdit = (&'static str, &'static str);

const SYNCS: &str = "await disk.sync(\"kept\")";
const MERGES: &str = "kept.extend([item for item in msg[\"body\"][\"items\"] if item not in kept])";
const REFUSES: KeeperEdit = ("\"code\": 0", "\"code\": 11");
const REPLACES: KeeperEdit = (MERGES, "kept[:] = msg['body']['items']");
const IGNORES: KeeperEdit = (MERGES, "pass");
const KEEPS_TORN: KeeperEdit = ("if text:", "if False:");

/// Returns the story, and the code of its marked step.
fn keeper_story(scenario: &str, check: &str, edits: &[KeeperEdit]) -> (Story, String) {
    let mut source = include_str!("programs/keeper.py").to_owned();
    for (right, wrong) in edits {
        assert_eq!(source.matches(right).count(), 1, "{right}");
        source = source.replace(right, wrong);
    }
    let mut own = program(include_str!("programs/keeper_scenarios.py"), &source);
    own.spec.kind = worker_api::TaskKind::Project;
    let failing = FailingRun { plan: RunPlan::whole(scenario, 1), check: check.to_owned() };
    let judge::ExplainedFailure { report, story } =
        judge::explain(&ProgramPair { reference: own.clone(), own }, &failing).unwrap();
    assert!(story.reason.is_some(), "{scenario} doesn't fail: {:?}", report.diagnostics);
    let excerpt = story.marked_step().into_iter().flat_map(|step| step.excerpt(&source));
    let code = excerpt.map(|line| line.text).collect();
    (story, code)
}

fn text_of(story: &Story) -> String {
    let lines = story.steps.iter().map(|step| format!("{} {:?}", step.text, step.note));
    lines.collect::<Vec<_>>().join("\n")
}

/// Each row has a scenario, a check, edits, and a part of the story's cause. The marked step must have the first edit.
const CLUES: [(&str, &str, &[KeeperEdit], &str); 7] = [
    ("cut", "answered", &[REFUSES], "n1 stops waiting"),
    ("cut_off", "kept", &[("def read", "def stale"), ("node.peers", "['n2']")], "no news from n1"),
    ("restarted", "kept", &[(SYNCS, "disk.rename('kept', 'new')")], "renames a file"),
    ("restarted", "kept", &[(SYNCS, "pass")], "starts no sync"),
    (
        "restarted",
        "kept",
        &[("await store(value)", "asyncio.create_task(store(value))")],
        "n1 responds while",
    ),
    ("torn", "kept", &[KEEPS_TORN], "leaves the torn bytes"),
    ("overtaken", "kept", &[REPLACES], "older than the one that brought 700097"),
];

#[test]
fn each_clue_marks_the_function_of_a_bug_of_its_kind() {
    let mut misses = Vec::new();
    for (scenario, check, edits, expected) in CLUES {
        let (story, code) = keeper_story(scenario, check, edits);
        if !story.cause.contains(expected) || !code.contains(edits[0].1) {
            misses.push(format!("{expected:?}: {:?} at {code:?}\n{}", story.cause, text_of(&story)));
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n\n"));
}

#[test]
fn a_number_that_only_looks_like_the_value_is_not_followed() {
    let counts = ("state = State.USED", "state += 1");
    let (story, _) = keeper_story("small", "kept", &[IGNORES, counts, ("State.IDLE", "0")]);
    let text = text_of(&story);
    assert!(text.contains("brings the value 1.") && !text.contains("1 enters"), "{text}");
    assert_eq!(story.suspect, None);
}

#[test]
fn a_story_tells_every_fault_and_the_cut_of_a_log() {
    let text = text_of(&keeper_story("torn", "kept", &[KEEPS_TORN]).0);
    assert_eq!([text.matches("n1 crashes").count(), text.matches("n1 restarts").count()], [6, 6], "{text}");
    assert!(text.contains("A torn write keeps a part"), "{text}");
    let text = text_of(&keeper_story("overtaken", "kept", &[REPLACES]).0);
    assert!(text.contains("cuts 700097 off the end of `kept`"), "{text}");
}

#[test]
fn an_object_that_enters_or_leaves_a_dict_is_told() {
    let declares =
        ("kept: list", "class Box:\n    def __init__(self):\n        self.size = 1\nboxes = {}\nkept: list");
    let uses = ("await store(value)", "boxes['a'] = Box(); await asyncio.sleep(0.01); boxes.clear()");
    let text = text_of(&keeper_story("single", "kept", &[declares, uses]).0);
    assert!(
        text.contains("sets `boxes[\"a\"]` to Box(size=1)") && text.contains("deletes `boxes[\"a\"]`"),
        "{text}"
    );
}

#[test]
fn a_story_names_a_timeout_and_hides_the_insides_of_asyncio_and_enum() {
    let text = text_of(&keeper_story("cut", "answered", &[("=200", "=9000")]).0);
    assert!(text.contains("changes `state` from State.IDLE to State.USED"), "{text}");
    assert!(!text.contains("has_stored"), "{text}");
    let text = text_of(&keeper_story("cut", "kept", &[REFUSES]).0);
    assert!(text.contains("n1's request `copy(items=[700097])` to n2 times out."), "{text}");
}
