//! Completes the advice for a `KeyError` with what a replay has seen in the dict.

use super::format_exception;
use super::names::similar;
use crate::debug::show;
use crate::values::to_text;
use monty_types::CallArgs;
use trace::{Diagnostic, join_with_and};

/// Advice begins like this as long as the dict is unknown.
pub const NO_SUCH_KEY: &str = "The dict has no such key.";

const KEYS_SHOWN_MAX: usize = 8;
const KEY_CHARS_MAX: usize = 40;

/// A lookup that failed. All keys are written as in a program.
#[derive(Debug, Clone)]
pub struct MissedLookup {
    message: String,
    key: String,
    size: usize,
    first_keys: Vec<String>,
    /// The keys that lead to the missing one through nested dicts, if any do.
    path: Vec<String>,
}

impl MissedLookup {
    /// Reads a report of `prelude/lookups.py`.
    pub fn read(report: &CallArgs) -> Option<Self> {
        let keys = |index: usize| -> Option<Vec<String>> {
            Some(report.arg(index)?.items()?.into_iter().map(|key| show(key, KEY_CHARS_MAX)).collect())
        };
        Some(Self {
            message: format_exception("KeyError", &to_text(report.arg(0)?, 10 * KEY_CHARS_MAX)),
            key: show(report.arg(0)?, KEY_CHARS_MAX),
            size: report.arg(1)?.as_int()?.try_into().ok()?,
            first_keys: keys(2)?,
            path: keys(3)?,
        })
    }

    /// Returns `None` if the error is about another key.
    pub fn advice(&self, error: &Diagnostic) -> Option<String> {
        let general = error.advice.as_ref()?.strip_prefix(NO_SUCH_KEY)?.trim_start();
        let is_same = error.message.replace('\'', "") == self.message.replace('\'', "");
        is_same.then(|| format!("{} {}", self.content(), self.suggestion().as_deref().unwrap_or(general)))
    }

    fn content(&self) -> String {
        let shown: Vec<_> =
            self.first_keys.iter().take(KEYS_SHOWN_MAX).map(|key| format!("`{key}`")).collect();
        let listed = join_with_and(&shown);
        match self.size {
            0 => "The dict is empty.".to_owned(),
            1 => format!("The dict has only the key {listed}."),
            2..=KEYS_SHOWN_MAX => format!("The dict has only the keys {listed}."),
            size => format!("The dict has {size} other keys, such as {listed}."),
        }
    }

    fn suggestion(&self) -> Option<String> {
        let (key, bare) = (&self.key, self.key.trim_matches('"'));
        if let Some(twin) =
            self.first_keys.iter().find(|other| *other != key && other.trim_matches('"') == bare)
        {
            return Some(format!("`{key}` and `{twin}` are different keys, because one of them is text."));
        }
        if let [.., holder, _] = &self.path[..] {
            return Some(format!("`{key}` is inside `{holder}`. Did you mean `[{}]`?", self.path.join("][")));
        }
        // A key with a digit, such as "n10", is data and no misspelled field.
        let names: Vec<_> =
            self.first_keys.iter().filter_map(|key| key.strip_prefix('"')?.strip_suffix('"')).collect();
        let name = similar(bare, &names).filter(|_| !bare.contains(char::is_numeric))?;
        Some(format!("Did you mean `\"{name}\"`?"))
    }
}
