//! What a file is judged by: a check by its name, a model of `linearizable`, or the name that another tool has for it.

use crate::CheckFamilies;
use checkers::Check;
use checkers::formats::Format;
use trace::{SettingType, Value, nearest};

/// A check, and what is set about it.
#[derive(Debug, Clone)]
pub struct SelectedCheck<'a> {
    /// The check.
    pub check: &'a Check,
    /// What is set.
    pub options: Vec<(String, Value)>,
}

/// The check that has the models.
const LINEARIZABLE: &str = "linearizable";

impl<'a> SelectedCheck<'a> {
    /// Reads what was asked.
    ///
    /// # Errors
    /// When there is nothing of this name: a sentence that names what was probably meant.
    pub fn resolve(
        checks: CheckFamilies<'a>,
        word: &str,
        options: &[(String, Value)],
    ) -> Result<Self, String> {
        // Maelstrom's names have dashes, Python's cannot.
        let spellings = [word.to_owned(), word.replace('-', "_")];
        if let Some(check) = spellings.iter().find_map(|name| find(checks, name)) {
            return Ok(Self { check, options: options.to_vec() });
        }
        let models = models(checks);
        let spellings = [word.to_owned(), word.replace('_', "-")];
        let model = spellings.iter().find(|name| models.contains(&name.as_str()));
        if let (Some(model), Some(check)) = (model, find(checks, LINEARIZABLE)) {
            let model = ("model".to_owned(), Value::text(model.as_str()));
            return Ok(Self { check, options: [model].into_iter().chain(options.iter().cloned()).collect() });
        }
        let names = checks.iter().flat_map(|family| family.checks).map(|check| check.name);
        let suggestion = nearest(word, names.chain(models));
        Err(format!(
            "there is no check or model \"{word}\"; did you mean \"{suggestion}\"? --help lists them"
        ))
    }
}

fn find<'a>(checks: CheckFamilies<'a>, name: &str) -> Option<&'a Check> {
    checks.iter().flat_map(|family| family.checks).find(|check| check.name == name)
}

fn models(checks: CheckFamilies<'_>) -> Vec<&'static str> {
    let settings = find(checks, LINEARIZABLE).map_or(&[][..], |check| check.settings);
    let models = settings.iter().find(|setting| setting.name == "model").map(|setting| setting.value_type);
    match models {
        Some(SettingType::Choice { choices, .. }) => choices.to_vec(),
        _ => Vec::new(),
    }
}

/// All checks, models, names of other tools and formats, for people.
#[must_use]
pub fn list_checks(checks: CheckFamilies<'_>) -> String {
    let mut lines = vec!["Checks:".to_owned()];
    for family in checks {
        let names: Vec<&str> = family.checks.iter().map(|check| check.name).collect();
        lines.push(format!("    {}: {}", family.name, names.join(", ")));
    }
    lines.push(format!("Models of {LINEARIZABLE}:\n    {}", models(checks).join(", ")));
    lines.push("Formats:".to_owned());
    let formats = Format::ALL.map(|format| format!("    {:<9} {}", format.name(), format.description()));
    lines.extend(formats);
    lines.join("\n")
}
