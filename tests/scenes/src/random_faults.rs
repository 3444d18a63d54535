//! Generates random faults of every kind.

use crate::dice::Dice;
use crate::plan::{PlannedFault, TriggerOptions};
use crate::random_plan::{GRID, ProcessGroups, random_capabilities};
use engine::{
    ByzantineRules, CrashMode, CrashPolicy, LinkScope, Links, PartitionShape, Probability, Trigger,
};
use trace::{DiskOp, ProcessId, Time};

pub fn random_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    match rng.below(18) {
        0..=4 => message_fault(rng),
        5..=7 => link_fault(rng, groups),
        8 => byzantine_fault(rng, groups),
        9..=12 => process_fault(rng, groups),
        13 => clock_fault(rng, groups),
        _ => disk_fault(rng, groups),
    }
}

/// Returns a probability above 0 and up to 1.
pub fn random_probability(rng: &mut Dice) -> Probability {
    let denominator = 1 + rng.below(4) as u32;
    Probability { numerator: 1 + rng.below(u64::from(denominator)) as u32, denominator }
}

fn message_fault(rng: &mut Dice) -> PlannedFault {
    let scope = if rng.once_in(2) { LinkScope::All } else { LinkScope::Nodes };
    let probability = random_probability(rng);
    match rng.below(5) {
        0 => PlannedFault::Loss(probability, scope),
        1 => PlannedFault::Duplication(probability, scope),
        2 => PlannedFault::Corruption(probability, scope),
        3 => PlannedFault::Falsification(probability, scope),
        _ => PlannedFault::Reordering(probability, scope, Time(GRID * rng.below(8))),
    }
}

fn link_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    let all = &groups.all;
    match rng.below(8) {
        0 => PlannedFault::Cut(one_way_links(rng, all)),
        1 => PlannedFault::Cut(partition_links(rng, all)),
        2 | 3 => PlannedFault::Partition(rng.pick(&PartitionShape::ALL).1),
        4 => {
            let links = if rng.once_in(2) { one_way_links(rng, all) } else { partition_links(rng, all) };
            PlannedFault::Flapping(links, Time(1 + rng.below(3_000)), Time(1 + rng.below(3_000)))
        }
        5 => PlannedFault::Tap(*rng.pick(all), *rng.pick(all), *rng.pick(all)),
        _ => PlannedFault::Interception(*rng.pick(all), *rng.pick(&groups.nodes), *rng.pick(all)),
    }
}

fn byzantine_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    let maybe = |rng: &mut Dice| rng.once_in(2).then(|| random_probability(rng));
    match rng.below(4) {
        0 => PlannedFault::Unauthenticated,
        _ => {
            let (silent, equivocate) = (maybe(rng), maybe(rng));
            let rules = ByzantineRules { silent, equivocate, replay: maybe(rng), forge: maybe(rng) };
            PlannedFault::Byzantine(*rng.pick(&groups.nodes), rules)
        }
    }
}

fn process_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    let node = *rng.pick(&groups.nodes);
    match rng.below(12) {
        0..=2 => PlannedFault::Down(node, random_crash_mode(rng)),
        3 | 4 => PlannedFault::Paused(*rng.pick(&groups.all)),
        5 => {
            let op = rng.once_in(2).then(|| *rng.pick(&DiskOp::ALL));
            PlannedFault::CrashAtDisk(
                node,
                op,
                1 + rng.below(3) as u32,
                rng.once_in(2),
                random_crash_mode(rng),
            )
        }
        6..=8 => PlannedFault::CrashAtTrigger(
            node,
            random_trigger(rng, groups),
            1 + rng.below(3) as u32,
            random_trigger_options(rng),
        ),
        9 => PlannedFault::WaitFor(
            random_trigger(rng, groups),
            1 + rng.below(3) as u32,
            random_trigger_options(rng),
        ),
        10 => PlannedFault::Install(node, random_capabilities(rng)),
        _ => PlannedFault::Leave(*rng.pick(&groups.all)),
    }
}

fn random_crash_mode(rng: &mut Dice) -> CrashMode {
    CrashMode { erases_disk: rng.once_in(4), silent: rng.once_in(3) }
}

fn random_trigger_options(rng: &mut Dice) -> TriggerOptions {
    TriggerOptions {
        distinct_receivers: rng.once_in(3),
        before: rng.once_in(2),
        crash_mode: random_crash_mode(rng),
    }
}

fn random_trigger(rng: &mut Dice, groups: &ProcessGroups) -> Trigger {
    let process = |rng: &mut Dice| rng.once_in(2).then(|| *rng.pick(&groups.all));
    let kind = |rng: &mut Dice| rng.once_in(2).then(|| "chat".to_owned());
    let file = |rng: &mut Dice| rng.once_in(3).then(|| "log".to_owned());
    match rng.below(8) {
        0 | 1 => Trigger::Sent { from: process(rng), to: process(rng), kind: kind(rng) },
        2 | 3 => Trigger::Delivered { from: process(rng), to: process(rng), kind: kind(rng) },
        4 => {
            let op = rng.once_in(2).then(|| *rng.pick(&DiskOp::ALL));
            Trigger::Disk { process: process(rng), op, file: file(rng) }
        }
        5 => Trigger::Synced { process: process(rng), file: file(rng) },
        6 => Trigger::Started { process: process(rng) },
        _ => Trigger::Logged { process: process(rng), text: "line".to_owned() },
    }
}

fn clock_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    let node = *rng.pick(&groups.nodes);
    let offset_us = rng.below(40_000) as i64 - 20_000;
    match rng.below(4) {
        0 => PlannedFault::ClockJump(node, offset_us),
        1 => PlannedFault::ClockSmear(node, offset_us, Time(GRID * rng.below(12))),
        2 => PlannedFault::ClockDrift(node, rng.below(400_000) as i32 - 200_000),
        _ => PlannedFault::Slow(node, 10 + rng.below(150) as u32),
    }
}

fn disk_fault(rng: &mut Dice, groups: &ProcessGroups) -> PlannedFault {
    let node = *rng.pick(&groups.nodes);
    let file = *rng.pick(&crate::FILES);
    match rng.below(9) {
        0 => PlannedFault::DiskCrashPolicy(
            node,
            *rng.pick(&[CrashPolicy::Lost, CrashPolicy::Kept, CrashPolicy::Torn]),
        ),
        1 => PlannedFault::DiskFull(node),
        2 => PlannedFault::Unreadable(node, file),
        3 => PlannedFault::BitRot(node, file, rng.below(8) as usize),
        4..=6 => PlannedFault::SyncFails(node, "log"),
        7 => PlannedFault::Misdirected(node, rng.below(5) as i64 - 2),
        _ => PlannedFault::Erased(node),
    }
}

/// Returns one to four directed links.
fn one_way_links(rng: &mut Dice, all: &[ProcessId]) -> Links {
    (0..=rng.below(4)).map(|_| (*rng.pick(all), *rng.pick(all))).collect()
}

/// Splits the processes into two groups and returns all links between them, in both directions.
fn partition_links(rng: &mut Dice, all: &[ProcessId]) -> Links {
    let side: Vec<bool> = all.iter().map(|_| rng.once_in(2)).collect();
    let crosses = |from: &ProcessId, to: &ProcessId| side[from.index()] != side[to.index()];
    let pairs = all.iter().flat_map(|from| all.iter().map(move |to| (*from, *to)));
    pairs.filter(|(from, to)| crosses(from, to)).collect()
}
