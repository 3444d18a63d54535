//! Design challenges: a small system in tiers, whose reader chooses a module for each slot and then runs a bad day.
//! `docs/writing-challenges.md` describes each field.
//!
//! A [`SlotSetting`] of the slots gives a [`Design`]. That becomes an ordinary program and scenario, which the judge runs.
//! [`DayRun`] reads the report, and tells the [`LossStory`] of one request.
//!
//! Architecture Invariant: no result is stored or estimated. The existing checks judge each run, and each sentence of a
//! story comes from events of its trace.

mod catalog;
mod day;
mod design;
mod goals;
mod journal;
mod plan;
mod rules;
mod run;
mod setting;
mod story;
#[cfg(test)]
mod tests;
mod work;

pub use catalog::{ChallengeModule, PROTOCOL, module_named};
pub use day::{ChallengeDay, DayEvent, DayFault, DayPhase, RequestKind, ScheduledRequest};
pub use design::{Design, DesignProcess};
pub use goals::{ChallengeGoal, GoalMeasure, GoalTable, WrongAnswer};
pub use journal::ProcessStay;
pub(crate) use rules::ChallengeError;
pub use run::{DayRequest, DayRun, RequestFate};
pub use setting::{SETTINGS_MAX, SlotSetting};
pub use story::{LossStep, LossStory, MessageCargo, QueueShare, StoryClaim};
pub use work::DAY_EVENTS_MAX;

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use trace::ProcessShape;

/// The options of each module, by the module's name.
pub type ModuleTable = BTreeMap<String, BTreeMap<String, u32>>;
/// The name of an option, by the name of its slot.
pub type NamedOptions = BTreeMap<String, String>;

/// The table `[challenge]` of a demo's file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenge {
    /// Free play has meters without limits, and nothing to win.
    #[serde(default)]
    pub free_play: bool,
    pub goals: GoalTable,
    pub start: NamedOptions,
    /// These three name only the slots in which they differ from the start.
    #[serde(default)]
    pub tempting: NamedOptions,
    #[serde(default)]
    pub everything: NamedOptions,
    /// Presenter mode shows this win.
    #[serde(default)]
    pub solution: NamedOptions,
    #[serde(default)]
    pub hints: Vec<String>,
    /// The insight, which the reader reads after a win.
    #[serde(default)]
    pub result: String,
    /// The weakness that the winning design still has.
    #[serde(default)]
    pub price: String,
    #[serde(default)]
    pub words: ChallengeWords,
    /// The troubles that the picture on the card shows, by the name of a tier.
    #[serde(default)]
    pub sketch: BTreeMap<String, TierTrouble>,
    pub day: ChallengeDay,
    pub tiers: Vec<ChallengeTier>,
    pub slots: Vec<ChallengeSlot>,
}

/// The words of the goals and the stories.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChallengeWords {
    pub user: String,
    pub order: String,
    /// A past participle for what the database does with an order.
    pub stored: String,
}

impl Default for ChallengeWords {
    fn default() -> Self {
        Self { user: "visitor".to_owned(), order: "order".to_owned(), stored: "charged".to_owned() }
    }
}

/// The first tier holds the users. Each tier calls the next one that has a process.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeTier {
    /// The processes are called `server1`, `server2` and so on, and the stories say "the server" or "server 2".
    pub name: String,
    pub title: String,
    pub shape: ProcessShape,
    #[serde(default = "one")]
    pub count: u8,
    #[serde(default)]
    pub modules: ModuleTable,
    /// All processes but the first stand this far away.
    #[serde(default)]
    pub distance_ms: u32,
    /// The stories call the processes by these names, such as "the replica".
    #[serde(default)]
    pub nouns: Vec<String>,
    /// A crash of one process takes all of them down.
    #[serde(default)]
    pub shares_power: bool,
}

const fn one() -> u8 {
    1
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeSlot {
    pub name: String,
    pub title: String,
    /// The slot's button stands in this tier. Its options may change any tier.
    pub tier: String,
    pub options: Vec<SlotOption>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SlotOption {
    pub name: String,
    pub label: String,
    pub text: String,
    #[serde(default)]
    pub cost: u8,
    /// The changes, by the name of a tier.
    #[serde(default)]
    pub set: BTreeMap<String, TierChange>,
    /// In free play, an option can replace the day.
    #[serde(default)]
    pub day: Option<ChallengeDay>,
}

/// Modules are added to those of the tier, and the other fields replace the tier's.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct TierChange {
    pub count: Option<u8>,
    pub modules: ModuleTable,
    pub distance_ms: Option<u32>,
    pub nouns: Option<Vec<String>>,
    pub shares_power: Option<bool>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TierTrouble {
    Overloaded,
    Down,
    /// The link in front of the tier is cut.
    CutOff,
}

/// One shape of the picture on a challenge's card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SketchedTier {
    pub shape: ProcessShape,
    pub trouble: Option<TierTrouble>,
}

/// A challenge stays encoded in its demo, so that only the app's part for challenges has the code that reads it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackedChallenge(Vec<u8>);

impl PackedChallenge {
    #[must_use]
    pub fn unpack(&self) -> Challenge {
        postcard::from_bytes(&self.0).expect("`Challenge::pack` has written these bytes")
    }
}

impl Challenge {
    #[must_use]
    pub fn pack(&self) -> PackedChallenge {
        PackedChallenge(postcard::to_allocvec(self).expect("a challenge is plain data"))
    }

    /// Returns the tiers that the start fills, and those that the file marks.
    #[must_use]
    pub fn sketched_tiers(&self) -> Vec<SketchedTier> {
        let tiers = self.design(&self.start_setting()).tiers.into_iter();
        let filled = tiers.filter(|tier| tier.count > 0);
        filled
            .map(|tier| SketchedTier { shape: tier.shape, trouble: self.sketch.get(&tier.name).copied() })
            .collect()
    }
}
