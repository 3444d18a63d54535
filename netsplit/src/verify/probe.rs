//! A probe is one test of a task, such as running the starter or one mistake. Probes are independent, so they
//! can run in parallel.
//!
//! A task's probes run trivial programs, the starter, the solution in every scenario and seed, the modules, and the known
//! mistakes. Each module runs alone and together with the solution.

use crate::drawn_run::JudgedRun;
use crate::stopwatch::CpuClock;
use crate::verify::MISTAKE_SEEDS_MIN;
use crate::verify::coverage::ScenarioCoverage;
use crate::verify::problem::{MistakeProblem, Problem};
use crate::verify::stub::StubProgram;
use crate::{judging, report};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use trace::{Diagnostic, Origin, ScenarioReport, Severity, TracebackFrame};
use tracks::prose::Advice;
use tracks::{FailureSignature, Mistake, SOLUTION_FOLDERS, Task};
use worker_api::{NodePrograms, SOLUTION_FILE, ScenarioInfo, Submission, TaskSpec};

/// The data that all probes of a task share.
#[derive(Debug)]
pub struct TaskContext<'a> {
    pub task: &'a Task,
    pub spec: TaskSpec,
    pub mistake_spec: TaskSpec,
    pub scenarios: Vec<ScenarioInfo>,
    pub right_programs: Vec<super::parts::RightProgram>,
    /// The solution must pass on seeds 1 to this number.
    pub seeds: u64,
    /// Whether to skip all probes except those of the solution.
    pub is_solution_only: bool,
    pub checks_pictures: bool,
    pub only_scenario: Option<String>,
    /// Set when a scenario can't finish with an idle program. The results of other probes are meaningless in
    /// that case.
    pub is_aborted: AtomicBool,
}

impl TaskContext<'_> {
    /// Returns the scenarios in which the solution runs.
    pub fn selected_scenarios(&self) -> impl Iterator<Item = &ScenarioInfo> + Clone {
        let only = self.only_scenario.as_ref();
        self.scenarios.iter().filter(move |scenario| only.is_none_or(|name| *name == scenario.name))
    }
}

#[derive(Debug, Clone)]
pub enum TaskProbe<'a> {
    /// The empty program must fail, and every scenario must finish with it.
    Empty,
    /// A generic program that ignores the task must fail.
    Stub(StubProgram),
    /// The starter must load and fail with a message, and every scenario must finish with it.
    Starter,
    /// The solution must pass this scenario on this seed.
    Solution { scenario: &'a str, seed: u64 },
    /// The same holds for a project's second solution.
    SecondSolution { scenario: &'a str, seed: u64 },
    /// A program that refuses every request must fail a scenario that this stage of a project adds.
    Stage(usize),
    /// Every search must prove the solution, and find fault with the starter.
    Searches,
    /// The solution must pass the first runs of every hunt.
    Hunts,
    /// The starter's run must have a picture, and the figures must be up to date.
    Pictures,
    /// The goals and traps of a guided task must fit together.
    Parts,
    /// The mistake must fail its check.
    Mistake(&'a Mistake),
    /// A module must pass this scenario on seeds 1 to `seeds`, alone or together with the solution.
    Module { node_programs: NodePrograms, scenario: &'a str, seeds: u64 },
}

#[derive(Debug, Default)]
pub struct ProbeResult {
    pub problems: Vec<Problem>,
    pub advice: Option<Advice>,
    /// Only probes of the solution measure coverage.
    pub coverage: Option<ScenarioCoverage>,
    /// The check that a mistake failed, if it is the one that the mistake names.
    pub caught_by: Option<String>,
    pub runs: u32,
    pub slowest: Option<TimedRun>,
    /// The total over all runs of the probe.
    pub cpu_time: Duration,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimedRun {
    pub cpu_time: Duration,
    /// Names the program and the scenario.
    pub label: String,
    pub seed: u64,
}

/// Runs a probe. After an abort, only the empty program and the starter still run.
#[must_use]
pub fn run_probe(context: &TaskContext<'_>, probe: &TaskProbe<'_>) -> ProbeResult {
    let needs_lines = !matches!(probe, TaskProbe::Empty | TaskProbe::Stub(_));
    let mut runner = ProbeRunner { context, result: ProbeResult::default(), needs_lines };
    match probe {
        TaskProbe::Empty => runner.check_empty_program(),
        TaskProbe::Starter => runner.check_starter(),
        _ if context.is_aborted.load(Ordering::Relaxed) => {}
        TaskProbe::Stub(stub) => runner.check_stub(*stub),
        TaskProbe::Solution { scenario, seed } => runner.check_solution(scenario, *seed),
        TaskProbe::SecondSolution { scenario, seed } => runner.check_second_solution(scenario, *seed),
        TaskProbe::Stage(stage) => runner.check_stage(*stage),
        TaskProbe::Mistake(mistake @ Mistake { stage: Some(stage), .. }) => {
            runner.check_staged_mistake(mistake, *stage)
        }
        TaskProbe::Searches => return super::searches::probe(context),
        TaskProbe::Hunts => return super::hunts::probe(context),
        TaskProbe::Pictures => return super::pictures::probe(context),
        TaskProbe::Parts => runner.check_parts(),
        TaskProbe::Mistake(mistake) => runner.check_mistake(mistake),
        TaskProbe::Module { node_programs, scenario, seeds } => {
            runner.check_module(node_programs, scenario, *seeds)
        }
    }
    runner.result
}

pub(super) struct ProbeRunner<'a> {
    pub context: &'a TaskContext<'a>,
    pub result: ProbeResult,
    /// Nobody reads the errors of the empty program and of stubs.
    needs_lines: bool,
}

type JudgeResult = Result<ScenarioReport, Vec<Diagnostic>>;

impl ProbeRunner<'_> {
    pub fn run(&mut self, name: &str, program: &str, scenario: &str, seed: u64) -> JudgeResult {
        self.run_with_spec(&self.context.spec, name, program, scenario, seed)
    }

    fn run_mistake(&mut self, name: &str, mistake: &Mistake, scenario: &str, seed: u64) -> JudgeResult {
        self.run_with_spec(&self.context.mistake_spec, name, &mistake.program, scenario, seed)
    }

    pub fn run_with_spec(
        &mut self,
        spec: &TaskSpec,
        name: &str,
        program: &str,
        scenario: &str,
        seed: u64,
    ) -> JudgeResult {
        let clock = CpuClock::start();
        let run = if self.needs_lines { judge::run } else { judge::run_for_verdict };
        let result = judging::guarded(|| run(spec, program, scenario, seed));
        let timed_run = TimedRun { cpu_time: clock.elapsed(), label: format!("{name} in {scenario}"), seed };
        self.result.runs += 1;
        self.result.cpu_time += timed_run.cpu_time;
        self.result.slowest = self.result.slowest.take().max(Some(timed_run));
        result
    }

    pub fn add_problem(&mut self, problem: Problem) {
        self.result.problems.push(problem);
    }

    pub fn report_load_failure(&mut self, file: &str, errors: &[Diagnostic]) {
        self.add_problem(load_failure(self.context.task, file, errors));
    }

    /// Adds a problem and returns `true` if the scenario didn't finish.
    pub fn report_if_stopped(&mut self, program: &str, report: &ScenarioReport, is_idle: bool) -> bool {
        let Some(error) = scenario_error(report, is_idle) else { return false };
        self.add_problem(Problem::ScenarioStops {
            scenario: report.scenario.clone(),
            line: error.line().filter(|_| error.origin == Origin::Scenario),
            program: program.to_owned(),
            seed: report.seed,
            message: error.message.clone(),
        });
        true
    }

    /// Like [`Self::report_if_stopped`] for an idle program, but also aborts the verification of the task.
    pub fn abort_if_stopped(&mut self, program: &str, report: &ScenarioReport) -> bool {
        // Without a fault schedule there is nothing to run, so such a task's scenarios can't finish.
        let is_idle = self.context.task.submission == Submission::Node;
        let has_stopped = self.report_if_stopped(program, report, is_idle);
        self.context.is_aborted.fetch_or(has_stopped, Ordering::Relaxed);
        has_stopped
    }

    fn check_empty_program(&mut self) {
        let mut passes = true;
        for scenario in &self.context.scenarios {
            match self.run("an empty program", "", &scenario.name, 1) {
                Err(errors) => return self.report_load_failure("scenarios.py", &errors),
                Ok(report) if self.abort_if_stopped("an empty program", &report) => return,
                Ok(report) => passes &= report.passed(),
            }
        }
        if passes {
            self.add_problem(Problem::EmptyPasses);
        }
    }

    fn check_stub(&mut self, stub: StubProgram) {
        let Some(program) = stub.program(self.context.task) else { return };
        let passes = |result: JudgeResult| result.is_ok_and(|report| report.passed());
        let passes_all = self
            .context
            .scenarios
            .iter()
            .all(|scenario| passes(self.run("a stub", &program, &scenario.name, 1)));
        if passes_all {
            self.add_problem(Problem::StubPasses(stub));
        }
    }

    fn check_solution(&mut self, scenario: &str, seed: u64) {
        let task = self.context.task;
        let name = if task.project.is_some() { SOLUTION_FOLDERS[0] } else { SOLUTION_FILE };
        let solution = &task.solution;
        let report = match self.run(name, solution, scenario, seed) {
            Err(errors) => return self.report_load_failure(name, &errors),
            Ok(report) => report,
        };
        if self.report_if_stopped(name, &report, false) {
            return;
        }
        self.result.coverage = Some(ScenarioCoverage::from_report(&report));
        self.result.problems.extend(super::coverage::wrongly_untested(task, &report));
        self.check_solution_report(name, &report);
        if seed == 1 && self.context.checks_pictures {
            self.check_repeat(name, &report);
        }
    }

    /// The repeat also draws the task's picture, which must not change the run.
    fn check_repeat(&mut self, name: &str, report: &ScenarioReport) {
        let task = self.context.task;
        let clock = CpuClock::start();
        let repeat = super::pictures::check_run(&JudgedRun { task, source: &task.solution, report }, name);
        self.result.runs += 1;
        self.result.cpu_time += clock.elapsed();
        match repeat {
            Ok(repeat) if repeat.digest == report.digest => {}
            Ok(ScenarioReport { scenario, seed, .. }) => {
                self.add_problem(Problem::Nondeterministic { scenario, seed })
            }
            Err(problem) => self.add_problem(problem),
        }
    }

    pub fn check_solution_report(&mut self, program: &'static str, report: &ScenarioReport) {
        let scenario = report.scenario.clone();
        let seeds = vec![report.seed];
        if !report.passed() && check_failure(report, worker_api::UNCAUGHT_ERROR).is_none() {
            let reason = report::failure_reason(report);
            return self.add_problem(Problem::SolutionFails { program, scenario, seeds, reason });
        }
        if let Some(reason) = crate::invariant::problem(report) {
            return self.add_problem(Problem::SolutionFails { program, scenario, seeds, reason });
        }
        for error in report.diagnostics.iter().filter(|diagnostic| diagnostic.severity != Severity::Note) {
            let scenario = scenario.clone();
            let seeds = seeds.clone();
            let line = error.line();
            let message = error.message.clone();
            self.add_problem(Problem::SolutionRaises { program, scenario, line, seeds, message });
        }
    }

    fn check_module(&mut self, node_programs: &NodePrograms, scenario: &str, seeds: u64) {
        let spec = TaskSpec { node_programs: node_programs.clone(), ..self.context.spec.clone() };
        let name = format!("{node_programs:?}");
        for seed in 1..=seeds {
            let result = self.run_with_spec(&spec, &name, &self.context.task.solution, scenario, seed);
            let reason = match result {
                Ok(report) if report.passed() => continue,
                Ok(report) => report::failure_reason(&report),
                Err(error) => error.first().map(|error| error.message.clone()).unwrap_or_default(),
            };
            let node_programs = node_programs.clone();
            let scenario = scenario.to_owned();
            return self.add_problem(Problem::ModuleFails { node_programs, scenario, seed, reason });
        }
    }

    // ---- mistakes ------------------------------------------------------------------------------

    fn check_mistake(&mut self, mistake: &Mistake) {
        let file = mistake.file();
        if self.fails_as_recorded(&file, mistake) {
            return;
        }
        let seeds = self.context.seeds.max(MISTAKE_SEEDS_MIN);
        let mut scenarios: Vec<&ScenarioInfo> = self.context.scenarios.iter().collect();
        scenarios.retain(|scenario| scenario.checks.contains(&mistake.failing_check));
        let mut instead = BTreeSet::new();
        let mut fatal_error = None;
        for seed in 1..=seeds {
            for scenario in std::mem::take(&mut scenarios) {
                let report = match self.run_mistake(&file, mistake, &scenario.name, seed) {
                    Err(errors) => return self.report_load_failure(&file, &errors),
                    Ok(report) if self.report_if_stopped(&file, &report, false) => return,
                    Ok(report) => report,
                };
                if let Some(message) = check_failure(&report, &mistake.failing_check) {
                    let check = mistake.failing_check.clone();
                    let scenario = scenario.name.clone();
                    self.add_mistake_problem(mistake, MistakeProblem::NotRecorded { check, scenario, seed });
                    return self.record_catch(mistake, message);
                }
                instead.extend(failed_checks(&report).map(str::to_owned));
                match report.fatal_error() {
                    // The scenario isn't retried: other seeds would stop too, each after using up a run's
                    // limits.
                    Some(error) => _ = fatal_error.get_or_insert(proof::diagnostic_line(error)),
                    None => scenarios.push(scenario),
                }
            }
        }
        let check = mistake.failing_check.clone();
        let failed_instead = instead.into_iter().collect();
        self.add_mistake_problem(
            mistake,
            MistakeProblem::Survives { check, seeds, failed_instead, fatal_error },
        );
    }

    /// Tries to reproduce the failure in `seen.toml`, which takes one run instead of a search.
    fn fails_as_recorded(&mut self, file: &str, mistake: &Mistake) -> bool {
        let Some(signature) =
            mistake.signatures.iter().find(|signature| signature.check == mistake.failing_check)
        else {
            return false;
        };
        let result = self.run_mistake(file, mistake, &signature.scenario, signature.seed);
        let Ok(report) = result else { return false };
        if !FailureSignature::from_report(&report).contains(signature) {
            return false;
        }
        if !self.report_if_stopped(file, &report, false) {
            self.record_catch(mistake, check_failure(&report, &mistake.failing_check).unwrap_or_default());
        }
        true
    }

    pub fn record_catch(&mut self, mistake: &Mistake, message: &str) {
        self.result.caught_by = Some(mistake.failing_check.clone());
        if message.trim().is_empty() {
            self.add_mistake_problem(
                mistake,
                MistakeProblem::NoMessage { check: mistake.failing_check.clone() },
            );
        }
    }

    pub fn add_mistake_problem(&mut self, mistake: &Mistake, problem: MistakeProblem) {
        self.add_problem(Problem::Mistake(mistake.file(), problem));
    }
}

/// Returns the fatal error of a run, unless the program caused it. An idle program can't be the cause.
fn scenario_error(report: &ScenarioReport, is_idle: bool) -> Option<&Diagnostic> {
    report.fatal_error().filter(|error| {
        let is_exception = error.message.split(':').next().is_some_and(|kind| !kind.contains(' '));
        (error.origin == Origin::Scenario && is_exception) || (is_idle && error.process.is_none())
    })
}

pub(super) fn failed_checks(report: &ScenarioReport) -> impl Iterator<Item = &str> {
    report.checks.iter().filter(|check| check.outcome.is_fail()).map(|check| check.name.as_str())
}

pub(super) fn check_failure<'a>(report: &'a ScenarioReport, name: &str) -> Option<&'a str> {
    report.checks.iter().find(|check| check.name == name).and_then(|check| check.outcome.failure_reason())
}

/// Converts load errors into a problem. `file` is the program's file, which is used if the error originates
/// there.
pub fn load_failure(task: &Task, file: &str, errors: &[Diagnostic]) -> Problem {
    let Some(first) = errors.first() else {
        return Problem::LoadFailure { location: task.id.clone(), message: "No reason is known.".to_owned() };
    };
    let location = match first.origin {
        // Functions are cut out of given code, so its lines have other numbers than in its file.
        Origin::Program if let [TracebackFrame { file: Some(given), code, .. }] = &first.frames[..] => {
            format!("In {}, the line `{code}` of {given}", task.id)
        }
        Origin::Program => format!("{}/{file}", task.id),
        Origin::Scenario => format!("{}/scenarios.py", task.id),
        Origin::Playground => task.id.clone(),
    };
    let line = first.line().map(|line| format!(":{line}")).unwrap_or_default();
    Problem::LoadFailure { location: location + &line, message: first.message.clone() }
}
