//! `netsplit test`: runs a program in one of Maelstrom's workloads, with Maelstrom's flags.
//!
//! It generates a scenario from the flags. The checks hold with any requests or faults left out, so shrinking needs no
//! reference solution. The page doesn't have that scenario, so `--open` gives it the report itself (`worker_api::FinishedRun`).

mod nodes;
mod options;
mod scenario;

pub use options::{EXAMPLES, TestOptions};
pub use scenario::spec;

use crate::external;
use crate::judging::{self, with_progress_on};
use crate::local_program::{self, LocalProgram};
use crate::program_paths::ProgramPaths;
use crate::report::{self, format_diagnostics_in};
use crate::run::story::{ToldStory, announce_failure, tell_story};
use crate::run::{page, run_of};
use crate::{hunt, terminal};
use scenario::{HUNT, SCENARIO};
use serde_json::json;
use std::sync::{Mutex, PoisonError};
use trace::{Diagnostic, DiagnosticTopic, Outcome, RunVerdict, ScenarioReport};
use worker_api::failure::{HuntReport, ProgramPair, TaskProgram};
use worker_api::{FinishedRun, TaskSpec};

/// The summary lists this many of the seeds that fail.
const SEEDS_LISTED_MAX: usize = 10;

/// The run of the first seed that fails, or else that of the first seed.
struct SeedsOutcome {
    report: ScenarioReport,
    /// These include the seeds without a verdict.
    failed_seeds: Vec<u64>,
    is_real_time: bool,
    hunt: Option<HuntReport>,
}

/// Returns whether the program passed. Fails if it can't be started, or if the test has no verdict.
pub fn command(options: &TestOptions) -> Result<bool, String> {
    let spec = spec(options)?;
    options.note_unused();
    let simulated = read_simulated(options)?;
    python::allow_other_memory(wasi::RUN_MEMORY_MAX + judge::MAELSTROM_RETAINED_BYTES_MAX);
    let (program, outcome) = match simulated {
        Some(program) => {
            let run = |seed| judging::run(&spec, &program.text, SCENARIO, seed);
            let outcome = try_seeds(options, judging::cores(), run)
                .and_then(|outcome| add_hunt(options, &spec, &program, outcome));
            (program, outcome)
        }
        None => (without_source(options), run_in_real_time(options, &spec)?),
    };
    let mut outcome = match outcome {
        Ok(outcome) => outcome,
        Err(errors) => {
            print_refusal(options, &program, &errors);
            return if errors.iter().any(Diagnostic::is_limit) { Err(String::new()) } else { Ok(false) };
        }
    };
    external::expect_started(&outcome.report)?;
    if !options.json && outcome.report.fatal_error().is_some() {
        // The error says why no check has a verdict.
        outcome.report.checks.retain(|check| !matches!(check.outcome, Outcome::Unknown { .. }));
    }
    if !options.trace && !options.open {
        // Maelstrom's libraries log every message, and nobody sees the logs of this run.
        outcome.report.diagnostics.retain(|found| found.topic != Some(DiagnosticTopic::TruncatedLog));
    }
    present(options, &spec, &program, &outcome)?;
    advise_cpython(options, &program, &outcome.report.diagnostics);
    if is_undecided(&outcome.report) { Err(String::new()) } else { Ok(outcome.failed_seeds.is_empty()) }
}

fn print_refusal(options: &TestOptions, program: &LocalProgram, errors: &[Diagnostic]) {
    if options.json {
        terminal::print_json(
            &json!({"passed": false, "errors": report::diagnostics_as_json(&program.paths, errors)}),
        );
    } else {
        terminal::print(&format!(
            "{}The program can't be run.",
            format_diagnostics_in(&program.paths, errors, None)
        ));
    }
    advise_cpython(options, program, errors);
}

/// Repeats the user's command, without what needs the simulator.
fn advise_cpython(options: &TestOptions, program: &LocalProgram, errors: &[Diagnostic]) {
    if !errors.iter().any(python::is_missing_feature) {
        return;
    }
    let mut words = Vec::new();
    let mut typed = std::env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned());
    while let Some(word) = typed.next() {
        match word.split('=').next() {
            Some("--bin" | "--nemesis" | "--budget" | "--shard") if !word.contains('=') => _ = typed.next(),
            Some("--bin" | "--nemesis" | "--budget" | "--shard" | "--hunt" | "--story" | "--") => {}
            _ => words.push(word),
        }
    }
    for fault in options.nemesis.iter().filter(|fault| *fault != "clock") {
        words.extend(["--nemesis".to_owned(), fault.clone()]);
    }
    words.push("--bin".to_owned());
    external::cpython::advise(words, program);
}

fn is_undecided(report: &ScenarioReport) -> bool {
    report.verdict() == RunVerdict::Undecided
}

/// Returns `None` for a program that can only run in real time.
fn read_simulated(options: &TestOptions) -> Result<Option<LocalProgram>, String> {
    if let Some(module) = external::read_module(&options.bin, &options.arguments)? {
        terminal::note_unused("for a WASI module", &[("--real-time", options.real_time)]);
        return Ok(Some(module));
    }
    let is_python = external::cpython::is_python(&options.bin);
    if is_python && !options.real_time && !options.arguments.is_empty() {
        return Err(external::NO_ARGUMENTS.to_owned());
    }
    (is_python && !options.real_time).then(|| local_program::read_with_imports(&options.bin)).transpose()
}

type SeedsResult = Result<SeedsOutcome, Vec<Diagnostic>>;

/// A program that runs in real time has only a path.
fn without_source(options: &TestOptions) -> LocalProgram {
    LocalProgram { text: String::new(), paths: ProgramPaths::single(&options.bin.display().to_string()) }
}

fn run_in_real_time(options: &TestOptions, spec: &TaskSpec) -> Result<SeedsResult, String> {
    let read = || local_program::read_with_imports(&options.bin);
    let command = external::cpython::node_command(&options.bin, &options.arguments, "--bin", read)?;
    let needs = [
        (options.hunting.hunt, "--hunt", "control the time"),
        (options.story, "--story", "repeat the run"),
        (options.nemesis.iter().any(|fault| fault == "clock"), "--nemesis clock", "set the clocks"),
    ];
    if let Some((_, flag, need)) = needs.into_iter().find(|(is_set, ..)| *is_set) {
        return Err(format!(
            "{flag} must {need}, and this program runs in real time. Build it as a WASI module."
        ));
    }
    terminal::note(external::REAL_TIME);
    if options.nemesis.iter().any(|fault| fault == "kill") {
        terminal::note(
            "In real time, kill ends a process and loses no writes, so it can't show that a sync is missing.",
        );
    }
    let run = |seed| external::run_children(&command, spec, SCENARIO, seed);
    let outcome = try_seeds(options, external::RUNS_AT_ONCE, run);
    Ok(outcome.map(|outcome| SeedsOutcome { is_real_time: true, ..outcome }))
}

/// Keeps only one report, because each has a whole trace.
fn try_seeds(
    options: &TestOptions,
    threads: usize,
    run: impl Fn(u64) -> Result<ScenarioReport, Vec<Diagnostic>> + Sync,
) -> SeedsResult {
    let seeds: Vec<u64> = (0..options.seeds).map(|offset| options.seed.wrapping_add(offset.into())).collect();
    let kept: Mutex<Option<ScenarioReport>> = Mutex::new(None);
    let rank = |report: &ScenarioReport| {
        (report.passed(), report.is_flawless(), is_undecided(report), report.seed.wrapping_sub(options.seed))
    };
    let verdicts = with_progress_on(threads, "seeds", &seeds, |seed| {
        let report = run(*seed)?;
        if options.seeds > 1 && !options.json {
            report::note_failure(&report);
        }
        let passed = report.passed();
        let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
        *kept = kept.take().into_iter().chain([report]).min_by_key(rank);
        Ok(passed)
    });
    let verdicts = verdicts.into_iter().collect::<Result<Vec<bool>, Vec<Diagnostic>>>()?;
    let failed_seeds =
        seeds.iter().zip(verdicts).filter(|(_, passed)| !passed).map(|(seed, _)| *seed).collect();
    let report =
        kept.into_inner().unwrap_or_else(PoisonError::into_inner).expect("a test has at least one seed");
    Ok(SeedsOutcome { report, failed_seeds, is_real_time: false, hunt: None })
}

fn add_hunt(
    options: &TestOptions,
    spec: &TaskSpec,
    program: &LocalProgram,
    mut outcome: SeedsOutcome,
) -> SeedsResult {
    if let Some(plan) =
        options.hunting.plan(options.seed, options.shard, true).filter(|_| outcome.report.passed())
    {
        let hunted = hunt::run(plan, &TaskProgram { spec: spec.clone(), source: program.text.clone() }, &[])?;
        if let Some((_, seed)) = hunted.find {
            outcome.report = judging::on_judge_thread(|| judging::run(spec, &program.text, HUNT, seed))?;
            outcome.failed_seeds.push(seed);
        }
        outcome.hunt = Some(hunted);
    }
    Ok(outcome)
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
        if !options.json {
            announce_failure(&outcome.report, &failing.check);
        }
        tell_story(&programs, &failing, &program.paths)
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
    let verdict = match &outcome.hunt {
        Some(hunted) => hunted.summary().unwrap_or_else(|reason| reason),
        None => verdict(options.seeds, failed_seeds, is_undecided(report)),
    };
    if options.json {
        let run = report::report_as_json(paths, report, options.trace);
        let story = told.map(|told| &told.json);
        let mut fields =
            json!({"passed": report.passed(), "failed_seeds": failed_seeds, "run": run, "story": story});
        if let Some(hunted) = &outcome.hunt {
            fields["hunt"] = hunt::as_json(hunted);
        }
        terminal::print_json(&fields);
        return;
    }
    let events = if options.trace { report::transcript(&report.trace) } else { String::new() };
    let story = told.map(|told| format!("\n{}", told.text)).unwrap_or_default();
    terminal::print(&format!("{events}{}{story}\n{verdict}", report::format_report(paths, report)));
}

fn verdict(seeds: u32, failed: &[u64], is_undecided: bool) -> String {
    let result = if is_undecided { "has no verdict" } else { "failed" };
    let listed: Vec<String> = failed.iter().take(SEEDS_LISTED_MAX).map(u64::to_string).collect();
    let more = if failed.len() > SEEDS_LISTED_MAX { ", ..." } else { "" };
    match (seeds, failed.len()) {
        (1, 0) => "The test passed.".to_owned(),
        (1, _) => format!("The test {result}."),
        (_, 0) => format!("The test passed with all {seeds} seeds."),
        (_, count) => format!("The test {result} with {count} of {seeds} seeds: {}{more}", listed.join(", ")),
    }
}
