//! Lays out rows of boxes whose columns line up.

use super::canvas::{MARGIN, PADDING, PaintLayer, PictureCanvas, STACKED, STACKED_MIN};
use super::drawing::LabelArea;
use super::fold::{FoldedPart, fold, largest};
use super::item::{ItemTone, PictureItem, PictureRow};
use super::text::{Font, spaced};
use super::topic::GroupTopic;
use std::collections::BTreeMap;

const GAP: f64 = 5.0;
const HEAD: f64 = 19.0;
const MARKER: f64 = 34.0;
/// Labels up to this width are never shortened to make room for more columns.
const WIDTH_KEPT: f64 = 104.0;

#[derive(Clone, Copy, PartialEq)]
pub enum GridKind {
    Cells,
    Logs,
    Table,
}

#[derive(Clone, Default)]
pub struct GridColumn {
    pub head: String,
    pub urgency: u8,
    pub width: f64,
    /// A frame surrounds a conflict.
    pub is_framed: bool,
    pub is_named: bool,
    /// Whether most rows have an item here, so that a missing one is a difference.
    pub is_expected: bool,
}

pub struct RowGrid<'a> {
    pub kind: GridKind,
    pub rows: Vec<PictureRow<'a>>,
    pub columns: Vec<GridColumn>,
    /// The number of cells in each row, including the empty ones.
    pub lengths: Vec<usize>,
    /// The text above the names of the rows.
    pub corner: String,
    pub ends: Vec<String>,
    /// How many items have each ID.
    pub ids: BTreeMap<String, usize>,
    left: f64,
    height: f64,
    /// Whether cells have two lines of text.
    is_stacked: bool,
}

/// A column of a line, or the marker that stands for hidden ones.
struct PlacedColumn {
    part: FoldedPart,
    /// The left edge.
    x: f64,
    width: f64,
}

impl<'a> RowGrid<'a> {
    pub fn new(kind: GridKind, rows: Vec<PictureRow<'a>>) -> Self {
        let lengths = vec![0; rows.len()];
        let corner = String::new();
        let ids = BTreeMap::new();
        Self {
            kind,
            rows,
            columns: Vec::new(),
            lengths,
            corner,
            ends: Vec::new(),
            ids,
            left: 0.0,
            height: 0.0,
            is_stacked: false,
        }
    }

    pub fn items(&self) -> impl Iterator<Item = &PictureItem<'a>> {
        self.rows.iter().flat_map(|row| &row.items)
    }

    /// Chooses the widths of the columns and the height of the cells.
    fn measure(&mut self, room: f64, row_height: f64) {
        let can_stack = row_height >= STACKED_MIN + GAP;
        let count = self.columns.len().max(1) as f64;
        let has_many_heads = self.columns.iter().filter(|column| !column.head.is_empty()).count() > 1;
        for column in self.columns.iter_mut().filter(|_| has_many_heads || self.kind == GridKind::Table) {
            column.width = self.kind.head_font().width(&column.head) + 1.0;
        }
        for item in self.rows.iter().flat_map(|row| &row.items) {
            let column = &mut self.columns[item.place];
            column.width = column.width.max(item.width(can_stack) + PADDING);
            column.urgency = column.urgency.max(if column.is_framed || column.is_named {
                PictureItem::NAMED
            } else {
                item.urgency()
            });
        }
        let widest = largest(self.columns.iter().map(|column| column.width));
        if self.kind != GridKind::Table {
            self.columns.iter_mut().for_each(|column| column.width = widest);
        }
        let total =
            |limit: f64| self.columns.iter().map(|column| column.width.clamp(20.0, limit) + GAP).sum::<f64>();
        let mut limit = widest.min(room - GAP - if count > 1.0 { 2.0 * MARKER } else { 0.0 }).max(20.0);
        while limit > WIDTH_KEPT && total(limit) > room {
            limit = (limit - 8.0).max(WIDTH_KEPT);
        }
        let spare = ((room - total(limit)) / count)
            .clamp(0.0, if self.kind == GridKind::Table { 40.0 } else { 20.0 });
        self.columns.iter_mut().for_each(|column| column.width = column.width.clamp(20.0, limit) + spare);
        let needs_two_lines = self.items().any(|item| {
            !item.note.is_empty()
                || (item.label.contains(' ') && item.width(true) + PADDING > limit + spare + 2.0)
        });
        let least = if self.rows.iter().any(|row| !row.name.note.is_empty()) { 24.0 } else { 20.0 };
        self.is_stacked = can_stack && needs_two_lines;
        self.height = (row_height - GAP).clamp(least, if self.is_stacked { STACKED } else { 30.0 });
    }

    /// Returns the columns of each line. Rows of cells wrap as far as the height allows, and the rest is folded.
    fn lines(&self, room: f64, height: f64) -> Vec<Vec<FoldedPart>> {
        let urgencies: Vec<u8> = self.columns.iter().map(|column| column.urgency).collect();
        let pitch = self.columns.first().map_or(room, |column| column.width + GAP);
        let most = ((room / pitch + 0.001) as usize).max(1);
        let has_heads = self
            .columns
            .iter()
            .skip(if most > 8 { most - most % 4 } else { most })
            .any(|column| !column.head.is_empty());
        let fits = |per_line: usize, count: usize| {
            let lines: usize =
                self.lengths.iter().map(|length| length.div_ceil(per_line).clamp(1, count)).sum();
            lines as f64 * (self.height + GAP + if has_heads { HEAD } else { 0.0 })
                - if has_heads { HEAD } else { 0.0 }
                <= height
        };
        // Bits are easier to count in lines of 8, 12 or 16.
        let even = most - most % 4;
        let count = urgencies.len();
        let is_even =
            most > 8 && count > most && count.is_multiple_of(8) && count <= even * 8 && fits(even, 8);
        let per_line = if is_even { even } else { most };
        match (2..=urgencies.len().div_ceil(per_line).min(8)).rev().find(|count| fits(per_line, *count)) {
            Some(count) if self.kind == GridKind::Cells => {
                fold(&urgencies, (count * per_line) as f64, 1.0, &|_| 1.0)
                    .chunks(per_line)
                    .map(<[_]>::to_vec)
                    .collect()
            }
            _ => vec![fold(&urgencies, room, MARKER, &|place| self.columns[place].width + GAP)],
        }
    }

    pub fn draw(mut self, canvas: &mut PictureCanvas<'_>) {
        self.describe(canvas);
        self.left = canvas.gutter(&self.rows);
        if self.left > MARGIN {
            self.left = self.left.max(MARGIN + Font::SMALL.width(&self.corner).min(60.0) + 8.0);
        }
        let head = if self.columns.iter().any(|column| !column.head.is_empty()) { HEAD } else { 0.0 };
        let height = canvas.bottom - canvas.top - head - if self.ends.is_empty() { -GAP } else { 14.0 };
        let room = canvas.right - self.left + GAP;
        self.measure(room, height / self.rows.len().max(1) as f64);
        let mut lines = self.lines(room, height);
        let is_folded = lines.iter().flatten().any(|part| matches!(part, FoldedPart::Hidden(_)));
        if is_folded && self.kind == GridKind::Cells && !self.is_stacked {
            self.height = self.height.min(24.0);
            lines = self.lines(room, height);
        }
        let places = self.places(&lines[0], lines.len() > 1);
        self.draw_heads(canvas, &places, head);
        let top = canvas.top;
        for (order, part) in canvas.fold_rows(&self.rows, height, &|_| self.height + GAP).iter().enumerate() {
            match part {
                FoldedPart::Shown(row) => self.draw_row(canvas, *row, &lines, order == 0),
                FoldedPart::Hidden(range) => canvas.more(range.len(), "row"),
            }
        }
        let least = if self.is_stacked { STACKED_MIN } else { 24.0 };
        canvas.drawing.spare = (self.height - least).max(0.0) * self.rows.len() as f64;
        canvas.top -= GAP;
        self.draw_frames(canvas, &places, top);
        self.draw_ends(canvas, places.last().map_or(self.left, |last| last.x + last.width));
    }

    fn draw_row(
        &self,
        canvas: &mut PictureCanvas<'_>,
        row: usize,
        lines: &[Vec<FoldedPart>],
        is_first: bool,
    ) {
        let repeats_heads = lines[1..].iter().flatten().any(|part| !self.head(part).is_empty());
        let used = lines[1..].iter().take_while(|line| line[0].range().start < self.lengths[row]).count();
        for (index, line) in lines[..=used].iter().enumerate() {
            let places = self.places(line, lines.len() > 1);
            if repeats_heads && (index > 0 || !is_first) {
                self.draw_heads(canvas, &places, HEAD);
            }
            if index == 0 {
                canvas.row_name(&self.rows[row], self.left, canvas.top + self.height / 2.0);
            }
            if self.lengths[row] == 0 && self.rows[row].items.is_empty() {
                canvas.empty(Font::SMALL_START, self.left, canvas.top + self.height / 2.0);
            }
            self.draw_changes(canvas, row, &places);
            self.draw_line(canvas, row, &places);
        }
    }

    fn places(&self, line: &[FoldedPart], is_wrapped: bool) -> Vec<PlacedColumn> {
        let mut x = self.left;
        let place = |part: &FoldedPart| {
            let is_marker = matches!(part, FoldedPart::Hidden(_)) && !is_wrapped;
            let width = if is_marker { MARKER - GAP } else { self.columns[part.range().start].width };
            x += width + GAP;
            PlacedColumn { part: part.clone(), x: x - width - GAP, width }
        };
        line.iter().map(place).collect()
    }

    fn head(&self, part: &FoldedPart) -> &str {
        if let FoldedPart::Shown(place) = part { &self.columns[*place].head } else { "" }
    }

    fn draw_heads(&self, canvas: &mut PictureCanvas<'_>, places: &[PlacedColumn], height: f64) {
        let font = self.kind.head_font();
        let y = canvas.top + 7.0;
        for PlacedColumn { part, x, width } in
            places.iter().filter(|place| !self.head(&place.part).is_empty())
        {
            let is_alone = self.columns.get(1).is_none_or(|second| second.head.is_empty());
            let text = font.shorten(self.head(part), if is_alone { width.max(120.0) } else { *width });
            canvas.group(PaintLayer::Back, &format!("head {}", part.range().start), "", x + width / 2.0, y);
            let GridColumn { head, is_named, .. } = &self.columns[part.range().start];
            canvas.set_topic(GroupTopic::of(
                &PictureItem { is_named: *is_named, ..PictureItem::labelled(head.clone()) },
                false,
            ));
            canvas.try_text(font, canvas.inside(font, x + width / 2.0, &text), y, &text);
        }
        if height > 0.0 {
            canvas.background("corner");
            let corner = Font::SMALL.shorten(&self.corner, self.left - MARGIN - 6.0);
            canvas.try_text(Font::SMALL_START, MARGIN, y, &corner);
        }
        canvas.top += height;
    }

    /// Whether an item and a neighbour have both changed.
    fn is_in_run(&self, row: usize, place: usize) -> bool {
        let items = &self.rows[row].items;
        let has_changed = |place| {
            items.binary_search_by_key(&place, |item| item.place).is_ok_and(|index| items[index].is_changed)
        };
        has_changed(place) && (has_changed(place.wrapping_sub(1)) || has_changed(place + 1))
    }

    /// Neighbours that have changed share one ring, which is calmer than a chain of rings.
    fn draw_changes(&self, canvas: &mut PictureCanvas<'_>, row: usize, places: &[PlacedColumn]) {
        let is_in_run =
            |part: &FoldedPart| matches!(part, FoldedPart::Shown(place) if self.is_in_run(row, *place));
        for run in places.split(|place| !is_in_run(&place.part)) {
            if let (Some(first), Some(last)) = (run.first(), run.last()) {
                canvas.background("changes");
                canvas.rectangle(
                    "d-changed",
                    LabelArea::new(first.x, canvas.top, last.x + last.width - first.x, self.height)
                        .grown(2.5),
                    6.5,
                );
            }
        }
    }

    fn draw_line(&self, canvas: &mut PictureCanvas<'_>, index: usize, places: &[PlacedColumn]) {
        let row = &self.rows[index];
        let class = if self.kind == GridKind::Table { "d-quiet" } else { "" };
        for PlacedColumn { part, x, width } in places {
            let area = LabelArea::new(*x, canvas.top, *width, self.height);
            let range = part.range();
            let before = |place| row.items.partition_point(|item| item.place < place);
            let items = &row.items[before(range.start)..before(range.end)];
            let key = format!("{}\t{}", row.name.label, range.start);
            let is_compacted = self.kind == GridKind::Logs && before(range.start) < row.items.len();
            match (part, items.first()) {
                (FoldedPart::Shown(_), Some(item)) => {
                    let key = self.key(row, item).unwrap_or(key);
                    let is_changed = item.is_changed && !self.is_in_run(index, item.place);
                    canvas.cell(&key, &PictureItem { is_changed, ..item.clone() }, class, area, 4.0);
                    if self.columns[item.place].is_named {
                        canvas.spare_group();
                    }
                }
                (FoldedPart::Shown(place), None) if self.kind == GridKind::Table => {
                    let mut dash = PictureItem::labelled("–".to_owned());
                    dash.tone = if self.columns[*place].is_expected { ItemTone::Marked } else { dash.tone };
                    canvas.cell(&key, &dash, class, area, 4.0);
                }
                (_, None) if range.start >= self.lengths[index] || is_compacted => {}
                (FoldedPart::Shown(_), None) => {
                    canvas.group(PaintLayer::Back, &key, "", area.x, area.y);
                    canvas.rectangle("d-slot", area, 4.0);
                }
                (FoldedPart::Hidden(_), _) => draw_marker(canvas, &key, items.len(), area),
            }
        }
        canvas.top += self.height + GAP;
    }

    /// A unique item can move to another row. An item that its row has twice, such as a bit, keeps to its place.
    fn key(&self, row: &PictureRow<'_>, item: &PictureItem<'_>) -> Option<String> {
        let id = item.id();
        match self.ids.get(&id) {
            None if self.kind == GridKind::Logs => {
                Some(format!("{}\tat {}", row.name.label, self.columns[item.place].head))
            }
            None => None,
            Some(1) => Some(format!("\t{id}")),
            Some(count) if *count > self.rows.len() => None,
            Some(_) => Some(format!("{}\t\t{id}", row.name.label)),
        }
    }

    fn draw_frames(&self, canvas: &mut PictureCanvas<'_>, places: &[PlacedColumn], top: f64) {
        for PlacedColumn { part, x, width } in places {
            if let FoldedPart::Shown(place) = part
                && self.columns[*place].is_framed
                && canvas.top > top
            {
                canvas.group(PaintLayer::Front, self.head(part), "", *x, top);
                canvas.rectangle(
                    "d-conflict",
                    LabelArea::new(*x, top, *width, canvas.top - top).grown(2.5),
                    6.0,
                );
            }
        }
    }

    fn draw_ends(&self, canvas: &mut PictureCanvas<'_>, end: f64) {
        let half = (canvas.right - self.left) / 2.0 - 6.0;
        let ends: Vec<String> = self.ends.iter().map(|text| Font::SMALL.shorten(text, half)).collect();
        let end = end.max(self.left + 12.0 + ends.iter().map(|text| Font::SMALL.width(text)).sum::<f64>());
        for (text, (font, x)) in ends.iter().zip([(Font::SMALL_START, self.left), (Font::SMALL_END, end)]) {
            canvas.background("end");
            canvas.text(font, x, canvas.top + 12.0, text);
        }
        canvas.top += if ends.is_empty() { 0.0 } else { 18.0 };
    }

    fn describe(&self, canvas: &mut PictureCanvas<'_>) {
        for row in &self.rows {
            canvas.describe(&row.name.describe(), &row.items, &|index| {
                let text = row.items[index].describe();
                let head = &self.columns[row.items[index].place].head;
                if head.is_empty() { text } else { format!("{} = {text}", spaced(&self.corner, head)) }
            });
        }
        if let [left, right] = &self.ends[..] {
            canvas.drawing.lines.push(format!("left: {left}, right: {right}"));
        }
        for column in self.columns.iter().filter(|column| column.is_framed || column.is_named) {
            canvas.drawing.lines.push(format!("framed: {}", spaced(&self.corner, &column.head)));
        }
    }
}

fn draw_marker(canvas: &mut PictureCanvas<'_>, key: &str, count: usize, area: LabelArea) {
    let text = format!("+{count}");
    let fits = count > 0 && Font::SMALL.width(&text) < area.width + GAP;
    canvas.group(PaintLayer::Back, key, "", area.x, area.y);
    canvas.text(Font::SMALL, area.middle().x, area.middle().y, if fits { &text } else { "…" });
}

impl GridKind {
    fn head_font(self) -> Font {
        if self == Self::Table { Font::NOTE } else { Font::SMALL }
    }
}
