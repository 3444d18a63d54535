//! The surface on which one picture is drawn. All coordinates are those of the picture, and texts are placed by
//! the height of their middle.

use super::drawing::{Drawing, DrawnShape, LabelArea, ShapeGroup};
use super::item::{ItemTone, PictureItem, PictureReader};
use super::text::{Font, may_begin_line, spaced};
use super::topic::GroupTopic;
use crate::{DrawnPoint, Hue};
use std::fmt::Write;

pub const MARGIN: f64 = 12.0;
/// The height of a box with a label and a note below it.
pub const STACKED: f64 = 36.0;
pub const STACKED_MIN: f64 = 28.0;
/// The height of the line that stands for hidden rows.
pub const MORE: f64 = 18.0;
/// The room that a box needs in addition to its text.
pub const PADDING: f64 = 8.0;
/// The room that the shape of a colour takes before a label.
const SYMBOL_ROOM: f64 = 11.0;

#[derive(Clone, Copy)]
pub enum PaintLayer {
    Back,
    Links,
    Items,
    Front,
}

pub struct PictureCanvas<'a> {
    pub drawing: Drawing,
    pub reader: &'a mut PictureReader,
    pub right: f64,
    /// A kind draws from `top` to at most `bottom`, and then moves `top` below what it has drawn.
    pub top: f64,
    pub bottom: f64,
    /// The areas that optional labels must avoid.
    pub taken: Vec<LabelArea>,
    /// The text names the row whose items are being drawn.
    pub is_in_named_row: bool,
}

impl<'a> PictureCanvas<'a> {
    pub fn new(reader: &'a mut PictureReader, width: f64, top: f64, bottom: f64) -> Self {
        let drawing = Drawing { width, ..Drawing::default() };
        Self {
            drawing,
            reader,
            right: width - MARGIN,
            top,
            bottom,
            taken: Vec::new(),
            is_in_named_row: false,
        }
    }
}

fn round(number: f64) -> f64 {
    (number * 10.0).round() / 10.0 + 0.0
}

/// Writes a coordinate with one decimal. Formatting floats would take most of the time of a drawing.
fn decimal(number: f64) -> String {
    let tenths = (number * 10.0).round() as i32;
    let mut text = if tenths < 0 { "-".to_owned() } else { String::new() };
    let _ = write!(text, "{}", tenths.unsigned_abs() / 10);
    if tenths % 10 != 0 {
        text.extend(['.', char::from(b'0' + (tenths.unsigned_abs() % 10) as u8)]);
    }
    text
}

impl PictureCanvas<'_> {
    /// Starts the group that gets the following shapes.
    pub fn group(&mut self, layer: PaintLayer, key: &str, class: &str, x: f64, y: f64) {
        let key = format!("{}{key}", layer as u8);
        let class = class.to_owned();
        self.drawing.groups.push(ShapeGroup {
            key,
            x: round(x),
            y: round(y),
            class,
            ..ShapeGroup::default()
        });
    }

    pub fn background(&mut self, key: &str) {
        self.group(PaintLayer::Back, key, "", 0.0, 0.0);
    }

    pub fn item_group(&mut self, key: &str, item: &PictureItem<'_>, class: &str, x: f64, y: f64) {
        self.group(PaintLayer::Items, key, &format!("{class} {}", item.class()), x, y);
        self.set_topic(GroupTopic::of(item, self.is_in_named_row));
        if let Some(group) = self.drawing.groups.last_mut() {
            group.tooltip = (!item.label.is_empty()).then(|| item.describe());
        }
    }

    pub fn set_topic(&mut self, topic: GroupTopic) {
        if let Some(group) = self.drawing.groups.last_mut() {
            group.topic = Some(topic);
        }
    }

    /// Keeps the last group from being dimmed.
    pub fn spare_group(&mut self) {
        if let Some(topic) = self.drawing.groups.last_mut().and_then(|group| group.topic.as_mut()) {
            topic.is_spared = true;
        }
    }

    /// Notes the points by which a viewer would tell this group from its counterpart in another picture.
    pub fn note_landmarks(&mut self, points: &[DrawnPoint]) {
        if let Some(topic) = self.drawing.groups.last_mut().and_then(|group| group.topic.as_mut()) {
            topic.landmarks.extend(points);
        }
    }

    fn relative(&self, point: DrawnPoint) -> DrawnPoint {
        self.drawing
            .groups
            .last()
            .map_or(point, |group| DrawnPoint::new(round(point.x - group.x), round(point.y - group.y)))
    }

    /// Returns a point as the argument of a path command.
    pub fn point(&self, point: DrawnPoint) -> String {
        let DrawnPoint { x, y } = self.relative(point);
        decimal(x) + " " + &decimal(y)
    }

    fn push(&mut self, shape: DrawnShape) {
        if let Some(group) = self.drawing.groups.last_mut() {
            group.shapes.push(shape);
        }
    }

    pub fn path(&mut self, class: &'static str, outline: String) {
        self.push(DrawnShape::Path { class, outline });
    }

    pub fn line(&mut self, class: &'static str, points: &[DrawnPoint]) {
        let points: Vec<String> = points.iter().map(|point| self.point(*point)).collect();
        self.path(class, format!("M{}", points.join("L")));
    }

    pub fn rectangle(&mut self, class: &'static str, area: LabelArea, radius: f64) {
        let r = round(radius.min(area.width / 2.0).min(area.height / 2.0));
        let [w, h] = [area.width, area.height].map(|size| decimal((size - 2.0 * r).max(0.0)));
        let start = self.point(DrawnPoint::new(area.x + r, area.y));
        let r = decimal(r);
        let arc = format!("a{r} {r} 0 0 1");
        self.path(
            class,
            format!("M{start}h{w}{arc} {r} {r}v{h}{arc} -{r} {r}h-{w}{arc} -{r} -{r}v-{h}{arc} {r} -{r}z"),
        );
    }

    pub fn circle(&mut self, class: &'static str, x: f64, y: f64, radius: f64) {
        self.rectangle(class, LabelArea::around(x, y, 2.0 * radius, 2.0 * radius), radius);
    }

    /// Draws the shape of a colour. Without a colour, that is a circle.
    pub fn symbol(&mut self, color: Option<Hue>, x: f64, y: f64, radius: f64) {
        self.shape_of("d-dot", color.unwrap_or(Hue::BLUE), DrawnPoint::new(x, y), radius);
    }

    fn shape_of(&mut self, class: &'static str, color: Hue, centre: DrawnPoint, radius: f64) {
        self.path(class, color.outline(self.relative(centre), radius));
    }

    pub fn cross(&mut self, class: &'static str, x: f64, y: f64, radius: f64) {
        let start = self.point(DrawnPoint::new(x - radius, y - radius));
        let size = 2.0 * radius;
        self.path(class, format!("M{start}l{size} {size}m0 -{size}l-{size} {size}"));
    }

    /// Draws a text for which the layout has made room.
    pub fn text(&mut self, font: Font, x: f64, y: f64, text: &str) {
        if !text.is_empty() {
            self.taken.push(font.area(text, x, y));
            let DrawnPoint { x, y } = self.relative(DrawnPoint::new(x, y + font.drop()));
            self.push(DrawnShape::Text { class: font.0, x, y, text: text.to_owned() });
        }
    }

    pub fn is_free(&self, area: LabelArea) -> bool {
        let wider = LabelArea::new(area.x - 2.5, area.y - 0.4, area.width + 5.0, area.height + 0.8);
        let is_inside = wider.x >= 0.0 && wider.right() <= self.drawing.width && wider.y >= 0.0;
        is_inside
            && area.bottom() <= self.bottom + 0.005
            && !self.taken.iter().any(|taken| taken.overlaps(wider))
    }

    /// Draws a text only if its place is free.
    pub fn try_text(&mut self, font: Font, x: f64, y: f64, text: &str) -> bool {
        let is_free = self.is_free(font.area(text, x, y));
        if is_free {
            self.text(font, x, y, text);
        }
        is_free
    }

    /// Moves the middle of a text so far that the text stays in the picture.
    pub fn inside(&self, font: Font, x: f64, text: &str) -> f64 {
        let half = font.width(text) / 2.0 + 4.0;
        x.min(self.drawing.width - half).max(half)
    }

    /// Draws the mark of an item that has changed.
    pub fn halo(&mut self, item: &PictureItem<'_>, area: LabelArea, radius: f64) {
        if item.is_changed {
            self.rectangle("d-changed", area.grown(2.5), radius + 2.5);
        }
    }

    pub fn item_box(&mut self, item: &PictureItem<'_>, area: LabelArea, radius: f64) {
        self.halo(item, area, radius);
        self.rectangle("d-box", area, radius);
        self.note_landmarks(&[DrawnPoint::new(area.x, area.y), DrawnPoint::new(area.right(), area.bottom())]);
        if item.tone == ItemTone::Bad {
            self.badge(area.right() - 1.0 - radius / 4.0, area.y + radius / 4.0);
        }
    }

    /// Draws the sign of the tone `bad`.
    pub fn badge(&mut self, x: f64, y: f64) {
        self.circle("d-badge", x, y, 5.5);
        self.cross("d-badge-cross", x, y, 2.0);
    }

    /// Writes as much of the label and the note as fits into the box.
    pub fn item_text(&mut self, item: &PictureItem<'_>, area: LabelArea) {
        let DrawnPoint { x, y } = area.middle();
        let room = area.width - PADDING + 2.0;
        let is_tall = area.height >= STACKED_MIN;
        let has_note = !item.note.is_empty();
        if is_tall && has_note && !item.label.is_empty() {
            let offset = (area.height / 4.0 - 0.6).min(7.5);
            let label = Font::LABEL.shorten(&item.label, room);
            self.label_with_symbol(item, &label, DrawnPoint::new(x, y - offset + 0.3), room);
            self.text(Font::INSIDE, x, y + offset, &Font::INSIDE.shorten(&item.note, room));
        } else if has_note && item.width(false) <= room {
            let half = item.width(false) / 2.0;
            let label = Font::LABEL.width(&item.label);
            self.text(Font::LABEL, x - half + label / 2.0, y, &item.label);
            self.text(Font::INSIDE, x + half - Font::INSIDE.width(&item.note) / 2.0, y + 0.7, &item.note);
        } else if Font::LABEL.width(&item.label) > room + 0.01 && Font::TIGHT.width(&item.label) <= room + 2.0
        {
            self.text(Font::TIGHT, x, y, &item.label);
        } else if Font::LABEL.width(&item.label) <= room {
            self.label_with_symbol(item, &item.label, area.middle(), room);
        } else {
            let lines_max = if is_tall && item.label.contains(may_begin_line) { 2 } else { 1 };
            let lines = Font::LABEL.wrap(&item.label, room, lines_max);
            for (index, line) in lines.iter().enumerate() {
                self.text(Font::LABEL, x, y + 14.0 * index as f64 - 7.0 * (lines.len() - 1) as f64, line);
            }
        }
    }

    /// Puts the shape of the item's colour before its label, if there is room and there are colours to tell apart.
    fn label_with_symbol(&mut self, item: &PictureItem<'_>, label: &str, middle: DrawnPoint, room: f64) {
        let width = if label.is_empty() { -2.0 } else { Font::LABEL.width(label) };
        let has_room = width + SYMBOL_ROOM <= room && !item.has_symbol && self.reader.palette.needs_shapes();
        let Some(color) = item.color.filter(|_| has_room) else {
            return self.text(Font::LABEL, middle.x, middle.y, label);
        };
        self.shape_of("d-symbol", color, DrawnPoint::new(middle.x - width / 2.0 - 1.0, middle.y), 3.2);
        self.text(Font::LABEL, middle.x + SYMBOL_ROOM / 2.0, middle.y, label);
    }

    pub fn cell(&mut self, key: &str, item: &PictureItem<'_>, class: &str, area: LabelArea, radius: f64) {
        self.item_group(key, item, class, area.x, area.y);
        self.item_box(item, area, radius);
        self.item_text(item, area);
    }

    pub fn dot(&mut self, key: &str, item: &PictureItem<'_>, x: f64, y: f64) {
        self.item_group(key, item, "d-point", x, y);
        self.note_landmarks(&[DrawnPoint::new(x, y)]);
        let area = LabelArea::around(x, y, 10.0, 10.0);
        self.halo(item, area.grown(if item.tone == ItemTone::Marked { 2.5 } else { 0.0 }), 8.0);
        let symbol = item.color.filter(|_| item.has_symbol);
        match item.tone {
            ItemTone::Bad => self.badge(x, y),
            ItemTone::Solid if symbol.is_some() => self.symbol(symbol, x, y, 6.0),
            ItemTone::Solid => self.rectangle("d-dot", area, 1.5),
            ItemTone::Marked => {
                self.circle("d-box", x, y, 7.5);
                self.symbol(symbol, x, y, 3.5);
            }
            _ => self.symbol(symbol, x, y, 4.5),
        }
    }

    /// Starts a group with an arrow that bends towards the second of the three points.
    pub fn arrow(
        &mut self,
        key: &str,
        item: &PictureItem<'_>,
        [from, bend, to]: [DrawnPoint; 3],
        has_head: bool,
    ) {
        self.group(PaintLayer::Links, key, &format!("d-link {}", item.class()), 0.0, 0.0);
        // A sentence can't name an arrow that has no label, so it mustn't dim one either.
        self.set_topic(GroupTopic::of(item, item.label.is_empty()));
        self.note_landmarks(&[from, to]);
        let base = to.towards(bend, if has_head { 7.0 / to.distance(bend).max(7.0) } else { 0.0 });
        let outline = format!("M{}Q{} {}", self.point(from), self.point(bend), self.point(base));
        if item.is_changed {
            self.path("d-edge d-glow", outline.clone());
        }
        self.path("d-edge", outline);
        if has_head {
            let dx = (to.y - base.y) / 2.0;
            let dy = (base.x - to.x) / 2.0;
            self.line(
                "d-head",
                &[DrawnPoint::new(base.x + dx, base.y + dy), to, DrawnPoint::new(base.x - dx, base.y - dy)],
            );
        }
    }

    /// Writes an arrow's label at the first of the places that is free.
    pub fn arrow_label(&mut self, key: &str, item: &PictureItem<'_>, places: &[DrawnPoint]) {
        let font = Font::ON_LINE;
        let text = Font::ON_LINE.shorten(&spaced(&item.label, &item.note), 150.0);
        let mut areas = places.iter().map(|at| font.area(&text, self.inside(font, at.x, &text), at.y));
        if let Some(area) = areas.find(|area| !text.is_empty() && self.is_free(*area)) {
            let DrawnPoint { x, y } = area.middle();
            self.group(PaintLayer::Front, key, &format!("d-link {}", item.class()), x, y);
            self.rectangle("d-paper", LabelArea::around(x, y, area.width * 0.9, 12.0), 3.0);
            self.text(font, x, y, &text);
        }
    }
}
