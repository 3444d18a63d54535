//! Lets Back, Forward and a reload return to the page that the learner has left. The address holds the stage and the seed.
//! The results stay in memory, so a reload loses them.

use super::stages::stage_of_open_bug;
use crate::address::{Address, Parameter, Route, amend, history_entry, use_visit};
use crate::hooks::use_job;
use crate::session::SessionOptions;
use crate::state::{BugReplay, RunConfig, TaskAction, TaskState, VisitAction};
use crate::store::HuntRecord;
use std::cell::RefCell;
use std::rc::Rc;
use tracks::Task;
use worker_api::{FIRST_SEED, FailureRequest, Request};
use yew::prelude::*;

/// A visit holds a trace for each scenario, which can take many megabytes.
const VISITS_MAX: usize = 3;

struct TaskVisit {
    history_entry: String,
    state: Rc<TaskState>,
}

thread_local! {
    /// The latest visits that had results, newest first.
    static VISITS: RefCell<Vec<TaskVisit>> = RefCell::default();
}

fn keep(entry: &str, state: &TaskState) {
    VISITS.with_borrow_mut(|visits| {
        visits.retain(|visit| visit.history_entry != entry);
        if state.has_results() {
            visits.insert(0, TaskVisit { history_entry: entry.to_owned(), state: Rc::new(state.clone()) });
            visits.truncate(VISITS_MAX);
        }
    });
}

fn kept(entry: &str) -> Option<Rc<TaskState>> {
    VISITS.with_borrow(|visits| {
        visits.iter().find(|visit| visit.history_entry == entry).map(|visit| Rc::clone(&visit.state))
    })
}

/// Follows the browser's history. `open_stage` opens the stage of the address, and returns it.
#[hook]
pub fn use_visits<F>(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, open_stage: F)
where
    F: FnOnce() -> Option<usize> + 'static,
{
    let entry = use_mut_ref(|| None::<String>);
    if let Some(entry) = &*entry.borrow() {
        keep(entry, state);
    }
    let arriving = state.clone();
    let visit = use_visit().number;
    use_page_effect(task, visit, move |task| {
        let stage = open_stage();
        let current = history_entry();
        arrive(task, stage, &current, &arriving);
        entry.replace(Some(current));
    });
    let seed = state.seed();
    use_page_effect(task, seed, move |_| write_seed(seed));
}

/// An effect can come after the learner has left, and the address then belongs to another page.
#[hook]
fn use_page_effect<K, F>(task: &Rc<Task>, key: K, effect: F)
where
    K: PartialEq + 'static,
    F: FnOnce(&Task) + 'static,
{
    let task = Rc::clone(task);
    use_effect_with(key, move |_| {
        let address = Address::current();
        if address.route == Route::parse(&task.id) && !address.has(Parameter::Program) {
            effect(&task);
        }
    });
}

fn arrive(task: &Task, stage: Option<usize>, entry: &str, state: &UseReducerHandle<TaskState>) {
    write_parameter(Parameter::Stage, stage);
    let visit = kept(entry);
    match SessionOptions::current().seed.or_else(|| visit.as_ref()?.seed()) {
        Some(seed) => state.dispatch(TaskAction::SetSeed(seed.to_string())),
        None => write_seed(state.seed()),
    }
    if let Some(visit) = visit {
        state.dispatch(TaskAction::Visit(VisitAction::Resume(visit)));
    }
    let is_plain =
        ![Parameter::View, Parameter::Failure].into_iter().any(|other| Address::current().has(other));
    if is_plain && stage_of_open_bug(task) == Some(stage.unwrap_or(1)) {
        state.dispatch(TaskAction::Visit(VisitAction::ReplayBug));
    }
}

fn write_seed(seed: Option<u64>) {
    write_parameter(Parameter::Seed, seed.filter(|seed| *seed != FIRST_SEED));
}

fn write_parameter(name: Parameter, value: Option<impl ToString>) {
    amend(name, &value.map_or_else(String::new, |value| value.to_string()));
}

/// Repeats the runs of the open bugs in a worker of its own, so that Run doesn't wait for them.
#[hook]
pub fn use_bug_replay(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let config = match &state.bug_replay {
        Some(BugReplay::Running(config)) => Some(config.clone()),
        Some(BugReplay::Failed) | None => None,
    };
    let task = Rc::clone(task);
    let stage = state.stage.unwrap_or(1);
    let dispatcher = state.dispatcher();
    let on_update =
        Callback::from(move |update| dispatcher.dispatch(TaskAction::Visit(VisitAction::BugUpdate(update))));
    use_job(config.is_some().then_some(stage), on_update, move || {
        Some(replay_request(&task, stage, &config?))
    });
}

fn replay_request(task: &Task, stage: usize, config: &RunConfig) -> Request {
    let finds = HuntRecord::load(&task.id).open_finds(&task.card, stage);
    let program = config.programs(task).own;
    match finds.first().filter(|_| finds.iter().all(HuntRecord::is_from_run)) {
        Some(&(_, seed)) => Request::Judge {
            spec: program.spec,
            program: program.source,
            scenarios: Vec::new(),
            seed,
            seeds: 1,
        },
        None => Request::Failure(Box::new(FailureRequest::RepeatFinds { program, finds })),
    }
}
