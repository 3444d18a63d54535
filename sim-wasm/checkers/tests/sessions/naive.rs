//! The same properties from their definitions, by trying every order: slow, plain, and with nothing of the checks in it.

use crate::small::{SmallHistory, SmallOutcome, SmallStep, SmallTransaction};

/// A read from another transaction, or from the state before any write.
#[derive(Debug, Clone, Copy)]
struct ReferenceRead {
    reader: usize,
    key: usize,
    from: Option<usize>,
}

/// A history whose reads all name their writes.
pub struct SessionReference<'a> {
    history: &'a SmallHistory,
    /// What happened.
    committed: Vec<usize>,
    /// In order of their transactions and steps.
    reads: Vec<ReferenceRead>,
}

impl<'a> SessionReference<'a> {
    /// None when a read is wrong on its own.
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

    /// Whether one is before another in the same session.
    fn is_session_ordered(&self, first: usize, second: usize) -> bool {
        first < second && self.history[first].session == self.history[second].session
    }

    /// Whether one read from another.
    fn reads_from(&self, from: usize, reader: usize) -> bool {
        self.reads.iter().any(|read| read.reader == reader && read.from == Some(from))
    }

    /// What happened before what: sessions and reads, step after step.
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

    /// Whether some order of all keeps sessions and reads and has every read of the newest that its reader knows of.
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

    /// Every session's own transactions and all writes, in every order that keeps sessions, played on a store.
    pub fn pram(&self) -> bool {
        (0..8).all(|session| {
            let writers = self.writers();
            let seen = self.committed.iter().copied();
            let seen: Vec<usize> =
                seen.filter(|txn| self.history[*txn].session == session || writers.contains(txn)).collect();
            self.can_replay(&seen, [0; 3], session)
        })
    }

    /// Whether what is left can be played on a store in some order.
    fn can_replay(&self, remaining: &[usize], store: [i64; 3], session: usize) -> bool {
        let is_next = |txn: &&usize| !remaining.iter().any(|other| self.is_session_ordered(*other, **txn));
        remaining.is_empty()
            || remaining.iter().filter(is_next).any(|txn| {
                let rest: Vec<usize> = remaining.iter().copied().filter(|other| other != txn).collect();
                self.apply(*txn, store, session).is_some_and(|store| self.can_replay(&rest, store, session))
            })
    }

    /// The store after a transaction; none when the session reads something else than is there.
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

    /// Whether every session has an order of all writes that keeps `base` and in which each of its reads is of
    /// something at least as new as everything on its list.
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

    /// What a transaction's session had read from by its end, and what these had.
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

/// The transaction that a value is from, `Some(None)` for the state before any write, none when it is from nowhere.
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

/// Whether any order of some things will do.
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
