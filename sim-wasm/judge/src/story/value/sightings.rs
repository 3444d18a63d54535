//! Finds a value in variables, in messages and in the lines of a file. A text can hold JSON or anything else, so it is
//! split into words, and not parsed.

use super::FollowedValue;
use crate::story::attributes::attributes;
use engine::Disk;
use std::borrow::Cow;
use trace::{ObjectKind, Payload, Snapshot, SnapshotValue, ValueShape};

/// These fields hold no copy of a value. In a `cas`, `from` only mentions one.
const IGNORED_FIELDS: [&str; 8] = ["type", "msg_id", "in_reply_to", "code", "text", "key", "offset", "from"];
/// A counter that reaches a number has passed its neighbours. That tells it from a client's value.
const NEIGHBOUR_DISTANCE: u64 = 2;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum ValuePlace {
    /// A variable, or its part for another node, as in `pending["n1"]`.
    Variable(String),
    File(String),
}

impl ValuePlace {
    pub fn variable(&self) -> Option<&str> {
        match self {
            Self::Variable(path) => Some(path),
            Self::File(_) => None,
        }
    }

    pub fn describe(&self) -> String {
        match self {
            Self::Variable(path) => format!("`{path}`"),
            Self::File(name) => format!("the file `{name}`"),
        }
    }
}

/// One occurrence on a node of the followed value, or of a number next to it.
#[derive(Debug, Clone)]
pub struct Sighting {
    pub(super) place: ValuePlace,
    pub(super) word: String,
}

/// The closest keys above a word.
#[derive(Debug, Clone, Copy, Default)]
struct WordContext<'a> {
    field: &'a str,
    /// A key that is the name of a node.
    peer: Option<&'a str>,
}

impl<'a> WordContext<'a> {
    fn enter(&mut self, key: &'a str) {
        if key.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok()) {
            self.peer = Some(key);
        } else if !key.contains(|next: char| next.is_ascii_digit()) {
            self.field = key;
        }
    }
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || "_.-".contains(character)
}

pub fn first_word(text: &str) -> Option<&str> {
    words_in_context(text, WordContext::default()).first().map(|placed| placed.word)
}

struct PlacedWord<'a> {
    word: &'a str,
    context: WordContext<'a>,
}

fn words_in_context<'a>(text: &'a str, start: WordContext<'a>) -> Vec<PlacedWord<'a>> {
    let mut words = Vec::new();
    let mut context = start;
    // A file can hold anything, so its brackets needn't match.
    let mut outer_contexts = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let word_length = rest.find(|next| !is_in_word(next)).unwrap_or(rest.len());
        let (token, after) = rest.split_at(word_length.max(first.len_utf8()));
        match first {
            '[' | '{' | '(' => outer_contexts.push(context),
            ']' | '}' | ')' => context = outer_contexts.pop().unwrap_or(start),
            ',' | '\n' => context = outer_contexts.last().copied().unwrap_or(start),
            _ if word_length > 0 => {
                words.push(PlacedWord { word: token.trim_end_matches('.'), context });
                if after.trim_start_matches(['"', '\'', '\\']).starts_with([':', '=']) {
                    context.enter(token);
                }
            }
            _ => {}
        }
        rest = after;
    }
    words
}

type WordVisitor<'v> = dyn FnMut(&str, WordContext<'_>) + 'v;

/// Visits the text of every key and scalar.
fn visit_texts<'a>(value: SnapshotValue<'a>, context: WordContext<'a>, visit: &mut WordVisitor<'_>) {
    let text = match value.unwrapped().shape() {
        ValueShape::Text(text) => Cow::Borrowed(text),
        ValueShape::Bytes(bytes) => String::from_utf8_lossy(bytes),
        ValueShape::List | ValueShape::Tuple | ValueShape::Set => {
            return value.items().for_each(|item| visit_texts(item, context, visit));
        }
        ValueShape::Object(header) if header.kind == ObjectKind::Machinery => return,
        ValueShape::Dict | ValueShape::Object(_) => {
            for (key, entry) in value.pairs() {
                visit_texts(key, context, visit);
                let mut inner = context;
                key.as_text().into_iter().for_each(|key| inner.enter(key));
                visit_texts(entry, inner, visit);
            }
            return;
        }
        _ => Cow::Owned(value.unwrapped().key_text()),
    };
    visit(&text, context);
}

impl FollowedValue {
    fn is_same_or_neighbour(&self, word: &str) -> bool {
        match (self.word.parse::<i64>(), word.parse::<i64>()) {
            (Ok(own), Ok(other)) => own.abs_diff(other) <= NEIGHBOUR_DISTANCE,
            _ => word == self.word,
        }
    }

    fn find_in<'a>(&self, text: &'a str, start: WordContext<'a>) -> Vec<PlacedWord<'a>> {
        let mut words = words_in_context(text, start);
        words.retain(|PlacedWord { word, context }| {
            self.is_same_or_neighbour(word) && !IGNORED_FIELDS.contains(&context.field)
        });
        words
    }

    /// Returns each occurrence of the value, or of a number next to it.
    pub(super) fn words_in_message(&self, payload: &Payload) -> Vec<String> {
        let text = match payload {
            Payload::Body(body) => &body.to_json(),
            Payload::Text(text) => text,
        };
        self.find_in(text, WordContext::default()).into_iter().map(|placed| placed.word.to_owned()).collect()
    }

    pub fn is_in(&self, payload: &Payload) -> bool {
        self.count_in(payload) > 0
    }

    pub fn count_in(&self, payload: &Payload) -> usize {
        self.words_in_message(payload).iter().filter(|word| **word == self.word).count()
    }

    /// Returns `None` if the variables are too large to read whole.
    pub fn sightings_on_node(
        &self,
        variables: Option<&Snapshot>,
        disk: Option<&Disk>,
    ) -> Option<Vec<Sighting>> {
        if variables.is_some_and(|variables| variables.root().is_cut_short()) {
            return None;
        }
        let mut found = Vec::new();
        for (name, value) in variables.map(|variables| attributes(variables.root())).unwrap_or_default() {
            visit_texts(value, WordContext::default(), &mut |text, start| {
                for PlacedWord { word, context } in self.find_in(text, start) {
                    let part = context.peer.map_or(String::new(), |peer| format!("[{peer:?}]"));
                    found.push(Sighting {
                        place: ValuePlace::Variable(format!("{name}{part}")),
                        word: word.to_owned(),
                    });
                }
            });
        }
        let Some(disk) = disk else { return Some(found) };
        for file in disk.list() {
            let text = String::from_utf8_lossy(disk.content(file).expect("the disk has listed this file"));
            for PlacedWord { word, .. } in self.find_in(&text, WordContext::default()) {
                found.push(Sighting { place: ValuePlace::File(file.to_owned()), word: word.to_owned() });
            }
        }
        Some(found)
    }
}
