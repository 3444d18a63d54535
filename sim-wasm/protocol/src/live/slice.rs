//! The messages that the page and a worker exchange about a live session.

use super::SessionRecord;
use serde::{Deserialize, Serialize};
use trace::{Diagnostic, Event, ProcessId, Time, ViewSnapshot};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SliceRequest {
    pub record: SessionRecord,
    /// The page counts its changes of the record. The slice repeats this number.
    pub revision: u32,
    /// The number of events that the page has. Unless the worker has sent just as many, it starts again.
    pub known_events: usize,
    pub until: Time,
}

/// The next part of a run.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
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
    /// Explains to the viewer why the run can't start or continue.
    pub end: Option<String>,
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
