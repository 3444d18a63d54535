//! `./dev gate`: all that must pass before a site or a release is published.
//!
//! Architecture Invariant: the workflows that publish run no test of their own. They only spread these parts over machines.

#![expect(clippy::disallowed_types, reason = "the summary shows how long the whole run took")]

use crate::jobs::{self, JobReport};
use crate::shell::{DevError, DevResult, info, variable};
use crate::test_tools::{TestTool, need_all};
use crate::{site, tiers};
use std::ffi::OsString;
use std::path::Path;
use std::time::Instant;
use std::{fmt, fs};

const SHARD_COUNT: usize = 8;
const VERSION: &str = env!("CARGO_PKG_VERSION");

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum GatePart {
    /// The changelog and the tag name the version of `Cargo.toml`.
    Version,
    /// The quick tier, and the journeys on the published site, which has the address in `NETSPLIT_URL`.
    Pages,
    /// The full tier, which builds the published site without an address.
    Full,
    /// A share of the browser tests for every task, track and demo, on the built site. Shards count from 1.
    Shard(usize),
    /// The release's archive for this system, with the built site inside.
    Archive,
}

impl fmt::Display for GatePart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Shard(number) => write!(f, "{number}/{SHARD_COUNT}"),
            named => f.write_str(&format!("{named:?}").to_lowercase()),
        }
    }
}

impl GatePart {
    fn shards() -> impl Iterator<Item = Self> {
        (1..=SHARD_COUNT).map(Self::Shard)
    }

    fn all() -> impl Iterator<Item = Self> {
        [Self::Version, Self::Pages, Self::Full].into_iter().chain(Self::shards()).chain([Self::Archive])
    }

    fn named(word: &str) -> DevResult<Vec<Self>> {
        if word == "shards" {
            return Ok(Self::shards().collect());
        }
        let known = format!(
            "version, pages, full, shards, 1/{SHARD_COUNT} to {SHARD_COUNT}/{SHARD_COUNT}, and archive"
        );
        let part = Self::all().find(|part| part.to_string() == word);
        Ok(vec![part.ok_or(format!("./dev gate has no part {word}. Its parts are {known}"))?])
    }

    fn run(self) -> DevResult<Vec<JobReport>> {
        match self {
            Self::Version => Ok(vec![self.job(&["version"])?]),
            Self::Pages => {
                need_all(&TestTool::ALL)?;
                let mut reports = tiers::run(true)?;
                reports.push(self.job(&["build"])?);
                if reports.iter().all(is_passed) {
                    reports.push(self.job(&["journeys"])?);
                }
                Ok(reports)
            }
            Self::Full => need_all(&TestTool::ALL).and_then(|()| tiers::run(false)),
            Self::Shard(_) => {
                need_published_site()?;
                Ok(vec![self.job(&["browser", &format!("--shard={self}")])?])
            }
            Self::Archive => {
                need_published_site()?;
                Ok(vec![self.job(&["archive", "--release"])?])
            }
        }
    }

    /// The caller's variables can't make the job smaller.
    fn job(self, words: &[&str]) -> DevResult<JobReport> {
        let environment = [("NETSPLIT_SAMPLE", "all"), ("NETSPLIT_TIER", "")];
        let environment = environment.map(|(name, value)| (name.to_owned(), OsString::from(value)));
        let label =
            if matches!(self, Self::Shard(_)) { format!("browser {self}") } else { words[0].to_owned() };
        jobs::run_aloud(&label, words, &environment)
    }
}

pub fn command(arguments: &[&str]) -> DevResult {
    let named = arguments.iter().map(|word| GatePart::named(word)).collect::<DevResult<Vec<_>>>()?.concat();
    let parts = if named.is_empty() { GatePart::all().collect() } else { named };
    let start = Instant::now();
    let mut reports = Vec::new();
    for part in parts {
        // One run shows the failures of all shards, but no other part begins after a failure.
        if !reports.iter().all(is_passed) && !matches!(part, GatePart::Shard(2..)) {
            info(&format!("stopped before the part {part}"));
            break;
        }
        reports.extend(part.run()?);
    }
    println!("=== ./dev gate took {}", jobs::format_seconds(start.elapsed().as_secs()).trim_start());
    tiers::summarize(&reports)?;
    if !reports.iter().all(is_passed) {
        info("not passed, because tests were skipped");
        return Err(DevError::REPORTED);
    }
    Ok(())
}

/// With all tools installed, the Rust tests skip only those for the published histories, which aren't in the repository.
fn is_passed(report: &JobReport) -> bool {
    report.counts.failed == 0 && (report.counts.skipped == 0 || report.name == "unit")
}

/// Only the published site has compressed copies.
fn need_published_site() -> DevResult {
    let site = site::folder();
    if Path::new(&site).join("index.html.br").is_file() {
        return Ok(());
    }
    Err(format!("this part tests the published site, which isn't in {site}/. Run ./dev build first").into())
}

/// GitHub's workflows have the tag in these variables.
pub fn check_version() -> DevResult {
    if !fs::read_to_string("CHANGELOG.md")?.lines().any(|line| line == format!("## {VERSION}")) {
        return Err(
            format!("CHANGELOG.md has no section {VERSION}, which is the version in Cargo.toml").into()
        );
    }
    let is_tag = variable("GITHUB_REF_TYPE").is_some_and(|kind| kind == "tag");
    match variable("GITHUB_REF_NAME").filter(|name| is_tag && *name != format!("v{VERSION}")) {
        Some(tag) => Err(format!("the tag is {tag}, but the version in Cargo.toml is {VERSION}").into()),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEST: &str = include_str!("../../.github/workflows/test.yml");
    const RELEASE: &str = include_str!("../../.github/workflows/release.yml");
    const PAGES: &str = include_str!("../../.github/workflows/pages.yml");
    const SHARD: &str = "${{ matrix.shard }}";

    /// Returns each line that starts a program of the checkout, from that program's name on.
    fn commands(workflow: &str) -> Vec<&str> {
        let start = |line: &str| {
            ["./dev", "tests/", "cargo ", "node ", "npm "].iter().find_map(|name| line.find(name))
        };
        let lines = workflow.lines().filter(|line| !line.trim_start().starts_with('#'));
        lines.filter_map(|line| Some(&line[start(line)?..])).collect()
    }

    #[test]
    fn the_workflows_that_publish_run_every_part_and_nothing_else() {
        let shards =
            TEST.lines().find_map(|line| line.trim().strip_prefix("shard: [")?.strip_suffix(']')).unwrap();
        let mut called: Vec<String> = Vec::new();
        for command in [TEST, RELEASE, PAGES].into_iter().flat_map(commands) {
            let copies = if command.contains(SHARD) { shards } else { "" };
            called.extend(copies.split(", ").map(|number| command.replace(SHARD, number)));
        }
        // A change that publishes nothing gets only the quick tier.
        let mut expected = vec!["./dev test".to_owned()];
        expected.extend(GatePart::all().map(|part| format!("./dev gate {part}")));
        called.sort();
        expected.sort();
        assert_eq!(called, expected);
    }
}
