//! `--hunt`: runs a hunt on all cores, and says what it has tried.

use crate::judging::{cores, guarded, in_parallel};
use crate::terminal;
use crate::verify::Shard;
use indicatif::HumanCount;
use judge::{HUNT_EVENTS, HuntReport, Hunter};
use protocol::failure::TaskProgram;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use trace::{Diagnostic, join_with};

const EVENTS_MAX: f64 = 1e11;
/// The largest budget has fewer runs, so no two shards share a seed.
const SEEDS_PER_SHARD: u64 = 1_000_000_000;

#[derive(Debug, Clone, PartialEq, Eq, clap::Args)]
pub struct HuntOptions {
    /// If the program passes, let an adversary hunt for a rare failure
    #[arg(long, help_heading = "Finding failures")]
    pub hunt: bool,
    /// The events that a hunt may simulate, such as 200k or 10M [default: 1M, about a minute of CPU time]
    #[arg(long, value_name = "EVENTS", value_parser = parse_budget, requires = "hunt", help_heading = "Finding failures")]
    budget: Option<u64>,
}

impl HuntOptions {
    /// Returns `None` without `--hunt`.
    #[must_use]
    pub fn plan(&self, first_seed: u64, shard: Option<Shard>) -> Option<HuntPlan> {
        let Shard { index, count } = shard.unwrap_or_default();
        self.hunt.then(|| HuntPlan {
            first_seed: first_seed.wrapping_add(SEEDS_PER_SHARD.wrapping_mul(index as u64 - 1)),
            budget: self.budget.unwrap_or(HUNT_EVENTS).div_ceil(count as u64),
        })
    }
}

pub fn parse_budget(text: &str) -> Result<u64, String> {
    let number = text.replace([',', '_'], "").replace(['k', 'K'], "e3").replace(['m', 'M'], "e6");
    let events = number.parse::<f64>().ok().filter(|events| (1e3..=EVENTS_MAX).contains(events));
    events.map(|events| events as u64).ok_or_else(|| "expected 1k to 100000M events".to_owned())
}

#[derive(Debug, Clone, Copy, serde::Serialize, serde::Deserialize)]
pub struct HuntPlan {
    pub first_seed: u64,
    pub budget: u64,
}

/// Adds the runs in the order of their seeds, in whatever order they end.
#[derive(Default)]
struct OrderedRuns {
    total: HuntReport,
    started: u64,
    early: BTreeMap<u64, HuntReport>,
    has_error: bool,
}

impl OrderedRuns {
    fn start(&mut self, budget: u64) -> Option<u64> {
        self.started += 1;
        (!self.has_error && !self.total.is_over(budget)).then_some(self.started - 1)
    }

    fn finish(&mut self, number: u64, run: HuntReport, budget: u64) {
        self.early.insert(number, run);
        while !self.total.is_over(budget)
            && let Some(next) = self.early.remove(&self.total.runs)
        {
            self.total.add(next);
        }
    }
}

impl HuntPlan {
    /// Runs the named scenarios, or else all hunts. If there are none, the report has no runs.
    pub fn run(self, program: &TaskProgram, scenarios: &[String]) -> Result<HuntReport, Vec<Diagnostic>> {
        let (runs, progress) =
            (Mutex::new(OrderedRuns::default()), terminal::progress("events", self.budget as usize));
        let lock = || runs.lock().unwrap_or_else(PoisonError::into_inner);
        let work = || -> Result<(), Vec<Diagnostic>> {
            let Some(hunter) = guarded(|| Hunter::new(program, scenarios))? else { return Ok(()) };
            for number in std::iter::from_fn(|| lock().start(self.budget)) {
                let run = guarded(|| Ok(hunter.run(self.first_seed.wrapping_add(number))))?;
                progress.inc(run.events);
                lock().finish(number, run, self.budget);
            }
            Ok(())
        };
        let results = in_parallel(&vec![(); cores()], |()| work().inspect_err(|_| lock().has_error = true));
        results.into_iter().collect::<Result<(), _>>()?;
        Ok(std::mem::take(&mut lock().total))
    }
}

fn counted(count: u64, one: &str, several: &str) -> String {
    format!("{} {}", HumanCount(count), if count == 1 { one } else { several })
}

/// Fails if no run has a verdict, because the program has then survived nothing.
pub fn summary(report: &HuntReport) -> Result<String, String> {
    let runs = |count| counted(count, "run", "runs");
    if report.find.is_some() {
        let events = HumanCount(report.events);
        return Ok(format!("The hunt found a failure after {} and {events} events.", runs(report.runs)));
    }
    let undecided = report.undecided.len() as u64;
    let note = report.undecided.first().map_or_else(String::new, |(scenario, seed)| {
        format!(" {} had no verdict, first {scenario} with seed {seed}.", runs(undecided))
    });
    if undecided == report.runs {
        return Err(format!("The hunt couldn't judge the program.{note}"));
    }
    let tried = [
        (report.requests, "request", "requests"),
        (report.crashes, "crash", "crashes"),
        (report.cuts, "cut in the network", "cuts in the network"),
        (report.pauses, "pause", "pauses"),
    ];
    let happened = tried.into_iter().filter(|(count, ..)| *count > 0);
    let parts: Vec<_> = happened.map(|(count, one, several)| counted(count, one, several)).collect();
    let list = join_with(&parts, "and", "no request");
    Ok(format!("Survived {} with {list}.{note}", runs(report.runs - undecided)))
}

#[must_use]
pub fn as_json(report: &HuntReport) -> Json {
    let run = |(scenario, seed): &(String, u64)| json!({"scenario": scenario, "seed": seed});
    json!({
        "runs": report.runs, "events": report.events, "requests": report.requests,
        "crashes": report.crashes, "cuts": report.cuts, "pauses": report.pauses,
        "undecided": report.undecided.iter().map(run).collect::<Json>(),
        "find": report.find.as_ref().map(run),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_result_does_not_depend_on_which_run_ends_first() {
        let total = |order: [u64; 3], budget| {
            let mut runs = OrderedRuns::default();
            for seed in order {
                let find = (seed > 0).then(|| (String::new(), seed));
                runs.finish(seed, HuntReport { runs: 1, events: 10, find, ..HuntReport::default() }, budget);
            }
            (runs.total.runs, runs.total.find.map(|(_, seed)| seed))
        };
        for order in [[0, 1, 2], [2, 1, 0], [2, 0, 1]] {
            assert_eq!([total(order, 100), total(order, 10)], [(2, Some(1)), (1, None)]);
        }
    }

    #[test]
    fn a_budget_may_have_a_unit_or_separators() {
        for text in ["1.5M", "1500k", "1,500,000"] {
            assert_eq!(parse_budget(text), Ok(1_500_000));
        }
        assert!(["60", "60s", "nan", ""].iter().all(|text| parse_budget(text).is_err()));
    }

    #[test]
    fn a_run_without_a_verdict_is_not_survived() {
        let report = HuntReport { runs: 1, undecided: vec![("h".to_owned(), 7)], ..HuntReport::default() };
        assert!(summary(&report).is_err());
        assert_eq!(
            summary(&HuntReport { runs: 3, requests: 1_200, crashes: 1, ..report }).unwrap(),
            "Survived 2 runs with 1,200 requests and 1 crash. 1 run had no verdict, first h with seed 7."
        );
    }
}
