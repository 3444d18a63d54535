//! The hunts whose page the learner has left. They run one at a time, and a note in the corner tells how they end.

use super::hunt_jobs::{HuntJob, use_hunt};
use crate::components::{IconKind, icon_button, standing_icon};
use crate::state::{HuntAction, HuntState, Standing};
use crate::strings::common;
use crate::strings::failures::hunt::{STOP, background as texts};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// Good news goes away by itself, because the task's mark keeps it.
const SURVIVAL_SHOWN_MS: u32 = 6_000;

pub enum BackgroundAction {
    Adopt(Rc<HuntJob>, Box<HuntState>),
    /// A page has started this hunt, which includes those of the same task up to its stage.
    Supersede(Rc<HuntJob>),
    Update(u32, HuntAction),
    Remove(u32),
}

#[derive(Clone, PartialEq)]
struct BackgroundHunt {
    key: u32,
    job: Rc<HuntJob>,
    hunt: HuntState,
}

#[derive(Clone, Default)]
struct HuntQueue {
    hunts: Vec<BackgroundHunt>,
    adopted: u32,
}

impl Reducible for HuntQueue {
    type Action = BackgroundAction;

    fn reduce(self: Rc<Self>, action: BackgroundAction) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match action {
            BackgroundAction::Adopt(job, hunt) => {
                next.adopted += 1;
                next.hunts.push(BackgroundHunt { key: next.adopted, job, hunt: *hunt });
            }
            BackgroundAction::Supersede(newer) => {
                next.hunts.retain(|old| old.job.task.id != newer.task.id || old.job.stage > newer.stage);
            }
            BackgroundAction::Update(key, action) => {
                if let Some(entry) = next.hunts.iter_mut().find(|entry| entry.key == key) {
                    entry.hunt.apply(action);
                }
            }
            BackgroundAction::Remove(key) => next.hunts.retain(|entry| entry.key != key),
        }
        Rc::new(next)
    }
}

#[hook]
pub fn use_background_hunts() -> Callback<BackgroundAction> {
    use_context().expect("every page of the site is inside `BackgroundHunts`")
}

#[derive(Properties, PartialEq)]
pub struct BackgroundHuntsProps {
    pub children: Html,
}

#[component]
pub fn BackgroundHunts(props: &BackgroundHuntsProps) -> Html {
    let queue = use_reducer(HuntQueue::default);
    let on_action = use_callback(queue.dispatcher(), |action, dispatcher| dispatcher.dispatch(action));
    let active = queue.hunts.iter().find(|entry| entry.hunt.is_running()).map(|entry| entry.key);
    let note = |entry: &BackgroundHunt| {
        let is_waiting = entry.hunt.is_running() && active != Some(entry.key);
        html! { <HuntNote key={entry.key} entry={entry.clone()} {is_waiting} /> }
    };
    html! {
        <ContextProvider<Callback<BackgroundAction>> context={on_action}>
            <>{ props.children.clone() }</>
            <div class="background-hunts" aria-live="polite">{ for queue.hunts.iter().map(note) }</div>
        </ContextProvider<Callback<BackgroundAction>>>
    }
}

#[derive(Properties, PartialEq)]
struct HuntNoteProps {
    entry: BackgroundHunt,
    is_waiting: bool,
}

#[component]
fn HuntNote(HuntNoteProps { entry, is_waiting }: &HuntNoteProps) -> Html {
    let (BackgroundHunt { job, hunt, .. }, key) = (entry, entry.key);
    let on_action = use_background_hunts();
    let on_update = on_action.reform(move |action| BackgroundAction::Update(key, action));
    use_hunt((!is_waiting).then(|| Rc::clone(job)), hunt, on_update);
    let on_remove = on_action.reform(move |_: MouseEvent| BackgroundAction::Remove(key));
    use_memo(hunt.has_survived(), |has_survived| {
        has_survived
            .then(|| Timeout::new(SURVIVAL_SHOWN_MS, move || on_action.emit(BackgroundAction::Remove(key))))
    });
    let (standing, text) = match hunt.runs.total.find {
        _ if hunt.is_running() => (None, texts::RUNNING),
        _ if hunt.has_survived() => (Some(Standing::Survived), texts::SURVIVED),
        Some(_) => (Some(Standing::OpenBug), texts::FOUND),
        None => (None, texts::UNDECIDED),
    };
    let id = job.stage.map_or_else(|| job.task.id.clone(), |number| tracks::stage_id(&job.task.id, number));
    let (icon, label) =
        if hunt.is_running() { (IconKind::Stop, STOP) } else { (IconKind::Close, common::CLOSE) };
    html! {
        <p data-test="background-hunt">
            { standing.map(standing_icon) }{ text }{ " " }
            <a href={format!("#/{id}")} onclick={(!hunt.is_running()).then(|| on_remove.clone())}>{ job.task.card.title_at(job.stage) }</a>
            { icon_button(icon, label, on_remove) }
        </p>
    }
}
