//! Starts the hunts again that a closed tab or a reload has ended.

use super::background_hunts::{BackgroundAction, use_background_hunts};
use super::hunt_jobs::HuntJob;
use crate::hooks::FetchState;
use crate::host::PageHost;
use crate::state::HuntState;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use tracks::Track;
use yew::prelude::*;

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
