//! Gives a presentation the whole screen, and keeps that screen awake.

use crate::browser::{WakeLock, document, window};
use gloo::events::EventListener;
use js_sys::Promise;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    type FullScreenElement;

    /// The binding in web-sys drops the promise, so a refusal would be an uncaught error.
    #[wasm_bindgen(method, catch, js_name = requestFullscreen)]
    fn request_full_screen(this: &FullScreenElement) -> Result<Promise, JsValue>;
}

/// There is no full screen on iPhones, or in a frame without that permission.
pub fn has_full_screen() -> bool {
    document().is_some_and(|document| document.fullscreen_enabled())
}

pub fn is_full_screen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// The whole document fills the screen, because each part of a lecture has a dialog of its own.
pub fn set_full_screen(is_full: bool) {
    let Some(document) = document().filter(|_| has_full_screen() && is_full != is_full_screen()) else {
        return;
    };
    if !is_full {
        return document.exit_fullscreen();
    }
    let root: FullScreenElement = document.document_element().expect("a page has a root").unchecked_into();
    // After a refusal, the presentation still fills the window.
    if let Ok(request) = root.request_full_screen() {
        spawn_local(async { _ = JsFuture::from(request).await });
    }
}

/// The browser takes the lock away whenever the tab is hidden.
#[hook]
pub fn use_wake_lock() {
    use_effect_with((), |()| {
        let held = Rc::new(RefCell::new(None));
        let request = move || {
            let held = Rc::clone(&held);
            spawn_local(async move { _ = held.replace(WakeLock::request().await) });
        };
        request();
        let listener =
            window().map(|window| EventListener::new(&window, "visibilitychange", move |_| request()));
        move || drop(listener)
    });
}
