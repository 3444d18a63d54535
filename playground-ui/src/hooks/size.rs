//! Tracks the size of an element with a `ResizeObserver`, and that of the screen with a media query.

use super::AssumedSize;
use super::resize::ResizeListener;
use crate::browser::text_scale;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use picture::DrawnSize;
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

thread_local! {
    static TEXT_SCALE: Cell<f64> = Cell::new(text_scale());
}

/// Returns the width and height of `node` in pixels, or `fallback` until it has been measured.
#[hook]
pub fn use_size(node: &NodeRef, fallback: DrawnSize) -> DrawnSize {
    let assumed = use_context::<AssumedSize>();
    let size = use_state(|| assumed.map_or(fallback, |size| size.0));
    let set_size = size.setter();
    let node = node.clone();
    use_effect_with((), move |()| {
        let listener = node.cast().map(|element| ResizeListener::new(element, size_callback(set_size)));
        move || drop(listener)
    });
    *size
}

/// A height changes when a neighbour gets new content, and that frame is slow already. So a new height alone is reported
/// after the frame. A new width is reported at once, because the element may have just appeared.
fn size_callback(set_size: UseStateSetter<DrawnSize>) -> Callback<Element> {
    let last_width = Cell::new(0);
    let pending = Cell::new(None);
    Callback::from(move |element: Element| {
        let width = element.client_width();
        let height = element.client_height();
        let is_new_width = last_width.replace(width) != width;
        pending.set(None);
        if width == 0 {
            return;
        }
        TEXT_SCALE.set(text_scale());
        let set_size = set_size.clone();
        let report = move || set_size.set(DrawnSize::new(f64::from(width), f64::from(height)));
        if is_new_width {
            report();
        } else {
            pending.set(Some(Timeout::new(0, report)));
        }
    })
}

#[hook]
pub fn use_width(node: &NodeRef, fallback: f64) -> f64 {
    use_size(node, DrawnSize::new(fallback, 0.0)).width
}

/// Returns [`text_scale`] as it was when a size was last measured. Reading it during a render would force a layout.
pub fn measured_text_scale() -> f64 {
    TEXT_SCALE.get()
}

#[hook]
pub fn use_media_query(query: &'static str) -> bool {
    let list = use_memo(query, |query| crate::browser::media_query(query));
    let render = use_force_update();
    use_effect_with((*list).clone(), move |list| {
        let listener =
            list.as_ref().map(|list| EventListener::new(list, "change", move |_| render.force_update()));
        move || drop(listener)
    });
    (*list).as_ref().is_some_and(web_sys::MediaQueryList::matches)
}
