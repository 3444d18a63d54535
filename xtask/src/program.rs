//! Runs the program `netsplit` from the checkout. It has no site inside, so this builds one for the commands that need it.

use crate::cargo;
use crate::shell::{DevResult, RunCommand as _, absolute, executable};
use crate::site::{self, SiteKind};
use std::path::Path;

pub fn run(caller: &Path, arguments: &[&str]) -> DevResult {
    let [program] = cargo::build(["netsplit"])?;
    let netsplit = || {
        let mut command = executable(&program);
        command.args(arguments).current_dir(caller);
        command
    };
    let has_option = |name| arguments.iter().any(|argument| argument.split('=').next() == Some(name));
    // A build takes minutes, so a trial without a site first shows that the arguments are right.
    let misses_site = || -> DevResult<bool> {
        let trial = netsplit().env("NETSPLIT_DIST", "/nowhere").output()?;
        Ok(String::from_utf8_lossy(&trial.stderr).contains("no built site"))
    };
    match arguments.first().copied() {
        _ if has_option("--from") => {}
        Some("site" | "single") if misses_site()? => site::build(SiteKind::Published, &[])?,
        Some("serve") if misses_site()? => site::build(SiteKind::Preview, &[])?,
        Some("run" | "test") if has_option("--open") => site::build(SiteKind::Preview, &[])?,
        _ => {}
    }
    netsplit().hand_over()
}

/// The short forms, such as `./dev run`, also find a file by its path in the checkout.
pub fn run_with_checkout_paths(caller: &Path, arguments: &[&str]) -> DevResult {
    let resolve = |&argument: &&str| {
        let is_path = argument.contains(['/', '.']) || argument == "dist";
        if is_path && !caller.join(argument).exists() && Path::new(argument).exists() {
            absolute(argument).display().to_string()
        } else {
            argument.to_owned()
        }
    };
    let resolved: Vec<String> = arguments.iter().map(resolve).collect();
    run(caller, &resolved.iter().map(String::as_str).collect::<Vec<_>>())
}
