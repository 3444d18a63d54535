//! Takes up the learner's work when a task's page opens: the draft, the open part, the layout and unfinished hunts.
//! An embed takes up less than the site.

use super::background_hunts::{BackgroundAction, use_background_hunts};
use super::hunt_jobs::HuntJob;
use super::layout::larger_key;
use super::stages::{addressed_stage, load_progress};
use crate::address::{Address, Parameter};
use crate::hooks::FetchState;
use crate::host::{HostChrome, PageHost};
use crate::session::SessionOptions;
use crate::state::{Column, HuntState, LessonGuide, TaskState, Workbench};
use crate::store::{self, Draft, LessonPlace, assignment};
use links::FailureLink;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use tracks::{Task, Track};
use worker_api::{ExternalFile, FIRST_SEED};
use yew::prelude::*;

pub fn initial_state(task: &Task) -> TaskState {
    let copied = copied_program();
    let copied_module = copied.as_deref().and_then(ExternalFile::parse);
    let starter =
        || Draft { text: copied.filter(|_| copied_module.is_none()).unwrap_or_else(|| task.starter.clone()) };
    let draft = Draft::load(&task.id).unwrap_or_else(starter);
    let seed = SessionOptions::current().seed.unwrap_or(FIRST_SEED);
    let stage = addressed_stage(task);
    let mut state = TaskState::new(draft, seed, load_progress(task, stage));
    state.stage = stage;
    state.runs.starter = Some(task.starter.as_str().into());
    state.runs.opens = task.opens.clone();
    state.module = store::module::chosen(&task.id).or(copied_module).filter(|_| stage.is_some());
    state.earlier = store::used_earlier_solutions(task);
    let passes = task.stages().iter().map(|stage| &stage.pass).chain([&task.pass]);
    state.passes = passes.cloned().collect();
    state.guide = initial_guide(task, state.progress.is_solved());
    state.workbench = initial_workbench(task);
    state
}

/// Returns the program that `netsplit run --open` has put into the address.
fn copied_program() -> Option<String> {
    FailureLink::decode(Address::current().get(Parameter::Failure).filter(|_| store::is_in_tab())?)
        .ok()?
        .program
}

/// An assignment has only the whole task as its goal, and an embed leaves the guiding to its article.
fn initial_guide(task: &Task, is_solved: bool) -> Option<LessonGuide> {
    if PageHost::current().chrome != HostChrome::Site || assignment::with_task(&task.id).is_some() {
        return None;
    }
    let lesson = task.guided_lesson()?;
    let mut place = LessonPlace::load(&task.id);
    let shows_failure = Address::current().has(Parameter::Failure);
    place.is_one_page |= crate::prerender::IS_ACTIVE || shows_failure;
    Some(LessonGuide::new(lesson, place, is_solved))
}

fn initial_workbench(task: &Task) -> Workbench {
    if PageHost::current().is_bare() {
        return Workbench::without_lesson();
    }
    let saved = store::read_setting(&larger_key(task));
    let larger = [Column::Run, Column::Code].into_iter().find(|part| saved.as_deref() == Some(part.slug()));
    Workbench { larger, ..Workbench::default() }
}

thread_local! {
    /// From the second visit to a track on, the stored hunt of one of its tasks is this tab's own.
    static SEEN_TASKS: RefCell<BTreeSet<String>> = RefCell::default();
}

/// A hunt needs its track and the simulator, so it waits until a task of that track is open.
#[hook]
pub fn use_resumed_hunts(track: &FetchState<Track>) {
    let background = use_background_hunts();
    let track = track.ready().filter(|_| !PageHost::current().is_embed());
    use_effect_with(track.as_ref().map(Rc::as_ptr), move |_| {
        let tasks = track.iter().flat_map(|track| &track.tasks);
        let unseen = tasks.filter(|task| SEEN_TASKS.with_borrow_mut(|seen| seen.insert(task.id.clone())));
        for job in unseen.filter_map(HuntJob::unfinished) {
            let mut hunt = HuntState::default();
            hunt.start(job.stage.is_some());
            hunt.apply(job.rechecks());
            background.emit(BackgroundAction::Adopt(Rc::new(job), Box::new(hunt)));
        }
    });
}
