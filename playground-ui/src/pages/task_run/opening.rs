//! Fetches and judges what the address of a live run names.

use super::address::RunAddress;
use crate::content::{ContentError, fetch_pack};
use crate::session::RunSource;
use crate::state::{SharedReport, with_whole_reports};
use crate::supervisor::{JobUpdate, Supervisor};
use protocol::failure::RunPlan;
use protocol::{Request, Response, ScenarioInfo};
use std::cell::RefCell;
use std::rc::Rc;
use std::task::{Poll, Waker};
use trace::{PartSelection, ScenarioReport};
use tracks::{MistakePrograms, Task, mistakes_pack_name};
use yew::Callback;

#[derive(PartialEq)]
pub struct OpenedRuns {
    pub address: RunAddress,
    pub scenarios: Vec<ScenarioInfo>,
    /// One run for each program of the address.
    pub runs: Vec<(SharedReport, Rc<RunSource>)>,
}

pub async fn open(
    task: Rc<Task>,
    query: String,
    supervisor: Supervisor,
) -> Result<Rc<OpenedRuns>, ContentError> {
    let address = RunAddress::parse(&query, &task).map_err(ContentError::FetchFailed)?;
    let mut task = task.at_stage(address.stage.unwrap_or(0));
    if address.programs.iter().any(|name| task.mistake(name).is_some()) {
        add_mistakes(&mut task).await?;
    }
    let Response::Listed { scenarios, hunts, .. } =
        ask(&supervisor, &Request::List { spec: task.spec() }).await?
    else {
        unreachable!("the worker lists the scenarios")
    };
    let mut runs = Vec::new();
    for source in address.sources(&task, &scenarios, &hunts).map_err(ContentError::FetchFailed)? {
        let request = Request::Run { program: source.program.clone(), plan: source.plan.clone() };
        let Response::Report(mut report) = ask(&supervisor, &request).await? else {
            unreachable!("the worker reports the run")
        };
        keep_sound_checks(&mut report, &source.plan, &address);
        runs.push(((*report).into(), Rc::new(source)));
    }
    Ok(Rc::new(OpenedRuns { address, scenarios, runs }))
}

/// A shrunk run lacks parts of its scenario. Only the check that it was shrunk for still makes sense.
fn keep_sound_checks(report: &mut ScenarioReport, plan: &RunPlan, address: &RunAddress) {
    if !matches!(plan, RunPlan::Seeded { parts: PartSelection::All, .. }) {
        report
            .checks
            .retain(|check| address.shared.as_ref().is_some_and(|link| link.run.check == check.name));
    }
}

async fn add_mistakes(task: &mut Task) -> Result<(), ContentError> {
    let (track, _) = task.id.split_once('/').expect("the ID of a task names its track");
    let pack: MistakePrograms = fetch_pack(&mistakes_pack_name(track)).await?;
    let (_, programs) =
        pack.into_iter().find(|(slug, _)| *slug == task.card.slug).ok_or(ContentError::NotFound)?;
    task.mistakes.iter_mut().zip(programs).for_each(|(mistake, program)| mistake.program = program);
    Ok(())
}

/// Returns the last response to a request, or why there is none.
async fn ask(supervisor: &Supervisor, request: &Request) -> Result<Response, ContentError> {
    let shared = Rc::new(RefCell::new((None, None, Waker::noop().clone())));
    let written = Rc::clone(&shared);
    let on_update = Callback::from(move |update| {
        let (last, end, waker) = &mut *written.borrow_mut();
        match update {
            JobUpdate::Response(response) => *last = Some(*response),
            JobUpdate::Finished(outcome) => *end = Some(outcome),
            JobUpdate::Slow => {}
        }
        waker.wake_by_ref();
    });
    supervisor.submit(request, with_whole_reports(on_update));
    let (last, outcome) = std::future::poll_fn(|context| {
        let (last, end, waker) = &mut *shared.borrow_mut();
        waker.clone_from(context.waker());
        end.take().map_or(Poll::Pending, |outcome| Poll::Ready((last.take(), outcome)))
    })
    .await;
    let cause = match (outcome.failure_cause(), last) {
        (Some(cause), _) => cause.to_owned(),
        (None, Some(Response::LoadFailed { diagnostics })) => {
            diagnostics.into_iter().map(|found| found.message).collect()
        }
        (None, response) => return Ok(response.expect("nothing cancels this job")),
    };
    Err(ContentError::FetchFailed(cause))
}
