//! A minimap of the whole run. It shows event density, faults, failed checks and the current viewport.

use crate::path::SvgPath;
use crate::ticks::fold_shapes;
use crate::{
    DowntimeReason, DrawnInterval, DrawnPoint, DrawnSize, FaultExtent, FoldShape, TraceIndex, Viewport,
};
use trace::{EventId, Trace};

/// The shapes of the minimap. Positions are x coordinates in pixels.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Overview {
    /// SVG path data for a histogram of the events.
    pub density: String,
    pub folds: Vec<FoldShape>,
    /// The edges of each fault and downtime. They are equal for an instantaneous fault.
    pub faults: Vec<DrawnInterval>,
    /// The positions of failed checks and program errors.
    pub errors: Vec<f64>,
    pub witness: Vec<f64>,
    /// The edges of the viewport.
    pub window: DrawnInterval,
}

/// The width of a histogram column, in pixels.
const COLUMN_WIDTH: f64 = 3.0;

/// Draws the minimap at a `size` in pixels.
#[must_use]
pub fn overview(
    trace: &Trace,
    trace_index: &TraceIndex,
    viewport: &Viewport,
    witness: &[EventId],
    size: DrawnSize,
) -> Overview {
    let DrawnSize { width, height } = size;
    let full_run = viewport.zoomed_out();
    let x = |event: EventId| full_run.fraction_of(trace, event) * width;
    let span = |from: EventId, to: Option<EventId>| DrawnInterval::new(x(from), to.map_or(width, x));
    let x_at = |at| full_run.fraction_at(trace, at) * width;
    let faults = trace_index.faults.iter().map(|fault| {
        let right = match fault.extent {
            FaultExtent::Open => width,
            FaultExtent::To(end) => x(end),
            FaultExtent::Until(at) => x_at(at).min(width),
            FaultExtent::Instant => x(fault.from),
        };
        DrawnInterval::new(x(fault.from), right)
    });
    // A node that left the cluster is not an ongoing fault.
    let temporary = trace_index.downtimes.iter().filter(|downtime| downtime.reason != DowntimeReason::Left);
    let downtimes = temporary.map(|downtime| span(downtime.from, downtime.to));
    let edge = |position| (full_run.fraction(position) * width).clamp(0.0, width);
    Overview {
        density: density(trace, &full_run, size),
        folds: fold_shapes(trace, &full_run, width, DrawnInterval::new(0.0, height)),
        faults: faults.chain(downtimes).collect(),
        errors: errors(trace, trace_index).map(x).collect(),
        witness: witness.iter().map(|event| x(*event)).collect(),
        window: DrawnInterval::new(edge(viewport.from), edge(viewport.to)),
    }
}

fn errors<'a>(trace: &'a Trace, trace_index: &'a TraceIndex) -> impl Iterator<Item = EventId> + 'a {
    let is_error = |event: &&EventId| {
        let kind = trace.events.get(event.index()).map(|event| &event.kind);
        matches!(kind, Some(trace::EventKind::ProgramError { .. }))
    };
    trace_index.violations.iter().chain(trace_index.point_events.iter().filter(is_error)).copied()
}

fn density(trace: &Trace, full_run: &Viewport, size: DrawnSize) -> String {
    let DrawnSize { width, height } = size;
    let columns = (width / COLUMN_WIDTH).ceil().max(1.0) as usize;
    let first = |column: usize| full_run.first_at(trace, full_run.position(column as f64 / columns as f64));
    let counts: Vec<u32> =
        (0..columns).map(|column| first(column + 1).saturating_sub(first(column)) as u32).collect();
    // The square root keeps quiet periods visible next to bursts.
    let peak = f64::from(counts.iter().copied().max().unwrap_or(1).max(1)).sqrt();
    let level = |count: &u32| height - (height - 2.0) * f64::from(*count).sqrt() / peak;
    let steps = counts.iter().enumerate().flat_map(|(column, count)| {
        let left = column as f64 * COLUMN_WIDTH;
        [DrawnPoint::new(left, level(count)), DrawnPoint::new(left + COLUMN_WIDTH, level(count))]
    });
    let outline: Vec<_> = [DrawnPoint::new(0.0, height)]
        .into_iter()
        .chain(steps)
        .chain([DrawnPoint::new(width, height)])
        .collect();
    let mut path = SvgPath::default();
    path.polygon(&outline);
    path.into_data()
}
