//! Resolves a name from the command line: a check, a model of `linearizable`, or another tool's spelling of
//! either.

use crate::CheckFamilies;
use checkers::formats::Format;
use checkers::{Check, likely_typo_of};
use settings::{Setting, SettingType};
use trace::Value;

#[derive(Debug, Clone)]
pub struct SelectedCheck<'a> {
    pub check: &'a Check,
    pub options: Vec<(String, Value)>,
}

/// The models of this check can be named in place of a check.
const LINEARIZABLE: &str = "linearizable";

/// Names of Jepsen and Knossos, and what they mean here. Anyone may release Knossos's mutex, so it is a
/// semaphore with one permit and not a `lock`.
const ALIASES: [(&str, &str); 3] = [("set-full", "g_set"), ("mutex", "semaphore"), ("fifo-queue", "queue")];

impl<'a> SelectedCheck<'a> {
    /// Finds the check or model called `word`.
    ///
    /// # Errors
    /// Returns a message with a suggestion if the name is unknown.
    pub fn resolve(
        checks: CheckFamilies<'a>,
        word: &str,
        options: &[(String, Value)],
    ) -> Result<Self, String> {
        let alias = ALIASES.iter().find(|(alias, _)| *alias == word.replace('_', "-"));
        let word = alias.map_or(word, |(_, name)| name);
        // Maelstrom's names contain dashes, which Python names can't.
        let spellings = [word.to_owned(), word.replace('-', "_")];
        if let Some(check) = spellings.iter().find_map(|name| find(checks, name)) {
            return Ok(Self { check, options: with_lists(check, options) });
        }
        let models = models(checks);
        let spellings = [word.to_owned(), word.replace('_', "-")];
        let model = spellings.iter().find(|name| models.contains(&name.as_str()));
        if let (Some(model), Some(check)) = (model, find(checks, LINEARIZABLE)) {
            let model = ("model".to_owned(), Value::text(model.as_str()));
            return Ok(Self { check, options: [model].into_iter().chain(options.iter().cloned()).collect() });
        }
        let names = checks.iter().flat_map(|family| family.checks).map(|check| check.name);
        let suggestion = likely_typo_of(word, names.chain(models).chain(ALIASES.map(|(alias, _)| alias)));
        let suggestion = suggestion.map_or(String::new(), |name| format!(" did you mean \"{name}\"?"));
        Err(format!("there is no check or model \"{word}\";{suggestion} --help lists them"))
    }
}

/// `--set models=a,b` is easier to type in a shell than a list in JSON.
fn with_lists(check: &Check, options: &[(String, Value)]) -> Vec<(String, Value)> {
    let mut options = options.to_vec();
    for (name, value) in &mut options {
        let takes_words =
            |setting: &Setting| setting.name == name && matches!(setting.value_type, SettingType::Words);
        if let Some(text) = value.as_text().filter(|_| check.settings.iter().any(takes_words)) {
            // A shell removes the quotes from `["a","b"]`.
            let words = text.split([',', ' ', '[', ']']).filter(|word| !word.is_empty());
            *value = Value::List(words.map(Value::text).collect());
        }
    }
    options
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

/// Returns the help text that lists all checks, models and formats.
#[must_use]
pub fn list_checks(checks: CheckFamilies<'_>) -> String {
    let mut lines = vec!["Checks:".to_owned()];
    for family in checks {
        let names: Vec<&str> = family.checks.iter().map(|check| check.name).collect();
        lines.push(format!("    {}: {}", family.name, names.join(", ")));
    }
    lines.push(format!("Models of {LINEARIZABLE}:\n    {}", models(checks).join(", ")));
    let aliases = ALIASES.map(|(alias, name)| format!("{alias} ({name})"));
    lines.push(format!("Other names:\n    {}", aliases.join(", ")));
    lines.push("Formats:".to_owned());
    let formats = Format::ALL.map(|format| format!("    {:<9} {}", format.name(), format.description()));
    lines.extend(formats);
    lines.join("\n")
}
