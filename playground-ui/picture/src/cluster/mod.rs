//! The cluster view: a run at one moment, with the nodes on a circle and the messages between them.
//!
//! [`ClusterIndex`] follows a trace that grows and is cut back, so recorded runs and live sessions share one view.
//! A [`Playhead`] moves a cursor through it. For a cursor, [`ClusterState`] says what to show,
//! [`ClusterLayout`] where, and [`MessageDot`]s what moves.

mod area;
mod calls;
mod cast;
mod dots;
mod flights;
mod hurry;
mod index;
mod layout;
mod look;
mod moments;
mod patterns;
mod pick;
mod playhead;
mod point;
mod seat;
mod seating;
mod series;
mod state;
mod strips;
mod views;

pub use area::StageSize;
pub use calls::ClientCall;
pub use cast::ClusterCast;
pub use dots::{DotPaths, MessageDot, message_dots, readable_labels};
pub use flights::{Flight, FlightEnd};
pub use hurry::Hurry;
pub use index::ClusterIndex;
pub use layout::ClusterLayout;
pub use look::{Badge, LogCell, NodeLook, TimerRing};
pub use moments::MomentKind;
pub use pick::ClusterTarget;
pub use playhead::{Playhead, RunCursor, SLOWDOWNS};
pub use point::StagePoint;
pub use seat::{FONT_MIN, NAMED_BADGE_RADIUS_MIN, ROW_HEIGHT, Seat};
pub use state::{ClusterState, CutLink, ProcessPicture};
