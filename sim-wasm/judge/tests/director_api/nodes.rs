//! Tests what a scenario sees of a node's program, and which rules it can set for the program.

use crate::support::spec;
use trace::protocol::{NodePrograms, TaskSpec};
use trace::{EventKind, ScenarioReport};

fn run(program: &str, body: &str) -> ScenarioReport {
    judge::run(&spec(body), program, "play", 1).expect("the program and the scenario load")
}

#[test]
fn text_without_a_newline_is_shown_when_the_handler_ends_or_waits() {
    let cases: [(&str, &[&str]); 5] = [
        ("print('b', end='')", &["top", "a b"]),
        ("now(); print('b')", &["top", "a b"]),
        ("await sleep(1); print('b')", &["top", "a ", "b"]),
        ("raise ValueError", &["top", "a "]),
        ("node.exit()", &["top", "a "]),
    ];
    for (rest, expected) in cases {
        let program = format!(
            "from sim import node, now, sleep\nprint('top', end='')\n\
             @node.start\nasync def begin():\n    print('a', end=' ', flush=True)\n    {rest}\n"
        );
        let report = run(&program, "cluster(nodes=1)\nawait sleep(5)\nprint('done', end='')");
        let lines = report.trace.events.iter().filter_map(|event| match &event.kind {
            EventKind::Log { text, .. } => Some(text.as_str()),
            _ => None,
        });
        assert_eq!(lines.collect::<Vec<_>>(), expected, "{rest}");
        assert!(report.diagnostics.iter().any(|note| note.message == "done"));
    }
}

#[test]
fn a_syntax_error_matters_only_if_a_node_runs_the_program() {
    let run_with = |node_programs| {
        let spec = TaskSpec { node_programs, ..spec("works(len(cluster(nodes=2)) == 2, 'two nodes')") };
        judge::run(&spec, "def broken(:", "play", 1)
    };
    assert!(run_with(NodePrograms::Module("echo".to_owned())).unwrap().passed());
    assert!(run_with(NodePrograms::Mixed("echo".to_owned())).is_err());
}
