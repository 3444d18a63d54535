//! A deterministic discrete-event simulator of a cluster. It has one event queue and virtual time in
//! microseconds. Processes take inputs and return effects, and one [`Chooser`] makes every random choice.
//!
//! Start with [`World`] for the state, [`Engine`] for the event loop, and [`Process`] for the interface of
//! simulated programs.
//!
//! [`Engine::run`] starts the [`Director`], which adds processes, sends messages and injects faults.
//! [`Engine::step`] takes the next event from the queue. The process concerned receives one [`Input`] and returns
//! [`Effect`]s, which the world carries out. If a process is paused or waits for its disk, its inputs wait in its
//! inbox. Everything that happens is an event of the trace, and names the event that caused it.
//!
//! - `world` holds the state of a run. `run` advances it: the event loop, the queue, limits and the record.
//! - `process` has the interface of programs, their inboxes, clocks and cores, and applies their effects.
//! - `network` delivers messages, and carries the bytes of connections for the pure state machine in `stream`.
//!   It checks partitions and crashes when a message would be delivered.
//! - `disk` is a disk that loses what was not synced. Its `drive` connects it to the world and reports each operation.
//! - Directors act through `faults`. A trigger can crash or pause a process between two effects of a handler. A crash
//!   there undoes the later disk operations.
//! - `random` makes, records and replays the random choices, and offers them to `rand` for ranges, samples and shuffles.
//!
//! A copy of a run ([`Engine::fork`]) continues exactly like the original. So every part of a run is `Clone` or can be
//! forked, and there is no state outside: no statics and no shared cells. Python programs can be forked only natively,
//! because the worker leaves out the interpreter's serializer to save download size.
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
pub use network::{Bandwidth, FaultRate, LinkRules, LinkScope, Probability};
pub use process::envelope::LineError;
pub use process::lines::{INIT_TIME_MAX, LineProtocol, UNSENT_TIME_MAX, quote_line};
pub use process::observers::StepObserver;
pub use process::signer::Signer;
pub use process::table::ProcessState;
pub use process::views::ViewUpdate;
pub use process::{Context, Delivery, Directory, Effect, Input, Process};
pub use random::chooser::{Choice, ChoiceRecorder, Chooser, Draw, DrawKind, Random, Replay};
pub use random::parts::{PartChooser, PartLog};
pub use random::recorded_choices::RecordedChoices;
pub use random::rng::ChooserRng;
pub use run::director_input::DirectorInput;
pub use run::engine::{Director, Engine, StopReason};
pub use run::limits::Limits;
pub use run::log::EventLog;
pub use run::manual::{HeldMessage, ManualRun};
pub use run::record::{Recorder, RunRecord};
pub use stream::{
    AddressedNotice, FlowCounters, Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket,
    StreamError, StreamRules, Streams,
};
pub use trace::{CurrentViews, FieldChange, ViewChange, ViewSnapshot};
pub use world::{StartedOperation, World};
