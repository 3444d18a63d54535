//! The WASI module that runs in place of a program. Local storage names it, and `www/browser/module-files.js` has its bytes.
//! A backup leaves it out, because the learner has its source.

use super::place::is_in_tab;
use super::{read_text, write_text};
use js_sys::Uint8Array;
use std::cell::RefCell;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;
use worker_api::ExternalFile;

#[wasm_bindgen(js_namespace = netsplitModuleFiles)]
extern "C" {
    #[wasm_bindgen(catch)]
    fn remember(digest: &str, bytes: &Uint8Array) -> Result<(), JsValue>;
    #[wasm_bindgen(catch)]
    async fn find(digest: &str) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(catch)]
    async fn keep(slot: &str, digest: Option<&str>) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(catch, js_name = removeAll)]
    pub(super) async fn remove_all() -> Result<JsValue, JsValue>;
}

thread_local! {
    /// The choices that couldn't be stored.
    static UNSTORED: RefCell<BTreeMap<String, ExternalFile>> = RefCell::default();
}

fn key(slot: &str) -> String {
    format!("module/{slot}")
}

pub(super) fn is_module(program: &str) -> bool {
    ExternalFile::parse(program).is_some()
}

/// Makes a file known to this tab, so that a worker can check it.
pub fn add(name: &str, bytes: &Uint8Array) -> Option<ExternalFile> {
    let file = ExternalFile::new(name, &bytes.to_vec(), &[]);
    remember(&file.digest, bytes).ok().map(|()| file)
}

pub async fn bytes(file: &ExternalFile) -> Option<Uint8Array> {
    find(&file.digest).await.ok()?.dyn_into().ok()
}

/// `slot` is the ID under which the program in Python is saved.
pub fn chosen(slot: &str) -> Option<ExternalFile> {
    UNSTORED
        .with_borrow(|files| files.get(slot).cloned())
        .or_else(|| ExternalFile::parse(&read_text(&key(slot))?))
}

/// Returns whether the choice outlasts a reload.
pub async fn choose(slot: &str, file: Option<&ExternalFile>) -> bool {
    let has_bytes = !is_in_tab() && keep(slot, file.map(|file| file.digest.as_str())).await.is_ok();
    let text = file.filter(|_| has_bytes).map(ExternalFile::text).unwrap_or_default();
    let is_stored = write_text(&key(slot), &text) && has_bytes;
    UNSTORED.with_borrow_mut(|files| match file.filter(|_| !is_stored) {
        Some(file) => files.insert(slot.to_owned(), file.clone()),
        None => files.remove(slot),
    });
    is_stored
}
