//! Checks committed offsets: a listing must neither exceed all commits nor miss an acknowledged one. A later
//! commit of a lower offset may replace a higher one, but doesn't have to.

use super::super::values::response_location;
use super::anomalies::{KafkaAnomalies, KafkaAnomaly};
use super::operations::{ConsumerAction, KafkaOp, KafkaOps, KeyIndex};
use crate::fast_map::FastMap;
use crate::verdict::{Location, WitnessedReason};

/// All commits and listings of one key.
#[derive(Default)]
struct CommitHistory {
    /// The commits that did not fail, in call order. A commit's index here is its rank.
    commits: Vec<OffsetCommit>,
    /// The successful listings: the index of the operation, and the offset that it returned.
    lists: Vec<(usize, Option<i64>)>,
}

#[derive(Debug, Clone, Copy)]
struct OffsetCommit {
    op: usize,
    offset: i64,
    called: Location,
    /// `None` if the outcome is unknown, so the commit may still take effect.
    returned: Option<Location>,
}

pub(super) fn judge(ops: &KafkaOps<'_>, anomalies: &mut KafkaAnomalies) {
    if !ops.history.is_timed {
        return;
    }
    let mut histories: FastMap<KeyIndex, CommitHistory> = FastMap::default();
    for (index, op) in ops.all.iter().enumerate() {
        match &op.action {
            ConsumerAction::Commit(offsets) if !op.operation.is_failed() => {
                let called = op.operation.called;
                let returned = op.operation.returned;
                for &(key, offset) in offsets {
                    histories.entry(key).or_default().commits.push(OffsetCommit {
                        op: index,
                        offset,
                        called,
                        returned,
                    });
                }
            }
            ConsumerAction::List(keys, listed) if op.operation.is_ok() => {
                let listed: FastMap<KeyIndex, i64> = listed.iter().copied().collect();
                for key in keys {
                    histories.entry(*key).or_default().lists.push((index, listed.get(key).copied()));
                }
            }
            _ => {}
        }
    }
    for (key, history) in &histories {
        history.judge(ops, *key, anomalies);
    }
}

struct AcknowledgedCommit {
    rank: usize,
    returned: Location,
}

impl CommitHistory {
    fn judge(&self, ops: &KafkaOps<'_>, key: KeyIndex, anomalies: &mut KafkaAnomalies) {
        let highest = self.prefix_maxima();
        let last_returns = LastReturns::new(&self.commits);
        let mut acknowledged = self.acknowledgements().into_iter().peekable();
        let mut maxima = SuffixMaxima::new(self.commits.len());
        for &(index, listed) in &self.lists {
            let list = &ops.all[index];
            let called = list.operation.called;
            let returned = response_location(list.operation);
            while let Some(AcknowledgedCommit { rank, .. }) =
                acknowledged.next_if(|commit| commit.returned < called)
            {
                maxima.insert(rank, self.commits[rank].offset);
            }
            // Only commits that were called after all commits of the listed offset had returned can be lost.
            let newer = match listed {
                None => Some(0),
                Some(offset) => self.first_newer_commit(&last_returns, offset, returned),
            };
            let lost =
                newer.and_then(|from| maxima.max_from(from)).filter(|highest| listed < Some(highest.offset));
            if let Some(RankedOffset { offset, rank }) = lost {
                let commit = &ops.all[self.commits[rank].op];
                let subject = ops.broken_promise(key, None, commit, list);
                anomalies.record(KafkaAnomaly::CommittedOffsetLost, subject, || {
                    ops.describe_lost_commit(key, list, listed, commit, offset)
                });
            }
            let called_count = self.commits.partition_point(|commit| commit.called < returned);
            let max_offset = called_count.checked_sub(1).map_or(0, |last| highest[last].max(0));
            if let Some(listed) = listed.filter(|listed| *listed > max_offset) {
                let max_offset = called_count.checked_sub(1).map(|last| highest[last]);
                let subject = ops.subject(key, list);
                anomalies.record(KafkaAnomaly::CommittedOffsetAhead, subject, || {
                    ops.describe_offset_ahead(key, list, listed, max_offset)
                });
            }
        }
    }

    /// Returns, for each commit, the highest offset among it and the commits called before it.
    fn prefix_maxima(&self) -> Vec<i64> {
        let offsets = self.commits.iter().map(|commit| commit.offset);
        offsets
            .scan(i64::MIN, |highest, offset| {
                *highest = offset.max(*highest);
                Some(*highest)
            })
            .collect()
    }

    /// Returns the rank and the response of each acknowledged commit, in the order of the responses.
    fn acknowledgements(&self) -> Vec<AcknowledgedCommit> {
        let mut acknowledged: Vec<_> = self
            .commits
            .iter()
            .enumerate()
            .filter_map(|(rank, commit)| Some(AcknowledgedCommit { rank, returned: commit.returned? }))
            .collect();
        acknowledged.sort_by_key(|commit| commit.returned);
        acknowledged
    }

    /// Considers the commits of `offset` that were called before `end`, and returns the first commit called
    /// after they all returned. Returns `None` if one of them may still take effect.
    fn first_newer_commit(&self, last_returns: &LastReturns, offset: i64, end: Location) -> Option<usize> {
        match last_returns.before(offset, end) {
            LastReturn::None => Some(0),
            LastReturn::Pending => None,
            LastReturn::At(returned) => Some(self.commits.partition_point(|commit| commit.called < returned)),
        }
    }
}

/// The latest return among a set of commits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LastReturn {
    /// The set is empty.
    None,
    At(Location),
    /// At least one commit never returned.
    Pending,
}

/// The commits of each offset in call order, each with its call and the latest return up to that commit.
struct LastReturns(FastMap<i64, Vec<(Location, LastReturn)>>);

impl LastReturns {
    fn new(commits: &[OffsetCommit]) -> Self {
        let mut by_offset: FastMap<i64, Vec<(Location, LastReturn)>> = FastMap::default();
        for commit in commits {
            let returns = by_offset.entry(commit.offset).or_default();
            let own = commit.returned.map_or(LastReturn::Pending, LastReturn::At);
            let last = returns.last().map_or(own, |(_, before)| own.max(*before));
            returns.push((commit.called, last));
        }
        Self(by_offset)
    }

    fn before(&self, offset: i64, end: Location) -> LastReturn {
        let Some(returns) = self.0.get(&offset) else { return LastReturn::None };
        let count = returns.partition_point(|(called, _)| *called < end);
        count.checked_sub(1).map_or(LastReturn::None, |last| returns[last].1)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct RankedOffset {
    offset: i64,
    rank: usize,
}

/// A Fenwick tree over reversed ranks. It finds the highest acknowledged offset among the commits from a
/// given rank on.
struct SuffixMaxima(Vec<Option<RankedOffset>>);

impl SuffixMaxima {
    fn new(ranks: usize) -> Self {
        Self(vec![None; ranks + 1])
    }

    fn insert(&mut self, rank: usize, offset: i64) {
        let mut index = self.0.len() - 1 - rank;
        while index < self.0.len() {
            self.0[index] = self.0[index].max(Some(RankedOffset { offset, rank }));
            index += index & index.wrapping_neg();
        }
    }

    fn max_from(&self, rank: usize) -> Option<RankedOffset> {
        let mut index = (self.0.len() - 1).saturating_sub(rank);
        let mut highest = None;
        while index > 0 {
            highest = highest.max(self.0[index]);
            index -= index & index.wrapping_neg();
        }
        highest
    }
}

impl KafkaOps<'_> {
    fn describe_lost_commit(
        &self,
        key: KeyIndex,
        list: &KafkaOp<'_>,
        listed: Option<i64>,
        commit: &KafkaOp<'_>,
        offset: i64,
    ) -> WitnessedReason {
        let response = listed.map_or_else(|| "no offset".to_owned(), |listed| format!("offset {listed}"));
        let reason = format!(
            "{} contains {response} for key {}, but {} had already committed offset {offset}. The commit is lost, or \
             the response is stale. So clients will process the same messages again.",
            self.describe(list),
            self.quoted_key(key),
            self.describe(commit)
        );
        WitnessedReason {
            reason,
            witness: commit.operation.locations().chain(list.operation.locations()).collect(),
        }
    }

    fn describe_offset_ahead(
        &self,
        key: KeyIndex,
        list: &KafkaOp<'_>,
        listed: i64,
        max_offset: Option<i64>,
    ) -> WitnessedReason {
        let explanation = max_offset.map_or_else(
            || "no client had committed any offset".to_owned(),
            |max_offset| format!("clients had only committed up to offset {max_offset}"),
        );
        let reason = format!(
            "{} contains offset {listed} for key {}, but {explanation} by then. A client that continues from there skips \
             messages that nobody has processed.",
            self.describe(list),
            self.quoted_key(key)
        );
        WitnessedReason { reason, witness: list.operation.locations().collect() }
    }
}
