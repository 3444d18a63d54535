//! Asks the worker for the state of the nodes and its picture whenever the run view opens another run.
//!
//! Views are no part of a trace. So `judge::badges` repeats the run and reads the nodes' variables, and their files
//! at each crash. `docs/cluster.md` says how they are drawn.

use crate::services::use_services;
use crate::state::{RunViewAction, SharedReport, TaskAction, TaskState, failure_event};
use crate::supervisor::JobUpdate;
use protocol::{Request, Response};
use std::rc::Rc;
use trace::{EventId, Outcome};
use tracks::Task;
use yew::prelude::*;

/// The job is never cancelled, because it takes less time than replacing the worker would.
#[hook]
pub fn use_badges(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let (task, state, dispatch) = (Rc::clone(task), state.clone(), state.dispatcher());
    let supervisor = use_services().supervisor;
    use_effect_with(state.run_view.run.clone(), move |run| {
        let (Some(run), Some((config, plan))) = (run, state.shown_run()) else { return };
        let report = run.report.clone();
        if report.was_aborted() {
            return;
        }
        let figure = state.shown_figure();
        let request = Request::Badges {
            program: config.programs(&task).own,
            plan,
            events: report.statistics.events,
            picture: task.picture_spec(figure.map(|figure| figure.picture.as_str())),
            exact: failure_events(&report).into_iter().chain(figure.map(|figure| figure.event)).collect(),
        };
        let on_update = Callback::from(move |update| {
            if let JobUpdate::Response(response) = update
                && let Response::Badges(mut badges) = *response
            {
                if !task.badges.is_empty() {
                    badges.names.clone_from(&task.badges);
                }
                dispatch
                    .dispatch(TaskAction::RunView(RunViewAction::Badges(report.clone(), Rc::new(badges))));
            }
        });
        supervisor.submit(&request, on_update);
    });
}

/// Returns the events at which the run view stops to show a failure. Each costs a drawing, so a long witness is cut short.
fn failure_events(report: &SharedReport) -> Vec<EventId> {
    const EVENTS_PER_CHECK_MAX: usize = 8;
    let mut events = Vec::from_iter(report.exception().and_then(|(_, event)| event));
    for check in &report.checks {
        if let Outcome::Fail { witness, .. } = &check.outcome {
            events.extend(witness.iter().copied().take(EVENTS_PER_CHECK_MAX).chain(failure_event(witness)));
        }
    }
    events
}
