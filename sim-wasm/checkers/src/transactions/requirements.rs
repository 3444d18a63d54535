//! The settings that both transaction checks share, and the isolation requirements that they select.

use super::anomaly_names::NamedAnomaly;
use super::graph::Relation;
use super::models::{self, NameSet, SUFFIXES};
use crate::phrases::join_and;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, count, words};

pub const SETTINGS: [Setting; 4] = [MODELS, ANOMALIES, BUDGET, CYCLES_MAX];

pub const MODELS: Setting = words(
    "models",
    "The consistency models that must hold, such as `serializable` or Adya's `PL-3`. Without models and anomalies, the \
           check uses `strict-serializable`.",
);

pub const ANOMALIES: Setting = words(
    "anomalies",
    "Anomalies that must not happen, such as `G1a`, or groups of them, such as `G1`. You can use them instead of models, or \
           in addition.",
);

pub const BUDGET: Setting = count(
    "budget",
    20_000_000,
    1..=1_000_000_000_000,
    "The most steps that all searches for cycles may take together.",
);

pub const CYCLES_MAX: Setting =
    count("cycles_max", 3, 1..=1_000, "How many cases of each anomaly to describe. All of them are counted.");

/// The consistency models and forbidden anomalies that the settings select.
#[derive(Debug)]
pub struct IsolationRequirements {
    /// The canonical names of the models.
    models: Vec<&'static str>,
    /// The anomalies that the settings name explicitly.
    pub anomalies: NameSet,
    /// The settings name these, but the checks never find them.
    pub unjudged_anomalies: Vec<&'static str>,
    /// These sentences name the anomalies of which the checks find only some cases.
    blind_spots: Vec<String>,
    /// All anomalies that violate `models` or imply one of `anomalies`.
    pub proscribed: NameSet,
    pub budget: u64,
    /// The number of cases to describe per anomaly.
    pub cases_max: usize,
}

impl IsolationRequirements {
    /// Fails if the settings name an unknown model or anomaly.
    pub fn from_settings(settings: &Settings) -> Result<Self, MalformedEvidence> {
        let models = settings.words("models").into_iter().map(models::canonical_model);
        let mut models = models.collect::<Result<Vec<_>, _>>().map_err(MalformedEvidence::new)?;
        let mut anomalies = NameSet::new();
        let mut unjudged_anomalies = Vec::new();
        let mut blind_spots = Vec::new();
        for name in settings.words("anomalies") {
            match NamedAnomaly::parse(name).map_err(MalformedEvidence::new)? {
                NamedAnomaly::Judged => {}
                NamedAnomaly::ProvedBy(proof) => {
                    anomalies.insert(proof.to_owned());
                    blind_spots.push(format!(
                        "The check looked only for those cases of {name} that are also {proof}."
                    ));
                }
                NamedAnomaly::Unjudged(name) => unjudged_anomalies.push(name),
                NamedAnomaly::OfModel(model) => models.push(model),
            }
            anomalies.insert(name.to_owned());
        }
        if models.is_empty() && anomalies.is_empty() {
            models.push("strict-serializable");
        }
        let mut proscribed = models::proscribed_by(&models);
        // Two different reads of a key in one transaction are a G-single, but the graph may hold only the first.
        if proscribed.contains("G-single-item") {
            proscribed.insert("internal".to_owned());
        }
        proscribed.extend(models::implying(&anomalies));
        let cases_max = usize::try_from(settings.count("cycles_max")).unwrap_or(usize::MAX);
        Ok(Self {
            models,
            anomalies,
            unjudged_anomalies,
            blind_spots,
            proscribed,
            budget: settings.count("budget"),
            cases_max,
        })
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

    pub fn proscribed_by_models(&self) -> NameSet {
        models::proscribed_by(&self.models)
    }

    /// Returns the models that no anomaly of transactions violates, unless `strict-serializable` includes them.
    pub fn unjudged_models(&self) -> Vec<&'static str> {
        let is_strict = self.models.contains(&"strict-serializable");
        self.models
            .iter()
            .copied()
            .filter(|model| !is_strict && models::proscribed_by(&[model]).is_empty())
            .collect()
    }

    /// Adds what the check doesn't look for with these requirements.
    pub fn add_blind_spots(&self, finding: Finding) -> Finding {
        let partly: Vec<&str> =
            self.models.iter().copied().filter(|model| models::PARTLY_JUDGED.contains(model)).collect();
        let is_partial = !partly.is_empty() && !self.proscribed.contains("G2-item");
        let partial = format!(
            "The check didn't look for all violations of {}; the stronger model `serializable` covers them.",
            join_and(&partly, "")
        );
        let finding =
            self.blind_spots.iter().fold(finding, |finding, text| finding.with_blind_spot(true, text));
        finding.with_blind_spot(is_partial, &partial).with_blind_spot(
            !self.proscribed.contains("G-single-item-realtime"),
            "The check didn't look for stale reads; it does with the model `strict-serializable`.",
        )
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
