//! The page's side of a live session: the record with its undo history, and the part of the run that a worker
//! has sent so far. It does no I/O, so tests and `verify` use it exactly as the page does.

use super::record::RecordDifference;
use super::{
    ACTIONS_MAX, ActionResult, LiveAction, LiveSlice, LiveTrace, Place, PlacedAction, RunStart,
    SessionRecord, SliceRequest,
};
use std::cell::RefCell;
use std::fmt;
use trace::{
    BrokenInvariant, CurrentViews, Diagnostic, Digest, EventId, ProcessId, Time, Trace, Value, ViewSnapshot,
};

const UNDO_MAX: usize = 100;
/// Events per link of the hash chain.
const CHUNK_LEN: usize = 1_024;

/// A record with the earlier records that undo leads to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordHistory {
    record: SessionRecord,
    earlier: Vec<(SessionRecord, Place)>,
}

#[derive(Debug, Clone)]
pub struct LiveRun {
    pub trace: LiveTrace,
    pub views: Vec<ViewSnapshot>,
    /// The pairs of neighbours, if the setup has a topology.
    pub links: Vec<(ProcessId, ProcessId)>,
    /// One result for each action that the run has reached.
    pub results: Vec<ActionResult>,
    pub diagnostics: Vec<Diagnostic>,
    pub broken_invariant: Option<BrokenInvariant>,
    /// Explains to the viewer why the run can't start or continue.
    pub end: Option<String>,
    record: SessionRecord,
    /// The earlier records, each with the place at which the viewer changed it.
    history: Vec<(SessionRecord, Place)>,
    revision: u32,
    is_current: bool,
    /// The trace is the whole judged run, so no worker will add to it.
    is_adopted: bool,
    known_until: Time,
    /// The trace agrees with the record up to here.
    known_place: Place,
    /// The slices of earlier revisions continue another trace.
    oldest_revision: u32,
    /// The number of events that each rewind has left unchanged, together with their views.
    rewinds: Vec<usize>,
    latest_views: CurrentViews,
    chunk_digests: RefCell<Vec<Digest>>,
}

/// The effect of a slice.
#[derive(Debug, Clone)]
pub struct RunChange {
    /// The events from this index on are new.
    pub kept_events: usize,
    pub kept_views: usize,
    /// One transition for each new item of [`LiveRun::views`].
    pub views: Vec<ViewTransition>,
}

/// The whole view of a process before and after an event.
#[derive(Debug, Clone)]
pub struct ViewTransition {
    pub event: EventId,
    pub process: ProcessId,
    pub before: Option<Value>,
    pub after: Option<Value>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TooManyActions;

impl fmt::Display for TooManyActions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "A session can have at most {ACTIONS_MAX} actions. Go back in time, or start again.")
    }
}

impl std::error::Error for TooManyActions {}

impl LiveRun {
    #[must_use]
    pub fn new(record: SessionRecord) -> Self {
        Self {
            trace: Trace { processes: record.start.processes(), events: Vec::new() }.into(),
            views: Vec::new(),
            links: Vec::new(),
            results: Vec::new(),
            diagnostics: Vec::new(),
            broken_invariant: None,
            end: None,
            record,
            history: Vec::new(),
            revision: 0,
            is_current: false,
            is_adopted: false,
            known_until: Time::ZERO,
            known_place: Place::default(),
            oldest_revision: 0,
            rewinds: Vec::new(),
            latest_views: CurrentViews::default(),
            chunk_digests: RefCell::default(),
        }
    }

    /// `trace` is the judged run of the record's scenario, which holds until the first action.
    #[must_use]
    pub fn branching_from(trace: impl Into<LiveTrace>, record: SessionRecord) -> Self {
        let mut run = Self::new(SessionRecord::new(record.start.clone()));
        run.adopt(trace);
        run.replace_record(record);
        run
    }

    /// Takes the trace of a judged run, so that no worker is needed until the viewer acts.
    pub fn adopt(&mut self, trace: impl Into<LiveTrace>) {
        let trace = trace.into();
        assert!(self.record.actions.is_empty(), "a judged run has no actions");
        self.rewind(0, 0);
        self.known_until = trace.events.last().map_or(Time::ZERO, |event| event.at);
        self.known_place = Place::after(&trace, self.known_until);
        self.trace = trace;
        self.is_current = true;
        self.oldest_revision = self.revision;
        self.is_adopted = true;
    }

    /// Replaces the views of an adopted trace. They arrive later, because a worker has to repeat the run for them.
    pub fn adopt_views(&mut self, views: Vec<ViewSnapshot>) -> Vec<ViewTransition> {
        self.rewind(self.trace.events.len(), 0);
        views.into_iter().map(|view| self.push_view(view)).collect()
    }

    /// Returns whether all events up to this time are in the trace.
    #[must_use]
    pub fn is_known(&self, at: Time) -> bool {
        at <= self.known_until || self.is_adopted
    }

    #[must_use]
    pub const fn record(&self) -> &SessionRecord {
        &self.record
    }

    /// Returns the time up to which the trace is complete and agrees with the record.
    #[must_use]
    pub const fn known_until(&self) -> Time {
        self.known_until
    }

    /// Returns whether a slice has arrived for the latest change of the record.
    #[must_use]
    pub const fn is_current(&self) -> bool {
        self.is_current
    }

    /// Counts the slices that replaced earlier events. Anything derived from the trace is stale once this grows.
    #[must_use]
    pub const fn rewinds(&self) -> usize {
        self.rewinds.len()
    }

    /// Returns how many events have stayed the same since there were `rewinds` rewinds, or `None` if all have.
    #[must_use]
    pub fn events_kept_since(&self, rewinds: usize) -> Option<usize> {
        self.rewinds.iter().skip(rewinds).copied().min()
    }

    /// Returns the actions that were impossible at their place.
    pub fn skipped(&self) -> impl Iterator<Item = &PlacedAction> {
        let results = self.record.actions.iter().zip(&self.results);
        results.filter(|(_, result)| result.is_skipped).map(|(action, _)| action)
    }

    /// Returns the place just after an action and its own events, once the run has reached it.
    #[must_use]
    pub fn place_after_action(&self, index: usize) -> Option<Place> {
        let action = self.record.actions.get(index)?;
        let result = self.results.get(index)?;
        Some(Place::new(&self.trace, action.place.at, result.event_count))
    }

    // ---- changes of the record -----------------------------------------------------------------

    /// Adds an action, and forgets all later ones.
    ///
    /// # Errors
    /// Fails without a change if the session is full.
    pub fn act(&mut self, place: Place, action: LiveAction) -> Result<(), TooManyActions> {
        self.edit(place, |record| {
            record.truncate(place);
            record.actions.push(PlacedAction { place, action });
        })
    }

    /// Changes the record in any way. [`Self::undo`] reverts the change and returns `place`.
    ///
    /// # Errors
    /// Fails without a change if the session would have too many actions.
    pub fn edit(
        &mut self,
        place: Place,
        change: impl FnOnce(&mut SessionRecord),
    ) -> Result<(), TooManyActions> {
        let mut record = self.record.clone();
        change(&mut record);
        if record.actions.len() > ACTIONS_MAX {
            return Err(TooManyActions);
        }
        if self.history.len() == UNDO_MAX {
            self.history.remove(0);
        }
        let previous = self.replace_record(record);
        self.history.push((previous, place));
        Ok(())
    }

    /// Makes the last change part of the one before it, so that one undo reverts both.
    pub fn merge_last_change(&mut self) {
        self.history.pop();
    }

    #[must_use]
    pub const fn can_undo(&self) -> bool {
        !self.history.is_empty()
    }

    /// Reverts the last change, which also restores the actions that it replaced. Returns its place.
    pub fn undo(&mut self) -> Option<Place> {
        let (record, place) = self.history.pop()?;
        self.replace_record(record);
        Some(place)
    }

    #[must_use]
    pub fn history(&self) -> RecordHistory {
        RecordHistory { record: self.record.clone(), earlier: self.history.clone() }
    }

    /// Forgets all changes since [`Self::history`], so that undo doesn't lead to them either.
    pub fn restore(&mut self, history: RecordHistory) {
        self.replace_record(history.record);
        self.history = history.earlier;
    }

    fn replace_record(&mut self, record: SessionRecord) -> SessionRecord {
        let has_same_start = record.start == self.record.start;
        let difference = if has_same_start {
            self.record.first_difference(&record)
        } else {
            Some(RecordDifference::default())
        };
        if let Some(RecordDifference { shared_actions: shared, place }) = difference {
            self.revision += 1;
            self.is_current = false;
            self.is_adopted = false;
            self.known_until = self.known_until.min(place.at);
            self.known_place = self.known_place.min(place);
            self.results.truncate(shared);
            self.end = None;
        }
        std::mem::replace(&mut self.record, record)
    }

    // ---- slices --------------------------------------------------------------------------------

    /// Returns the next request for the worker, or `None` if the run is known up to `until` or has ended.
    /// Apply its slice before you send another request.
    #[must_use]
    pub fn request(&self, until: Time) -> Option<SliceRequest> {
        let is_needed = !self.is_current || (self.known_until < until && self.end.is_none());
        is_needed.then(|| SliceRequest {
            record: self.record.clone(),
            revision: self.revision,
            known_events: self.trace.events.len(),
            known_part: matches!(self.record.start, RunStart::Scenario(_))
                .then_some((self.known_place, self.results.len())),
            until,
        })
    }

    /// Returns `false` for a slice that was requested before [`Self::adopt`].
    #[must_use]
    pub const fn accepts(&self, slice: &LiveSlice) -> bool {
        slice.revision >= self.oldest_revision
    }

    /// Applies a slice. The worker's next slice builds on it, even if the record has changed in the meantime.
    pub fn apply(&mut self, mut slice: LiveSlice) -> RunChange {
        assert!(self.accepts(&slice), "the slice continues this trace");
        if slice.scenario.is_some() {
            // The worker doesn't know the views of the judged run.
            slice.kept_views = self.views.partition_point(|view| view.event.index() < slice.kept_events);
        }
        let LiveSlice { kept_events, kept_views, .. } = slice;
        if kept_events == 0 && slice.revision != self.revision {
            // The events may belong to other processes. With no events known, the worker starts again.
            self.rewind(0, 0);
            (self.known_until, self.known_place) = Default::default();
            self.results.clear();
            return RunChange { kept_events, kept_views, views: Vec::new() };
        }
        if kept_events == 0 || kept_events < self.trace.events.len() || kept_views < self.views.len() {
            self.rewind(kept_events, kept_views);
        }
        self.trace.make_mut().events.extend(slice.events);
        match slice.scenario {
            // The processes that join later keep their seats.
            Some(scenario) if self.trace.processes.starts_with(&scenario.processes) => {}
            Some(scenario) => self.trace.make_mut().processes = scenario.processes,
            // Hashing a long session at once would block the page.
            None => self.hash_chunks(usize::MAX),
        }
        if slice.revision == self.revision {
            self.is_current = true;
            self.known_until = slice.known_until;
            self.end = slice.end;
            self.links = slice.links;
            self.results = slice.results;
            self.diagnostics = slice.diagnostics;
            self.broken_invariant = slice.broken_invariant;
            let last_event = self.trace.events.last().map_or(Time::ZERO, |event| event.at);
            self.known_place = Place::after(&self.trace, last_event.max(self.known_until));
        }
        let views = slice.views.into_iter().map(|view| self.push_view(view)).collect();
        RunChange { kept_events, kept_views, views }
    }

    fn rewind(&mut self, events: usize, views: usize) {
        if let Some(setup) = self.record.start.cluster().filter(|_| events == 0) {
            self.trace.make_mut().processes = setup.processes();
        }
        self.rewinds.push(self.views.get(views).map_or(events, |view| view.event.index().min(events)));
        if events < self.trace.events.len() {
            self.trace.make_mut().events.truncate(events);
        }
        self.chunk_digests.get_mut().truncate(events / CHUNK_LEN);
        self.views.truncate(views);
        self.latest_views = CurrentViews::default();
        self.views.iter().for_each(|view| self.latest_views.apply(view));
    }

    fn push_view(&mut self, view: ViewSnapshot) -> ViewTransition {
        let ViewSnapshot { event, process, .. } = view;
        let before = self.latest_views.get(process).cloned();
        self.latest_views.apply(&view);
        self.views.push(view);
        ViewTransition { event, process, before, after: self.latest_views.get(process).cloned() }
    }

    // ---- links ---------------------------------------------------------------------------------

    /// Returns a hash of all events before `place`. It only has to read the last chunk of them.
    #[must_use]
    pub fn digest(&self, place: Place) -> Digest {
        let count = place.event_count(&self.trace);
        let chunks = count / CHUNK_LEN;
        self.hash_chunks(chunks);
        Digest::chained(
            self.chunk_digests.borrow()[..chunks].last(),
            &self.trace.events[chunks * CHUNK_LEN..count],
        )
    }

    fn hash_chunks(&self, count: usize) {
        let mut digests = self.chunk_digests.borrow_mut();
        for chunk in self.trace.events.as_chunks::<CHUNK_LEN>().0.iter().take(count).skip(digests.len()) {
            let digest = Digest::chained(digests.last(), chunk);
            digests.push(digest);
        }
    }
}
