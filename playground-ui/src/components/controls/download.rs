//! Hands a file to the browser's downloads.

use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast as _;
use web_sys::{Blob, HtmlElement, Url};

/// Some browsers read the file only after the user has confirmed the download.
const URL_LIFETIME_MS: u32 = 600_000;

pub fn save_file(name: &str, content: &Blob) -> Option<()> {
    let url = Url::create_object_url_with_blob(content).ok()?;
    let link = web_sys::window()?.document()?.create_element("a").ok()?;
    link.set_attribute("href", &url).ok()?;
    link.set_attribute("download", name).ok()?;
    link.unchecked_into::<HtmlElement>().click();
    Timeout::new(URL_LIFETIME_MS, move || _ = Url::revoke_object_url(&url)).forget();
    Some(())
}
