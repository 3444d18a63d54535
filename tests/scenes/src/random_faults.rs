//! Faults made by chance.

use crate::chance::{GRID, ProcessGroups, skills};
use crate::dice::Dice;
use crate::plan::{Manner, What};
use engine::{
    ByzantineRules, CrashMode, CrashPolicy, LinkScope, Links, PartitionShape, Probability, Trigger,
};
use trace::{DiskOp, ProcessId, Time};

/// A fault of any kind.
pub fn what(dice: &mut Dice, groups: &ProcessGroups) -> What {
    match dice.below(18) {
        0..=4 => message_fault(dice),
        5..=7 => of_links(dice, groups),
        8 => of_trust(dice, groups),
        9..=12 => process_fault(dice, groups),
        13 => of_clocks(dice, groups),
        _ => of_disks(dice, groups),
    }
}

/// So many in so many, up to always.
pub fn chance(dice: &mut Dice) -> Probability {
    let of = 1 + dice.below(4) as u32;
    Probability { numerator: 1 + dice.below(u64::from(of)) as u32, denominator: of }
}

fn message_fault(dice: &mut Dice) -> What {
    let scope = if dice.once_in(2) { LinkScope::All } else { LinkScope::Nodes };
    let chance = chance(dice);
    match dice.below(5) {
        0 => What::Loss(chance, scope),
        1 => What::Duplication(chance, scope),
        2 => What::Corruption(chance, scope),
        3 => What::Falsification(chance, scope),
        _ => What::Reordering(chance, scope, Time(GRID * dice.below(8))),
    }
}

fn of_links(dice: &mut Dice, groups: &ProcessGroups) -> What {
    let everybody = &groups.everybody;
    match dice.below(8) {
        0 => What::Cut(one_way(dice, everybody)),
        1 => What::Cut(halves(dice, everybody)),
        2 | 3 => What::Partition(dice.pick(&PartitionShape::ALL).1),
        4 => {
            let links = if dice.once_in(2) { one_way(dice, everybody) } else { halves(dice, everybody) };
            What::Flapping(links, Time(1 + dice.below(3_000)), Time(1 + dice.below(3_000)))
        }
        5 => What::Tap(*dice.pick(everybody), *dice.pick(everybody), *dice.pick(everybody)),
        _ => What::Middle(*dice.pick(everybody), *dice.pick(&groups.nodes), *dice.pick(everybody)),
    }
}

fn of_trust(dice: &mut Dice, groups: &ProcessGroups) -> What {
    let does = |dice: &mut Dice| dice.once_in(2).then(|| chance(dice));
    match dice.below(4) {
        0 => What::Unauthenticated,
        _ => {
            let (silent, equivocate) = (does(dice), does(dice));
            let rules = ByzantineRules { silent, equivocate, replay: does(dice), forge: does(dice) };
            What::Byzantine(*dice.pick(&groups.nodes), rules)
        }
    }
}

fn process_fault(dice: &mut Dice, groups: &ProcessGroups) -> What {
    let node = *dice.pick(&groups.nodes);
    match dice.below(12) {
        0..=2 => What::Down(node, random_crash_mode(dice)),
        3 | 4 => What::Paused(*dice.pick(&groups.everybody)),
        5 => {
            let op = dice.once_in(2).then(|| *dice.pick(&DiskOp::ALL));
            What::CrashAtDisk(node, op, 1 + dice.below(3) as u32, dice.once_in(2), random_crash_mode(dice))
        }
        6..=8 => {
            What::CrashAtTrigger(node, random_trigger(dice, groups), 1 + dice.below(3) as u32, manner(dice))
        }
        9 => What::Waits(random_trigger(dice, groups), 1 + dice.below(3) as u32, manner(dice)),
        10 => What::Install(node, skills(dice)),
        _ => What::Leaves(*dice.pick(&groups.everybody)),
    }
}

fn random_crash_mode(dice: &mut Dice) -> CrashMode {
    CrashMode { erases_disk: dice.once_in(4), silent: dice.once_in(3) }
}

fn manner(dice: &mut Dice) -> Manner {
    Manner { different: dice.once_in(3), before: dice.once_in(2), crash_mode: random_crash_mode(dice) }
}

fn random_trigger(dice: &mut Dice, groups: &ProcessGroups) -> Trigger {
    let somebody = |dice: &mut Dice| dice.once_in(2).then(|| *dice.pick(&groups.everybody));
    let kind = |dice: &mut Dice| dice.once_in(2).then(|| "chat".to_owned());
    let file = |dice: &mut Dice| dice.once_in(3).then(|| "log".to_owned());
    match dice.below(8) {
        0 | 1 => Trigger::Sent { from: somebody(dice), to: somebody(dice), kind: kind(dice) },
        2 | 3 => Trigger::Delivered { from: somebody(dice), to: somebody(dice), kind: kind(dice) },
        4 => {
            let op = dice.once_in(2).then(|| *dice.pick(&DiskOp::ALL));
            Trigger::Disk { process: somebody(dice), op, file: file(dice) }
        }
        5 => Trigger::Synced { process: somebody(dice), file: file(dice) },
        6 => Trigger::Started { process: somebody(dice) },
        _ => Trigger::Logged { process: somebody(dice), text: "line".to_owned() },
    }
}

fn of_clocks(dice: &mut Dice, groups: &ProcessGroups) -> What {
    let who = *dice.pick(&groups.nodes);
    let by = dice.below(40_000) as i64 - 20_000;
    match dice.below(4) {
        0 => What::Jump(who, by),
        1 => What::Smear(who, by, Time(GRID * dice.below(12))),
        2 => What::Drift(who, dice.below(400_000) as i32 - 200_000),
        _ => What::Slow(who, 10 + dice.below(150) as u32),
    }
}

fn of_disks(dice: &mut Dice, groups: &ProcessGroups) -> What {
    let who = *dice.pick(&groups.nodes);
    let file = *dice.pick(&crate::FILES);
    match dice.below(9) {
        0 => What::Crash(who, *dice.pick(&[CrashPolicy::Lost, CrashPolicy::Kept, CrashPolicy::Torn])),
        1 => What::Full(who),
        2 => What::Unreadable(who, file),
        3 => What::Rot(who, file, dice.below(8) as usize),
        4..=6 => What::SyncFails(who, "log"),
        7 => What::Misdirected(who, dice.below(5) as i64 - 2),
        _ => What::Erased(who),
    }
}

/// One to four directed links.
fn one_way(dice: &mut Dice, everybody: &[ProcessId]) -> Links {
    (0..=dice.below(4)).map(|_| (*dice.pick(everybody), *dice.pick(everybody))).collect()
}

/// All links, both ways, between two parts of everybody.
fn halves(dice: &mut Dice, everybody: &[ProcessId]) -> Links {
    let side: Vec<bool> = everybody.iter().map(|_| dice.once_in(2)).collect();
    let crosses = |from: &ProcessId, to: &ProcessId| side[from.index()] != side[to.index()];
    let pairs = everybody.iter().flat_map(|from| everybody.iter().map(move |to| (*from, *to)));
    pairs.filter(|(from, to)| crosses(from, to)).collect()
}
