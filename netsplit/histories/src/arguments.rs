//! The arguments that say what to check, and how.

use checkers::formats::Format;
use std::path::PathBuf;
use trace::Value;

#[derive(Debug, Clone, PartialEq, clap::Args)]
pub struct CheckArguments {
    /// A check, or a model of `linearizable`: `queue` means `linearizable --set model=queue`
    #[arg(default_value = "", hide_default_value = true, requires = "files")]
    pub check: String,
    /// The files with the histories
    #[arg(value_name = "FILE")]
    pub files: Vec<PathBuf>,
    /// The format of the files [default: detected for each file]
    #[arg(long, value_parser = Format::by_name)]
    pub format: Option<Format>,
    /// Set an option of the check; a value that isn't valid JSON is a text
    #[arg(long, value_name = "NAME=JSON", value_parser = parse_option)]
    pub set: Vec<(String, Value)>,
    /// The most steps that a search may take; the same as --set budget=N
    #[arg(long, value_name = "N")]
    pub budget: Option<u32>,
    /// Print the full reasons instead of their first sentences
    #[arg(long)]
    pub long: bool,
    /// Run the check as WebAssembly in Node, as the page does; this needs a checkout of Netsplit
    #[arg(long)]
    pub wasm: bool,
    /// Print the checks, models and formats
    #[arg(long)]
    pub list: bool,
}

impl CheckArguments {
    #[must_use]
    pub fn options(&self) -> Vec<(String, Value)> {
        let budget = self.budget.map(|budget| ("budget".to_owned(), Value::Int(budget.into())));
        self.set.iter().cloned().chain(budget).collect()
    }
}

fn parse_option(text: &str) -> Result<(String, Value), String> {
    let (name, json) = text.split_once('=').ok_or("write NAME=JSON, such as model=\"queue\"")?;
    Ok((name.to_owned(), Value::from_json(json).unwrap_or_else(|_| Value::text(json))))
}
