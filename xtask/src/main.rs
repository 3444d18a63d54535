//! `netsplit-xtask <command>`: 0 when all is well, 1 when something failed, 2 when it was not asked
//! rightly.

use std::process::ExitCode;
use xtask::arguments::{DevCommand, USAGE, parse};
use xtask::{bench, digests, mutate, new, pack, run, tidy, verify};

/// Counts what is allocated, so that a program that takes memory without end is stopped and told.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

fn main() -> ExitCode {
    if let Err(message) = monty_alloc::set_hard_limit(None) {
        eprintln!("memory will not be limited: {message}");
    }
    let command = match parse(std::env::args_os().skip(1)) {
        Ok(command) => command,
        Err(message) => {
            eprintln!("{message}\n\n{USAGE}");
            return ExitCode::from(2);
        }
    };
    match execute(&command) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(message) => {
            eprintln!("{message}");
            ExitCode::from(2)
        }
    }
}

/// Whether all was well; `Err` when the command could not even begin.
fn execute(command: &DevCommand) -> Result<bool, String> {
    match command {
        DevCommand::Help => {
            println!("{USAGE}");
            Ok(true)
        }
        DevCommand::Verify(options) => verify::command(options),
        DevCommand::Run(options) => run::command(options),
        DevCommand::Mutate(options) => mutate::command(options),
        DevCommand::Pack { root, output_folder } => pack::command(root, output_folder),
        DevCommand::Digests { root, count, json } => digests::command(root, *count, *json),
        DevCommand::New { root, id } => new::command(root, id),
        DevCommand::Tidy { root } => tidy::command(root),
        DevCommand::Bench { json } => bench::command(json.as_deref()),
    }
}
