//! Knows which item each group of a drawing shows. So a finished drawing can be dimmed, or compared with another one.

use super::chart::subject_of;
use super::drawing::{Drawing, DrawnShape};
use super::item::{ItemTone, PictureItem};
use crate::numeral::is_number;
use crate::{DrawnPoint, Emphasis, Hue, Thing, ThingKind};

/// Viewers overlook a smaller distance between two pictures that stand side by side.
const VISIBLE_DISTANCE: f64 = 12.0;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct GroupTopic {
    pub label: String,
    pub hue: Option<Hue>,
    pub is_row_name: bool,
    pub(super) is_named: bool,
    /// The text names the item, its row or its column, or the item shows what is wrong.
    pub(super) is_spared: bool,
    pub(super) tone: ItemTone,
    pub(super) landmarks: Vec<DrawnPoint>,
}

impl GroupTopic {
    pub(super) fn of(item: &PictureItem<'_>, is_spared: bool) -> Self {
        Self {
            label: subject_of(&item.label).to_owned(),
            hue: item.color,
            is_row_name: false,
            is_named: item.is_named,
            is_spared: item.is_named || is_spared || matches!(item.tone, ItemTone::Bad | ItemTone::Marked),
            tone: item.tone,
            landmarks: Vec::new(),
        }
    }

    fn looks_like(&self, other: &Self) -> bool {
        let is_near = |(one, other): (&DrawnPoint, &DrawnPoint)| one.distance(*other) < VISIBLE_DISTANCE;
        (self.tone, self.hue, &self.label) == (other.tone, other.hue, &other.label)
            && self.landmarks.iter().zip(&other.landmarks).all(is_near)
    }
}

impl Drawing {
    pub(crate) fn topics(&self) -> impl Iterator<Item = &GroupTopic> {
        self.groups.iter().filter_map(|group| group.topic.as_ref())
    }

    /// Describes the item with this label. It has a colour if all items with this label agree on one.
    pub(crate) fn thing(&self, label: &str) -> Thing {
        let mut hues =
            self.topics().filter(|topic| topic.label == label && !topic.is_row_name).map(|topic| topic.hue);
        let hue = hues.next().flatten().filter(|first| hues.all(|hue| hue == Some(*first)));
        let is_fact = hue.is_some() && hue == self.palette.owned_by(label) && !is_number(label);
        Thing { kind: if is_fact { ThingKind::Fact } else { ThingKind::Item }, label: label.to_owned(), hue }
    }

    /// Returns the named labels that are folded away or left out.
    pub fn hidden_names(&self) -> impl Iterator<Item = &str> {
        let is_written = |label: &str| {
            self.labels()
                .iter()
                .any(|drawn| drawn.text == label || drawn.text.split([':', ' ']).any(|word| word == label))
        };
        // An item is in view even if its label is shortened.
        let is_drawn = |label: &str| self.topics().any(|topic| topic.label == subject_of(label));
        let labels = self.names.iter().map(|name| name.label.as_str());
        // A row is missing even if a note or a cell has its name.
        let rows = self.folded_names.iter().map(String::as_str);
        let is_row = |label: &str| self.folded_names.iter().any(|row| row == label);
        rows.chain(labels.filter(move |label| !is_row(label) && !is_drawn(label) && !is_written(label)))
    }

    /// Dims the items that the sentence doesn't name. A sentence that marks only rows dims only the names of the others,
    /// because it is rarely about one row alone.
    #[must_use]
    pub fn emphasized(mut self, emphasis: &Emphasis) -> Self {
        // A number can be the label of other items too, such as a vote beside "term 4".
        let is_marked =
            |topic: &GroupTopic| emphasis.marks(if topic.is_named { &topic.label } else { "" }, topic.hue);
        let has_marked_row = self.topics().any(|topic| topic.is_row_name && is_marked(topic));
        let has_marked_item = self.topics().any(|topic| !topic.is_row_name && is_marked(topic));
        for group in &mut self.groups {
            if has_marked_item {
                // The marks of changes would compete with the sentence.
                group.shapes.retain(|shape| {
                    !matches!(shape, DrawnShape::Path { class: "d-changed" | "d-edge d-glow", .. })
                });
            }
            let Some(topic) = &group.topic else { continue };
            let has_rival = if topic.is_row_name { has_marked_row } else { has_marked_item };
            if is_marked(topic) {
                group.class += " d-named";
            } else if has_rival && !topic.is_spared {
                group.class += " d-dim";
            }
        }
        self
    }

    /// Returns whether a viewer would see a difference between two pictures that share their axes and colours.
    #[must_use]
    pub fn differs_visibly(&self, other: &Self) -> bool {
        let has_own_item = |one: &Self, other: &Self| {
            one.topics().any(|topic| !other.topics().any(|candidate| topic.looks_like(candidate)))
        };
        has_own_item(self, other) || has_own_item(other, self)
    }
}
