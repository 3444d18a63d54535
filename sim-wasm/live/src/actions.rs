//! Performs the viewer's actions. The world trusts its caller, so every ID and number is checked here.

use crate::clients::LiveClients;
use engine::ProcessState::{Dead, Paused, Running, Starting};
use engine::{Engine, FaultRate, Latency, LinkScope, Links, Probability, ProcessState, World, links_between};
use std::collections::BTreeSet;
use trace::{EventKind, FaultId, FaultKind, ProcessId, ProcessKind, Time};
use worker_api::live::LiveAction;

/// All links that the viewer has cut. They form one fault, which is replaced whenever they change.
#[derive(Debug, Clone, Default)]
pub struct ViewerCuts {
    links: Links,
    fault: Option<FaultId>,
}

/// Returns `false` and changes nothing if the action is impossible.
pub fn perform(action: &LiveAction, engine: &mut Engine<LiveClients>, cuts: &mut ViewerCuts) -> bool {
    let world = &mut engine.world;
    // A scenario and the end of a load heal the network too.
    if cuts.fault.is_some_and(|fault| !world.is_active(fault)) {
        *cuts = ViewerCuts::default();
    }
    match *action {
        LiveAction::Crash(process) if is_in(world, process, &[Starting, Running, Paused]) => {
            world.kill(process)
        }
        LiveAction::Restart(process) if is_in(world, process, &[Dead]) => world.restart(process),
        LiveAction::RestartEmpty(process) if is_in(world, process, &[Dead]) => restart_empty(world, process),
        LiveAction::Pause(process) if is_in(world, process, &[Starting, Running]) => world.pause(process),
        LiveAction::Resume(process) if is_in(world, process, &[Starting, Paused]) => world.resume(process),
        LiveAction::CutLink(one, other) => return cuts.split(world, &[vec![one], vec![other]]),
        LiveAction::Split(ref groups) => return cuts.split(world, groups),
        LiveAction::HealLink(one, other) => cuts.heal(world, &[(one, other)]),
        LiveAction::HealLinks(ref pairs) => cuts.heal(world, pairs),
        LiveAction::HealNetwork => cuts.replace(world, Links::new()),
        LiveAction::Drop(message) => return world.drop_message(message),
        LiveAction::Delay { message, ms } => return world.delay_message(message, Time::from_ms(ms.into())),
        LiveAction::Request { client, node, ref body } if is_server(world, node) => {
            return engine.director.request(client, node, body, world);
        }
        LiveAction::Send { from, to, ref content } if is_server(world, to) => {
            return engine.director.send(from, to, content, world);
        }
        LiveAction::SetLoss { percent: percent @ 0..=100 } => {
            let probability = Probability { numerator: percent.into(), denominator: 100 };
            world.set_loss((percent > 0).then_some(FaultRate { probability, scope: LinkScope::Nodes }));
        }
        LiveAction::SetLatency { min_ms, max_ms } if min_ms <= max_ms => set_latency(world, min_ms, max_ms),
        LiveAction::SetClockSkew { process, ms } => return set_clock_skew(world, process, ms),
        LiveAction::EndLoad => return engine.director.end_load(world),
        _ => return false,
    }
    true
}

fn restart_empty(world: &mut World, process: ProcessId) {
    world.erase_disk(process);
    world.restart(process);
}

fn is_server(world: &World, process: ProcessId) -> bool {
    world.kind(process).is_some_and(|kind| kind != ProcessKind::Client)
}

fn is_in(world: &World, process: ProcessId, states: &[ProcessState]) -> bool {
    is_server(world, process) && world.state(process).is_some_and(|state| states.contains(&state))
}

/// Clients get the same latency as nodes, so that the viewer sees requests travel.
pub fn set_latency(world: &mut World, min_ms: u32, max_ms: u32) {
    let latency = Latency::Uniform(Time::from_ms(min_ms.into()), Time::from_ms(max_ms.into()));
    world.set_latency(latency);
    world.set_client_latency(latency);
}

fn set_clock_skew(world: &mut World, process: ProcessId, ms: i32) -> bool {
    let Some(clock) = world.wall_clock(process) else { return false };
    let skew_us = clock.0.cast_signed() - (world.epoch() + world.now()).0.cast_signed();
    world.jump_clock(process, i64::from(ms) * 1_000 - skew_us);
    true
}

impl ViewerCuts {
    fn split(&mut self, world: &mut World, groups: &[Vec<ProcessId>]) -> bool {
        let mut seen = BTreeSet::new();
        let is_valid = groups.iter().all(|group| !group.is_empty())
            && groups.iter().flatten().all(|process| world.kind(*process).is_some() && seen.insert(process));
        if is_valid {
            self.replace(world, &self.links | &links_between(groups));
        }
        is_valid
    }

    /// If a scenario's cut has one of the links, that cut ends, and its other links become the viewer's.
    fn heal(&mut self, world: &mut World, pairs: &[(ProcessId, ProcessId)]) {
        let healed: Links = pairs.iter().flat_map(|&(one, other)| [(one, other), (other, one)]).collect();
        let mut cut = self.links.clone();
        let mut ended = Vec::new();
        for event in world.recorder().log.iter() {
            if let EventKind::FaultStart { fault, kind: FaultKind::Cut { links } } = &event.kind
                && world.is_active(*fault)
                && Some(*fault) != self.fault
                && links.iter().any(|link| healed.contains(link))
            {
                cut.extend(links.iter().copied());
                ended.push(*fault);
            }
        }
        ended.into_iter().for_each(|fault| world.heal_fault(fault));
        self.replace(world, &cut - &healed);
    }

    fn replace(&mut self, world: &mut World, links: Links) {
        if links == self.links {
            return;
        }
        if let Some(fault) = self.fault {
            world.heal_fault(fault);
        }
        self.fault = (!links.is_empty()).then(|| world.cut(links.clone()));
        self.links = links;
    }
}
