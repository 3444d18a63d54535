//! Reference models of the session checks that try every order. They are slow, and share no code with the
//! checks.

use crate::sessions::generator::{SmallHistory, SmallOutcome, SmallStep, SmallTransaction};

/// A read from another transaction. `from` is `None` for the initial value.
#[derive(Debug, Clone, Copy)]
struct ReferenceRead {
    reader: usize,
    key: usize,
    from: Option<usize>,
}

/// A history in which every read has a unique writer.
pub struct SessionReference<'a> {
    history: &'a SmallHistory,
    /// The transactions that took effect.
    committed: Vec<usize>,
    /// The reads, ordered by transaction and step.
    reads: Vec<ReferenceRead>,
}

impl<'a> SessionReference<'a> {
    /// Returns `None` if a read is invalid in every order.
    pub fn new(history: &'a SmallHistory) -> Option<Self> {
        let mut reads = Vec::new();
        for (reader, transaction) in
            history.iter().enumerate().filter(|(_, txn)| txn.outcome == SmallOutcome::Ok)
        {
            for (index, step) in transaction.steps.iter().enumerate().filter(|(_, step)| !step.is_write) {
                let own = last_write(&transaction.steps[..index], step.key);
                if let Some(own) = own {
                    if own != step.value {
                        return None;
                    }
                    continue;
                }
                reads.push(ReferenceRead { reader, key: step.key, from: source(history, reader, *step)? });
            }
        }
        let was_read = |index: usize| reads.iter().any(|read| read.from == Some(index));
        let committed = (0..history.len()).filter(|index| match history[*index].outcome {
            SmallOutcome::Ok => true,
            SmallOutcome::Failed => false,
            SmallOutcome::Unknown => was_read(*index),
        });
        Some(Self { history, committed: committed.collect(), reads })
    }

    fn writes(&self, txn: usize, key: usize) -> bool {
        last_write(&self.history[txn].steps, key).is_some()
    }

    fn writers(&self) -> Vec<usize> {
        let is_writer = |txn: &usize| self.history[*txn].steps.iter().any(|step| step.is_write);
        self.committed.iter().copied().filter(is_writer).collect()
    }

    /// Returns whether `first` precedes `second` in the same session.
    fn is_session_ordered(&self, first: usize, second: usize) -> bool {
        first < second && self.history[first].session == self.history[second].session
    }

    fn reads_from(&self, from: usize, reader: usize) -> bool {
        self.reads.iter().any(|read| read.reader == reader && read.from == Some(from))
    }

    /// Returns the transitive closure of session order and reads.
    fn happened_before(&self) -> Vec<Vec<bool>> {
        let count = self.history.len();
        let mut before = vec![vec![false; count]; count];
        for first in &self.committed {
            for second in &self.committed {
                before[*first][*second] =
                    self.is_session_ordered(*first, *second) || self.reads_from(*first, *second);
            }
        }
        for middle in 0..count {
            for first in 0..count {
                for second in 0..count {
                    before[first][second] |= before[first][middle] && before[middle][second];
                }
            }
        }
        before
    }

    /// Returns whether some order respects sessions and reads, and lets every read return the newest visible
    /// write.
    fn has_valid_order(&self, is_visible: impl Fn(usize, &ReferenceRead) -> bool) -> bool {
        any_permutation(&self.committed, |order| {
            let position = |txn: usize| order.iter().position(|other| *other == txn).unwrap();
            let respects_order = self.committed.iter().all(|first| {
                self.committed.iter().all(|second| {
                    !(self.is_session_ordered(*first, *second) || self.reads_from(*first, *second))
                        || position(*first) < position(*second)
                })
            });
            respects_order
                && self.reads.iter().all(|read| {
                    self.committed.iter().all(|other| {
                        !self.writes(*other, read.key)
                            || Some(*other) == read.from
                            || !is_visible(*other, read)
                            || read.from.is_some_and(|from| position(*other) < position(from))
                    })
                })
        })
    }

    pub fn read_committed(&self) -> bool {
        let is_before = |first: &ReferenceRead, second: &ReferenceRead| {
            std::ptr::from_ref(first) < std::ptr::from_ref(second)
        };
        self.has_valid_order(|other, read| {
            self.reads.iter().any(|before| {
                before.reader == read.reader && is_before(before, read) && before.from == Some(other)
            })
        })
    }

    pub fn read_atomic(&self) -> bool {
        self.has_valid_order(|other, read| {
            other != read.reader
                && (self.is_session_ordered(other, read.reader) || self.reads_from(other, read.reader))
        })
    }

    pub fn causal(&self) -> bool {
        let before = self.happened_before();
        self.has_valid_order(|other, read| before[other][read.reader])
    }

    /// Replays each session's transactions and all writes on a store, in every order that respects sessions.
    pub fn pram(&self) -> bool {
        (0..8).all(|session| {
            let writers = self.writers();
            let seen = self.committed.iter().copied();
            let seen: Vec<usize> =
                seen.filter(|txn| self.history[*txn].session == session || writers.contains(txn)).collect();
            self.can_replay(&seen, [0; 3], session)
        })
    }

    /// Returns whether the remaining transactions can be replayed in some order.
    fn can_replay(&self, remaining: &[usize], store: [i64; 3], session: usize) -> bool {
        let is_next = |txn: &&usize| !remaining.iter().any(|other| self.is_session_ordered(*other, **txn));
        remaining.is_empty()
            || remaining.iter().filter(is_next).any(|txn| {
                let rest: Vec<usize> = remaining.iter().copied().filter(|other| other != txn).collect();
                self.apply(*txn, store, session).is_some_and(|store| self.can_replay(&rest, store, session))
            })
    }

    /// Returns the store after a transaction, or `None` if a read of `session` doesn't match the store.
    fn apply(&self, txn: usize, mut store: [i64; 3], session: usize) -> Option<[i64; 3]> {
        let is_own = self.history[txn].session == session && self.history[txn].outcome == SmallOutcome::Ok;
        for step in &self.history[txn].steps {
            if step.is_write {
                store[step.key] = step.value;
            } else if is_own && store[step.key] != step.value {
                return None;
            }
        }
        Some(store)
    }

    /// Returns whether every session has a valid order of all writes that respects `base`. In that order,
    /// each read must be at least as new as its visible writes.
    fn has_order_per_session(
        &self,
        base: impl Fn(usize, usize, usize) -> bool,
        visible_writes: impl Fn(usize, usize) -> Vec<usize>,
        forbids: impl Fn(usize, usize) -> bool,
    ) -> bool {
        let writers = self.writers();
        (0..8).all(|session| {
            let is_own = |read: &&usize| self.history[self.reads[**read].reader].session == session;
            let indexes: Vec<usize> = (0..self.reads.len()).collect();
            let own_reads: Vec<usize> = indexes.iter().filter(is_own).copied().collect();
            let goes_back = own_reads.iter().any(|read| {
                own_reads.iter().filter(|before| *before < read).any(|before| forbids(*before, *read))
            });
            !goes_back
                && any_permutation(&writers, |order| {
                    let position = |txn: usize| order.iter().position(|other| *other == txn).unwrap();
                    let respects_order = writers.iter().all(|first| {
                        writers.iter().all(|second| {
                            !base(session, *first, *second) || position(*first) < position(*second)
                        })
                    });
                    respects_order
                        && own_reads.iter().all(|index| {
                            let read = self.reads[*index];
                            let visible = own_reads.iter().filter(|before| *before < index);
                            let visible = visible.flat_map(|before| visible_writes(*before, *index));
                            visible
                                .filter(|txn| self.writes(*txn, read.key))
                                .all(|txn| read.from.is_some_and(|from| position(txn) <= position(from)))
                        })
                })
        })
    }

    pub fn read_your_writes(&self) -> bool {
        let writers = self.writers();
        (0..8).all(|session| {
            let own = |txn: usize| self.history[txn].session == session;
            any_permutation(&writers, |order| {
                let position = |txn: usize| order.iter().position(|other| *other == txn).unwrap();
                let respects_order = writers.iter().filter(|second| own(**second)).all(|second| {
                    let was_visible = |first: usize| {
                        self.is_session_ordered(first, *second)
                            || self.reads.iter().any(|read| {
                                own(read.reader) && read.reader <= *second && read.from == Some(first)
                            })
                    };
                    writers.iter().all(|first| !was_visible(*first) || position(*first) < position(*second))
                });
                respects_order
                    && self.reads.iter().filter(|read| own(read.reader)).all(|read| {
                        let mut wrote = writers.iter().filter(|txn| {
                            self.is_session_ordered(**txn, read.reader) && self.writes(**txn, read.key)
                        });
                        wrote.all(|txn| read.from.is_some_and(|from| position(*txn) <= position(from)))
                    })
            })
        })
    }

    pub fn monotonic_reads(&self) -> bool {
        self.has_order_per_session(
            |_, first, second| self.is_session_ordered(first, second),
            |before, _| self.reads[before].from.into_iter().collect(),
            |_, _| false,
        )
    }

    pub fn monotonic_writes(&self) -> bool {
        self.has_order_per_session(
            |_, first, second| self.is_session_ordered(first, second),
            |before, _| {
                let seen = self.reads[before].from;
                self.writers()
                    .into_iter()
                    .filter(|txn| seen.is_some_and(|seen| self.is_session_ordered(*txn, seen)))
                    .collect()
            },
            |before, second| match (self.reads[before].from, self.reads[second].from) {
                (Some(seen), Some(from)) => {
                    self.writes(seen, self.reads[second].key) && self.is_session_ordered(from, seen)
                }
                _ => false,
            },
        )
    }

    pub fn writes_follow_reads(&self) -> bool {
        let precedes = self.happened_before();
        if (0..self.history.len()).any(|txn| precedes[txn][txn]) {
            return false;
        }
        self.has_order_per_session(
            |_, first, second| precedes[first][second],
            |before, _| self.reads[before].from.map(|seen| self.read_dependencies(seen)).unwrap_or_default(),
            |before, second| match (self.reads[before].from, self.reads[second].from) {
                (Some(seen), Some(from)) => {
                    self.writes(seen, self.reads[second].key)
                        && precedes[from][seen]
                        && self.history[from].session != self.history[seen].session
                }
                _ => false,
            },
        )
    }

    /// Returns, transitively, the writes that the session of `txn` had read by the end of `txn`.
    fn read_dependencies(&self, txn: usize) -> Vec<usize> {
        let mut visible: Vec<usize> = vec![txn];
        loop {
            let more = self.reads.iter().filter_map(|read| {
                let follows = visible
                    .iter()
                    .any(|txn| read.reader == *txn || self.is_session_ordered(read.reader, *txn));
                read.from.filter(|from| follows && !visible[1..].contains(from))
            });
            match more.collect::<Vec<_>>().first() {
                Some(from) => visible.push(*from),
                None => return visible.split_off(1),
            }
        }
    }
}

fn last_write(steps: &[SmallStep], key: usize) -> Option<i64> {
    steps.iter().rev().find(|step| step.is_write && step.key == key).map(|step| step.value)
}

/// Returns the writer of a value, `Some(None)` for the initial value, or `None` if there is no valid writer.
fn source(history: &SmallHistory, reader: usize, step: SmallStep) -> Option<Option<usize>> {
    if step.value == 0 {
        return Some(None);
    }
    let writes = |txn: &SmallTransaction| {
        txn.outcome != SmallOutcome::Failed && last_write(&txn.steps, step.key) == Some(step.value)
    };
    let found = history.iter().position(writes)?;
    let is_later = history[found].session == history[reader].session && found >= reader;
    (!is_later).then_some(Some(found))
}

fn any_permutation(items: &[usize], mut is_valid: impl FnMut(&[usize]) -> bool) -> bool {
    let mut order = items.to_vec();
    order.sort_unstable();
    loop {
        if is_valid(&order) {
            return true;
        }
        let Some(pivot) = order.windows(2).rposition(|pair| pair[0] < pair[1]) else { return false };
        let next = order.iter().rposition(|txn| *txn > order[pivot]).unwrap();
        order.swap(pivot, next);
        order[pivot + 1..].reverse();
    }
}
