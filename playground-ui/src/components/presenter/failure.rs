//! Lets a clicker get past a download that has failed, whichever part of the page has asked for it.

use crate::components::controls::dom::find_in_page;
use crate::play::{FrameAction, LectureSeat};
use std::cell::Cell;
use wasm_bindgen::JsCast as _;
use web_sys::HtmlElement;

#[derive(Default)]
pub struct FailureKeys {
    has_retried: Cell<bool>,
}

impl FailureKeys {
    /// Next tries again. If that fails too, the next press skips the part. Returns whether a failure has taken the action.
    pub fn follow(&self, action: Option<FrameAction>, lecture: Option<&LectureSeat>) -> bool {
        let Some(FrameAction::Advance { forward }) = action else { return false };
        let Some(button) = find_in_page("[data-retry]") else { return false };
        let tries_again = forward && !self.has_retried.replace(true);
        match lecture {
            Some(lecture) if !tries_again => lecture.on_leave.emit(forward),
            _ if forward => button.unchecked_ref::<HtmlElement>().click(),
            _ => return false,
        }
        true
    }
}
