//! The arrangements of nodes, before they are scaled to the stage: a circle, a line, ranks, a grid or a tree.

use super::StagePoint;
use std::collections::BTreeSet;
use trace::ProcessId;

/// Links between positions in the list of nodes, with the lower position first.
type PatternLinks = BTreeSet<(usize, usize)>;

pub(super) fn circle(count: usize) -> Vec<StagePoint> {
    // Without the turn, one node would hide another from a client at the side.
    let turn = if count.is_multiple_of(4) { -0.5 } else { 0.0 };
    (0..count).map(|position| StagePoint::on_circle((position as f64 + turn) / count as f64, 1.0)).collect()
}

/// Returns a triangle on its tip, in which no node hides another from a client above.
pub(super) fn funnel() -> Vec<StagePoint> {
    [-1.0, 1.0, 3.0].map(|sixths| StagePoint::on_circle(sixths / 6.0, 1.0)).into()
}

pub(super) fn line(count: usize, is_column: bool) -> Vec<StagePoint> {
    // Two nodes are as far apart as on a circle.
    let places = (0..count).map(|position| position as f64 * if count == 2 { 2.0 } else { 1.0 });
    places
        .map(|along| if is_column { StagePoint::new(0.0, along) } else { StagePoint::new(along, 0.0) })
        .collect()
}

/// Returns lines of nodes on top of each other. Two of them read clockwise, like a circle.
pub(super) fn ranks(count: usize, rank_count: usize) -> Vec<StagePoint> {
    let per_rank = count.div_ceil(rank_count);
    let place = |position: usize| {
        let rank = position / per_rank;
        let length = per_rank.min(count - rank * per_rank);
        let x = (position % per_rank) as f64 - (length - 1) as f64 / 2.0;
        StagePoint::new(if rank % 2 == 1 { -x } else { x }, rank as f64)
    };
    (0..count).map(place).collect()
}

/// Returns an arrangement in which no links cross, if they form a grid or a tree.
pub(super) fn shaped(nodes: &[ProcessId], links: &[(ProcessId, ProcessId)]) -> Option<Vec<StagePoint>> {
    let position = |node| nodes.binary_search(node).ok();
    let links = links.iter().map(|(one, other)| position(one.min(other)).zip(position(one.max(other))));
    let links = links.collect::<Option<PatternLinks>>().filter(|links| !links.is_empty())?;
    grid(nodes.len(), &links).or_else(|| tree(nodes.len(), &links))
}

fn grid(count: usize, links: &PatternLinks) -> Option<Vec<StagePoint>> {
    const COLUMNS_MAX: usize = 8;
    let with_columns = |columns: usize| -> Vec<StagePoint> {
        (0..count).map(|index| StagePoint::new((index % columns) as f64, (index / columns) as f64)).collect()
    };
    (2..=COLUMNS_MAX)
        .map(with_columns)
        .find(|points| links.iter().all(|(one, other)| points[*one].distance(points[*other]) < 1.1))
}

/// Puts the first node in the centre, the leaves on a circle, and every other node on the way to its leaves.
fn tree(count: usize, links: &PatternLinks) -> Option<Vec<StagePoint>> {
    const DEPTH_MAX: usize = 4;
    if links.len() + 1 != count {
        return None;
    }
    let paths = paths_to_leaves(count, links)?;
    let place = |node: usize| {
        let through: Vec<_> = paths.iter().enumerate().filter(|(_, path)| path.contains(&node)).collect();
        let ((first, path), (last, _)) = (through.first()?, through.last()?);
        let depth = path.iter().position(|other| *other == node)?;
        let deepest =
            through.iter().map(|(_, path)| path.len() - 1).max().filter(|depth| *depth <= DEPTH_MAX)?;
        Some(StagePoint::on_circle(
            (first + last + 1) as f64 / 2.0 / paths.len() as f64,
            depth as f64 / deepest as f64,
        ))
    };
    (0..count).map(place).collect()
}

/// Returns the paths from the first node in depth-first order, or `None` if there is a cycle.
fn paths_to_leaves(count: usize, links: &PatternLinks) -> Option<Vec<Vec<usize>>> {
    let (mut stack, mut paths, mut visited) = (vec![vec![0]], Vec::new(), BTreeSet::new());
    while let Some(path) = stack.pop() {
        let node = *path.last().filter(|node| visited.insert(**node))?;
        let is_child =
            |other: &usize| !path.contains(other) && links.contains(&(node.min(*other), node.max(*other)));
        let waiting = stack.len();
        stack.extend((0..count).rev().filter(is_child).map(|child| [&path[..], &[child]].concat()));
        if stack.len() == waiting {
            paths.push(path);
        }
    }
    Some(paths)
}
