//! The state of the run view: the displayed run, the selected event, the viewport and the filter. The cluster
//! view, the diagram and the table share this state, so their selections always agree.

use super::RunPause;
use super::report::SharedReport;
use crate::describe::{EventCategory, EventDescriber};
use picture::{Axis, TraceIndex, Viewport};
use std::cell::LazyCell;
use std::rc::Rc;
use trace::{CheckReport, EventId, Outcome, ProcessId, Variable};
use worker_api::live::SessionRecord;

#[derive(Debug, Clone, PartialEq, Default)]
pub struct RunViewState {
    pub run: Option<IndexedRun>,
    /// The run as it was opened. It differs from `run` while the viewer has taken it over.
    pub judged: Option<SharedReport>,
    /// The record of `run`, unless that is a judged run.
    pub record: Option<Rc<SessionRecord>>,
    /// Counts the runs that were opened.
    pub openings: u32,
    /// In a live run, more clients than this share one lane of the diagram.
    pub client_lanes_max: Option<usize>,
    pub selected: Option<EventId>,
    /// The failed check whose witness the learner is stepping through.
    pub witness: Option<WitnessCursor>,
    pub viewport: Option<Viewport>,
    /// The viewer has moved the viewport since it last zoomed to a selected event.
    pub has_own_zoom: bool,
    pub axis: Axis,
    pub filter: EventFilter,
    pub inspection: Inspection,
    pub tab: RunViewTab,
    /// Counts the selections to which the cluster view must jump.
    pub seeks: u32,
    /// The cluster view plays the way to the latest of them.
    pub plays_selection: bool,
    /// The run of a part's question opens here, and not at its failure.
    pub pause: Option<RunPause>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum RunViewTab {
    #[default]
    Cluster,
    Timeline,
    Events,
    Details,
    Disk,
}

impl RunViewTab {
    pub const ALL: [Self; 5] = [Self::Cluster, Self::Timeline, Self::Events, Self::Details, Self::Disk];
}

/// The cluster view doesn't need this index, so a long run opens without waiting for it.
type LazyTraceIndex = LazyCell<TraceIndex, Box<dyn FnOnce() -> TraceIndex>>;

#[derive(Debug, Clone)]
pub struct IndexedRun {
    pub report: SharedReport,
    pub trace_index: Rc<LazyTraceIndex>,
}

impl PartialEq for IndexedRun {
    fn eq(&self, other: &Self) -> bool {
        self.report == other.report
    }
}

impl IndexedRun {
    pub fn new(report: SharedReport) -> Self {
        Self::with_client_lanes(report, usize::MAX)
    }

    fn with_client_lanes(report: SharedReport, lanes_max: usize) -> Self {
        let source = report.clone();
        let trace_index = Rc::new(LazyTraceIndex::new(Box::new(move || {
            TraceIndex::with_client_lanes(&source.trace, lanes_max)
        })));
        Self { report, trace_index }
    }

    pub fn describer(&self) -> EventDescriber<'_> {
        EventDescriber { trace: &self.report.trace, trace_index: &self.trace_index }
    }
}

/// A position in a witness, which is the list of events that show why a check failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WitnessCursor {
    pub check: String,
    pub events: Rc<[EventId]>,
    /// An index into `events`.
    pub position: usize,
}

/// An event must match all criteria that are set.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct EventFilter {
    pub process: Option<ProcessId>,
    pub category: Option<EventCategory>,
    /// A case-insensitive search in the description, the process name and the payload.
    pub text: String,
}

/// The state of a request for the nodes' variables immediately after an event.
#[derive(Debug, Clone, PartialEq, Default)]
pub enum Inspection {
    #[default]
    NotRequested,
    Pending(EventId),
    /// Holds the name and the variables of each node.
    Loaded(EventId, Rc<[(String, Vec<Variable>)]>),
    Failed(EventId),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ViewportChange {
    /// Zooms by a factor (first value) around a fraction of the viewport (second value).
    Zoom(f64, f64),
    /// Pans by a multiple of the viewport's width.
    Pan(f64),
    /// Jumps to the end of the run if true, otherwise to its start.
    Edge(bool),
    FitAll,
    /// Centres the viewport on this fraction of the run.
    Centre(f64),
}

#[derive(Debug, Clone, PartialEq)]
pub enum RunViewAction {
    /// Selects the next witness event if true, otherwise the previous one.
    StepWitness(bool),
    CloseWitness,
    /// Selects an event, and zooms to it.
    Select(EventId),
    /// Like `Select`, and the cluster view plays the moments before the event.
    Play(EventId),
    /// Selects an event from the diagram, which keeps its zoom.
    Pick(EventId),
    /// Selects an event from the cluster view, which stays where it is.
    Follow(EventId),
    Tab(RunViewTab),
    /// Shows the trace of a live session with its record, or else the judged run again.
    Live(Option<(SharedReport, Rc<SessionRecord>)>),
    /// Moves the selection by an offset within these rows.
    Step(Rc<Vec<EventId>>, i64),
    /// Records that the variables after this event were requested.
    Inspect(EventId),
    Move(ViewportChange),
    Axis(Axis),
    Filter(EventFilter),
}

impl RunViewState {
    pub fn apply(&mut self, action: RunViewAction) {
        match action {
            RunViewAction::StepWitness(forward) => self.step_witness(forward),
            RunViewAction::CloseWitness => self.witness = None,
            RunViewAction::Select(event) => {
                self.select(event);
                self.zoom_to_selection();
            }
            RunViewAction::Play(event) => {
                self.apply(RunViewAction::Select(event));
                self.plays_selection = true;
            }
            RunViewAction::Pick(event) => self.select(event),
            RunViewAction::Follow(event) => self.follow(event),
            RunViewAction::Tab(tab) => self.open_tab(tab),
            RunViewAction::Live(live) => {
                let (report, record) = live.unzip();
                self.show_live(report, record);
            }
            RunViewAction::Step(rows, delta) => self.step(&rows, delta),
            RunViewAction::Inspect(event) => self.inspection = Inspection::Pending(event),
            RunViewAction::Move(change) => self.move_viewport(change),
            RunViewAction::Axis(axis) => self.set_axis(axis),
            RunViewAction::Filter(filter) => self.filter = filter,
        }
    }

    /// Opens a run at its first exception, or else where its first check failed, or else at its start. The
    /// filter is kept if the scenario is the same.
    pub fn show(&mut self, report: &SharedReport) {
        if self.run.as_ref().is_some_and(|run| run.report == *report) {
            return;
        }
        let run = IndexedRun::new(report.clone());
        let is_same_scenario = self.run.as_ref().is_some_and(|old| old.report.scenario == report.scenario);
        let filter = if is_same_scenario { std::mem::take(&mut self.filter) } else { EventFilter::default() };
        let witness = first_witness(report).unwrap_or_default();
        let viewport = Viewport::folded_run(&report.trace, self.axis, report.folded_scale())
            .fit_events(&report.trace, &witness);
        let selected = report.opening_event();
        let viewport = selected.map_or(viewport, |event| viewport.scrolled_to(&report.trace, event));
        *self = Self {
            run: Some(run),
            judged: Some(report.clone()),
            openings: self.openings + 1,
            selected,
            viewport: Some(viewport),
            axis: self.axis,
            tab: self.tab,
            filter,
            ..Self::default()
        };
    }

    /// The viewport stays where it is. A live run has no folds, because they would move as it grows.
    fn show_live(&mut self, report: Option<SharedReport>, record: Option<Rc<SessionRecord>>) {
        let is_new = |report: &SharedReport| self.run.as_ref().is_none_or(|run| run.report != *report);
        let Some(report) = report.or_else(|| self.judged.clone()).filter(is_new) else { return };
        let whole = match record {
            Some(_) => Viewport::full_run(&report.trace, self.axis),
            None => Viewport::folded_run(&report.trace, self.axis, report.folded_scale()),
        };
        let viewport = self.viewport.map_or(whole, |old| whole.at_range_of(&old));
        if record != self.record {
            self.inspection = Inspection::NotRequested;
        }
        self.selected = self.selected.filter(|event| event.index() < report.trace.events.len());
        let run = IndexedRun::with_client_lanes(report, self.client_lanes_max.unwrap_or(usize::MAX));
        self.run = Some(run);
        self.record = record;
        self.viewport = Some(viewport);
        self.witness = None;
    }

    /// An open witness has fitted all its events into the viewport.
    fn open_tab(&mut self, tab: RunViewTab) {
        if tab == RunViewTab::Timeline && self.tab != tab && !self.has_own_zoom && self.witness.is_none() {
            self.zoom_to_selection();
        }
        self.tab = tab;
    }

    fn zoom_to_selection(&mut self) {
        let Some(run) = &self.run else { return };
        let Some(event) = self.selected else { return };
        self.viewport = self.viewport.map(|viewport| viewport.zoomed_to(&run.report.trace, event));
        self.has_own_zoom = false;
    }

    fn select(&mut self, event: EventId) {
        self.seeks += 1;
        self.plays_selection = false;
        self.follow(event);
    }

    /// Selects an event and scrolls the diagram to it.
    fn follow(&mut self, event: EventId) {
        let Some(run) = &self.run else { return };
        if event.index() >= run.report.trace.events.len() {
            return;
        }
        self.selected = Some(event);
        self.viewport = self.viewport.map(|viewport| viewport.scrolled_to(&run.report.trace, event));
        if !matches!(self.inspection, Inspection::Loaded(at, _) | Inspection::Pending(at) if at == event) {
            self.inspection = Inspection::NotRequested;
        }
    }

    /// Returns the events that the diagram and the table mark.
    pub fn marked_events(&self) -> Option<Rc<[EventId]>> {
        let opened = self.witness.as_ref().map(|witness| Rc::clone(&witness.events));
        opened.or_else(|| first_witness(self.judged.as_ref().filter(|_| self.record.is_none())?))
    }

    /// Selects the events that show why a check failed.
    pub fn show_witness(&mut self, check: &str) {
        let events = self.run.as_ref().and_then(|run| witness_of(&run.report.checks_with_invariant(), check));
        let Some(events) = events else { return };
        let Some(run) = &self.run else { return };
        self.viewport = self.viewport.map(|viewport| viewport.fit_events(&run.report.trace, &events));
        let failure = failure_event(&events);
        let position = events.iter().position(|event| Some(*event) == failure).unwrap_or(0);
        self.witness = Some(WitnessCursor { check: check.to_owned(), events, position });
        self.filter = EventFilter::default();
        if let Some(event) = failure {
            self.select(event);
        }
    }

    fn step_witness(&mut self, forward: bool) {
        let Some(witness) = &mut self.witness else { return };
        let last = witness.events.len().saturating_sub(1);
        witness.position =
            if forward { (witness.position + 1).min(last) } else { witness.position.saturating_sub(1) };
        if let Some(event) = witness.events.get(witness.position).copied() {
            self.select(event);
        }
    }

    /// Moves the selection by `delta` rows of the filtered table.
    fn step(&mut self, rows: &[EventId], delta: i64) {
        let current = self.selected.map_or(Err(0), |event| rows.binary_search(&event));
        let target = match current {
            Ok(index) => i64::try_from(index).unwrap_or(0) + delta,
            // The filter hides the selected event, so count from where its row would be.
            Err(index) => i64::try_from(index).unwrap_or(0) + delta - i64::from(delta > 0),
        };
        let last = i64::try_from(rows.len()).unwrap_or(i64::MAX) - 1;
        let index = usize::try_from(target.min(last).max(0)).unwrap_or(0);
        if let Some(event) = rows.get(index).copied() {
            self.select(event);
        }
    }

    fn move_viewport(&mut self, change: ViewportChange) {
        let Some(viewport) = self.viewport else { return };
        self.has_own_zoom = true;
        self.viewport = Some(match change {
            ViewportChange::Zoom(factor, fraction) => viewport.zoomed(factor, fraction),
            ViewportChange::Pan(widths) => viewport.panned(widths),
            ViewportChange::Edge(at_end) => viewport.at_edge(at_end),
            ViewportChange::FitAll => viewport.zoomed_out(),
            ViewportChange::Centre(fraction) => {
                let position = viewport.zoomed_out().position(fraction);
                viewport.panned(viewport.fraction(position) - 0.5)
            }
        });
    }

    fn set_axis(&mut self, axis: Axis) {
        self.axis = axis;
        if let (Some(viewport), Some(run)) = (self.viewport, &self.run) {
            self.viewport = Some(viewport.with_axis(&run.report.trace, axis));
        }
    }
}

/// Returns the moment that a failure is about: the event that completes its witness.
pub fn failure_event(witness: &[EventId]) -> Option<EventId> {
    witness.iter().max().copied()
}

fn witness_of(checks: &[CheckReport], name: &str) -> Option<Rc<[EventId]>> {
    checks.iter().filter(|check| check.name == name).find_map(|check| match &check.outcome {
        Outcome::Fail { witness, .. } => Some(Rc::from(witness.as_slice())),
        Outcome::Pass | Outcome::Unknown { .. } => None,
    })
}

/// Returns the witness of the failure that leads the verdict.
fn first_witness(report: &SharedReport) -> Option<Rc<[EventId]>> {
    let Outcome::Fail { witness, .. } = report.first_failure()?.outcome else { return None };
    Some(witness.into())
}

impl EventFilter {
    pub const fn is_empty(&self) -> bool {
        self.process.is_none() && self.category.is_none() && self.text.is_empty()
    }

    /// Returns the matching events in trace order.
    pub fn rows(&self, run: &IndexedRun) -> Vec<EventId> {
        let describer = run.describer();
        let needle = self.text.trim().to_lowercase();
        let events = run.report.trace.events.iter().enumerate();
        let matching_id = |(index, event): (usize, &trace::Event)| {
            let id = EventId(u32::try_from(index).unwrap_or(u32::MAX));
            let category = self.category.is_none_or(|category| EventCategory::of(&event.kind) == category);
            let process =
                category && self.process.is_none_or(|process| describer.participants(id).contains(&process));
            let is_match = process && (needle.is_empty() || has_text(&describer, id, &needle));
            is_match.then_some(id)
        };
        events.filter_map(matching_id).collect()
    }
}

fn has_text(describer: &EventDescriber<'_>, id: EventId, needle: &str) -> bool {
    let summary = describer.summary(id);
    let body = || match describer.payload(id) {
        Some(trace::Payload::Body(body)) => body.to_json().to_lowercase().contains(needle),
        Some(trace::Payload::Text(text)) => text.to_lowercase().contains(needle),
        None => describer.segment_text(id).is_some_and(|text| text.to_lowercase().contains(needle)),
    };
    summary.description.to_lowercase().contains(needle)
        || summary.process.to_lowercase().contains(needle)
        || body()
}

#[cfg(test)]
#[path = "run_view_tests.rs"]
mod tests;
