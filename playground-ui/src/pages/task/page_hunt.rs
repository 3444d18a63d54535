//! The hunt of the open task or stage. If the learner leaves while it is running, it goes on in the background.

use super::background_hunts::{BackgroundAction, use_background_hunts};
use super::hunt_jobs::{HuntJob, save_find, use_hunt};
use crate::state::{HuntPhase, TaskAction, TaskState};
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[hook]
pub fn use_page_hunt(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let (hunt, dispatcher) = (&state.hunt, state.dispatcher());
    let job = use_memo(hunt.job, |_| {
        state.runs.config.as_ref().map(|config| Rc::new(HuntJob::new(task, state.stage, config)))
    });
    use_hunt(
        (*job).clone(),
        hunt,
        Callback::from(move |action| dispatcher.dispatch(TaskAction::Hunt(action))),
    );
    use_handover((*job).clone(), state);
    // An earlier find that fails again opens its bug again.
    let repeated = state.runs.find().filter(|_| hunt.phase == HuntPhase::Idle).cloned();
    use_effect_with((repeated, task.id.clone()), |(repeated, task)| {
        repeated.iter().for_each(|report| save_find(task, (report.scenario.clone(), report.seed)));
    });
}

#[hook]
fn use_handover(job: Option<Rc<HuntJob>>, state: &TaskState) {
    let background = use_background_hunts();
    // Each stage has a cell of its own, which still holds the hunt when the state has moved on to the next stage.
    let unfinished = use_memo(state.stage, |_| std::cell::Cell::new(None));
    let running = job.clone().filter(|_| state.hunt.is_running());
    unfinished.set(running.map(|job| BackgroundAction::Adopt(job, Box::new(state.hunt.clone()))));
    use_effect_with((state.stage, background.clone()), move |(_, background)| {
        let background = background.clone();
        move || unfinished.take().into_iter().for_each(|action| background.emit(action))
    });
    use_effect_with(state.hunt.job, move |_| {
        job.into_iter().for_each(|job| background.emit(BackgroundAction::Supersede(job)));
    });
}
