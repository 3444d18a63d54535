//! Says whose storage the page has, and keeps the settings of the site away from its embeds.

use super::local;
use crate::address::{Address, Parameter};
use crate::host::PageHost;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StoragePlace {
    Browser,
    /// WebKit keeps the storage of a frame on another site only until the browser quits.
    Frame,
    /// `netsplit run --open` shows a copy of the learner's file, and must not mix that with the work that the browser keeps.
    Tab,
}

pub fn place() -> StoragePlace {
    match PageHost::current() {
        _ if is_in_tab() => StoragePlace::Tab,
        host if host.is_embed() => StoragePlace::Frame,
        _ => StoragePlace::Browser,
    }
}

/// The first address decides this for as long as the page is open.
pub(super) fn is_in_tab() -> bool {
    thread_local! {
        static AT_START: bool = Address::current().get(Parameter::Storage) == Some("tab");
    }
    AT_START.with(|is_in_tab| *is_in_tab)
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
