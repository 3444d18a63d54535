//! The hunts whose page the learner has left. They run one at a time, and a button in the header tells how they end.

use super::hunt_jobs::{HuntJob, use_hunt};
use crate::address::{Address, Destination};
use crate::components::{HuntEntry, HuntNews};
use crate::state::{HuntAction, HuntState};
use crate::strings::failures::hunt::background as texts;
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

impl BackgroundHunt {
    fn news(&self) -> HuntNews {
        match self.hunt.runs.total.find {
            _ if self.hunt.is_running() => HuntNews::Running,
            _ if self.hunt.has_survived() => HuntNews::Survived,
            Some(_) => HuntNews::Found,
            None => HuntNews::Undecided,
        }
    }

    fn destination(&self) -> Destination {
        let HuntJob { task, stage, .. } = &*self.job;
        let id = stage.map_or_else(|| task.id.clone(), |number| tracks::stage_id(&task.id, number));
        let title = task.card.title_at(*stage).expect("the hunt began at this stage");
        Destination::new(Address::parse(&id), &title)
    }

    fn in_header(&self, on_action: &Callback<BackgroundAction>) -> HuntEntry {
        let key = self.key;
        let on_remove = on_action.reform(move |_| BackgroundAction::Remove(key));
        HuntEntry { news: self.news(), task: self.destination(), on_remove }
    }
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
    let entries: Rc<[_]> = queue.hunts.iter().map(|entry| entry.in_header(&on_action)).collect();
    html! {
        <ContextProvider<Callback<BackgroundAction>> context={on_action}>
            <ContextProvider<Rc<[HuntEntry]>> context={entries}>{ props.children.clone() }</ContextProvider<Rc<[HuntEntry]>>>
            <div class="visually-hidden hunt-news" aria-live="polite">{ for queue.hunts.iter().map(note) }</div>
        </ContextProvider<Callback<BackgroundAction>>>
    }
}

#[derive(Properties, PartialEq)]
struct HuntNoteProps {
    entry: BackgroundHunt,
    is_waiting: bool,
}

/// Works on a hunt, and tells screen readers how it goes.
#[component]
fn HuntNote(HuntNoteProps { entry, is_waiting }: &HuntNoteProps) -> Html {
    let BackgroundHunt { job, hunt, .. } = entry;
    let key = entry.key;
    let on_action = use_background_hunts();
    let on_update = on_action.reform(move |action| BackgroundAction::Update(key, action));
    use_hunt((!is_waiting).then(|| Rc::clone(job)), hunt, on_update);
    use_memo(hunt.has_survived(), |has_survived| {
        has_survived
            .then(|| Timeout::new(SURVIVAL_SHOWN_MS, move || on_action.emit(BackgroundAction::Remove(key))))
    });
    html! { <p>{ entry.news().text() }{ texts::IN }{ entry.destination().title }</p> }
}
