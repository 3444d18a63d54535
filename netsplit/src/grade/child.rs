//! Grades one program in a process of its own, as the page does in a worker. The interpreter can't interrupt every
//! operation, such as the power of a huge number, and one hand-in must not hold up the class.

use crate::stopwatch::Stopwatch;
use crate::{judging, terminal};
use grading::{Grade, GradeFailure};
use judge::Hunter;
use protocol::TaskSpec;
use protocol::failure::{HuntPlan, HuntReport, TaskProgram};
use serde::{Deserialize, Serialize};
use std::io::{self, BufReader, Write as _};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use trace::Diagnostic;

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

impl ProgramJob {
    /// `timeout` applies to each run. Also returns the report of the hunt, if one has ended.
    pub fn grade(&self, timeout: Duration) -> io::Result<(Grade, Option<HuntReport>)> {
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
        let (mut failures, mut hunted) = (Vec::new(), None);
        std::thread::Builder::new().spawn(move || {
            output.into_iter().map_while(Result::ok).for_each(|result| _ = sender.send(result))
        })?;
        let reason = loop {
            let stopwatch = Stopwatch::start();
            match results.recv_timeout(timeout) {
                Ok(GradingUpdate::Ran(Some(failure))) => {
                    failures.push(failure.after_wall_time(stopwatch.elapsed()))
                }
                Ok(GradingUpdate::Ran(None)) => {}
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
        Ok((Grade::Judged(failures), hunted))
    }

    /// Keeps the order of the page's worker: all scenarios on the first seed, and then each one on the others.
    fn run(&self) {
        let later = self.scenarios.iter().flat_map(|name| (1..self.seeds).map(move |offset| (name, offset)));
        let mut failed = Vec::new();
        for (name, offset) in self.scenarios.iter().map(|name| (name, 0)).chain(later) {
            if failed.contains(&name) {
                continue;
            }
            let failure =
                match judging::run(&self.spec, &self.program, name, self.seed.wrapping_add(offset.into())) {
                    Ok(report) => GradeFailure::of_report(&report),
                    Err(diagnostics) => Some(GradeFailure::of_load(&diagnostics)),
                };
            terminal::print_json(&GradingUpdate::Ran(failure.clone()));
            match failure {
                Some(failure) if failure.is_final => return,
                Some(_) => failed.push(name),
                None => {}
            }
        }
        if let Some(plan) = self.hunt.filter(|_| failed.is_empty()) {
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
