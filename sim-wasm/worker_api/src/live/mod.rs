//! Live sessions as data. A [`SessionRecord`] holds a [`RunStart`] and the viewer's actions, and determines a run
//! to the byte. The page keeps it in a [`LiveRun`], which gets the events from a worker, slice by slice.
//!
//! Every request carries the whole record. So acting in the past, undo, another program, a link and a
//! replaced worker all work the same way: the worker simulates again from the first difference.
//!
//! The page owns the clock, and asks for slices a little ahead of it. Each action has an exact [`Place`]. An action that
//! is impossible in a replay is skipped, and its [`ActionResult`] says so.

mod action;
mod live_trace;
mod puzzle;
mod record;
mod requests;
mod run;
mod setup;
mod slice;
mod start;
mod verdict;

pub use action::{LiveAction, Place, PlacedAction, SentContent};
pub use live_trace::LiveTrace;
pub use puzzle::{
    MessageName, MoveKind, PUZZLE_DELAY_MS, PUZZLE_MESSAGES_MAX, PUZZLE_MOVES_MAX, PuzzleMoves, PuzzleRequest,
};
pub use record::{RecordDifference, SessionRecord, StepStart};
pub use requests::{TimedRequest, scenario_requests};
pub use run::{LiveRun, RecordHistory, RunChange, TooManyActions, ViewTransition};
pub use setup::{LiveSetup, LoadSetup, ProcessSetup};
pub use slice::{ActionResult, Catalog, CatalogEntry, CatalogOption, LiveSlice, ScenarioSlice, SliceRequest};
pub use start::{RunStart, ScenarioStart};
pub use verdict::{LoadCheck, LoadVerdict};

use trace::Time;

pub const EVENTS_MAX: u64 = 200_000;
/// A slice can exceed this by the events of one handler.
pub const SLICE_EVENTS_MAX: u64 = 5_000;
pub const TIME_MAX: Time = Time::from_ms(3_600_000);
pub const ACTIONS_MAX: usize = 1_000;
pub const NODES_MAX: usize = 50;
pub const SERVICES_MAX: usize = 10;
/// The viewer and the load can each have this many clients.
pub const CLIENTS_MAX: usize = 10;
/// Requests per second of a load.
pub const RATE_MAX: usize = 1_000;
/// The workload that repeats the requests in its options. Only live sessions have it.
pub const SAMPLE_WORKLOAD: &str = "sample-requests";
