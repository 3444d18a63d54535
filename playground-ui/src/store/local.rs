//! The browser's local storage, which can be blocked or full, and the settings and notes in it.
//!
//! The last write of a setting or a note wins, and one that fails is dropped. So a learner's work belongs in `entries`.

use super::place::is_in_tab;
use serde::{Serialize, de::DeserializeOwned};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::Storage;

/// The namespace of the keys that can be overwritten. All sites on one origin share the storage.
pub(super) const NAMESPACE: &str = "netsplit:1:";
/// Every key of Netsplit starts with this.
const PREFIX: &str = "netsplit:";
/// This key holds the time at which the user last removed all work.
const REMOVAL_KEY: &str = "netsplit:removed";

/// The storage, the clock and the random numbers of one tab. Other tabs can act between any two calls, and a read can be out of date.
pub(super) trait TabStorage {
    /// Returns the keys that start with `prefix`, in order.
    fn keys(&self, prefix: &str) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the text was stored.
    fn set(&self, key: &str, text: &str) -> bool;
    fn remove(&self, key: &str);
    /// Returns the time since 1970.
    fn now_ms(&self) -> u64;
    fn random(&self) -> u64;
}

thread_local! {
    pub(super) static STORAGE: RefCell<Rc<dyn TabStorage>> = RefCell::new(Rc::new(BrowserStorage));
    /// A page asks for the entries of hundreds of tasks at once. So the keys are listed once, until its script pauses.
    static LISTED_KEYS: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
    static REMOVAL_AT_START: Option<String> = last_removal();
}

pub(super) fn storage() -> Rc<dyn TabStorage> {
    STORAGE.with_borrow(Rc::clone)
}

struct BrowserStorage;

impl TabStorage for BrowserStorage {
    fn keys(&self, prefix: &str) -> Vec<String> {
        LISTED_KEYS.with_borrow_mut(|listed| {
            if listed.is_none()
                && let Some(storage) = usable_storage()
            {
                *listed = Some(keys_of(&storage));
                spawn_local(async { LISTED_KEYS.set(None) });
            }
            let listed = listed.as_deref().unwrap_or_default();
            let later = listed[listed.partition_point(|key| key.as_str() < prefix)..].iter();
            later.take_while(|key| key.starts_with(prefix)).cloned().collect()
        })
    }

    fn get(&self, key: &str) -> Option<String> {
        let text = usable_storage().and_then(|storage| storage.get_item(key).ok()?);
        if text.is_none()
            && LISTED_KEYS.with_borrow(|listed| listed.iter().any(|keys| place_in(keys, key).is_ok()))
        {
            LISTED_KEYS.set(None);
        }
        text
    }

    fn set(&self, key: &str, text: &str) -> bool {
        let is_stored = usable_storage().is_some_and(|storage| storage.set_item(key, text).is_ok());
        if is_stored {
            LISTED_KEYS.with_borrow_mut(|listed| listed.iter_mut().for_each(|keys| insert_sorted(keys, key)));
        }
        is_stored
    }

    fn remove(&self, key: &str) {
        if usable_storage().is_some_and(|storage| storage.remove_item(key).is_ok()) {
            LISTED_KEYS.with_borrow_mut(|listed| {
                listed.iter_mut().for_each(|keys| keys.retain(|other| other != key))
            });
        }
    }

    fn now_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }

    fn random(&self) -> u64 {
        (js_sys::Math::random() * js_sys::Number::MAX_SAFE_INTEGER) as u64
    }
}

/// A tab that was open when the work was removed has no storage, because it would save its program again.
fn usable_storage() -> Option<Storage> {
    browser_storage().filter(|_| !was_removed())
}

fn browser_storage() -> Option<Storage> {
    let window = crate::browser::window()?;
    let storage = if is_in_tab() { window.session_storage() } else { window.local_storage() };
    storage.ok()?
}

/// Returns our keys in order. They are listed in one call, because another tab's write can change the index of a key.
fn keys_of(storage: &Storage) -> Vec<String> {
    let all = js_sys::Object::keys(storage.unchecked_ref::<js_sys::Object>());
    let mut keys = Vec::new();
    for key in all.iter().filter_map(|key| key.as_string()).filter(|key| key.starts_with(PREFIX)) {
        insert_sorted(&mut keys, &key);
    }
    keys
}

fn place_in(keys: &[String], key: &str) -> Result<usize, usize> {
    keys.binary_search_by(|other| other.as_str().cmp(key))
}

/// A sorted list has much less code than a `BTreeSet`, and every embed downloads this.
pub(super) fn insert_sorted(keys: &mut Vec<String>, key: &str) {
    if let Err(place) = place_in(keys, key) {
        keys.insert(place, key.to_owned());
    }
}

fn last_removal() -> Option<String> {
    browser_storage()?.get_item(REMOVAL_KEY).ok()?
}

/// Returns whether any tab has removed all work since this page was loaded.
pub fn was_removed() -> bool {
    let last = last_removal();
    REMOVAL_AT_START.with(|known| last.is_some() && last != *known)
}

/// Removes all work and settings. The keys of other sites on this origin stay.
pub fn remove_all() -> Result<(), JsValue> {
    let Some(storage) = browser_storage() else { return Ok(()) };
    let mark = || storage.set_item(REMOVAL_KEY, &js_sys::Date::now().to_string());
    // Other tabs must see the mark first. A full storage has room for it only afterwards.
    let marked = mark();
    for key in keys_of(&storage).iter().filter(|key| *key != REMOVAL_KEY) {
        storage.remove_item(key)?;
    }
    marked.or_else(|_| mark())
}

pub fn is_refused() -> bool {
    crate::browser::window().is_some() && usable_storage().is_none()
}

pub fn read_text(key: &str) -> Option<String> {
    storage().get(&format!("{NAMESPACE}{key}"))
}

/// Returns whether the text is stored.
pub fn write_text(key: &str, text: &str) -> bool {
    read_text(key).as_deref() == Some(text) || storage().set(&format!("{NAMESPACE}{key}"), text)
}

/// An unreadable note counts as missing, because nothing is lost without it.
pub fn read_note<T: DeserializeOwned>(key: &str) -> Option<T> {
    serde_json::from_str(&read_text(key)?).ok()
}

/// Stores a note, or removes it.
pub fn write_note<T: Serialize>(key: &str, note: Option<&T>) {
    match note {
        Some(note) => _ = write_text(key, &to_json(note)),
        None => storage().remove(&format!("{NAMESPACE}{key}")),
    }
}

pub fn to_json(record: &impl Serialize) -> String {
    serde_json::to_string(record).expect("all keys of a record are strings")
}
