//! Remembers the moves that the player has made in this tab, so that a reload or Back doesn't turn them into a stranger's.

use std::cell::RefCell;

const KEY: &str = "netsplit-own-moves";
/// The oldest ones are forgotten.
const LINES_MAX: usize = 500;

thread_local! {
    /// Each line has an ID and its moves. This copy also holds if the storage is blocked.
    static LINES: RefCell<Vec<String>> = RefCell::new({
        let stored = tab_storage().and_then(|storage| storage.get_item(KEY).ok()?);
        stored.iter().flat_map(|text| text.lines()).map(str::to_owned).collect()
    });
}

fn tab_storage() -> Option<web_sys::Storage> {
    crate::browser::window()?.session_storage().ok()?
}

pub fn contains(id: &str, moves: &str) -> bool {
    LINES.with_borrow(|lines| lines.contains(&format!("{id} {moves}")))
}

pub fn add(id: &str, moves: &str) {
    if !contains(id, moves) {
        change(|lines| {
            lines.drain(..lines.len().saturating_sub(LINES_MAX - 1));
            lines.push(format!("{id} {moves}"));
        });
    }
}

pub fn forget() {
    change(Vec::clear);
}

fn change(change: impl FnOnce(&mut Vec<String>)) {
    LINES.with_borrow_mut(|lines| {
        change(lines);
        // If this fails, the moves count until the next reload.
        _ = tab_storage().map(|storage| storage.set_item(KEY, &lines.join("\n")));
    });
}
