//! A deterministic discrete-event simulator of a cluster: one queue of events, virtual time in
//! microseconds, processes that take inputs and return effects, and one [`Chooser`] through which
//! every choice of a run goes.
//!
//! Read [`World`] for what there is, [`Engine`] for how it moves, [`Process`] for the line between
//! the simulator and what runs in it.
//!
//! Architecture Invariant: no wall clock, no thread, no platform float and no unordered map takes
//! part in a run; the same programs, director and choices give the same trace bytes everywhere. The
//! engine knows no language, no task and no check.

mod byzantine;
mod chooser;
mod clock;
mod cores;
mod director_input;
mod disk;
mod dispatch;
mod drive;
mod effect;
mod engine;
mod falsify;
mod faults;
mod hardware;
mod latency;
mod limits;
mod log;
mod messages;
mod network;
mod partition;
mod process;
mod queue;
mod record;
mod recorded_choices;
mod scheduled;
mod segments;
mod signer;
mod snapshots;
mod stream;
mod triggers;
mod views;
mod world;

pub use byzantine::ByzantineRules;
pub use chooser::{Choice, Chooser, Draw, DrawKind, Random, Recording, Replay};
pub use director_input::DirectorInput;
pub use disk::{CrashPolicy, Disk, DiskCounters, DiskError, DiskRules, SyncTicket};
pub use drive::Drive;
pub use engine::{Director, Engine, StopReason};
pub use latency::Latency;
pub use limits::Limits;
pub use log::EventLog;
pub use network::{Bandwidth, LinkRules, LinkScope, Probability};
pub use partition::{Links, PartitionShape, links_between, links_except};
pub use process::{Context, Delivery, Directory, Effect, Input, Process};
pub use record::{Recorder, RunRecord};
pub use recorded_choices::RecordedChoices;
pub use signer::Signer;
pub use snapshots::Snapshots;
pub use stream::{
    FlowCounters, Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket, StreamError,
    StreamRules, Streams,
};
pub use triggers::{CrashMode, Trigger, TriggerAction};
pub use views::{CurrentViews, FieldChange, ViewChange, ViewSnapshot, ViewUpdate};
pub use world::{ProcessState, World};
