//! What a search has seen: which operations were taken, and the state they led to (Lowe, "Testing for
//! linearizability", 2017). What leads on from there is never less with fewer unanswered operations taken, so that a
//! state is only new when no visit before did with a part of them. A key is a few words, however long the history is.

use indexmap::IndexMap;
use indexmap::map::Entry;
use rustc_hash::FxBuildHasher;

/// Words that a key holds in place.
const INLINE_WORDS: usize = 3;

/// States that were seen.
#[derive(Default)]
pub(super) struct Memo {
    /// Of each, the unanswered operations that were taken: of each visit as many words.
    seen: IndexMap<MemoKey, Vec<u64>, FxBuildHasher>,
    visits: usize,
    /// Words outside of the table.
    heap_words: usize,
}

#[derive(PartialEq, Eq, Hash)]
struct MemoKey {
    state: u32,
    base: u32,
    words: MemoWords,
}

/// Trailing zeros say nothing, so few words need no length.
#[derive(PartialEq, Eq, Hash)]
enum MemoWords {
    Inline([u64; INLINE_WORDS]),
    Boxed(Box<[u64]>),
}

impl Memo {
    /// Takes in what was reached: whether it is new. Of the operations that happened all before `base` was taken, and
    /// `words` says which else; `open` says which of those that nobody knows of were.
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

    /// How many were new.
    pub(super) fn len(&self) -> usize {
        self.visits
    }

    /// Its size in words of 64 bits.
    pub(super) fn size_in_words(&self) -> usize {
        self.seen.len() * (INLINE_WORDS + 6) + self.heap_words
    }
}
