//! The `netsplit-xtask` executable. It exits with 0 on success, 1 if a check failed, and 2 if the command
//! couldn't run.

use netsplit::{mutate, new, run, verify};
use std::process::ExitCode;
use xtask::arguments::{DevCommand, USAGE, parse};
use xtask::{digests, random_sessions, tidy};

/// This allocator enforces the interpreter's memory limit.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

fn main() -> ExitCode {
    exit_quietly_on_closed_pipe();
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

/// Ends the process like other Unix tools when its reader stops early, as in `./dev run ... | head`. Rust
/// ignores SIGPIPE, so `println!` panics instead, and restoring the signal would need unsafe code.
fn exit_quietly_on_closed_pipe() {
    const KILLED_BY_SIGPIPE: i32 = 141;
    let report = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let message = panic.payload_as_str().unwrap_or_default();
        if message.starts_with("failed printing to") && message.contains("Broken pipe") {
            std::process::exit(KILLED_BY_SIGPIPE);
        }
        report(panic);
    }));
}

/// Returns whether the command's checks passed, or an error if it couldn't run.
fn execute(command: &DevCommand) -> Result<bool, String> {
    match command {
        DevCommand::Help => {
            println!("{USAGE}");
            Ok(true)
        }
        DevCommand::Verify(options) => verify::command(options),
        DevCommand::Run(options) => run::command(options),
        DevCommand::Mutate(options) => mutate::command(options),
        DevCommand::Pack { root, output_folder } => {
            println!("{}", tracks::write_packs(root, output_folder)?);
            Ok(true)
        }
        DevCommand::Digests { root, task, count, json } => digests::command(root, task, *count, *json),
        DevCommand::RandomSessions { count } => random_sessions::command(*count),
        DevCommand::New { root, id } => new::command(root, id),
        DevCommand::Tidy { root } => tidy::command(root),
    }
}
