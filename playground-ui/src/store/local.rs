//! The browser's local storage, which can be blocked, full or corrupt.
//!
//! A record that can't be stored stays in memory, so that the learner can still change tasks and save a
//! backup. An unreadable record is moved to another key instead of being overwritten.

use serde::{Serialize, de::DeserializeOwned};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

/// Increase the version when a record format changes, so that old records keep their keys. The prefix is
/// needed because all sites on one origin share the storage.
const NAMESPACE: &str = "netsplit:1:";
/// Every key of Netsplit starts with this.
const PREFIX: &str = "netsplit:";
/// This key holds the time at which the user last removed all work.
const REMOVAL_KEY: &str = "netsplit:removed";

#[derive(Clone)]
struct UnsavedRecord {
    text: String,
    /// What the storage held when the write failed.
    stored: Option<String>,
    is_backed_up: bool,
}

thread_local! {
    static UNSAVED: RefCell<BTreeMap<String, UnsavedRecord>> = RefCell::default();
    static REMOVAL_AT_START: Option<String> = last_removal();
}

/// A tab that was open when the work was removed has no storage, because it would save its program again.
fn storage() -> Option<Storage> {
    browser_storage().filter(|_| !was_removed())
}

fn last_removal() -> Option<String> {
    browser_storage()?.get_item(REMOVAL_KEY).ok()?
}

/// Returns whether any tab has removed all work since this page was loaded.
pub fn was_removed() -> bool {
    let last = last_removal();
    REMOVAL_AT_START.with(|known| last.is_some() && last != *known)
}

/// Removes all records and settings. The keys of other sites on this origin stay.
pub fn remove_all() -> Result<(), JsValue> {
    UNSAVED.take();
    let Some(storage) = browser_storage() else { return Ok(()) };
    let mark = || storage.set_item(REMOVAL_KEY, &js_sys::Date::now().to_string());
    // Other tabs must see the mark first. A full storage has room for it only afterwards.
    let marked = mark();
    for key in keys_of(&storage).iter().filter(|key| key.starts_with(PREFIX) && *key != REMOVAL_KEY) {
        storage.remove_item(key)?;
    }
    marked.or_else(|_| mark())
}

fn keys_of(storage: &Storage) -> Vec<String> {
    (0..).map_while(|index| storage.key(index).ok().flatten()).collect()
}

fn browser_storage() -> Option<Storage> {
    let window = crate::view::window()?;
    let storage =
        if crate::view::has_tab_storage() { window.session_storage() } else { window.local_storage() };
    storage.ok()?
}

fn unsaved(key: &str) -> Option<UnsavedRecord> {
    UNSAVED.with_borrow(|records| records.get(key).cloned())
}

pub fn read_text(key: &str) -> Option<String> {
    storage()?.get_item(&format!("{NAMESPACE}{key}")).ok().flatten()
}

/// Returns whether the text was stored.
pub fn write_text(key: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&format!("{NAMESPACE}{key}"), text).is_ok())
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
    if crate::view::has_tab_storage() || read_text(ASKED_KEY).is_some() {
        return;
    }
    write_text(ASKED_KEY, "true");
    if let Ok(answer) = persist() {
        // After a refusal, the work is as safe as before.
        spawn_local(async { _ = JsFuture::from(answer).await });
    }
}

pub fn is_available() -> bool {
    crate::prerender::IS_ACTIVE || write_text("probe", "1")
}

pub fn read<T: DeserializeOwned>(key: &str) -> Option<T> {
    let text = unsaved(key).map(|record| record.text).or_else(|| read_text(key))?;
    serde_json::from_str(&text).inspect_err(|_| set_aside(key, &text)).ok()
}

/// Returns what another tab has stored since a write of this tab failed. [`read`] doesn't see that record.
pub fn read_shadowed<T: DeserializeOwned>(key: &str) -> Option<T> {
    let before = unsaved(key)?.stored;
    serde_json::from_str(&read_text(key).filter(|text| Some(text) != before.as_ref())?).ok()
}

/// Stores a record, or keeps it in memory if that fails.
pub fn write<T: Serialize>(key: &str, record: &T) {
    if write_text(key, &to_json(record)) {
        UNSAVED.with_borrow_mut(|records| records.remove(key));
    } else {
        keep_in_memory(key, record);
    }
}

/// Stores a record that is no part of the learner's work, or removes it. Nothing is lost if that fails.
pub fn write_note<T: Serialize>(key: &str, record: Option<&T>) {
    if let Some(record) = record {
        write_text(key, &to_json(record));
    } else if let Some(storage) = storage() {
        _ = storage.remove_item(&format!("{NAMESPACE}{key}"));
    }
}

pub fn keep_in_memory<T: Serialize>(key: &str, record: &T) {
    let text = to_json(record);
    let is_backed_up = unsaved(key).is_some_and(|before| before.is_backed_up && before.text == text);
    let record = UnsavedRecord { text, stored: read_text(key), is_backed_up };
    UNSAVED.with_borrow_mut(|records| records.insert(key.to_owned(), record));
}

pub fn to_json(record: &impl Serialize) -> String {
    serde_json::to_string(record).expect("all keys of a record are strings")
}

pub fn is_in_memory(key: &str) -> bool {
    UNSAVED.with_borrow(|records| records.contains_key(key))
}

/// Returns whether closing the page would lose a record that is neither stored nor in a backup.
pub fn has_unsaved_work() -> bool {
    !was_removed() && UNSAVED.with_borrow(|records| records.values().any(|record| !record.is_backed_up))
}

pub fn mark_backed_up() {
    UNSAVED.with_borrow_mut(|records| records.values_mut().for_each(|record| record.is_backed_up = true));
}

/// Returns the tasks that have any record. The key of such a record is `KIND:TASK`.
pub fn tasks() -> BTreeSet<String> {
    let mut keys: Vec<String> = UNSAVED.with_borrow(|records| records.keys().cloned().collect());
    if let Some(storage) = storage() {
        let stored = keys_of(&storage).into_iter();
        keys.extend(stored.filter_map(|key| Some(key.strip_prefix(NAMESPACE)?.to_owned())));
    }
    keys.iter().filter_map(|key| Some(key.split_once(':')?.1.to_owned())).collect()
}

/// An unreadable record may still contain a learner's work.
fn set_aside(key: &str, text: &str) {
    if let Some(storage) = storage()
        && storage.set_item(&format!("netsplit:aside:{key}"), text).is_ok()
    {
        // If the removal fails, the next visit tries again.
        let _ = storage.remove_item(&format!("{NAMESPACE}{key}"));
    }
}
