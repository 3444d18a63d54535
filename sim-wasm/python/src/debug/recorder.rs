//! Turns the reports of traced statements into the steps of handlers.
//!
//! A statement reports before and after it runs, with the variables that its function uses. The differences between the
//! two reports are its changes. The effects in between belong to it too, which is how a message leads to its line.

use super::ReplayRecorder;
use super::changes::changes;
use super::show::{is_code, is_constant, show, show_entries};
use super::sites::{MarkKind, OPERAND, Site, SiteShape, TOKEN, VALUE, instrument};
use crate::program::NodeProgram;
use crate::values::to_python;
use crate::variables::PythonVariables;
use engine::Effect;
use monty_types::unstable::graph_parts;
use monty_types::{MontyObject, ObjectRef};
use protocol::debug::{
    CodeLine, HANDLER_STEPS_MAX, HandlerSteps, LINE_VISITS_MAX, LinePhase, LineStep, LineVisit, ShownValue,
    StepEffect, ValueChange,
};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use trace::{EventId, Payload};

/// The handlers of one request may copy about this many values together, and so may the first one alone.
const VALUES_MAX: usize = 3_000_000;
const VARIABLE_CHARS: usize = 1_200;
const NOTE_CHARS: usize = 40;

/// Selects the statements that a replay records.
#[derive(Debug, Clone)]
pub enum RecordingScope {
    /// All statements of these handlers. The earlier ones are more important.
    Handlers(Vec<EventId>),
    Line(CodeLine),
}

/// All nodes of a replay share one recorder, so it also has the last handler of a node that crashed.
#[derive(Debug, Clone)]
pub struct LineRecorder {
    pub(crate) tracer: Arc<str>,
    recording: Arc<Mutex<LineRecording>>,
}

#[derive(Debug)]
struct LineRecording {
    scope: RecordingScope,
    sites: Vec<Site>,
    current: Option<OpenHandler>,
    finished: Vec<HandlerSteps>,
    /// The handlers that were left out because the variables are large.
    skipped: Vec<EventId>,
    copied_values: usize,
    step_count: usize,
}

#[derive(Debug)]
struct OpenHandler {
    recorded: HandlerSteps,
    text_indices: BTreeMap<ShownValue, u32>,
    /// The first reports of the statements that haven't ended, by number, each with the index of its step.
    begun: BTreeMap<i64, (usize, MontyObject)>,
    /// How often each line has begun (false), and how often it has resumed (true).
    visit_counts: BTreeMap<(CodeLine, bool), u32>,
    last_site: usize,
    seen_effects: usize,
    copied_values: usize,
}

/// One report of `tracer.py`.
struct Mark<'a> {
    site: usize,
    kind: MarkKind,
    number: i64,
    locals: Vec<(&'a str, ObjectRef<'a>)>,
    globals: Vec<(&'a str, ObjectRef<'a>)>,
}

impl<'a> Mark<'a> {
    fn read(report: ObjectRef<'a>) -> Option<Self> {
        let [site, kind, number, locals, globals] = report.items()?[..] else { return None };
        let named = |values: ObjectRef<'a>| -> Option<Vec<_>> {
            values.pairs()?.into_iter().map(|(name, value)| Some((name.as_str()?, value))).collect()
        };
        let kinds = [MarkKind::Before, MarkKind::After, MarkKind::Single];
        Some(Self {
            site: site.as_int()?.try_into().ok()?,
            kind: kinds.into_iter().find(|known| kind.as_int() == Some(*known as i64))?,
            number: number.as_int()?,
            locals: named(locals)?,
            globals: named(globals)?,
        })
    }

    fn get(&self, wanted: &str) -> Option<ObjectRef<'a>> {
        self.locals.iter().chain(&self.globals).find(|(name, _)| *name == wanted).map(|(_, value)| *value)
    }

    fn changes_since(&self, before: &Mark<'_>, assigned: &[String]) -> Vec<ValueChange> {
        let variables =
            self.locals.iter().chain(&self.globals).filter(|(name, value)| is_shown(name, *value));
        // A local variable that is assigned gets another value, instead of the old value changing in parts.
        let is_replaced = |name: &str| assigned.iter().any(|assigned| assigned == name);
        let depth = |name| {
            if is_replaced(name) && self.locals.iter().any(|local| local.0 == name) { usize::MAX } else { 0 }
        };
        variables
            .flat_map(|(name, value)| changes(name, before.get(name), Some(*value), depth(name)))
            .collect()
    }

    fn note(&self, shape: &SiteShape, changes: &[ValueChange]) -> String {
        let brief = |name: &str| self.get(name).map(|value| show(value, NOTE_CHARS));
        match shape {
            SiteShape::Return => brief(VALUE).map(|value| format!("returns {value}")).unwrap_or_default(),
            SiteShape::Condition(pattern) => {
                let mut parts = pattern.split("{}");
                let mut text = parts.next().unwrap_or_default().to_owned();
                for (index, part) in parts.enumerate() {
                    let operand = brief(&format!("{OPERAND}{index}")).filter(|operand| operand != "Ellipsis");
                    text += operand.as_deref().unwrap_or("…");
                    text += part;
                }
                let result = brief(VALUE).unwrap_or_default();
                if text == result { result } else { format!("{text} → {result}") }
            }
            SiteShape::Statement(assigned) if assigned.is_empty() => {
                changes.iter().map(describe_change).collect::<Vec<_>>().join(", ")
            }
            SiteShape::Statement(assigned) => {
                let shown = assigned.iter().filter(|name| *name != "self" && !name.starts_with("_sim_"));
                let values = shown.filter_map(|name| Some(format!("{name} = {}", brief(name)?)));
                values.collect::<Vec<_>>().join(", ")
            }
        }
    }
}

fn is_shown(name: &str, value: ObjectRef<'_>) -> bool {
    !name.starts_with("_sim_") && !is_code(value)
}

fn sent_body(effect: &Effect) -> Option<ShownValue> {
    let (Effect::Send { payload, .. } | Effect::SendAs { payload, .. }) = effect else { return None };
    Some(match &**payload {
        Payload::Body(body) => show_entries(to_python(body).as_ref(), VARIABLE_CHARS),
        Payload::Text(line) => line.chars().take(VARIABLE_CHARS).collect::<String>().into(),
    })
}

fn describe_change(change: &ValueChange) -> String {
    match &change.new {
        Some(new) if new.chars().count() > 2 * NOTE_CHARS => {
            format!("{} = {}…", change.path, new.chars().take(2 * NOTE_CHARS).collect::<String>())
        }
        Some(new) => format!("{} = {new}", change.path),
        None => format!("removes {}", change.path),
    }
}

impl LineRecorder {
    /// Instruments a program, so that its nodes report to the returned recorder.
    pub fn attach(program: &mut NodeProgram, scope: RecordingScope) -> Self {
        let only = if let RecordingScope::Line(line) = &scope { Some(line) } else { None };
        let (sites, tracer) = instrument(program, only);
        let (finished, skipped) = (Vec::new(), Vec::new());
        let recording =
            LineRecording { scope, sites, current: None, finished, skipped, copied_values: 0, step_count: 0 };
        let recorder = Self { tracer: tracer.into(), recording: Arc::new(Mutex::new(recording)) };
        program.recorder = Some(ReplayRecorder::Lines(recorder.clone()));
        recorder
    }

    fn lock(&self) -> MutexGuard<'_, LineRecording> {
        self.recording.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the first line of the first statement that reports itself.
    #[must_use]
    pub fn first_statement(&self) -> Option<CodeLine> {
        self.lock().sites.first().map(|site| site.place.clone())
    }

    /// Returns the recorded handlers, and the events of those that were left out.
    #[must_use]
    pub fn take(&self) -> (Vec<HandlerSteps>, Vec<EventId>) {
        let mut recording = self.lock();
        (std::mem::take(&mut recording.finished), std::mem::take(&mut recording.skipped))
    }

    pub(crate) fn wants(&self, event: EventId) -> bool {
        let mut recording = self.lock();
        let RecordingScope::Handlers(events) = &recording.scope else {
            return recording.step_count < LINE_VISITS_MAX;
        };
        let Some(rank) = events.iter().position(|wanted| *wanted == event) else { return false };
        let average = recording.copied_values / recording.finished.len().max(1);
        let fits = rank == 0
            || (rank.saturating_mul(average) < VALUES_MAX && recording.copied_values < 2 * VALUES_MAX);
        if !fits {
            recording.skipped.push(event);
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
            copied_values: 0,
        });
    }

    /// Records reports, and returns whether more are wanted. `effects` are those of the handler so far.
    pub(crate) fn record(&self, reports: ObjectRef<'_>, effects: &[Effect]) -> bool {
        let LineRecording { current: Some(handler), sites, scope, .. } = &mut *self.lock() else {
            return false;
        };
        for report in reports.items().unwrap_or_default() {
            handler.recorded.is_cut |=
                handler.recorded.steps.len() >= HANDLER_STEPS_MAX || handler.copied_values > VALUES_MAX;
            if handler.recorded.is_cut {
                return false;
            }
            handler.add(report, sites, effects, matches!(scope, RecordingScope::Handlers(_)));
        }
        true
    }

    /// `has_failed` says that the handler raised an exception, which isn't among the effects yet. Returns whether
    /// the top-level variables are wanted.
    pub(crate) fn end(&self, effects: &[Effect], has_failed: bool) -> bool {
        let mut recording = self.lock();
        let Some(mut handler) = recording.current.take() else { return false };
        handler.assign_effects(effects);
        if let Some(last) = handler.recorded.steps.last_mut().filter(|_| has_failed) {
            last.effects.push(StepEffect::Error);
        }
        recording.copied_values += handler.copied_values;
        recording.step_count += handler.recorded.steps.len();
        let has_variables = matches!(recording.scope, RecordingScope::Handlers(_));
        if has_variables {
            handler.recorded.sent = effects.iter().filter_map(sent_body).collect();
        }
        if has_variables || !handler.recorded.steps.is_empty() {
            recording.finished.push(handler.recorded);
        }
        has_variables
    }

    /// Adds the top-level variables to the handler that has just ended.
    pub(crate) fn add_variables(&self, variables: &PythonVariables) {
        let shown = variables.iter().filter(|(name, value)| is_shown(name, *value));
        let mut shown: Vec<_> =
            shown.map(|(name, value)| (name.to_owned(), show_entries(value, VARIABLE_CHARS))).collect();
        shown.sort_by_key(|(name, _)| is_constant(name));
        self.lock().finished.last_mut().expect("a handler has just ended").variables = shown;
    }
}

impl OpenHandler {
    fn add(
        &mut self,
        report: ObjectRef<'_>,
        sites: &[Site],
        effects: &[Effect],
        has_variables: bool,
    ) -> Option<()> {
        let mark = Mark::read(report)?;
        let (site, copy) = (sites.get(mark.site)?, report.to_owned());
        self.copied_values += graph_parts(&copy).0.len();
        let is_next_site = std::mem::replace(&mut self.last_site, mark.site) + 1 == mark.site;
        let mut step = self.step(site, &mark, has_variables);
        if mark.kind != MarkKind::After {
            self.assign_effects(effects);
            let completed =
                self.recorded.steps.iter().rfind(|earlier| site.is_completion && earlier.place == site.place);
            step.visit = completed
                .map(|earlier| earlier.visit)
                .unwrap_or_else(|| self.count_visit(&site.place, false));
        }
        match mark.kind {
            MarkKind::Before => {
                // A polyfill may have split the statement, and then its first part has nothing to show.
                self.recorded.steps.pop_if(|last| {
                    let is_empty = last.note.is_empty() && last.effects.is_empty();
                    is_empty && last.phase == LinePhase::Whole && last.place == site.place && is_next_site
                });
                step.phase = LinePhase::Begin;
                self.begun.insert(mark.number, (self.recorded.steps.len(), copy));
            }
            MarkKind::Single => step.note = mark.note(&site.shape, &[]),
            MarkKind::After => self.complete(&mut step, &mark, &site.shape),
        }
        self.recorded.steps.push(step);
        self.assign_effects(effects);
        Some(())
    }

    /// Describes the end of a statement. The step replaces that of its beginning if no other line ran in between.
    fn complete(&mut self, step: &mut LineStep, mark: &Mark<'_>, shape: &SiteShape) {
        let begun = mark.get(TOKEN).and_then(|token| self.begun.remove(&token.as_int()?));
        step.phase = LinePhase::Resume;
        if let Some((index, before)) = begun {
            step.visit = self.recorded.steps[index].visit;
            let assigned = if let SiteShape::Statement(assigned) = shape { assigned.as_slice() } else { &[] };
            if let Some(old) = Mark::read(before.as_ref()) {
                step.changes = mark.changes_since(&old, assigned);
            }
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

    fn step(&mut self, site: &Site, mark: &Mark<'_>, has_variables: bool) -> LineStep {
        let mut shown = |variables: &[(&str, ObjectRef<'_>)]| {
            let variables = variables.iter().filter(|(name, value)| has_variables && is_shown(name, *value));
            variables
                .map(|(name, value)| {
                    (
                        self.intern((*name).to_owned().into()),
                        self.intern(show_entries(*value, VARIABLE_CHARS)),
                    )
                })
                .collect()
        };
        LineStep {
            place: site.place.clone(),
            code: site.code.clone(),
            phase: LinePhase::Whole,
            visit: LineVisit::default(),
            note: String::new(),
            changes: Vec::new(),
            locals: shown(&mark.locals),
            globals: shown(&mark.globals),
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
