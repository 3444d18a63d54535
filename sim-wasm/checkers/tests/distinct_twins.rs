//! The near-linear deciders of containers with different values against a twin that tries every order, and against long
//! histories of which it is known how they came about.

mod common;

use checkers::linear::distinct::{
    Contradiction, Decided, NotCovered, OPEN, Use, What, priority_queue, queue, set, stack,
};
use common::Dice;
use std::collections::BTreeMap;

const HISTORIES: usize = 30_000;
const MUTATIONS_MAX: u64 = 10;

/// A container as a plain list, in order of insertion.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Kind {
    Queue,
    Stack,
    PriorityQueue,
    Set,
}

const KINDS: [Kind; 4] = [Kind::Queue, Kind::Stack, Kind::PriorityQueue, Kind::Set];

impl Kind {
    fn decide(self, uses: &[Use]) -> Decided {
        match self {
            Self::Queue => queue(uses),
            Self::Stack => stack(uses),
            Self::PriorityQueue => priority_queue(uses),
            Self::Set => set(uses),
        }
    }

    /// Where in the list the value stands that would be removed now.
    fn next(self, inside: &[u32]) -> Option<usize> {
        match self {
            Self::Queue | Self::Set => (!inside.is_empty()).then_some(0),
            Self::Stack => inside.len().checked_sub(1),
            Self::PriorityQueue => (0..inside.len()).min_by_key(|place| inside[*place]),
        }
    }

    /// All that may be inside after the operation, if it can happen now.
    fn after(self, what: What, inside: &[u32]) -> Vec<Vec<u32>> {
        let without = |place: usize| {
            let mut rest = inside.to_vec();
            rest.remove(place);
            rest
        };
        let place_of = |value: u32| inside.iter().position(|other| *other == value);
        match what {
            What::Insert(value) => vec![inside.iter().copied().chain([value]).collect()],
            What::Remove(value) => {
                let place = if self == Self::Set { place_of(value) } else { self.next(inside) };
                place.filter(|place| inside[*place] == value).map(without).into_iter().collect()
            }
            What::RemoveEmpty => {
                if inside.is_empty() {
                    vec![Vec::new()]
                } else {
                    Vec::new()
                }
            }
            What::RemoveUnknown if self == Self::Set => (0..inside.len()).map(without).collect(),
            What::RemoveUnknown => self.next(inside).map(without).into_iter().collect(),
            What::Contains(value, is_found) => {
                if place_of(value).is_some() == is_found {
                    vec![inside.to_vec()]
                } else {
                    Vec::new()
                }
            }
        }
    }

    /// Whether some order of the operations that are left, each after all that had returned before its call, explains
    /// them: all orders are tried.
    fn has_order(self, left: &[Use], inside: &[u32]) -> bool {
        if left.iter().all(|done| done.returned == OPEN) {
            return true;
        }
        (0..left.len()).any(|next| {
            let is_late = left.iter().any(|other| other.returned < left[next].called);
            let mut rest = left.to_vec();
            let done = rest.remove(next);
            !is_late && self.after(done.what, inside).iter().any(|inside| self.has_order(&rest, inside))
        })
    }
}

/// How histories are made.
struct Recipe {
    kind: Kind,
    operations: usize,
    /// How many operations are under way at once.
    width: usize,
    /// Of a hundred operations, how many stay open.
    open: u64,
    /// Of a hundred open removals, how many have an unknown value.
    unknown: u64,
}

/// A history of a real container. Operations begin, take effect and return at random moments; each value is inserted
/// once, and its insertion's effect is the place in the order.
fn simulated(recipe: &Recipe, dice: &mut Dice) -> Vec<Use> {
    let mut uses: Vec<Use> = Vec::new();
    let mut under_way: Vec<(usize, bool)> = Vec::new();
    let (mut inside, mut values, mut place) = (Vec::<u32>::new(), fresh_values(recipe.operations, dice), 0);
    while uses.len() < recipe.operations || !under_way.is_empty() {
        place += 1;
        let can_begin = uses.len() < recipe.operations && under_way.len() < recipe.width;
        if under_way.is_empty() || (can_begin && dice.falls(1, 2)) {
            let what = random_request(recipe, &mut values, dice);
            under_way.push((uses.len(), false));
            uses.push(Use { what, called: place, returned: OPEN });
            continue;
        }
        let index = dice.below(under_way.len() as u64) as usize;
        let (operation, has_happened) = under_way[index];
        if !has_happened {
            let what = &mut uses[operation].what;
            *what = happened(recipe.kind, *what, &mut inside, dice);
            under_way[index].1 = true;
            if dice.falls(1, 2) {
                continue;
            }
        }
        under_way.remove(index);
        if dice.falls(recipe.open, 100) {
            let what = &mut uses[operation].what;
            if matches!(what, What::Remove(_)) && dice.falls(recipe.unknown, 100) {
                *what = What::RemoveUnknown;
            }
        } else {
            uses[operation].returned = place;
        }
    }
    uses.retain(|done| !(done.what == What::RemoveEmpty && done.returned == OPEN));
    uses
}

fn fresh_values(count: usize, dice: &mut Dice) -> Vec<u32> {
    let mut values: Vec<u32> = (0..count as u32).collect();
    for index in (1..count).rev() {
        values.swap(index, dice.below(index as u64 + 1) as usize);
    }
    values
}

/// What is asked, before it is known what is given: a removal is of nothing as yet.
fn random_request(recipe: &Recipe, values: &mut Vec<u32>, dice: &mut Dice) -> What {
    match (recipe.kind, dice.below(10)) {
        (_, 0..=4) => What::Insert(values.pop().expect("a value for each operation")),
        (Kind::Set, 5..=7) => What::Contains(dice.below(recipe.operations as u64) as u32, false),
        _ => What::RemoveEmpty,
    }
}

fn happened(kind: Kind, what: What, inside: &mut Vec<u32>, dice: &mut Dice) -> What {
    match what {
        What::Insert(value) => inside.push(value),
        What::Contains(value, _) => return What::Contains(value, inside.contains(&value)),
        _ => {
            let place = match kind {
                Kind::Set if !inside.is_empty() => Some(dice.below(inside.len() as u64) as usize),
                _ => kind.next(inside),
            };
            return place.map_or(What::RemoveEmpty, |place| What::Remove(inside.remove(place)));
        }
    }
    what
}

/// Something else may have happened: two answers change places, or a return comes earlier or never.
fn mutated(mut uses: Vec<Use>, dice: &mut Dice) -> Vec<Use> {
    let pick = |dice: &mut Dice| dice.below(uses.len() as u64) as usize;
    let (one, other) = (pick(dice), pick(dice));
    match dice.below(8) {
        0..=2 => {
            let has_result = |done: &Use| !matches!(done.what, What::Insert(_) | What::RemoveUnknown);
            if has_result(&uses[one]) && has_result(&uses[other]) {
                (uses[one].what, uses[other].what) = (uses[other].what, uses[one].what);
            }
        }
        3 | 4 => {
            let (early, late) = (uses[one], uses[other]);
            if early.returned < late.returned && late.returned != OPEN && late.called < early.returned {
                (uses[one].returned, uses[other].returned) = (late.returned, early.returned);
            }
        }
        5 => {
            let (a, b) = (uses[one].what, uses[other].what);
            if let (What::Insert(_), What::Insert(_)) = (a, b) {
                (uses[one].what, uses[other].what) = (b, a);
            }
        }
        6 => {
            if let (OPEN, What::Insert(value)) = (uses[one].returned, uses[other].what) {
                uses[one].what = What::Remove(value);
            } else if matches!(uses[one].what, What::Remove(_) | What::Contains(..)) && dice.falls(1, 2) {
                uses[one].what = What::RemoveEmpty;
            }
        }
        _ => {
            if let What::Contains(value, is_found) = uses[one].what {
                uses[one].what = What::Contains(value, !is_found);
            }
        }
    }
    uses.retain(|done| !(done.what == What::RemoveEmpty && done.returned == OPEN));
    uses
}

fn small(kind: Kind, unknown: u64, dice: &mut Dice) -> Vec<Use> {
    let operations = 4 + dice.below(4) as usize;
    let width = 1 + dice.below(4) as usize;
    let recipe = Recipe { kind, operations, width, open: 12, unknown };
    let mut uses = simulated(&recipe, dice);
    for _ in 0..dice.below(MUTATIONS_MAX) {
        if !uses.is_empty() {
            uses = mutated(uses, dice);
        }
    }
    uses
}

/// The operations that are said to contradict each other contradict each other without the rest, but for insertions
/// that say nothing by themselves.
fn shows_it(kind: Kind, uses: &[Use], contradiction: &Contradiction) {
    let subset: Vec<Use> = contradiction.operations.iter().map(|operation| uses[*operation]).collect();
    assert!(!kind.has_order(&subset, &[]), "{kind:?} {uses:#?}\n{contradiction:?} does not show it");
}

/// What came of comparisons.
#[derive(Debug, Default)]
struct ComparisonStats {
    pass: usize,
    fail: usize,
    not_covered: usize,
    /// How often each reason was given.
    reasons: BTreeMap<String, usize>,
}

/// Compares on random histories.
fn compare(kind: Kind, unknown: u64, seed: u64) -> ComparisonStats {
    let mut dice = Dice::of(seed);
    let mut stats = ComparisonStats::default();
    for _ in 0..HISTORIES {
        let uses = small(kind, unknown, &mut dice);
        let has_order = kind.has_order(&uses, &[]);
        match kind.decide(&uses) {
            Ok(None) => {
                assert!(has_order, "{kind:?}: no order explains {uses:#?}");
                stats.pass += 1;
            }
            Ok(Some(contradiction)) => {
                assert!(!has_order, "{kind:?}: {contradiction:?}, and yet an order explains {uses:#?}");
                shows_it(kind, &uses, &contradiction);
                stats.fail += 1;
                let reason = format!("{:?}", contradiction.reason);
                let name = reason.split_whitespace().next().unwrap_or_default();
                *stats.reasons.entry(name.to_owned()).or_default() += 1;
            }
            Err(NotCovered::UnknownRemovals { .. }) => {
                let is_found_empty = uses.iter().any(|done| done.what == What::RemoveEmpty);
                assert!(kind != Kind::Queue || is_found_empty, "such queues are always decided: {uses:#?}");
                stats.not_covered += 1;
            }
            Err(why) => panic!("{why:?}: {uses:#?}"),
        }
    }
    stats
}

fn asserts_both_verdicts(kind: Kind, stats: &ComparisonStats) {
    assert!(stats.pass * 10 > HISTORIES && stats.fail * 10 > HISTORIES, "{kind:?}: {stats:?}");
}

#[test]
fn the_deciders_agree_with_all_orders_and_every_reason_is_given() {
    let own = [
        &["Overtaken"][..],
        &["NoneAtBottom"],
        &["NotSmallest"],
        &["SeenBeforeInserted", "SeenAfterRemoved", "MissedWhileInside"],
    ];
    for (kind, (seed, own)) in KINDS.into_iter().zip((1..).zip(own)) {
        let stats = compare(kind, 0, seed);
        asserts_both_verdicts(kind, &stats);
        assert_eq!(stats.not_covered, 0, "{kind:?}");
        for reason in own.iter().chain(&["RemovedBeforeInserted", "EmptyWhileInside"]) {
            let count = stats.reasons.get(*reason).copied().unwrap_or_default();
            assert!(count > 100, "{kind:?}: {reason} was given {count} times: {stats:?}");
        }
    }
}

#[test]
fn the_deciders_agree_with_all_orders_where_removals_are_unknown() {
    for (kind, seed) in KINDS.into_iter().zip(11..) {
        let stats = compare(kind, 100, seed);
        asserts_both_verdicts(kind, &stats);
        assert!(stats.not_covered * 100 < HISTORIES, "{kind:?}: {stats:?}");
        let count = stats.reasons.get("TooFewRemovals").copied().unwrap_or_default();
        assert!(kind == Kind::Set || count > 20, "{kind:?}: {stats:?}");
    }
}

const LONG: usize = 2_000;

fn long(kind: Kind, dice: &mut Dice) -> Vec<Use> {
    simulated(&Recipe { kind, operations: LONG, width: 10, open: 0, unknown: 0 }, dice)
}

/// Two values that a real container cannot have given in the other order, by the definition of the container, as
/// positions of their removals: swapping what these gave is a fault. For a set, a look whose answer is certain, twice.
fn plant(kind: Kind, uses: &[Use], dice: &mut Dice) -> Option<(usize, usize)> {
    let insert = |value: u32| uses.iter().find(|done| done.what == What::Insert(value));
    let one = dice.below(uses.len() as u64) as usize;
    let (a, removed_a) = match uses[one].what {
        What::Remove(value) => (insert(value)?, uses[one]),
        _ => return None,
    };
    let is_before = |early: &Use, late: &Use| early.returned < late.called;
    (0..uses.len()).find_map(|other| {
        let What::Remove(value) = uses[other].what else { return None };
        let (b, removed_b) = (insert(value)?, uses[other]);
        let (What::Insert(rank_a), What::Insert(rank_b)) = (a.what, b.what) else { return None };
        let (a_first, b_first) = (is_before(a, b), is_before(b, a));
        let both_inside = is_before(a, &removed_a) && is_before(b, &removed_a);
        let is_certain = is_before(&removed_a, &removed_b)
            && match kind {
                Kind::Queue => a_first && is_before(a, &removed_a),
                Kind::Stack => b_first && both_inside,
                Kind::PriorityQueue => rank_a < rank_b && both_inside,
                Kind::Set => false,
            };
        is_certain.then_some((one, other))
    })
}

#[test]
fn long_histories_of_real_containers_pass_and_a_planted_swap_fails() {
    for (kind, seed) in KINDS.into_iter().zip(21..) {
        let mut dice = Dice::of(seed);
        let mut planted = 0;
        for _ in 0..20 {
            let mut uses = long(kind, &mut dice);
            assert_eq!(kind.decide(&uses), Ok(None), "{kind:?}");
            for _ in 0..50 {
                let Some((one, other)) = plant(kind, &uses, &mut dice) else { continue };
                (uses[one].what, uses[other].what) = (uses[other].what, uses[one].what);
                let found = kind.decide(&uses).expect("the special case");
                let contradiction = found.unwrap_or_else(|| panic!("{kind:?}: a swap of {one} and {other}"));
                assert!(contradiction.operations.len() < 10, "{kind:?}: {contradiction:?}");
                shows_it(kind, &uses, &contradiction);
                (uses[one].what, uses[other].what) = (uses[other].what, uses[one].what);
                planted += 1;
            }
        }
        assert!(kind == Kind::Set || planted > 50, "{kind:?}: {planted}");
    }
}

#[test]
fn a_look_that_is_wrong_in_a_long_history_of_a_set_is_found() {
    let mut dice = Dice::of(31);
    let mut planted = 0;
    for _ in 0..100 {
        let mut uses = long(Kind::Set, &mut dice);
        let one = dice.below(LONG as u64) as usize;
        let What::Contains(value, false) = uses[one].what else { continue };
        let insert = uses.iter().find(|done| done.what == What::Insert(value));
        if insert.is_none_or(|insert| insert.called > uses[one].returned) {
            uses[one].what = What::Contains(value, true);
            assert!(set(&uses).expect("the special case").is_some(), "{one}");
            planted += 1;
        }
    }
    assert!(planted > 5, "{planted}");
}

#[test]
fn what_is_not_the_special_case_says_which() {
    let done = |what, called, returned| Use { what, called, returned };
    let twice = [done(What::Insert(7), 1, 2), done(What::Insert(7), 3, 4)];
    assert_eq!(queue(&twice), Err(NotCovered::InsertedTwice { value: 7 }));
    let looked = [done(What::Contains(1, true), 1, 2)];
    for decide in [queue, stack, priority_queue] {
        assert_eq!(decide(&looked), Err(NotCovered::Unsuitable { operation: 0 }));
    }
    let returned = [done(What::RemoveUnknown, 1, 2)];
    assert_eq!(set(&returned), Err(NotCovered::Unsuitable { operation: 0 }));
    for decide in [queue, stack, priority_queue, set] {
        assert_eq!(decide(&[]), Ok(None));
    }
}

#[test]
fn what_makes_no_sense_never_panics() {
    let mut dice = Dice::of(41);
    for _ in 0..20_000 {
        let uses: Vec<Use> = (0..dice.below(9))
            .map(|_| {
                let value = dice.below(4) as u32;
                let what = match dice.below(5) {
                    0 | 1 => What::Insert(value * 3 + dice.below(3) as u32),
                    2 => What::Remove(value),
                    3 => What::RemoveEmpty,
                    _ => *dice.one_of(&[
                        What::RemoveUnknown,
                        What::Contains(value, true),
                        What::Contains(value, false),
                    ]),
                };
                let returned = if dice.falls(1, 4) { OPEN } else { dice.below(9) as u32 };
                Use { what, called: dice.below(9) as u32, returned }
            })
            .collect();
        for kind in KINDS {
            let _ = kind.decide(&uses);
        }
    }
}
