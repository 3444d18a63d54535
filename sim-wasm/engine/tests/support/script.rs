//! Parses and runs text scenarios, which have one command per line.
//!
//! ```text
//! # a comment
//! seed 3
//! nodes n1 n2 as disk-server   programs as in `programs/`; without `as`: memory-server
//! claim every request gets a response
//! shows lost:                  text that appears only in the broken run
//! misses n1 ends               text that appears only in the other run
//! client latency 1             commands without `at` run first; see `commands.rs`
//! at 10 c1 calls n1 save 7
//! ! at 20 lose 1/3             the fault: left out of the first run
//! at 90 end
//! ```

use super::commands::GoldenDirector;
use engine::{Engine, Limits, Random, World};
use trace::{EventId, Time, Trace};

#[derive(Debug, Clone, Default)]
pub struct GoldenScript {
    pub seed: u64,
    pub claim: String,
    /// Text that must appear only in the run where the claim is broken.
    pub shows: Vec<String>,
    /// Text that must appear only in the run where the claim holds.
    pub misses: Vec<String>,
    /// Whether the marked lines are a fix instead of a fault.
    pub is_fix: bool,
    pub commands: Vec<ScriptCommand>,
}

#[derive(Debug, Clone)]
pub struct ScriptCommand {
    /// `None` runs the command before any process starts.
    pub at: Option<Time>,
    pub text: String,
    /// Whether the line starts with `!`.
    pub marked: bool,
}

impl GoldenScript {
    pub fn parse(text: &str) -> Self {
        let mut script = Self::default();
        let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        for line in lines {
            match line.split_once(' ').unwrap_or((line, "")) {
                ("seed", seed) => script.seed = seed.parse().expect("a seed is a number"),
                ("claim", claim) => claim.clone_into(&mut script.claim),
                ("shows", text) => script.shows.push(text.to_owned()),
                ("misses", text) => script.misses.push(text.to_owned()),
                ("fix", "") => script.is_fix = true,
                ("!", rest) => script.commands.push(parse_command(rest, true)),
                _ => script.commands.push(parse_command(line, false)),
            }
        }
        script
    }

    pub fn filtered(&self, keep: impl Fn(&ScriptCommand) -> bool) -> Self {
        let commands = self.commands.iter().filter(|command| keep(command)).cloned().collect();
        Self { commands, ..self.clone() }
    }

    pub fn run(&self) -> Trace {
        let chooser = Box::new(Random { seed: self.seed });
        let mut engine =
            Engine::new(World::new(chooser, Limits::default()), GoldenDirector::new(&self.commands));
        engine.run();
        engine.world.into_record().trace
    }
}

/// Formats a trace with one event per line.
pub fn transcript(trace: &Trace) -> String {
    let line = |(index, event): (u32, &trace::Event)| {
        format!("{:>10}  {}\n", event.at.to_string(), trace::describe(trace, EventId(index)))
    };
    (0..).zip(&trace.events).map(line).collect()
}

fn parse_command(line: &str, marked: bool) -> ScriptCommand {
    match line.strip_prefix("at ").and_then(|rest| rest.split_once(' ')) {
        Some((at, text)) => ScriptCommand { at: Some(ms(at)), text: text.to_owned(), marked },
        None => ScriptCommand { at: None, text: line.to_owned(), marked },
    }
}

/// Parses a time in milliseconds.
pub fn ms(text: &str) -> Time {
    Time::from_ms(number(text))
}

pub fn number<T: std::str::FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("{text:?} is not a valid number"))
}
