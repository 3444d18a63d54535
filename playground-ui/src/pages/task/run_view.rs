//! What of a run is looked at: which scenario, which event, which part of the diagram, which rows of
//! the table. Diagram and table show the same selection because there is only this one.

use super::report::SharedReport;
use crate::describe::{EventCategory, EventDescriber};
use picture::{Axis, TraceIndex, Viewport};
use std::rc::Rc;
use trace::{CheckReport, EventId, Outcome, ProcessId, Variable};

/// What is looked at.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RunViewState {
    /// The run.
    pub run: Option<IndexedRun>,
    /// The event.
    pub selected: Option<EventId>,
    /// The failed check whose events are gone through.
    pub witness: Option<WitnessCursor>,
    /// The diagram's window.
    pub viewport: Option<Viewport>,
    /// What its axis counts.
    pub axis: Axis,
    /// The rows of the table.
    pub filter: EventFilter,
    /// The variables of the nodes.
    pub inspection: Inspection,
}

/// A run with its index.
#[derive(Debug, Clone)]
pub struct IndexedRun {
    /// The run.
    pub report: SharedReport,
    /// Its index.
    pub trace_index: Rc<TraceIndex>,
}

impl PartialEq for IndexedRun {
    fn eq(&self, other: &Self) -> bool {
        self.report == other.report
    }
}

impl IndexedRun {
    /// A run, with its index made.
    pub fn new(report: SharedReport) -> Self {
        let trace_index = Rc::new(TraceIndex::new(&report.trace));
        Self { report, trace_index }
    }

    /// What tells it.
    pub fn describer(&self) -> EventDescriber<'_> {
        EventDescriber { trace: &self.report.trace, trace_index: &self.trace_index }
    }
}

/// A failed check, and which of its events is looked at.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WitnessCursor {
    /// The check.
    pub check: String,
    /// Its events.
    pub events: Rc<[EventId]>,
    /// Which.
    pub position: usize,
}

/// Which rows the table shows.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct EventFilter {
    /// Of one process only.
    pub process: Option<ProcessId>,
    /// Of one family only.
    pub category: Option<EventCategory>,
    /// With this text only.
    pub text: String,
}

/// The variables just after an event.
#[derive(Debug, Clone, PartialEq, Default)]
pub enum Inspection {
    /// Nobody asked.
    #[default]
    NotRequested,
    /// Asked for.
    Pending(EventId),
    /// There they are: (node's name, its variables).
    Loaded(EventId, Rc<[(String, Vec<Variable>)]>),
    /// They cannot be had.
    Failed(EventId),
}

/// How the diagram's window moves.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ViewportChange {
    /// By a factor, around a share of the window.
    Zoom(f64, f64),
    /// By shares of its width.
    Pan(f64),
    /// To the beginning, or to the end.
    Edge(bool),
    /// To show everything.
    FitAll,
    /// So that this share of the run is in its middle.
    Centre(f64),
}

/// What can be done with what is looked at.
#[derive(Debug, Clone, PartialEq)]
pub enum RunViewAction {
    /// The next (or previous) event that shows why the check failed.
    StepWitness(bool),
    /// No more of them.
    CloseWitness,
    /// An event is selected.
    Select(EventId),
    /// Another event is selected, so many rows of the table away.
    Step(Rc<Vec<EventId>>, i64),
    /// The variables after an event are asked for.
    Inspect(EventId),
    /// The diagram's window moves.
    Move(ViewportChange),
    /// The diagram's axis changes.
    Axis(Axis),
    /// The table's rows change.
    Filter(EventFilter),
}

impl RunViewState {
    /// Does one of these things.
    pub fn apply(&mut self, action: RunViewAction) {
        match action {
            RunViewAction::StepWitness(forward) => self.step_witness(forward),
            RunViewAction::CloseWitness => self.witness = None,
            RunViewAction::Select(event) => self.select(event),
            RunViewAction::Step(rows, delta) => self.step(&rows, delta),
            RunViewAction::Inspect(event) => self.inspection = Inspection::Pending(event),
            RunViewAction::Move(change) => self.move_viewport(change),
            RunViewAction::Axis(axis) => self.set_axis(axis),
            RunViewAction::Filter(filter) => self.filter = filter,
        }
    }

    /// Looks at a run: selects the first event that shows why it failed, or begins at its beginning. The same
    /// scenario run again keeps what was filtered.
    pub fn show(&mut self, report: &SharedReport) {
        if self.run.as_ref().is_some_and(|run| run.report == *report) {
            return;
        }
        let run = IndexedRun::new(report.clone());
        let is_same_scenario = self.run.as_ref().is_some_and(|old| old.report.scenario == report.scenario);
        let filter = if is_same_scenario { std::mem::take(&mut self.filter) } else { EventFilter::default() };
        let witness = first_witness(report);
        let viewport = Viewport::fit_events(&report.trace, self.axis, witness);
        let selected = witness.first().copied();
        *self = Self {
            run: Some(run),
            selected,
            viewport: Some(viewport),
            axis: self.axis,
            filter,
            ..Self::default()
        };
    }

    /// Selects an event, and moves the diagram if the event is out of sight.
    fn select(&mut self, event: EventId) {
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

    /// Selects the events that show why a check failed.
    pub fn show_witness(&mut self, check: &str) {
        let events = self.run.as_ref().and_then(|run| witness_of(&run.report.checks, check));
        let (Some(events), Some(run)) = (events, &self.run) else { return };
        self.viewport = Some(Viewport::fit_events(&run.report.trace, self.axis, &events));
        let first = events.first().copied();
        self.witness = Some(WitnessCursor { check: check.to_owned(), events, position: 0 });
        self.filter = EventFilter::default();
        if let Some(event) = first {
            self.select(event);
        }
    }

    /// The next (or previous) event that shows why the check failed.
    fn step_witness(&mut self, forward: bool) {
        let Some(witness) = &mut self.witness else { return };
        let last = witness.events.len().saturating_sub(1);
        witness.position =
            if forward { (witness.position + 1).min(last) } else { witness.position.saturating_sub(1) };
        if let Some(event) = witness.events.get(witness.position).copied() {
            self.select(event);
        }
    }

    /// Selects the event so many rows away among those that the table shows.
    fn step(&mut self, rows: &[EventId], delta: i64) {
        let current = self.selected.map_or(Err(0), |event| rows.binary_search(&event));
        let target = match current {
            Ok(index) => i64::try_from(index).unwrap_or(0) + delta,
            // What is selected is filtered away: go on from where it would be.
            Err(index) => i64::try_from(index).unwrap_or(0) + delta - i64::from(delta > 0),
        };
        let last = i64::try_from(rows.len()).unwrap_or(i64::MAX) - 1;
        let index = usize::try_from(target.min(last).max(0)).unwrap_or(0);
        if let Some(event) = rows.get(index).copied() {
            self.select(event);
        }
    }

    /// Moves the diagram's window.
    fn move_viewport(&mut self, change: ViewportChange) {
        let (Some(viewport), Some(run)) = (self.viewport, &self.run) else { return };
        let trace = &run.report.trace;
        self.viewport = Some(match change {
            ViewportChange::Zoom(factor, fraction) => viewport.zoomed(factor, fraction),
            ViewportChange::Pan(widths) => viewport.panned(widths),
            ViewportChange::Edge(at_end) => viewport.at_edge(at_end),
            ViewportChange::FitAll => Viewport::full_run(trace, self.axis),
            ViewportChange::Centre(fraction) => {
                let position = Viewport::full_run(trace, self.axis).position(fraction);
                viewport.panned(viewport.fraction(position) - 0.5)
            }
        });
    }

    /// Lays the run along another axis.
    fn set_axis(&mut self, axis: Axis) {
        self.axis = axis;
        if let (Some(viewport), Some(run)) = (self.viewport, &self.run) {
            self.viewport = Some(viewport.with_axis(&run.report.trace, axis));
        }
    }
}

/// The events that show why a check failed.
fn witness_of(checks: &[CheckReport], name: &str) -> Option<Rc<[EventId]>> {
    checks.iter().filter(|check| check.name == name).find_map(|check| match &check.outcome {
        Outcome::Fail { witness, .. } => Some(Rc::from(witness.as_slice())),
        Outcome::Pass | Outcome::Unknown { .. } => None,
    })
}

/// The events that show why the first failed check failed; none when no check did.
fn first_witness(report: &SharedReport) -> &[EventId] {
    let witness = report.checks.iter().find_map(|check| match &check.outcome {
        Outcome::Fail { witness, .. } if !witness.is_empty() => Some(witness.as_slice()),
        Outcome::Fail { .. } | Outcome::Pass | Outcome::Unknown { .. } => None,
    });
    witness.unwrap_or_default()
}

impl EventFilter {
    /// Whether it lets everything through.
    pub const fn is_empty(&self) -> bool {
        self.process.is_none() && self.category.is_none() && self.text.is_empty()
    }

    /// The events it lets through, in order.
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
#[path = "looking_tests.rs"]
mod tests;
