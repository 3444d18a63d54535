//! Names, folds and describes the rows of a picture.

use super::canvas::{MARGIN, MORE, PaintLayer, PictureCanvas};
use super::fold::{FoldedPart, fold, largest};
use super::item::{PictureItem, PictureRow};
use super::text::Font;
use super::topic::GroupTopic;

const DESCRIBED_MAX: f64 = 64.0;

impl PictureCanvas<'_> {
    /// Returns where the rows begin, right of their names.
    pub fn gutter(&self, rows: &[PictureRow<'_>]) -> f64 {
        let widest = largest(rows.iter().map(|row| row.indent + row.name.width(true)));
        MARGIN + if widest > 0.0 { widest.min(self.right * 0.3) + 10.0 } else { 0.0 }
    }

    /// A name with a note needs a row that is 26 px high.
    pub fn row_name(&mut self, row: &PictureRow<'_>, gutter: f64, y: f64) {
        let x = MARGIN + row.indent;
        let name = &row.name;
        let room = gutter - 10.0 - x;
        let lift = if name.note.is_empty() || name.label.is_empty() { 0.0 } else { 6.5 };
        let is_down = !row.is_running && !row.items.is_empty() && row.items.iter().all(|item| item.is_down);
        self.item_group(&format!("row {}", name.label), name, if is_down { "d-down" } else { "" }, x, y);
        self.set_topic(GroupTopic { is_row_name: true, ..GroupTopic::of(name, false) });
        self.is_in_named_row = name.is_named;
        let label = Font::NAME.shorten(&name.label, room);
        self.text(Font::NAME, x, y - lift, &label);
        self.text(Font::SMALL_START, x, y + lift, &Font::SMALL.shorten(&name.note, room));
    }

    pub fn fold_rows(
        &mut self,
        rows: &[PictureRow<'_>],
        room: f64,
        height: &dyn Fn(usize) -> f64,
    ) -> Vec<FoldedPart> {
        let parts = fold(&rows.iter().map(PictureRow::urgency).collect::<Vec<_>>(), room, MORE, height);
        for (index, row) in rows.iter().enumerate() {
            if row.is_mentioned && !parts.contains(&FoldedPart::Shown(index)) {
                self.drawing.folded_names.push(row.name.label.clone());
            }
        }
        parts
    }

    /// Says that a row or a picture has no items, so that it doesn't look broken.
    pub fn empty(&mut self, font: Font, x: f64, y: f64) {
        self.group(PaintLayer::Back, "empty", "d-faded", x, y);
        self.text(font, x, y, "empty");
    }

    /// Writes a line such as "+3 rows".
    pub fn more(&mut self, count: usize, noun: &str) {
        self.drawing.folded += count;
        self.background("more");
        let text = format!("+{}", trace::pluralize(count, noun));
        self.text(Font::SMALL_START, MARGIN, self.top + 7.0, &text);
        self.top += MORE;
    }

    /// Adds a line to the picture's text. Of very many items it lists the urgent ones and both ends.
    pub fn describe(&mut self, name: &str, items: &[PictureItem<'_>], text: &dyn Fn(usize) -> String) {
        let urgency = |(index, item): (usize, &PictureItem<'_>)| {
            item.urgency().max(u8::from(index == 0 || index + 1 == items.len()))
        };
        let parts =
            fold(&items.iter().enumerate().map(urgency).collect::<Vec<_>>(), DESCRIBED_MAX, 1.0, &|_| 1.0);
        let texts = parts.into_iter().map(|part| match part {
            FoldedPart::Shown(index) => text(index),
            FoldedPart::Hidden(range) => format!("{} more", range.len()),
        });
        let texts = if items.is_empty() { "empty".to_owned() } else { texts.collect::<Vec<_>>().join(", ") };
        self.drawing.lines.push(if name.is_empty() { texts } else { format!("{name}: {texts}") });
    }
}
