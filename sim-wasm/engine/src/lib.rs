//! A deterministic discrete-event simulator of a cluster. It has one event queue and virtual time in
//! microseconds. Processes take inputs and return effects, and one [`Chooser`] makes every random choice.
//!
//! Start with [`World`] for the state, [`Engine`] for the event loop, and [`Process`] for the interface of
//! simulated programs.
//!
//! Architecture Invariant: a run uses no wall clock, thread, platform float function or unordered map. The
//! same programs, director and choices give the same trace bytes everywhere. The engine is independent of
//! programming languages, tasks and checks.
//!
//! A field's comment states its invariants, and the code asserts them. Assertions that take constant time also
//! run in the browser. The others need debug assertions (see `run::invariants`). An assertion means a bug in
//! Netsplit: no program, scenario, link or recorded run may trip one.

mod disk;
mod faults;
mod network;
mod process;
mod random;
mod run;
mod stream;
mod world;

pub use disk::crashed_disks::{CrashedDisk, LostMemory};
pub use disk::drive::Drive;
pub use disk::{CrashPolicy, Disk, DiskCounters, DiskError, DiskRules, SyncTicket};
pub use faults::byzantine::ByzantineRules;
pub use faults::triggers::{CrashMode, Trigger, TriggerAction};
pub use network::latency::Latency;
pub use network::partition::{Links, PartitionShape, links_between, links_except};
pub use network::segments::DataArrival;
pub use network::{Bandwidth, LinkRules, LinkScope, Probability};
pub use process::signer::Signer;
pub use process::table::ProcessState;
pub use process::views::ViewUpdate;
pub use process::{Context, Delivery, Directory, Effect, Input, Process};
pub use random::chooser::{Choice, Chooser, Draw, DrawKind, Random, Recording, Replay};
pub use random::parts::{PartChooser, PartLog};
pub use random::recorded_choices::RecordedChoices;
pub use random::rng::ChooserRng;
pub use run::director_input::DirectorInput;
pub use run::engine::{Director, Engine, StopReason};
pub use run::limits::Limits;
pub use run::log::EventLog;
pub use run::manual::{HeldMessage, ManualRun};
pub use run::record::{Recorder, RunRecord};
pub use run::snapshots::Snapshots;
pub use stream::{
    FlowCounters, Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket, StreamError,
    StreamRules, Streams,
};
pub use trace::{CurrentViews, FieldChange, ViewChange, ViewSnapshot};
pub use world::World;
