//! The keys that work anywhere on the task page.

use super::panes::Panes;
use crate::components::dom::{find_in_page, has_modifier, targets};
use crate::hooks::use_latest;
use crate::state::{Column, Screen, WorkbenchAction};
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The order in which the parts stand on a laptop.
const READING_ORDER: [Column; 3] = [Column::Lesson, Column::Run, Column::Code];

/// Escape stops a run, Ctrl+Enter starts one, F2 makes the code larger or smaller, and F6 goes to the next part.
#[hook]
pub fn use_shortcuts(panes: &Panes<'_>) {
    let run = panes.controller.run.clone();
    let stop = panes.controller.stop.clone();
    let resize = resize_code(panes);
    let switch = switch_column(panes);
    let on_key = use_latest(Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
        _ if is_taken(&event) => {}
        "Escape" => stop.emit(()),
        "Enter" if event.ctrl_key() || event.meta_key() => {
            event.prevent_default();
            run.emit(());
        }
        "F2" if !has_modifier(&event) => {
            event.prevent_default();
            resize.emit(());
        }
        "F6" if !has_modifier(&event) => {
            event.prevent_default();
            switch.emit(event);
        }
        _ => {}
    }));
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = crate::browser::window().map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    on_key.emit(event.clone());
                }
            })
        });
        move || drop(listener)
    });
}

/// One key press does one thing. A handler that uses a key prevents its default, and an open dialog has all keys.
fn is_taken(event: &KeyboardEvent) -> bool {
    let has_dialog = find_in_page("dialog[open]").is_some();
    event.default_prevented() || event.repeat() || event.is_composing() || has_dialog
}

/// Does what the button in the editor's head does, and moves the focus into the editor.
fn resize_code(panes: &Panes<'_>) -> Callback<()> {
    let is_shared = panes.controller.state.workbench.larger.is_none();
    let larger = (is_shared && panes.screen == Screen::Laptop).then_some(Column::Code);
    let resize = panes.arrange(WorkbenchAction::SetLarger(larger));
    let enter = panes.enter(Column::Code);
    Callback::from(move |()| {
        resize.emit(());
        enter.emit(());
    })
}

/// On a laptop, the key skips a part that is out of view, so it moves no box. With Shift, it goes backwards.
fn switch_column(panes: &Panes<'_>) -> Callback<KeyboardEvent> {
    let enter = READING_ORDER
        .map(|column| (panes.screen == Screen::Phone || panes.shows(column)).then(|| panes.enter(column)));
    let current = panes.controller.state.workbench.current;
    Callback::from(move |event: KeyboardEvent| {
        let has_focus = |column: &Column| targets(&event, &format!("[data-column={}]", column.slug()));
        let from = READING_ORDER.into_iter().find(has_focus).unwrap_or(current);
        let start = READING_ORDER.iter().take_while(|column| **column != from).count();
        let distances = if event.shift_key() { [2, 1, 0] } else { [1, 2, 0] };
        let next = distances.iter().find_map(|distance| enter[(start + distance) % enter.len()].as_ref());
        next.expect("the run or the code is always in view").emit(());
    })
}
