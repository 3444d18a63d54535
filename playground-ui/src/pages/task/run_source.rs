//! Tells the run view where its run comes from, so that it can draw the run, take it over and link to it.

use crate::pages::task_run::{run_source, shared_parameters};
use crate::session::RunSource;
use crate::state::{FailureFocus, TaskState};
use links::FailureLink;
use protocol::failure::FailingRun;
use std::rc::Rc;
use tracks::{ProgramName, Task};
use yew::prelude::*;

#[hook]
pub fn use_run_source(task: &Task, state: &TaskState) -> Option<Rc<RunSource>> {
    let source = use_memo(state.run_view.judged.clone(), |_| source(task, state).map(Rc::new));
    (*source).clone()
}

fn source(task: &Task, state: &TaskState) -> Option<RunSource> {
    let (config, plan) = state.shown_run()?;
    let program = config.programs(task).own;
    if let Some(figure) = state.shown_figure() {
        let name = if figure.is_starter { ProgramName::Starter } else { ProgramName::Solution };
        return Some(RunSource {
            picture: task.picture_spec(Some(&figure.picture)),
            figure_event: Some(figure.event),
            parameters: Some(format!("&program={name}&scenario={}&seed={}", figure.scenario, figure.seed)),
            ..run_source(task, &name, program, plan)
        });
    }
    let check = match &state.failures.focus {
        Some(FailureFocus::Story(story)) => story.run.check.clone(),
        _ => String::new(),
    };
    let link = FailureLink {
        run: FailingRun { plan: plan.clone(), check },
        program: Some(program.source.clone()),
        node_programs: config.node_programs,
        reference: config.reference,
    };
    let stage = state.stage.map(|number| format!("&stage={number}")).unwrap_or_default();
    let parameters = shared_parameters(&link).map(|shared| format!("&program=own{stage}{shared}"));
    Some(RunSource { parameters, ..run_source(task, &ProgramName::Own, program, plan) })
}
