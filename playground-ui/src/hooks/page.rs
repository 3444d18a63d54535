//! Updates the document title and the focus after client-side navigation, so that screen readers and the Tab
//! key start at the new heading.

use crate::address::history_entry;
use crate::browser::may_take_focus;
use crate::strings;
use std::cell::RefCell;
use wasm_bindgen::JsCast as _;
use web_sys::HtmlElement;
use yew::prelude::*;

pub const HEADING_ID: &str = "page-title";

thread_local! {
    /// The entry of the history with which the page was loaded, until the user leaves it.
    static FIRST_ENTRY: RefCell<Option<String>> = RefCell::new(Some(history_entry()));
}

pub fn has_navigated() -> bool {
    FIRST_ENTRY.with_borrow_mut(|first| {
        if *first != Some(history_entry()) {
            *first = None;
        }
        first.is_none()
    })
}

/// Sets the document title and focuses the heading whenever `title` changes. The first page leaves the focus
/// alone, because taking it would scroll an article that shows the page in a frame.
#[hook]
pub fn use_page(title: &str) {
    crate::prerender::note_title(title);
    use_effect_with(title.to_owned(), |title| {
        let Some(document) = crate::browser::document() else { return };
        document.set_title(&format!("{title}, {}", strings::NAME));
        let heading =
            document.get_element_by_id(HEADING_ID).and_then(|heading| heading.dyn_into::<HtmlElement>().ok());
        if has_navigated()
            && may_take_focus()
            && let Some(heading) = heading
        {
            // If this fails, the page still works as it does after a reload.
            let _ = heading.focus();
        }
    });
}
