//! The system that follows from a setting: its processes, their modules, and the links between them.

use super::catalog::{DEFAULT_ROUTER, MODULES, StackRole};
use super::{
    Challenge, ChallengeDay, ChallengeModule, ChallengeTier, DayEvent, SlotSetting, TierChange, module_named,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Design {
    /// All tiers of the challenge, also the empty ones.
    pub tiers: Vec<ChallengeTier>,
    /// The users come first.
    pub processes: Vec<DesignProcess>,
    /// It has only the events that can happen to this design.
    pub day: ChallengeDay,
    pub cost: u32,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DesignProcess {
    /// A name such as `server2`.
    pub name: String,
    /// Its name in a story, such as "server 2" or "the cache".
    pub noun: String,
    pub tier: usize,
    /// Its position in the tier, from 0.
    pub rank: usize,
    pub distance_ms: u32,
}

impl Challenge {
    #[must_use]
    pub fn design(&self, setting: &SlotSetting) -> Design {
        let mut tiers = self.tiers.clone();
        let mut day = self.day.clone();
        let mut cost = 0;
        for option in self.chosen_options(setting) {
            for tier in &mut tiers {
                if let Some(change) = option.set.get(&tier.name) {
                    tier.apply(change);
                }
            }
            day = option.day.clone().unwrap_or(day);
            cost += u32::from(option.cost);
        }
        let processes =
            Vec::from_iter(tiers.iter().enumerate().flat_map(|(position, tier)| tier.processes(position)));
        let exists = |name: &&String| processes.iter().any(|process| process.name == **name);
        day.events
            .retain(|event: &DayEvent| event.fault.iter().all(|fault| fault.processes().iter().all(exists)));
        Design { tiers, processes, day, cost }
    }
}

fn is_innermost(name: &str) -> bool {
    module_named(name).is_some_and(|module| module.role != StackRole::Wrapper)
}

impl ChallengeTier {
    /// A router or a store replaces the one that the tier had.
    fn apply(&mut self, change: &TierChange) {
        for (name, options) in &change.modules {
            if is_innermost(name) {
                self.modules.retain(|other, _| !is_innermost(other));
            }
            self.modules.insert(name.clone(), options.clone());
        }
        self.count = change.count.unwrap_or(self.count);
        self.distance_ms = change.distance_ms.unwrap_or(self.distance_ms);
        self.shares_power = change.shares_power.unwrap_or(self.shares_power);
        if let Some(nouns) = &change.nouns {
            self.nouns.clone_from(nouns);
        }
    }

    fn processes(&self, tier: usize) -> impl Iterator<Item = DesignProcess> {
        (0..usize::from(self.count)).map(move |rank| {
            let number = rank + 1;
            let plain = if self.count == 1 {
                format!("the {}", self.name)
            } else {
                format!("{} {number}", self.name)
            };
            DesignProcess {
                name: format!("{}{number}", self.name),
                noun: self.nouns.get(rank).cloned().unwrap_or(plain),
                tier,
                rank,
                distance_ms: if rank == 0 { 0 } else { self.distance_ms },
            }
        })
    }

    /// Returns the modules in the order in which a request passes them.
    #[must_use]
    pub fn stack(&self) -> Vec<&'static ChallengeModule> {
        let has_innermost = self.modules.keys().any(|name| is_innermost(name));
        let is_used = |module: &&ChallengeModule| {
            self.modules.contains_key(module.name) || (!has_innermost && module.name == DEFAULT_ROUTER)
        };
        MODULES.iter().filter(is_used).collect()
    }

    #[must_use]
    pub fn has_module(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.modules.contains_key(*name))
    }

    #[must_use]
    pub fn option(&self, module: &str, name: &str) -> Option<u32> {
        self.modules.get(module)?.get(name).copied()
    }

    /// Returns whether the same request can go to any process of the next tier.
    pub(super) fn takes_turns(&self) -> bool {
        let router = self.stack().last().expect("a tier has a router or a store").name;
        [DEFAULT_ROUTER, "health_checks", "fewest_waiting"].contains(&router)
    }

    /// Returns whether the tier keeps orders on purpose, and not because it is busy.
    #[must_use]
    pub fn holds_orders(&self) -> bool {
        self.is_queue() || self.has_module(&["batch"])
    }

    /// Returns whether the tier confirms an order before it passes that on.
    pub(super) fn confirms_early(&self) -> bool {
        self.is_queue() || self.has_module(&["confirm_first"])
    }

    /// Returns whether the tier confirms orders, and keeps them until the next tier has room.
    #[must_use]
    pub fn is_queue(&self) -> bool {
        self.has_module(&["memory_queue", "disk_queue"])
    }
}

impl DesignProcess {
    /// Returns the latency between two places. Far processes with the same rank stand together.
    #[must_use]
    pub fn distance_to(&self, other: &Self) -> u32 {
        let are_together = self.rank == other.rank && self.distance_ms > 0 && other.distance_ms > 0;
        if are_together { 0 } else { self.distance_ms.max(other.distance_ms) }
    }
}

impl Design {
    #[must_use]
    pub fn process(&self, name: &str) -> Option<&DesignProcess> {
        self.processes.iter().find(|process| process.name == name)
    }

    pub fn members(&self, tier: usize) -> impl Iterator<Item = &DesignProcess> {
        self.processes.iter().filter(move |process| process.tier == tier)
    }

    /// Returns the processes of the next tier that has any.
    #[must_use]
    pub fn targets(&self, tier: usize) -> Vec<&DesignProcess> {
        let next = self.processes.iter().find(|process| process.tier > tier);
        next.map_or_else(Vec::new, |next| self.members(next.tier).collect())
    }

    /// Returns the process to which a group of users sends its requests.
    pub(super) fn front(&self, users: usize) -> &DesignProcess {
        let targets = self.targets(0);
        targets[users % targets.len()]
    }

    /// Returns the processes to which the arena draws a link. Each database talks to all others, but they are drawn as a chain.
    #[must_use]
    pub fn drawn_callees(&self, process: &DesignProcess) -> Vec<&DesignProcess> {
        let tier = &self.tiers[process.tier];
        let mut targets = self.targets(process.tier);
        if targets.is_empty() {
            let talks = tier.has_module(&["async_copy", "sync_copy", "ask_others", "raft"]);
            return self
                .members(process.tier)
                .filter(|other| talks && other.rank == process.rank + 1)
                .collect();
        }
        if process.tier == 0 || tier.has_module(&["nearest"]) {
            return vec![targets[process.rank % targets.len()]];
        }
        if tier.has_module(&["first_only"]) {
            targets.truncate(1);
        }
        targets
    }
}
