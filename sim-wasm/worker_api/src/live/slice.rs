//! The messages that the page and a worker exchange about a live session.

use super::{Place, SessionRecord};
use crate::RunBadges;
use serde::{Deserialize, Serialize};
use trace::{BrokenInvariant, Diagnostic, Event, ProcessId, ProcessInfo, Time, ViewSnapshot};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SliceRequest {
    pub record: SessionRecord,
    /// The page counts its changes of the record. The slice repeats this number.
    pub revision: u32,
    /// The number of events that the page has. Unless the worker has sent just as many, it starts again.
    pub known_events: usize,
    /// The page has a scenario's run up to this place, with this many actions. A worker that starts again leaves that part out.
    pub known_part: Option<(Place, usize)>,
    pub until: Time,
}

/// The next part of a run.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct LiveSlice {
    pub revision: u32,
    /// The page keeps this many of its events, and appends `events`.
    pub kept_events: usize,
    pub events: Vec<Event>,
    pub kept_views: usize,
    pub views: Vec<ViewSnapshot>,
    /// The run is complete up to and including this time.
    pub known_until: Time,
    /// The pairs of neighbours, if the setup has a topology.
    pub links: Vec<(ProcessId, ProcessId)>,
    /// One result for each action that the run has reached since its start.
    pub results: Vec<ActionResult>,
    /// All problems of the learner's program since the start.
    pub diagnostics: Vec<Diagnostic>,
    pub broken_invariant: Option<BrokenInvariant>,
    /// Explains to the viewer why the run can't start or continue.
    pub end: Option<String>,
    pub scenario: Option<ScenarioSlice>,
}

/// The part of a slice that only the run of a scenario has.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ScenarioSlice {
    /// All processes that have joined so far.
    pub processes: Vec<ProcessInfo>,
    /// The state of the nodes during the slice, apart from [`LiveSlice::views`].
    pub badges: RunBadges,
    /// The scenario has ended or given up at this time. The cluster keeps running.
    pub ended_at: Option<Time>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionResult {
    /// The action was impossible, for example because another program never sent its message.
    pub is_skipped: bool,
    /// The number of events in the trace just after the action.
    pub event_count: usize,
}

/// The choices for a setup.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Catalog {
    pub modules: Vec<CatalogEntry>,
    pub services: Vec<CatalogEntry>,
    pub workloads: Vec<CatalogEntry>,
    pub topologies: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogEntry {
    pub name: String,
    /// The heading under which the entry is listed.
    pub family: String,
    /// The description is Markdown.
    pub description: String,
    pub options: Vec<CatalogOption>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogOption {
    pub name: String,
    /// The default value as JSON.
    pub default: String,
    pub description: String,
}
