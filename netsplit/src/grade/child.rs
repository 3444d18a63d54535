//! Grades one program in a process of its own, as the page does in a worker. The interpreter can't interrupt every
//! operation, such as the power of a huge number, and one hand-in must not hold up the class.

use crate::{judging, terminal};
use grading::{Grade, GradeFailure};
use judge::{Hunter, RunSeries};
use serde::{Deserialize, Serialize};
use std::io::{self, BufReader, Write as _};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use trace::Diagnostic;
use worker_api::TaskSpec;
use worker_api::failure::{HuntPlan, HuntReport, TaskProgram};

/// The hidden command with which `netsplit` starts itself.
pub const COMMAND: &str = "grade-one";

#[derive(Serialize, Deserialize)]
pub struct ProgramJob {
    pub spec: TaskSpec,
    pub scenarios: Vec<String>,
    pub program: String,
    pub seed: u64,
    pub seeds: u32,
    pub hunt: Option<HuntPlan>,
}

#[derive(Serialize, Deserialize)]
enum GradingUpdate {
    /// A run has ended, perhaps with a failure.
    Ran(Option<GradeFailure>),
    Hunted(HuntReport),
}

/// Reads a job from standard input, and prints each update as JSON.
pub fn command() -> Result<bool, String> {
    let job: ProgramJob = serde_json::from_reader(io::stdin().lock()).map_err(|error| error.to_string())?;
    judging::on_judge_thread(|| job.run());
    Ok(true)
}

pub struct GradedProgram {
    pub grade: Grade,
    /// This is `None` unless a hunt has ended.
    pub hunted: Option<HuntReport>,
}

impl ProgramJob {
    /// `timeout` applies to each run.
    pub fn grade(&self, timeout: Duration) -> io::Result<GradedProgram> {
        let mut child = Command::new(std::env::current_exe()?)
            .arg(COMMAND)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        child.stdin.take().expect("the input is a pipe").write_all(&serde_json::to_vec(self)?)?;
        let output = serde_json::Deserializer::from_reader(BufReader::new(
            child.stdout.take().expect("the output is a pipe"),
        ));
        let (sender, results) = mpsc::channel();
        let mut failures = Vec::new();
        let mut hunted = None;
        std::thread::Builder::new().spawn(move || {
            output.into_iter().map_while(Result::ok).for_each(|result| _ = sender.send(result))
        })?;
        let reason = loop {
            match results.recv_timeout(timeout) {
                Ok(GradingUpdate::Ran(failure)) => failures.extend(failure),
                Ok(GradingUpdate::Hunted(report)) => hunted = Some(report),
                Err(RecvTimeoutError::Disconnected) => {
                    break "The program made the simulator crash.".to_owned();
                }
                Err(RecvTimeoutError::Timeout) => {
                    child.kill()?;
                    break format!("One run of the program took more than {} s.", timeout.as_secs());
                }
            }
        };
        if !child.wait()?.success() {
            failures.push(GradeFailure::without_run(&reason));
        }
        Ok(GradedProgram { grade: Grade::Judged(failures), hunted })
    }

    fn run(&self) {
        let mut series = RunSeries::new(&self.scenarios, self.seed, self.seeds);
        while let Some(judge::NextRun { scenario, seed }) = series.next_run() {
            let failure = match judging::run(&self.spec, &self.program, &scenario, seed) {
                Ok(report) => {
                    series.finish_run(&report);
                    GradeFailure::of_report(&report)
                }
                Err(diagnostics) => Some(GradeFailure::of_load(&diagnostics)),
            };
            terminal::print_json(&GradingUpdate::Ran(failure.clone()));
            if failure.is_some_and(|failure| failure.is_final) {
                return;
            }
        }
        if let Some(plan) = self.hunt.filter(|_| series.has_passed()) {
            let failure = self.hunt(plan).unwrap_or_else(|errors| Some(GradeFailure::of_load(&errors)));
            terminal::print_json(&GradingUpdate::Ran(failure));
        }
    }

    /// Uses one core, because the others grade other programs.
    fn hunt(&self, plan: HuntPlan) -> Result<Option<GradeFailure>, Vec<Diagnostic>> {
        let program = TaskProgram { spec: self.spec.clone(), source: self.program.clone() };
        let Some(hunter) = judging::guarded(|| Hunter::new(&program, &[]))? else { return Ok(None) };
        let mut show_progress = |_: &HuntReport| terminal::print_json(&GradingUpdate::Ran(None));
        let total = judging::guarded(|| Ok(hunter.hunt(plan, &mut show_progress)))?;
        terminal::print_json(&GradingUpdate::Hunted(total.clone()));
        let Some((scenario, seed)) = total.find else { return Ok(None) };
        Ok(GradeFailure::of_report(&judging::run(&self.spec, &self.program, &scenario, seed)?))
    }
}
