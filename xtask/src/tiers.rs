//! `./dev test`: chooses the jobs of a tier, and runs two at once, because linking and browsers often leave a core idle.

use crate::history::TestedChange;
use crate::jobs::{self, JobReport, TestCounts, TestTime, format_seconds};
use crate::setup::need_site_tools;
use crate::shell::{DevError, DevResult, cache_folder, info};
use crate::test_binary::PASSES_VARIABLE;
use crate::test_tools::{TestTool, provide};
use crate::toolchain::{WASI_TARGET, need_component, need_target};
use std::ffi::OsString;
use std::sync::Mutex;

/// Without a history, no Python program counts as changed. The lint then checks this track.
const LINTED_TRACK: &str = "02-identifiers";
/// The summary names this many of the slowest tests.
const SLOWEST_COUNT: usize = 20;

/// Commands that run in turn. If the first one fails, the others can't run.
type JobChain<'a> = Vec<Vec<&'a str>>;

pub fn command(arguments: &[&str]) -> DevResult {
    let is_quick =
        match arguments {
            [] => true,
            ["--all"] => false,
            _ => return Err(
                "./dev test takes only the option --all. ./dev help lists the jobs that you can run alone"
                    .into(),
            ),
        };
    run(is_quick).map(drop)
}

/// Prints the summary, and fails if a test has failed.
pub fn run(is_quick: bool) -> DevResult<Vec<JobReport>> {
    let mut environment = install_tools()?;
    environment.push(("NETSPLIT_TIER".to_owned(), if is_quick { "quick" } else { "all" }.into()));
    // The site under test goes into the archives, so it must have no address.
    environment.push(("NETSPLIT_URL".to_owned(), OsString::new()));
    let cache = format!("--cache={}", cache_folder().join("verified").display());
    let change = TestedChange::find()?;
    let base = change.as_ref().map(|change| change.base.as_str());
    environment.push(("NETSPLIT_SINCE".to_owned(), base.unwrap_or_default().into()));
    if let Some(change) = change.as_ref().filter(|_| is_quick) {
        environment.push((PASSES_VARIABLE.to_owned(), change.passes_folder()?.into()));
    }
    let chains = if is_quick { quick_tier(&cache, change.as_ref())? } else { full_tier(&cache) };
    let mut reports = run_chains(chains, &environment)?;
    // This job replaces the program that the others use.
    if !is_quick && has_passed(&reports, "build") {
        reports.push(jobs::run(&["archive"], &environment)?);
    }
    summarize(&reports)?;
    let incomplete: Vec<&str> =
        reports.iter().filter(|report| report.is_incomplete()).map(|report| report.name.as_str()).collect();
    if !incomplete.is_empty() {
        info(&format!(
            "not passed, because tests were skipped: {}. The next run tests these changes again",
            incomplete.join(", ")
        ));
        return Ok(reports);
    }
    change.as_ref().map_or(Ok(()), TestedChange::record_pass)?;
    Ok(reports)
}

/// The browser tests come last, because they can use all cores once the other lane has ended.
fn site_chain(build: Vec<&str>) -> JobChain<'_> {
    vec![build, vec!["journeys"], vec!["browser"]]
}

fn quick_tier<'a>(cache: &'a str, change: Option<&'a TestedChange>) -> DevResult<Vec<JobChain<'a>>> {
    let (lint, verify) = if let Some(base) = change.map(|change| change.base.as_str()) {
        info(&format!("running the fixed tests, and those for the changes since {base}"));
        (vec!["lint", "--since", base], vec!["verify", cache, "--sample=0", "--since", base])
    } else {
        info("running only the fixed tests, because these sources have no git history that shows changes");
        (vec!["lint", LINTED_TRACK], vec!["verify", "demos"])
    };
    let mut chains = vec![
        site_chain(vec!["build", "--quick"]),
        vec![vec!["clippy"]],
        vec![vec!["fmt"]],
        vec![vec!["tidy"]],
        vec![lint],
        vec![vec!["unit"]],
        vec![verify],
    ];
    if change.map_or(Ok(true), TestedChange::can_change_verdicts)? {
        chains.push(vec![vec!["solutions", cache]]);
    }
    Ok(chains)
}

fn full_tier(cache: &str) -> Vec<JobChain<'_>> {
    let mut chains = vec![
        vec![vec!["unit", "--", "--include-ignored"]],
        site_chain(vec!["build"]),
        vec![vec!["verify", cache]],
        vec![vec!["monty", "check"]],
    ];
    chains.extend(["fmt", "tidy", "lint", "clippy", "clippy-wasm", "compiler"].map(|name| vec![vec![name]]));
    chains
}

/// Two jobs must not install the same tool at once. Returns the advice for the tools that are still missing.
fn install_tools() -> DevResult<Vec<(String, OsString)>> {
    need_site_tools()?;
    need_target(WASI_TARGET)?;
    need_component("clippy")?;
    need_component("rustfmt")?;
    let mut environment = provide(&TestTool::ALL)?;
    environment.retain(|(name, _)| name.starts_with("NETSPLIT_NO_"));
    Ok(environment)
}

fn has_passed(reports: &[JobReport], name: &str) -> bool {
    reports.iter().any(|report| report.name == name && report.counts.failed == 0)
}

fn run_chains(chains: Vec<JobChain<'_>>, environment: &[(String, OsString)]) -> DevResult<Vec<JobReport>> {
    let waiting = Mutex::new(chains.into_iter());
    let next_chain = || waiting.lock().expect("no lane panics with the lock").next();
    let lane = || -> DevResult<Vec<JobReport>> {
        let mut reports = Vec::new();
        while let Some(chain) = next_chain() {
            for words in &chain {
                reports.push(jobs::run(words, environment)?);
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

fn print_slowest(reports: &[JobReport]) {
    let mut tests = Vec::from_iter(reports.iter().flat_map(|report| &report.times));
    tests.sort_by_key(|test| std::cmp::Reverse(test.seconds));
    for TestTime { seconds, name } in tests.into_iter().take(SLOWEST_COUNT) {
        println!("slow:        {}   {name}", format_seconds(*seconds));
    }
}

pub fn summarize(reports: &[JobReport]) -> DevResult {
    print_slowest(reports);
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
