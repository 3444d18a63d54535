//! Turns the recorded changes of views into the looks of nodes over time.

use super::NodeLook;
use super::series::EventSeries;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{CurrentViews, ProcessId, Value, ViewChange, ViewSnapshot};

/// A change can't be undone, so cutting back applies up to this many changes to an earlier copy.
const CHECKPOINT_INTERVAL: usize = 1_024;

#[derive(Debug, Clone, Default)]
pub(super) struct LookTable {
    pub badges: Vec<String>,
    pub queue_max: usize,
    /// The most that each process has needed. It never shrinks, so that the nodes stay in place.
    needs: Vec<TextNeeds>,
    looks: BTreeMap<ProcessId, EventSeries<Rc<NodeLook>>>,
    changes: Vec<ViewSnapshot>,
    checkpoints: Vec<CurrentViews>,
    current: CurrentViews,
}

/// The room that the text of a process takes.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct TextNeeds {
    pub rows: usize,
    pub width_em: f64,
    pub has_inner_badge: bool,
}

impl TextNeeds {
    pub fn include(&mut self, other: Self) {
        self.rows = self.rows.max(other.rows);
        self.width_em = self.width_em.max(other.width_em);
        self.has_inner_badge |= other.has_inner_badge;
    }
}

impl LookTable {
    pub fn needs(&self, process: ProcessId) -> TextNeeds {
        self.needs.get(process.index()).copied().unwrap_or_default()
    }

    /// Returns whether the change made the node a leader.
    pub fn add(&mut self, change: ViewSnapshot) -> bool {
        // A removal is dated before its crash, so it would outlast an undone crash. The state hides the look anyway.
        if change.change == ViewChange::Removed {
            return false;
        }
        self.current.apply(&change);
        let series = self.looks.entry(change.process).or_default();
        let previous = series.last().map(Rc::as_ref);
        let read = |view| NodeLook::read(view, &self.badges, change.at, previous);
        let look = self.current.get(change.process).map(read).unwrap_or_default();
        let is_elected = look.is_elected() && previous.is_some_and(|look| !look.is_elected());
        if previous != Some(&look) {
            self.needs.resize(self.needs.len().max(change.process.index() + 1), TextNeeds::default());
            self.needs[change.process.index()].include(look.needs());
            self.queue_max = self.queue_max.max(look.queue.unwrap_or(0));
            series.insert(change.event, Rc::new(look));
        }
        self.changes.push(change);
        if self.changes.len().is_multiple_of(CHECKPOINT_INTERVAL) {
            self.checkpoints.push(self.current.clone());
        }
        is_elected
    }

    /// Returns the field `picture` of a node's latest view.
    pub fn picture(&self, process: ProcessId) -> Option<&Value> {
        self.current.get(process)?.get("picture")
    }

    pub fn after(&self, process: ProcessId, events: usize) -> Option<&Rc<NodeLook>> {
        self.looks.get(&process)?.after(events)
    }

    pub fn truncate(&mut self, events: usize) {
        self.looks.values_mut().for_each(|series| series.truncate(events));
        self.changes.truncate(self.changes.partition_point(|change| change.event.index() < events));
        self.checkpoints.truncate(self.changes.len() / CHECKPOINT_INTERVAL);
        self.current = self.checkpoints.last().cloned().unwrap_or_default();
        for change in &self.changes[self.checkpoints.len() * CHECKPOINT_INTERVAL..] {
            self.current.apply(change);
        }
    }
}
