//! The window, and what the scripts in `www` offer to the app.

use crate::prerender;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// `www/boot/crash.js` covers the page with a notice.
    #[wasm_bindgen(js_name = netsplitCrash)]
    pub fn show_crash(cause: &str);

    #[wasm_bindgen(js_name = netsplitBugReport)]
    pub fn bug_report(cause: &str) -> web_sys::Node;
}

// `www/boot/report.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitReport)]
extern "C" {
    #[wasm_bindgen(js_name = details)]
    pub fn problem_details() -> String;

    /// Returns the address of a new issue with this draft, unless the site knows no place for reports.
    #[wasm_bindgen(js_name = issueAddress)]
    pub fn issue_address(title: &str, body: &str) -> Option<String>;
}

// `www/browser/guest.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitGuest)]
extern "C" {
    #[wasm_bindgen(js_name = isFramed)]
    fn has_parent() -> bool;

    /// Whether a post has named the demo's file itself, or this HTML file was written for it. Anybody can write a link.
    #[wasm_bindgen(js_name = isPublishedFile)]
    pub fn is_published_file() -> bool;

    /// A frame must neither take the keys from the page around it, nor scroll that page, until the reader uses it.
    #[wasm_bindgen(js_name = mayTakeFocus)]
    pub fn may_take_focus() -> bool;

    /// Gives the keys back to the page around this frame.
    #[wasm_bindgen(js_name = returnKeys)]
    pub fn return_keys();

    /// Tells the page around this frame which step is open, counted from 1.
    #[wasm_bindgen(js_name = tellStep)]
    pub fn tell_step(step: usize, steps: usize);
}

/// Unlike `web_sys::window`, this doesn't panic while a page is prerendered.
pub fn window() -> Option<web_sys::Window> {
    if prerender::IS_ACTIVE { None } else { web_sys::window() }
}

pub fn is_framed() -> bool {
    window().is_some() && has_parent()
}

pub fn document() -> Option<web_sys::Document> {
    window()?.document()
}

pub fn media_query(query: &str) -> Option<web_sys::MediaQueryList> {
    window()?.match_media(query).ok()?
}

pub fn computed_style(element: &web_sys::Element, property: &str) -> Option<String> {
    let style = window()?.get_computed_style(element).ok()??;
    style.get_property_value(property).ok()
}

/// Returns how many times as large as usual the reader has set the browser's font. A smaller font counts as 1.
pub fn text_scale() -> f64 {
    const USUAL_FONT_PX: f64 = 16.0;
    let root = document().and_then(|document| document.document_element());
    let size = root.and_then(|root| computed_style(&root, "font-size"));
    size.map_or(1.0, |size| js_sys::parse_float(&size) / USUAL_FONT_PX).max(1.0)
}

/// Returns a mark that the site's builder has put on the document.
pub fn site_mark(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

/// Returns whether this is the one HTML file that `netsplit single` writes, which has neither images nor posts.
pub fn is_single_file() -> bool {
    let boot = document().and_then(|document| document.get_element_by_id("boot"));
    boot.is_some_and(|script| !script.has_attribute("src"))
}

#[wasm_bindgen]
extern "C" {
    type WakeLockSentinel;

    /// This is missing on plain HTTP.
    #[wasm_bindgen(js_namespace = ["navigator", "wakeLock"], js_name = request, catch)]
    async fn request_wake_lock(kind: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method)]
    fn release(this: &WakeLockSentinel);
}

/// Keeps the screen awake until it is dropped.
pub struct WakeLock(WakeLockSentinel);

impl WakeLock {
    /// A browser refuses on a low battery. A frame may not ask, so it leaves this to the slides around it.
    pub async fn request() -> Option<Self> {
        if is_framed() {
            return None;
        }
        request_wake_lock("screen").await.ok().map(|lock| Self(lock.unchecked_into()))
    }
}

impl Drop for WakeLock {
    fn drop(&mut self) {
        self.0.release();
    }
}
