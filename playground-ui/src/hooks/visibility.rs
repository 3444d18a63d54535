//! Tracks whether an element is on screen, with an `IntersectionObserver`.

use serde::Serialize;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    type IntersectionObserver;
    #[wasm_bindgen(constructor)]
    fn new(callback: &JsValue, options: &JsValue) -> IntersectionObserver;
    #[wasm_bindgen(method)]
    fn observe(this: &IntersectionObserver, element: &Element);
    #[wasm_bindgen(method)]
    fn disconnect(this: &IntersectionObserver);

    type IntersectionObserverEntry;
    #[wasm_bindgen(method, getter, js_name = isIntersecting)]
    fn is_intersecting(this: &IntersectionObserverEntry) -> bool;
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ObserverOptions {
    root_margin: &'static str,
}

#[hook]
pub fn use_is_on_screen(node: &NodeRef) -> bool {
    use_is_within(node, "0px")
}

/// `root_margin` moves the edges of the screen, as a margin of CSS does.
#[hook]
fn use_is_within(node: &NodeRef, root_margin: &'static str) -> bool {
    let is_on_screen = use_state_eq(|| false);
    let setter = is_on_screen.setter();
    use_effect_with(node.clone(), move |node| {
        let on_change = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            setter.set(entries.at(-1).unchecked_into::<IntersectionObserverEntry>().is_intersecting());
        });
        let options = serde_wasm_bindgen::to_value(&ObserverOptions { root_margin });
        let observer =
            IntersectionObserver::new(on_change.as_ref(), &options.expect("the options are plain text"));
        if let Some(element) = node.cast::<Element>() {
            observer.observe(&element);
        }
        move || {
            observer.disconnect();
            drop(on_change);
        }
    });
    *is_on_screen
}

/// Returns whether the element has been on screen, for content that loads only when the reader gets there.
/// An element that only peeks over the lower edge doesn't count, because nobody can see its content yet.
#[hook]
pub fn use_was_seen(node: &NodeRef) -> bool {
    let is_on_screen = use_is_within(node, "0px 0px -48px 0px");
    let was_seen = use_mut_ref(|| false);
    *was_seen.borrow_mut() |= is_on_screen;
    *was_seen.borrow()
}
