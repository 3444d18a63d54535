//! Tests the lines that a failure offers for a value that is missing.

use super::*;
use trace::Value;

const LOSER: &str = r#"limit = 11
queue = []
async def add(value):
    queue.append({"value": value})
    disk.append("log", str(value))
    await disk.sync("log")
    queue.pop()
    send("n2", {"type": "copy", "values": [value]})
@node.on("copy")
def copy(msg): pass
async def read():
    return queue
"#;

fn lines_for(scenarios: &str, source: &str, value: i64) -> Vec<String> {
    let mut run = QuestionedRun::in_scenario(scenarios, source);
    let subject = Box::new(FailureSubject { value: Some(Value::Int(value)), ..FailureSubject::default() });
    let outcome = Outcome::Fail { witness: vec![run.returns[3]], reason: String::new(), subject };
    related(&run.ask(&WhyQuestion::of_failure(&outcome).unwrap()))
}

#[test]
fn a_failure_lists_the_lines_that_removed_sent_and_stored_its_value() {
    let without_n2 = SCENARIOS.replace("c = client()", "c = client(); fault.kill('n2')");
    let removed = "RemovedEarlier queue.pop()";
    let sent = r#"SentInVain send("n2", {"type": "copy", "values": [value]})"#;
    let stored = r#"SetEarlier queue.append({"value": value})"#;
    assert_eq!(lines_for(&without_n2, LOSER, 22), [removed, sent, stored]);
    assert_eq!(lines_for(SCENARIOS, LOSER, 22), [removed, stored]);
}

#[test]
fn a_number_that_the_program_had_before_its_request_is_not_followed() {
    assert_eq!(lines_for(SCENARIOS, LOSER, 11), [""; 0]);
}

#[test]
fn a_failure_lists_a_write_without_a_sync_before_the_crash() {
    let source = LOSER.replace("await disk.sync(\"log\")", "pass");
    assert_eq!(lines_for(SCENARIOS, &source, 11), [r#"UnsyncedFile disk.append("log", str(value))"#]);
}

#[test]
fn a_failure_opens_at_the_line_that_last_touched_its_value() {
    let mut run = QuestionedRun::in_scenario(SCENARIOS, LOSER);
    let subject = Box::new(FailureSubject { value: Some(Value::Int(22)), ..FailureSubject::default() });
    let outcome = Outcome::Fail { witness: vec![run.returns[3]], reason: String::new(), subject };
    let answer = run.ask(&WhyQuestion::of_failure(&outcome).unwrap());
    assert_eq!(answer.hops[answer.landing].code, "queue.pop()");
}
