//! The cluster view: a run at one moment, with its processes and the messages between them.
//!
//! [`ClusterIndex`] follows a trace that grows and is cut back, so recorded runs and live sessions share one view.
//! A [`Playhead`] moves a cursor through it. For a cursor, [`ClusterState`] says what to show, [`RunColors`] in which
//! colours, and [`ClusterLayout`] where. [`ArenaPainter`] turns them into shapes, for the page and for files.

mod arena;
mod calls;
mod cast;
mod colors;
mod dots;
mod exchange;
mod flights;
pub mod guesses;
mod index;
mod layout;
mod load;
mod logs;
mod look;
mod message;
mod moments;
mod pace;
mod pick;
mod playhead;
mod point;
mod queues;
mod recall;
mod series;
mod size;
mod state;
mod traffic;
mod views;

pub use arena::{ArenaPainter, CornerSign, DrawnScene, StillShapes, draw_scene, lone_shape};
pub use calls::ClientCall;
pub use cast::ClusterCast;
pub use colors::RunColors;
pub use dots::MessageDot;
pub use exchange::{
    ExchangeLine, ExchangedMessage, MessageExchange, MessageReceiver, OmittedMessages, RunExcerpt,
};
pub use flights::{Flight, FlightEnd, MessageCopy};
pub use index::ClusterIndex;
pub use layout::{ClusterLayout, Seat, SeatPlan};
pub use load::ProcessLoad;
pub use look::{Badge, LogCell, NodeLook, TimerRing, first_badge_only};
pub use message::{message_kind, rule_subjects};
pub use moments::MomentKind;
pub use pace::{PaceLimits, StepPace, rest_ms};
pub use pick::ClusterTarget;
pub use playhead::{Playhead, RunCursor, SLOWDOWNS};
pub use point::{DrawnPoint, DrawnSegment, crossing};
pub use size::ArenaSize;
pub use state::{ClusterState, CutLink, ProcessPicture};
