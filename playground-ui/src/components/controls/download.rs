//! Hands a file to the browser's downloads.

use crate::strings::saving;
use crate::{browser, fetch};
use gloo::timers::callback::Timeout;
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlElement, Url};

/// Some browsers read the file only after the user has confirmed the download.
const URL_LIFETIME_MS: u32 = 600_000;

/// The error is a sentence for the user.
pub fn save_file(name: &str, content: &Blob) -> Result<(), String> {
    start_download(name, content).map_err(|error| failure(name, &error))
}

fn start_download(name: &str, content: &Blob) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(content)?;
    let link = browser::document().ok_or("no document")?.create_element("a")?;
    link.set_attribute("href", &url)?;
    link.set_attribute("download", name)?;
    link.unchecked_into::<HtmlElement>().click();
    Timeout::new(URL_LIFETIME_MS, move || _ = Url::revoke_object_url(&url)).forget();
    Ok(())
}

/// With a more exact type, some browsers would add its extension to the name.
pub fn save_bytes(name: &str, content: &[u8]) -> Result<(), String> {
    let options = BlobPropertyBag::new();
    options.set_type("application/octet-stream");
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(content));
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options);
    save_file(name, &blob.map_err(|error| failure(name, &error))?)
}

/// Serves the buttons that have no line for a status. Returns whether the download has started.
pub fn save_or_alert(name: &str, content: &[u8]) -> bool {
    let Err(message) = save_bytes(name, content) else { return true };
    // A frame that forbids alerts leaves no way to tell the user.
    _ = browser::window().map(|window| window.alert_with_message(&message));
    false
}

fn failure(name: &str, error: &JsValue) -> String {
    saving::download_failed(name, &fetch::error_message(error))
}

/// Turns a title in any script into a name that every system accepts.
pub fn file_stem(title: &str) -> String {
    let words = title.split(|letter: char| {
        letter.is_whitespace() || (letter.is_ascii() && !letter.is_ascii_alphanumeric())
    });
    let stem = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-").to_ascii_lowercase();
    if stem.is_empty() { "netsplit".to_owned() } else { stem.chars().take(60).collect() }
}
