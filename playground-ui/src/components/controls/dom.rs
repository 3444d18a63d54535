//! Finds, focuses and scrolls to elements by CSS selectors.

use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

pub fn targets(event: &Event, selector: &str) -> bool {
    event.target_dyn_into::<Element>().is_some_and(|target| is_inside(&target, selector))
}

pub fn is_inside(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

/// Such keys belong to the browser. Shift doesn't count, because some characters need it.
pub fn has_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

pub fn find(parent: &NodeRef, selector: &str) -> Option<Element> {
    parent.cast::<Element>()?.query_selector(selector).ok()?
}

pub fn focus(element: Option<Element>) {
    // If this fails, the viewer can still get there with the Tab key.
    let _ = element.map(|element| element.unchecked_into::<HtmlElement>().focus());
}

/// Scrolls as little as is needed to show the first match.
pub fn reveal(parent: &NodeRef, selector: &str) {
    if let Some(element) = find(parent, selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls to the first match in the page, and focuses its first button.
pub fn go_to(selector: &str) {
    if let Some(element) = crate::view::document().and_then(|page| page.query_selector(selector).ok()?) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        element.scroll_into_view_with_scroll_into_view_options(&options);
        focus(element.query_selector("button").ok().flatten());
    }
}

/// Scrolls the closest ancestor that matches to its top.
pub fn scroll_to_top(node: &NodeRef, selector: &str) {
    if let Some(ancestor) = node.cast::<Element>().and_then(|element| element.closest(selector).ok()?) {
        ancestor.set_scroll_top(0);
    }
}
