//! Connects the parts of a guided task to the storage, and to the worker that runs their goals and traps.

use super::controller::PageJobs;
use crate::state::{GuideAction, LessonGuide, RunConfig, TaskAction, TaskState, with_whole_reports};
use crate::store::LessonPlace;
use std::rc::Rc;
use tracks::Task;
use worker_api::{Request, SEEDS_PER_RUN};
use yew::prelude::*;

/// `task` has none of the learner's earlier code.
#[hook]
pub fn use_guide(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) {
    use_saved_place(task, state.guide.as_ref().map(|guide| &guide.place));
    use_goal_test(task, state, jobs.clone());
    use_trap_run(task, state, jobs);
}

/// Saves only changes, so that a tab that only looks never writes.
#[hook]
fn use_saved_place(task: &Task, place: Option<&LessonPlace>) {
    let saved = use_mut_ref(|| place.cloned());
    if let (Some(before), Some(place)) = (saved.replace(place.cloned()), place)
        && before != *place
    {
        place.save(&task.id, &before);
    }
}

/// Each test is a Run of its own, so Stop ends it.
#[hook]
fn use_goal_test(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) {
    let task = Rc::clone(task);
    let state = state.clone();
    let test = state.guide.as_ref().and_then(LessonGuide::test).map(|test| (test.part, test.config.clone()));
    use_effect_with(test, move |test| {
        let Some(((part, config), guide)) = test.as_ref().zip(state.guide.as_ref()) else { return };
        let request = Request::Judge {
            spec: config.spec(&task),
            program: config.program.to_string(),
            scenarios: guide.lesson.parts[*part].goal.clone(),
            seed: config.seed,
            seeds: SEEDS_PER_RUN,
        };
        jobs.start_run([request].into(), 1, state.dispatcher());
    });
}

/// The job is never cancelled, because it takes less time than replacing the worker would.
#[hook]
fn use_trap_run(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) {
    let task = Rc::clone(task);
    let state = state.clone();
    use_effect_with(state.guide.as_ref().and_then(LessonGuide::missing_trap), move |missing| {
        let Some((index, guide)) = missing.zip(state.guide.as_ref()) else { return };
        let part = &guide.lesson.parts[index];
        let Some((trap, config)) = part.trap.as_ref().zip(RunConfig::of_trap(&task, part)) else { return };
        let request = Request::Judge {
            spec: config.spec(&task),
            program: config.program.to_string(),
            scenarios: vec![trap.scenario.clone()],
            seed: trap.seed,
            seeds: 1,
        };
        let config = Rc::new(config);
        let dispatcher = state.dispatcher();
        let on_update = Callback::from(move |update| {
            dispatcher.dispatch(TaskAction::Guide(GuideAction::TrapUpdate(
                index,
                Rc::clone(&config),
                update,
            )));
        });
        jobs.supervisor.submit(&request, with_whole_reports(on_update));
    });
}
