//! Tells the run view where its run comes from, so that it can draw the run, take it over and link to it.

use crate::pages::task_run::run_source;
use crate::session::RunSource;
use crate::state::{FailureFocus, TaskState};
use links::FailureLink;
use std::rc::Rc;
use tracks::{EarlierSolution, ProgramName, RunAddress, Task};
use worker_api::failure::FailingRun;
use yew::prelude::*;

#[hook]
pub fn use_run_source(task: &Task, state: &TaskState) -> Option<Rc<RunSource>> {
    let source = use_memo(state.run_view.judged.clone(), |_| source(task, state).map(Rc::new));
    (*source).clone()
}

fn source(task: &Task, state: &TaskState) -> Option<RunSource> {
    let (config, plan) = state.shown_run()?;
    let program = config.programs(task).own;
    let address = |name| RunAddress { task: task.id.clone(), programs: vec![name], ..RunAddress::default() };
    if let Some(figure) = state.shown_figure() {
        let name = figure.program();
        let (scenario, seed) = (Some(figure.scenario.clone()), Some(figure.seed));
        return Some(RunSource {
            picture: task.picture_spec(Some(&figure.picture)),
            figure: task.caption_of(figure).map(|caption| (figure.event, caption.to_owned())),
            address: Some(RunAddress { scenario, seed, ..address(name.clone()) }),
            ..run_source(task, &name, program, plan)
        });
    }
    let check = match &state.failures.focus {
        Some(FailureFocus::Story(story)) => story.run.check.clone(),
        _ => String::new(),
    };
    let link = FailureLink {
        run: FailingRun { plan: plan.clone(), check },
        program: Some(EarlierSolution::join(&config.earlier) + &program.source),
        node_programs: config.node_programs,
        reference: config.reference,
    };
    let own = |link| RunAddress { stage: state.stage, failure: Some(link), ..address(ProgramName::Own) };
    let mut source =
        RunSource { address: link.encode().map(own), ..run_source(task, &ProgramName::Own, program, plan) };
    let shown = state.run_view.judged.as_ref();
    source.picture = task.picture_spec(shown.and_then(|report| task.stage_picture(&report.scenario)));
    if let Some(report) = state.passed_run().filter(|report| Some(*report) == shown) {
        source.picture = task.picture_spec(task.pass.picture.as_deref());
        source.pass = Some(task.pass_plan(report));
    }
    Some(source)
}
