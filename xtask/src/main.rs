//! The commands of `./dev`, which starts this program in the checkout. Its first argument is the caller's folder.
//!
//! Architecture Invariant: this crate needs no published crate, so it builds in seconds. Cargo alone decides what to compile.

mod browser;
mod cargo;
mod download;
mod gate;
mod history;
mod jobs;
mod monty;
mod package;
mod program;
mod setup;
mod shell;
mod site;
mod test_binary;
mod test_tools;
mod tidy;
mod tiers;
mod toolchain;

use shell::{DevError, DevResult, RunCommand as _, command};
use site::SiteKind;
use std::path::Path;
use std::process::ExitCode;

const USAGE: &str = include_str!("usage.txt");

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let result = match &words[..] {
        [] | [_] | [_, "help" | "-h" | "--help", ..] => {
            print!("{USAGE}");
            Ok(())
        }
        [caller, name, arguments @ ..] => execute(Path::new(caller), name, arguments),
    };
    let Err(DevError { message, code }) = result else { return ExitCode::SUCCESS };
    if let Some(message) = message {
        eprintln!("dev: {message}");
    }
    ExitCode::from(code)
}

fn execute(caller: &Path, name: &str, arguments: &[&str]) -> DevResult {
    let whole_line = [&[name], arguments].concat();
    match name {
        "serve" | "watch" => site::serve(arguments),
        "build" if arguments == ["--quick"] => site::build(SiteKind::Tested, &[]),
        "build" => site::build(SiteKind::Published, arguments),
        "trunk-hook" => site::compile(),
        "site-tool" => cargo::run_site_tool(arguments),
        "netsplit" => program::run(caller, arguments),
        "run" | "check" | "single" => program::run_with_checkout_paths(caller, &whole_line),
        "new" | "verify" | "mutate" => program::run(Path::new("."), &whole_line),
        "pack" => cargo::program("netsplit-pack")?.args(arguments).hand_over(),
        "digests" => cargo::program("netsplit-digests")?.args(arguments).hand_over(),
        "install" => cargo::install(caller, arguments),
        "package" => package::command(caller, arguments),
        "monty" => monty::command(arguments),
        "test" => tiers::command(arguments),
        "gate" => gate::command(arguments),
        "version" => gate::check_version(),
        "fmt" => cargo::check_format(),
        "tidy" => tidy::command(Path::new(arguments.first().unwrap_or(&"."))),
        "clippy" => cargo::lint(),
        "clippy-wasm" => cargo::clippy_for_wasm(),
        "lint" => setup::need_npm().and_then(|()| command("npm run --silent lint --").args(arguments).run()),
        "unit" => cargo::test(arguments),
        "test-binary" => test_binary::run(arguments),
        "compiler" => cargo::test_compiler(),
        "solutions" => {
            program::run(Path::new("."), &[&["verify", "--solutions", "--seeds=1"], arguments].concat())
        }
        "archive" if arguments == ["--release"] => package::test_release(),
        "archive" => package::test_archive(),
        "browser" => browser::test(arguments),
        "journeys" => browser::journeys(arguments),
        "recipes" => browser::recipes(arguments),
        "shots" if arguments.len() == 1 => browser::page_sheet(arguments),
        "shots" | "sheets" | "pictures" => browser::take_pictures(name, arguments),
        "bench" => browser::bench(arguments),
        "bench-site" => browser::bench_site(arguments),
        "bench-search" => browser::bench_search(arguments),
        _ => Err(format!("there is no command {name}. These are the commands:\n{USAGE}").into()),
    }
}
