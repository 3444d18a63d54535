//! Memoizes the configurations of a search: the set of operations taken and the resulting state (Lowe,
//! "Testing for linearizability", 2017).
//!
//! Taking fewer open operations never rules out a continuation. So a configuration is new only if no earlier
//! visit used a subset of its open operations. A key takes a few words, regardless of the history's length.

use indexmap::IndexMap;
use indexmap::map::Entry;
use rustc_hash::FxBuildHasher;

/// The number of words that a key stores without allocating.
const INLINE_WORDS: usize = 3;

#[derive(Default)]
pub(super) struct Memo {
    /// The bit sets of the open operations taken at each visit. They have equal lengths and are concatenated.
    seen: IndexMap<MemoKey, Vec<u64>, FxBuildHasher>,
    visits: usize,
    /// The number of words allocated outside the table.
    heap_words: usize,
}

#[derive(PartialEq, Eq, Hash)]
struct MemoKey {
    state: u32,
    base: u32,
    words: MemoWords,
}

/// Trailing zeros have no meaning, so the inline form needs no length.
#[derive(PartialEq, Eq, Hash)]
enum MemoWords {
    Inline([u64; INLINE_WORDS]),
    Boxed(Box<[u64]>),
}

impl Memo {
    /// Records a configuration and returns whether it is new.
    ///
    /// All successful operations before word `base` are taken, and `words` marks the other taken ones. `open`
    /// marks the taken open operations.
    pub(super) fn insert(&mut self, state: u32, base: u32, words: &[u64], open: &[u64]) -> bool {
        let (words, heap_words) = if words.len() > INLINE_WORDS {
            (MemoWords::Boxed(words.into()), words.len())
        } else {
            let mut inline = [0; INLINE_WORDS];
            inline[..words.len()].copy_from_slice(words);
            (MemoWords::Inline(inline), 0)
        };
        let visits = match self.seen.entry(MemoKey { state, base, words }) {
            Entry::Vacant(vacant) => {
                self.heap_words += heap_words;
                vacant.insert(Vec::new())
            }
            Entry::Occupied(occupied) => {
                let is_subset =
                    |visit: &[u64]| visit.iter().zip(open).all(|(taken, current)| taken & !current == 0);
                let visits = occupied.into_mut();
                if open.is_empty() || visits.chunks(open.len()).any(is_subset) {
                    return false;
                }
                visits
            }
        };
        visits.extend(open);
        self.visits += 1;
        self.heap_words += open.len();
        true
    }

    /// Returns the number of recorded configurations.
    pub(super) fn len(&self) -> usize {
        self.visits
    }

    /// Estimates the memory use in 64-bit words.
    pub(super) fn size_in_words(&self) -> usize {
        self.seen.len() * (INLINE_WORDS + 6) + self.heap_words
    }
}
