//! Tells the run view where its run comes from, so that it can draw the run, take it over and link to it.

use crate::pages::task_run::run_source;
use crate::session::RunSource;
use crate::state::{FailureFocus, RunConfig, RunInputs, RunKind, TaskState};
use links::FailureLink;
use picture::RunCursor;
use std::rc::Rc;
use tracks::{EarlierSolution, ProgramName, RunAddress, Task};
use worker_api::failure::{FailingRun, RunPlan};
use yew::prelude::*;

#[hook]
pub fn use_run_source(task: &Task, state: &TaskState) -> Option<Rc<RunSource>> {
    let source = use_memo((state.run_view.judged.clone(), state.run_view.pause.is_some()), |_| {
        source(task, state).map(Rc::new)
    });
    (*source).clone()
}

fn source(task: &Task, state: &TaskState) -> Option<RunSource> {
    let RunInputs { config, plan } = state.shown_run()?;
    let program = config.programs(task).own;
    let shown = state.run_view.judged.as_ref()?;
    let name = match (&config.kind, state.shown_figure()) {
        // Only a link with the program can name our functions that stand in for the starter's.
        (RunKind::Trap { name: ProgramName::Starter, .. }, _) if !config.reference.is_empty() => {
            ProgramName::Own
        }
        (RunKind::Trap { name, .. }, _) => name.clone(),
        (_, Some(figure)) => figure.program(),
        (_, None) => ProgramName::Own,
    };
    let address = RunAddress { task: task.id.clone(), programs: vec![name.clone()], ..RunAddress::default() };
    let address = if name == ProgramName::Own {
        own_link(state, config, &plan).encode().map(|link| RunAddress {
            stage: state.stage,
            failure: Some(link),
            ..address
        })
    } else {
        Some(RunAddress { scenario: Some(shown.scenario.clone()), seed: Some(shown.seed), ..address })
    };
    let mut source = RunSource { address, ..run_source(task, &name, program, plan) };
    if let Some(pause) = state.run_view.pause {
        source.stops.extend(RunCursor::at_time(&shown.trace, pause.at).last_event());
        source.stops.push(pause.answer);
    }
    source.picture = task.picture_spec(task.stage_picture(&shown.scenario));
    if let Some(figure) = state.shown_figure() {
        source.picture = task.picture_spec(Some(&figure.picture));
        source.figure = task.caption_of(figure).map(|caption| (figure.event, caption.to_owned()));
    } else if state.passed_run() == Some(shown) {
        source.picture = task.picture_spec(task.pass.picture.as_deref());
        source.pass = Some(task.pass_plan(shown));
    }
    Some(source)
}

fn own_link(state: &TaskState, config: RunConfig, plan: &RunPlan) -> FailureLink {
    let check = match &state.failures.focus {
        Some(FailureFocus::Story(story)) => story.run.check.clone(),
        _ => String::new(),
    };
    FailureLink {
        run: FailingRun { plan: plan.clone(), check },
        program: Some(EarlierSolution::join(&config.earlier) + &config.program),
        node_programs: config.node_programs,
        reference: config.reference,
    }
}
