//! Tells the state where the learner is working, so that a late result leaves that place alone.

use super::columns::column_of;
use crate::components::MenuGroup;
use crate::components::dom::{is_inside, targets};
use crate::hooks::use_latest;
use crate::state::{TaskAction, TaskState, TouchedPlace};
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use web_sys::Element;
use yew::prelude::*;

/// A screen reader can click without a pointer, and dictation types without keys.
const EVENTS: [&str; 6] = ["pointerdown", "click", "wheel", "keydown", "beforeinput", "focusin"];

/// The listeners capture, so the press that makes a request comes before that request.
#[hook]
pub fn use_touches(state: &UseReducerHandle<TaskState>) {
    let state = state.clone();
    let on_event = use_latest(Callback::from(move |event: Event| {
        let Some(target) = event.target_dyn_into::<Element>().filter(|_| is_work(&event)) else { return };
        let place = place_of(&target, state.is_running());
        if state.is_changed_by(place) {
            state.dispatch(TaskAction::Touched(place));
        }
    }));
    use_effect_with((), move |()| {
        let forward = move |event: &Event| on_event.emit(event.clone());
        let options = EventListenerOptions::run_in_capture_phase();
        let listeners = crate::browser::window().map(|window| {
            EVENTS.map(|name| EventListener::new_with_options(&window, name, options, forward.clone()))
        });
        move || drop(listeners)
    });
}

/// A learner who presses Run again, or Stop, is still waiting.
fn is_work(event: &Event) -> bool {
    if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
        return match key.key().as_str() {
            "Control" | "Meta" | "Alt" | "Shift" | "Escape" => false,
            "Enter" => !key.ctrl_key() && !key.meta_key() && !key.repeat(),
            _ => true,
        };
    }
    // Presenter mode can open without a press.
    if event.type_() == "focusin" {
        return targets(event, ".presenter");
    }
    !targets(event, ".run-bar > .button")
}

fn place_of(target: &Element, is_running: bool) -> TouchedPlace {
    let run_view = format!(".run-view:not(.is-empty), [data-menu-group='{}']", MenuGroup::Run as usize);
    // During a Run, a tab chooses how to see its result. Larger does so at any time.
    let prepares_view =
        is_inside(target, if is_running { ".pane-tab, .larger-button" } else { ".larger-button" });
    if is_inside(target, ".focus-pane") {
        TouchedPlace::Story
    } else if is_inside(target, ".debugger, .output") {
        TouchedPlace::RunTool
    } else if is_inside(target, &run_view) && !prepares_view {
        TouchedPlace::RunView
    } else {
        column_of(target).map_or(TouchedPlace::Elsewhere, TouchedPlace::Column)
    }
}
