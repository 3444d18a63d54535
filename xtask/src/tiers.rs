//! `./dev test`: chooses the stages of a tier, and runs two at once, because linking and browsers often leave a core idle.

use crate::setup::{WASI_TARGET, need_from_rustup, need_site_tools};
use crate::shell::{self, DevError, DevResult, RunCommand as _, cache_folder, variable};
use crate::stages::{self, StageReport, TestCounts};
use crate::test_tools::{TestTool, provide};
use std::ffi::OsString;
use std::fs;
use std::path::PathBuf;
use std::sync::Mutex;

/// The quick tier proves this many tasks besides the changed ones.
const SAMPLED_TASKS: &str = "4";
/// A fresh clone in CI can't tell where a push begins, so it takes the commits of this span of time.
const PUSH_SECONDS: u64 = 6 * 60 * 60;

/// Commands that run in turn. If the first one fails, the others can't run.
type StageChain<'a> = Vec<Vec<&'a str>>;

pub fn command(arguments: &[&str]) -> DevResult {
    let is_quick =
        match arguments {
            [] => true,
            ["--all"] => false,
            _ => return Err(
                "./dev test takes only the option --all. ./dev help lists the stages that you can run alone"
                    .into(),
            ),
        };
    let mut environment = install_tools()?;
    environment.push(("NETSPLIT_TIER".to_owned(), if is_quick { "quick" } else { "all" }.into()));
    let cache = format!("--cache={}", proofs_folder().display());
    let since = base_commit().map(|commit| format!("--since={commit}"));
    let chains = if is_quick { quick_tier(&cache, since.as_deref()) } else { full_tier(&cache) };
    let mut reports = run_chains(chains, &environment)?;
    if has_passed(&reports, "verify") && has_passed(&reports, "lint") {
        record_commit()?;
    }
    // This stage replaces the program that the others use.
    if !is_quick && has_passed(&reports, "build") {
        reports.push(stages::run(&["archive"], &environment)?);
    }
    summarize(&reports)
}

fn quick_tier<'a>(cache: &'a str, since: Option<&'a str>) -> Vec<StageChain<'a>> {
    vec![
        vec![vec!["clippy"]],
        vec![vec!["fmt"]],
        vec![vec!["tidy"]],
        vec![[&["lint"], since.as_slice()].concat()],
        vec![vec!["build", "--quick"], vec!["browser"], vec!["journeys"]],
        vec![vec!["unit"]],
        vec![vec!["solutions", cache]],
        vec![[&["verify", cache, "--sample", SAMPLED_TASKS], since.as_slice()].concat()],
    ]
}

fn full_tier(cache: &str) -> Vec<StageChain<'_>> {
    let mut chains = vec![
        vec![vec!["unit", "--", "--include-ignored"]],
        vec![vec!["build"], vec!["browser"], vec!["journeys"]],
        vec![vec!["verify", cache]],
    ];
    chains.extend(["fmt", "tidy", "lint", "clippy", "clippy-wasm", "compiler"].map(|name| vec![vec![name]]));
    chains
}

/// Two stages must not install the same tool at once. Returns the advice for the tools that are still missing.
fn install_tools() -> DevResult<Vec<(String, OsString)>> {
    need_site_tools()?;
    for (kind, name) in [("target", WASI_TARGET), ("component", "clippy"), ("component", "rustfmt")] {
        need_from_rustup(kind, name)?;
    }
    let mut environment = provide(&TestTool::ALL)?;
    environment.retain(|(name, _)| name.starts_with("NETSPLIT_NO_"));
    Ok(environment)
}

fn proofs_folder() -> PathBuf {
    cache_folder().join("verified")
}

/// Returns the commit from which the quick tier counts changes. Without one, everything counts as changed.
fn base_commit() -> Option<String> {
    let proved = fs::read_to_string(proofs_folder().join("last-commit")).ok();
    let before_push = variable("CI").and_then(|_| commit_before_push());
    let parents = ["@{upstream}^", "HEAD^"].map(|parent| Some(parent.to_owned()));
    let candidates = [variable("NETSPLIT_SINCE"), proved, before_push].into_iter().chain(parents);
    let shared_with = |commit: String| shell::command("git merge-base HEAD").arg(commit.trim()).probe();
    candidates.flatten().find_map(shared_with)
}

fn commit_before_push() -> Option<String> {
    let last_commit_time: u64 = shell::command("git log -1 --format=%ct").probe()?.parse().ok()?;
    let push_start = last_commit_time.saturating_sub(PUSH_SECONDS);
    shell::command(&format!("git rev-list -1 --first-parent --min-age={push_start} HEAD")).probe()
}

fn record_commit() -> DevResult {
    if shell::command("git status --porcelain -- tracks *.py").probe().as_deref() == Some("") {
        fs::create_dir_all(proofs_folder())?;
        fs::write(proofs_folder().join("last-commit"), shell::command("git rev-parse HEAD").read()?)?;
    }
    Ok(())
}

fn has_passed(reports: &[StageReport], name: &str) -> bool {
    reports.iter().any(|report| report.name == name && report.counts.failed == 0)
}

fn run_chains(
    chains: Vec<StageChain<'_>>,
    environment: &[(String, OsString)],
) -> DevResult<Vec<StageReport>> {
    let waiting = Mutex::new(chains.into_iter());
    let next_chain = || waiting.lock().expect("no lane panics with the lock").next();
    let lane = || -> DevResult<Vec<StageReport>> {
        let mut reports = Vec::new();
        while let Some(chain) = next_chain() {
            for words in &chain {
                reports.push(stages::run(words, environment)?);
                if !has_passed(&reports, chain[0][0]) {
                    break;
                }
            }
        }
        Ok(reports)
    };
    std::thread::scope(|scope| {
        let other_lane = scope.spawn(lane);
        let mut reports = lane()?;
        reports.extend(other_lane.join().expect("a lane returns its errors")?);
        reports.sort_by(|first, second| first.name.cmp(&second.name));
        Ok(reports)
    })
}

fn summarize(reports: &[StageReport]) -> DevResult {
    reports.iter().flat_map(|report| &report.skips).for_each(|test| println!("skipped: {test}"));
    let mut total = TestCounts::default();
    for report in reports {
        println!("{report}");
        total.passed += report.counts.passed;
        total.failed += report.counts.failed;
        total.skipped += report.counts.skipped;
    }
    println!("{total}");
    if total.failed == 0 { Ok(()) } else { Err(DevError::REPORTED) }
}
