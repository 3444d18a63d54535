//! Handles the page's requests. It uses no browser APIs, so it can be tested natively.
//!
//! This file decides no verdict. It passes each request on, mostly to `judge`, so the page and the command line judge
//! alike. To follow a Run, read `Request::Judge` in `try_handle`, and then `judge_all`.

use crate::failures::FailureSession;
use live::LiveSimulator;
use trace::{Diagnostic, ScenarioReport};
use worker_api::{Request, Response, ScenarioInfo, TaskSpec};

/// Takes each response as soon as it exists. A returned list would be lost if the page killed the worker.
pub type ResponseSink<'a> = dyn FnMut(Response) + 'a;

/// The state that persists between requests.
#[derive(Debug, Default)]
pub struct WorkerSession {
    simulator: Option<LiveSimulator>,
    failures: FailureSession,
    why: judge::WhySession,
    /// The scenarios of the open task, which each run needs again.
    listed: Option<(TaskSpec, Vec<ScenarioInfo>)>,
}

impl WorkerSession {
    /// Only loading can fail here. An error during a run is part of that run's report.
    pub fn handle(&mut self, request: Request, post: &mut ResponseSink<'_>) {
        if let Err(diagnostics) = self.try_handle(request, post) {
            post(Response::LoadFailed { diagnostics });
        }
    }

    fn simulator(&mut self) -> &mut LiveSimulator {
        self.simulator.get_or_insert_with(judge::live_simulator)
    }

    fn list(&mut self, spec: TaskSpec) -> Result<Response, Vec<Diagnostic>> {
        let [scenarios, searches, hunts] = judge::list_all(&spec)?;
        self.listed = Some((spec, scenarios.clone()));
        Ok(Response::Listed { scenarios, searches, hunts })
    }

    fn try_handle(&mut self, request: Request, post: &mut ResponseSink<'_>) -> Result<(), Vec<Diagnostic>> {
        match request {
            Request::List { spec } => post(self.list(spec)?),
            Request::Catalog => post(Response::Catalog(live::catalog())),
            Request::Puzzle(request) => {
                post(Response::Slice(Box::new(self.simulator().play_puzzle(&request))))
            }
            Request::Slice(request) => post(Response::Slice(Box::new(self.simulator().slice(*request)))),
            Request::JudgeLoad(record) => post(Response::LoadJudged(judge::judge_load(&record))),
            Request::CanMix(spec) => post(Response::CanMix(judge::can_mix(&spec)?)),
            Request::Judge { spec, program, scenarios, seed, seeds } => {
                // The learner has left the live session, whose nodes would keep their memory.
                self.simulator = None;
                let known = self.listed.as_ref().filter(|(listed, _)| *listed == spec);
                let all = known.map_or_else(|| judge::list(&spec), |(_, all)| Ok(all.clone()))?;
                self.listed = Some((spec.clone(), all.clone()));
                judge_all(&JudgeJob { spec, program, seed, seeds }, all, &scenarios, post)?;
            }
            Request::Badges { program, plan, events, picture, sentence, exact } => {
                let spec = picture.as_ref();
                let sentence = sentence.as_ref();
                let pictures = judge::PictureOptions { spec, sentence, exact: &exact, ..Default::default() };
                post(Response::Badges(judge::badges(&program, &plan, events, pictures)?))
            }
            Request::Inspect { run, event } => {
                post(Response::Inspected { nodes: judge::inspect(&run, event)? })
            }
            Request::Run { program, plan } => post_in_parts(judge::run_plan(&program, &plan)?, post),
            Request::CheckFile { program } => check_file(&program)?,
            Request::CheckHistories(all) => post(Response::HistoriesChecked(judge::check_histories(&all))),
            Request::Debug(request) => post(Response::Debugged(judge::debug(&request)?)),
            Request::Why(request) => {
                post(Response::Answered(self.why.answer(&request.run, &request.question)?))
            }
            Request::Failure(request) => self.failures.handle(*request, post)?,
        }
        Ok(())
    }
}

fn check_file(program: &str) -> Result<(), Vec<Diagnostic>> {
    judge::find_program(program).map(drop).map_err(|error| vec![error])
}

struct JudgeJob {
    spec: TaskSpec,
    program: String,
    seed: u64,
    seeds: u32,
}

/// Runs the selected scenarios on their seeds, in the order of `judge::RunSeries`.
///
/// It posts only the reports that stand for their scenario, because each report has a whole trace, and the page keeps
/// one per scenario.
fn judge_all(
    job: &JudgeJob,
    scenarios: Vec<ScenarioInfo>,
    selected: &[String],
    post: &mut ResponseSink<'_>,
) -> Result<(), Vec<Diagnostic>> {
    let is_selected = |info: &ScenarioInfo| selected.is_empty() || selected.contains(&info.name);
    let names: Vec<String> = scenarios.into_iter().filter(is_selected).map(|info| info.name).collect();
    let total = job.seeds.max(1).saturating_mul(names.len() as u32);
    let mut done = 0;
    let mut series = judge::RunSeries::new(&names, job.seed, job.seeds);
    while let Some(judge::NextRun { scenario, seed }) = series.next_run() {
        // This also tells the page's supervisor that the worker is alive, which restarts its timeout.
        post(Response::Progress { scenario: scenario.clone(), seed, done, total });
        let report = judge::run(&job.spec, &job.program, &scenario, seed)?;
        if series.finish_run(&report) {
            post_in_parts(report, post);
        }
        done += 1;
    }
    post(Response::Judged { passed: series.has_passed() });
    Ok(())
}

/// Posts a long trace ahead of its report, because decoding it at once would block the page.
///
/// The report keeps the last events, and the page puts the earlier parts in front of them.
pub fn post_in_parts(mut report: ScenarioReport, post: &mut ResponseSink<'_>) {
    const PART_EVENTS: usize = 5_000;
    let mut events = std::mem::take(&mut report.trace.events).into_iter();
    while events.len() > PART_EVENTS {
        post(Response::Events(events.by_ref().take(PART_EVENTS).collect()));
    }
    report.trace.events = events.collect();
    post(Response::Report(Box::new(report)));
}

#[cfg(test)]
#[path = "session_tests.rs"]
mod tests;
