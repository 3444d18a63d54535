//! Reads items and rows from plain data, chooses their colours, and finds those that a text names.

use super::naming::TextNaming;
use super::scale::AxisExtent;
use super::text::{Font, printable, spaced, text_of};
use crate::{Hue, Palette};
use std::collections::BTreeMap;
use trace::Value;

const NAMED_MAX: usize = 3;

/// A missing field reads as `None` does.
pub fn field<'a>(value: &'a Value, name: &str) -> &'a Value {
    value.get(name).unwrap_or(&Value::Null)
}

/// A single value counts as a list of one.
pub fn list(value: &Value) -> &[Value] {
    match value {
        Value::Null => &[],
        Value::List(items) => items,
        _ => std::slice::from_ref(value),
    }
}

/// Returns the pairs of a field that must be a dict, if it is there at all.
pub fn pairs<'a>(data: &'a Value, name: &str) -> Result<&'a [(String, Value)], String> {
    match field(data, name) {
        Value::Map(pairs) => Ok(pairs),
        other if list(other).is_empty() => Ok(&[]),
        _ => Err(format!("\"{name}\" must be a dict")),
    }
}

/// The limit keeps sums and differences finite.
pub fn number(value: &Value) -> Option<f64> {
    match value {
        Value::Int(int) => Some(*int as f64),
        Value::Float(float) if float.is_finite() => Some(float.clamp(-1e40, 1e40)),
        _ => None,
    }
}

pub fn is_set(value: &Value, name: &str) -> bool {
    matches!(field(value, name), Value::Bool(true))
}

/// Reads a field that is either one value for all rows or a dict by row.
pub fn per_row<'a>(data: &'a Value, name: &str, row: &str) -> &'a Value {
    match field(data, name) {
        by_row @ Value::Map(_) => field(by_row, row),
        for_all => for_all,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ItemTone {
    Plain,
    Solid,
    Dashed,
    Faded,
    Marked,
    Bad,
}

impl ItemTone {
    const ALL: [Self; 6] = [Self::Plain, Self::Solid, Self::Dashed, Self::Faded, Self::Marked, Self::Bad];

    pub fn name(self) -> &'static str {
        ["plain", "solid", "dashed", "faded", "marked", "bad"][self as usize]
    }
}

#[derive(Debug, Clone)]
pub struct PictureItem<'a> {
    pub value: &'a Value,
    pub label: String,
    pub note: String,
    pub color: Option<Hue>,
    /// Whether a shape repeats the colour, because no text says what the colour does.
    pub has_symbol: bool,
    pub tone: ItemTone,
    /// The item's column, in the kinds that have columns.
    pub place: usize,
    pub is_changed: bool,
    /// Whether only crashed nodes have given this item.
    pub is_down: bool,
    /// Whether the caption or the failure message names this item.
    pub is_named: bool,
}

impl PictureItem<'_> {
    pub const CHANGED: u8 = 2;
    pub const MARKED: u8 = 3;
    pub const NAMED: u8 = 5;

    pub fn labelled(label: String) -> Self {
        let value = &Value::Null;
        let note = String::new();
        let tone = ItemTone::Plain;
        Self {
            value,
            label,
            note,
            color: None,
            tone,
            has_symbol: false,
            place: 0,
            is_changed: false,
            is_down: false,
            is_named: false,
        }
    }

    pub fn id(&self) -> String {
        self.value.get("id").map_or_else(|| self.label.clone(), text_of)
    }

    pub fn number(&self, name: &str) -> Result<f64, String> {
        number(field(self.value, name))
            .ok_or_else(|| format!("the item \"{}\" needs a number in \"{name}\"", self.label))
    }

    /// Folding hides the items with the lowest urgency first.
    pub fn urgency(&self) -> u8 {
        match self.tone {
            _ if self.is_named => Self::NAMED,
            ItemTone::Bad => Self::MARKED + 1,
            ItemTone::Marked => Self::MARKED,
            _ if self.is_changed => Self::CHANGED,
            _ => 0,
        }
    }

    /// Returns the width of the texts, with the note either below the label or after it.
    pub fn width(&self, is_stacked: bool) -> f64 {
        let label = Font::LABEL.width(&self.label);
        let note = Font::SMALL.width(&self.note);
        if is_stacked || note == 0.0 { label.max(note) } else { label + 4.0 + note }
    }

    pub fn class(&self) -> String {
        let color = self.color.map_or(String::new(), |color| format!(" {}", color.class()));
        format!("d-{}{color}{}", self.tone.name(), if self.is_down { " d-down" } else { "" })
    }

    pub fn describe(&self) -> String {
        let details = [
            (!self.note.is_empty(), self.note.as_str()),
            (self.tone != ItemTone::Plain, self.tone.name()),
            (self.is_changed, "changed"),
            (self.is_down, "last known"),
            (self.is_named, "named in the text"),
        ];
        let details: Vec<&str> = details.iter().filter(|(is_so, _)| *is_so).map(|(_, text)| *text).collect();
        if details.is_empty() {
            self.label.clone()
        } else {
            spaced(&self.label, &format!("({})", details.join(", ")))
        }
    }
}

pub struct PictureRow<'a> {
    /// The row's key in the data.
    pub key: &'a str,
    pub name: PictureItem<'a>,
    pub items: Vec<PictureItem<'a>>,
    pub indent: f64,
    /// Whether the sentence has the row's name, even if it doesn't mark it.
    pub is_mentioned: bool,
    /// Whether the row names a process that is up, although one that is down has drawn into it.
    pub is_running: bool,
}

impl PictureRow<'_> {
    pub fn urgency(&self) -> u8 {
        let own = if self.is_mentioned { PictureItem::NAMED } else { self.name.urgency() };
        self.items.iter().map(PictureItem::urgency).fold(own, u8::max)
    }
}

/// The text that gives its room to the rows: the notes below the pictures, or the second lines of the rows' names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum OmittedText {
    #[default]
    Nothing,
    Notes,
    SecondLines,
    SecondLinesAndNotes,
}

impl OmittedText {
    pub const fn has_notes(self) -> bool {
        matches!(self, Self::Notes | Self::SecondLinesAndNotes)
    }

    const fn has_second_lines(self) -> bool {
        matches!(self, Self::SecondLines | Self::SecondLinesAndNotes)
    }
}

/// What the pictures of one drawing share while their items are read.
#[derive(Debug, Clone, Default)]
pub struct PictureReader {
    pub naming: TextNaming,
    pub sentence: TextNaming,
    pub unit: String,
    pub omitted: OmittedText,
    /// How many items with each label the text has named, and whether some item is `bad`.
    named: BTreeMap<String, usize>,
    has_bad: bool,
    /// Labels that aren't marked although the text has them.
    ignored: Vec<String>,
    pub palette: Palette,
    /// The title of the picture that is being read.
    pub title: String,
    pub axes: Vec<AxisExtent>,
    /// The axes of the picture that stands beside this one.
    pub axes_beside: Vec<AxisExtent>,
}

impl PictureReader {
    pub fn item<'a>(&mut self, value: &'a Value) -> PictureItem<'a> {
        const FIELDS: [&str; 9] = ["id", "note", "tone", "color", "from", "at", "keys", "children", "points"];
        let label = match value.get("label") {
            Some(label) => text_of(label),
            None if FIELDS.iter().any(|name| value.get(name).is_some()) => String::new(),
            None => text_of(value),
        };
        let tone = field(value, "tone").as_text();
        let color = field(value, "color");
        // A `bad` arrow of a timeline is a lost message, which is no mistake.
        self.has_bad |= tone == Some("bad") && !matches!(field(value, "from"), Value::List(_));
        PictureItem {
            value,
            note: text_of(field(value, "note")),
            color: (*color != Value::Null).then(|| self.palette.assign(&text_of(color))),
            tone: ItemTone::ALL
                .into_iter()
                .find(|known| Some(known.name()) == tone)
                .unwrap_or(ItemTone::Plain),
            has_symbol: false,
            place: 0,
            is_changed: is_set(value, "changed"),
            is_down: is_set(value, "down"),
            is_named: self.names_item(&label, None),
            label,
        }
    }

    /// `None` leaves its place empty.
    pub fn items<'a>(&mut self, value: &'a Value) -> Vec<PictureItem<'a>> {
        let values = list(value).iter().enumerate().filter(|(_, value)| **value != Value::Null);
        values.map(|(place, value)| PictureItem { place, ..self.item(value) }).collect()
    }

    /// Reads items that show their ID if they have no label.
    pub fn nodes<'a>(&mut self, value: &'a Value) -> Vec<PictureItem<'a>> {
        let mut nodes = self.items(value);
        for node in nodes.iter_mut().filter(|node| node.value.get("label").is_none()) {
            node.label = node.id();
            node.is_named = self.names_item(&node.label, None);
        }
        nodes
    }

    /// Returns a row without items.
    pub fn row<'a>(&self, data: &Value, key: &'a str) -> PictureRow<'a> {
        let mut name = PictureItem::labelled(printable(key));
        if !self.omitted.has_second_lines() {
            name.note = text_of(field(field(data, "notes"), key));
        }
        name.is_named = self.names(key, &self.unit);
        let indent = 10.0 * number(per_row(data, "depths", key)).unwrap_or(0.0).clamp(0.0, 5.0);
        let is_mentioned = !self.sentence.places(key, &self.unit).is_empty();
        let is_running = is_set(field(data, "running"), key);
        PictureRow { key, name, items: Vec::new(), indent, is_mentioned, is_running }
    }

    /// A list in place of the dict is one row without a name.
    pub fn rows<'a>(&mut self, data: &'a Value) -> Result<Vec<PictureRow<'a>>, String> {
        let rows = match field(data, "rows") {
            row @ Value::List(_) => vec![("", row)],
            _ => pairs(data, "rows")?.iter().map(|(key, row)| (key.as_str(), row)).collect(),
        };
        Ok(rows
            .into_iter()
            .map(|(key, row)| PictureRow { items: self.items(row), ..self.row(data, key) })
            .collect())
    }

    /// A number follows the `head` of its column, or else the picture's unit.
    pub fn names_item(&mut self, label: &str, head: Option<&str>) -> bool {
        let is_named = !self.ignored.iter().any(|ignored| ignored == label)
            && self.names(label, head.unwrap_or(&self.unit));
        if is_named {
            *self.named.entry(label.to_owned()).or_default() += 1;
        }
        is_named
    }

    /// Stops marking the labels that too many items have, because such marks point at nothing. A picture with a `bad`
    /// item already shows what is wrong, so there a label must be unique. Returns whether to draw the picture again.
    pub fn ignore_vague_names(&mut self) -> bool {
        let named = std::mem::take(&mut self.named);
        let has_bad = self.has_bad;
        let count_max = if has_bad { 1 } else { NAMED_MAX };
        self.ignored =
            named.into_iter().filter(|(_, count)| *count > count_max).map(|(label, _)| label).collect();
        !self.ignored.is_empty()
    }

    /// Forgets the names of the previous picture, and keeps its colours.
    pub fn start_picture(&mut self) {
        self.has_bad = false;
        self.named = BTreeMap::new();
        self.ignored = Vec::new();
    }

    pub fn names(&self, label: &str, unit: &str) -> bool {
        self.naming.names(label, unit)
    }
}
