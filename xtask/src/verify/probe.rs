//! The questions that `verify` asks about a task: does a program that should fail do so, does the solution pass, does a
//! mistake fail its check? Each is answered by runs of its own, so that all cores can share them.

use crate::judging;
use crate::report;
use crate::stopwatch::CpuClock;
use crate::verify::MISTAKE_SEEDS_MIN;
use crate::verify::facts::Facts;
use crate::verify::problem::{MistakeProblem, Problem};
use crate::verify::stub::Stub;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use trace::protocol::{NodePrograms, ScenarioInfo, Submission, TaskSpec};
use trace::{Diagnostic, Origin, Outcome, ScenarioReport, Severity};
use tracks::{ACTIVITY, FailureSignature, Mistake, Task};

/// A task with what all its questions share.
#[derive(Debug)]
pub struct Subject<'a> {
    /// The task.
    pub task: &'a Task,
    /// What the judge needs of it.
    pub spec: TaskSpec,
    /// The same for its mistakes.
    pub mistakes: TaskSpec,
    /// Its scenarios.
    pub scenarios: Vec<ScenarioInfo>,
    /// How many seeds the solution must pass on.
    pub seeds: u64,
    /// Whether nothing else is asked.
    pub is_solution_alone: bool,
    /// Whether a scenario stopped with a program that does nothing. No other answer means anything until it is corrected.
    pub scenario_stops: AtomicBool,
}

/// One question.
#[derive(Debug, Clone)]
pub enum TaskProbe<'a> {
    /// Does the empty program fail, and does every scenario finish with it?
    Empty,
    /// Does a program fail that knows nothing about the task?
    Stub(Stub),
    /// Does the starter load and fail with a message, and does every scenario finish with it?
    Starter,
    /// Does the solution pass this scenario on this seed?
    Solution {
        /// The scenario.
        scenario: &'a str,
        /// The seed.
        seed: u64,
    },
    /// Does a mistake fail its check?
    Mistake(&'a Mistake),
    /// Does a module pass this scenario, alone or beside the solution?
    Beside {
        /// Which nodes run it.
        node_programs: NodePrograms,
        /// The scenario.
        scenario: &'a str,
        /// Seeds 1 to this.
        seeds: u64,
    },
}

/// The answer to a question.
#[derive(Debug, Default)]
pub struct Finding {
    /// What has to be corrected.
    pub problems: Vec<Problem>,
    /// What happened in the solution's run.
    pub facts: Option<Facts>,
    /// The check that a mistake failed, if it is the one that the mistake names.
    pub caught: Option<String>,
    /// How many runs it took.
    pub runs: u32,
    /// The most expensive of them.
    pub slowest: Option<Slowest>,
    /// CPU time of all of them.
    pub spent: Duration,
}

/// A run by what it cost.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slowest {
    /// CPU time.
    pub took: Duration,
    /// The program and the scenario.
    pub what: String,
    /// The seed.
    pub seed: u64,
}

/// Answers a question. Once a scenario has stopped with a program that does nothing, most questions are skipped.
#[must_use]
pub fn run_probe(subject: &Subject<'_>, probe: &TaskProbe<'_>) -> Finding {
    let mut runner = Probe { subject, finding: Finding::default() };
    match probe {
        TaskProbe::Empty => runner.empty(),
        TaskProbe::Starter => runner.starter(),
        _ if subject.scenario_stops.load(Ordering::Relaxed) => {}
        TaskProbe::Stub(stub) => runner.stub(*stub),
        TaskProbe::Solution { scenario, seed } => runner.solution(scenario, *seed),
        TaskProbe::Mistake(mistake) => runner.mistake(mistake),
        TaskProbe::Beside { node_programs, scenario, seeds } => {
            runner.beside(node_programs, scenario, *seeds)
        }
    }
    runner.finding
}

struct Probe<'a> {
    subject: &'a Subject<'a>,
    finding: Finding,
}

type Judged = Result<ScenarioReport, Vec<Diagnostic>>;

impl Probe<'_> {
    fn run(&mut self, name: &str, program: &str, scenario: &str, seed: u64) -> Judged {
        self.run_with_spec(&self.subject.spec, name, (program, scenario, seed))
    }

    fn run_mistake(&mut self, name: &str, mistake: &Mistake, scenario: &str, seed: u64) -> Judged {
        self.run_with_spec(&self.subject.mistakes, name, (&mistake.program, scenario, seed))
    }

    fn run_with_spec(
        &mut self,
        spec: &TaskSpec,
        name: &str,
        (program, scenario, seed): (&str, &str, u64),
    ) -> Judged {
        let clock = CpuClock::start();
        let judged = judging::run(spec, program, scenario, seed);
        let slowest = Slowest { took: clock.elapsed(), what: format!("{name} in {scenario}"), seed };
        self.finding.runs += 1;
        self.finding.spent += slowest.took;
        self.finding.slowest = self.finding.slowest.take().max(Some(slowest));
        judged
    }

    fn complain(&mut self, problem: Problem) {
        self.finding.problems.push(problem);
    }

    fn unloadable(&mut self, file: &str, why: &[Diagnostic]) {
        self.complain(unloadable(self.subject.task, file, why));
    }

    /// Reports a scenario that didn't finish. Tells whether it did so.
    fn stops(&mut self, program: &str, report: &ScenarioReport, is_idle: bool) -> bool {
        let Some(error) = why_stopped(report, is_idle) else { return false };
        self.complain(Problem::ScenarioStops {
            scenario: report.scenario.clone(),
            line: error.line().filter(|_| error.origin == Origin::Scenario),
            program: program.to_owned(),
            seed: report.seed,
            message: error.message.clone(),
        });
        true
    }

    /// As [`stops`](Self::stops), for programs that do nothing. It ends the proof of the task.
    fn stops_proof(&mut self, program: &str, report: &ScenarioReport) -> bool {
        // Without a fault schedule there is nothing to run, so such a task's scenarios can't finish.
        let is_idle = self.subject.task.submission == Submission::Node;
        let stops = self.stops(program, report, is_idle);
        self.subject.scenario_stops.fetch_or(stops, Ordering::Relaxed);
        stops
    }

    fn empty(&mut self) {
        let mut passes = true;
        for scenario in &self.subject.scenarios {
            match self.run("an empty program", "", &scenario.name, 1) {
                Err(why) => return self.unloadable("scenarios.py", &why),
                Ok(report) if self.stops_proof("an empty program", &report) => return,
                Ok(report) => passes &= report.passed(),
            }
        }
        if passes {
            self.complain(Problem::EmptyPasses);
        }
    }

    fn stub(&mut self, stub: Stub) {
        let Some(program) = stub.program(self.subject.task) else { return };
        let passes = |judged: Judged| judged.is_ok_and(|report| report.passed());
        let all = self
            .subject
            .scenarios
            .iter()
            .all(|scenario| passes(self.run("a stub", &program, &scenario.name, 1)));
        if all {
            self.complain(Problem::StubPasses(stub));
        }
    }

    fn starter(&mut self) {
        let (mut fails, mut explains) = (false, false);
        for scenario in &self.subject.scenarios {
            match self.run("starter.py", &self.subject.task.starter, &scenario.name, 1) {
                Err(why) => return self.unloadable("starter.py", &why),
                Ok(report) if self.stops_proof("starter.py", &report) => return,
                Ok(report) => {
                    fails |= !report.passed();
                    explains |= report.checks.iter().any(|check| {
                        check.name != ACTIVITY
                            && failure_reason(&check.outcome).is_some_and(|reason| !reason.trim().is_empty())
                    });
                }
            }
        }
        if !fails {
            self.complain(Problem::StarterPasses);
        } else if !explains {
            self.complain(Problem::StarterUnexplained);
        }
    }

    fn solution(&mut self, scenario: &str, seed: u64) {
        let solution = &self.subject.task.solution;
        let report = match self.run("solution.py", solution, scenario, seed) {
            Err(why) => return self.unloadable("solution.py", &why),
            Ok(report) => report,
        };
        if self.stops("solution.py", &report, false) {
            return;
        }
        self.finding.facts = Some(Facts::of(&report));
        self.solution_report(&report);
        if seed == 1 {
            let second_run = self.run("solution.py", solution, scenario, seed);
            if second_run.map(|second_run| second_run.digest) != Ok(report.digest) {
                self.complain(Problem::Diverges { scenario: scenario.to_owned(), seed });
            }
        }
    }

    fn solution_report(&mut self, report: &ScenarioReport) {
        let (scenario, seeds) = (report.scenario.clone(), vec![report.seed]);
        if !report.passed() {
            let reason = report::why_failed(report);
            return self.complain(Problem::SolutionFails { scenario, seeds, reason });
        }
        for error in report.diagnostics.iter().filter(|diagnostic| diagnostic.severity != Severity::Note) {
            let (scenario, seeds) = (scenario.clone(), seeds.clone());
            let (line, message) = (error.line(), error.message.clone());
            self.complain(Problem::SolutionRaises { scenario, line, seeds, message });
        }
    }

    fn beside(&mut self, node_programs: &NodePrograms, scenario: &str, seeds: u64) {
        let spec = TaskSpec { node_programs: node_programs.clone(), ..self.subject.spec.clone() };
        let name = format!("{node_programs:?}");
        for seed in 1..=seeds {
            let judged = self.run_with_spec(&spec, &name, (&self.subject.task.solution, scenario, seed));
            let reason = match judged {
                Ok(report) if report.passed() => continue,
                Ok(report) => report::why_failed(&report),
                Err(why) => why.first().map(|why| why.message.clone()).unwrap_or_default(),
            };
            let (node_programs, scenario) = (node_programs.clone(), scenario.to_owned());
            return self.complain(Problem::ModuleFails { node_programs, scenario, seed, reason });
        }
    }

    // ---- mistakes ------------------------------------------------------------------------------

    fn mistake(&mut self, mistake: &Mistake) {
        let file = format!("mistakes/{}.py", mistake.slug);
        if self.fails_as_recorded(&file, mistake) {
            return;
        }
        let seeds = self.subject.seeds.max(MISTAKE_SEEDS_MIN);
        let mut scenarios: Vec<&ScenarioInfo> = self.subject.scenarios.iter().collect();
        scenarios.retain(|scenario| scenario.checks.contains(&mistake.failing_check));
        let (mut instead, mut stopped) = (BTreeSet::new(), None);
        for seed in 1..=seeds {
            for scenario in std::mem::take(&mut scenarios) {
                let report = match self.run_mistake(&file, mistake, &scenario.name, seed) {
                    Err(why) => return self.unloadable(&file, &why),
                    Ok(report) if self.stops(&file, &report, false) => return,
                    Ok(report) => report,
                };
                if let Some(message) = failure(&report, &mistake.failing_check) {
                    let (check, scenario) = (mistake.failing_check.clone(), scenario.name.clone());
                    self.complain_about(mistake, MistakeProblem::NotRecorded { check, scenario, seed });
                    return self.caught(mistake, message);
                }
                let failed = report.checks.iter().filter(|check| failure_reason(&check.outcome).is_some());
                instead.extend(failed.map(|check| check.name.clone()));
                match fatal(&report) {
                    // It would stop on every other seed too, each time after all that a run may cost.
                    Some(error) => _ = stopped.get_or_insert(report::diagnostic_line(error)),
                    None => scenarios.push(scenario),
                }
            }
        }
        let (check, instead) = (mistake.failing_check.clone(), instead.into_iter().collect());
        self.complain_about(mistake, MistakeProblem::Survives { check, seeds, instead, stopped });
    }

    /// Whether a mistake fails as `seen.toml` says: one run instead of a search.
    fn fails_as_recorded(&mut self, file: &str, mistake: &Mistake) -> bool {
        let Some(signature) =
            mistake.signatures.iter().find(|signature| signature.check == mistake.failing_check)
        else {
            return false;
        };
        let judged = self.run_mistake(file, mistake, &signature.scenario, signature.seed);
        let Ok(report) = judged else { return false };
        if !FailureSignature::from_report(&report).contains(signature) {
            return false;
        }
        if !self.stops(file, &report, false) {
            self.caught(mistake, failure(&report, &mistake.failing_check).unwrap_or_default());
        }
        true
    }

    fn caught(&mut self, mistake: &Mistake, message: &str) {
        self.finding.caught = Some(mistake.failing_check.clone());
        if message.trim().is_empty() {
            self.complain_about(mistake, MistakeProblem::NoMessage { check: mistake.failing_check.clone() });
        }
    }

    fn complain_about(&mut self, mistake: &Mistake, problem: MistakeProblem) {
        self.complain(Problem::Mistake(mistake.slug.clone(), problem));
    }
}

/// Why a scenario stopped before its end, unless the program caused it. A program that is idle can't cause anything.
fn why_stopped(report: &ScenarioReport, is_idle: bool) -> Option<&Diagnostic> {
    fatal(report).filter(|error| {
        let is_exception = error.message.split(':').next().is_some_and(|kind| !kind.contains(' '));
        (error.origin == Origin::Scenario && is_exception) || (is_idle && error.process.is_none())
    })
}

fn fatal(report: &ScenarioReport) -> Option<&Diagnostic> {
    report.diagnostics.iter().find(|diagnostic| diagnostic.severity == Severity::Fatal)
}

/// The message with which a check failed.
fn failure<'a>(report: &'a ScenarioReport, name: &str) -> Option<&'a str> {
    report.checks.iter().find(|check| check.name == name).and_then(|check| failure_reason(&check.outcome))
}

/// Why a check failed; `None` when it did not fail.
fn failure_reason(outcome: &Outcome) -> Option<&str> {
    match outcome {
        Outcome::Fail { reason, .. } => Some(reason),
        Outcome::Pass | Outcome::Unknown { .. } => None,
    }
}

/// A source that cannot be loaded: whose it is stands in the diagnostic, `file` is the program's.
pub fn unloadable(task: &Task, file: &str, why: &[Diagnostic]) -> Problem {
    let Some(first) = why.first() else {
        return Problem::Unloadable { place: task.id.clone(), message: "No reason is known.".to_owned() };
    };
    let place = match first.origin {
        Origin::Program => format!("{}/{file}", task.id),
        Origin::Scenario => format!("{}/scenarios.py", task.id),
        Origin::Playground => task.id.clone(),
    };
    let line = first.line().map(|line| format!(":{line}")).unwrap_or_default();
    Problem::Unloadable { place: place + &line, message: first.message.clone() }
}
