//! Tests the way from a failure to its line in a project, where no reference solution helps.

use crate::failures::planted;
use protocol::failure::{FailingRun, RunPlan, Story};

const RESENDER: &str = include_str!("programs/resender.py");
const SCENARIOS: &str = include_str!("programs/resender_scenarios.py");

/// Returns the story of a planted bug, and the lines that it shows first.
fn told(source: &str, (right, wrong): (&str, &str), check: &str) -> (Story, Vec<String>) {
    let mut programs = planted(SCENARIOS, source, right, wrong);
    for program in [&mut programs.own, &mut programs.reference] {
        program.spec.task = "projects/resender".to_owned();
    }
    let failing = FailingRun { plan: RunPlan::whole("blocked", 1), check: check.to_owned() };
    let shrunk = judge::shrink(&programs, &failing, &mut drop).unwrap().unwrap();
    let (_, story) = judge::explain(&programs, &shrunk.smallest).unwrap();
    let lines = story.first_lines(&programs.own.source).iter().map(|line| line.1.to_owned()).collect();
    (story, lines)
}

#[test]
fn a_missing_value_leads_to_the_ack_that_drops_it() {
    let (story, lines) = told(RESENDER, ("value not in items", "value > max(items)"), "once");
    assert_eq!(story.cause, "n2 hasn't received 97, but here n1 removes it from `pending[\"n2\"]`.");
    assert!(lines[0].contains("value > max(items)"), "{lines:?}");
    let texts = format!("{:#?}", story.steps.iter().map(|step| (&step.text, &step.note)).collect::<Vec<_>>());
    for expected in
        ["brings the value 97", "97 is in this message", "began at 0 ms ends", "removes 97, 98 from"]
    {
        assert!(texts.contains(expected), "{expected}: {texts}");
    }
    let gaps: Vec<_> = story.steps.iter().map(|step| &step.gap_before).filter(|gap| gap.count > 0).collect();
    assert!(!gaps.is_empty() && gaps.iter().all(|gap| gap.steps.len() == gap.count), "{gaps:#?}");
}

#[test]
fn a_duplicate_leads_to_the_step_that_applies_it_again() {
    let resends_for_ever = RESENDER.replace("value not in items", "True");
    let (story, lines) = told(&resends_for_ever, ("value not in seen", "value"), "once");
    assert_eq!(story.cause, "Here n2 puts 97 into `seen` a second time.");
    assert!(lines.contains(&"seen.append(value)".to_owned()), "{lines:?}");
}

#[test]
fn without_a_value_the_step_that_only_the_failing_run_has_is_marked() {
    let source = RESENDER.replace("\"read_ok\"", "\"error\" if -1 in seen else \"read_ok\", \"code\": 11");
    let (story, lines) = told(&source, ("sorted(values)", "[*values, -1]"), "answered");
    assert!(story.cause.starts_with("Similar runs with one fault"), "{story:#?}");
    assert!(lines[0].contains("[*values, -1]"), "{lines:?}");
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

const KEEPS_COPY: &str = "kept.append(msg[\"body\"][\"item\"])";
const LOADS: &str = "\"kept\" in disk.list()";
const SYNCS: &str = "await disk.sync(\"kept\")";

/// Each row has a scenario, a check, right code of `keeper.py`, its replacement, and a part of the story's cause.
const CLUES: [[&str; 5]; 13] = [
    ["later", "kept", "\"add_ok\"", "\"error\", \"code\": 11", "97 is refused, but the value is stored"],
    ["later", "kept", KEEPS_COPY, "kept[:] = [msg['body']['item']]", "n2 drops or overwrites 97 in `kept`"],
    ["later", "kept", KEEPS_COPY, "pass", "n2 receives 97, but keeps it in no variable"],
    [
        "later",
        "kept",
        ": kept}",
        ": []}",
        "n2 has 97 in `kept`, but this step leads to a response without it",
    ],
    ["later", "kept", "node.peers", "[]", "n1 doesn't send it to n2"],
    ["soon", "kept", "node.peers", "[]", "97 hasn't reached n2"],
    ["restarted", "kept", LOADS, "False", "but n1 doesn't load it here"],
    ["restarted", "kept", SYNCS, "pass", "the write doesn't survive the crash"],
    ["restarted", "kept", "dumps(kept)", "dumps([])", "n1 had 97 in memory, but it restarts without it"],
    ["restarted", "counted", LOADS, "False", "n1 restarts with other values than it had"],
    [
        "later",
        "answered",
        "reply(msg, {\"type\": \"read_ok\"",
        "({'a': 1",
        "This request gets no response in time",
    ],
    ["later", "counted", ": kept}", ": []}", "This run fails without any fault"],
    ["later", "quiet", "node.peers", "node.peers * 3", "Steps like this one send the most messages: 6."],
];

#[test]
fn each_clue_is_told_for_a_bug_of_its_kind() {
    let wrong_cause = |[scenario, check, right, wrong, expected]: [&str; 5]| {
        let scenarios = include_str!("programs/keeper_scenarios.py");
        let mut programs = planted(scenarios, include_str!("programs/keeper.py"), right, wrong);
        for program in [&mut programs.own, &mut programs.reference] {
            program.spec.task = "projects/keeper".to_owned();
        }
        let failing = FailingRun { plan: RunPlan::whole(scenario, 1), check: check.to_owned() };
        let (_, story) = judge::explain(&programs, &failing).unwrap();
        (!story.cause.contains(expected)).then(|| format!("{expected:?} is not in {:?}\n", story.cause))
    };
    let wrong_causes: String = CLUES.into_iter().filter_map(wrong_cause).collect();
    assert!(wrong_causes.is_empty(), "{wrong_causes}");
}
