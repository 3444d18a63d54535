//! The kind `tree`. Each level is folded by itself, so a wide tree keeps all its levels and the paths to its
//! urgent nodes.

use super::canvas::{MARGIN, MORE, PADDING, PaintLayer, PictureCanvas, STACKED, STACKED_MIN};
use super::drawing::LabelArea;
use super::fold::{FoldedPart, fold, largest, spread};
use super::item::{ItemTone, PictureItem, field};
use super::text::{Font, spaced};
use crate::DrawnPoint;
use std::ops::Range;
use trace::Value;

const GAP: f64 = 7.0;
const LEVEL_GAP_MIN: f64 = 12.0;
const BOX_HEIGHT_MIN: f64 = 19.0;
const MARKER: f64 = 36.0;
const DESCRIBED_MAX: usize = 200;

struct TreeBox<'a> {
    item: PictureItem<'a>,
    width: f64,
}

struct TreeNode<'a> {
    item: PictureItem<'a>,
    /// A node without `keys` has one box.
    boxes: Vec<TreeBox<'a>>,
    has_keys: bool,
    parent: Option<usize>,
    children: Range<usize>,
    /// The highest urgency in the subtree.
    urgency: u8,
}

/// A node that is shown, or a run of hidden ones.
struct TreePlace {
    nodes: Vec<usize>,
    is_shown: bool,
    width: f64,
    /// The places of the next level that hang from this one.
    below: Range<usize>,
    x: f64,
}

pub fn tree(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let mut nodes = read(canvas, field(data, "roots"));
    let roots = 0..nodes.iter().take_while(|node| node.parent.is_none()).count();
    describe(&mut canvas.drawing.lines, &nodes, roots.clone(), 0);
    let mut levels = fold_levels(&nodes, roots.collect(), canvas.right - MARGIN + GAP);
    widen(&mut nodes, &mut levels, canvas.right - MARGIN + GAP);
    position(&mut levels, MARGIN - GAP / 2.0, canvas.right + GAP / 2.0);
    let has_notes = nodes.iter().any(|node| node.has_keys && !node.item.note.is_empty());
    let has_key_notes = nodes.iter().flat_map(|node| &node.boxes).any(|key| !key.item.note.is_empty());
    let footer = if has_notes { 16.0 } else { 0.0 };
    let room = canvas.bottom - canvas.top - footer - 4.0;
    let gap_min = LEVEL_GAP_MIN + footer / 2.0;
    // The boxes become lower before a level is folded, because the height is what a tree is about.
    let share = ((room + gap_min) / levels.len() as f64 - gap_min).floor();
    let usual = if has_key_notes { STACKED } else { STACKED_MIN };
    let height = if share >= BOX_HEIGHT_MIN { share.min(usual) } else { usual };
    let gap = ((room - height * levels.len() as f64) / (levels.len().max(2) - 1) as f64).clamp(gap_min, 48.0);
    let own = |level: &Vec<TreePlace>| {
        level.iter().flat_map(|place| &place.nodes).map(|node| nodes[*node].item.urgency()).max()
    };
    let is_end = |depth: usize| u8::from(depth == 0 || depth + 1 == levels.len());
    let mut urgencies: Vec<u8> =
        levels.iter().enumerate().map(|(depth, level)| own(level).unwrap_or(0).max(is_end(depth))).collect();
    // Every path starts at the root, so only a level that the text names is more urgent.
    if let Some(root) = urgencies.first_mut() {
        *root = (*root).max(PictureItem::NAMED - 1);
    }
    let parts = fold(&urgencies, room + gap, MORE + gap, &|_| height + gap);
    for (index, part) in parts.iter().enumerate() {
        canvas.top += if index > 0 { gap } else { 3.0 };
        let FoldedPart::Shown(depth) = *part else {
            canvas.more(part.range().len(), "level");
            continue;
        };
        let above = depth.checked_sub(1).filter(|above| parts.contains(&FoldedPart::Shown(*above)));
        for place in &levels[depth] {
            draw_edges(canvas, &nodes, place, above.map_or(&[], |above| &levels[above]), gap);
            draw_place(canvas, &nodes, place, height);
        }
        canvas.top += height;
    }
    canvas.top += footer;
    canvas.drawing.spare = (gap - 20.0).max(0.0) * (parts.len().max(1) - 1) as f64;
    Ok(())
}

/// Returns the nodes level by level, so that the children of each node are neighbours.
fn read<'a>(canvas: &mut PictureCanvas<'_>, roots: &'a Value) -> Vec<TreeNode<'a>> {
    let mut nodes = Vec::new();
    let mut add = |nodes: &mut Vec<TreeNode<'a>>, values: &'a Value, parent| {
        for item in canvas.reader.nodes(values) {
            let keys = item.value.get("keys").map(|keys| canvas.reader.items(keys));
            let urgency = keys.iter().flatten().chain([&item]).map(PictureItem::urgency).max().unwrap_or(0);
            let has_keys = keys.is_some();
            let boxes = boxes(&item, keys, canvas.right - MARGIN - 2.0 * MARKER - GAP);
            nodes.push(TreeNode { item, boxes, has_keys, parent, children: 0..0, urgency });
        }
    };
    add(&mut nodes, roots, None);
    let mut index = 0;
    while index < nodes.len() {
        let node = nodes[index].item.value;
        let start = nodes.len();
        add(&mut nodes, field(node, "children"), Some(index));
        nodes[index].children = start..nodes.len();
        index += 1;
    }
    // The path to one of the deepest nodes stays in view, so that the tree keeps its height.
    let depth_of = |node: usize| std::iter::successors(Some(node), |node| nodes[*node].parent).count();
    let deepest = (0..nodes.len()).rev().take_while(|node| depth_of(*node) == depth_of(nodes.len() - 1));
    if let Some(node) = deepest.max_by_key(|node| nodes[*node].urgency) {
        nodes[node].urgency = nodes[node].urgency.max(1);
    }
    for index in (0..nodes.len()).rev() {
        if let Some(parent) = nodes[index].parent {
            nodes[parent].urgency = nodes[parent].urgency.max(nodes[index].urgency);
        }
    }
    nodes
}

fn boxes<'a>(node: &PictureItem<'a>, keys: Option<Vec<PictureItem<'a>>>, room: f64) -> Vec<TreeBox<'a>> {
    let Some(mut keys) = keys else {
        let width = (node.width(true) + PADDING + 2.0).clamp(26.0, room.min(150.0));
        return vec![TreeBox { item: node.clone(), width }];
    };
    keys.extend(keys.is_empty().then(|| PictureItem::labelled(String::new())));
    let width = |index: usize| (keys[index].width(true) + PADDING - 1.0).clamp(20.0, 96.0);
    let urgency = |index: usize| keys[index].urgency().max(u8::from(index == 0 || index + 1 == keys.len()));
    let parts = fold(&(0..keys.len()).map(urgency).collect::<Vec<_>>(), room, MARKER, &width);
    let boxes = parts.into_iter().map(|part| match part {
        FoldedPart::Shown(index) => (keys[index].clone(), width(index)),
        FoldedPart::Hidden(range) => (PictureItem::labelled(format!("+{}", range.len())), MARKER),
    });
    let inherit = |(key, width): (PictureItem<'a>, f64)| {
        let tone = if key.tone == ItemTone::Plain { node.tone } else { key.tone };
        let item = PictureItem { tone, color: key.color.or(node.color), is_down: node.is_down, ..key };
        TreeBox { item, width }
    };
    boxes.map(inherit).collect()
}

fn describe(lines: &mut Vec<String>, nodes: &[TreeNode<'_>], range: Range<usize>, depth: usize) {
    for node in &nodes[range] {
        if lines.len() < DESCRIBED_MAX || (node.urgency > 0 && lines.len() < 2 * DESCRIBED_MAX) {
            let own = |TreeBox { item: key, .. }: &TreeBox<'_>| {
                let tone = if key.tone == node.item.tone { ItemTone::Plain } else { key.tone };
                PictureItem { tone, is_down: false, ..key.clone() }.describe()
            };
            let keys = node
                .has_keys
                .then(|| format!("[{}]", node.boxes.iter().map(own).collect::<Vec<_>>().join(", ")));
            lines.push("  ".repeat(depth) + &spaced(&keys.unwrap_or_default(), &node.item.describe()));
            describe(lines, nodes, node.children.clone(), depth + 1);
        }
    }
}

fn fold_levels(nodes: &[TreeNode<'_>], mut candidates: Vec<usize>, room: f64) -> Vec<Vec<TreePlace>> {
    let mut levels: Vec<Vec<TreePlace>> = Vec::new();
    while !candidates.is_empty() {
        let width =
            |index: usize| nodes[candidates[index]].boxes.iter().map(|key| key.width).sum::<f64>() + GAP;
        let urgencies: Vec<u8> = candidates.iter().map(|node| nodes[*node].urgency).collect();
        let place = |part: FoldedPart| {
            let is_shown = matches!(part, FoldedPart::Shown(_));
            let width = if is_shown { width(part.range().start) } else { MARKER };
            TreePlace { nodes: candidates[part.range()].to_vec(), is_shown, width, below: 0..0, x: 0.0 }
        };
        let level: Vec<TreePlace> = fold(&urgencies, room, MARKER, &width).into_iter().map(place).collect();
        for above in levels.last_mut().into_iter().flatten() {
            let before =
                |node: usize| level.partition_point(|place| nodes[place.nodes[0]].parent < Some(node));
            above.below = before(above.nodes[0])..before(above.nodes[0] + 1);
        }
        let shown = level.iter().filter(|place| place.is_shown);
        candidates = shown.flat_map(|place| nodes[place.nodes[0]].children.clone()).collect();
        levels.push(level);
    }
    levels
}

/// Gives all boxes more padding, as far as the fullest level allows.
fn widen(nodes: &mut [TreeNode<'_>], levels: &mut [Vec<TreePlace>], room: f64) {
    let spare = |level: &Vec<TreePlace>| {
        let boxes: usize = level.iter().map(|place| nodes[place.nodes[0]].boxes.len()).sum();
        (room - level.iter().map(|place| place.width + GAP).sum::<f64>()) / boxes as f64
    };
    let extra = levels.iter().map(spare).fold(8.0, f64::min).max(0.0).floor();
    for place in levels.iter_mut().flatten().filter(|place| place.is_shown) {
        for TreeBox { width, .. } in &mut nodes[place.nodes[0]].boxes {
            *width += extra;
            place.width += extra;
        }
    }
}

/// Gives each subtree a share of the width, and then centres each node over its children as far as its level allows.
fn position(levels: &mut [Vec<TreePlace>], left: f64, right: f64) {
    let mut shares: Vec<Vec<f64>> = vec![Vec::new(); levels.len() + 1];
    for (depth, level) in levels.iter().enumerate().rev() {
        let share = |place: &TreePlace| place.width.max(shares[depth + 1][place.below.clone()].iter().sum());
        shares[depth] = level.iter().map(share).collect();
    }
    let total: f64 = shares[0].iter().sum();
    let zoom = ((right - left) / total).min(1.5);
    let mut families = vec![((left + right) / 2.0, 0..shares[0].len())];
    for (level, shares) in levels.iter_mut().zip(&shares) {
        for (middle, family) in families {
            let mut x = middle - zoom * shares[family.clone()].iter().sum::<f64>() / 2.0;
            for index in family {
                level[index].x = x + zoom * shares[index] / 2.0;
                x += zoom * shares[index];
            }
        }
        families = level.iter().map(|place| (place.x, place.below.clone())).collect();
    }
    let mut below: Vec<f64> = Vec::new();
    for level in levels.iter_mut().rev() {
        let wish = |place: &TreePlace| match &below[place.below.clone()] {
            [] => place.x,
            children => (children[0] + largest(children.iter().copied())) / 2.0,
        };
        let (wishes, widths): (Vec<f64>, Vec<f64>) =
            level.iter().map(|place| (wish(place), place.width)).unzip();
        below = spread(&wishes, &widths, left, right);
        level.iter_mut().zip(&below).for_each(|(place, x)| place.x = *x);
    }
}

/// In a B-tree, an edge starts between the two keys that bound the child.
fn draw_edges(
    canvas: &mut PictureCanvas<'_>,
    nodes: &[TreeNode<'_>],
    place: &TreePlace,
    above: &[TreePlace],
    gap: f64,
) {
    for from in above.iter().filter(|from| from.is_shown) {
        let parent = &nodes[from.nodes[0]];
        let Some(child) = place.nodes.iter().find(|node| parent.children.contains(node)) else { continue };
        let before =
            parent.boxes.iter().take(child - parent.children.start).map(|key| key.width).sum::<f64>();
        let is_between = parent.has_keys && parent.children.len() == parent.boxes.len() + 1;
        let x = if is_between { from.x - (from.width - GAP) / 2.0 + before } else { from.x };
        let tone = Some(nodes[*child].item.tone).filter(|tone| place.is_shown && *tone != ItemTone::Solid);
        let class = format!("d-branch d-{}", tone.unwrap_or(ItemTone::Plain).name());
        canvas.group(PaintLayer::Links, &nodes[*child].key(), &class, 0.0, 0.0);
        canvas.line(
            "d-edge",
            &[
                DrawnPoint::new(x, canvas.top - gap),
                DrawnPoint::new(place.x, canvas.top + if place.is_shown { 0.0 } else { 4.0 }),
            ],
        );
    }
}

fn draw_place(canvas: &mut PictureCanvas<'_>, nodes: &[TreeNode<'_>], place: &TreePlace, height: f64) {
    let node = &nodes[place.nodes[0]];
    let area = LabelArea::around(place.x, canvas.top + height / 2.0, place.width - GAP, height);
    if !place.is_shown {
        canvas.background("hidden");
        let count =
            if place.nodes.len() < 10_000 { format!("+{}", place.nodes.len()) } else { "…".to_owned() };
        return canvas.text(Font::SMALL, place.x, area.middle().y, &count);
    }
    if !node.has_keys {
        return canvas.cell(&node.key(), &node.item, "d-neutral", area, 5.0);
    }
    let mut x = area.x;
    for TreeBox { item: key, width } in &node.boxes {
        // A B+ tree has a key in a leaf and again above it.
        let id = format!("{}\t{}", key.id(), node.children.is_empty());
        canvas.cell(&id, key, "d-neutral", LabelArea::new(x, area.y, *width, height), 1.5);
        x += width;
    }
    canvas.group(PaintLayer::Front, &node.key(), "d-link d-plain", area.x, area.y);
    canvas.halo(&node.item, area, 2.0);
    let note = Font::ON_LINE.shorten(&node.item.note, area.width.max(120.0));
    canvas.try_text(Font::ON_LINE, canvas.inside(Font::ON_LINE, place.x, &note), area.bottom() + 10.0, &note);
}

impl TreeNode<'_> {
    fn key(&self) -> String {
        let id = self.item.id();
        if id.is_empty() { self.boxes[0].item.id() } else { id }
    }
}
