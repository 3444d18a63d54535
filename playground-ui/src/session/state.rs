//! The state of a session, and how its animator follows the run. It uses no browser APIs.

use super::recorded::RecordingReader;
use super::steps::StepProgress;
use super::worker::WorkerContact;
use super::{JudgedStart, SessionCommand, SessionOptions, Touch};
use crate::animator::{Animator, KeyMoment, MomentTone, PictureBox};
use crate::strings::live_run;
use crate::strings::session::problems;
use links::SessionLink;
use picture::{ChartTops, RunCursor};
use std::cell::RefCell;
use std::rc::Rc;
use trace::EventKind;
use trace::{Digest, Time};
use tracks::demo::{Demo, DemoButton, FilledCaption, Guide};
use worker_api::ExternalFile;
use worker_api::live::{
    LiveRun, LiveSetup, LiveSlice, Place, RunStart, SessionRecord, TIME_MAX, ViewTransition,
};

/// The run is known at least this far ahead, so that the messages on screen have a known end.
const LOOKAHEAD: Time = Time::from_ms(250);
/// The clients of a scenario often wait for a second. The clock skips that time only if it knows the next event.
const SCENARIO_LOOKAHEAD: Time = Time::from_ms(1_250);
/// The search for the consequence of an action goes this far.
const CHANGE_LOOKAHEAD: Time = Time::from_ms(20_000);
/// The known part of the run, and with it the slider, grows by this much at a time.
const STRIDE: Time = Time::from_ms(1_000);
/// A command that waits can defer a few more. Beyond this many, the page would only freeze.
const DEFERRED_COMMANDS_MAX: u32 = 1_000;

pub struct SessionState {
    pub run: LiveRun,
    pub judged: Option<JudgedStart>,
    /// Confirms the viewer's last command.
    pub feedback: Option<String>,
    /// A problem that stays on screen until the viewer closes it.
    pub warning: Option<String>,
    /// The viewer has gone back, so an action would replace events that they have seen.
    pub is_in_past: bool,
    pub worker: WorkerContact,
    /// This ends with the first slice from a worker, which the recording can't continue.
    pub(super) recorded: Option<RecordingReader>,
    pub(super) demo: Rc<Demo>,
    pub(super) animator: Animator,
    pub(super) guide: RefCell<Guide>,
    pub(super) steps: StepProgress,
    pub(super) destination: Option<SeekGoal>,
    /// Commands that wait until the animator has arrived at its destination.
    pub(super) deferred: Vec<SessionCommand>,
    pub(super) touches: Vec<Touch>,
    pub(super) seen_until: Time,
}

/// A place to which the animator moves as soon as the run is known that far.
#[derive(Debug, Clone, Copy)]
pub(super) enum SeekGoal {
    Start,
    Place(Place),
    /// The position of a link, with the digest that the run should have there.
    Link(Place, Option<Digest>),
    AfterLastAction,
    /// The place at which this many steps have ended. Missing steps are played on the way.
    AfterSteps(usize),
    /// The scene of the last started step.
    Scene,
}

pub struct DemoButtonState {
    pub label: String,
    /// Whether pressing the button would do something.
    pub is_enabled: bool,
}

impl SessionState {
    pub(super) fn new(
        demo: Rc<Demo>,
        animator: Animator,
        options: &SessionOptions,
        judged: Option<JudgedStart>,
    ) -> Self {
        cast_animator(&animator, &demo, options);
        // The second run of a pair has an offer, but no steps of its own.
        if !demo.steps.is_empty() || judged.as_ref().is_some_and(|judged| judged.offer.is_some()) {
            animator.keep_chart_scales(ChartTops::default());
        }
        let start =
            judged.as_ref().map_or_else(|| cluster_start(&demo, options.seed), JudgedStart::run_start);
        let link = options.link.as_deref().map(|text| SessionLink::decode_for(&start, text)).transpose();
        let warning = link.as_ref().err().map(ToString::to_string);
        let ended_steps = options.step.saturating_add(options.shows_result.into());
        let (record, destination) = match link {
            Ok(Some(link)) => (link.record, SeekGoal::Link(link.position, link.digest)),
            _ => (SessionRecord::new(start), SeekGoal::AfterSteps(ended_steps.min(demo.steps.len()))),
        };
        if judged.is_none() {
            animator.extend(record.start.processes(), Vec::new());
        }
        let opens_step = matches!(destination, SeekGoal::AfterSteps(_)) && !options.shows_result;
        // A link ends with its last started step, and only the address says whether the viewer had moved on from there.
        let has_moved_on = !options.shows_result && options.step >= record.steps.len().max(1);
        Self {
            steps: StepProgress::new(&demo, options.step_mode, opens_step || has_moved_on),
            run: match &judged {
                Some(judged) => LiveRun::branching_from(judged.report.live_trace(), record),
                None => LiveRun::new(record),
            },
            judged,
            feedback: None,
            warning,
            is_in_past: false,
            worker: WorkerContact::default(),
            recorded: None,
            guide: RefCell::new(Guide::new(Rc::clone(&demo))),
            demo,
            animator,
            destination: Some(destination),
            deferred: Vec::from_iter(opens_step.then_some(SessionCommand::SetScene)),
            touches: Vec::new(),
            seen_until: Time::ZERO,
        }
    }

    pub const fn start(&self) -> &RunStart {
        &self.run.record().start
    }

    /// Only the pages and the dialogs of a cluster may ask for this.
    pub const fn setup(&self) -> &LiveSetup {
        self.start().cluster().expect("the run of a task has no setup to show or edit")
    }

    pub fn place(&self) -> Place {
        let cursor = self.animator.cursor();
        Place::new(&self.run.trace, cursor.at, cursor.events)
    }

    /// Returns whether the animator shows the result of all commands.
    pub const fn is_settled(&self) -> bool {
        self.destination.is_none() && self.run.is_current()
    }

    /// Returns whether the viewer has yet to act, start a step or run their own code.
    pub fn is_untouched(&self) -> bool {
        let record = self.run.record();
        record.actions.is_empty() && record.steps.is_empty() && !self.runs_edited_code()
    }

    pub fn runs_edited_code(&self) -> bool {
        self.start().cluster().is_some_and(|setup| setup.program.as_ref() != self.demo.own_program())
    }

    pub fn button(&self, button: &DemoButton) -> DemoButtonState {
        let mut guide = self.guide.borrow_mut();
        let place = self.place();
        DemoButtonState {
            label: guide.text(&self.run, place, &button.label),
            is_enabled: guide.is_enabled(&self.run, place, button),
        }
    }

    /// Returns the time up to which the run should be known. It includes all actions, so that the page can
    /// name the skipped ones.
    pub(super) fn horizon(&self) -> Time {
        if self.rests_in_recording() {
            return self.run.known_until();
        }
        let position = match self.destination {
            Some(SeekGoal::Place(place) | SeekGoal::Link(place, _)) => place.at,
            Some(SeekGoal::AfterSteps(_) | SeekGoal::Scene) => self.run.known_until(),
            Some(SeekGoal::Start) => Time::ZERO,
            None if self.animator.lacks_change_after().is_some() => {
                self.run.known_until().min(self.animator.cursor().at + CHANGE_LOOKAHEAD)
            }
            Some(SeekGoal::AfterLastAction) | None => self.animator.cursor().at,
        };
        let last_action = self.run.record().actions.last().map_or(Time::ZERO, |action| action.place.at);
        let lookahead = if self.judged.is_some() { SCENARIO_LOOKAHEAD } else { LOOKAHEAD };
        let ahead = Time((position.max(last_action).min(TIME_MAX) + lookahead).0.next_multiple_of(STRIDE.0));
        // An action doesn't shorten the slider of a judged run.
        let judged = self.judged.as_ref().filter(|judged| !judged.report.was_aborted());
        judged.map_or(ahead, |judged| judged.end().max(ahead))
    }

    pub(super) fn apply(&mut self, mut slice: LiveSlice) {
        // A new worker sends the run from its start.
        if slice.kept_events < self.animator.cursor().events && self.destination.is_none() {
            self.destination = Some(SeekGoal::Place(self.place()));
        }
        let rewinds = self.run.rewinds();
        let scenario = slice.scenario.as_mut().map(|part| (std::mem::take(&mut part.badges), part.ended_at));
        let change = self.run.apply(slice);
        let Self { run, animator, .. } = &*self;
        if run.rewinds() != rewinds || !animator.playback().is_live() {
            animator.truncate(change.kept_events);
        }
        animator.extend(run.trace.processes.clone(), run.trace.events[change.kept_events..].to_vec());
        if let Some((badges, ended_at)) = scenario.filter(|_| !run.trace.events.is_empty()) {
            return self.extend_scenario(&change, badges, ended_at);
        }
        animator.add_views(run.views[change.kept_views..].to_vec());
        animator.set_links(if run.trace.events.is_empty() { Vec::new() } else { run.links.clone() });
        // The viewer's own code may draw nothing, unlike the demo's module.
        if self.start().program().is_some() {
            animator.set_picture_box(PictureBox::IfNeeded);
        }
        animator.add_moments(self.captions(&change.views));
    }

    /// Returns a key moment for each change of a view that has a caption in the demo.
    pub(super) fn captions(&self, changes: &[ViewTransition]) -> Vec<KeyMoment> {
        let moment = |view: &ViewTransition| {
            let FilledCaption { title, text } = self.demo.caption(&self.run.trace, view)?;
            let cursor = RunCursor::after(&self.run.trace, view.event.index() + 1);
            Some(KeyMoment { cursor, tone: MomentTone::Info, title, text })
        };
        changes.iter().filter_map(moment).collect()
    }

    /// Moves the animator to its destination if that is known by now, and performs the commands that waited.
    pub(super) fn settle(&mut self) {
        for round in 0.. {
            assert!(round < DEFERRED_COMMANDS_MAX, "a command defers itself without end");
            self.restore_report();
            self.steps.forget_outcome();
            let arrival = self.destination.and_then(|destination| self.locate(destination));
            self.animator.set_limit(self.limit(), self.has_end());
            if let Some(place) = arrival {
                self.arrive(place);
            }
            if !self.is_settled() || self.deferred.is_empty() {
                break;
            }
            let command = self.deferred.remove(0);
            self.perform(command);
        }
        self.animator.set_span(self.horizon());
    }

    /// Returns whether the run has ended, or the search for its next change has found none.
    pub fn has_fallen_quiet(&self) -> bool {
        let is_searched = |after: Time| self.has_end() || self.run.known_until() >= after + CHANGE_LOOKAHEAD;
        self.animator.playback().has_ended() || self.animator.lacks_change_after().is_some_and(is_searched)
    }

    /// Returns whether the worker has nothing more to simulate for now.
    pub fn is_caught_up(&self) -> bool {
        self.has_end() || self.run.known_until() >= self.horizon()
    }

    /// A scenario can do much in one instant, and the clock may stand in the middle of it.
    pub(super) fn limit(&self) -> Time {
        match &self.judged {
            Some(judged) if self.shows_report() => judged.end(),
            Some(_) if self.run.is_current() => {
                self.run.known_until().max(RunCursor::after(&self.run.trace, usize::MAX).at)
            }
            _ => self.run.known_until(),
        }
    }

    const fn has_end(&self) -> bool {
        self.run.end.is_some() || self.shows_report()
    }

    fn locate(&mut self, destination: SeekGoal) -> Option<Place> {
        if !self.run.is_current() {
            return None;
        }
        let place = match destination {
            SeekGoal::Start => Some(self.first_place()),
            SeekGoal::Place(place) | SeekGoal::Link(place, _) => Some(place),
            SeekGoal::AfterLastAction => self.place_after_last_action(),
            SeekGoal::AfterSteps(count) => self.play_steps(count),
            SeekGoal::Scene => self.locate_scene(),
        };
        let known = Place::after(&self.run.trace, self.limit());
        place.filter(|place| *place <= known).or(self.has_end().then_some(known))
    }

    /// Returns the place at which the session opens.
    pub fn first_place(&self) -> Place {
        match &self.judged {
            Some(judged) => Place::scenario_start(&judged.report.trace),
            None => Place::after(&self.run.trace, Time::ZERO),
        }
    }

    /// The effects of an action, such as the start of a restarted node, follow at the same instant.
    fn place_after_last_action(&self) -> Option<Place> {
        let trace = &self.run.trace;
        let place = self.run.place_after_action(self.run.record().actions.len().checked_sub(1)?)?;
        if self.judged.is_none() {
            return Some(Place::after(trace, place.at));
        }
        let next = trace.events.get(place.event_count(trace));
        let starts =
            next.is_some_and(|event| event.at == place.at && matches!(event.kind, EventKind::Start { .. }));
        Some(Place { offset: place.offset + u32::from(starts), ..place })
    }

    pub fn module(&self) -> Option<ExternalFile> {
        ExternalFile::parse(self.start().program()?)
    }

    /// Returns why the WASI module couldn't be loaded.
    pub fn module_error(&self) -> Option<&String> {
        let has_failed = self.module().is_some() && self.run.trace.events.is_empty();
        self.run.diagnostics.first().filter(|_| has_failed).map(|cause| &cause.message)
    }

    fn arrive(&mut self, place: Place) {
        let is_action = matches!(self.destination, Some(SeekGoal::AfterLastAction));
        if let Some(SeekGoal::Link(_, digest)) = self.destination.take()
            && digest != Some(self.run.digest(place))
            && self.module_error().is_none()
        {
            let warning = match digest {
                _ if self.judged.is_some() => live_run::OTHER_RUN,
                Some(_) => problems::OTHER_VERSION,
                None => problems::PROGRAM_OMITTED,
            };
            self.warning = Some(warning.to_owned());
        }
        if is_action && self.run.results.last().is_some_and(|result| result.is_skipped) {
            self.feedback = Some(live_run::IMPOSSIBLE.to_owned());
        }
        self.animator.seek_cursor(self.cursor_at(place), is_action);
    }

    pub(super) fn cursor_at(&self, place: Place) -> RunCursor {
        RunCursor { at: place.at, events: place.event_count(&self.run.trace) }
    }

    /// Returns whether the move of the cursor changes what the page says.
    pub(super) fn follow_cursor(&mut self) -> bool {
        let has_step_changed = self.follow_steps();
        if !self.is_settled() || self.shows_report() {
            return has_step_changed;
        }
        let now = self.animator.cursor().at;
        let was_in_past = self.is_in_past;
        self.is_in_past = now < self.seen_until;
        self.seen_until = now.max(self.seen_until);
        if self.is_in_past && !was_in_past {
            self.feedback = None;
        }
        has_step_changed || self.is_in_past != was_in_past
    }
}

fn cast_animator(animator: &Animator, demo: &Demo, options: &SessionOptions) {
    animator.set_roles(demo.cast.roles.clone());
    animator.set_looks(demo.cast.looks.clone());
    animator.set_hidden(demo.cast.hidden.clone());
    animator.set_picture_alone(demo.cast.is_picture_alone);
    animator.set_picture_first(demo.cast.is_picture_first);
    animator.pace_steps(demo.slowdown, options.figure_steps.is_some());
    if let Some(slowdown) = options.slowdown.or(demo.slowdown) {
        animator.set_slowdown(slowdown);
    }
}

/// Steps with fixed moments are true only with the demo's own seed.
pub(super) fn cluster_start(demo: &Demo, seed: Option<u64>) -> RunStart {
    let setup = demo.cluster().expect("the demo of a task's run opens with its judged run");
    LiveSetup { seed: seed.filter(|_| !demo.has_fixed_moments()).unwrap_or(setup.seed), ..setup.clone() }
        .into()
}
