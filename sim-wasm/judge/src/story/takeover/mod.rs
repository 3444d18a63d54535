//! Finds the faulty function of a task by experiment, and the call of it that makes the run fail.
//!
//! A learner's program differs from our solution in many harmless ways, so its first difference says little. Instead:
//!
//! 1. Each of our functions runs in place of the learner's. A function is at fault if the run then passes.
//! 2. Ours takes over later and later, as long as the run still passes. That passing run has every earlier difference
//!    of the learner's, so none of them counts.
//! 3. The marked step is the first one that differs from that run.
//! 4. If other scenarios pass with such a difference, it isn't told. And if the call has several steps, the mistake can
//!    then be in any of them, so only a clue can mark one.
//!
//! Architecture Invariant: all these runs have the learner's code from earlier tasks, so it is never a difference.

mod decisive;
mod passing;
mod program;
mod trial;

pub use decisive::{DecisiveCall, decisive_call};

use super::clues::{ClueFacts, StoryCause};
use super::difference::StepDifference;
use super::lines::words;
use super::steps::{RunEnd, RunStep, SteppedRun};
use crate::programs::prepared::PreparedTask;
use crate::verdict::uncaught::first_programming_error;
use engine::Limits;
use passing::{harmless_topics, shared_variables};
use program::{ProgramMixer, TakeoverStart};
use python::CodeStatement;
use std::collections::BTreeSet;
use trace::{Diagnostic, Time, join_with_and};
use trial::FailedTrial;
use worker_api::failure::{FailingRun, ProgramPair, RunPlan};

/// Each function costs up to three runs.
const FUNCTIONS_MAX: usize = 12;
/// To tell apart the steps of one millisecond, the search assumes that each makes at most this many calls.
const CALLS_PER_STEP: usize = 4;
/// Two right programs make different random choices, so what follows from one of these is no cause.
const RANDOM_WORDS: [&str; 7] = ["random", "shuffle", "choice", "sample", "randint", "randrange", "uniform"];

const EARLIER_CAUSE: &str = "Our solution fails this scenario too when it uses your code from earlier tasks. So look for the mistake there.";

pub enum FaultFinding<'a> {
    Marked(TaskMark<'a>),
    /// No step stands out, but these sentences say where the mistake is.
    Located(String),
    Unknown,
}

pub struct TaskMark<'a> {
    pub cause: StoryCause,
    /// The statements of the faulty functions, and of the learner's helpers.
    pub suspects: Vec<CodeStatement<'a>>,
    /// The marked step tells their changes, even if they belong to given code.
    pub differing_variables: Vec<&'a str>,
}

/// # Errors
/// Fails like [`crate::run`].
pub fn find_fault<'a>(
    programs: &ProgramPair,
    failing: &FailingRun,
    facts: &ClueFacts<'a>,
    statements: &[CodeStatement<'a>],
) -> Result<FaultFinding<'a>, Vec<Diagnostic>> {
    let ProgramPair { own, reference } = programs;
    let run = facts.run;
    let Some(mut search) = FaultSearch::new(programs, failing, run) else { return Ok(FaultFinding::Unknown) };
    search.whole = match &failing.plan {
        RunPlan::Seeded { scenario, seed, .. } => {
            FailedTrial::new(own, &failing.check, RunPlan::whole(scenario, *seed))
        }
        RunPlan::Moves { .. } => None,
    };
    let has_earlier_code = own.spec.given != reference.spec.given;
    let fails_with_solution = |whole: &FailedTrial<'_>| {
        whole.run(&reference.source).is_some_and(|end| end.has_failed && !end.has_passed)
    };
    if has_earlier_code && search.whole.as_ref().is_some_and(fails_with_solution) {
        return Ok(FaultFinding::Located(EARLIER_CAUSE.to_owned()));
    }
    let Some(functions) = search.faulty_functions() else { return Ok(FaultFinding::Unknown) };
    search.verdict(&functions, search.suspects(&functions, statements), facts)
}

fn proof(functions: &[&str]) -> String {
    let names = join_with_and(&Vec::from_iter(functions.iter().map(|name| format!("`{name}`"))));
    format!("This run passes with our {names} in place of yours.")
}

struct Takeover {
    start: TakeoverStart,
    /// This is false if our functions raise an exception on the learner's data. That data then has another form, such
    /// as a dict for a tuple, so its differences say nothing.
    shares_data: bool,
}

struct FaultSearch<'p, 'a> {
    programs: &'p ProgramPair,
    mixer: ProgramMixer<'p>,
    trial: FailedTrial<'p>,
    /// The scenario with all of its parts, if the program fails that too.
    whole: Option<FailedTrial<'p>>,
    run: &'a SteppedRun,
}

impl<'p, 'a> FaultSearch<'p, 'a> {
    fn new(programs: &'p ProgramPair, failing: &'p FailingRun, run: &'a SteppedRun) -> Option<Self> {
        let mixer = ProgramMixer::new(&programs.own.source, &programs.reference.source);
        // A run that ends in an endless loop has no lines, and would take long to repeat.
        if mixer.common.is_empty() || mixer.common.len() > FUNCTIONS_MAX || run.report.fatal_error().is_some()
        {
            return None;
        }
        let trial = FailedTrial::new(&programs.own, &failing.check, failing.plan.clone())?;
        Some(Self { programs, mixer, trial, whole: None, run })
    }

    /// Returns the statements of the faulty functions, and of the learner's helpers.
    fn suspects(&self, functions: &[&str], statements: &[CodeStatement<'a>]) -> Vec<CodeStatement<'a>> {
        let mut suspects = statements.to_vec();
        suspects.retain(|it| {
            self.mixer.function_at(*it.lines.start()).is_none_or(|name| functions.contains(&name))
        });
        suspects
    }

    /// Another function can move a short run's faults by luck, so the whole scenario must pass too.
    fn is_repaired_by(&self, functions: &[&str]) -> bool {
        let source = self.mixer.mix(functions, TakeoverStart::default());
        self.trial.passes(&source) && self.whole.as_ref().is_none_or(|whole| whole.passes(&source))
    }

    /// Returns the functions that each repair the run, or else as few as do so together.
    fn faulty_functions(&self) -> Option<Vec<&'p str>> {
        let all = Vec::from_iter(self.mixer.common.iter().copied());
        // The solution's other definitions must not repair the run by themselves.
        if !self.trial.run(&self.mixer.mix(&[], TakeoverStart::default()))?.has_failed {
            return None;
        }
        let mut faulty = all.clone();
        faulty.retain(|name| self.is_repaired_by(&[name]));
        if !faulty.is_empty() {
            return (faulty.len() == 1 || self.is_repaired_by(&faulty)).then_some(faulty);
        }
        if all.len() == 1 || !self.is_repaired_by(&all) {
            return None;
        }
        let mut needed = all.clone();
        for name in all {
            let rest = Vec::from_iter(needed.iter().copied().filter(|other| *other != name));
            if rest.len() > 1 && self.is_repaired_by(&rest) {
                needed = rest;
            }
        }
        Some(needed)
    }

    /// Finds the latest of the steps' times from which our functions still repair the run.
    fn latest_takeover(&self, functions: &[&str], steps: &[&RunStep]) -> Takeover {
        let mut clocks =
            Vec::from_iter(steps.iter().filter_map(|step| Some(Time::from_ms(step.clock?.as_ms()))));
        clocks.sort_unstable();
        let mut starts = Vec::new();
        for same in clocks.chunk_by(PartialEq::eq) {
            let calls = 0..=CALLS_PER_STEP * (same.len() - 1);
            starts.extend(calls.map(|own_calls| TakeoverStart { clock: same[0], own_calls }));
        }
        let later = starts.get(1..).unwrap_or_default();
        let passing = later.partition_point(|start| self.trial.passes(&self.mixer.mix(functions, *start)));
        let too_late =
            later.get(passing).and_then(|start| self.trial.run(&self.mixer.mix(functions, *start)));
        Takeover {
            start: later[..passing].last().copied().unwrap_or_default(),
            shares_data: too_late.is_none_or(|end| !self.trial.has_new_error(&end)),
        }
    }

    fn repaired_run(&self, functions: &[&str], start: TakeoverStart) -> Result<SteppedRun, Vec<Diagnostic>> {
        let task = PreparedTask::new(&self.programs.own.spec, &self.mixer.mix(functions, start))?;
        let limits = match self.trial.plan {
            RunPlan::Seeded { .. } => {
                Limits { time_max: self.run.report.statistics.duration + Time(1), ..self.trial.limits }
            }
            RunPlan::Moves { .. } => self.trial.limits,
        };
        SteppedRun::record(&task, &self.trial.plan, limits, RunEnd::Whole)
    }

    fn verdict(
        &self,
        functions: &[&str],
        suspects: Vec<CodeStatement<'a>>,
        facts: &ClueFacts<'_>,
    ) -> Result<FaultFinding<'a>, Vec<Diagnostic>> {
        let run = self.run;
        let steps = Vec::from_iter(run.steps.iter().filter(|step| runs_any(step, &suspects, None)));
        let Takeover { start, shares_data } = self.latest_takeover(functions, &steps);
        let late = Vec::from_iter(steps.into_iter().filter(|step| step.clock >= Some(start.clock)));
        let repaired = self.repaired_run(functions, start)?;
        let shared = shared_variables(&self.programs.reference, [run, &repaired], shares_data);
        let difference = StepDifference::first(run, &repaired, &shared);
        let last = difference.and_then(|difference| last_before(&late, &run.steps[difference.own_step]));
        let difference = difference.filter(|_| last.is_some());
        let proof = proof(functions);
        let ours = self.mixer.mix(functions, TakeoverStart::default());
        let harmless = harmless_topics(self.programs, &ours, shares_data)?;
        let call = FaultyCall { run, suspects: &suspects, late: &late, difference, harmless };
        let found = last.or_else(|| late.first().copied()).and_then(|step| call.cause_at(step));
        let in_suspects = |cause: &StoryCause| runs_any(&run.steps[cause.step], &suspects, None);
        let Some(mut cause) = found.or_else(|| facts.all_causes().map(|(_, cause)| cause).find(in_suspects))
        else {
            return Ok(FaultFinding::Located(format!("{proof} So look for the mistake there.")));
        };
        cause.text = format!("{proof} {}", cause.text).trim_end().to_owned();
        cause.names.extend(self.idle_functions().map(str::to_owned));
        let differing = Vec::from_iter(difference.into_iter().flat_map(StepDifference::variables));
        let variables = run.variable_names.iter().map(String::as_str).filter(|name| differing.contains(name));
        Ok(FaultFinding::Marked(TaskMark { cause, suspects, differing_variables: variables.collect() }))
    }

    /// Returns the functions that never run. A line that calls one of them probably lacks `await`.
    fn idle_functions(&self) -> impl Iterator<Item = &'p str> {
        let lines = BTreeSet::from_iter(self.run.steps.iter().flat_map(|step| &step.lines));
        let busy = Vec::from_iter(lines.into_iter().filter_map(|line| self.mixer.function_at(*line)));
        self.mixer.common.iter().copied().filter(move |name| !busy.contains(name))
    }
}

/// The call that makes the run fail.
struct FaultyCall<'a> {
    run: &'a SteppedRun,
    suspects: &'a [CodeStatement<'a>],
    /// The steps of the faulty code from that call on.
    late: &'a [&'a RunStep],
    difference: Option<StepDifference<'a>>,
    /// The topics in which passing runs differ too. This is `None` if no run passes.
    harmless: Option<Vec<String>>,
}

impl FaultyCall<'_> {
    /// Returns `None` if the mistake can as well be in a later step of the call.
    fn cause_at(&self, marked: &RunStep) -> Option<StoryCause> {
        let topics = self.difference.map_or(Vec::new(), StepDifference::topics);
        let is_harmless = |topic: &String| self.harmless.iter().flatten().any(|known| known == topic);
        let is_random = runs_any(marked, self.suspects, Some(&RANDOM_WORDS));
        let stands_out = self.harmless.is_some() && !is_random && !topics.iter().all(is_harmless);
        let line = raising_line(self.run, marked);
        if !stands_out && line.is_none() && self.goes_on_after(marked) {
            return None;
        }
        let difference = self.difference.filter(|_| !is_random);
        let told = difference.filter(|_| !topics.iter().any(is_harmless));
        let text = told.and_then(|difference| difference.describe(marked.at)).unwrap_or_default();
        let names = difference.map_or(Vec::new(), StepDifference::names);
        let step = self.run.step_at(marked.event).expect("the marked step belongs to this run");
        Some(StoryCause { line, ..StoryCause::at(step, text).about(names.iter().map(String::as_str)) })
    }

    /// Returns whether the faulty code waits in this step, and runs again later on the same node.
    fn goes_on_after(&self, step: &RunStep) -> bool {
        let continues = |later: &&RunStep| later.process == step.process && later.event > step.event;
        runs_any(step, self.suspects, Some(&["await"])) && self.late.iter().any(continues)
    }
}

/// If only given code runs in the differing step, it works with what the faulty function did last.
fn last_before<'a>(late: &[&'a RunStep], differing: &RunStep) -> Option<&'a RunStep> {
    late.iter().copied().rfind(|step| step.process == differing.process && step.event <= differing.event)
}

/// Returns whether a step runs one of the statements. With `wanted`, that statement must have one of those words.
fn runs_any(step: &RunStep, statements: &[CodeStatement<'_>], wanted: Option<&[&str]>) -> bool {
    let mut ran = statements.iter().filter(|statement| step.lines.contains(statement.lines.start()));
    ran.any(|statement| wanted.is_none_or(|wanted| words(statement.text).any(|word| wanted.contains(&word))))
}

fn raising_line(run: &SteppedRun, step: &RunStep) -> Option<u32> {
    let error = first_programming_error(&run.report.diagnostics, &run.report.trace)?;
    error.line().filter(|_| error.event == Some(step.event))
}
