//! Chooses the stage of a project that the page shows, and stores the progress of each stage.

use crate::address::{Address, Parameter};
use crate::hooks::use_storage_revision;
use crate::state::{Standing, TaskState, stages_passed};
use crate::store::{HuntRecord, TaskProgress};
use links::FailureLink;
use std::rc::Rc;
use tracks::{Task, stage_id};
use worker_api::failure::RunPlan;
use yew::prelude::*;

/// Returns the stage that the address asks for, or else that of an open bug, or else the first one that the learner hasn't
/// passed. A link to a failure needs a stage that has its scenario. An ordinary task has no stage.
pub fn addressed_stage(task: &Task) -> Option<usize> {
    let address = Address::current();
    let count = task.stages().len();
    let asked = address.number(Parameter::Stage).and_then(|number| usize::try_from(number).ok());
    let link = address.get(Parameter::Failure).and_then(|text| FailureLink::decode(text).ok());
    let needed = link.and_then(|link| {
        let (RunPlan::Seeded { scenario: name, .. } | RunPlan::Moves { search: name, .. }) = link.run.plan;
        task.stage_of(&name)
    });
    let first_open = || stages_passed(&task.id, &task.card, TaskProgress::load) + 1;
    let chosen = asked.max(needed).or_else(|| stage_of_open_bug(task));
    (count > 0).then(|| chosen.unwrap_or_else(first_open).clamp(1, count))
}

/// Later stages have the bug too. A task is one stage.
pub fn stage_of_open_bug(task: &Task) -> Option<usize> {
    let hunts = HuntRecord::load(&task.id);
    (1..=task.card.last_stage()).find(|stage| hunts.has_open_bug(&task.card, *stage))
}

pub fn load_progress(task: &Task, stage: Option<usize>) -> TaskProgress {
    let id = stage.map_or_else(|| task.id.clone(), |number| stage_id(&task.id, number));
    TaskProgress::load(&id).unwrap_or_default()
}

fn save_progress(task: &Task, stage: Option<usize>, progress: TaskProgress) {
    let is_whole = stage.is_none_or(|number| number == task.card.last_stage());
    let of_task = if is_whole { progress } else { TaskProgress { seeds: 0, ..progress } };
    of_task.save(&task.id);
    if let Some(number) = stage {
        progress.save(&stage_id(&task.id, number));
    }
}

/// Saves the progress after a Run, and again if the storage was cleared. A project is solved with its last stage.
/// Returns the standing of each stage.
#[hook]
pub fn use_saved_progress(task: &Task, state: &TaskState) -> Rc<Vec<Standing>> {
    let revision = use_storage_revision();
    let hunts = use_mut_ref(HuntRecord::default);
    let has_run = state.runs.config.is_some();
    use_memo((state.stage, state.progress, revision), |&(stage, progress, _)| {
        if has_run {
            save_progress(task, stage, progress);
            hunts.borrow().save(&task.id);
        }
        hunts.replace(HuntRecord::load(&task.id));
        let passed = stages_passed(&task.id, &task.card, TaskProgress::load);
        Standing::of_stages(&task.card, passed, &hunts.borrow())
    })
}
