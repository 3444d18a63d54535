//! An assignment as text for an address. It is stored nowhere else, so its fields must keep their order.

use crate::text::{self, LinkError};
use serde::{Deserialize, Serialize};

const TITLE_CHARS_MAX: usize = 200;
const NOTE_CHARS_MAX: usize = 4_000;
const ENTRIES_MAX: usize = 50;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    pub title: String,
    pub note: String,
    /// The slugs of the demos to watch first.
    pub demos: Vec<String>,
    /// The IDs of tasks, projects and stages.
    pub tasks: Vec<String>,
    pub offers_hints: bool,
    pub offers_solutions: bool,
    /// The links of version 0.3 end before this field, and so do all that don't set it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub demands_hunt: bool,
}

impl Assignment {
    /// The name of the parameter that holds an assignment.
    pub const PARAMETER: &str = "assignment";

    /// # Errors
    /// Returns a sentence for the teacher if something is missing or too long.
    pub fn encode(&self) -> Result<String, String> {
        self.validate()?;
        text::encode(self)
            .ok_or_else(|| "This assignment is too long for a link. Shorten its note.".to_owned())
    }

    /// Takes the encoded text, or any text around an address that holds it.
    ///
    /// # Errors
    /// Fails unless there is a whole assignment within all limits.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        let start = text.split_once(&format!("{}=", Self::PARAMETER)).map_or(text.trim(), |(_, rest)| rest);
        let mut parts = start.split(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter));
        let assignment: Self = text::decode_with_tail(parts.next().unwrap_or_default(), &[false.into()])?;
        assignment.validate().map_err(|_| LinkError::Malformed)?;
        Ok(assignment)
    }

    fn validate(&self) -> Result<(), String> {
        if self.title.trim().is_empty() || self.tasks.is_empty() {
            return Err("An assignment needs a title and at least one task.".to_owned());
        }
        for (subject, count, unit, max) in [
            ("title", self.title.chars().count(), "characters", TITLE_CHARS_MAX),
            ("note", self.note.chars().count(), "characters", NOTE_CHARS_MAX),
            ("assignment", self.tasks.len() + self.demos.len(), "tasks and demos", ENTRIES_MAX),
        ] {
            if count > max {
                return Err(format!("The {subject} has {count} {unit}, but the limit is {max}."));
            }
        }
        Ok(())
    }
}
