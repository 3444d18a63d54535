//! The kind `ring`. Nodes are pinned to the outside and keys are labelled on the inside first, so that a node never
//! hides the keys next to it.

use super::canvas::{MARGIN, PaintLayer, PictureCanvas, STACKED};
use super::drawing::LabelArea;
use super::fold::{by_urgency, largest, order_by};
use super::graph::{PictureEdge, curve_points, read_edges};
use super::item::{PictureItem, PictureReader, field, list, number};
use super::scale::range_text;
use super::text::{Font, spaced};
use crate::{DrawnPoint, DrawnSize, Hue};
use std::f64::consts::TAU;
use trace::Value;

/// Each node needs this much of the ring's diameter for a badge. With less, the names are plain labels.
const BADGE_ROOM: f64 = 22.0;
const POINTS_MAX: usize = 200;
/// Even the smallest ring tries to name this many keys, because a question may be about one of them.
const NAMED_KEYS_MIN: f64 = 20.0;
const LABEL_WIDTH_MAX: f64 = 70.0;
const KEY_GAP: f64 = 9.0;
/// The places for a key's name, best first: the distance outwards from the ring, and clockwise along it.
const KEY_PLACES: [(f64, f64); 15] = [
    (-KEY_GAP, 0.0),
    (KEY_GAP, 0.0),
    (-KEY_GAP, 7.0),
    (KEY_GAP, 9.0),
    (KEY_GAP, -9.0),
    (-KEY_GAP, -7.0),
    (-26.0, 0.0),
    (26.0, 0.0),
    (26.0, 12.0),
    (26.0, -12.0),
    (-26.0, 10.0),
    (KEY_GAP, 22.0),
    (KEY_GAP, -22.0),
    (26.0, 30.0),
    (26.0, -30.0),
];
/// The room for a node's symbol before its plain label.
const SYMBOL_WIDTH: f64 = 11.0;

/// The items of a ring in clockwise order, each with its position as a fraction of a turn.
pub struct RingItems<'a> {
    pub items: Vec<PictureItem<'a>>,
    pub turns: Vec<f64>,
}

impl<'a> RingItems<'a> {
    /// Without a `size`, the ring has the next power of two.
    pub fn read(reader: &mut PictureReader, data: &'a Value, name: &str) -> Result<Self, String> {
        let mut size = number(field(data, "size")).filter(|size| *size > 1e-9).unwrap_or(0.0);
        if size == 0.0 {
            let all = ["nodes", "keys"].into_iter().flat_map(|name| list(field(data, name)));
            let last = largest(all.filter_map(|item| number(field(item, "at"))));
            size = std::iter::successors(Some(1.0), |size| Some(size * 2.0))
                .find(|size| *size > last)
                .unwrap_or(1.0);
        }
        let items = reader.nodes(field(data, name));
        let turns = items.iter().map(|item| Ok(item.number("at")?.rem_euclid(size) / size));
        let turns = turns.collect::<Result<Vec<f64>, String>>()?;
        let order = order_by(items.len(), &|index| turns[index]);
        let (items, turns) = order.into_iter().map(|index| (items[index].clone(), turns[index])).unzip();
        Ok(Self { items, turns })
    }

    /// Colours go by the order of the data, which is more stable than the order on the ring. With more nodes than
    /// colours, a node gives way to the one before it.
    fn choose_colors(&mut self, reader: &mut PictureReader) {
        for index in order_by(self.items.len(), &|index| self.items[index].place as f64) {
            let node = &mut self.items[index];
            node.color = node.color.or_else(|| Some(reader.palette.assign(&node.label)));
        }
        for index in 1..self.items.len() {
            let last = &self.items[index - 1];
            let node = &self.items[index];
            let is_free = || {
                node.value.get("color").is_none()
                    && self.items.iter().filter(|other| other.label == node.label).count() == 1
            };
            if self.items.len() <= POINTS_MAX && node.color == last.color && is_free() {
                self.items[index].color = node.color.map(Hue::next);
            }
        }
    }

    /// Returns the first item at or after a position.
    pub fn successor(&self, turn: f64) -> Option<&PictureItem<'a>> {
        self.items.get(self.turns.partition_point(|own| *own < turn)).or(self.items.first())
    }

    /// Returns the most urgent items first. The others follow in strides, so that a sample covers the whole ring.
    fn sample(&self) -> Vec<usize> {
        let urgencies: Vec<u8> = self.items.iter().map(PictureItem::urgency).collect();
        let stride = urgencies.len().div_ceil(POINTS_MAX);
        let urgent = by_urgency(&urgencies).into_iter().take_while(|index| urgencies[*index] > 0);
        let others = (0..urgencies.len()).filter(|index| urgencies[*index] == 0 && index % stride == 0);
        urgent.take(POINTS_MAX).chain(others).collect()
    }
}

#[derive(Clone, Copy)]
struct RingCircle {
    centre: DrawnPoint,
    radius: f64,
}

pub fn ring(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let mut nodes = RingItems::read(canvas.reader, data, "nodes")?;
    let mut keys = RingItems::read(canvas.reader, data, "keys")?;
    nodes.choose_colors(canvas.reader);
    // The place of a key with its own colour doesn't tell which node has it.
    let has_symbols = keys.items.iter().any(|key| key.color.is_some());
    nodes.items.iter_mut().chain(&mut keys.items).for_each(|item| item.has_symbol = has_symbols);
    for (key, turn) in keys.items.iter_mut().zip(&keys.turns) {
        key.color = key.color.or_else(|| nodes.successor(*turn)?.color);
    }
    describe(canvas, &nodes, &keys);
    let height = canvas.bottom - canvas.top;
    let has_badges =
        height >= 150.0 && nodes.items.len() as f64 * BADGE_ROOM <= height.min(canvas.right).min(380.0);
    let sizes = || nodes.items.iter().map(|node| label_size(node, has_badges));
    let wide = largest(sizes().map(|size| size.width)) + 12.0;
    let tall = largest(sizes().map(|size| size.height)).max(12.0) + 9.5;
    let radius = (height / 2.0 - tall).min((canvas.right - MARGIN) / 2.0 - wide).clamp(10.0, 150.0);
    let circle = RingCircle {
        centre: DrawnPoint::new(canvas.drawing.width / 2.0, canvas.top + tall + radius),
        radius,
    };
    canvas.bottom = circle.centre.y + radius + tall;
    canvas.drawing.spare = (radius - 60.0).max(0.0) * 2.0;
    circle.draw_arcs(canvas, &nodes);
    for index in nodes.sample() {
        circle.draw_node(canvas, &nodes.items[index], nodes.turns[index], has_badges);
    }
    circle.draw_keys(canvas, &keys);
    circle.draw_arrows(canvas, data, [&nodes, &keys])?;
    let hidden = nodes.items.len() + keys.items.len() - nodes.sample().len() - keys.sample().len();
    if hidden > 0 {
        canvas.background("hidden");
        canvas.try_text(Font::SMALL, circle.centre.x, circle.centre.y, &format!("+{hidden}"));
    }
    canvas.top = canvas.bottom;
    Ok(())
}

fn describe(canvas: &mut PictureCanvas<'_>, nodes: &RingItems<'_>, keys: &RingItems<'_>) {
    canvas.describe("nodes", &nodes.items, &|index| {
        spaced(&nodes.items[index].describe(), &range_text(&nodes.items[index]))
    });
    canvas.describe("keys", &keys.items, &|index| {
        let owner = nodes
            .successor(keys.turns[index])
            .map_or(String::new(), |node| format!(" before {}", node.label));
        let key = &keys.items[index];
        let holder = other_holder(nodes, key, keys.turns[index])
            .map_or(String::new(), |node| format!(" in the colour of {}", node.label));
        spaced(&key.describe(), &range_text(key)) + &owner + &holder
    });
}

/// Returns the node that a key's `color` stands for, unless that is the next node.
fn other_holder<'a>(
    nodes: &'a RingItems<'a>,
    key: &PictureItem<'_>,
    turn: f64,
) -> Option<&'a PictureItem<'a>> {
    let color = key.value.get("color").filter(|color| **color != Value::Null)?;
    let has_it =
        |node: &&PictureItem<'_>| field(node.value, "color") == color || color.as_text() == Some(&node.label);
    let next = nodes.successor(turn)?;
    nodes.items.iter().find(has_it).filter(|_| !has_it(&next))
}

fn symbol_width(node: &PictureItem<'_>) -> f64 {
    if node.has_symbol { SYMBOL_WIDTH } else { 0.0 }
}

fn label_size(node: &PictureItem<'_>, is_badge: bool) -> DrawnSize {
    let height = if node.note.is_empty() { 26.0 } else { STACKED };
    if is_badge {
        DrawnSize::new((node.width(true) + 12.0).clamp(height, 92.0), height)
    } else {
        DrawnSize::new(Font::TAG.width(&node.label).min(LABEL_WIDTH_MAX) + symbol_width(node), 12.0)
    }
}

fn draw_plain_label(canvas: &mut PictureCanvas<'_>, node: &PictureItem<'_>, area: LabelArea) {
    let middle = area.middle();
    let indent = symbol_width(node);
    canvas.halo(node, area, 3.0);
    canvas.text(
        Font::TAG,
        middle.x + indent / 2.0,
        middle.y,
        &Font::TAG.shorten(&node.label, LABEL_WIDTH_MAX),
    );
    if node.has_symbol {
        canvas.symbol(node.color, area.x + 5.0, middle.y, 3.5);
        canvas.taken.push(area);
    }
}

impl RingCircle {
    fn at(self, turn: f64, outwards: f64) -> DrawnPoint {
        let offset = DrawnPoint::on_circle(turn, self.radius + outwards);
        DrawnPoint::new(self.centre.x + offset.x, self.centre.y + offset.y)
    }

    /// Returns an area that keeps this distance from the ring. A negative distance is inside.
    fn beside(self, turn: f64, distance: f64, size: DrawnSize) -> LabelArea {
        let DrawnSize { width, height } = size;
        let reach = height / 2.0 + DrawnPoint::on_circle(turn, (width - height).max(0.0) / 2.0).x.abs();
        let middle = self.at(turn, distance + reach.copysign(distance));
        LabelArea::around(middle.x, middle.y, width, height)
    }

    /// Each node owns the arc that ends at it.
    fn draw_arcs(self, canvas: &mut PictureCanvas<'_>, nodes: &RingItems<'_>) {
        canvas.background(" ring");
        canvas.circle("d-track", self.centre.x, self.centre.y, self.radius);
        let mut from = nodes.turns.last().map_or(0.0, |last| last - 1.0);
        for (node, to) in nodes.items.iter().zip(&nodes.turns) {
            if (to - from) * self.radius > 0.15 {
                canvas.group(PaintLayer::Back, "arc", &node.class(), 0.0, 0.0);
                let [start, middle, end] =
                    [from, (from + to) / 2.0, *to].map(|turn| canvas.point(self.at(turn, 0.0)));
                let arc = format!("A{0} {0} 0 0 1 ", (self.radius * 10.0).ceil() / 10.0);
                canvas.path("d-arc", format!("M{start}{arc}{middle}{arc}{end}"));
                from = *to;
            }
        }
    }

    fn draw_node(self, canvas: &mut PictureCanvas<'_>, node: &PictureItem<'_>, turn: f64, is_badge: bool) {
        let size = label_size(node, is_badge);
        let foot = self.at(turn, 0.0);
        let shifts = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0, 4.0, -4.0, 6.0, -6.0, 8.0, -8.0]
            .map(|step| step * 1.6 / self.radius);
        let mut areas = shifts[..if is_badge { shifts.len() } else { 1 }]
            .iter()
            .map(|shift| self.beside(turn + shift, 9.0, size));
        let area = areas.find(|area| area.y >= canvas.top && canvas.is_free(*area));
        canvas.item_group(&format!("node {}", node.id()), node, "d-node", foot.x, foot.y);
        let mut pin = vec![self.at(turn, -6.5), self.at(turn, 7.0)];
        pin.extend(area.filter(|_| is_badge).map(|area| area.middle()));
        canvas.line("d-pin", &pin);
        match area {
            Some(area) if is_badge => {
                canvas.item_box(node, area, 14.0);
                canvas.item_text(node, area);
                canvas.taken.push(area);
                if node.has_symbol {
                    canvas.circle("d-paper", area.x + 3.0, area.y + 5.0, 7.0);
                    canvas.symbol(node.color, area.x + 3.0, area.y + 5.0, 4.5);
                }
            }
            Some(area) => draw_plain_label(canvas, node, area),
            None => canvas.halo(node, LabelArea::around(foot.x, foot.y, 10.0, 10.0), 5.0),
        }
    }

    fn draw_keys(self, canvas: &mut PictureCanvas<'_>, keys: &RingItems<'_>) {
        let is_crowded = keys.items.len() as f64 > (self.radius / 3.0).max(NAMED_KEYS_MIN);
        for index in keys.sample() {
            let key = &keys.items[index];
            let turn = keys.turns[index];
            let at = self.at(turn, 0.0);
            let text = Font::TAG.shorten(&spaced(&key.label, &key.note), self.radius * 0.8);
            canvas.dot(&format!("key {}", key.id()), key, at.x, at.y);
            if !text.is_empty() && (!is_crowded || key.urgency() > 0) {
                self.name_key(canvas, turn, &text);
            }
        }
    }

    /// Takes the nearest free place. A dotted line leads there, unless it is right beside the key.
    fn name_key(self, canvas: &mut PictureCanvas<'_>, turn: f64, text: &str) {
        let size = DrawnSize::new(Font::TAG.width(text), 12.0);
        for (distance, sideways) in KEY_PLACES {
            let shifted = turn + sideways / (TAU * (self.radius + distance).max(10.0));
            let area = self.beside(shifted, distance, size);
            if area.y >= canvas.top && distance > -self.radius && canvas.is_free(area) {
                canvas.text(Font::TAG, area.middle().x, area.middle().y, text);
                if distance.abs() > KEY_GAP || sideways != 0.0 {
                    canvas.line("d-leader", &[self.at(turn, 0.0), self.at(shifted, distance)]);
                }
                return;
            }
        }
    }

    fn draw_arrows(
        self,
        canvas: &mut PictureCanvas<'_>,
        data: &Value,
        all: [&RingItems<'_>; 2],
    ) -> Result<(), String> {
        let arrows = read_edges(canvas, field(data, "arrows"))?;
        if arrows.is_empty() {
            return Ok(());
        }
        let items = all.iter().flat_map(|items| items.items.iter().zip(&items.turns)).take(2000);
        let turns: Vec<(String, f64)> = items.map(|(item, turn)| (item.id(), *turn)).collect();
        let turn = |id: &String| turns.iter().find(|(known, _)| known == id).map(|(_, turn)| *turn);
        for PictureEdge { item: arrow, ids: [from, to] } in &arrows {
            let Some(start) = turn(from) else { continue };
            let Some(end) = turn(to) else { continue };
            let start = self.at(start, -8.0);
            let end = self.at(end, -8.0);
            let key = format!("{from}\t{to}");
            let pull = (0.25 + start.distance(end) / self.radius / 4.0).min(0.6);
            let curve = [start, start.towards(end, 0.5).towards(self.centre, pull), end];
            canvas.arrow(&key, arrow, curve, true);
            canvas.arrow_label(&key, arrow, &curve_points(curve));
        }
        Ok(())
    }
}
