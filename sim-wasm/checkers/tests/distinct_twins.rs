//! Compares the fast path for containers with distinct values against a brute-force reference model. Also
//! tests it on long histories whose verdict is known by construction.

use checkers::linear::distinct::{
    ContainerAction, ContainerOperation, ContainerVerdict, Contradiction, NotCovered, OPEN, priority_queue,
    queue, set, stack,
};
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use std::collections::BTreeMap;

const HISTORIES: usize = 30_000;
const MUTATIONS_MAX: u64 = 10;

/// The reference model represents each container as a list in insertion order.
#[derive(Debug, Clone, Copy, PartialEq)]
enum ContainerKind {
    Queue,
    Stack,
    PriorityQueue,
    Set,
}

const KINDS: [ContainerKind; 4] =
    [ContainerKind::Queue, ContainerKind::Stack, ContainerKind::PriorityQueue, ContainerKind::Set];

impl ContainerKind {
    fn decide(self, history: &[ContainerOperation]) -> ContainerVerdict {
        match self {
            Self::Queue => queue(history),
            Self::Stack => stack(history),
            Self::PriorityQueue => priority_queue(history),
            Self::Set => set(history),
        }
    }

    /// Returns the index of the value that a removal would take.
    fn next_removal(self, contents: &[u32]) -> Option<usize> {
        match self {
            Self::Queue | Self::Set => (!contents.is_empty()).then_some(0),
            Self::Stack => contents.len().checked_sub(1),
            Self::PriorityQueue => (0..contents.len()).min_by_key(|position| contents[*position]),
        }
    }

    /// Returns all possible contents after the action, and none if the action is invalid.
    fn successors(self, action: ContainerAction, contents: &[u32]) -> Vec<Vec<u32>> {
        let without = |position: usize| {
            let mut rest = contents.to_vec();
            rest.remove(position);
            rest
        };
        let position_of = |value: u32| contents.iter().position(|other| *other == value);
        match action {
            ContainerAction::Insert(value) => vec![contents.iter().copied().chain([value]).collect()],
            ContainerAction::Remove(value) => {
                let position =
                    if self == Self::Set { position_of(value) } else { self.next_removal(contents) };
                position.filter(|position| contents[*position] == value).map(without).into_iter().collect()
            }
            ContainerAction::RemoveEmpty => {
                if contents.is_empty() {
                    vec![Vec::new()]
                } else {
                    Vec::new()
                }
            }
            ContainerAction::RemoveUnknown if self == Self::Set => (0..contents.len()).map(without).collect(),
            ContainerAction::RemoveUnknown => self.next_removal(contents).map(without).into_iter().collect(),
            ContainerAction::Contains(value, is_found) => {
                if position_of(value).is_some() == is_found {
                    vec![contents.to_vec()]
                } else {
                    Vec::new()
                }
            }
        }
    }

    /// Tries all orders of the remaining operations that respect real time, and returns whether one is valid.
    fn has_order(self, remaining: &[ContainerOperation], contents: &[u32]) -> bool {
        if remaining.iter().all(|operation| operation.returned == OPEN) {
            return true;
        }
        (0..remaining.len()).any(|next| {
            let is_late = remaining.iter().any(|other| other.returned < remaining[next].called);
            let mut rest = remaining.to_vec();
            let operation = rest.remove(next);
            !is_late
                && self
                    .successors(operation.action, contents)
                    .iter()
                    .any(|contents| self.has_order(&rest, contents))
        })
    }
}

struct ContainerWorkload {
    kind: ContainerKind,
    operations: usize,
    /// The maximum number of pending operations.
    concurrency: usize,
    /// The percentage of operations that stay open.
    open_percent: u32,
    /// The percentage of open removals whose value is unknown.
    unknown_percent: u32,
}

/// Generates the history of a correct container. Operations start, take effect and return at random times.
/// Each value is inserted once.
fn simulate(workload: &ContainerWorkload, rng: &mut SmallRng) -> Vec<ContainerOperation> {
    let mut history: Vec<ContainerOperation> = Vec::new();
    let mut pending: Vec<(usize, bool)> = Vec::new();
    let (mut contents, mut values, mut position) =
        (Vec::<u32>::new(), fresh_values(workload.operations, rng), 0);
    while history.len() < workload.operations || !pending.is_empty() {
        position += 1;
        let can_begin = history.len() < workload.operations && pending.len() < workload.concurrency;
        if pending.is_empty() || (can_begin && rng.gen_ratio(1, 2)) {
            let action = random_request(workload, &mut values, rng);
            pending.push((history.len(), false));
            history.push(ContainerOperation { action, called: position, returned: OPEN });
            continue;
        }
        let index = rng.gen_range(0..pending.len());
        let (operation, is_applied) = pending[index];
        if !is_applied {
            let action = &mut history[operation].action;
            *action = apply(workload.kind, *action, &mut contents, rng);
            pending[index].1 = true;
            if rng.gen_ratio(1, 2) {
                continue;
            }
        }
        pending.remove(index);
        if rng.gen_ratio(workload.open_percent, 100) {
            let action = &mut history[operation].action;
            if matches!(action, ContainerAction::Remove(_)) && rng.gen_ratio(workload.unknown_percent, 100) {
                *action = ContainerAction::RemoveUnknown;
            }
        } else {
            history[operation].returned = position;
        }
    }
    history.retain(|operation| {
        !(operation.action == ContainerAction::RemoveEmpty && operation.returned == OPEN)
    });
    history
}

fn fresh_values(count: usize, rng: &mut SmallRng) -> Vec<u32> {
    let mut values: Vec<u32> = (0..count as u32).collect();
    values.shuffle(rng);
    values
}

/// Returns an action with a placeholder result, which [`apply`] replaces.
fn random_request(
    workload: &ContainerWorkload,
    values: &mut Vec<u32>,
    rng: &mut SmallRng,
) -> ContainerAction {
    match (workload.kind, rng.gen_range(0..10)) {
        (_, 0..=4) => ContainerAction::Insert(values.pop().expect("there is one value per operation")),
        (ContainerKind::Set, 5..=7) => {
            ContainerAction::Contains(rng.gen_range(0..workload.operations as u32), false)
        }
        _ => ContainerAction::RemoveEmpty,
    }
}

fn apply(
    kind: ContainerKind,
    action: ContainerAction,
    contents: &mut Vec<u32>,
    rng: &mut SmallRng,
) -> ContainerAction {
    match action {
        ContainerAction::Insert(value) => contents.push(value),
        ContainerAction::Contains(value, _) => {
            return ContainerAction::Contains(value, contents.contains(&value));
        }
        _ => {
            let position = match kind {
                ContainerKind::Set if !contents.is_empty() => Some(rng.gen_range(0..contents.len())),
                _ => kind.next_removal(contents),
            };
            return position.map_or(ContainerAction::RemoveEmpty, |position| {
                ContainerAction::Remove(contents.remove(position))
            });
        }
    }
    action
}

/// Makes a random change that may invalidate the history, such as swapping two results or two returns.
fn mutate(mut history: Vec<ContainerOperation>, rng: &mut SmallRng) -> Vec<ContainerOperation> {
    let pick = |rng: &mut SmallRng| rng.gen_range(0..history.len());
    let (one, other) = (pick(rng), pick(rng));
    match rng.gen_range(0..8) {
        0..=2 => {
            let has_result = |operation: &ContainerOperation| {
                !matches!(operation.action, ContainerAction::Insert(_) | ContainerAction::RemoveUnknown)
            };
            if has_result(&history[one]) && has_result(&history[other]) {
                (history[one].action, history[other].action) = (history[other].action, history[one].action);
            }
        }
        3 | 4 => {
            let (early, late) = (history[one], history[other]);
            if early.returned < late.returned && late.returned != OPEN && late.called < early.returned {
                (history[one].returned, history[other].returned) = (late.returned, early.returned);
            }
        }
        5 => {
            let (a, b) = (history[one].action, history[other].action);
            if let (ContainerAction::Insert(_), ContainerAction::Insert(_)) = (a, b) {
                (history[one].action, history[other].action) = (b, a);
            }
        }
        6 => {
            if let (OPEN, ContainerAction::Insert(value)) = (history[one].returned, history[other].action) {
                history[one].action = ContainerAction::Remove(value);
            } else if matches!(
                history[one].action,
                ContainerAction::Remove(_) | ContainerAction::Contains(..)
            ) && rng.gen_ratio(1, 2)
            {
                history[one].action = ContainerAction::RemoveEmpty;
            }
        }
        _ => {
            if let ContainerAction::Contains(value, is_found) = history[one].action {
                history[one].action = ContainerAction::Contains(value, !is_found);
            }
        }
    }
    history.retain(|operation| {
        !(operation.action == ContainerAction::RemoveEmpty && operation.returned == OPEN)
    });
    history
}

fn small_history(kind: ContainerKind, unknown_percent: u32, rng: &mut SmallRng) -> Vec<ContainerOperation> {
    let operations = rng.gen_range(4..=7);
    let concurrency = rng.gen_range(1..=4);
    let workload = ContainerWorkload { kind, operations, concurrency, open_percent: 12, unknown_percent };
    let mut history = simulate(&workload, rng);
    for _ in 0..rng.gen_range(0..MUTATIONS_MAX) {
        if !history.is_empty() {
            history = mutate(history, rng);
        }
    }
    history
}

/// Asserts that the reported operations have no valid order even without the rest of the history.
fn assert_is_counterexample(
    kind: ContainerKind,
    history: &[ContainerOperation],
    contradiction: &Contradiction,
) {
    let subset: Vec<ContainerOperation> =
        contradiction.operations.iter().map(|operation| history[*operation]).collect();
    assert!(
        !kind.has_order(&subset, &[]),
        "{kind:?} {history:#?}\n{contradiction:?} is not a counterexample"
    );
}

#[derive(Debug, Default)]
struct ComparisonStats {
    pass: usize,
    fail: usize,
    not_covered: usize,
    /// The number of failures per reason.
    reasons: BTreeMap<String, usize>,
}

fn compare(kind: ContainerKind, unknown_percent: u32, seed: u64) -> ComparisonStats {
    let mut rng = SmallRng::seed_from_u64(seed);
    let mut stats = ComparisonStats::default();
    for _ in 0..HISTORIES {
        let history = small_history(kind, unknown_percent, &mut rng);
        let has_order = kind.has_order(&history, &[]);
        match kind.decide(&history) {
            Ok(None) => {
                assert!(has_order, "{kind:?}: no order explains {history:#?}");
                stats.pass += 1;
            }
            Ok(Some(contradiction)) => {
                assert!(!has_order, "{kind:?}: {contradiction:?}, but a valid order exists for {history:#?}");
                assert_is_counterexample(kind, &history, &contradiction);
                stats.fail += 1;
                let reason = format!("{:?}", contradiction.reason);
                let name = reason.split_whitespace().next().unwrap_or_default();
                *stats.reasons.entry(name.to_owned()).or_default() += 1;
            }
            Err(NotCovered::UnknownRemovals { .. }) => {
                let is_found_empty =
                    history.iter().any(|operation| operation.action == ContainerAction::RemoveEmpty);
                assert!(
                    kind != ContainerKind::Queue || is_found_empty,
                    "such queues are always decided: {history:#?}"
                );
                stats.not_covered += 1;
            }
            Err(error) => panic!("{error:?}: {history:#?}"),
        }
    }
    stats
}

fn assert_both_verdicts_are_common(kind: ContainerKind, stats: &ComparisonStats) {
    assert!(stats.pass * 10 > HISTORIES && stats.fail * 10 > HISTORIES, "{kind:?}: {stats:?}");
}

#[test]
fn fast_path_agrees_with_brute_force_and_reports_every_reason() {
    let specific_reasons = [
        &["Overtaken"][..],
        &["NoneAtBottom"],
        &["NotSmallest"],
        &["SeenBeforeInserted", "SeenAfterRemoved", "MissedWhilePresent"],
    ];
    for (kind, (seed, specific_reasons)) in KINDS.into_iter().zip((1..).zip(specific_reasons)) {
        let stats = compare(kind, 0, seed);
        assert_both_verdicts_are_common(kind, &stats);
        assert_eq!(stats.not_covered, 0, "{kind:?}");
        for reason in specific_reasons.iter().chain(&["RemovedBeforeInserted", "EmptyWhilePresent"]) {
            let count = stats.reasons.get(*reason).copied().unwrap_or_default();
            assert!(count > 100, "{kind:?}: {reason} was reported {count} times: {stats:?}");
        }
    }
}

#[test]
fn fast_path_agrees_with_brute_force_on_open_removals() {
    for (kind, seed) in KINDS.into_iter().zip(11..) {
        let stats = compare(kind, 100, seed);
        assert_both_verdicts_are_common(kind, &stats);
        assert!(stats.not_covered * 100 < HISTORIES, "{kind:?}: {stats:?}");
        let count = stats.reasons.get("TooFewRemovals").copied().unwrap_or_default();
        assert!(kind == ContainerKind::Set || count > 20, "{kind:?}: {stats:?}");
    }
}

const LONG_HISTORY_LENGTH: usize = 2_000;

fn long_history(kind: ContainerKind, rng: &mut SmallRng) -> Vec<ContainerOperation> {
    simulate(
        &ContainerWorkload {
            kind,
            operations: LONG_HISTORY_LENGTH,
            concurrency: 10,
            open_percent: 0,
            unknown_percent: 0,
        },
        rng,
    )
}

/// Looks for two removals whose results can't be swapped without violating the container's definition. Sets
/// have no such pair.
fn find_invalid_swap(
    kind: ContainerKind,
    history: &[ContainerOperation],
    rng: &mut SmallRng,
) -> Option<(usize, usize)> {
    let insert =
        |value: u32| history.iter().find(|operation| operation.action == ContainerAction::Insert(value));
    let one = rng.gen_range(0..history.len());
    let (a, removed_a) = match history[one].action {
        ContainerAction::Remove(value) => (insert(value)?, history[one]),
        _ => return None,
    };
    let is_before = |early: &ContainerOperation, late: &ContainerOperation| early.returned < late.called;
    (0..history.len()).find_map(|other| {
        let ContainerAction::Remove(value) = history[other].action else { return None };
        let (b, removed_b) = (insert(value)?, history[other]);
        let (ContainerAction::Insert(rank_a), ContainerAction::Insert(rank_b)) = (a.action, b.action) else {
            return None;
        };
        let (a_first, b_first) = (is_before(a, b), is_before(b, a));
        let both_present = is_before(a, &removed_a) && is_before(b, &removed_a);
        let is_certain = is_before(&removed_a, &removed_b)
            && match kind {
                ContainerKind::Queue => a_first && is_before(a, &removed_a),
                ContainerKind::Stack => b_first && both_present,
                ContainerKind::PriorityQueue => rank_a < rank_b && both_present,
                ContainerKind::Set => false,
            };
        is_certain.then_some((one, other))
    })
}

#[test]
fn long_valid_histories_pass_and_fail_after_swapping_two_results() {
    for (kind, seed) in KINDS.into_iter().zip(21..) {
        let mut rng = SmallRng::seed_from_u64(seed);
        let mut injected = 0;
        for _ in 0..20 {
            let mut history = long_history(kind, &mut rng);
            assert_eq!(kind.decide(&history), Ok(None), "{kind:?}");
            for _ in 0..50 {
                let Some((one, other)) = find_invalid_swap(kind, &history, &mut rng) else { continue };
                (history[one].action, history[other].action) = (history[other].action, history[one].action);
                let found = kind.decide(&history).expect("the fast path covers this history");
                let contradiction = found.unwrap_or_else(|| panic!("{kind:?}: a swap of {one} and {other}"));
                assert!(contradiction.operations.len() < 10, "{kind:?}: {contradiction:?}");
                assert_is_counterexample(kind, &history, &contradiction);
                (history[one].action, history[other].action) = (history[other].action, history[one].action);
                injected += 1;
            }
        }
        assert!(kind == ContainerKind::Set || injected > 50, "{kind:?}: {injected}");
    }
}

#[test]
fn a_wrong_lookup_in_a_long_set_history_is_detected() {
    let mut rng = SmallRng::seed_from_u64(31);
    let mut injected = 0;
    for _ in 0..100 {
        let mut history = long_history(ContainerKind::Set, &mut rng);
        let one = rng.gen_range(0..LONG_HISTORY_LENGTH);
        let ContainerAction::Contains(value, false) = history[one].action else { continue };
        let insert = history.iter().find(|operation| operation.action == ContainerAction::Insert(value));
        if insert.is_none_or(|insert| insert.called > history[one].returned) {
            history[one].action = ContainerAction::Contains(value, true);
            assert!(set(&history).expect("the fast path covers this history").is_some(), "{one}");
            injected += 1;
        }
    }
    assert!(injected > 5, "{injected}");
}

#[test]
fn unsupported_histories_report_why_they_are_not_covered() {
    let operation = |action, called, returned| ContainerOperation { action, called, returned };
    let twice = [operation(ContainerAction::Insert(7), 1, 2), operation(ContainerAction::Insert(7), 3, 4)];
    assert_eq!(queue(&twice), Err(NotCovered::InsertedTwice { value: 7 }));
    let lookup = [operation(ContainerAction::Contains(1, true), 1, 2)];
    for decide in [queue, stack, priority_queue] {
        assert_eq!(decide(&lookup), Err(NotCovered::UnsupportedOperation { operation: 0 }));
    }
    let returned = [operation(ContainerAction::RemoveUnknown, 1, 2)];
    assert_eq!(set(&returned), Err(NotCovered::UnsupportedOperation { operation: 0 }));
    for decide in [queue, stack, priority_queue, set] {
        assert_eq!(decide(&[]), Ok(None));
    }
}

#[test]
fn arbitrary_input_never_panics() {
    let mut rng = SmallRng::seed_from_u64(41);
    for _ in 0..20_000 {
        let history: Vec<ContainerOperation> = (0..rng.gen_range(0..9))
            .map(|_| {
                let value = rng.gen_range(0..4);
                let action = match rng.gen_range(0..5) {
                    0 | 1 => ContainerAction::Insert(value * 3 + rng.gen_range(0..3)),
                    2 => ContainerAction::Remove(value),
                    3 => ContainerAction::RemoveEmpty,
                    _ => *[
                        ContainerAction::RemoveUnknown,
                        ContainerAction::Contains(value, true),
                        ContainerAction::Contains(value, false),
                    ]
                    .choose(&mut rng)
                    .unwrap(),
                };
                let returned = if rng.gen_ratio(1, 4) { OPEN } else { rng.gen_range(0..9) };
                ContainerOperation { action, called: rng.gen_range(0..9), returned }
            })
            .collect();
        for kind in KINDS {
            let _ = kind.decide(&history);
        }
    }
}
