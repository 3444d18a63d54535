//! Computes the geometry of the space-time diagram and the cluster view: turns a trace into shapes with
//! coordinates. The page renders them as SVG, and tests read them as text.
//!
//! Architecture Invariant: this crate contains no DOM, colours or user-facing text. The style sheet and the
//! page choose those from this crate's enums. Only the viewport is drawn, so the size of a frame does not
//! grow with the run. The labels of `operations`, `data` and `cluster` are the exceptions, because their lengths decide the
//! layout. A [`Drawing`] also embeds the page's style sheets in the SVG files that it exports.

mod activity;
mod axis;
mod builder;
mod bytes;
mod cluster;
mod color;
mod connections;
mod cut;
mod data;
mod emphasis;
mod extent;
mod faults;
mod grid;
mod hit;
mod index;
mod labels;
mod marks;
mod numeral;
mod operations;
mod overview;
mod path;
mod polling;
mod renderer;
mod scene;
mod shape;
mod ticks;
mod time_scale;
mod tradeoff;
mod transmissions;
mod viewport;

pub use activity::TimeRange;
pub use axis::Axis;
pub use bytes::{printable_text, to_hex};
pub use cluster::*;
pub use color::{Hue, Palette};
pub use connections::{ConnectionInfo, OpenSide};
pub use cut::{CutShape, classify_cut};
pub use data::{
    ChartTops, Drawing, DrawingOptions, DrawnShape, NamedPhrase, PictureHistory, PictureMatch, ShapeGroup,
    StepSubject, StepView, draw_picture, draw_tightly, draw_within, growth_to_fill, row_roles, text_width,
    zoom_for_names,
};
pub use emphasis::{Emphasis, MarkedWord, Sentence, Thing, ThingKind};
pub use extent::{DrawnInterval, DrawnSize};
pub use faults::{FaultExtent, FaultSpan};
pub use index::{
    Downtime, DowntimeReason, Lane, OperationSpan, PhaseSpan, TraceIndex, Transmission, TransmissionKind,
    TransmissionOutcome,
};
pub use labels::{Label, LabelKind};
pub use operations::{ChartBar, ChartRow, OperationChart, OrderTick};
pub use overview::{Overview, overview};
pub use scene::{
    AxisTick, BarKind, BarShape, FaultShape, FoldShape, LaneShape, PhaseShape, RenderOptions, Scene, Stroke,
    StrokeKind, draw,
};
pub use shape::network_shape;
pub use time_scale::TimeScale;
pub use tradeoff::FigureAxis;
pub use viewport::Viewport;
