//! Tests that Python programs obey the limits of their own run instead of the default limits.

use engine::{Director, DirectorInput, Engine, Limits, Random, World};
use python::{NodeProgram, NodeRules, ScriptNodes};
use trace::{EventKind, ProcessKind};

/// Starts one node, and lets the run continue until it is idle.
struct SingleNodeDirector(ScriptNodes);

impl Director for SingleNodeDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if matches!(input, DirectorInput::Start) {
            let node = self.0.node(&NodeRules::default()).expect("nothing is withheld");
            world.join("n1", ProcessKind::Node, Some(Box::new(node)));
        }
        true
    }
}

/// Returns the errors of a node whose start handler consists of `line`.
fn errors(line: &str, limits: Limits) -> Vec<String> {
    let source = format!("from sim import emit, log, node, send\n@node.start\ndef start():\n    {line}\n");
    let nodes = ScriptNodes::new(NodeProgram::single(&source).expect("the program parses"));
    let mut engine = Engine::new(World::new(Box::new(Random { seed: 1 }), limits), SingleNodeDirector(nodes));
    engine.run();
    let events = engine.world.recorder().log.iter();
    events
        .filter_map(|event| match &event.kind {
            EventKind::ProgramError { message, .. } => Some(message.clone()),
            _ => None,
        })
        .collect()
}

#[test]
fn lower_limits_are_enforced_and_named_in_errors() {
    let cases = [
        ("for i in range(6): log(i)", "RuntimeError: one handler did more than 5 things"),
        ("for i in range(6): print(i)", "more than 5 things at once, so the rest was ignored"),
        ("send('n1', {'items': [0] * 10})", "a message cannot hold more than 10 values"),
        ("send('n1', {'text': 'x' * 2000})", "a message cannot hold that much text"),
        ("emit('x' * 2000)", "it is longer than 1 kB"),
    ];
    for (line, expected) in cases {
        let limits = Limits {
            effects_per_handler_max: 5,
            message_values_max: 10,
            message_bytes_max: 1024,
            ..Limits::default()
        };
        let errors = errors(line, limits);
        assert!(errors.iter().any(|error| error.contains(expected)), "{line}: {errors:?}");
    }
}

#[test]
fn a_higher_limit_allows_a_larger_message() {
    let default_max = Limits::default().message_values_max;
    let line = format!("send('n1', {{'items': [0] * {default_max}}})");
    assert_eq!(errors(&line, Limits::default()).len(), 1);
    assert_eq!(errors(&line, Limits { message_values_max: 2 * default_max, ..Limits::default() }), [""; 0]);
}
