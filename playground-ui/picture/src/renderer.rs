//! Maps events to pixels, and draws the axis, the lanes and all intervals. See `transmissions` for arrows and
//! `marks` for single events.

use crate::grid::{Grid, GridStrip};
use crate::hit::HitTarget;
use crate::labels::Labels;
use crate::path::SvgPath;
use crate::scene::{
    BarKind, BarShape, FaultShape, LaneShape, PhaseShape, RenderOptions, Scene, Stroke, StrokeKind,
};
use crate::ticks::{fold_shapes, ticks};
use crate::{DowntimeReason, DrawnInterval, DrawnPoint, FaultExtent, OpenSide, TraceIndex};
use std::collections::BTreeMap;
use trace::{EventId, Time, Trace};

/// Collects the shapes of one frame.
pub(crate) struct Renderer<'a> {
    pub trace: &'a Trace,
    pub trace_index: &'a TraceIndex,
    pub options: &'a RenderOptions<'a>,
    pub grid: Grid,
    pub scene: Scene,
    pub paths: BTreeMap<StrokeKind, SvgPath>,
    pub labels: Labels,
    pub hits: Vec<HitTarget>,
}

/// Folds start below the labels of the ticks, in pixels.
const FOLD_TOP: f64 = 18.0;

impl<'a> Renderer<'a> {
    pub fn new(trace: &'a Trace, trace_index: &'a TraceIndex, options: &'a RenderOptions<'a>) -> Self {
        let grid = Grid::new(trace_index, options.height_max);
        let scene = Scene { height: grid.height, top: grid.top, ..Scene::default() };
        Self {
            trace,
            trace_index,
            options,
            grid,
            scene,
            paths: BTreeMap::new(),
            labels: Labels::new(options.width),
            hits: Vec::new(),
        }
    }

    /// Returns the x coordinate in pixels. It is outside `0..width` if the event is not visible.
    pub fn x(&self, event: EventId) -> f64 {
        self.options.viewport.fraction_of(self.trace, event) * self.options.width
    }

    fn x_at(&self, at: Time) -> f64 {
        self.options.viewport.fraction_at(self.trace, at) * self.options.width
    }

    pub fn point(&self, event: EventId) -> DrawnPoint {
        let row = self.trace_index.process_of(self.trace, event).map(|process| self.trace_index.row(process));
        DrawnPoint::new(self.x(event), row.map_or(self.grid.top - 2.0, |row| self.grid.lane_y(row)))
    }

    pub fn path(&mut self, kind: StrokeKind) -> &mut SvgPath {
        self.paths.entry(kind).or_default()
    }

    pub const fn is_visible(&self, x: f64) -> bool {
        x >= -8.0 && x <= self.options.width + 8.0
    }

    /// Returns the pixels of an interval, clipped to the viewport, or `None` if it is not visible.
    fn visible_range(&self, from: EventId, to: Option<EventId>) -> Option<DrawnInterval> {
        self.clip(self.x(from), to.map_or(f64::INFINITY, |to| self.x(to)))
    }

    fn clip(&self, left: f64, right: f64) -> Option<DrawnInterval> {
        let is_visible = right >= 0.0 && left <= self.options.width;
        is_visible
            .then(|| DrawnInterval::new(left.max(-4.0), right.max(left + 2.0).min(self.options.width + 4.0)))
    }

    pub fn draw_axis(&mut self) {
        let RenderOptions { viewport, width, .. } = self.options;
        self.scene.ticks = ticks(self.trace, viewport, *width);
        self.scene.folds =
            fold_shapes(self.trace, viewport, *width, DrawnInterval::new(FOLD_TOP, self.grid.height));
    }

    pub fn draw_phases(&mut self) {
        let GridStrip { top, height } = self.grid.phase_row();
        for span in &self.trace_index.phases {
            if let Some(DrawnInterval { from: left, to: right }) = self.visible_range(span.from, span.to) {
                self.scene.phases.push(PhaseShape { area: [left, right, top, height], phase: span.phase });
                self.hits
                    .push(HitTarget::at(DrawnPoint::new(self.x(span.from), top + height / 2.0), span.from));
            }
        }
    }

    pub fn draw_faults(&mut self) {
        for (fault, span) in self.trace_index.faults.iter().enumerate() {
            let GridStrip { top, height } = match span.lane {
                None => self.grid.network_fault_row(span.row),
                Some(process) => self.grid.lane_fault_row(self.trace_index.row(process), span.row),
            };
            let middle = top + height / 2.0;
            let left = self.x(span.from);
            let last = span.to.unwrap_or(span.from);
            let right = match span.extent {
                FaultExtent::Instant => {
                    self.draw_instant_fault(DrawnPoint::new(left, middle), span.from);
                    continue;
                }
                FaultExtent::Open => f64::INFINITY,
                FaultExtent::To(end) => self.x(end),
                FaultExtent::Until(at) => self.x_at(at),
            };
            let Some(DrawnInterval { from: left, to: right }) = self.clip(left, right) else { continue };
            self.scene.faults.push(FaultShape { area: [left, right, top, height], fault });
            self.hits.push(HitTarget {
                from: DrawnPoint::new(left, middle),
                to: DrawnPoint::new(right, middle),
                first: span.from,
                last,
            });
        }
    }

    /// Draws a lightning bolt.
    fn draw_instant_fault(&mut self, centre: DrawnPoint, event: EventId) {
        if self.is_visible(centre.x) {
            let bolt = [(1.5, -7.0), (-4.0, 1.0), (-0.5, 1.0), (-1.5, 7.0), (4.0, -1.5), (0.5, -1.5)];
            self.path(StrokeKind::InstantFault)
                .polygon(&bolt.map(|(dx, dy)| DrawnPoint::new(centre.x + dx, centre.y + dy)));
            self.hits.push(HitTarget::at(centre, event));
        }
    }

    pub fn draw_lanes(&mut self) {
        let shape = |(lane, y): (&crate::Lane, &f64)| LaneShape {
            y: *y,
            process: lane.process,
            kind: lane.kind,
            name: lane.name.clone(),
        };
        self.scene.lanes = self.trace_index.lanes.iter().zip(&self.grid.lanes).map(shape).collect();
    }

    pub fn draw_bars(&mut self) {
        self.draw_connections();
        self.draw_downtimes();
        self.draw_operations();
    }

    /// Draws a band along the lane for each open connection. Overlapping bands look darker.
    fn draw_connections(&mut self) {
        for OpenSide { process, from, to } in
            self.trace_index.connections.iter().flat_map(crate::ConnectionInfo::open_sides)
        {
            if let Some(DrawnInterval { from: left, to: right }) = self.visible_range(from, to) {
                let y = self.grid.lane_y(self.trace_index.row(process));
                let kind = BarKind::Connected;
                self.scene.bars.push(BarShape { area: [left, right, y - 3.0, 6.0], kind });
                self.hits.push(HitTarget {
                    from: DrawnPoint::new(left, y),
                    to: DrawnPoint::new(right, y),
                    first: from,
                    last: to.unwrap_or(from),
                });
            }
        }
    }

    fn draw_downtimes(&mut self) {
        for downtime in &self.trace_index.downtimes {
            if let Some(DrawnInterval { from: left, to: right }) =
                self.visible_range(downtime.from, downtime.to)
            {
                let y = self.grid.lane_y(self.trace_index.row(downtime.process));
                let kind =
                    if downtime.reason == DowntimeReason::Paused { BarKind::Paused } else { BarKind::Down };
                self.scene.bars.push(BarShape { area: [left, right, y - 7.0, 14.0], kind });
                let last = downtime.to.unwrap_or(downtime.from);
                self.hits.push(HitTarget {
                    from: DrawnPoint::new(left, y),
                    to: DrawnPoint::new(right, y),
                    first: downtime.from,
                    last,
                });
                match downtime.reason {
                    DowntimeReason::Killed | DowntimeReason::Exited => {
                        self.path(StrokeKind::Kill).cross(DrawnPoint::new(left, y), 5.0)
                    }
                    DowntimeReason::Left => self
                        .path(StrokeKind::Leave)
                        .line(DrawnPoint::new(left, y - 9.0), DrawnPoint::new(left, y + 9.0)),
                    DowntimeReason::Paused => {}
                }
            }
        }
    }

    fn draw_operations(&mut self) {
        for operation in &self.trace_index.operations {
            if let Some(DrawnInterval { from: left, to: right }) =
                self.visible_range(operation.invoked, operation.returned)
            {
                let top = self.grid.operation_top(self.trace_index.row(operation.client), operation.level);
                // An operation with an unknown outcome gets a thinner bar.
                let (kind, height) = match (operation.returned, operation.succeeded) {
                    (Some(_), Some(true)) => (BarKind::Succeeded, 3.0),
                    (Some(_), Some(false)) => (BarKind::Refused, 3.0),
                    (Some(_), None) | (None, _) => (BarKind::Unknown, 1.2),
                };
                self.scene.bars.push(BarShape { area: [left, right, top, height], kind });
                let first = operation.invoked;
                let last = operation.returned.unwrap_or(operation.invoked);
                self.hits.push(HitTarget {
                    from: DrawnPoint::new(left, top + 1.5),
                    to: DrawnPoint::new(right, top + 1.5),
                    first,
                    last,
                });
            }
        }
    }

    pub fn finish(mut self) -> Scene {
        self.scene.hits = self.hits;
        self.scene.labels = self.labels.into_placed();
        let non_empty = self.paths.into_iter().filter(|(_, path)| !path.is_empty());
        self.scene.strokes = non_empty.map(|(kind, path)| Stroke { kind, data: path.into_data() }).collect();
        self.scene
    }
}
