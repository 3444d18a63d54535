//! Says whose storage the page has, and keeps the settings of the site away from its embeds.

use super::local;
use crate::address::{self, Address, Parameter, Route};
use crate::host::PageHost;
use crate::strings::task::editor as texts;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum StoragePlace {
    Browser,
    /// WebKit keeps the storage of a frame on another site only until the browser quits.
    Frame,
    /// `netsplit run --open` shows a copy of the learner's file, and must not mix that with the work that the browser keeps.
    Tab,
}

fn place() -> StoragePlace {
    match PageHost::current() {
        _ if is_in_tab() => StoragePlace::Tab,
        host if host.is_embed() => StoragePlace::Frame,
        _ => StoragePlace::Browser,
    }
}

/// The first address decides this for as long as the page is open.
pub fn is_in_tab() -> bool {
    thread_local! {
        static AT_START: bool = Address::current().get(Parameter::Storage) == Some("tab");
    }
    AT_START.with(|is_in_tab| *is_in_tab)
}

pub fn saved_note() -> &'static str {
    match place() {
        StoragePlace::Browser => texts::SAVED,
        StoragePlace::Frame => texts::SAVED_IN_FRAME,
        StoragePlace::Tab => texts::SAVED_IN_TAB,
    }
}

/// An embed looks the same for every reader.
pub fn read_setting(key: &str) -> Option<String> {
    local::read_text(key).filter(|_| place() != StoragePlace::Frame)
}

/// An embed changes nothing for the site.
pub fn write_setting(key: &str, text: &str) {
    if place() != StoragePlace::Frame {
        local::write_text(key, text);
    }
}

/// An embed never keeps a reader from leaving the article.
pub fn warns_before_leaving() -> bool {
    super::has_unsaved_work() && place() != StoragePlace::Frame
}

/// Loads the site again at its home page, because an address can hold a program. An embed keeps its address.
pub fn restart() {
    if place() != StoragePlace::Frame {
        Address::from(Route::Home).open();
    }
    address::reload();
}

#[wasm_bindgen]
extern "C" {
    /// This is missing on plain HTTP, and in some browsers.
    #[wasm_bindgen(js_namespace = ["navigator", "storage"], catch)]
    fn persist() -> Result<js_sys::Promise, JsValue>;
}

/// Asks the browser to keep the storage when the disk gets full. Firefox passes the question on, so this asks only once.
pub fn ask_to_persist() {
    const ASKED_KEY: &str = "asked-to-persist";
    if place() != StoragePlace::Browser || local::read_text(ASKED_KEY).is_some() {
        return;
    }
    local::write_text(ASKED_KEY, "true");
    if let Ok(answer) = persist() {
        // After a refusal, the work is as safe as before.
        spawn_local(async { _ = JsFuture::from(answer).await });
    }
}
