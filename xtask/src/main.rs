//! The `netsplit-xtask` executable.

use clap::Parser as _;
use std::process::ExitCode;

/// This allocator enforces the interpreter's memory limit.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

fn main() -> ExitCode {
    netsplit::cli::run_program(|| xtask::cli::XtaskCommand::parse().execute())
}
