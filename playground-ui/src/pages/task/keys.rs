//! The keys that work anywhere on the task page.

use super::panes::Panes;
use crate::components::dom::{find, focus, targets};
use crate::hooks::use_latest;
use crate::state::Reading;
use crate::view::PageView;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// Escape stops a run, Ctrl+Enter starts one, and F2 goes to the lesson and back to the code.
#[hook]
pub fn use_shortcuts(panes: &Panes<'_>, frame: &NodeRef) {
    let run = panes.controller.run.clone();
    let stop = panes.controller.stop.clone();
    let toggle = toggle_lesson(panes, frame);
    let on_key = use_latest(Callback::from(move |event: KeyboardEvent| {
        let command = match event.key().as_str() {
            "Escape" => return stop.emit(()),
            // The editor has its own binding for Ctrl+Enter.
            _ if event.default_prevented() || event.repeat() || targets(&event, "dialog") => return,
            "Enter" if event.ctrl_key() || event.meta_key() => &run,
            "F2" if !PageView::current().is_bare() => &toggle,
            _ => return,
        };
        event.prevent_default();
        command.emit(());
    }));
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = crate::view::window().map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    on_key.emit(event.clone());
                }
            })
        });
        move || drop(listener)
    });
}

/// The focus goes along, so that the arrow keys scroll the lesson, and typing continues at the cursor.
fn toggle_lesson(panes: &Panes<'_>, frame: &NodeRef) -> Callback<()> {
    let (toggle, closes) = (panes.toggle_reading(Reading::Lesson), panes.shows(Reading::Lesson));
    let (editor, frame) = (panes.editor.clone(), frame.clone());
    Callback::from(move |()| {
        toggle.emit(());
        let (editor, frame) = (editor.clone(), frame.clone());
        // An element can take the focus only after it has been rendered.
        Timeout::new(0, move || if closes { editor.focus() } else { focus(find(&frame, ".lesson-column")) })
            .forget();
    })
}
