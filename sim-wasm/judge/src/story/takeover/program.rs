//! Writes the text of a program in which some of our functions take over from the learner's at a given time.
//!
//! This reads lines, not syntax. A text that it gets wrong doesn't load or doesn't fail, and then proves nothing.

use std::collections::BTreeSet;
use trace::Time;
use worker_api::{ProgramFile, main_file, split_files};

/// The learner's program registers its own handlers and timers.
const REGISTRATIONS: [&str; 3] = ["@", "every(", "after("];

/// Returns the name of the top-level function that begins in this line.
fn function_name(line: &str) -> Option<&str> {
    let definition = line.strip_prefix("async ").unwrap_or(line).strip_prefix("def ")?;
    Some(definition.split_once('(')?.0)
}

/// The moment from which a node calls our functions. The default is its first call.
#[derive(Clone, Copy, Default)]
pub struct TakeoverStart {
    /// A whole millisecond on the node's wall clock.
    pub clock: Time,
    /// This many calls in that millisecond are still the learner's.
    pub own_calls: usize,
}

impl TakeoverStart {
    /// Returns the Python function that each call asks.
    fn test(self) -> String {
        let clock = self.clock.as_ms();
        format!(
            "from sim import clock as _takeover_clock
_takeover_calls = []
def _takes_over():
    if _takeover_clock() == {clock}:
        _takeover_calls.append(None)
    return _takeover_clock() > {clock} or len(_takeover_calls) > {}
",
            self.own_calls
        )
    }
}

/// The learner's program and our solution.
pub struct ProgramMixer<'a> {
    own: &'a str,
    main: ProgramFile<'a>,
    solution: &'a str,
    /// The top-level functions that both have.
    pub common: BTreeSet<&'a str>,
}

impl<'a> ProgramMixer<'a> {
    pub fn new(own: &'a str, solution: &'a str) -> Self {
        let mut files = split_files(own);
        let main_path = main_file(&files).map_or("", |main| main.path);
        let index =
            files.iter().position(|file| file.path == main_path).expect("the main file is one of the files");
        let main = files.swap_remove(index);
        let solution = split_files(solution)[0].text;
        let is_ours = |name: &&str| solution.lines().any(|line| function_name(line) == Some(name));
        let common = main.text.lines().filter_map(function_name).filter(is_ours).collect();
        Self { own, main, solution, common }
    }

    /// Returns the common function that has a line of the learner's program. Lines count from 1.
    pub fn function_at(&self, line: u32) -> Option<&'a str> {
        let index = (line as usize).checked_sub(self.main.line_offset + 1)?;
        let lines = Vec::from_iter(self.main.text.lines());
        let starts_statement =
            |text: &&&str| text.starts_with(|first: char| first.is_alphabetic() || first == '_');
        let start = lines.get(..=index)?.iter().rfind(starts_statement)?;
        function_name(start).filter(|name| self.common.contains(name))
    }

    /// From `start` on, a call of one of `functions` runs ours.
    pub fn mix(&self, functions: &[&str], start: TakeoverStart) -> String {
        let mut text = start.test();
        for line in self.solution.lines() {
            let registers =
                REGISTRATIONS.iter().any(|word| line.starts_with(word)) && !line.starts_with("@dataclass");
            match function_name(line).filter(|name| self.common.contains(name)) {
                Some(_) => text += &line.replacen("def ", "def _our_", 1),
                None if registers => {}
                None => text += line,
            }
            text.push('\n');
        }
        for line in self.main.text.lines() {
            match function_name(line).filter(|name| functions.contains(name)) {
                // The learner's decorators now stand above the switch.
                Some(name) => {
                    text += &self.switch(name, line.starts_with("async "));
                    text += &line.replacen("def ", "def _own_", 1);
                }
                None => text += line,
            }
            text.push('\n');
        }
        self.own.replacen(self.main.text, &text, 1)
    }

    fn switch(&self, name: &str, is_own_async: bool) -> String {
        let is_ours_async =
            self.solution.lines().any(|line| function_name(line) == Some(name) && line.starts_with("async "));
        let call = |prefix: &str, is_async: bool| {
            let wait = if is_async && is_own_async { "await " } else { "" };
            format!("return {wait}{prefix}{name}(*arguments, **keywords)")
        };
        let kind = if is_own_async { "async def" } else { "def" };
        let ours = call("_our_", is_ours_async);
        let own = call("_own_", is_own_async);
        format!("{kind} {name}(*arguments, **keywords):\n    if _takes_over():\n        {ours}\n    {own}\n")
    }
}
