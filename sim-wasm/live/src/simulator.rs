//! Responds to requests for slices. If the record has changed since the last request, the simulator restores
//! the last snapshot before the first difference, and replays from there. If a program can't be copied, there
//! are no snapshots, and the replay begins at the start.

use crate::cluster::{InvariantLoader, LivePrograms, ProgramLoader, StartError, build};
use crate::ending::{self, EndedLoad};
use crate::playback::{LivePlayback, limit_message};
use crate::puzzle;
use crate::scenario::ScenarioLoader;
use modules::{FAMILIES, HOME_FAMILIES};
use std::ops::RangeInclusive;
use trace::{Origin, Time};
use worker_api::live::{
    LiveRun, LiveSlice, Place, PuzzleRequest, RecordDifference, RunStart, SLICE_EVENTS_MAX, SessionRecord,
    SliceRequest, TIME_MAX,
};

/// Snapshots are at least this many events apart.
const SNAPSHOT_INTERVAL_MIN: u64 = 200;
/// The limit is small, because a snapshot copies the interpreter of every node.
const SNAPSHOTS_MAX: usize = 12;
/// Drawing a scenario's picture takes time. So the slice after an action is short, and each further one is twice as long.
const DRAWN_SLICE_EVENTS: RangeInclusive<u64> = 4..=1_024;

#[derive(Debug)]
pub struct LiveSimulator {
    programs: LivePrograms,
    session: Option<OpenSession>,
}

/// Between requests, the page has exactly the events and views of `playback`.
#[derive(Debug)]
struct OpenSession {
    record: SessionRecord,
    playback: LivePlayback,
    snapshots: Vec<LivePlayback>,
    /// The length of a scenario's next slice.
    drawn_events: u64,
}

/// The default simulator runs all modules, but no Python.
impl Default for LiveSimulator {
    fn default() -> Self {
        Self::new(LivePrograms::of(FAMILIES))
    }
}

impl LiveSimulator {
    const fn new(programs: LivePrograms) -> Self {
        Self { programs, session: None }
    }

    /// Returns a simulator for the setups that [`worker_api::live::LiveSetup::is_like_home_page`] accepts.
    #[must_use]
    pub const fn for_home_page() -> Self {
        Self::new(LivePrograms::of(HOME_FAMILIES))
    }

    #[must_use]
    pub const fn with_loader(loader: ProgramLoader) -> Self {
        Self::new(LivePrograms { loader: Some(loader), ..LivePrograms::of(FAMILIES) })
    }

    #[must_use]
    pub const fn with_scenarios(mut self, loader: ScenarioLoader) -> Self {
        self.programs.scenarios = Some(loader);
        self
    }

    #[must_use]
    pub const fn with_invariants(mut self, loader: InvariantLoader) -> Self {
        self.programs.invariants = Some(loader);
        self
    }

    /// Simulates the next slice. A session that can't start gives a slice without events that says why.
    pub fn slice(&mut self, request: SliceRequest) -> LiveSlice {
        let revision = request.revision;
        self.try_slice(request).unwrap_or_else(|error| LiveSlice { revision, ..failed_start(error) })
    }

    /// Returns the whole run of a puzzle as one slice. The open session stays as it is.
    #[must_use]
    pub fn play_puzzle(&self, PuzzleRequest { setup, moves }: &PuzzleRequest) -> LiveSlice {
        let record = SessionRecord::new(setup.clone());
        let start =
            record.validate().map_err(StartError::from).and_then(|()| build(&record.start, self.programs));
        start.map_or_else(failed_start, |mut playback| {
            puzzle::play(&mut playback, moves);
            OpenSession { record, playback, snapshots: Vec::new(), drawn_events: 0 }
                .slice_after(KeptCounts::default())
        })
    }

    /// Plays a record from its start to the end of its load. The open session stays as it is.
    ///
    /// # Errors
    /// Returns a sentence for the viewer if the load doesn't reach its end.
    pub fn play_to_end(&self, record: &SessionRecord) -> Result<EndedLoad, String> {
        ending::play_to_end(record, LivePrograms { has_pictures: false, ..self.programs })
    }

    /// Feeds slices to a run in the same process, until the run is known up to `until` or has ended.
    pub fn advance(&mut self, run: &mut LiveRun, until: Time) {
        while let Some(request) = run.request(until) {
            run.apply(self.slice(request));
        }
    }

    fn try_slice(&mut self, request: SliceRequest) -> Result<LiveSlice, StartError> {
        let SliceRequest { record, revision, known_events, known_part, until } = request;
        let previous = self.session.take().filter(|session| {
            session.record.start == record.start && session.playback.event_count() == known_events as u64
        });
        record.validate()?;
        let (session, kept) = if let Some(mut session) = previous {
            session.switch_to(record, self.programs)?;
            let world = session.playback.world();
            let kept = KeptCounts { events: world.recorder().log.len(), views: world.views().count() };
            // A replay gets further than the original only if a handler was stopped for taking too long.
            (session, if kept.events <= known_events { kept } else { KeptCounts::default() })
        } else {
            let mut playback = build(&record.start, self.programs)?;
            if let Some((place, actions)) = known_part {
                playback.catch_up(&record.actions[..actions], place, known_events as u64);
            }
            let kept =
                KeptCounts { events: known_events.min(playback.world().recorder().log.len()), views: 0 };
            (
                OpenSession {
                    record,
                    playback,
                    snapshots: Vec::new(),
                    drawn_events: *DRAWN_SLICE_EVENTS.start(),
                },
                kept,
            )
        };
        let session = self.session.insert(session);
        let known_until = session.advance(until);
        Ok(LiveSlice { revision, known_until, ..session.slice_after(kept) })
    }
}

fn failed_start(error: StartError) -> LiveSlice {
    let end = Some(error.message());
    let diagnostics = match error {
        StartError::Setup(_) => Vec::new(),
        StartError::Program(diagnostics) => diagnostics,
    };
    LiveSlice { diagnostics, end, ..LiveSlice::default() }
}

/// How much of the run the viewer already has, so that a slice can leave it out.
#[derive(Clone, Copy, Default)]
struct KeptCounts {
    events: usize,
    views: usize,
}

impl OpenSession {
    /// Goes back to the first place at which the new record differs, if the run may have passed it.
    fn switch_to(&mut self, record: SessionRecord, programs: LivePrograms) -> Result<(), StartError> {
        if let Some(RecordDifference { shared_actions: shared, place }) =
            self.record.first_difference(&record)
            && place.at <= self.playback.world().now()
        {
            let known_events = self.playback.event_count();
            self.snapshots.retain(|snapshot| snapshot.world().now() < place.at);
            self.playback = match self.snapshots.last().and_then(LivePlayback::fork) {
                Some(playback) => playback,
                None => build(&record.start, programs)?,
            };
            self.playback.catch_up(&record.actions[..shared], place, known_events);
            self.drawn_events = *DRAWN_SLICE_EVENTS.start();
        }
        self.record = record;
        Ok(())
    }

    /// Returns the time up to which the run is complete.
    fn advance(&mut self, until: Time) -> Time {
        let mut length = SLICE_EVENTS_MAX;
        if matches!(self.record.start, RunStart::Scenario(_)) {
            length = self.drawn_events;
            self.drawn_events = (2 * length).min(*DRAWN_SLICE_EVENTS.end());
        } else {
            self.take_snapshot();
        }
        let playback = &mut self.playback;
        let at = until.max(playback.world().now()).min(TIME_MAX);
        let events_max = playback.event_count() + length;
        let is_complete = playback.play(&self.record.actions, Place { at, offset: u32::MAX }, events_max);
        if is_complete && at == TIME_MAX {
            playback.end = Some(limit_message("the run was ended after an hour of simulated time"));
        }
        let now = playback.world().now();
        if is_complete || playback.end.is_some() { now } else { now - Time(1) }
    }

    /// Viewers mostly act near the present. So the gaps between snapshots may grow with their age.
    fn take_snapshot(&mut self) {
        let count = self.playback.event_count();
        if count < self.snapshots.last().map_or(0, LivePlayback::event_count) + SNAPSHOT_INTERVAL_MIN {
            return;
        }
        self.snapshots.extend(self.playback.fork());
        let counts: Vec<u64> =
            std::iter::once(0).chain(self.snapshots.iter().map(LivePlayback::event_count)).collect();
        // The gap that the removal of a snapshot would leave, in thousandths of its age.
        let relative_gap =
            |index: &usize| (counts[index + 2] - counts[*index]) * 1_000 / (count - counts[*index]);
        if self.snapshots.len() > SNAPSHOTS_MAX
            && let Some(index) = (0..SNAPSHOTS_MAX).min_by_key(relative_gap)
        {
            self.snapshots.remove(index);
        }
    }

    fn slice_after(&mut self, kept: KeptCounts) -> LiveSlice {
        let mut scenario = self.playback.scenario_slice();
        let world = self.playback.world();
        // The world of a scenario records views only for its checks, and its errors are no use to the viewer.
        let (kept_views, views) = match &mut scenario {
            Some(scenario) => (0, std::mem::take(&mut scenario.badges.views)),
            None => (kept.views, world.views().skip(kept.views).cloned().collect()),
        };
        let diagnostics =
            world.recorder().diagnostics.iter().filter(|found| found.origin != Origin::Scenario);
        let neighbours = world.directory().neighbours.iter();
        let links = neighbours.flat_map(|(node, others)| others.iter().map(|other| (*node, *other)));
        LiveSlice {
            kept_events: kept.events,
            events: world.recorder().log.iter_from(kept.events).cloned().collect(),
            kept_views,
            views,
            links: links.filter(|(node, other)| node < other).collect(),
            results: self.playback.results.clone(),
            diagnostics: diagnostics.cloned().collect(),
            broken_invariant: world.recorder().broken_invariant.clone(),
            scenario,
            end: self.playback.end.clone(),
            ..LiveSlice::default()
        }
    }
}
