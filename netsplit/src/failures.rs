//! The options of `./dev run` that find and explain failures, as the page does: `--seeds`, `--story` and `--search`.

use crate::judging::{cores, guarded, in_parallel};
use crate::run::{RunOptions, format_diagnostics, on_judge_thread};
use judge::SeedRunner;
use protocol::ScenarioInfo;
use protocol::failure::{
    FailingRun, ProgramPair, RunPlan, RunSize, SearchEnd, SearchReport, SeedResult, Story,
};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use trace::{Diagnostic, Outcome};

fn judged<T: Send>(work: impl Fn() -> Result<T, Vec<Diagnostic>> + Sync) -> Result<T, String> {
    on_judge_thread(|| guarded(&work)).map_err(|errors| format_diagnostics(&errors))
}

/// Prints the first failure of each check, and returns whether there is none.
pub fn many_seeds(programs: &ProgramPair, count: u32, options: &RunOptions) -> Result<bool, String> {
    let seeds: Vec<u64> = (0..count).map(|offset| options.seed.wrapping_add(offset.into())).collect();
    let run_all = |seeds: &&[u64]| -> Result<Vec<SeedResult>, Vec<Diagnostic>> {
        let runner = guarded(|| SeedRunner::new(programs.clone()))?;
        seeds.iter().map(|seed| guarded(|| runner.run(*seed))).collect()
    };
    let parts = in_parallel(&seeds.chunks(seeds.len().div_ceil(cores())).collect::<Vec<_>>(), run_all);
    let results = parts
        .into_iter()
        .collect::<Result<Vec<_>, _>>()
        .map_err(|errors| format_diagnostics(&errors))?
        .concat();
    let mut firsts = BTreeMap::new();
    for (run, reason) in results.iter().flat_map(|result| &result.failures) {
        firsts.entry(&run.check).or_insert((run, reason, 0)).2 += 1;
    }
    for (check, (run, reason, count)) in &firsts {
        if let RunPlan::Seeded { scenario, seed, .. } = &run.plan {
            println!("{check} fails in {count} runs, first in {scenario} with seed {seed}: {reason}");
        }
        if options.story {
            print_story(programs, run)?;
        }
    }
    println!(
        "{} runs, {} checks failed",
        results.iter().map(|result| result.runs).sum::<u32>(),
        firsts.len()
    );
    Ok(firsts.is_empty())
}

/// Tells the story of the first failure, and returns whether there is none.
pub fn first_story(programs: &ProgramPair, scenarios: &[ScenarioInfo], seed: u64) -> Result<bool, String> {
    for scenario in scenarios {
        let plan = RunPlan::whole(&scenario.name, seed);
        let report = judged(|| judge::run_plan(&programs.own, &plan))?;
        if let Some(check) = report.checks.iter().find(|check| matches!(check.outcome, Outcome::Fail { .. }))
        {
            println!("{}: {}", scenario.name, scenario.title);
            print_story(programs, &FailingRun { plan, check: check.name.clone() })?;
            return Ok(false);
        }
    }
    println!("No check fails with seed {seed}.");
    Ok(true)
}

/// Runs the task's searches, and returns whether every property holds.
pub fn all_orders(programs: &ProgramPair, options: &RunOptions) -> Result<bool, String> {
    let mut searches = judged(|| judge::list_searches(&programs.own.spec))?;
    searches.retain(|search| options.scenario.as_ref().is_none_or(|name| *name == search.name));
    if searches.is_empty() {
        return Err(format!("{} has no such search. docs/director.md says how to write one.", options.task));
    }
    let mut holds = true;
    for search in searches {
        let report =
            judged(|| judge::search_orders(&programs.own, &search.name, options.reduces, &mut drop))?;
        println!("{}: {}\n{}", search.name, search.title, format_search(&report));
        holds &= report.properties.iter().all(|property| property.outcome.is_pass());
        for property in report.properties.into_iter().filter(|property| !property.outcome.is_pass()) {
            let Some(moves) = property.moves else { continue };
            print_story(
                programs,
                &FailingRun {
                    plan: RunPlan::Moves { search: search.name.clone(), moves },
                    check: property.name,
                },
            )?;
        }
    }
    Ok(holds)
}

#[must_use]
pub fn format_search(report: &SearchReport) -> String {
    let states = match report.end {
        Some(SearchEnd::AllStates) => format!("all {} states", report.states),
        _ => format!("{} states, not all", report.states),
    };
    let mut text = format!("  {states}, {} moves tried, depth {}", report.moves, report.depth);
    // Writing to a String cannot fail.
    if !report.symmetric.is_empty() {
        let _ = write!(text, ", {} interchangeable", report.symmetric.join(" and "));
    }
    for property in &report.properties {
        let _ = match &property.outcome {
            Outcome::Pass => write!(text, "\n  pass  {}", property.name),
            Outcome::Fail { reason, .. } => write!(text, "\n  FAIL  {}: {reason}", property.name),
            Outcome::Unknown { reason } => write!(text, "\n  ?     {}: {reason}", property.name),
        };
    }
    format!("{text}\n{}", format_diagnostics(&report.exceptions)).trim_end().to_owned()
}

fn print_story(programs: &ProgramPair, failing: &FailingRun) -> Result<(), String> {
    let shrunk = judged(|| judge::shrink(programs, failing, &mut drop))?;
    if let Some(shrunk) = &shrunk {
        let size = |RunSize { faults, requests, nodes, delays }| {
            format!("{faults} faults, {requests} requests, {nodes} nodes, {delays} delays")
        };
        let limit = if shrunk.is_minimal { "" } else { " (stopped at the limit)" };
        println!(
            "  shrunk from {} to {} in {} runs{limit}",
            size(shrunk.original_size),
            size(shrunk.size),
            shrunk.runs
        );
    }
    let (_, story) =
        judged(|| judge::explain(programs, shrunk.as_ref().map_or(failing, |shrunk| &shrunk.smallest)))?;
    println!("{}", format_story(&story, &failing.check, &programs.own.source));
    Ok(())
}

#[must_use]
pub fn format_story(story: &Story, check: &str, source: &str) -> String {
    let mut lines = Vec::new();
    for (index, step) in story.steps.iter().enumerate() {
        lines.extend((step.untold_before > 0).then(|| format!("{:14}({} more)", "", step.untold_before)));
        lines.push(format!("  {:>10}  {}", step.at.to_string(), step.text));
        if story.suspect == Some(index) {
            let code =
                |(number, text, has_run)| format!("{number:>18} {} {text}", if has_run { '>' } else { '|' });
            lines.extend(step.excerpt(source).into_iter().map(code));
            lines.extend(story.reference.iter().map(|reference| format!("{:14}{reference}", "")));
        }
    }
    lines.extend(story.reason.iter().map(|reason| format!("  {check} fails: {reason}")));
    lines.join("\n")
}
