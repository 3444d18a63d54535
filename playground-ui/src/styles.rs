//! Loads a style sheet that only some pages need.

use crate::content::ContentError;
use crate::strings::common;
use crate::{browser, fetch, prerender};
use js_sys::Promise;
use std::cell::RefCell;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

thread_local! {
    static LOADED: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// The download begins at once, and the result comes when the styles apply.
pub fn load(path: &'static str) -> impl Future<Output = Result<(), ContentError>> {
    prerender::note_file(path);
    // A single file has all styles inside.
    let is_there = prerender::IS_ACTIVE
        || browser::is_single_file()
        || LOADED.with_borrow(|loaded| loaded.contains(&path));
    let download = (!is_there).then(|| JsFuture::from(add_link(path)));
    async move {
        let Some(download) = download else { return Ok(()) };
        if download.await.is_err() {
            fetch::report_failure();
            return Err(ContentError::FetchFailed(common::NO_STYLES.to_owned()));
        }
        LOADED.with_borrow_mut(|loaded| loaded.push(path));
        Ok(())
    }
}

fn add_link(path: &str) -> Promise {
    let document = browser::document().expect("only a browser loads styles");
    let link: HtmlElement = document.create_element("link").expect("the tag is valid").unchecked_into();
    link.set_attribute("rel", "stylesheet").expect("the name is valid");
    link.set_attribute("href", &fetch::url(path)).expect("the name is valid");
    let loaded = Promise::new(&mut |resolve, reject| {
        link.set_onload(Some(&resolve));
        link.set_onerror(Some(&reject));
    });
    let head = document.query_selector("head").ok().flatten().expect("every page has a head");
    head.append_child(&link).expect("a head takes links");
    loaded
}
