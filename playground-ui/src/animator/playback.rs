//! The state of an animator, and the rules for where its clock stops.

use super::pictures::LatestPicture;
use super::scene::{ColorsKey, EmphasisKey, Remembered};
use super::{KeyMoment, MomentTone, PictureBox};
use crate::state::SharedReport;
use picture::{
    ClusterIndex, Emphasis, PaceLimits, Playhead, RunColors, RunCursor, StepPace, StepView, TimeScale,
};
use std::cell::RefCell;
use trace::{Time, Trace};

/// A long run is indexed over several frames, so that the page keeps responding.
const EVENTS_PER_FRAME: usize = 3_000;
/// With reduced motion, each step is shown this long.
const STEP_MS: f64 = 900.0;

/// A guided step of a task's run plays at most this long.
const GUIDED_STEP_MS_MAX: f64 = 12_000.0;
/// The way to the moment of a pass takes at most this long.
const PASS_MS_MAX: f64 = 6_000.0;
/// The way to the consequence of a viewer's action takes at most this long.
const CHANGE_MS_MAX: f64 = 5_000.0;
/// The clock of a silent live cluster runs this many times faster than the chosen speed.
const SILENT_HASTE: f64 = 4.0;

#[derive(Default)]
pub struct Playback {
    pub index: ClusterIndex,
    pub playhead: Playhead,
    pub is_playing: bool,
    pub stops_at_moments: bool,
    /// The run goes on after `limit`, but the viewer has to predict how.
    pub awaits_answer: bool,
    /// The run is known up to this time.
    pub limit: Time,
    /// The slider's scale. Only a judged run has folds, because those of a growing run would move. It keeps them when it is taken over.
    pub scale: TimeScale,
    /// Counts the changes of the run, so that components know when to read it again.
    pub revision: u32,
    pub(super) is_final: bool,
    pub(super) live_trace: Trace,
    pub(super) added_moments: Vec<KeyMoment>,
    pub(super) stop_at: Option<RunCursor>,
    /// The way to `stop_at` is that to a pass or to an answer, which is shorter than a guided step and ends at any jump.
    pub(super) plays_to_pass: bool,
    pub(super) on_play: Option<yew::Callback<()>>,
    pub(super) span: Time,
    /// The slider of a run that was taken over keeps its scale, until the clock passes its end.
    pub(super) kept_span: Option<Time>,
    pub(super) stepped_to: Option<RunCursor>,
    pub(super) picture_box: PictureBox,
    pub(super) latest_picture: RefCell<LatestPicture>,
    pub(super) colors: RefCell<Remembered<ColorsKey, RunColors>>,
    pub(super) emphasis: RefCell<Remembered<EmphasisKey, Emphasis>>,
    pub(super) preview: Option<RunCursor>,
    pub(super) step_view: Option<StepView>,
    /// The clock stops at the first change of the scene after this time.
    pub(super) awaits_change_after: Option<Time>,
    pub(super) report: Option<SharedReport>,
    /// The way to `stop_at` has a time limit. A viewer who chooses a speed turns that off.
    pub(super) hurries: bool,
    /// With reduced motion, each step covers as much of the run as would have played, and not only one event.
    pub(super) keeps_pace: bool,
    /// The speed that the demo's author has chosen.
    pub(super) demo_slowdown: Option<u32>,
    /// The sentence of a step appears only when the step starts to move, as in a small figure.
    pub(super) is_read_in_motion: bool,
    /// The plan for the rest of the way to the stop. Every jump of the cursor and every change of the speed drops it.
    pub(super) pace: Option<StepPace>,
    /// The end of the lead-up that is playing.
    target: Option<RunCursor>,
    since_step_ms: f64,
}

impl Playback {
    pub(super) fn recorded(report: SharedReport) -> Self {
        let limit = RunCursor::after(&report.trace, usize::MAX).at;
        let kept_span = Some(limit.max(Time::from_ms(1)));
        Self {
            scale: report.folded_scale(),
            report: Some(report),
            limit,
            kept_span,
            is_final: true,
            stops_at_moments: true,
            ..Self::default()
        }
    }

    /// Makes a judged run live. Its speed stays, although the viewer's actions may change the typical latency.
    pub(super) fn take_over(&mut self) {
        if let Some(report) = self.report.take() {
            self.playhead.chosen_slowdown = Some(self.playhead.slowdown(&self.index));
            self.live_trace = report.trace.clone();
            self.target = None;
            self.stop_at.take_if(|_| self.plays_to_pass);
        }
    }

    pub fn trace(&self) -> &Trace {
        self.report.as_ref().map_or(&self.live_trace, |report| &report.trace)
    }

    pub fn slider_end(&self) -> Time {
        if self.is_final { self.limit } else { self.kept_span.unwrap_or(self.limit.max(self.span)) }
    }

    pub(super) fn grow_slider(&mut self) {
        if let Some(span) = self.kept_span.as_mut().filter(|span| **span < self.playhead.cursor.at) {
            *span = Time(2 * self.playhead.cursor.at.0);
            self.revision += 1;
        }
    }

    pub const fn is_live(&self) -> bool {
        self.report.is_none()
    }

    /// Returns whether the viewer is looking at one event. A live session also pauses for guided steps and menus.
    pub fn is_on_event(&self) -> bool {
        !self.is_playing && (!self.is_live() || self.stepped_to == Some(self.playhead.cursor))
    }

    pub fn is_indexed(&self) -> bool {
        self.index.events() == self.trace().events.len()
    }

    pub fn has_ended(&self) -> bool {
        self.is_final && self.playhead.cursor >= self.end()
    }

    fn end(&self) -> RunCursor {
        RunCursor::at_time(self.trace(), self.limit)
    }

    pub(super) fn play(&mut self) {
        if self.has_ended() {
            self.seek(RunCursor::default());
        }
        self.is_playing = true;
    }

    pub(super) fn play_up_to(&mut self, target: RunCursor) {
        self.seek(if self.is_indexed() {
            Playhead::lead_up(self.trace(), &self.index, target)
        } else {
            target
        });
        self.target = Some(target);
        self.is_playing = true;
    }

    pub(super) fn play_on_to(&mut self, target: RunCursor) {
        self.target = Some(target);
        self.stop_at = Some(target);
        self.plays_to_pass = true;
        self.is_playing = true;
    }

    pub(super) fn seek(&mut self, cursor: RunCursor) {
        self.playhead.cursor = cursor.min(self.end());
        self.playhead.wave = 0.0;
        self.target = None;
        self.pace = None;
        if std::mem::take(&mut self.plays_to_pass) {
            self.stop_at = None;
        }
    }

    pub(super) fn seek_or_edge(&mut self, cursor: Option<RunCursor>, forward: bool) {
        self.seek(cursor.unwrap_or(if forward { self.end() } else { RunCursor::default() }));
        self.stepped_to = Some(self.playhead.cursor);
    }

    /// Returns whether the clock has reached a place where it stops.
    pub(super) fn tick(&mut self, elapsed_ms: f64, in_steps: bool) -> bool {
        if !self.is_indexed() {
            self.index_more();
            // The start of a lead-up is known only once the run is indexed.
            if let Some(target) = self.target.filter(|_| self.is_playing) {
                self.play_up_to(target);
            }
            return false;
        }
        if !self.is_playing {
            return false;
        }
        let stop = self.next_stop();
        let reach = stop.or_else(|| self.silent_reach(if in_steps { STEP_MS } else { elapsed_ms }));
        let bound = reach.map_or(self.end(), |reach| reach.min(self.end()));
        let mut playhead = self.playhead;
        self.since_step_ms += elapsed_ms;
        if !in_steps {
            let usual_ms = self.paced(elapsed_ms, in_steps).unwrap_or(elapsed_ms);
            playhead.advance(self.trace(), &self.index, usual_ms, bound);
        } else if self.since_step_ms >= STEP_MS {
            let next = playhead.neighbour(&self.index, true).unwrap_or(bound);
            if let Some(usual_ms) = self.paced(STEP_MS, in_steps).or(self.keeps_pace.then_some(STEP_MS)) {
                playhead.advance(self.trace(), &self.index, usual_ms, bound);
            }
            playhead.cursor = next.min(bound).max(playhead.cursor);
            self.since_step_ms = 0.0;
        }
        self.playhead = playhead;
        let has_stopped = stop.is_some_and(|stop| playhead.cursor >= stop);
        if has_stopped {
            self.target = None;
            self.stop_at = self.stop_at.filter(|stop| *stop > playhead.cursor);
        }
        has_stopped || self.has_ended()
    }

    /// Returns whether the viewer or the address has chosen a speed, which then holds for the whole of every step.
    pub fn has_own_speed(&self) -> bool {
        !self.hurries && self.playhead.chosen_slowdown != self.demo_slowdown
    }

    /// Returns how much of the run to play in this real time, if the way to the stop has a pace of its own.
    fn paced(&mut self, elapsed_ms: f64, in_steps: bool) -> Option<f64> {
        let to_change = self.awaited_change().map(|change| (change, PaceLimits::at_most(CHANGE_MS_MAX)));
        let (stop, limits) = to_change.or_else(|| self.stop_at.zip(self.stop_limits(in_steps)))?;
        let plan = self.pace.take();
        let plan =
            plan.unwrap_or_else(|| StepPace::new(self.trace(), &self.index, self.playhead, stop, limits));
        Some(self.pace.insert(plan).pass(elapsed_ms))
    }

    fn stop_limits(&self, in_steps: bool) -> Option<PaceLimits> {
        let sentence = if self.is_read_in_motion { self.index.cast().sentence.text.as_str() } else { "" };
        match (self.hurries, self.plays_to_pass) {
            (true, true) => Some(PaceLimits::at_most(PASS_MS_MAX)),
            (true, false) => Some(PaceLimits::of_step(sentence, GUIDED_STEP_MS_MAX)),
            // With reduced motion, each event has its time already.
            _ if in_steps || self.has_own_speed() => None,
            _ => Some(PaceLimits::of_step(sentence, f64::INFINITY)),
        }
    }

    /// Returns how far the clock may go if a live cluster has fallen silent. Such quiet time has no end, so
    /// skipping it would race to the session's time limit.
    fn silent_reach(&self, elapsed_ms: f64) -> Option<RunCursor> {
        let is_silent = !self.is_final && self.playhead.neighbour(&self.index, true).is_none();
        let micros = elapsed_ms * 1_000.0 * SILENT_HASTE / f64::from(self.playhead.slowdown(&self.index));
        is_silent.then(|| RunCursor::at_time(self.trace(), self.playhead.cursor.at + Time(micros as u64)))
    }

    fn next_stop(&self) -> Option<RunCursor> {
        let moment = self.stops_at_moments.then(|| self.neighbouring_moment(true)).flatten();
        let failures = self.added_moments.iter().filter(|moment| moment.tone == MomentTone::Failure);
        let failures = failures.map(|moment| moment.cursor).filter(|cursor| *cursor > self.playhead.cursor);
        // A guided step has its own end, whatever fails on the way.
        let failures = failures.filter(|_| self.stop_at.is_none());
        self.target.or_else(|| failures.chain(moment).chain(self.stop_at).chain(self.awaited_change()).min())
    }

    pub(super) fn awaited_change(&self) -> Option<RunCursor> {
        let from = RunCursor::at_time(self.trace(), self.awaits_change_after?);
        self.index.next_change(self.trace(), from)
    }

    fn index_more(&mut self) {
        if let Some(report) = &self.report {
            self.index.extend(&report.trace, EVENTS_PER_FRAME);
            self.revision += 1;
        }
    }
}
