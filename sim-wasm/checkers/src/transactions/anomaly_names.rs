//! Reads the name of an anomaly. Elle's tables (`consistency_model.clj`) have more names than the checks look for.

use super::models::{anomaly_names, canonical_model};
use spelling::distance;

/// Each has the anomaly that proves it, if the checks find one. Elle spells the first three in two ways.
const ELLE_ANOMALIES: [(&str, Option<&str>); 8] = [
    ("G-SI", Some("G-single")),
    ("G-SIa", None),
    ("G-SIb", Some("G-single")),
    ("G-cursor", Some("lost-update")),
    ("G-monotonic", None),
    ("G-MSR", None),
    ("G-update", None),
    ("predicate-read-miss", None),
];

/// The phenomena of Berenson et al. (A Critique of ANSI SQL Isolation Levels, 1995), with the nearest anomaly.
const PHENOMENA: [(&[&str], &str); 7] = [
    (&["P0", "dirty-write"], "G0"),
    (&["P1", "A1", "dirty-read"], "G1"),
    (&["P2", "A2", "fuzzy-read", "non-repeatable-read"], "G2-item"),
    (&["P3", "A3", "phantom"], "G2"),
    (&["P4", "P4C"], "lost-update"),
    (&["A5A", "read-skew"], "G-single"),
    (&["A5B"], "write-skew"),
];

#[derive(Debug, PartialEq, Eq)]
pub enum NamedAnomaly {
    Judged,
    /// The checks find only those cases that are also this anomaly.
    ProvedBy(&'static str),
    Unjudged(&'static str),
    /// Elle's `MODEL-cycle-exists` is any cycle that the model forbids.
    OfModel(&'static str),
}

impl NamedAnomaly {
    /// Short names that differ in one letter mean different things, so only a long one gets advice by its spelling.
    pub fn parse(name: &str) -> Result<Self, String> {
        if anomaly_names().any(|known| known == name) {
            return Ok(Self::Judged);
        }
        if let Some((known, proof)) =
            ELLE_ANOMALIES.iter().find(|(known, _)| *known == name.replace("GSI", "G-SI"))
        {
            return Ok(proof.map_or(Self::Unjudged(known), Self::ProvedBy));
        }
        if let Some(model) = name.strip_suffix("-cycle-exists") {
            return canonical_model(model).map(Self::OfModel);
        }
        let phenomenon =
            PHENOMENA.iter().find(|(names, _)| names.iter().any(|known| known.eq_ignore_ascii_case(name)));
        let is_typo =
            |known: &&str| distance(&known.to_lowercase(), &name.to_lowercase()) <= (name.len() / 6).min(2);
        let advice = match phenomenon.map(|(_, anomaly)| *anomaly).or_else(|| anomaly_names().find(is_typo)) {
            Some(anomaly) => format!("did you mean \"{anomaly}\"?"),
            None => "common ones are G0, G1a, G1b, G1c, G-single, G2-item and lost-update".to_owned(),
        };
        Err(format!("there is no anomaly \"{name}\"; {advice}"))
    }
}
