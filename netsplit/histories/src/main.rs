//! The binary behind `./dev check` (`netsplit-histories check <check or model> FILE...`).

#![allow(clippy::disallowed_types, reason = "the wall clock only times checks and can't affect a verdict")]

use std::io::{ErrorKind, Write, stderr, stdout};
use std::process::ExitCode;
use std::time::Instant;

fn main() -> ExitCode {
    let start = Instant::now();
    let clock = || start.elapsed().as_secs_f64() * 1_000.0;
    let output = histories::command::run(std::env::args_os().skip(1), checkers::FAMILIES, &clock);
    match write!(stdout(), "{}", output.stdout).and(write!(stderr(), "{}", output.stderr)) {
        // A reader that stops early, such as `head`, doesn't change the verdict.
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            _ = writeln!(stderr(), "can't print the results: {error}");
            ExitCode::from(2)
        }
        _ => ExitCode::from(output.code),
    }
}
