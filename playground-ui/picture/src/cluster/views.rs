//! Turns the recorded changes of views into the looks of nodes over time.

use super::NodeLook;
use super::look::listed_names;
use super::series::EventSeries;
use crate::color::FirstValues;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use trace::{CurrentViews, EventId, LookRule, ProcessId, Value, ViewChange, ViewSnapshot};

/// A change can't be undone, so cutting back applies up to this many changes to an earlier copy.
const CHECKPOINT_INTERVAL: usize = 1_024;

#[derive(Debug, Clone, Default)]
pub(super) struct LookTable {
    pub badges: Vec<String>,
    pub colors: FirstValues,
    /// These processes have shown a queue. They keep the room for it, so that nothing moves.
    pub with_queues: BTreeSet<ProcessId>,
    pub has_logs: bool,
    looks: BTreeMap<ProcessId, EventSeries<Rc<NodeLook>>>,
    changes: Vec<ViewSnapshot>,
    checkpoints: Vec<CurrentViews>,
    current: CurrentViews,
}

impl LookTable {
    /// Returns whether the change made the node a leader.
    pub fn add(&mut self, change: ViewSnapshot, rules: &[LookRule]) -> bool {
        // A removal is dated before its crash, so it would outlast an undone crash. The state hides the look anyway.
        if change.change == ViewChange::Removed {
            return false;
        }
        self.current.apply(&change);
        let series = self.looks.entry(change.process).or_default();
        let previous = series.last().map(Rc::as_ref);
        let read = |view| NodeLook::read(view, &self.badges, rules, change.at, previous);
        let look = self.current.get(change.process).map(read).unwrap_or_default();
        let is_elected = look.is_elected() && previous.is_some_and(|look| !look.is_elected());
        if previous != Some(&look) {
            self.colors.note(change.event.index(), &look.own.color);
            self.with_queues.extend(look.queue.map(|_| change.process));
            self.has_logs |= look.log.is_some();
            series.insert(change.event, Rc::new(look));
        }
        self.changes.push(change);
        if self.changes.len().is_multiple_of(CHECKPOINT_INTERVAL) {
            self.checkpoints.push(self.current.clone());
        }
        is_elected
    }

    /// Returns how many lines of badges a node may have beside it.
    pub fn badge_lines(&self, rules: &[LookRule]) -> usize {
        let lists = rules.iter().map(|rule| &rule.show[..]).chain([&self.badges[..]]);
        lists.map(|names| listed_names(names).len()).max().unwrap_or(0).saturating_sub(1)
    }

    /// Returns the field `picture` of a node's latest view.
    pub fn picture(&self, process: ProcessId) -> Option<&Value> {
        self.current.get(process)?.get("picture")
    }

    pub fn after(&self, process: ProcessId, events: usize) -> Option<&Rc<NodeLook>> {
        self.looks.get(&process)?.after(events)
    }

    /// Returns the first event after this many that changes how a node is drawn. A timer runs all the time, so it doesn't count.
    pub fn next_change(&self, events: usize) -> Option<EventId> {
        let next = |series: &EventSeries<Rc<NodeLook>>| {
            let now = series.after(events);
            let differs = |look: &NodeLook| now.is_none_or(|now| !now.is_drawn_like(look));
            series.since(events).iter().find(|(_, look)| differs(look)).map(|(event, _)| *event)
        };
        self.looks.values().filter_map(next).min()
    }

    pub fn truncate(&mut self, events: usize) {
        self.colors.truncate(events);
        self.looks.values_mut().for_each(|series| series.truncate(events));
        self.changes.truncate(self.changes.partition_point(|change| change.event.index() < events));
        self.checkpoints.truncate(self.changes.len() / CHECKPOINT_INTERVAL);
        self.current = self.checkpoints.last().cloned().unwrap_or_default();
        for change in &self.changes[self.checkpoints.len() * CHECKPOINT_INTERVAL..] {
            self.current.apply(change);
        }
    }
}
