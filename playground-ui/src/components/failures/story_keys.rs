//! The reader's place in a story: the step at which it opens, and the keys that lead to the others.

use crate::components::dom;
use crate::hooks::use_width;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::HtmlElement;
use worker_api::failure::Story;
use yew::prelude::*;

/// Scrolls to the step that breaks an invariant, the marked step, or else the step of the failure.
/// A hunt's story can arrive while its tab is hidden.
#[hook]
pub fn use_opening_step(story: &Rc<Story>, list: &NodeRef) {
    let was_shown = use_width(list, 0.0) > 0.0;
    use_effect_with((Rc::clone(story), list.clone(), was_shown), |(_, list, _)| {
        let breaking = dom::find(list, "[data-breaks] > .story-step");
        let marked = breaking.or_else(|| dom::find(list, ".is-suspect > .story-step"));
        let selected = marked.clone().or_else(|| dom::find(list, "[aria-current]"));
        let Some(step) = selected.or_else(|| dom::find(list, ":scope > :last-child > .story-step")) else {
            return;
        };
        // The code follows a marked step, and the steps that lead to the failure precede the last one.
        dom::scroll_within(&step, ".focus-pane", if marked.is_some() { 0.1 } else { 0.4 });
        if dom::is_inside(&step, ".focus-pane:focus") {
            dom::focus(Some(step));
        }
    });
}

/// The arrow keys select the previous or the next step. They also stop at a gap, which Enter opens.
pub fn move_between_steps(event: KeyboardEvent) {
    if let Some(stop) = neighbour(&event) {
        event.prevent_default();
        dom::focus(Some(stop.clone().into()));
        if dom::is_inside(&stop, ".story-step") {
            stop.click();
        }
    }
}

fn neighbour(event: &KeyboardEvent) -> Option<HtmlElement> {
    let offset = match event.key().as_str() {
        "ArrowUp" => -1,
        "ArrowDown" => 1,
        _ => return None,
    };
    let target = event.target_dyn_into::<HtmlElement>()?;
    let stops = target.closest(".story").ok()??.query_selector_all(".story-step, .story-gap").ok()?;
    let index = (0..stops.length()).find(|index| target.is_same_node(stops.item(*index).as_ref()))?;
    Some(stops.item(index.checked_add_signed(offset)?)?.unchecked_into())
}
