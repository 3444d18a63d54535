//! Fetches the site's files. Every URL includes the build ID, so that files of different releases are not mixed unnoticed.

use crate::prerender;
use crate::strings::causes;
use js_sys::{Promise, Reflect, Uint8Array, WebAssembly};
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlElement, RequestCache, RequestInit, Response};

/// Returns the build ID from index.html, or an empty string if the build didn't insert one.
pub fn build_id() -> String {
    stamped("meta[name=netsplit-build]")
}

/// Returns a hash of the simulator, which contains the interpreter and the checks.
pub fn simulator_id() -> String {
    stamped("meta[name=netsplit-simulator]")
}

fn stamped(selector: &str) -> String {
    let meta = || crate::browser::document()?.query_selector(selector).ok().flatten();
    let id = meta().and_then(|meta| meta.get_attribute("content")).unwrap_or_default();
    if id.starts_with('{') { String::new() } else { id }
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplitAddress, js_name = fileUrl)]
    pub fn url(name: &str) -> String;

    /// Returns what `www/start/preload.js` has loaded: the bytes of a file or a promise of them, a promise of a module,
    /// a worker, or a text.
    #[wasm_bindgen(js_name = netsplitTakePreloaded, catch)]
    fn take_preloaded(name: &str) -> Result<JsValue, JsValue>;

    /// `www/boot/still.js` has this function.
    #[wasm_bindgen(js_name = netsplitSecondFile, catch)]
    async fn download_second_file(slug: &str) -> Result<JsValue, JsValue>;

    /// `www/browser/progress.js` has this function.
    #[wasm_bindgen(js_name = netsplitShowProgress)]
    fn show_progress(name: &str, response: &Response);

    /// `www/browser/freshness.js` has this function.
    #[wasm_bindgen(js_name = netsplitIsOutdated, catch)]
    async fn is_outdated() -> Result<JsValue, JsValue>;
}

/// Says whether the site still has the build of this page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Freshness {
    Current,
    Outdated,
    /// The site can't be reached.
    Unknown,
}

pub async fn freshness() -> Freshness {
    if prerender::IS_ACTIVE {
        return Freshness::Current;
    }
    match is_outdated().await {
        Ok(answer) if answer.is_truthy() => Freshness::Outdated,
        Ok(_) => Freshness::Current,
        Err(_) => Freshness::Unknown,
    }
}

/// After a failure, the caller loads the file itself, and can then report the reason.
async fn preloaded<T: JsCast>(name: &str) -> Option<T> {
    let value = match take_preloaded(name).ok()?.dyn_into::<Promise>() {
        Ok(promise) => JsFuture::from(promise).await.ok()?,
        Err(value) => value,
    };
    value.dyn_into().ok()
}

/// Returns the text that `www/start` has loaded under this name, once.
pub fn preloaded_text(name: &str) -> Option<String> {
    crate::browser::window()?;
    take_preloaded(name).ok()?.as_string()
}

/// Returns the text with a demo's recording. It lacks one if the site can't be reached.
pub async fn second_file(slug: &str) -> Option<String> {
    download_second_file(slug).await.ok()?.as_string()
}

/// Returns the worker that has preloaded the binary `name`, once. It reports that it is ready, as a new one does.
pub fn started_worker(name: &str) -> Option<web_sys::Worker> {
    take_preloaded(name).ok()?.dyn_into().ok()
}

/// Adds a style sheet or a script to the page. Returns `None` if nothing has to arrive.
pub fn attach(name: &str) -> Option<JsFuture> {
    prerender::note_file(name);
    let is_style = name.ends_with(".css");
    // A single file has all styles inside.
    let document = crate::browser::document().filter(|_| !(is_style && crate::browser::is_single_file()))?;
    let [tag, kind, value, source] =
        if is_style { ["link", "rel", "stylesheet", "href"] } else { ["script", "type", "module", "src"] };
    let element: HtmlElement = document.create_element(tag).expect("the tag is valid").unchecked_into();
    element.set_attribute(kind, value).expect("the name is valid");
    element.set_attribute(source, &url(name)).expect("the name is valid");
    let loaded = Promise::new(&mut |resolve, reject| {
        element.set_onload(Some(&resolve));
        element.set_onerror(Some(&reject));
    });
    document.head().expect("every page has a head").append_child(&element).expect("a head takes both");
    Some(loaded.into())
}

thread_local! {
    static CACHE_MODE: Cell<RequestCache> = const { Cell::new(RequestCache::Default) };
}

/// The browser's cache may hold a bad file, so all later requests replace what it has.
pub fn avoid_cache() {
    CACHE_MODE.set(RequestCache::Reload);
}

/// Tells `www/browser/keeping.js` that the next notice of an error is about a download, so that an embed keeps its still.
pub fn report_failure() {
    if let Some(window) = crate::browser::window() {
        let event = web_sys::Event::new("netsplit-download-failed").expect("any name makes an event");
        window.dispatch_event(&event).expect("the event is new");
    }
}

/// Some hosts call every unknown file HTML, so only the content can tell.
fn refuse_web_page(name: &str, content: &[u8]) -> Result<(), String> {
    let is_markup = [".html", ".template", ".svg"].iter().any(|ending| name.ends_with(ending));
    let start = content.trim_ascii_start().get(..5).map(<[u8]>::to_ascii_lowercase);
    match start.as_deref() {
        Some(b"<!doc" | b"<html" | b"<head" | b"<?xml") if !is_markup => {
            Err(format!("{name}: {}", causes::WEB_PAGE))
        }
        _ => Ok(()),
    }
}

async fn response(name: &str, cache: RequestCache) -> Result<Response, String> {
    let window = crate::browser::window().ok_or("no window")?;
    let options = RequestInit::new();
    options.set_cache(cache);
    let result = JsFuture::from(window.fetch_with_str_and_init(&url(name), &options)).await;
    let response: Response = result.map_err(|error| describe_error(name, &error))?.unchecked_into();
    if response.ok() {
        Ok(response)
    } else {
        Err(format!("{name}: {} {}", response.status(), response.status_text()))
    }
}

fn describe_error(name: &str, error: &JsValue) -> String {
    format!("{name}: {}", error_message(error))
}

async fn buffer(name: &str, response: &Response) -> Result<JsValue, String> {
    let promise = response.array_buffer().map_err(|error| describe_error(name, &error))?;
    JsFuture::from(promise).await.map_err(|error| describe_error(name, &error))
}

/// Repeats a broken download once, without the cache. In a private window, Chromium breaks downloads that several
/// frames share if the file is too large for its cache.
pub async fn module(name: &str) -> Result<WebAssembly::Module, String> {
    if let Some(module) = preloaded(name).await {
        return Ok(module);
    }
    match compile(name, response(name, CACHE_MODE.get()).await?).await {
        Ok(module) => Ok(module),
        Err(_) => compile(name, response(name, RequestCache::NoStore).await?).await,
    }
}

/// Compiles a module while it downloads, which also lets the browser keep the compiled code.
async fn compile(name: &str, response: Response) -> Result<WebAssembly::Module, String> {
    show_progress(name, &response);
    let streaming = WebAssembly::compile_streaming(&Promise::resolve(&JsValue::from(&response)));
    let mut module = JsFuture::from(streaming).await;
    // If the host sends the wrong content type, browsers refuse to stream and leave the body unread.
    if module.is_err() && !response.body_used() {
        let content = buffer(name, &response).await?;
        refuse_web_page(name, &Uint8Array::new(&content).subarray(0, 1024).to_vec())?;
        module = JsFuture::from(WebAssembly::compile(&content)).await;
    }
    module.map(JsValue::unchecked_into).map_err(|error| describe_error(name, &error))
}

pub async fn bytes(name: &str) -> Result<Vec<u8>, String> {
    if let Some(source) = prerender::source() {
        prerender::note_file(name);
        return source.file(name).ok_or_else(|| format!("{name} is missing"));
    }
    let content = match preloaded::<Uint8Array>(name).await {
        Some(content) => content.to_vec(),
        None => Uint8Array::new(&buffer(name, &response(name, CACHE_MODE.get()).await?).await?).to_vec(),
    };
    refuse_web_page(name, &content)?;
    Ok(content)
}

pub async fn text(name: &str) -> Result<String, String> {
    String::from_utf8(bytes(name).await?).map_err(|_| format!("{name}: the file is not text"))
}

/// JavaScript can throw any value, not only an `Error`.
pub fn error_message(error: &JsValue) -> String {
    let message =
        Reflect::get(error, &JsValue::from_str("message")).ok().and_then(|message| message.as_string());
    message.or_else(|| error.as_string()).unwrap_or_else(|| format!("{error:?}"))
}
