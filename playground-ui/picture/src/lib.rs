//! A run as geometry: a trace goes in, lines, bars and labels with coordinates come out. The page
//! turns them into SVG; tests read them as text.
//!
//! Architecture Invariant: no DOM, no colours, no sentences. What a shape looks like is the style
//! sheet's business, what it is called is the page's; both hang on the closed enums of this crate.
//! Only the visible window is ever drawn, so the cost of a frame does not grow with the run.

mod axis;
mod builder;
mod bytes;
mod connections;
mod cut;
mod faults;
mod grid;
mod hit;
mod index;
mod labels;
mod marks;
mod overview;
mod path;
mod renderer;
mod scene;
mod tradeoff;
mod transmissions;
mod viewport;

pub use axis::Axis;
pub use bytes::{printable_text, to_hex};
pub use connections::ConnectionInfo;
pub use cut::{CutShape, classify_cut};
pub use faults::{FaultExtent, FaultSpan};
pub use index::{
    Downtime, DowntimeReason, Lane, OperationSpan, PhaseSpan, TraceIndex, Transmission, TransmissionKind,
    TransmissionOutcome, affected_process,
};
pub use labels::{Label, LabelKind};
pub use overview::{Overview, overview};
pub use scene::{
    AxisTick, BarKind, BarShape, FaultShape, LaneShape, PhaseShape, RenderOptions, Scene, Stroke, StrokeKind,
    draw,
};
pub use tradeoff::TradeoffPlot;
pub use viewport::Viewport;
