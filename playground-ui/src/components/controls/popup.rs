//! The behaviour of a panel that a button opens: Escape closes it, and so does a press or the focus outside.

use super::dom::{find, focus, targets};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast as _;
use web_sys::Node;
use yew::prelude::*;

/// Returns whether the panel is open. `root` holds the button and then the panel. A click on a match of `commands`
/// closes it.
///
/// The listeners are on the window, because Yew passes the events of a portal to the place that it comes from. They
/// capture, so the button has the focus before a command opens a dialog, and gets it back from the dialog.
#[hook]
pub fn use_popup(root: &NodeRef, commands: Option<&'static str>) -> UseStateHandle<bool> {
    let is_open = use_state_eq(|| false);
    let root = root.clone();
    let setter = is_open.setter();
    let on_event = move |event: &Event| {
        let target = event.target_dyn_into::<Node>();
        let is_inside = root.get().is_some_and(|root| root.contains(target.as_ref()));
        let is_done = match event.dyn_ref::<KeyboardEvent>() {
            Some(event) => event.key() == "Escape",
            None => event.type_() == "click" && commands.is_some_and(|commands| targets(event, commands)),
        };
        // Safari leaves the focus on the body after a click on the button.
        if is_done && event.type_() == "keydown" && (is_inside || !targets(event, "#app")) {
            event.prevent_default();
        }
        if is_done && is_inside {
            focus(find(&root, "button"));
        }
        if is_done || !is_inside {
            setter.set(false);
        }
    };
    use_effect_with(*is_open, move |is_open| {
        let listeners = crate::browser::window().filter(|_| *is_open).map(|window| {
            let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            ["pointerdown", "focusin", "keydown", "click"]
                .map(|name| EventListener::new_with_options(&window, name, options, on_event.clone()))
        });
        move || drop(listeners)
    });
    is_open
}
