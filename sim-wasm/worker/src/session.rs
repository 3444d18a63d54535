//! One request and its answers. Apart from the shell so that it is tested without a browser.

use judge::RunInspector;
use trace::protocol::{Request, Response, ScenarioInfo, TaskSpec};
use trace::{Diagnostic, Origin, ScenarioReport, Severity};

/// Where answers go.
pub type Post<'a> = dyn FnMut(Response) + 'a;

/// What is kept from one request to the next.
#[derive(Debug, Default)]
pub struct Session {
    /// The run that was looked at last: the next look is mostly into the same.
    inspector: Option<RunInspector>,
}

impl Session {
    /// Answers one request.
    pub fn handle(&mut self, request: Request, post: &mut Post<'_>) {
        if let Err(diagnostics) = self.try_handle(request, post) {
            post(Response::LoadFailed { diagnostics });
        }
    }

    fn try_handle(&mut self, request: Request, post: &mut Post<'_>) -> Result<(), Vec<Diagnostic>> {
        match request {
            Request::List { spec } => post(Response::Listed { scenarios: judge::list(&spec)? }),
            Request::Judge { spec, program, scenarios, seed, seeds } => {
                judge_all(&Order { spec, program, seed, seeds }, &scenarios, post);
            }
            Request::Record { spec, program, scenario, seed } => {
                let (report, recording) = judge::record(&spec, &program, &scenario, seed)?;
                post(Response::Report(Box::new(report)));
                post(Response::Recorded { text: recording.to_json() });
            }
            Request::Replay { spec, program, recorded_run } => {
                let recording = judge::RecordedRun::from_json(&recorded_run)
                    .map_err(|why| vec![invalid_recording(why)])?;
                let report = judge::replay(&spec, &program, &recording)?;
                let passed = report.passed();
                post(Response::Report(Box::new(report)));
                post(Response::Judged { passed });
            }
            Request::Inspect { spec, program, scenario, seed, event } => {
                let inspector = self
                    .inspector
                    .take()
                    .filter(|inspector| inspector.is_for(&spec, &program, &scenario, seed));
                let mut inspector = match inspector {
                    Some(inspector) => inspector,
                    None => RunInspector::new(spec, program, scenario, seed)?,
                };
                post(Response::Inspected { nodes: inspector.variables(event)? });
                self.inspector = Some(inspector);
            }
        }
        Ok(())
    }
}

fn invalid_recording(message: String) -> Diagnostic {
    Diagnostic {
        severity: Severity::Fatal,
        origin: Origin::Program,
        process: None,
        event: None,
        message,
        advice: Some("Export the storm again, or run the scenario with a seed.".to_owned()),
        frames: Vec::new(),
        count: 1,
    }
}

struct Order {
    spec: TaskSpec,
    program: String,
    seed: u64,
    seeds: u32,
}

/// Every scenario under the first seed, so that all of them are soon seen; then every scenario that
/// still stands under the further seeds.
fn judge_all(order: &Order, wanted: &[String], post: &mut Post<'_>) {
    let listed = match judge::list(&order.spec) {
        Ok(listed) => listed,
        Err(diagnostics) => return post(Response::LoadFailed { diagnostics }),
    };
    let is_wanted = |info: &ScenarioInfo| wanted.is_empty() || wanted.contains(&info.name);
    let names: Vec<String> = listed.into_iter().filter(is_wanted).map(|info| info.name).collect();
    let scenarios_count = u32::try_from(names.len()).unwrap_or(u32::MAX);
    let of = scenarios_count.saturating_mul(order.seeds.max(1));
    let mut done = 0;
    let mut standing = Vec::new();
    for name in &names {
        let Some(passed) = run(order, name, order.seed, (done, of), true, post) else { return };
        done += 1;
        if passed {
            standing.push(name);
        }
    }
    let mut passed = !names.is_empty() && standing.len() == names.len();
    for name in standing {
        for further in 1..order.seeds {
            let seed = order.seed.wrapping_add(u64::from(further));
            match run(order, name, seed, (done, of), false, post) {
                None => return,
                Some(true) => done += 1,
                Some(false) => {
                    passed = false;
                    break;
                }
            }
        }
    }
    post(Response::Judged { passed });
}

/// One run. Its report is posted when it is the first of its scenario, or a failure. `None` when the
/// program cannot be loaded, which ends everything.
fn run(
    order: &Order,
    scenario: &str,
    seed: u64,
    (done, of): (u32, u32),
    always_report: bool,
    post: &mut Post<'_>,
) -> Option<bool> {
    post(Response::Progress { scenario: scenario.to_owned(), seed, done, total: of });
    match judge::run(&order.spec, &order.program, scenario, seed) {
        Ok(report) => {
            let passed = ScenarioReport::passed(&report);
            if always_report || !passed {
                post(Response::Report(Box::new(report)));
            }
            Some(passed)
        }
        Err(diagnostics) => {
            post(Response::LoadFailed { diagnostics });
            None
        }
    }
}

#[cfg(test)]
#[path = "session_tests.rs"]
mod tests;
