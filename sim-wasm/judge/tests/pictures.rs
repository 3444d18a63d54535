//! Tests what a task's picture function sees, and that it can't harm a run.

use crate::common::{format_diagnostics, spec};
use judge::{PictureOptions, RunPictures};
use trace::{EventId, EventKind};
use worker_api::PictureSpec;
use worker_api::failure::{RunPlan, TaskProgram};

const SCENARIOS: &str = r#"
from sim import activity, check, client, cluster, fault, scenario, sleep

@scenario("Requests, and then a crash", checks=["done"])
async def play():
    cluster(nodes=2)
    caller = client()
    for number in range(40):
        await caller.call("n1", {"type": "add", "value": number})
    fault.kill("n1")
    await sleep(10)
    check("done", True, "")
    activity(True, "")
"#;

const PROGRAM: &str = r#"
import random
from sim import disk, node, reply

values, unread = [], 0

@node.on("add")
def add(msg):
    values.append(msg["body"]["value"])
    disk.write("last", str(values[-1]))
    reply(msg, {"type": "add_ok", "luck": random.random()})
"#;

fn draw_with(source: &str, body: &str, options: PictureOptions<'_>) -> RunPictures {
    let program = TaskProgram { spec: spec(SCENARIOS), source: source.to_owned() };
    let report = judge::run(&program.spec, source, "play", 1).unwrap();
    assert!(report.passed(), "{}", format_diagnostics(&report.diagnostics));
    let library = vec![("mine".to_owned(), format!("def draw(run):\n    {body}\n"))];
    let picture = PictureSpec { name: "mine.draw".to_owned(), library };
    let plan = RunPlan::whole("play", 1);
    let events = report.statistics.events;
    let options = PictureOptions { spec: Some(&picture), ..options };
    let pictures = judge::pictures(&program, &plan, events, None, options).unwrap();
    assert_eq!(pictures.report.digest, report.digest);
    pictures
}

fn texts(pictures: &RunPictures) -> Vec<String> {
    pictures
        .frames
        .iter()
        .map(|frame| frame.part.as_ref().map_or("gone".to_owned(), |part| part.to_json()))
        .collect()
}

fn frames_of(body: &str) -> Vec<String> {
    texts(&draw_with(PROGRAM, body, PictureOptions::default()))
}

#[test]
fn a_function_sees_the_variables_that_it_names_and_keeps_those_of_a_crashed_node() {
    let frames = frames_of(
        r#"return [sorted(run.nodes), {name: (list(state), state["values"][-1]) for name, state in run.crashed.items()}]"#,
    );
    assert_eq!(
        frames[frames.len() - 2..],
        [r#"[["n1", "n2"], {}]"#, r#"[["n2"], {"n1": [["values"], 39]}]"#]
    );
}

#[test]
fn a_function_sees_messages_operations_and_files() {
    let frames = frames_of(
        r#"return [len(run.messages), [op["response"]["type"] for op in run.operations[-2:] if op["response"]], run.files("n1")]"#,
    );
    assert!(frames.contains(&r#"[80, ["add_ok"], {"last": "b'39'"}]"#.to_owned()), "{frames:?}");
}

#[test]
fn a_function_that_changes_its_data_changes_no_node() {
    let frames = frames_of(
        r#"return [[state["values"].pop() for _ in state["values"][:]][:1] for state in run.nodes.values()]"#,
    );
    assert!(frames.contains(&"[[39], []]".to_owned()), "{frames:?}");
}

#[test]
fn a_failing_function_gives_a_sentence_and_recovers() {
    let pictures =
        draw_with(PROGRAM, r#"return {1: {run.nodes["n1"]["values"][0]}}"#, PictureOptions::default());
    let sentence = r#""The picture can't show this state.""#;
    assert_eq!(texts(&pictures), [sentence, r#"{"1": [0]}"#, sentence]);
    assert!(pictures.error.unwrap().starts_with("at 0 ms: "));
}

#[test]
fn a_long_run_is_sampled_but_drawn_after_the_exact_events() {
    let body = r#"return len(run.nodes.get("n1", {}).get("values", []))"#;
    let whole = draw_with(PROGRAM, body, PictureOptions::default());
    let few = PictureOptions { frames: 4, ..PictureOptions::default() };
    let sampled = texts(&draw_with(PROGRAM, body, few));
    assert!(whole.frames.len() == 42 && sampled.len() < 10, "{sampled:?}");
    let skipped =
        whole.frames.iter().find(|frame| !sampled.contains(&frame.part.as_ref().unwrap().to_json())).unwrap();
    let exact: [EventId; 1] = [skipped.event];
    assert!(draw_with(PROGRAM, body, PictureOptions { exact: &exact, ..few }).frames.contains(skipped));
    assert!(matches!(whole.report.trace.events[skipped.event.index()].kind, EventKind::Deliver { .. }));
}

#[test]
fn a_learners_own_picture_replaces_the_tasks() {
    let view =
        "\n@node.view\ndef view():\n    return {\"picture\": node.id + \" has \" + str(len(values) // 40)}\n";
    let pictures = draw_with(&format!("{PROGRAM}{view}"), "return 'task'", PictureOptions::default());
    assert_eq!(texts(&pictures), [r#""n1 has 0""#, r#""n2 has 0""#, r#""n1 has 1""#, "gone"]);
}

#[test]
fn the_sentence_of_a_pass_is_the_first_one_that_its_function_returns() {
    let pass_with = |body: &str| {
        let library = vec![("told".to_owned(), format!("def tell(run):\n    {body}\n"))];
        let sentence = PictureSpec { name: "told.tell".to_owned(), library };
        let options = PictureOptions { sentence: Some(&sentence), ..PictureOptions::default() };
        let pictures = draw_with(PROGRAM, "return 'picture'", options);
        (pictures.pass.map(|moment| moment.sentence), pictures.error.is_some())
    };
    let counts =
        "n = len(run.nodes.get('n1', {}).get('values', [])); return f'{n} values' if n > 2 else None";
    assert_eq!(pass_with(counts), (Some("3 values".to_owned()), false));
    assert_eq!(pass_with("return None"), (None, false));
    assert_eq!(pass_with("return 'é' * 1000"), (Some("é".repeat(1000)), false));
    for flawed in ["run.nodes['n9']", "''", "' \\n'", "'a' * 1001", "'a' * 1_000_000"] {
        assert_eq!(pass_with(&format!("return {flawed}")), (None, true), "{flawed}");
    }
}
