//! Runs a Python program under a Rust director, which gives tests direct access to the `World`.

use engine::{Director, DirectorInput, Engine, Limits, Process, Random, World};
use python::{NodeProgram, NodeRules, ScriptNodes};
use std::sync::Arc;
use trace::{Diagnostic, EventKind, Payload, ProcessId, ProcessKind, Time, Value};

pub const IMPORTS: &str = "from sim import node, send, reply, rpc, sleep, every, after, now, clock, interval, work, mailbox, disk, connect, sign, verify, crypto, log\n";

/// A time in milliseconds, and the function to call at that time.
pub type TimelineAction = (u64, fn(&mut World));

/// Starts the nodes, performs each action at its time, and ends the run one second after the last.
pub struct TimelineDirector {
    pub nodes: Vec<Option<Box<dyn Process>>>,
    pub actions: Vec<TimelineAction>,
}

impl Director for TimelineDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => {
                for (number, node) in self.nodes.iter_mut().enumerate() {
                    world.join(&format!("n{}", number + 1), ProcessKind::Node, node.take());
                }
                world.join("c1", ProcessKind::Client, None);
                for (token, (at, _)) in self.actions.iter().enumerate() {
                    world.schedule_wakeup(Time::from_ms(*at), token as u64);
                }
                let last = self.actions.last().map_or(0, |(at, _)| *at);
                world.schedule_wakeup(Time::from_ms(last + 1_000), self.actions.len() as u64);
            }
            DirectorInput::Time { token } => match self.actions.get(token as usize) {
                Some((_, action)) => action(world),
                None => return false,
            },
            DirectorInput::Message { .. } | DirectorInput::Stream { .. } => {}
        }
        true
    }
}

pub struct TimelineOutput {
    pub log_lines: Vec<String>,
    pub diagnostics: Vec<Diagnostic>,
}

impl TimelineOutput {
    /// Panics if the run had any diagnostic.
    pub fn log_lines(&self) -> Vec<&str> {
        assert!(self.diagnostics.is_empty(), "{:#?}", self.diagnostics);
        self.log_lines.iter().map(String::as_str).collect()
    }
}

pub fn run_with_rules(rules: &NodeRules, program: &str, actions: &[TimelineAction]) -> TimelineOutput {
    let nodes =
        ScriptNodes::new(NodeProgram::single(&format!("{IMPORTS}{program}")).expect("the program parses"));
    let node =
        |_| Some(Box::new(nodes.node(rules).expect("the rules disable no function")) as Box<dyn Process>);
    let director = TimelineDirector { nodes: (0..3).map(node).collect(), actions: actions.to_vec() };
    let world = World::new(Box::new(Random { seed: 1 }), Limits::default());
    let mut engine = Engine::new(world, director);
    engine.run();
    let recorder = engine.world.into_record();
    let log_lines = recorder.trace.events.into_iter().filter_map(|event| match event.kind {
        EventKind::Log { text, .. } => Some(text),
        _ => None,
    });
    TimelineOutput { log_lines: log_lines.collect(), diagnostics: recorder.diagnostics }
}

pub fn run_timeline(program: &str, actions: &[TimelineAction]) -> TimelineOutput {
    run_with_rules(&NodeRules::default(), program, actions)
}

pub const N1: ProcessId = ProcessId(0);
pub const N2: ProcessId = ProcessId(1);
pub const N3: ProcessId = ProcessId(2);
pub const C1: ProcessId = ProcessId(3);

pub fn send_go(world: &mut World) {
    let body = Value::map([("type", Value::text("go"))]);
    world.send(C1, N1, Arc::new(Payload::Body(body)));
}
