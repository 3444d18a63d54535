//! Finds, focuses and scrolls to elements by CSS selectors.

use crate::browser::may_take_focus;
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

pub fn find_in_page(selector: &str) -> Option<Element> {
    crate::browser::document()?.query_selector(selector).ok()?
}

/// Something that arrives late must then leave the focus and the editor's file alone.
pub fn is_typing() -> bool {
    find_in_page(":is(.editor, textarea, input[type=text], input[type=search]):focus-within").is_some()
}

pub fn focus(element: Option<Element>) {
    let element = element.filter(|_| may_take_focus());
    // If this fails, the viewer can still get there with the Tab key.
    let _ = element.map(|element| element.unchecked_into::<HtmlElement>().focus());
}

/// Scrolls as little as is needed to show the first match.
pub fn reveal(parent: &NodeRef, selector: &str) {
    if let Some(element) = find(parent, selector).filter(|_| may_take_focus()) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Returns whether at least half of the element's height is in the window.
pub fn is_mostly_visible(element: &Element) -> bool {
    let area = element.get_bounding_client_rect();
    let root = crate::browser::document().and_then(|document| document.document_element());
    root.is_some_and(|root| {
        (0.0..f64::from(root.client_height())).contains(&(area.top() + area.height() / 2.0))
    })
}

/// Scrolls to the first match in the page, and focuses its first button.
pub fn go_to(selector: &str) {
    if let Some(element) = find_in_page(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        element.scroll_into_view_with_scroll_into_view_options(&options);
        focus(element.query_selector("button").ok().flatten());
    }
}

/// Brings an element to the top, below the header. Unlike `scrollIntoView`, this leaves the page around a frame alone.
pub fn scroll_window_to(element: &Element) {
    let Some(window) = crate::browser::window() else { return };
    let margin = crate::browser::computed_style(element, "scroll-margin-top");
    let margin = margin.map_or(0.0, |text| js_sys::parse_float(&text));
    window.scroll_by_with_x_and_y(0.0, element.get_bounding_client_rect().top() - margin);
}

/// Scrolls the closest ancestor that matches to its top.
pub fn scroll_to_top(node: &NodeRef, selector: &str) {
    if let Some(ancestor) = node.cast::<Element>().and_then(|element| element.closest(selector).ok()?) {
        ancestor.set_scroll_top(0);
    }
}

/// Scrolls the closest ancestor that matches, until `element` begins at this fraction of its height. No other box moves.
pub fn scroll_within(element: &Element, selector: &str, fraction: f64) {
    if let Ok(Some(ancestor)) = element.closest(selector) {
        let offset = element.get_bounding_client_rect().top() - ancestor.get_bounding_client_rect().top();
        ancestor.scroll_by_with_x_and_y(0.0, offset - fraction * f64::from(ancestor.client_height()));
    }
}
