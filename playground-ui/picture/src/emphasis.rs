//! Chooses the things that a sentence is about. Their words take their colours, and the scene dims what the sentence doesn't name.

use crate::data::{TextNaming, sorted_by};
use crate::{Drawing, Hue};
use std::ops::Range;

/// More marks would compete for the reader's eye.
const MARKS_MAX: usize = 2;
/// Both labels and sentences about runs often have these words.
const ORDINARY_WORDS: &str = "abort ack all balance cache client commit data done down empty error free full get hit idle key keys \
    late leader lease lock log lost memory message miss new no node none ok old open put queue read reads request response \
    result sent server stale state store term time timeout token total up value version vote waits write writes yes";
const LIST_JOINS: [&str; 4] = [", ", " and ", " or ", ", and "];

/// A caption, or the message of a failed check.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Sentence {
    pub text: String,
    /// The words that the author has chosen to mark. Without them, the text decides.
    pub marks: Option<Vec<String>>,
}

impl Sentence {
    #[must_use]
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), marks: None }
    }

    /// Returns the text whose things stay in view, and aren't dimmed.
    #[must_use]
    pub fn subject(&self) -> String {
        self.marks.as_ref().map_or_else(|| self.text.clone(), |marks| marks.join("; "))
    }
}

/// The kinds of things that a sentence can name, the most telling one first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ThingKind {
    /// A value with a colour of its own. Everything in that colour belongs to it.
    Fact,
    Item,
    Process,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Thing {
    pub kind: ThingKind,
    pub label: String,
    pub hue: Option<Hue>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Mention {
    thing: Thing,
    /// The words for the thing, such as "entry 3" for the label 3.
    phrase: String,
    place: Range<usize>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkedWord {
    /// The word's bytes in the text.
    pub place: Range<usize>,
    pub hue: Option<Hue>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Emphasis {
    marked: Vec<Mention>,
    /// The things that the sentence names, marked or not.
    named: Vec<Thing>,
}

impl Emphasis {
    /// `picture` must have been drawn with the sentence's subject. `things` are those of the cluster.
    #[must_use]
    pub fn new(sentence: &Sentence, picture: Option<&Drawing>, things: Vec<Thing>) -> Self {
        let subject = sentence.subject();
        let mut mentions = find_mentions(&subject, picture, things);
        let named = mentions.iter().map(|mention| mention.thing.clone()).collect();
        if sentence.marks.is_some() {
            return Self { marked: mentions, named };
        }
        mentions.retain(|mention| mention.is_certain(&subject));
        let mentions = sorted_by(mentions, &|mention| mention.place.start);
        let is_list = |one: &Mention, next: &Mention| {
            let between = subject.get(one.place.end..next.place.start);
            one.thing.kind == next.thing.kind
                && one.thing.kind != ThingKind::Fact
                && between.is_some_and(|between| LIST_JOINS.contains(&between))
        };
        // A list such as "n1 and n2" counts as one thing.
        let lists = Vec::from_iter(mentions.chunk_by(is_list));
        let lists = sorted_by(lists, &|list| list[0].thing.kind as usize);
        Self { marked: lists.into_iter().take(MARKS_MAX).flatten().cloned().collect(), named }
    }

    /// Returns the marked words of a text, in their order.
    #[must_use]
    pub fn words_in(&self, text: &str) -> Vec<MarkedWord> {
        let naming = TextNaming::new(text);
        let mut words = Vec::<MarkedWord>::new();
        for Mention { thing, phrase, .. } in &self.marked {
            for place in naming.places(phrase, "") {
                if words.iter().all(|other| other.place.end <= place.start || place.end <= other.place.start)
                {
                    words.push(MarkedWord { place, hue: thing.hue });
                }
            }
        }
        sorted_by(words, &|word| word.place.start)
    }

    /// Returns whether something with this label or this colour is marked.
    pub(crate) fn marks(&self, label: &str, hue: Option<Hue>) -> bool {
        self.marked.iter().any(|Mention { thing, .. }| {
            thing.label == label || (thing.kind == ThingKind::Fact && thing.hue == hue)
        })
    }

    /// Returns whether something with this label or this colour must not be dimmed.
    pub(crate) fn spares(&self, label: &str, hue: Option<Hue>) -> bool {
        self.marks(label, hue) || self.named.iter().any(|thing| thing.label == label)
    }
}

impl Mention {
    /// A word such as "lock" or "accepted" may mean something else than the label does, unless it has a colour or quotes.
    fn is_certain(&self, text: &str) -> bool {
        let word = self.phrase.to_lowercase();
        let is_participle = word.len() > 4 && (word.ends_with("ed") || word.ends_with("ing"));
        let is_ordinary = is_participle || ORDINARY_WORDS.split_whitespace().any(|ordinary| ordinary == word);
        let is_quoted = text[..self.place.start].ends_with(['"', '\'', '`', '“']);
        !is_ordinary || is_quoted || self.thing.kind == ThingKind::Fact
    }
}

/// Returns the first mention of each thing.
fn find_mentions(text: &str, picture: Option<&Drawing>, things: Vec<Thing>) -> Vec<Mention> {
    let naming = TextNaming::new(text);
    let mut mentions = Vec::<Mention>::new();
    let mut add = |thing: Thing, place: Option<Range<usize>>| {
        let is_new = |place: &Range<usize>| {
            mentions.iter().all(|known| known.place.end <= place.start || place.end <= known.place.start)
        };
        if let Some(place) = place.filter(is_new) {
            mentions.push(Mention { thing, phrase: text[place.clone()].to_owned(), place });
        }
    };
    for thing in things {
        let place = naming.places(&thing.label, "").into_iter().next();
        add(thing, place);
    }
    for (drawing, name) in
        picture.iter().flat_map(|drawing| drawing.names.iter().map(move |name| (drawing, name)))
    {
        add(drawing.thing(&name.label), name.places.first().cloned());
    }
    mentions
}
