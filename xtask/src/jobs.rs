//! Runs one job of `./dev test` or `./dev gate`, and counts its results. Every job is a command of `./dev`, so it also runs alone.

#![expect(clippy::disallowed_types, reason = "the summary shows how long each job took")]

use crate::shell::{DevResult, executable, target_folder};
use std::ffi::OsString;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{fmt, io};

/// These jobs have no tests of their own, and count as one.
const SINGLE_CHECKS: [&str; 7] = ["build", "clippy", "clippy-wasm", "fmt", "lint", "tidy", "version"];
const FOLLOW_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct TestCounts {
    pub passed: usize,
    pub failed: usize,
    pub skipped: usize,
}

impl fmt::Display for TestCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

#[derive(Debug, PartialEq, Eq)]
pub struct TestTime {
    pub seconds: u64,
    pub name: String,
}

#[derive(Debug)]
pub struct JobReport {
    pub name: String,
    pub counts: TestCounts,
    /// The names of the tests that lack a tool, each with its reason.
    pub skips: Vec<String>,
    pub times: Vec<TestTime>,
    seconds: u64,
}

impl JobReport {
    /// Returns whether the whole job was skipped, or a test that only this change may have selected.
    pub fn is_incomplete(&self) -> bool {
        self.counts.skipped > 0 && (self.counts.passed == 0 || self.name == "browser")
    }
}

impl fmt::Display for JobReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:<12} {}   {}", self.name, format_seconds(self.seconds), self.counts)
    }
}

pub fn format_seconds(seconds: u64) -> String {
    format!("{:>3}m{:02}s", seconds / 60, seconds % 60)
}

/// Prints the job's output when it has ended. That is indented, so only the final summary starts with "N passed".
pub fn run(words: &[&str], environment: &[(String, OsString)]) -> DevResult<JobReport> {
    let mut log = String::new();
    let report = execute(words[0], words, environment, |job, path| {
        let status = job.wait()?;
        log = read_log(path)?;
        Ok(status)
    })?;
    let indented: String = log.lines().flat_map(|line| ["    ", line, "\n"]).collect();
    println!("{indented}--- {report}");
    Ok(report)
}

/// Prints the output as it comes, which suits a job that runs alone.
pub fn run_aloud(label: &str, words: &[&str], environment: &[(String, OsString)]) -> DevResult<JobReport> {
    execute(label, words, environment, |job, path| {
        let mut log = File::open(path)?;
        loop {
            let status = job.try_wait()?;
            io::copy(&mut log, &mut io::stdout())?;
            match status {
                Some(status) => return Ok(status),
                None => std::thread::sleep(FOLLOW_INTERVAL),
            }
        }
    })
}

/// The output goes into a file, because a pipe would stay open as long as any process that the job has left behind.
fn execute(
    label: &str,
    words: &[&str],
    environment: &[(String, OsString)],
    wait: impl FnOnce(&mut Child, &Path) -> io::Result<ExitStatus>,
) -> DevResult<JobReport> {
    println!("=== ./dev {}", words.join(" "));
    let path = target_folder().join(format!("{}.log", label.replace([' ', '/'], "-")));
    let file = File::create(&path)?;
    let start = Instant::now();
    let mut job = executable(std::env::args_os().next().ok_or("this program has no path")?);
    job.arg(".").args(words).envs(environment.iter().cloned());
    let status = wait(&mut job.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()?, &path)?;
    let log = read_log(&path)?;
    Ok(JobReport {
        name: label.to_owned(),
        counts: count(words[0], &log, status.success()),
        skips: skips(&log).map(str::to_owned).collect(),
        times: log.lines().filter_map(test_time).collect(),
        seconds: start.elapsed().as_secs(),
    })
}

fn read_log(path: &Path) -> io::Result<String> {
    Ok(String::from_utf8_lossy(&fs::read(path)?).into_owned())
}

fn skips(log: &str) -> impl Iterator<Item = &str> {
    log.lines().filter_map(|line| line.strip_prefix("skip "))
}

/// Reads the line of a passed test, from Rust's runner or from `tests/browser/support/reporter.mjs`.
fn test_time(line: &str) -> Option<TestTime> {
    let (name, time) = match line.strip_prefix("test ") {
        Some(rest) => rest.rsplit_once(" ... ok <")?,
        None => line.strip_prefix("ok   ")?.rsplit_once(" (")?,
    };
    Some(TestTime { seconds: time.split_once('.')?.0.parse().ok()?, name: name.to_owned() })
}

/// Returns the number before a word, as in `3 passed`.
fn number_before(line: &str, word: &str) -> Option<usize> {
    line.split_once(word)?.0.split_whitespace().next_back()?.parse().ok()
}

/// A job that aborted counts as one failure, and so does one that tested nothing.
fn count(name: &str, log: &str, has_succeeded: bool) -> TestCounts {
    let mut counts = TestCounts { skipped: skips(log).count(), ..TestCounts::default() };
    let totals = |line| number_before(line, " passed").zip(number_before(line, " failed"));
    if SINGLE_CHECKS.contains(&name) {
        counts.passed = usize::from(has_succeeded);
    } else if matches!(name, "unit" | "compiler" | "monty") {
        for (passed, failed) in log.lines().filter(|line| line.starts_with("test result:")).filter_map(totals)
        {
            counts.passed += passed;
            counts.failed += failed;
        }
        // Rust's runner counts a test that has skipped itself as passed.
        counts.passed = counts.passed.saturating_sub(counts.skipped);
    } else if let Some(last) = log.lines().rev().find_map(totals) {
        (counts.passed, counts.failed) = last;
    }
    if !has_succeeded || counts.passed + counts.skipped == 0 {
        counts.failed = counts.failed.max(1);
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_fails_if_it_aborts_or_tests_nothing() {
        let binaries =
            "test result: ok. 3 passed; 0 failed\nskip unit: a\ntest result: FAILED. 1 passed; 2 failed";
        for (name, log, has_succeeded, expected) in [
            ("unit", binaries, false, "3 passed, 2 failed, 1 skipped"),
            ("browser", "5 passed, 0 failed", true, "5 passed, 0 failed, 0 skipped"),
            ("browser", "5 passed, 0 failed", false, "5 passed, 1 failed, 0 skipped"),
            ("browser", "", true, "0 passed, 1 failed, 0 skipped"),
            ("fmt", "", true, "1 passed, 0 failed, 0 skipped"),
        ] {
            assert_eq!(count(name, log, has_succeeded).to_string(), expected);
        }
    }

    #[test]
    fn both_runners_give_the_times_of_their_tests() {
        let time = |seconds, name: &str| Some(TestTime { seconds, name: name.to_owned() });
        assert_eq!(test_time("test live::a_run ... ok <83.204s>"), time(83, "live::a_run"));
        assert_eq!(
            test_time("ok   task/editor: a tab (or two) (5.4 s)"),
            time(5, "task/editor: a tab (or two)")
        );
        assert_eq!(test_time("test result: ok. 3 passed; 0 failed; finished in 0.12s"), None);
    }
}
