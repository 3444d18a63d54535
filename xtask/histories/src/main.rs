//! The binary behind `./dev check` (`netsplit-histories check <check or model> FILE...`) and a part of `./dev
//! bench` (`netsplit-histories bench <folder>`).

#![allow(clippy::disallowed_types, reason = "the wall clock only times checks and can't affect a verdict")]

use std::process::ExitCode;
use std::time::Instant;

fn main() -> ExitCode {
    let start = Instant::now();
    let clock = || start.elapsed().as_secs_f64() * 1_000.0;
    let output = histories::command::run(std::env::args_os().skip(1), checkers::FAMILIES, &clock);
    print!("{}", output.stdout);
    eprint!("{}", output.stderr);
    ExitCode::from(output.code)
}
