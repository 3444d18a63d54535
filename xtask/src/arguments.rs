//! Parses the command line.

use lexopt::Arg::{Long, Short, Value};
use lexopt::{Parser, ValueExt};
use netsplit::mutate::MutateOptions;
use netsplit::run::RunOptions;
use netsplit::verify::{Shard, VerifyOptions};
use std::ffi::OsString;
use std::path::PathBuf;

/// The text of `--help`.
pub const USAGE: &str = "\
verify [track[/task]] [--sample N] [--shard i/n] [--seeds N] [--changed] [--solutions] [--bless]
       [--scenario NAME] [--json FILE] [--table FILE]
    Verify tasks: programs that do nothing fail, the solution passes, every mistake fails its check.
    It also plays the steps of all demos. `verify demos/SLUG` prints the texts and views of each step.
    --sample N    verify the tasks that changed since the last release, and N others; the sample differs per commit
    --shard i/n   verify one part of n, for several machines
    --seeds N     run the solution on seeds 1 to N (default: 3)
    --changed     run it on 20 seeds for tasks that differ from the last commit
    --solutions   run solutions only
    --scenario NAME  run solutions only, and only in this scenario
    --bless       record first how each mistake fails, in mistakes/seen.toml
    --json FILE   write the results as JSON
    --table FILE  write the results as Markdown
run <track/task> <program.py> [--seed N] [--scenario NAME] [--trace] [--record FILE | --replay FILE]
       [--story] [--seeds N] [--search [--no-reductions]]
    Run a program as the page does.
    --trace       print everything that happened
    --record FILE record the random choices of a run, such as losses and latencies
    --replay FILE run the program with recorded choices
    --story       shrink the first failure, and tell it step by step
    --seeds N     try N seeds, each with a subset of the faults, and print the first failure of each check
    --search      try all orders of events in the task's searches
    --no-reductions  search without sleep sets and symmetry
new <track/task>
    Create the files of a new task.
mutate <track[/task]>
    Change one thing at a time in solutions, and list the changes that no scenario notices.
pack <folder>
    Write the packs that the page fetches.
digests [task] [--count N] [--json] [--live]
    Print the digests of the solutions' traces, to compare them with another machine's.
    --live        print the requests and responses of random live sessions instead
tidy [folder]
    Check the rules of CONTRIBUTING.md that a program can check.

Commands that read the course take --root DIR (default: tracks).";

/// A command with its options, as described in [`USAGE`]. `root` is the course's folder, except for `Tidy`,
/// where it is the repository.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DevCommand {
    Help,
    Verify(VerifyOptions),
    Run(RunOptions),
    Mutate(MutateOptions),
    Pack { root: PathBuf, output_folder: PathBuf },
    Digests { root: PathBuf, task: String, count: usize, json: bool },
    RandomSessions { count: usize },
    New { root: PathBuf, id: String },
    Tidy { root: PathBuf },
}

/// The union of all commands' arguments. [`COMMANDS`] lists the ones that each command accepts.
#[derive(Default)]
struct ParsedOptions {
    positional: Vec<String>,
    root: Option<PathBuf>,
    json_file: Option<PathBuf>,
    table: Option<PathBuf>,
    seeds: Option<u32>,
    seed: Option<u64>,
    count: Option<usize>,
    sample: Option<usize>,
    shard: Option<Shard>,
    scenario: Option<String>,
    record: Option<PathBuf>,
    replay: Option<PathBuf>,
    changed: bool,
    solutions: bool,
    bless: bool,
    live: bool,
    trace: bool,
    story: bool,
    search: bool,
    no_reductions: bool,
    json: bool,
}

/// Each command with its options and its number of positional arguments.
const COMMANDS: [(&str, &[&str], std::ops::RangeInclusive<usize>); 7] = [
    (
        "verify",
        &["root", "sample", "shard", "seeds", "changed", "solutions", "scenario", "bless", "json", "table"],
        0..=1,
    ),
    (
        "run",
        &[
            "root",
            "seed",
            "scenario",
            "trace",
            "record",
            "replay",
            "storm",
            "story",
            "seeds",
            "search",
            "no-reductions",
        ],
        2..=2,
    ),
    ("new", &["root"], 1..=1),
    ("mutate", &["root"], 1..=1),
    ("pack", &["root"], 1..=1),
    ("digests", &["root", "count", "json", "live"], 0..=1),
    ("tidy", &[], 0..=1),
];

/// Parses the arguments that follow the program name. An error is a message for the user.
pub fn parse(arguments: impl IntoIterator<Item = OsString>) -> Result<DevCommand, String> {
    let mut arguments = arguments.into_iter();
    let Some(name) = arguments.next() else { return Ok(DevCommand::Help) };
    let name = name.to_string_lossy().into_owned();
    if ["help", "-h", "--help"].contains(&name.as_str()) {
        return Ok(DevCommand::Help);
    }
    let Some((_, options, arity)) = COMMANDS.iter().find(|(known, ..)| *known == name) else {
        return Err(format!("There is no command {name:?}."));
    };
    let Some(parsed) =
        parse_options(&name, options, arguments).map_err(|error| format!("{name}: {error}"))?
    else {
        return Ok(DevCommand::Help);
    };
    if !arity.contains(&parsed.positional.len()) {
        return Err(format!("{name} takes {}, not {}.", describe_arity(arity), parsed.positional.len()));
    }
    Ok(build_command(&name, parsed))
}

/// Returns a text such as `1 argument` or `0 to 1 arguments`.
fn describe_arity(arity: &std::ops::RangeInclusive<usize>) -> String {
    match (arity.start(), arity.end()) {
        (1, 1) => "1 argument".to_owned(),
        (min, max) if min == max => format!("{max} arguments"),
        (min, max) => format!("{min} to {max} arguments"),
    }
}

/// Returns `None` if the user asks for help.
fn parse_options(
    name: &str,
    options: &[&str],
    arguments: impl Iterator<Item = OsString>,
) -> Result<Option<ParsedOptions>, lexopt::Error> {
    let mut parsed = ParsedOptions::default();
    let mut parser = Parser::from_args(arguments);
    while let Some(argument) = parser.next()? {
        match argument {
            Value(value) => parsed.positional.push(value.string()?),
            Short('h') | Long("help") => return Ok(None),
            Long(option) if options.contains(&option) => {
                let option = option.to_owned();
                parsed.set(name, &option, &mut parser)?;
            }
            other => return Err(other.unexpected()),
        }
    }
    Ok(Some(parsed))
}

impl ParsedOptions {
    fn set(&mut self, command: &str, option: &str, parser: &mut Parser) -> Result<(), lexopt::Error> {
        match option {
            "changed" => self.changed = true,
            "solutions" => self.solutions = true,
            "live" => self.live = true,
            "bless" => self.bless = true,
            "story" => self.story = true,
            "search" => self.search = true,
            "no-reductions" => self.no_reductions = true,
            "trace" => self.trace = true,
            "json" if command == "digests" => self.json = true,
            "json" => self.json_file = Some(parser.value()?.into()),
            "table" => self.table = Some(parser.value()?.into()),
            "root" => self.root = Some(parser.value()?.into()),
            "seeds" => self.seeds = Some(parser.value()?.parse_with(parse_positive)?),
            "seed" => self.seed = Some(parser.value()?.parse()?),
            "count" => self.count = Some(parser.value()?.parse()?),
            "sample" => self.sample = Some(parser.value()?.parse()?),
            "shard" => self.shard = Some(parser.value()?.parse_with(Shard::parse)?),
            "record" => self.record = Some(parser.value()?.into()),
            // `--storm` is the name in the first release.
            "replay" | "storm" => self.replay = Some(parser.value()?.into()),
            "scenario" => self.scenario = Some(parser.value()?.string()?),
            other => return Err(lexopt::Error::UnexpectedOption(other.to_owned())),
        }
        Ok(())
    }
}

fn parse_positive(text: &str) -> Result<u32, String> {
    text.parse().ok().filter(|number| *number > 0).ok_or_else(|| "expected a positive number".to_owned())
}

fn run_options(root: PathBuf, task: String, program: PathBuf, parsed: ParsedOptions) -> RunOptions {
    let ParsedOptions { seed, scenario, trace, record, replay, seeds, story, search, no_reductions, .. } =
        parsed;
    let (seed, reduces) = (seed.unwrap_or(1), !no_reductions);
    RunOptions { root, task, program, seed, scenario, trace, record, replay, seeds, story, search, reduces }
}

fn build_command(name: &str, mut parsed: ParsedOptions) -> DevCommand {
    let (root, count) =
        (parsed.root.take().unwrap_or_else(|| PathBuf::from("tracks")), parsed.count.unwrap_or(100));
    let mut positional = std::mem::take(&mut parsed.positional).into_iter();
    let (first, second) = (positional.next().unwrap_or_default(), positional.next().unwrap_or_default());
    // Shell completion adds a slash to the name of a track or a task.
    let filter = first.trim_end_matches('/').to_owned();
    match name {
        "verify" => DevCommand::Verify(VerifyOptions {
            root,
            filter: (!first.is_empty()).then_some(filter),
            sample: parsed.sample,
            shard: parsed.shard.unwrap_or_default(),
            seeds: parsed.seeds,
            changed: parsed.changed,
            solutions: parsed.solutions,
            scenario: parsed.scenario,
            bless: parsed.bless,
            json: parsed.json_file,
            table: parsed.table,
        }),
        "run" => DevCommand::Run(run_options(root, first, second.into(), parsed)),
        "mutate" => DevCommand::Mutate(MutateOptions { root, filter }),
        "new" => DevCommand::New { root, id: first },
        "pack" => DevCommand::Pack { root, output_folder: first.into() },
        "digests" if parsed.live => DevCommand::RandomSessions { count },
        "digests" => DevCommand::Digests { root, task: filter, count, json: parsed.json },
        _ => DevCommand::Tidy { root: if first.is_empty() { ".".into() } else { first.into() } },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_line(line: &str) -> Result<DevCommand, String> {
        parse(line.split_whitespace().map(OsString::from))
    }

    #[test]
    fn options_can_come_before_and_after_positional_arguments() {
        let expected = VerifyOptions {
            root: "t".into(),
            filter: Some("01-messages/echo".to_owned()),
            sample: Some(40),
            shard: Shard { index: 2, count: 3 },
            seeds: Some(20),
            changed: true,
            solutions: false,
            scenario: None,
            bless: true,
            json: Some("out.json".into()),
            table: None,
        };
        let line = "verify --seeds 20 01-messages/echo/ --sample 40 --shard 2/3 --changed --bless --json out.json --root=t";
        assert_eq!(parse_line(line), Ok(DevCommand::Verify(expected)));
    }

    #[test]
    fn every_command_parses_with_minimal_arguments() {
        for line in [
            "verify",
            "verify --solutions",
            "verify a/b --scenario calm",
            "run a/b p.py",
            "run a/b p.py --record s.json --scenario calm",
            "run a/b p.py --replay s.json",
            "new a/b",
            "mutate a/b",
            "pack d",
            "digests",
            "tidy",
            "help",
            "verify -h",
            "",
        ] {
            assert!(parse_line(line).is_ok(), "{line}");
        }
    }

    #[test]
    fn invalid_arguments_are_named_in_the_error() {
        let cases = [
            ("prove", "There is no command \"prove\"."),
            ("run a/b", "run takes 2 arguments, not 1."),
            ("verify a b", "verify takes 0 to 1 arguments, not 2."),
            ("verify --seed 3", "verify: invalid option '--seed'"),
            ("verify --shard 3/2", "verify: cannot parse argument \"3/2\": write i/n, with i from 1 to n"),
            ("verify --seeds 0", "verify: cannot parse argument \"0\": expected a positive number"),
        ];
        for (line, message) in cases {
            assert_eq!(parse_line(line), Err(message.to_owned()), "{line}");
        }
    }
}
