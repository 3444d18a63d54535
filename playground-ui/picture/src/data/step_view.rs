//! Chooses the one view that a step shows in a frame without room for more: the cluster, or the picture of the data.
//!
//! The choice uses only what is known before the step plays, so the view is the same from the question to the result.

use super::item::field;
use super::{DrawingOptions, draw_picture, pictures_of, set_of};
use crate::ClusterCast;
use std::collections::BTreeSet;
use trace::{Trace, Value};

/// Every cluster shows these things.
const CLUSTER_WORDS: &str = "message send network partition link cut crash pause restart timer heartbeat timeout vote elect leader follower star";
/// A sentence with one of these words points at the picture, which counts as much as this many other words.
const POINTING_WORDS: &str = "picture table column chart bar dashed solid faded marked";
const POINTING_WEIGHT: usize = 3;
/// The text of a picture and a sentence share these words by chance.
const SMALL_WORDS: &str = "the and for that this each with from its has have are was not all any how what which one two now than but node changed only get";
/// So many pictures fit into one view. Each side of a pair has half the room.
const TOGETHER_MAX: usize = 2;
/// Words that begin with the same letters count as forms of one word, such as "elects" and "election".
const STEM_LETTERS: usize = 5;

pub struct StepSubject<'a> {
    /// The text, the question and the result of the step.
    pub words: &'a str,
    /// The picture with which the words are compared.
    pub data: &'a Value,
    pub is_pair: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub struct StepView {
    pub shows_cluster: bool,
    /// The picture to show if there are too many for one view.
    picture: PictureIdentity,
    together_max: usize,
}

/// Pictures come and go, and their titles can change. So each of these fields can find a picture again.
#[derive(Debug, Clone, PartialEq)]
struct PictureIdentity {
    title: Value,
    kind: Value,
    index: usize,
}

impl StepView {
    /// The view that has more of the step's words wins, and the cluster wins a tie. An author who has put the picture first
    /// has made the choice already.
    #[must_use]
    pub fn choose(trace: &Trace, cast: &ClusterCast, subject: &StepSubject<'_>) -> Self {
        let data = subject.data;
        // Both views have the names of the processes.
        let names = Vec::from_iter(trace.processes.iter().map(|process| process.name.as_str())).join(" ");
        let ignored = stems(&format!("{SMALL_WORDS} {names}"));
        let mut words = stems(subject.words);
        words.retain(|word| !ignored.contains(word));
        let score = |text: &str| stems(text).iter().filter(|stem| words.contains(*stem)).count();
        let text_of = |data: &Value| draw_picture(data, &DrawingOptions::default()).to_text();
        let best = pictures_of(data).enumerate().max_by_key(|(_, picture)| score(&text_of(picture)));
        let (place, picture) = best.unwrap_or((0, &Value::Null));
        let is_data_first = subject.is_pair || cast.is_picture_first || cast.is_picture_alone;
        let data_score = score(&text_of(data)) + POINTING_WEIGHT * score(POINTING_WORDS);
        let titles = cast.looks.tiers.iter().map(|tier| &tier.title);
        let own_words = cast.looks.words.values().chain(titles);
        let cluster_score = score(&own_words.fold(CLUSTER_WORDS.to_owned(), |all, word| all + " " + word));
        // A word that neither view has can still appear in the picture, which gets new labels while the step plays.
        let is_about_cluster = *data == Value::Null || cluster_score >= data_score.max(1);
        Self {
            shows_cluster: !is_data_first && is_about_cluster,
            picture: PictureIdentity::of(picture, place),
            together_max: if subject.is_pair { TOGETHER_MAX / 2 } else { TOGETHER_MAX },
        }
    }

    /// Returns the picture that the view shows, or `None` if it shows all of them.
    #[must_use]
    pub fn only_picture<'a>(&self, data: &'a Value) -> Option<&'a Value> {
        pictures_of(data).nth(self.place_in(data)?)
    }

    /// Returns `None` if this view shows all pictures.
    #[must_use]
    pub fn next_picture(&self, data: &Value) -> Option<Self> {
        let place = (self.place_in(data)? + 1) % pictures_of(data).count();
        Some(Self { picture: PictureIdentity::of(pictures_of(data).nth(place)?, place), ..*self })
    }

    /// Goes from the cluster to the data, or back.
    #[must_use]
    pub fn switched(self) -> Self {
        Self { shows_cluster: !self.shows_cluster, ..self }
    }

    fn place_in(&self, data: &Value) -> Option<usize> {
        let likeness = |&(place, picture): &(usize, &Value)| {
            let PictureIdentity { title, kind, index } = &self.picture;
            [field(picture, "title") == title, field(picture, "kind") == kind, place == *index]
        };
        let (place, _) = pictures_of(data).enumerate().max_by_key(likeness)?;
        (pictures_of(data).count() > self.together_max).then_some(place)
    }
}

impl PictureIdentity {
    fn of(picture: &Value, index: usize) -> Self {
        Self { title: field(picture, "title").clone(), kind: field(picture, "kind").clone(), index }
    }
}

/// Leaves out numbers and the shortest words, which say nothing about a subject.
fn stems(text: &str) -> BTreeSet<String> {
    let words = text.split(|letter: char| !letter.is_alphabetic()).filter(|word| word.chars().count() > 2);
    set_of(words.map(|word| {
        word.trim_end_matches('s').chars().take(STEM_LETTERS).collect::<String>().to_ascii_lowercase()
    }))
}
