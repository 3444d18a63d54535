//! Parses the command line.

use checkers::formats::Format;
use lexopt::Arg::{Long, Short, Value as Word};
use lexopt::{Parser, ValueExt};
use spelling::nearest;
use std::ffi::OsString;
use std::path::PathBuf;
use trace::Value;

pub const USAGE: &str = "\
./dev check <check or model> FILE... [options]
    Checks histories in files. Prints one line per history: the verdict, the time that the check took, the number of
    operations, the file, and the reason.
    You can name a model of `linearizable` instead of a check: `queue` means `linearizable --set model=queue`.

    --format F         the format of the files; by default, each file's format is detected
    --set NAME=JSON    sets an option of the check; can be repeated. A value that isn't valid JSON is a text
    --budget N         the same as --set budget=N: the most steps that a search may take
    --long             prints the full reasons instead of their first sentences
    --wasm             runs the check as wasm in Node, as the page does, instead of natively
    --json FILE        also writes the lines as JSON, with all results, witnesses and pictures
    --list             prints the checks, models and formats, like --help

    Exit code: 0 if all histories pass, 1 if one fails, 2 if one is unknown or can't be checked.";

#[derive(Debug, Clone, PartialEq)]
pub enum HistoriesCommand {
    /// Prints the usage and the list of checks.
    Help,
    /// Prints the available checks, models and formats.
    List,
    Check(CheckArguments),
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct CheckArguments {
    /// The name of a check or of a model.
    pub check: String,
    pub files: Vec<PathBuf>,
    /// With `None`, the format of each file is detected.
    pub format: Option<Format>,
    pub options: Vec<(String, Value)>,
    /// Whether to print the full reasons instead of their first sentences.
    pub long: bool,
    /// Whether to run the check as WebAssembly in Node.
    pub wasm: bool,
    /// A file to which the reports are also written as JSON.
    pub json: Option<PathBuf>,
}

const OPTIONS: [&str; 8] = ["format", "set", "budget", "long", "wasm", "json", "list", "help"];

/// Parses the arguments that follow the program's name.
///
/// # Errors
/// Returns a message that names the invalid argument.
pub fn parse(arguments: impl IntoIterator<Item = OsString>) -> Result<HistoriesCommand, String> {
    let mut parser = Parser::from_args(arguments);
    let to_message = |error: lexopt::Error| error.to_string();
    match parser.next().map_err(to_message)? {
        Some(Word(word)) if word == "check" => parse_check(&mut parser).map_err(to_message),
        None | Some(Short('h') | Long("help")) => Ok(HistoriesCommand::Help),
        Some(other) => Err(format!("{}; the command is `check`", other.unexpected())),
    }
}

fn parse_check(parser: &mut Parser) -> Result<HistoriesCommand, lexopt::Error> {
    let mut arguments = CheckArguments::default();
    let mut words = Vec::new();
    while let Some(argument) = parser.next()? {
        match argument {
            Word(word) => words.push(word),
            Short('h') | Long("help") => return Ok(HistoriesCommand::Help),
            Long("list") => return Ok(HistoriesCommand::List),
            Long("long") => arguments.long = true,
            Long("wasm") => arguments.wasm = true,
            Long("json") => arguments.json = Some(parser.value()?.into()),
            Long("format") => arguments.format = Some(parser.value()?.parse_with(Format::by_name)?),
            Long("set") => arguments.options.push(parser.value()?.parse_with(parse_option)?),
            Long("budget") => {
                let budget: u32 = parser.value()?.parse()?;
                arguments.options.push(("budget".to_owned(), Value::Int(i64::from(budget))));
            }
            Long(other) => {
                let suggestion = nearest(other, OPTIONS);
                return Err(format!("there is no option --{other}; did you mean --{suggestion}?").into());
            }
            other => return Err(other.unexpected()),
        }
    }
    let mut words = words.into_iter();
    arguments.check = match words.next() {
        None => return Ok(HistoriesCommand::Help),
        Some(word) => word.string()?,
    };
    arguments.files = words.map(PathBuf::from).collect();
    if arguments.files.is_empty() {
        return Err(format!("`{}` needs at least one file", arguments.check).into());
    }
    Ok(HistoriesCommand::Check(arguments))
}

/// Parses `name=json`. A value that is not valid JSON becomes a string.
fn parse_option(text: &str) -> Result<(String, Value), String> {
    let (name, json) = text
        .split_once('=')
        .ok_or_else(|| format!("--set needs NAME=JSON, such as model=\"queue\", not {text}"))?;
    Ok((name.to_owned(), Value::from_json(json).unwrap_or_else(|_| Value::text(json))))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_line(words: &str) -> Result<HistoriesCommand, String> {
        parse(words.split_whitespace().map(OsString::from))
    }

    #[test]
    fn every_option_is_parsed() {
        let words = "check kv a.edn --format edn --set absent=\"\" b.edn --budget 5 --long --wasm --json out.json \
                     --set model=queue";
        let expected = CheckArguments {
            check: "kv".to_owned(),
            files: vec!["a.edn".into(), "b.edn".into()],
            format: Some(Format::Jepsen),
            options: vec![
                ("absent".to_owned(), Value::text("")),
                ("budget".to_owned(), Value::Int(5)),
                ("model".to_owned(), Value::text("queue")),
            ],
            long: true,
            wasm: true,
            json: Some("out.json".into()),
        };
        assert_eq!(parse_line(words), Ok(HistoriesCommand::Check(expected)));
        for words in ["", "check", "--help", "check kv --help", "check -h"] {
            assert_eq!(parse_line(words), Ok(HistoriesCommand::Help), "{words}");
        }
        assert_eq!(parse_line("check --list"), Ok(HistoriesCommand::List));
    }

    #[test]
    fn an_invalid_command_line_gets_a_helpful_error() {
        let table = [
            ("check kv", "`kv` needs at least one file"),
            ("check kv a --formt x", "there is no option --formt; did you mean --format?"),
            ("check kv a --format ellle", "did you mean \"elle\"?"),
            ("check kv a --set model", "--set needs NAME=JSON, such as model=\"queue\", not model"),
            ("check kv a --budget many", "many"),
            ("judge kv", "the command is `check`"),
        ];
        for (words, expected) in table {
            let message = parse_line(words).unwrap_err();
            assert!(message.contains(expected), "{words}: {message}");
        }
    }
}
