//! Collects the pictures of a run while it is repeated: those of the task's function, or of the learner's own views.
//!
//! A picture is a plain [`Value`] (see `docs/drawing.md`), and no part of the trace. The task's function runs in an
//! interpreter of its own, which is a [`PictureFunction`].

use crate::planned_run::PlannedRun;
use crate::programs::parsing::parse_picture;
use crate::programs::prepared::PreparedTask;
use crate::replay::stale::StaleProcesses;
use engine::{CrashedDisk, Limits, World};
use python::PictureFunction;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, EventId, ProcessId, ScenarioReport, Value};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::{PICTURE_FIELD, PassMoment, PictureFrame, PictureSpec, Submission};

/// A small picture is drawn about this often in a long run.
const FRAMES: u64 = 1_200;
/// Copying this many values counts as one more frame, so a large picture is drawn less often.
const VALUES_PER_FRAME: u64 = 600;

/// The sentence of a pass must leave room for the run that it explains.
const SENTENCE_CHARS_MAX: usize = 1_000;

/// The learner sees this if the task's function fails, which a broken state may make it do.
const CANT_DRAW: &str = "The picture can't show this state.";

#[derive(Debug, Clone, Copy)]
pub struct PictureOptions<'a> {
    pub spec: Option<&'a PictureSpec>,
    /// This function is asked at every frame, until it returns a sentence.
    pub sentence: Option<&'a PictureSpec>,
    /// The run is drawn after each of these events, however long it is.
    pub exact: &'a [EventId],
    pub frames: u64,
}

impl Default for PictureOptions<'_> {
    fn default() -> Self {
        Self { spec: None, sentence: None, exact: &[], frames: FRAMES }
    }
}

#[derive(Debug)]
pub struct RunPictures {
    pub frames: Vec<PictureFrame>,
    /// The first failure of the task's function, for its author.
    pub error: Option<String>,
    pub pass: Option<PassMoment>,
    pub report: ScenarioReport,
}

/// Repeats a run that has `events` events, and stops early after the event `last`. Fails like [`crate::run`].
pub fn pictures(
    program: &TaskProgram,
    plan: &RunPlan,
    events: u64,
    last: Option<EventId>,
    options: PictureOptions<'_>,
) -> Result<RunPictures, Vec<Diagnostic>> {
    let mut run = PlannedRun::new(&PreparedTask::of(program)?, plan, Limits::default())?;
    let mut sampler = PictureSampler::new(program, events, options);
    let mut continues = true;
    while continues && last.is_none_or(|last| run.world().recorder().log.len() <= last.index()) {
        continues = run.step();
        let is_over = !continues || run.world().recorder().log.len() as u64 >= events;
        sampler.follow(run.world(), is_over);
    }
    let mut frames = sampler.take_frames();
    frames.iter_mut().for_each(|frame| frame.at = run.shown_time(frame.event, frame.at));
    Ok(RunPictures { error: sampler.error, pass: sampler.pass, frames, report: run.into_report() })
}

pub struct PictureSampler {
    exact: Vec<EventId>,
    /// The cost of all frames of `events` events, in values.
    budget: u64,
    events: u64,
    function: Option<Result<PictureFunction, String>>,
    /// This is dropped once it has returned its sentence, or has failed.
    teller: Option<Result<PictureFunction, String>>,
    pub pass: Option<PassMoment>,
    /// Most programs draw nothing, and then their views aren't evaluated.
    reads_views: bool,
    /// A viewer has taken the run over.
    is_live: bool,
    stale: StaleProcesses,
    /// The number of events at the last frame.
    drawn_events: usize,
    /// The cost so far, in values.
    spent: u64,
    latest: BTreeMap<Option<ProcessId>, Option<Value>>,
    frames: Vec<PictureFrame>,
    error: Option<String>,
}

impl PictureSampler {
    pub fn new(program: &TaskProgram, events: u64, options: PictureOptions<'_>) -> Self {
        let start = |spec| parse_picture(spec).and_then(PictureFunction::start);
        Self {
            exact: options.exact.to_vec(),
            budget: options.frames * VALUES_PER_FRAME,
            events: events.max(1),
            function: options.spec.map(start),
            teller: options.sentence.map(start),
            pass: None,
            reads_views: match program.spec.submission {
                Submission::Node => program.source.contains(PICTURE_FIELD),
                Submission::FaultSchedule => {
                    program.spec.given.iter().any(|file| file.text.contains(PICTURE_FIELD))
                }
            },
            is_live: false,
            stale: StaleProcesses::default(),
            drawn_events: 0,
            spent: 0,
            latest: BTreeMap::new(),
            frames: Vec::new(),
            error: None,
        }
    }

    pub fn note_crashes(&mut self, crashes: &[CrashedDisk]) {
        for function in [&mut self.function, &mut self.teller].into_iter().flatten().flatten() {
            crashes.iter().for_each(|crash| function.note_crash(crash));
        }
    }

    /// Begins where a viewer takes over. The run so far stays undrawn, and gives up its share of the frames.
    pub fn skip(&mut self, world: &World) {
        self.is_live = true;
        self.drawn_events = self.stale.follow(world).end;
        self.spent = self.budget * self.drawn_events as u64 / self.events;
    }

    /// Draws the run after a step, unless that would use up the frames before its end.
    pub fn follow(&mut self, world: &mut World, is_over: bool) {
        let new = self.stale.follow(world);
        let is_due = self.spent <= self.budget / 4 + self.budget * new.end as u64 / self.events
            || self.exact.iter().any(|event| new.contains(&event.index()));
        if new.end > self.drawn_events && (is_over || (is_due && !new.is_empty())) {
            let changed = self.stale.take();
            let event = EventId(new.start.min(new.end - 1) as u32);
            self.draw(world, &changed, event);
            self.ask_for_sentence(world, &changed, event);
            self.drawn_events = new.end;
        }
    }

    /// A function that can't read the state of an unusual program leaves the run without its sentence.
    fn ask_for_sentence(&mut self, world: &mut World, changed: &BTreeSet<ProcessId>, event: EventId) {
        let Some(teller) = self.teller.take() else { return };
        match teller.and_then(|mut function| Ok((function.call(world, changed)?, function))) {
            Ok((Value::Null, function)) => self.teller = Some(Ok(function)),
            Ok((Value::Text(sentence), _)) => match sentence_flaw(&sentence) {
                Some(flaw) => _ = self.error.get_or_insert(flaw),
                None => self.pass = Some(PassMoment { event, sentence }),
            },
            Ok(_) => {
                _ = self.error.get_or_insert("because its sentence is neither a text nor None".to_owned())
            }
            Err(reason) => _ = self.error.get_or_insert(format!("at {}: {reason}", world.now())),
        }
    }

    fn draw(&mut self, world: &mut World, changed: &BTreeSet<ProcessId>, event: EventId) {
        let mut parts = Vec::new();
        for process in changed.iter().filter(|_| self.reads_views) {
            let part = world.view(*process).and_then(|view| view.get(PICTURE_FIELD).cloned());
            self.spent += part.as_ref().map_or(0, Value::count) as u64;
            parts.push((Some(*process), part));
        }
        if let Some(function) = &mut self.function {
            let picture = match function {
                Ok(function) => {
                    let picture = function.call(world, changed);
                    self.spent += std::mem::take(&mut function.copied) as u64;
                    picture
                }
                Err(reason) => Err(reason.clone()),
            };
            if let (Err(reason), None) = (&picture, &self.error) {
                self.error = Some(format!("at {}: {reason}", world.now()));
            }
            let mut picture = picture.unwrap_or_else(|_| Value::text(CANT_DRAW));
            if self.is_live {
                crate::replay::crash_note::add(&mut picture, world);
            }
            parts.push((None, Some(picture)));
        }
        self.spent += VALUES_PER_FRAME;
        for (source, part) in parts {
            let latest = self.latest.entry(source).or_default();
            // Equal maps can differ in the order of their keys, which a picture shows.
            if latest.as_ref().map(Value::to_json) != part.as_ref().map(Value::to_json) {
                latest.clone_from(&part);
                self.frames.push(PictureFrame { event, at: world.now(), source, part });
            }
        }
    }

    /// A learner's own picture replaces the task's.
    pub fn take_frames(&mut self) -> Vec<PictureFrame> {
        let has_own = self.frames.iter().any(|frame| frame.source.is_some());
        self.frames.drain(..).filter(|frame| frame.source.is_some() == has_own).collect()
    }
}

/// The result completes "The pass fails".
fn sentence_flaw(sentence: &str) -> Option<String> {
    if sentence.trim().is_empty() {
        return Some("because its sentence is empty. Return None until the moment has come".to_owned());
    }
    let count = sentence.chars().count();
    (count > SENTENCE_CHARS_MAX).then(|| {
        format!("because its sentence has {count} characters, and the limit is {SENTENCE_CHARS_MAX}")
    })
}
