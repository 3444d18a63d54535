//! Updates the document title and the focus after client-side navigation, so that screen readers and the Tab
//! key start at the new heading.

use crate::strings;
use wasm_bindgen::JsCast as _;
use web_sys::HtmlElement;
use yew::prelude::*;

pub const HEADING_ID: &str = "page-title";

/// Sets the document title and focuses the heading whenever `title` changes.
#[hook]
pub fn use_page(title: &str) {
    use_effect_with(title.to_owned(), |title| {
        let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
        document.set_title(&format!("{title}, {}", strings::NAME));
        let heading =
            document.get_element_by_id(HEADING_ID).and_then(|heading| heading.dyn_into::<HtmlElement>().ok());
        if let Some(heading) = heading {
            // If this fails, the page still works as it does after a reload.
            let _ = heading.focus();
        }
    });
}
