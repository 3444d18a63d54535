//! A browser in which a seed decides, at every access to the storage, which tab goes on.
//!
//! Each tab is a thread, because the store keeps a tab's memory in thread-local variables. Only one of them runs at a
//! time. As in Chromium, a tab sees its own writes at once, and those of other tabs in order, but late.

use crate::store::local::{STORAGE, TabStorage};
use rand::rngs::SmallRng;
use rand::seq::IteratorRandom as _;
use rand::{Rng as _, SeedableRng as _};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::{Arc, Condvar, Mutex, MutexGuard};

struct StorageWrite {
    tab: Option<usize>,
    key: String,
    /// This is `None` for a removal.
    text: Option<String>,
}

#[derive(Default)]
struct ModelTabState {
    /// The tab sees this many writes, and its own later ones.
    seen: usize,
    /// The tab was closed in the middle of its work, so its further writes have no effect.
    is_closed: bool,
}

struct BrowserState {
    random: SmallRng,
    writes: Vec<StorageWrite>,
    tabs: BTreeMap<usize, ModelTabState>,
    turn: usize,
    is_late: bool,
    is_nearly_full: bool,
    closes_tabs: bool,
}

impl BrowserState {
    fn visible(&self, tab: usize) -> impl DoubleEndedIterator<Item = &StorageWrite> {
        let seen = self.tabs[&tab].seen;
        let writes = self.writes.iter().enumerate();
        writes.filter(move |(index, write)| *index < seen || write.tab == Some(tab)).map(|(_, write)| write)
    }

    fn pass_turn(&mut self) {
        self.turn = self.tabs.keys().copied().choose(&mut self.random).unwrap_or(0);
    }
}

pub struct ModelBrowser {
    state: Mutex<BrowserState>,
    turn_changed: Condvar,
}

impl ModelBrowser {
    pub fn new(seed: u64, stored: &[(&str, &str)]) -> Arc<Self> {
        let mut random = SmallRng::seed_from_u64(seed);
        let write = |(key, text): &(&str, &str)| StorageWrite {
            tab: None,
            key: (*key).to_owned(),
            text: Some((*text).to_owned()),
        };
        let state = BrowserState {
            writes: stored.iter().map(write).collect(),
            tabs: BTreeMap::new(),
            turn: 0,
            is_late: random.gen_ratio(1, 2),
            is_nearly_full: random.gen_ratio(1, 4),
            closes_tabs: random.gen_ratio(1, 2),
            random,
        };
        Arc::new(Self { state: Mutex::new(state), turn_changed: Condvar::new() })
    }

    /// Returns an empty browser in which every write succeeds.
    pub fn reliable() -> Arc<Self> {
        let browser = Self::new(0, &[]);
        browser.lock().is_nearly_full = false;
        browser.lock().closes_tabs = false;
        browser
    }

    fn lock(&self) -> MutexGuard<'_, BrowserState> {
        self.state.lock().unwrap()
    }

    /// Opens `count` tabs, which see all earlier writes, and returns what they return.
    pub fn open<R: Send>(self: &Arc<Self>, count: usize, visit: impl Fn(&ModelTab) -> R + Sync) -> Vec<R> {
        let mut state = self.lock();
        let seen = state.writes.len();
        state.tabs = (0..count).map(|tab| (tab, ModelTabState { seen, is_closed: false })).collect();
        state.pass_turn();
        drop(state);
        let run = |index| {
            let tab = ModelTab { browser: Arc::clone(self), index };
            let _leaving = LeavingTab(&tab);
            STORAGE.set(Rc::new(tab.clone()));
            drop(tab.wait_for_turn(self.lock()));
            visit(&tab)
        };
        std::thread::scope(|scope| {
            let threads: Vec<_> = (0..count).map(|index| scope.spawn(move || run(index))).collect();
            threads.into_iter().map(|thread| thread.join().unwrap()).collect()
        })
    }

    pub fn writes_of(&self, tab: usize) -> usize {
        self.lock().writes.iter().filter(|write| write.tab == Some(tab)).count()
    }
}

#[derive(Clone)]
pub struct ModelTab {
    browser: Arc<ModelBrowser>,
    pub index: usize,
}

/// The other tabs go on even if this one panics.
struct LeavingTab<'a>(&'a ModelTab);

impl Drop for LeavingTab<'_> {
    fn drop(&mut self) {
        let mut state = self.0.browser.lock();
        state.tabs.remove(&self.0.index);
        state.pass_turn();
        self.0.browser.turn_changed.notify_all();
    }
}

impl ModelTab {
    /// Returns a number below `count`.
    pub fn choose(&self, count: usize) -> usize {
        self.browser.lock().random.gen_range(0..count)
    }

    pub fn is_closed(&self) -> bool {
        self.browser.lock().tabs[&self.index].is_closed
    }

    fn wait_for_turn<'a>(&self, state: MutexGuard<'a, BrowserState>) -> MutexGuard<'a, BrowserState> {
        self.browser.turn_changed.wait_while(state, |state| state.turn != self.index).unwrap()
    }

    /// Lets other tabs run, and then lets some of their writes arrive.
    fn interrupt(&self) -> MutexGuard<'_, BrowserState> {
        let mut state = self.browser.lock();
        state.pass_turn();
        self.browser.turn_changed.notify_all();
        let mut state = self.wait_for_turn(state);
        if !state.is_late || state.random.gen_ratio(1, 16) {
            let written = state.writes.len();
            let seen = state.tabs[&self.index].seen;
            let seen = if state.is_late { state.random.gen_range(seen..=written) } else { written };
            state.tabs.get_mut(&self.index).unwrap().seen = seen;
        }
        state
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let mut state = self.interrupt();
        if text.is_some() && state.is_nearly_full && state.random.gen_ratio(1, 3) {
            return false;
        }
        let closes = state.closes_tabs && state.random.gen_ratio(1, 40);
        let tab = state.tabs.get_mut(&self.index).unwrap();
        tab.is_closed |= closes;
        if !tab.is_closed {
            let text = text.map(str::to_owned);
            state.writes.push(StorageWrite { tab: Some(self.index), key: key.to_owned(), text });
        }
        true
    }
}

impl TabStorage for ModelTab {
    fn keys(&self, prefix: &str) -> Vec<String> {
        let state = self.interrupt();
        let mut keys = BTreeSet::new();
        for write in state.visible(self.index).filter(|write| write.key.starts_with(prefix)) {
            _ = if write.text.is_some() { keys.insert(&write.key) } else { keys.remove(&write.key) };
        }
        keys.into_iter().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.interrupt().visible(self.index).rfind(|write| write.key == key)?.text.clone()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.write(key, Some(text))
    }

    fn remove(&self, key: &str) {
        self.write(key, None);
    }

    fn now_ms(&self) -> u64 {
        self.browser.lock().writes.len() as u64
    }

    fn random(&self) -> u64 {
        self.browser.lock().random.r#gen()
    }
}
