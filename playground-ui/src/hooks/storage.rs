//! Tells components when the stored work may have changed, and warns before unsaved work is lost.

use crate::store::{self, TaskProgress};
use gloo::events::{EventListener, EventListenerOptions};
use worker_api::SEEDS_PER_RUN;
use yew::prelude::*;

const IMPORT_EVENT: &str = "netsplit-imported";
const CHOICE_EVENT: &str = "netsplit-chosen";
const CHANGE_EVENT: &str = "netsplit-stored";

/// Tells the components of this tab that a backup was imported. The browser tells only the other tabs.
pub fn announce_import() {
    announce(IMPORT_EVENT);
}

/// Tells the editors of this tab that the learner has chosen another version as the current one.
pub fn announce_choice() {
    announce(CHOICE_EVENT);
}

/// Tells the components of this tab that a result was stored, or a version deleted.
pub fn announce_change() {
    announce(CHANGE_EVENT);
}

/// Gives a demo, a puzzle or a challenge its tick.
pub fn save_win(id: &str) {
    TaskProgress::default().with_run(SEEDS_PER_RUN).save(id);
    announce_change();
}

fn announce(event: &str) {
    if let Some(window) = crate::browser::window()
        && let Ok(event) = Event::new(event)
    {
        // If this fails, the change appears after the next navigation.
        let _ = window.dispatch_event(&event);
    }
}

/// Returns a number that grows whenever the stored work may have changed from outside. Clearing the site's
/// data fires no event, but the window gets the focus back afterwards.
#[hook]
pub fn use_storage_revision() -> u32 {
    let revision = use_event_count(&["storage", "focus", IMPORT_EVENT, CHOICE_EVENT, CHANGE_EVENT]);
    // There may be room again for work that couldn't be stored.
    use_memo(revision, |_| store::save_waiting());
    revision
}

#[hook]
pub fn use_import_count() -> u32 {
    use_event_count(&[IMPORT_EVENT])
}

#[hook]
pub fn use_choice_count() -> u32 {
    use_event_count(&[CHOICE_EVENT])
}

/// Starts the page afresh when the work was removed from this browser, so that no tab still shows it.
#[hook]
pub fn use_restart_after_removal() {
    use_effect_with((), |()| {
        let follow = |_: &Event| {
            if store::was_removed() {
                store::restart();
            }
        };
        let listen = |event| Some(EventListener::new(&crate::browser::window()?.into(), event, follow));
        let listeners = ["storage", "pageshow"].map(listen);
        move || drop(listeners)
    });
}

#[hook]
pub fn use_event_count(events: &'static [&'static str]) -> u32 {
    let count = use_mut_ref(|| 0);
    let render = use_force_update();
    let current = *count.borrow();
    use_effect_with((), move |()| {
        let listen = |event: &&'static str| {
            let count = count.clone();
            let render = render.clone();
            let window = crate::browser::window()?;
            Some(EventListener::new(&window, *event, move |_| {
                *count.borrow_mut() += 1;
                render.force_update();
            }))
        };
        let listeners: Vec<_> = events.iter().map(listen).collect();
        move || drop(listeners)
    });
    current
}

/// Makes the browser ask before it closes a page whose work exists only in memory.
#[hook]
pub fn use_unload_warning() {
    use_effect_with((), |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = crate::browser::window().map(|window| {
            EventListener::new_with_options(&window, "beforeunload", options, |event| {
                store::save_waiting();
                if store::warns_before_leaving() {
                    event.prevent_default();
                    // Before version 119, Chrome asks only if this is set.
                    let _ = js_sys::Reflect::set(event, &"returnValue".into(), &true.into());
                }
            })
        });
        move || drop(listener)
    });
}
