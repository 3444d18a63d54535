//! Places the ticks and the folds of the diagram's axis. Each part between two edges of folds has its own step.

use crate::path::SvgPath;
use crate::{Axis, AxisTick, DrawnInterval, DrawnPoint, DrawnSize, FoldShape, TimeRange, Viewport};
use trace::{Time, Trace};

/// The minimum distance between two ticks of one part, in pixels.
const TICK_GAP_MIN: f64 = 96.0;
/// Ticks of different parts only need room for a label between them.
const LABEL_WIDTH: f64 = 64.0;
/// The edges of a fold are zigzag lines, as on a broken axis. This is the size of one stroke.
const ZIGZAG: DrawnSize = DrawnSize::new(4.0, 6.0);

pub(crate) fn ticks(trace: &Trace, viewport: &Viewport, width: f64) -> Vec<AxisTick> {
    match viewport.axis {
        Axis::Time => time_ticks(trace, viewport, width),
        Axis::Order => order_ticks(trace, viewport, width),
    }
}

fn time_ticks(trace: &Trace, viewport: &Viewport, width: f64) -> Vec<AxisTick> {
    let TimeRange { from, to } = viewport.times();
    let to = to.min(trace.events.last().map_or(Time::ZERO, |event| event.at)).max(from);
    let x = |at| viewport.fraction_at(trace, at) * width;
    let inner = viewport.folds().flat_map(|fold| [fold.from, fold.to]).filter(|at| (from..to).contains(at));
    let edges: Vec<Time> = [from].into_iter().chain(inner).chain([to]).collect();
    let mut ticks = Vec::new();
    for (&from, &to) in edges.iter().zip(&edges[1..]) {
        let count = ((x(to) - x(from)) / TICK_GAP_MIN).floor();
        let is_folded = viewport.folds().any(|fold| (fold.from..fold.to).contains(&from));
        if count >= 2.0 || !is_folded {
            let step = round_step((to - from).0 as f64 / count.max(2.5)) as u64;
            let times = (from.0.div_ceil(step)..=to.0 / step).map(|index| Time(index * step));
            ticks.extend(times.map(|at| AxisTick { x: x(at), at }));
        }
    }
    ticks.dedup_by(|next, previous| next.x - previous.x < LABEL_WIDTH);
    ticks
}

fn order_ticks(trace: &Trace, viewport: &Viewport, width: f64) -> Vec<AxisTick> {
    let count = (width / TICK_GAP_MIN).floor().max(1.0);
    let step = (viewport.span() / count).ceil().max(1.0) as usize;
    let first = Axis::Order.first_at(trace, viewport.from).next_multiple_of(step);
    let end = Axis::Order.first_at(trace, viewport.to);
    let tick =
        |index: usize| AxisTick { x: viewport.fraction(index as f64) * width, at: trace.events[index].at };
    (first..end).step_by(step).map(tick).collect()
}

/// Returns the visible folds, as bands that cover the `heights`.
pub(crate) fn fold_shapes(
    trace: &Trace,
    viewport: &Viewport,
    width: f64,
    heights: DrawnInterval,
) -> Vec<FoldShape> {
    let x = |at| (viewport.fraction_at(trace, at) * width).clamp(-ZIGZAG.width, width + ZIGZAG.width);
    let strokes = (heights.length() / ZIGZAG.height).ceil() as u32;
    let edge = |x: f64| {
        (0..=strokes).map(move |index| {
            DrawnPoint::new(
                x + ZIGZAG.width * (f64::from(index % 2) - 0.5),
                heights.from + ZIGZAG.height * f64::from(index),
            )
        })
    };
    let shape = |fold: TimeRange| {
        let left = x(fold.from);
        let right = x(fold.to);
        let mut path = SvgPath::default();
        path.polygon(&edge(left).chain(edge(right).rev()).collect::<Vec<_>>());
        FoldShape { left, right, duration: fold.duration(), outline: path.into_data() }
    };
    viewport.folds().filter(|fold| x(fold.from) < x(fold.to)).map(shape).collect()
}

/// Rounds `span` up to the next of 1, 2, 5, 10, 20, and so on.
fn round_step(span: f64) -> f64 {
    let mut step = 1.0;
    while step < 1e15 {
        for factor in [1.0, 2.0, 5.0] {
            if step * factor >= span {
                return step * factor;
            }
        }
        step *= 10.0;
    }
    step
}
