//! `netsplit test`: runs a program in one of Maelstrom's workloads, with Maelstrom's flags.
//!
//! It generates a scenario from the flags. The checks hold with any requests or faults left out, so shrinking needs no
//! reference solution. The page doesn't have that scenario, so `--open` gives it the report itself (`protocol::FinishedRun`).

mod options;
mod scenario;

pub use options::{EXAMPLES, TestOptions};
pub use scenario::spec;

use crate::external::{self, ChildCommand};
use crate::judging::{self, with_progress_on};
use crate::program_paths::ProgramPaths;
use crate::report::{self, format_diagnostics_in};
use crate::run::failures::{self, ToldStory};
use crate::run::program::{self, LocalProgram};
use crate::run::{page, run_of};
use crate::terminal;
use protocol::failure::{ProgramPair, TaskProgram};
use protocol::{FinishedRun, TaskSpec};
use scenario::SCENARIO;
use serde_json::json;
use std::sync::{Mutex, PoisonError};
use trace::{Diagnostic, Origin, Outcome, ScenarioReport};

/// The summary lists this many of the seeds that fail.
const SEEDS_LISTED_MAX: usize = 10;

/// The run of the first seed that fails, or else that of the first seed.
struct SeedsOutcome {
    report: ScenarioReport,
    failed_seeds: Vec<u64>,
    is_real_time: bool,
}

/// Returns whether the program passed. Fails if it can't be started, or the options don't fit the workload.
pub fn command(options: &TestOptions) -> Result<bool, String> {
    let spec = spec(options)?;
    let simulated = read_simulated(options)?;
    python::allow_other_memory(wasi::RUN_MEMORY_MAX + judge::MAELSTROM_RETAINED_BYTES_MAX);
    let (program, outcome) = match simulated {
        Some(program) => {
            let run = |seed| judging::run(&spec, &program.text, SCENARIO, seed);
            let outcome = try_seeds(options, judging::cores(), run);
            (program, outcome)
        }
        None => run_in_real_time(options, &spec)?,
    };
    let mut outcome = match outcome {
        Ok(outcome) => outcome,
        Err(errors) => {
            terminal::print(&format!(
                "{}The program can't be run.",
                format_diagnostics_in(&program.paths, &errors, None)
            ));
            return Ok(false);
        }
    };
    if let Some(error) = outcome.report.diagnostics.iter().find(|found| is_bad_option(found)) {
        return Err(format!("The test can't run with these options: {}", error.message));
    }
    if !options.json && outcome.report.fatal_error().is_some() {
        // The error says why no check has a verdict.
        outcome.report.checks.retain(|check| !matches!(check.outcome, Outcome::Unknown { .. }));
    }
    if !options.trace && !options.open {
        // Maelstrom's libraries log every message, and nobody sees the logs of this run.
        outcome.report.diagnostics.retain(|found| !found.message.contains("lines were printed"));
    }
    present(options, &spec, &program, &outcome)?;
    Ok(outcome.failed_seeds.is_empty())
}

/// The workloads and checks know best which values they take.
fn is_bad_option(diagnostic: &Diagnostic) -> bool {
    diagnostic.origin == Origin::Scenario && diagnostic.message.starts_with("ValueError")
}

/// Returns `None` for a program that can only run in real time.
fn read_simulated(options: &TestOptions) -> Result<Option<LocalProgram>, String> {
    if let Some(module) = external::read_module(&options.bin, &options.arguments)? {
        return Ok(Some(module));
    }
    let is_python = options.bin.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("py"));
    if is_python && !options.real_time && !options.arguments.is_empty() {
        return Err(external::NO_ARGUMENTS.to_owned());
    }
    (is_python && !options.real_time).then(|| program::read_with_imports(&options.bin)).transpose()
}

type SeedsResult = Result<SeedsOutcome, Vec<Diagnostic>>;

fn run_in_real_time(options: &TestOptions, spec: &TaskSpec) -> Result<(LocalProgram, SeedsResult), String> {
    let command = ChildCommand::find(&options.bin, &options.arguments)?;
    if options.story || options.nemesis.iter().any(|fault| fault == "clock") {
        let (flag, need) =
            if options.story { ("--story", "repeat the run") } else { ("--nemesis clock", "set the clocks") };
        return Err(format!(
            "{flag} must {need}, and this program runs in real time. Build it as a WASI module."
        ));
    }
    terminal::note(external::REAL_TIME);
    let run = |seed| external::run_children(&command, spec, SCENARIO, seed);
    let outcome = try_seeds(options, external::RUNS_AT_ONCE, run)
        .map(|outcome| SeedsOutcome { is_real_time: true, ..outcome });
    let paths = ProgramPaths::single(&options.bin.display().to_string());
    Ok((LocalProgram { text: String::new(), paths }, outcome))
}

/// Keeps only one report, because each has a whole trace.
fn try_seeds(
    options: &TestOptions,
    threads: usize,
    run: impl Fn(u64) -> Result<ScenarioReport, Vec<Diagnostic>> + Sync,
) -> SeedsResult {
    let seeds: Vec<u64> = (0..options.seeds).map(|offset| options.seed.wrapping_add(offset.into())).collect();
    let kept: Mutex<Option<ScenarioReport>> = Mutex::new(None);
    let rank = |report: &ScenarioReport| (report.passed(), report.seed.wrapping_sub(options.seed));
    let verdicts = with_progress_on(threads, "seeds", &seeds, |seed| {
        let report = run(*seed)?;
        let (passed, mut kept) = (report.passed(), kept.lock().unwrap_or_else(PoisonError::into_inner));
        *kept = kept.take().into_iter().chain([report]).min_by_key(rank);
        Ok(passed)
    });
    let verdicts = verdicts.into_iter().collect::<Result<Vec<bool>, Vec<Diagnostic>>>()?;
    let failed_seeds =
        seeds.iter().zip(verdicts).filter(|(_, passed)| !passed).map(|(seed, _)| *seed).collect();
    let report =
        kept.into_inner().unwrap_or_else(PoisonError::into_inner).expect("a test has at least one seed");
    Ok(SeedsOutcome { report, failed_seeds, is_real_time: false })
}

fn present(
    options: &TestOptions,
    spec: &TaskSpec,
    program: &LocalProgram,
    outcome: &SeedsOutcome,
) -> Result<(), String> {
    let failing = run_of(&outcome.report);
    let told = (options.story && !failing.check.is_empty()).then(|| {
        let with_source = |source: &str| TaskProgram { spec: spec.clone(), source: source.to_owned() };
        let programs = ProgramPair { own: with_source(&program.text), reference: with_source("") };
        failures::tell_story(&programs, &failing, &program.paths)
    });
    let told = told.transpose().map_err(|errors| format_diagnostics_in(&program.paths, &errors, None))?;
    print(options, &program.paths, outcome, told.as_ref());
    if !options.open {
        return Ok(());
    }
    let (report, story) =
        told.map_or_else(|| (outcome.report.clone(), None), |told| (told.report, Some(told.story)));
    let program = program.paths.main().to_owned();
    page::show_finished(FinishedRun { program, is_real_time: outcome.is_real_time, report, story })
}

fn print(options: &TestOptions, paths: &ProgramPaths, outcome: &SeedsOutcome, told: Option<&ToldStory>) {
    let SeedsOutcome { report, failed_seeds, .. } = outcome;
    if options.json {
        let (run, story) =
            (report::report_as_json(paths, report, options.trace), told.map(|told| &told.json));
        return terminal::print_json(
            &json!({"passed": report.passed(), "failed_seeds": failed_seeds, "run": run, "story": story}),
        );
    }
    let events = if options.trace { report::transcript(&report.trace) } else { String::new() };
    let story = told.map(|told| format!("\n{}", told.text)).unwrap_or_default();
    let verdict = verdict(options.seeds, failed_seeds);
    terminal::print(&format!("{events}{}{story}\n{verdict}", report::format_report(paths, report)));
}

fn verdict(seeds: u32, failed: &[u64]) -> String {
    let listed: Vec<String> = failed.iter().take(SEEDS_LISTED_MAX).map(u64::to_string).collect();
    let more = if failed.len() > SEEDS_LISTED_MAX { ", ..." } else { "" };
    match (seeds, failed.len()) {
        (1, 0) => "The test passed.".to_owned(),
        (1, _) => "The test failed.".to_owned(),
        (_, 0) => format!("The test passed with all {seeds} seeds."),
        (_, count) => format!("The test failed with {count} of {seeds} seeds: {}{more}", listed.join(", ")),
    }
}
