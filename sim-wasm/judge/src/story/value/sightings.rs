//! Finds a value in JSON, in Python's notation or in the lines of a file, without parsing any of them strictly.

use super::FollowedValue;
use crate::story::changes::{has_mailbox, variable_text};
use engine::Disk;
use trace::Variable;

const IGNORED_FIELDS: [&str; 7] = ["type", "msg_id", "in_reply_to", "code", "text", "key", "offset"];
/// A counter that reaches a number has passed its neighbours. That tells it from a client's value.
const NEIGHBOUR_DISTANCE: u64 = 2;

/// A number or a word in a text.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct TextScalar<'a> {
    pub text: &'a str,
    pub is_key: bool,
    /// The closest key above it that is the name of a field.
    field: &'a str,
    /// The closest key above it that is the name of a node.
    peer: Option<&'a str>,
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || "_.-".contains(character)
}

pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next| !is_in_word(next))
        .map(|word| word.trim_end_matches('.'))
        .filter(|word| !word.is_empty())
}

pub fn scalars(text: &str) -> Vec<TextScalar<'_>> {
    let (mut found, mut outer, mut context, mut rest) = (Vec::new(), Vec::new(), TextScalar::default(), text);
    while let Some(first) = rest.chars().next() {
        let (word, after) =
            rest.split_at(rest.find(|next| !is_in_word(next)).unwrap_or(rest.len()).max(first.len_utf8()));
        let is_key = is_in_word(first) && after.trim_start_matches(['"', '\'', '\\']).starts_with([':', '=']);
        match first {
            '[' | '{' | '(' => outer.push(context),
            ']' | '}' | ')' => context = outer.pop().unwrap_or_default(),
            ',' | '\n' => context = outer.last().copied().unwrap_or_default(),
            _ if is_in_word(first) && !IGNORED_FIELDS.contains(&context.field) => {
                found.push(TextScalar { text: word, is_key, ..context });
            }
            _ => {}
        }
        if is_key && !word.contains(|next: char| next.is_ascii_digit()) {
            context.field = word;
        } else if is_key && word.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok()) {
            context.peer = Some(word);
        }
        rest = after;
    }
    found
}

#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ValuePlace {
    pub is_file: bool,
    /// The name of a variable or a file. It is empty for a message.
    pub name: String,
    /// The part of a variable that belongs to another node, as in `pending["n1"]`.
    pub peer: Option<String>,
}

impl ValuePlace {
    pub fn describe(&self) -> String {
        match &self.peer {
            _ if self.is_file => format!("the file `{}`", self.name),
            Some(peer) => format!("`{}[{peer:?}]`", self.name),
            None => format!("`{}`", self.name),
        }
    }
}

/// One occurrence of the followed value, or of a number next to it.
#[derive(Debug, Clone)]
pub struct Sighting {
    pub(super) place: ValuePlace,
    /// The field, and whether the occurrence is a key.
    pub(super) role: (String, bool),
    pub(super) text: String,
}

impl FollowedValue {
    pub(super) fn sightings_in(&self, text: &str, name: &str, is_file: bool) -> Vec<Sighting> {
        let number = self.text.parse::<i64>().ok();
        let is_near = |text: &str| {
            number.zip(text.parse().ok()).is_some_and(|(a, b)| a.abs_diff(b) <= NEIGHBOUR_DISTANCE)
        };
        let found =
            scalars(text).into_iter().filter(|scalar| scalar.text == self.text || is_near(scalar.text));
        let sighting = |scalar: TextScalar<'_>| Sighting {
            place: ValuePlace {
                is_file,
                name: name.to_owned(),
                peer: scalar.peer.filter(|_| !is_file).map(str::to_owned),
            },
            role: (scalar.field.to_owned(), scalar.is_key),
            text: scalar.text.to_owned(),
        };
        found.map(sighting).collect()
    }

    /// Returns `None` if a collection is too large to read whole.
    pub fn sightings_on_node(&self, variables: &[Variable], disk: Option<&Disk>) -> Option<Vec<Sighting>> {
        let mut found = Vec::new();
        for variable in variables.iter().filter(|variable| !has_mailbox(variable)) {
            let text = Some(variable_text(variable)).filter(|text| !text.ends_with('…'))?;
            found.extend(self.sightings_in(&text, &variable.name, false));
        }
        for file in disk.iter().flat_map(|disk| disk.list()) {
            found.extend(self.sightings_in(&String::from_utf8_lossy(disk?.content(file)?), file, true));
        }
        Some(found)
    }
}
