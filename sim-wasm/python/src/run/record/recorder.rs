//! Turns the reports of traced statements into the steps of handlers.
//!
//! A statement reports before and after it runs, with the variables that its function uses. The differences between the
//! two reports are its changes. The effects in between belong to it too, which is how a message leads to its line.

use super::ReplayRecorder;
use super::marks::Mark;
use super::sites::{InstrumentedSites, MarkKind, Site, SiteShape, instrument};
use crate::interpreter::snapshot::is_constant;
use crate::run::node_program::NodeProgram;
use engine::Effect;
use monty::PeekedValue;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use trace::{EventId, ObjectKind, Payload, ShownValue, Snapshot, SnapshotValue};
use worker_api::debug::{
    CodeLine, HANDLER_STEPS_MAX, HandlerSteps, LINE_VISITS_MAX, LinePhase, LineStep, LineVisit, StepEffect,
};

/// The handlers of one request may copy about this many bytes together, and so may the first one alone.
const BYTES_MAX: usize = 48 << 20;
const VARIABLE_CHARS: usize = 1_200;

/// Selects the statements that a replay records.
#[derive(Debug, Clone)]
pub enum RecorderScope {
    /// All statements of these handlers. The earlier ones are more important.
    Handlers(Vec<EventId>),
    /// Like `Handlers`, but without given code and without the top-level variables after each handler.
    OwnCode(Vec<EventId>),
    Line(CodeLine),
}

/// All nodes of a replay share one recorder, so it also has the last handler of a node that crashed.
#[derive(Debug, Clone)]
pub struct LineRecorder {
    pub(crate) tracer: Arc<str>,
    log: Arc<Mutex<LineLog>>,
}

#[derive(Debug)]
struct LineLog {
    scope: RecorderScope,
    sites: Vec<Site>,
    current: Option<OpenHandler>,
    finished: Vec<HandlerSteps>,
    /// The handlers that were left out because the variables are large.
    skipped: Vec<EventId>,
    copied_bytes: usize,
    step_count: usize,
}

#[derive(Debug)]
struct OpenHandler {
    recorded: HandlerSteps,
    text_indices: BTreeMap<ShownValue, u32>,
    /// The first reports of the statements that haven't ended, by number, each with the index of its step.
    begun: BTreeMap<i64, (usize, Mark)>,
    /// How often each line has begun (false), and how often it has resumed (true).
    visit_counts: BTreeMap<(CodeLine, bool), u32>,
    last_site: usize,
    seen_effects: usize,
    copied_bytes: usize,
}

pub fn is_shown(name: &str, value: SnapshotValue<'_>) -> bool {
    !name.starts_with("_sim_") && value.kind() != Some(ObjectKind::Code)
}

fn sent_body(effect: &Effect) -> Option<ShownValue> {
    let (Effect::Send { payload, .. } | Effect::SendAs { payload, .. }) = effect else { return None };
    Some(match &**payload {
        Payload::Body(body) => Snapshot::of_json(body).root().show_entries(VARIABLE_CHARS),
        Payload::Text(line) => line.chars().take(VARIABLE_CHARS).collect::<String>().into(),
    })
}

#[derive(Default)]
pub struct RecordedHandlers {
    pub handlers: Vec<HandlerSteps>,
    pub skipped: Vec<EventId>,
}

impl LineRecorder {
    /// Instruments a program, so that its nodes report to the returned recorder.
    pub fn attach(program: &mut NodeProgram, scope: RecorderScope) -> Self {
        let InstrumentedSites { sites, tracer } = instrument(program, &scope);
        let finished = Vec::new();
        let skipped = Vec::new();
        let log = LineLog { scope, sites, current: None, finished, skipped, copied_bytes: 0, step_count: 0 };
        let recorder = Self { tracer: tracer.into(), log: Arc::new(Mutex::new(log)) };
        program.recorder = Some(ReplayRecorder::Lines(recorder.clone()));
        recorder
    }

    fn lock(&self) -> MutexGuard<'_, LineLog> {
        self.log.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the first line of the first statement that reports itself.
    #[must_use]
    pub fn first_statement(&self) -> Option<CodeLine> {
        self.lock().sites.first().map(|site| site.place.clone())
    }

    /// Returns the recorded handlers, and the events of those that were left out.
    #[must_use]
    pub fn take(&self) -> RecordedHandlers {
        let mut log = self.lock();
        RecordedHandlers {
            handlers: std::mem::take(&mut log.finished),
            skipped: std::mem::take(&mut log.skipped),
        }
    }

    pub(crate) fn wants(&self, event: EventId) -> bool {
        let mut log = self.lock();
        let (RecorderScope::Handlers(events) | RecorderScope::OwnCode(events)) = &log.scope else {
            return log.step_count < LINE_VISITS_MAX;
        };
        let Some(rank) = events.iter().position(|wanted| *wanted == event) else { return false };
        let average = log.copied_bytes / log.finished.len().max(1);
        let fits =
            rank == 0 || (rank.saturating_mul(average) < BYTES_MAX && log.copied_bytes < 2 * BYTES_MAX);
        if !fits {
            log.skipped.push(event);
        }
        fits
    }

    pub(crate) fn begin(&self, event: EventId) {
        self.lock().current = Some(OpenHandler {
            recorded: HandlerSteps::empty(event),
            text_indices: BTreeMap::new(),
            begun: BTreeMap::new(),
            visit_counts: BTreeMap::new(),
            last_site: 0,
            seen_effects: 0,
            copied_bytes: 0,
        });
    }

    /// Records reports, and returns whether more are wanted. `effects` are those of the handler so far.
    pub(crate) fn record(
        &self,
        reports: PeekedValue<'_>,
        script_names: &[String],
        effects: &[Effect],
    ) -> bool {
        let LineLog { current: Some(handler), sites, scope, .. } = &mut *self.lock() else {
            return false;
        };
        for report in super::marks::items(reports) {
            handler.recorded.is_cut |=
                handler.recorded.steps.len() >= HANDLER_STEPS_MAX || handler.copied_bytes > BYTES_MAX;
            if handler.recorded.is_cut {
                return false;
            }
            // A program can put anything into the tracer's list.
            let Some(mark) = Mark::read(report, script_names).filter(|mark| mark.site < sites.len()) else {
                continue;
            };
            handler.add(mark, sites, effects, !matches!(scope, RecorderScope::Line(_)));
        }
        true
    }

    /// `has_failed` says that the handler raised an exception, which isn't among the effects yet. Returns whether
    /// the top-level variables are wanted.
    pub(crate) fn end(&self, effects: &[Effect], has_failed: bool) -> bool {
        let mut log = self.lock();
        let Some(mut handler) = log.current.take() else { return false };
        handler.assign_effects(effects);
        if let Some(last) = handler.recorded.steps.last_mut().filter(|_| has_failed) {
            last.effects.push(StepEffect::Error);
        }
        log.copied_bytes += handler.copied_bytes;
        log.step_count += handler.recorded.steps.len();
        let has_variables = matches!(log.scope, RecorderScope::Handlers(_));
        if has_variables {
            handler.recorded.sent = effects.iter().filter_map(sent_body).collect();
        }
        if has_variables || !handler.recorded.steps.is_empty() {
            log.finished.push(handler.recorded);
        }
        has_variables
    }

    /// Adds the top-level variables to the handler that has just ended.
    pub(crate) fn add_variables(&self, variables: &Snapshot) {
        let shown = variables.root().fields().filter(|(name, value)| is_shown(name, *value));
        let mut shown: Vec<_> =
            shown.map(|(name, value)| (name.to_owned(), value.show_entries(VARIABLE_CHARS))).collect();
        shown.sort_by_key(|(name, _)| is_constant(name));
        self.lock().finished.last_mut().expect("a handler has just ended").variables = shown;
    }
}

impl OpenHandler {
    fn add(&mut self, mark: Mark, sites: &[Site], effects: &[Effect], has_variables: bool) {
        let site = &sites[mark.site];
        self.copied_bytes += mark.values.root().byte_count();
        let is_next_site = std::mem::replace(&mut self.last_site, mark.site) + 1 == mark.site;
        let mut step = self.step(site, &mark, has_variables);
        if mark.kind != MarkKind::After {
            self.assign_effects(effects);
            step.visit = self.count_visit(&site.place, false);
        }
        match mark.kind {
            MarkKind::Before => {
                // A polyfill may have split the statement, and then its first part has nothing to show.
                self.recorded.steps.pop_if(|last| {
                    let is_empty = last.note.is_empty() && last.effects.is_empty();
                    is_empty && last.phase == LinePhase::Whole && last.place == site.place && is_next_site
                });
                step.phase = LinePhase::Begin;
                self.begun.insert(mark.number, (self.recorded.steps.len(), mark));
            }
            MarkKind::Single => step.note = mark.note(&site.shape, &[]),
            MarkKind::After => self.complete(&mut step, &mark, &site.shape),
        }
        self.recorded.steps.push(step);
        self.assign_effects(effects);
    }

    /// Describes the end of a statement. The step replaces that of its beginning if no other line ran in between.
    fn complete(&mut self, step: &mut LineStep, mark: &Mark, shape: &SiteShape) {
        let begun = mark.token().and_then(|token| self.begun.remove(&token));
        step.phase = LinePhase::Resume;
        if let Some((index, before)) = begun {
            step.visit = self.recorded.steps[index].visit;
            let assigned = if let SiteShape::Statement(assigned) = shape { assigned.as_slice() } else { &[] };
            step.changes = mark.changes_since(&before, assigned);
            if index + 1 == self.recorded.steps.len() {
                step.phase = LinePhase::Whole;
                self.recorded.steps.pop();
            } else {
                step.phase = LinePhase::End;
            }
        } else {
            step.visit = self.count_visit(&step.place, true);
        }
        step.note = mark.note(shape, &step.changes);
    }

    fn count_visit(&mut self, place: &CodeLine, is_resumed: bool) -> LineVisit {
        let count = self.visit_counts.entry((place.clone(), is_resumed)).or_default();
        *count += 1;
        LineVisit { is_resumed, nth: *count - 1 }
    }

    fn step(&mut self, site: &Site, mark: &Mark, has_variables: bool) -> LineStep {
        let mut shown = |places: Range<usize>| {
            let variables = mark.values.root().fields().take(places.end).skip(places.start);
            let variables = variables.filter(|(name, value)| has_variables && is_shown(name, *value));
            let intern = |(name, value): (&str, SnapshotValue<'_>)| {
                (self.intern(name.to_owned().into()), self.intern(value.show_entries(VARIABLE_CHARS)))
            };
            variables.map(intern).collect()
        };
        LineStep {
            place: site.place.clone(),
            code: site.code.clone(),
            phase: LinePhase::Whole,
            visit: LineVisit::default(),
            note: String::new(),
            changes: Vec::new(),
            locals: shown(0..mark.local_count),
            globals: shown(mark.local_count..usize::MAX),
            effects: Vec::new(),
        }
    }

    fn intern(&mut self, shown: ShownValue) -> u32 {
        let texts = &mut self.recorded.texts;
        *self.text_indices.entry(shown.clone()).or_insert_with(|| {
            texts.push(shown);
            u32::try_from(texts.len() - 1).unwrap_or(u32::MAX)
        })
    }

    /// Gives the new effects to the latest step.
    fn assign_effects(&mut self, effects: &[Effect]) {
        let Some(last) = self.recorded.steps.last_mut() else { return };
        last.effects.extend(effects.iter().skip(self.seen_effects).filter_map(|effect| match effect {
            Effect::Send { .. } | Effect::SendAs { .. } => Some(StepEffect::Send),
            Effect::Log(_) => Some(StepEffect::Log),
            Effect::SetTimer { .. } | Effect::Work { .. } | Effect::Sync { .. } => Some(StepEffect::Wait),
            _ => None,
        }));
        self.seen_effects = effects.len();
    }
}
