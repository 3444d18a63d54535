//! Describes what the hunt of a task may change in its scenarios, and what it compares. `docs/task-hunts.md` describes each field.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use trace::Value;

/// The check of a run with varied requests.
pub const SAME_AS_SOLUTION: &str = "same-as-solution";

/// The table `[hunt]` of a task. With the default rules, a hunt only tries more seeds.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct VariationRules {
    /// The types of the requests that may come at any time, and any number of times.
    pub requests: Vec<String>,
    /// More requests of these types.
    pub examples: Vec<Value>,
    /// The types of the requests that may have other values, but come only where the scenario sends them.
    pub once: Vec<String>,
    /// How each field may change.
    pub values: BTreeMap<String, Value>,
    /// The fields that the lesson fixes, by the type of the request.
    pub responses: BTreeMap<String, Vec<String>>,
    /// The messages whose receiver and moment the lesson fixes, with their fixed fields.
    pub messages: BTreeMap<String, Vec<String>>,
    /// The checks that hold whenever requests and faults come.
    pub checks: Vec<String>,
    /// The faults that the hunt may add to any scenario.
    pub faults: Vec<String>,
    /// The scenarios that only get more seeds, and single hunts that are left out.
    pub skip: Vec<String>,
    pub any_node: bool,
    /// Whether the lesson also fixes the responses to requests that overlap.
    pub overlap: bool,
    /// Whether the responses depend only on the order of the requests.
    pub timeless: bool,
}

impl VariationRules {
    #[must_use]
    pub fn varies(&self, request: &str) -> bool {
        self.requests.iter().chain(&self.once).any(|known| known == request)
    }
}

/// The part of a scenario that a hunt changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Variation {
    /// Only the seed changes, so all checks judge.
    Seeds,
    /// Requests and faults come at other moments. Only [`VariationRules::checks`] judge.
    Times,
    /// Clients send other requests, and the run is compared with that of the solution.
    Requests,
    /// Like `Requests`, but long waits take a few ms more. No find may depend on how a program rounds a deadline.
    Nudged,
}

pub struct VariedScenario<'a> {
    pub scenario: &'a str,
    pub variation: Variation,
}

impl Variation {
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Seeds => "seeds",
            Self::Times => "times",
            Self::Requests => "requests",
            Self::Nudged => "nudged",
        }
    }

    /// No scenario can have this name, because of its dot.
    #[must_use]
    pub fn hunt_name(self, scenario: &str) -> String {
        format!("{scenario}.{}", self.name())
    }

    /// Splits the name of a hunt into its scenario and its variation.
    #[must_use]
    pub fn parse(hunt: &str) -> Option<VariedScenario<'_>> {
        let (scenario, name) = hunt.split_once('.')?;
        let mut all = [Self::Seeds, Self::Times, Self::Requests, Self::Nudged].into_iter();
        Some(VariedScenario { scenario, variation: all.find(|variation| variation.name() == name)? })
    }
}
