//! Enumerates the allowed contents of a torn file: every possible tail, with every version of each sector
//! before it.

use std::collections::BTreeSet;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TearOutcome {
    SectorOld,
    SectorNew,
    Truncated,
    TruncationUndone,
    NothingPersisted,
    PrefixPersisted,
    AllPersisted,
    Zeros,
    Noise,
}

pub const TEAR_OUTCOMES: [TearOutcome; 9] = [
    TearOutcome::SectorOld,
    TearOutcome::SectorNew,
    TearOutcome::Truncated,
    TearOutcome::TruncationUndone,
    TearOutcome::NothingPersisted,
    TearOutcome::PrefixPersisted,
    TearOutcome::AllPersisted,
    TearOutcome::Zeros,
    TearOutcome::Noise,
];

/// The bytes past the length that both versions share. `None` is noise and matches any byte.
struct TailPattern {
    bytes: Vec<Option<u8>>,
    /// The allowed versions of the sector in which the tail starts.
    boundary: &'static [TearOutcome],
    outcome: Option<TearOutcome>,
}

const EITHER: &[TearOutcome] = &[TearOutcome::SectorOld, TearOutcome::SectorNew];
const OLD: &[TearOutcome] = &[TearOutcome::SectorOld];
const NEW: &[TearOutcome] = &[TearOutcome::SectorNew];

fn exact_pattern(bytes: &[u8]) -> Vec<Option<u8>> {
    bytes.iter().copied().map(Some).collect()
}

/// The simplest tails come first.
fn possible_tails(old: &[u8], new: &[u8], sector: usize) -> Vec<TailPattern> {
    if new.len() == old.len() {
        return vec![TailPattern { bytes: Vec::new(), boundary: EITHER, outcome: None }];
    }
    if new.len() < old.len() {
        let undone = exact_pattern(&old[new.len()..]);
        return vec![
            TailPattern { bytes: undone, boundary: OLD, outcome: Some(TearOutcome::TruncationUndone) },
            TailPattern { bytes: Vec::new(), boundary: EITHER, outcome: Some(TearOutcome::Truncated) },
        ];
    }
    let is_boundary = |offset: &usize| *offset == new.len() || offset.is_multiple_of(sector);
    let mut tails: Vec<TailPattern> = Vec::new();
    for cut in (old.len()..=new.len()).filter(|cut| *cut == old.len() || is_boundary(cut)) {
        let persisted = exact_pattern(&new[old.len()..cut]);
        let (outcome, boundary) = match cut {
            _ if cut == new.len() => (TearOutcome::AllPersisted, NEW),
            _ if cut == old.len() => (TearOutcome::NothingPersisted, EITHER),
            _ => (TearOutcome::PrefixPersisted, NEW),
        };
        tails.push(TailPattern { bytes: persisted.clone(), boundary, outcome: Some(outcome) });
        let boundary = if cut == old.len() { OLD } else { NEW };
        for end in (cut + 1..=new.len()).filter(is_boundary) {
            for (filler, outcome) in [(Some(0), TearOutcome::Zeros), (None, TearOutcome::Noise)] {
                let filled = std::iter::repeat_n(filler, end - cut);
                tails.push(TailPattern {
                    bytes: persisted.iter().copied().chain(filled).collect(),
                    boundary,
                    outcome: Some(outcome),
                });
            }
        }
    }
    tails.sort_by_key(|tail| tail.outcome);
    tails
}

/// Returns the start, end and allowed versions of each sector that both versions share.
fn sectors(
    common_len: usize,
    sector: usize,
    boundary: &'static [TearOutcome],
) -> Vec<(usize, usize, &'static [TearOutcome])> {
    let sectors = (0..common_len).filter(|offset| offset.is_multiple_of(sector));
    let allowed = |offset: usize| if offset + sector > common_len { boundary } else { EITHER };
    sectors.map(|offset| (offset, common_len.min(offset + sector), allowed(offset))).collect()
}

fn version<'a>(outcome: TearOutcome, old: &'a [u8], new: &'a [u8]) -> &'a [u8] {
    if outcome == TearOutcome::SectorOld { old } else { new }
}

fn matches_pattern(pattern: &[Option<u8>], bytes: &[u8]) -> bool {
    pattern.len() == bytes.len()
        && pattern.iter().zip(bytes).all(|(expected, byte)| expected.is_none_or(|expected| expected == *byte))
}

/// Returns the simplest outcomes that explain `actual`, or `None` if no crash can produce it.
pub fn explain(old: &[u8], new: &[u8], sector: usize, actual: &[u8]) -> Option<BTreeSet<TearOutcome>> {
    let common_len = old.len().min(new.len());
    if actual.len() < common_len {
        return None;
    }
    let explained_by = |tail: TailPattern| {
        let mut outcomes: BTreeSet<TearOutcome> = tail.outcome.into_iter().collect();
        for (from, to, allowed) in sectors(common_len, sector, tail.boundary) {
            if old[from..to] == new[from..to] && actual[from..to] == old[from..to] {
                continue;
            }
            let matches = |outcome: &&TearOutcome| version(**outcome, old, new)[from..to] == actual[from..to];
            outcomes.insert(*allowed.iter().find(matches)?);
        }
        matches_pattern(&tail.bytes, &actual[common_len..]).then_some(outcomes)
    };
    possible_tails(old, new, sector).into_iter().find_map(explained_by)
}

pub fn matching_patterns<'a>(
    patterns: &'a BTreeSet<Vec<Option<u8>>>,
    actual: &'a [u8],
) -> impl Iterator<Item = &'a Vec<Option<u8>>> {
    patterns.iter().filter(move |pattern| matches_pattern(pattern, actual))
}

pub fn allowed_patterns(old: &[u8], new: &[u8], sector: usize) -> BTreeSet<Vec<Option<u8>>> {
    let common_len = old.len().min(new.len());
    let mut all = BTreeSet::new();
    for tail in possible_tails(old, new, sector) {
        let mut prefixes: Vec<Vec<Option<u8>>> = vec![Vec::new()];
        for (from, to, allowed) in sectors(common_len, sector, tail.boundary) {
            let extend = |prefix: &Vec<Option<u8>>| {
                let prefix = prefix.clone();
                allowed.iter().map(move |outcome| {
                    [prefix.clone(), exact_pattern(&version(*outcome, old, new)[from..to])].concat()
                })
            };
            prefixes = prefixes.iter().flat_map(extend).collect();
        }
        all.extend(prefixes.into_iter().map(|prefix| [prefix, tail.bytes.clone()].concat()));
    }
    all
}
