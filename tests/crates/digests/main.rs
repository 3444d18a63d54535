//! The command line of `./dev digests`.

use clap::Parser;
use digests::{random_sessions, solutions};
use netsplit::course::CourseOption;
use std::process::ExitCode;

/// Print the digests of the solutions' traces, to compare them with another machine's
#[derive(Debug, Parser)]
#[command(bin_name = "./dev digests", args_override_self = true)]
struct DigestOptions {
    /// The task [default: all tasks]
    task: Option<String>,
    /// Print at least N rows
    #[arg(long, value_name = "N", default_value_t = 100)]
    count: usize,
    /// Print the rows as JSON
    #[arg(long)]
    json: bool,
    /// Print the requests and responses of random live sessions instead
    #[arg(long)]
    live: bool,
    #[command(flatten)]
    course: CourseOption,
}

fn main() -> ExitCode {
    let DigestOptions { task, count, json, live, course } = DigestOptions::parse();
    netsplit::cli::run_program(|| {
        if live {
            random_sessions::command(count)
        } else {
            solutions::command(&course, task.as_deref(), count, json)
        }
    })
}
