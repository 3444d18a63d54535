//! The settings that both transaction checks share, and the isolation requirements that they select.

use super::graph::Relation;
use super::models::{self, NameSet, SUFFIXES};
use crate::phrases::join_and;
use crate::verdict::MalformedEvidence;
use settings::{Setting, SettingType, Settings, count};

pub const SETTINGS: [Setting; 4] = [MODELS, ANOMALIES, BUDGET, CYCLES_MAX];

pub const MODELS: Setting = Setting {
    name: "models",
    value_type: SettingType::Words,
    description: "The consistency models that must hold, such as `serializable` or Adya's `PL-3`. Without models and anomalies, the \
           check uses `strict-serializable`.",
};

pub const ANOMALIES: Setting = Setting {
    name: "anomalies",
    value_type: SettingType::Words,
    description: "Anomalies that must not happen, such as `G1a`, or groups of them, such as `G1`. You can use them instead of models, or \
           in addition.",
};

pub const BUDGET: Setting = count(
    "budget",
    20_000_000,
    (1, 1_000_000_000_000),
    "The most steps that all searches for cycles may take together.",
);

pub const CYCLES_MAX: Setting = count(
    "cycles_max",
    3,
    (1, 1_000),
    "How many cases of each anomaly to describe. All of them are counted.",
);

/// The consistency models and forbidden anomalies that the settings select.
#[derive(Debug)]
pub struct IsolationRequirements {
    /// The canonical names of the models.
    models: Vec<&'static str>,
    /// The anomalies that the settings name explicitly.
    pub anomalies: NameSet,
    /// All anomalies that violate `models` or imply one of `anomalies`.
    pub proscribed: NameSet,
    pub budget: u64,
    /// The number of cases to describe per anomaly.
    pub cases_max: usize,
}

impl IsolationRequirements {
    /// Fails if the settings name an unknown model or anomaly.
    pub fn from_settings(settings: &Settings) -> Result<Self, MalformedEvidence> {
        let mut models = Vec::new();
        for name in settings.words("models") {
            models.push(models::canonical_model(name).map_err(MalformedEvidence::new)?);
        }
        let mut anomalies = NameSet::new();
        for name in settings.words("anomalies") {
            models::validate_anomaly(name).map_err(MalformedEvidence::new)?;
            anomalies.insert(name.to_owned());
        }
        if models.is_empty() && anomalies.is_empty() {
            models.push("strict-serializable");
        }
        let proscribed =
            models::proscribed_by(&models).union(&models::implying(&anomalies)).cloned().collect();
        let cases_max = usize::try_from(settings.count("cycles_max")).unwrap_or(usize::MAX);
        Ok(Self { models, anomalies, proscribed, budget: settings.count("budget"), cases_max })
    }

    /// Returns the time order that the requirements depend on. Real-time order includes process order.
    pub fn time_relation(&self) -> Option<Relation> {
        let needs = |suffix: &str| self.proscribed.iter().any(|name| name.ends_with(suffix));
        let [_, process, realtime] = SUFFIXES;
        match (needs(realtime), needs(process)) {
            (true, _) => Some(Relation::Realtime),
            (_, true) => Some(Relation::Process),
            _ => None,
        }
    }

    pub fn describe(&self) -> String {
        let names = self.models.iter().copied().chain(self.anomalies.iter().map(String::as_str));
        join_and(&names.collect::<Vec<_>>(), "nothing")
    }

    /// Returns a phrase such as `serializable doesn't allow`.
    pub fn violation_phrase(&self) -> String {
        match self.models.as_slice() {
            [] => "must not happen here".to_owned(),
            [model] => format!("{model} doesn't allow"),
            models => format!("{} don't allow", join_and(models, "nothing")),
        }
    }
}
