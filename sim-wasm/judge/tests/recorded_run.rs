//! Tests recording and replay. Recorded choices give the same trace as their seed, can be stored, and work
//! with other programs.

use judge::RecordedRun;
use worker_api::TaskSpec;

const SCENARIOS: &str = r#"
from sim import activity, check, client, cluster, exponential, fault, heal, net, scenario, sleep

@scenario("Two nodes pass a ball over a bad network", checks=["played"])
async def rally():
    cluster(nodes=2, latency=exponential(5))
    net.loss(1, 10)
    net.duplicate(1, 10)
    client().send("n1", {"type": "serve"})
    await sleep(300)
    fault.kill("n2")
    await sleep(20)
    fault.restart("n2")
    await sleep(300)
    activity(True)
    check("played", True)
    await heal(50)
"#;

const PROGRAM: &str = r#"
from sim import node, send, every
import random

hits = 0

@node.start
def begin():
    every(40, serve)

def serve(msg=None):
    send(node.peers[0], {"type": "ball", "spin": random.randint(0, 9)})

@node.on("ball")
def hit(msg):
    global hits
    hits += 1
    send(msg["src"], {"type": "thanks", "hits": hits})

@node.on("serve")
def first(msg):
    serve()

@node.on("thanks")
def thanks(msg):
    pass
"#;

fn spec() -> TaskSpec {
    TaskSpec { task: "test/rally".to_owned(), scenarios: SCENARIOS.to_owned(), ..TaskSpec::default() }
}

fn record(seed: u64) -> (trace::ScenarioReport, RecordedRun) {
    let run = judge::record(&spec(), PROGRAM, "rally", seed).expect("the program loads");
    (run.report, run.recorded)
}

#[test]
fn recorded_choices_reproduce_the_run_without_its_seed() {
    for seed in 1..=5 {
        let (report, mut recorded) = record(seed);
        let direct = judge::run(&spec(), PROGRAM, "rally", seed).expect("the program loads");
        assert_eq!(report.digest, direct.digest, "recording doesn't affect the run");
        assert!(recorded.recording.choices.len() > 100);
        // The seed only decides choices that weren't recorded, so changing it reveals missing ones.
        recorded.recording.seed += 1_000;
        let replayed = judge::replay(&spec(), PROGRAM, &recorded).expect("the program loads");
        assert_eq!(replayed.digest, direct.digest, "seed {seed}");
    }
}

#[test]
fn removing_choices_changes_the_run() {
    let (report, mut recorded) = record(1);
    recorded.recording.seed += 1_000;
    recorded.recording.choices.drain(10..40);
    let other = judge::replay(&spec(), PROGRAM, &recorded).expect("the program loads");
    assert_ne!(other.digest, report.digest);
}

#[test]
fn another_program_gets_the_same_faults() {
    let (report, recorded) = record(3);
    let with_logging = PROGRAM.replace("hits += 1", "hits += 1\n    log('hit')");
    let other = judge::replay(&spec(), &with_logging.replace("send, every", "send, every, log"), &recorded)
        .expect("the program loads");
    assert_ne!(other.digest, report.digest, "the log lines change the trace");
    let message_counts = |report: &trace::ScenarioReport| {
        let statistics = &report.statistics;
        (statistics.sent, statistics.delivered, statistics.dropped)
    };
    assert_eq!(message_counts(&other), message_counts(&report), "the same messages are lost and duplicated");
}

#[test]
fn a_recorded_run_survives_a_round_trip_through_json() {
    let (_, recorded) = record(2);
    assert_eq!(RecordedRun::from_json(&recorded.to_json()), Ok(recorded));
}

#[test]
fn an_invalid_recording_is_rejected_with_a_reason() {
    let (_, recorded) = record(2);
    let text = recorded.to_json();
    let mut out_of_range = recorded.clone();
    out_of_range.recording.choices[0].chosen = u64::MAX;
    let cases = [
        (String::new(), "not a recorded run"),
        ("[1, 2]".to_owned(), "not a recorded run"),
        (text[..text.len() / 2].to_owned(), "not a recorded run"),
        (text.replace("netsplit storm 2", "netsplit storm 7"), "has the format"),
        (text.replace("Latency", "Weather"), "unknown variant"),
        (text.replace("\"task\"", "\"job\""), "unknown field"),
        (out_of_range.to_json(), "choice 0 of this recorded run is not one of its options"),
    ];
    for (text, expected) in cases {
        let message = RecordedRun::from_json(&text).expect_err("the recording is invalid");
        assert!(message.contains(expected), "{message}");
    }
}
