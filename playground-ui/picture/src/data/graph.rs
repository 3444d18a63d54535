//! The kind `graph`. A graph without cycles is drawn in layers, and any other on an ellipse.

use super::canvas::{MARGIN, MORE, PictureCanvas, STACKED};
use super::drawing::LabelArea;
use super::fold::{by_urgency, largest, most_urgent, order_by, spread};
use super::item::{ItemTone, PictureItem, field, list};
use super::text::{Font, spaced, text_of};
use crate::DrawnPoint;
use std::collections::BTreeMap;
use trace::Value;

const NODES_MAX: usize = 40;
const EDGES_MAX: usize = 120;

pub struct PictureEdge<'a> {
    pub item: PictureItem<'a>,
    /// The IDs of the items at which the edge starts and ends.
    pub ids: [String; 2],
}

/// Returns the most urgent edges, and adds all of them to the picture's text.
pub fn read_edges<'a>(
    canvas: &mut PictureCanvas<'_>,
    edges: &'a Value,
) -> Result<Vec<PictureEdge<'a>>, String> {
    let mut items = canvas.reader.items(edges);
    let mut ends = Vec::new();
    for item in &mut items {
        ends.push(match (item.value.get("from"), item.value.get("to"), list(item.value)) {
            (Some(from), Some(to), _) => [from, to].map(text_of),
            (_, _, [from, to, rest @ ..]) => {
                item.label = rest.first().map(text_of).unwrap_or_default();
                [from, to].map(text_of)
            }
            _ => return Err(format!("the edge \"{}\" needs \"from\" and \"to\"", item.label)),
        });
    }
    if !items.is_empty() {
        canvas
            .describe("arrows", &items, &|index| spaced(&ends[index].join(" to "), &items[index].describe()));
    }
    let kept = most_urgent(&items.iter().map(PictureItem::urgency).collect::<Vec<_>>(), EDGES_MAX);
    let edge = |index: usize| PictureEdge { item: items[index].clone(), ids: ends[index].clone() };
    Ok(kept.into_iter().map(edge).collect())
}

/// Returns points along a quadratic curve, starting with its middle.
pub fn curve_points([from, bend, to]: [DrawnPoint; 3]) -> [DrawnPoint; 7] {
    [0.5, 0.38, 0.62, 0.26, 0.74, 0.14, 0.86]
        .map(|part| from.towards(bend, part).towards(bend.towards(to, part), part))
}

/// The nodes that are shown, and the edges between them.
struct ShownGraph {
    sizes: Vec<(f64, f64)>,
    /// The earliest layer of each node.
    ranks: Vec<usize>,
    edges: Vec<[usize; 2]>,
    room: LabelArea,
    /// The width of the longest label of an edge.
    label: f64,
}

pub fn graph(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let mut nodes = canvas.reader.nodes(field(data, "nodes"));
    canvas.describe("nodes", &nodes, &|index| nodes[index].describe());
    let edges = read_edges(canvas, field(data, "edges"))?;
    let mut indexes = BTreeMap::new();
    for (index, node) in nodes.iter().enumerate() {
        indexes.entry(node.id()).or_insert(index);
    }
    for id in edges.iter().flat_map(|edge| &edge.ids) {
        if *indexes.entry(id.clone()).or_insert(nodes.len()) == nodes.len() {
            let is_named = canvas.reader.names(id, "");
            nodes.push(PictureItem { is_named, ..PictureItem::labelled(id.clone()) });
        }
    }
    let ends: Vec<[usize; 2]> = edges.iter().map(|edge| edge.ids.each_ref().map(|id| indexes[id])).collect();
    let mut urgencies: Vec<u8> = nodes.iter().map(PictureItem::urgency).collect();
    for (edge, ends) in edges.iter().zip(&ends) {
        ends.iter().for_each(|end| urgencies[*end] = urgencies[*end].max(edge.item.urgency()));
    }
    let label =
        largest(edges.iter().map(|edge| Font::SMALL.width(&spaced(&edge.item.label, &edge.item.note))));
    let GraphArrangement { kept, areas } = arrange(canvas, data, &nodes, &urgencies, &ends, label);
    for (index, area) in kept.iter().zip(&areas) {
        canvas.cell(&nodes[*index].id(), &nodes[*index], "", *area, 14.0);
    }
    canvas.taken.extend(&areas);
    for index in by_urgency(&edges.iter().map(|edge| edge.item.urgency()).collect::<Vec<_>>()) {
        let [from, to] = ends[index];
        let PictureEdge { item: edge, ids } = &edges[index];
        if let (Ok(start), Ok(end)) = (kept.binary_search(&from), kept.binary_search(&to)) {
            let curve = route(&areas, start, end, ends.contains(&[to, from]), canvas.right);
            draw_edge(canvas, &ids.join("\t"), edge, curve);
        }
    }
    canvas.top = largest(areas.iter().map(|area| area.bottom() + 8.0)).max(canvas.top);
    if kept.len() < nodes.len() {
        canvas.more(nodes.len() - kept.len(), "node");
    }
    Ok(())
}

fn draw_edge(canvas: &mut PictureCanvas<'_>, key: &str, edge: &PictureItem<'_>, curve: [DrawnPoint; 3]) {
    let places = curve_points(curve);
    canvas.arrow(key, edge, curve, true);
    if edge.tone == ItemTone::Bad {
        canvas.badge(places[5].x, places[5].y);
    }
    let above = places.map(|place| DrawnPoint::new(place.x, place.y - 9.0));
    let is_flat = (curve[0].y - curve[2].y).abs() < 12.0;
    canvas.arrow_label(key, edge, &if is_flat { [above, places] } else { [places, above] }.concat());
}

struct GraphArrangement {
    /// The indexes of the nodes that fit.
    kept: Vec<usize>,
    areas: Vec<LabelArea>,
}

/// Leaves out the least urgent nodes until the others fit.
fn arrange(
    canvas: &PictureCanvas<'_>,
    data: &Value,
    nodes: &[PictureItem<'_>],
    urgencies: &[u8],
    ends: &[[usize; 2]],
    label: f64,
) -> GraphArrangement {
    let height = if nodes.iter().any(|node| !node.note.is_empty()) { STACKED } else { 28.0 };
    let top = canvas.top + if ends.iter().any(|[from, to]| from == to) { 18.0 } else { 6.0 };
    for count in (1..=nodes.len().min(NODES_MAX)).rev() {
        let kept = most_urgent(urgencies, count);
        let widest = (canvas.right / 3.2).min(160.0);
        let size = |index: &usize| ((nodes[*index].width(true) + 16.0).clamp(height, widest), height);
        let edges = ends
            .iter()
            .filter_map(|[from, to]| Some([kept.binary_search(from).ok()?, kept.binary_search(to).ok()?]));
        let bottom = canvas.bottom - 8.0 - if count < nodes.len() { MORE } else { 0.0 };
        let room = LabelArea::new(MARGIN, top, canvas.right - MARGIN, bottom - top);
        let rank = |index: &usize| nodes[*index].number("layer").unwrap_or(0.0).min(40.0) as usize;
        let graph = ShownGraph {
            ranks: kept.iter().map(rank).collect(),
            sizes: kept.iter().map(size).collect(),
            edges: edges.filter(|[from, to]| from != to).collect(),
            room,
            label,
        };
        let layers = graph.layers().filter(|_| field(data, "layout").as_text() != Some("circle"));
        let layered = layers
            .and_then(|layers| graph.in_layers(&layers, true).or_else(|| graph.in_layers(&layers, false)));
        if let Some(areas) = layered.or_else(|| graph.on_ellipse()) {
            return GraphArrangement { kept, areas };
        }
    }
    GraphArrangement { kept: Vec::new(), areas: Vec::new() }
}

impl ShownGraph {
    /// Puts each node one layer after its latest predecessor. Returns `None` if there is a cycle.
    fn layers(&self) -> Option<Vec<Vec<usize>>> {
        let mut ranks = self.ranks.clone();
        for round in 0.. {
            let before = ranks.clone();
            self.edges.iter().for_each(|[from, to]| ranks[*to] = ranks[*to].max(ranks[*from] + 1));
            if ranks == before {
                break;
            } else if round > ranks.len() {
                return None;
            }
        }
        let layer = |rank| (0..ranks.len()).filter(|node| ranks[*node] == rank).collect();
        let mut layers: Vec<Vec<usize>> = (0..=*ranks.iter().max()?).map(layer).collect();
        layers.retain(|layer| !layer.is_empty());
        Some(layers)
    }

    /// The layers follow each other from left to right, or else from top to bottom.
    fn in_layers(&self, layers: &[Vec<usize>], is_sideways: bool) -> Option<Vec<LabelArea>> {
        let turned = |(x, y): (f64, f64)| if is_sideways { (x, y) } else { (y, x) };
        let (length, breadth) = turned((self.room.width, self.room.height));
        let depth = |layer: &Vec<usize>| largest(layer.iter().map(|node| turned(self.sizes[*node]).0));
        let depths: Vec<f64> = layers.iter().map(depth).collect();
        let total = |layer: &Vec<usize>, gap: f64| {
            layer.iter().map(|node| turned(self.sizes[*node]).1 + gap).sum::<f64>() - gap
        };
        let widest = |gap| largest(layers.iter().map(|layer| total(layer, gap)));
        let gap = [28.0, 16.0, 8.0].into_iter().find(|gap| widest(*gap) <= breadth)?;
        let beside = (self.label.clamp(14.0, 90.0) + 16.0, self.label.clamp(60.0, 150.0) + 30.0);
        let (least, most) = if is_sideways { beside } else { (22.0, 46.0) };
        let spare = length - depths.iter().sum::<f64>();
        let step = (spare / (layers.len() - 1).max(1) as f64).min(most);
        if spare < 0.0 || (layers.len() > 1 && step < least) || (layers.len() == 1 && is_sideways) {
            return None;
        }
        // An edge that skips a layer needs room to bend around it.
        let needed = widest(gap) + if layers.len() > 2 { 32.0 } else { 0.0 };
        let breadth = if is_sideways { needed.min(breadth) } else { breadth };
        let across = self.across(layers, &|node| turned(self.sizes[node]).1 + gap, breadth, gap);
        let mut along = if is_sideways { (spare - step * (layers.len() - 1) as f64) / 2.0 } else { 0.0 };
        let mut areas = vec![LabelArea::default(); self.sizes.len()];
        for (layer, depth) in layers.iter().zip(depths) {
            for node in layer {
                let (x, y) = turned((along + depth / 2.0, across[*node]));
                let (width, height) = self.sizes[*node];
                areas[*node] = LabelArea::around(self.room.x + x, self.room.y + y, width, height);
            }
            along += depth + step;
        }
        Some(areas)
    }

    /// Places each node within its layer, near the mean of its predecessors, which avoids most crossings.
    fn across(&self, layers: &[Vec<usize>], size: &dyn Fn(usize) -> f64, breadth: f64, gap: f64) -> Vec<f64> {
        let mut across = vec![0.0; self.sizes.len()];
        for layer in layers {
            let wish = |index: usize| {
                let before = self.edges.iter().filter(|edge| edge[1] == layer[index]);
                let (sum, count) =
                    before.fold((0.0, 0.0), |(sum, count), edge| (sum + across[edge[0]], count + 1.0));
                if count > 0.0 { sum / count } else { breadth / 2.0 }
            };
            let order = order_by(layer.len(), &wish);
            let wishes: Vec<f64> = order.iter().map(|index| wish(*index)).collect();
            let sizes: Vec<f64> = order.iter().map(|index| size(layer[*index])).collect();
            let places = spread(&wishes, &sizes, -gap / 2.0, breadth + gap / 2.0);
            order.into_iter().zip(places).for_each(|(index, place)| across[layer[index]] = place);
        }
        across
    }

    fn on_ellipse(&self) -> Option<Vec<LabelArea>> {
        let count = self.sizes.len() as f64;
        let width = largest(self.sizes.iter().map(|size| size.0));
        let height = self.sizes[0].1;
        let tall = ((self.room.height - height) / 2.0).min(34.0 + 12.0 * count);
        let wide =
            ((self.room.width - width) / 2.0).min(tall * 1.2 + width / 2.0 + self.label / 2.0 + 2.0 * count);
        let start = if count == 2.0 { 0.75 } else { 0.0 };
        let area = |(index, size): (usize, &(f64, f64))| {
            let at = DrawnPoint::on_circle(start + index as f64 / count, 1.0);
            let y = if count > 2.0 { tall * (1.0 + at.y) } else { tall.min(10.0) };
            let x = self.room.middle().x + wide * at.x;
            LabelArea::around(x, self.room.y + height / 2.0 + y, size.0, size.1)
        };
        let areas: Vec<LabelArea> = self.sizes.iter().enumerate().map(area).collect();
        let collides =
            |index: usize| areas[..index].iter().any(|other| other.grown(6.0).overlaps(areas[index]));
        (tall >= 0.0 && !(0..areas.len()).any(collides)).then_some(areas)
    }
}

/// Returns the straightest curve that avoids the other nodes. Two opposite edges bend away from each other.
fn route(areas: &[LabelArea], from: usize, to: usize, has_opposite: bool, right: f64) -> [DrawnPoint; 3] {
    let start = areas[from].middle();
    let end = areas[to].middle();
    if from == to {
        return [(-9.0, 0.0), (0.0, -34.0), (9.0, -1.0)]
            .map(|(x, y)| DrawnPoint::new(start.x + x, areas[from].y + y));
    }
    let curve = |bend: f64| {
        let middle = start.towards(end, 0.5);
        let part = bend / start.distance(end).max(1.0);
        let x = (middle.x + (end.y - start.y) * part).clamp(0.0, right + MARGIN);
        let bend = DrawnPoint::new(x, middle.y - (end.x - start.x) * part);
        [border(areas[from], bend), bend, border(areas[to], bend)]
    };
    let is_clear = |curve: &[DrawnPoint; 3]| {
        let is_hit = |area: &LabelArea| {
            curve_points(*curve).iter().any(|at| area.overlaps(LabelArea::around(at.x, at.y, 12.0, 8.0)))
        };
        !areas.iter().enumerate().any(|(index, area)| index != from && index != to && is_hit(area))
    };
    let bends: &[f64] =
        if has_opposite { &[22.0, 44.0, 66.0] } else { &[0.0, 26.0, -26.0, 56.0, -56.0, 80.0, -80.0] };
    bends.iter().map(|bend| curve(*bend)).find(is_clear).unwrap_or_else(|| curve(bends[0]))
}

/// Returns the point just outside a node's rounded box, in the direction of another point.
fn border(area: LabelArea, towards: DrawnPoint) -> DrawnPoint {
    let middle = area.middle();
    let straight = (area.width - area.height).max(0.0) / 2.0;
    let left = DrawnPoint::new(middle.x - straight, middle.y);
    let right = DrawnPoint::new(middle.x + straight, middle.y);
    let mut points = (6..90)
        .map(|step| middle.towards(towards, f64::from(step) * 1.5 / middle.distance(towards).max(1.0)));
    points.find(|point| point.distance_to_segment(left, right) > area.height / 2.0 + 2.0).unwrap_or(middle)
}
