//! Asks the worker for the state of the nodes whenever the run view opens another run.

use crate::state::{RunViewAction, TaskAction, TaskState};
use crate::supervisor::{JobUpdate, Supervisor};
use protocol::{Request, Response};
use std::rc::Rc;
use trace::Severity;
use tracks::Task;
use yew::prelude::*;

/// The job is never cancelled, because it takes less time than replacing the worker would.
#[hook]
pub fn use_badges(task: &Rc<Task>, supervisor: Option<Supervisor>, state: &UseReducerHandle<TaskState>) {
    let (task, state, dispatch) = (Rc::clone(task), state.clone(), state.dispatcher());
    use_effect_with(state.run_view.run.clone(), move |run| {
        let (Some(run), Some((config, plan)), Some(supervisor)) = (run, state.shown_run(), supervisor) else {
            return;
        };
        let report = run.report.clone();
        // A run that hit a limit would keep the worker busy until it hits the limit again.
        if report.diagnostics.iter().any(|diagnostic| diagnostic.severity == Severity::Fatal) {
            return;
        }
        let request = Request::Badges {
            program: config.programs(&task).own,
            plan,
            events: report.statistics.events,
            picture: task.picture_spec(None),
            exact: Vec::new(),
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
