//! One frame of the diagram: the visible part of a run as shapes with pixel coordinates.
//!
//! Shapes of the same style share one path, so a frame has about forty elements for any number of messages.

use crate::hit::{HitTarget, nearest};
use crate::labels::Label;
use crate::renderer::Renderer;
use crate::{DrawnPoint, TraceIndex, Viewport};
use crate::{marks, transmissions};
use trace::{EventId, Phase, ProcessId, ProcessKind, Time, Trace};

#[derive(Debug, Clone, PartialEq)]
pub struct RenderOptions<'a> {
    /// The width of the lanes, in pixels.
    pub width: f64,
    pub height_max: f64,
    pub viewport: Viewport,
    pub selected: Option<EventId>,
    /// The events that show why a check failed.
    pub witness: &'a [EventId],
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct Scene {
    /// The total height, in pixels.
    pub height: f64,
    /// The top edge of the area that contains the lanes, in pixels.
    pub top: f64,
    pub ticks: Vec<AxisTick>,
    pub folds: Vec<FoldShape>,
    pub phases: Vec<PhaseShape>,
    /// The faults that have a duration. Instantaneous faults are in `strokes`.
    pub faults: Vec<FaultShape>,
    pub lanes: Vec<LaneShape>,
    /// Open connections, operations and downtimes.
    pub bars: Vec<BarShape>,
    /// One path per style, in drawing order.
    pub strokes: Vec<Stroke>,
    pub labels: Vec<Label>,
    /// The x coordinate of the selected event, if it is visible.
    pub cursor: Option<f64>,
    /// The number of messages that were omitted because too many are in the viewport.
    pub hidden_count: usize,
    pub(crate) hits: Vec<HitTarget>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct AxisTick {
    pub x: f64,
    pub at: Time,
}

/// The visible part of a range of idle time that takes less room.
#[derive(Debug, Clone, PartialEq)]
pub struct FoldShape {
    pub left: f64,
    pub right: f64,
    /// The time in the whole fold.
    pub duration: Time,
    /// SVG path data.
    pub outline: String,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct PhaseShape {
    /// Left edge, right edge, top, height.
    pub area: [f64; 4],
    pub phase: Phase,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FaultShape {
    /// Left edge, right edge, top, height.
    pub area: [f64; 4],
    /// An index into [`TraceIndex::faults`].
    pub fault: usize,
}

#[derive(Debug, Clone, PartialEq)]
pub struct LaneShape {
    pub y: f64,
    pub process: ProcessId,
    pub kind: ProcessKind,
    pub name: String,
}

/// An interval on a lane.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct BarShape {
    /// Left edge, right edge, top, height.
    pub area: [f64; 4],
    pub kind: BarKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BarKind {
    Succeeded,
    Refused,
    /// The operation has an unknown outcome or never returned.
    Unknown,
    /// The process crashed, exited or left the cluster.
    Down,
    Paused,
    /// The process's side of a connection is open.
    Connected,
}

/// All lines and markers of one style.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stroke {
    pub kind: StrokeKind,
    /// SVG path data.
    pub data: String,
}

/// The styles in drawing order: later ones cover earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StrokeKind {
    Timer,
    /// A process was notified of activity on a connection.
    Notification,
    Disk,
    Synced,
    Segment,
    /// A message between nodes.
    Message,
    /// A message to or from a client.
    Request,
    Duplicate,
    Lost,
    /// A message that had not arrived when the run ended.
    InFlight,
    MessageHead,
    RequestHead,
    /// The arrowhead of a message that the network changed.
    AlteredHead,
    SegmentHead,
    EndOfStream,
    /// The place where a message was lost.
    Cross,
    /// A connection was refused or reset.
    ConnectionFailure,
    Start,
    /// A process crashed or exited.
    Kill,
    Leave,
    InstantFault,
    SyncFailed,
    /// A process wrote a log line or a metric.
    Log,
    ProgramError,
    /// A check failed.
    Violation,
    /// A message that shows why a check failed.
    Witness,
    /// An event that shows why a check failed.
    WitnessMark,
    /// The selected message.
    Selected,
    /// The selected event.
    SelectedMark,
}

impl Scene {
    /// Returns the event nearest to a point, within `radius` pixels.
    #[must_use]
    pub fn nearest(&self, point: DrawnPoint, radius: f64) -> Option<EventId> {
        nearest(&self.hits, point, radius)
    }
}

#[must_use]
pub fn draw(trace: &Trace, trace_index: &TraceIndex, options: &RenderOptions<'_>) -> Scene {
    let mut renderer = Renderer::new(trace, trace_index, options);
    renderer.draw_axis();
    renderer.draw_phases();
    renderer.draw_faults();
    renderer.draw_lanes();
    renderer.draw_bars();
    transmissions::draw(&mut renderer);
    marks::draw(&mut renderer);
    renderer.finish()
}
