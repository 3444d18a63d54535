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
mod notary;
mod partition;
mod process;
mod queue;
mod record;
mod recorded_choices;
mod run;
mod scheduled;
mod segments;
mod snapshots;
mod stream;
mod views;
mod watch;
mod world;

pub use byzantine::ByzantineRules;
pub use chooser::{Choice, Chooser, Draw, DrawKind, Random, Recording, Replay};
pub use director_input::DirectorInput;
pub use disk::{Counters, Crash, Disk, DiskError, DiskRules, SyncTicket};
pub use drive::Drive;
pub use engine::{Director, Ended, Engine};
pub use latency::Latency;
pub use limits::Limits;
pub use log::Log;
pub use network::{Bandwidth, Chance, LinkRules, Scope};
pub use notary::Notary;
pub use partition::{Links, Shape, apart, only};
pub use process::{Context, Delivery, Directory, Effect, Input, Process};
pub use record::{Record, Recorder};
pub use recorded_choices::RecordedChoices;
pub use snapshots::Snapshots;
pub use stream::{
    Flow, Notice, Read, Receiver, Segment, Side, Socket, StreamError, StreamRules, Streams, What,
};
pub use views::{Change, Field, Shown, ViewSnapshot, ViewUpdate};
pub use watch::{CrashMode, Then, Trigger};
pub use world::{ProcessState, World};
