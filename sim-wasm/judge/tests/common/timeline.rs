//! Playing a program in a world that a director written in Rust does everything to that an engine can.

use engine::{Director, DirectorInput, Engine, Limits, Process, Random, World};
use python::{NodeProgram, NodeRules, ScriptNodes};
use std::sync::Arc;
use trace::{Diagnostic, EventKind, Payload, ProcessId, ProcessKind, Time, Value};

/// Everything that the programs use.
pub const IMPORTS: &str = "from sim import node, send, reply, rpc, sleep, every, after, now, clock, interval, work, mailbox, disk, connect, sign, verify, crypto, log\n";

/// What is done to the world when its time has come, in milliseconds.
pub type TimelineAction = (u64, fn(&mut World));

/// Three nodes play the program; acts are done at their times, and the run ends a second after the last.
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

/// What came of a play: what the nodes said, and what went wrong.
pub struct TimelineOutput {
    pub log_lines: Vec<String>,
    pub diagnostics: Vec<Diagnostic>,
}

impl TimelineOutput {
    /// The lines said, when nothing went wrong.
    pub fn log_lines(&self) -> Vec<&str> {
        assert!(self.diagnostics.is_empty(), "{:#?}", self.diagnostics);
        self.log_lines.iter().map(String::as_str).collect()
    }
}

pub fn run_with_rules(rules: &NodeRules, program: &str, actions: &[TimelineAction]) -> TimelineOutput {
    let nodes = ScriptNodes::new(NodeProgram::single(&format!("{IMPORTS}{program}")).expect("it parses"));
    let node = |_| Some(Box::new(nodes.node(rules).expect("nothing is withheld")) as Box<dyn Process>);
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

/// The client tells n1 to go.
pub fn send_go(world: &mut World) {
    let body = Value::map([("type", Value::text("go"))]);
    world.send(C1, N1, Arc::new(Payload::Body(body)));
}
