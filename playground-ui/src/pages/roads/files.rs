//! Loads the two files that only the page Course needs: its style sheet, and the pack with its labels and pictures.

use crate::content::{ContentError, fetch_pack};
use crate::strings::roads as texts;
use crate::{fetch, prerender, view};
use js_sys::Promise;
use std::cell::OnceCell;
use std::rc::Rc;
use tracks::{ROADS_NAME, Roads};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

const STYLES: &str = "generated/course.css";

thread_local! {
    static LOADED: OnceCell<Rc<Roads>> = const { OnceCell::new() };
}

/// The result comes once the styles apply too, so the page never shows without them.
pub async fn load() -> Result<Rc<Roads>, ContentError> {
    if prerender::IS_ACTIVE {
        prerender::note_file(STYLES);
        return fetch_pack(ROADS_NAME).await.map(Rc::new);
    }
    if let Some(roads) = LOADED.with(|loaded| loaded.get().cloned()) {
        return Ok(roads);
    }
    // A single file has all styles inside.
    let styles = (!view::is_single_file()).then(|| JsFuture::from(add_styles()));
    let roads = Rc::new(fetch_pack(ROADS_NAME).await?);
    if let Some(styles) = styles
        && styles.await.is_err()
    {
        fetch::report_failure();
        return Err(ContentError::FetchFailed(texts::NO_STYLES.to_owned()));
    }
    Ok(LOADED.with(|loaded| Rc::clone(loaded.get_or_init(|| roads))))
}

fn add_styles() -> Promise {
    let document = view::document().expect("only a browser loads styles");
    let link: HtmlElement = document.create_element("link").expect("the tag is valid").unchecked_into();
    link.set_attribute("rel", "stylesheet").expect("the name is valid");
    link.set_attribute("href", &fetch::url(STYLES)).expect("the name is valid");
    let loaded = Promise::new(&mut |resolve, reject| {
        link.set_onload(Some(&resolve));
        link.set_onerror(Some(&reject));
    });
    let head = document.query_selector("head").ok().flatten().expect("every page has a head");
    head.append_child(&link).expect("a head takes links");
    loaded
}
