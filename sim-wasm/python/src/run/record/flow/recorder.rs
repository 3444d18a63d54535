//! Turns the reports of `tracer.py` into a [`RunFlow`].

use super::code::{AssignedValue, FlowProbeKind, FlowSiteKind, ProbeId};
use super::heap::key_text;
use super::heap::{EntryWrite, FlowEntries, FlowShape, ValueId, index_key, name_key};
use super::run::{
    FileUse, FlowFrame, FlowHandler, FlowReading, FlowStatement, FrameId, ReadingId, RunFlow, StatementId,
};
use super::statements::instrument;
use crate::run::node_program::NodeProgram;
use crate::run::record::ReplayRecorder;
use engine::Effect;
use monty_types::ObjectRef;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use trace::{DiskOp, Event, EventId, EventKind, ProcessId};

/// The log counts against the memory of its run, so it ends well before that limit.
const RECORDED_BYTES_MAX: usize = 120 * 1024 * 1024;
/// This includes a reading's share of its statement and its frame.
const READING_BYTES: usize = 48;

/// All nodes of a replay share one recorder.
#[derive(Debug, Clone, Default)]
pub struct FlowRecorder(Arc<Mutex<FlowLog>>);

#[derive(Debug, Default)]
struct FlowLog {
    flow: RunFlow,
    numbers: BTreeMap<ProcessId, TracerNumbers>,
    /// Whether a handler runs, as opposed to a view or an inspection.
    is_in_handler: bool,
    /// The handler's latest reading, or the call of the coroutine that has just started.
    current: Option<ReadingId>,
    /// The name of that coroutine.
    started: Option<String>,
    /// The calls whose generators haven't started, by function. If several wait, it is unknown which one starts next.
    unstarted: BTreeMap<String, Vec<Option<ReadingId>>>,
    seen_effects: usize,
}

/// Translates the numbers that the tracer of one incarnation uses.
#[derive(Debug)]
struct TracerNumbers {
    incarnation: u32,
    values: Vec<ValueId>,
    frames: Vec<FrameId>,
}

impl FlowRecorder {
    /// Instruments a program, so that its nodes report to this recorder.
    pub fn attach(&self, program: &mut NodeProgram) {
        self.lock().flow.code = instrument(program);
        program.recorder = Some(ReplayRecorder::Flow(self.clone()));
    }

    fn lock(&self) -> MutexGuard<'_, FlowLog> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn tracer(&self) -> String {
        let code = &self.lock().flow.code;
        let classes: String = code.classes.keys().map(|name| format!("'{name}',")).collect();
        let fields: String = code.fields.iter().map(|name| format!("'{name}',")).collect();
        format!(
            "{}\n_sim_flow_classes = [{classes}]\n_sim_flow_fields = [{fields}]\n",
            include_str!("tracer.py")
        )
    }

    #[must_use]
    pub fn finish(&self, events: Vec<Event>) -> RunFlow {
        let mut flow = std::mem::take(&mut self.lock().flow);
        for (id, event) in (0..).map(EventId).zip(&events) {
            if matches!(event.kind, EventKind::Send { .. }) {
                flow.sends.push(id);
            }
        }
        let mut handled = flow.handlers.iter().map(|handler| handler.event);
        flow.cut_at = handled.find(|event| event.index() >= events.len()).or(flow.cut_at);
        flow.events = events;
        flow
    }

    pub(crate) fn begin(&self, event: EventId, process: ProcessId, incarnation: u32) {
        let log = &mut *self.lock();
        if log.flow.cut_at.is_some() {
            return;
        }
        if log.numbers.get(&process).is_none_or(|known| known.incarnation != incarnation) {
            let top_level = log.add_frame(process, FlowShape::Globals);
            let values = vec![log.flow.frames[top_level].variables];
            log.numbers.insert(process, TracerNumbers { incarnation, values, frames: vec![top_level] });
        }
        let globals = log.numbers[&process].values[0];
        let now = log.now().0;
        log.flow.handlers.push(FlowHandler { event, process, globals, readings: now..now, sent: Vec::new() });
        log.is_in_handler = true;
        log.current = None;
        log.seen_effects = 0;
    }

    /// The next flush passes on the handler's last reports, and turns the tracer off.
    pub(crate) fn end(&self) {
        self.lock().is_in_handler = false;
    }

    /// Records reports, and returns whether more are wanted. `effects` are those of the handler so far.
    pub(crate) fn record(&self, reports: ObjectRef<'_>, effects: &[Effect]) -> bool {
        let log = &mut *self.lock();
        if log.flow.cut_at.is_some() || log.flow.handlers.is_empty() {
            return false;
        }
        for report in reports.items().unwrap_or_default() {
            // A program can call the tracer itself, so a report may make no sense.
            log.add(report);
        }
        log.add_effects(effects);
        if log.flow.heap.bytes + READING_BYTES * log.flow.readings.len() > RECORDED_BYTES_MAX {
            log.flow.cut_at = Some(log.handler().event);
        }
        log.is_in_handler
    }
}

fn as_index(number: ObjectRef<'_>) -> Option<usize> {
    number.as_int()?.try_into().ok()
}

impl FlowLog {
    /// Returns the next reading, to which the reports of objects before it belong.
    const fn now(&self) -> ReadingId {
        ReadingId(self.flow.readings.len())
    }

    fn handler(&mut self) -> &mut FlowHandler {
        self.flow.handlers.last_mut().expect("reports are only read after a handler has begun")
    }

    fn numbers(&mut self) -> &mut TracerNumbers {
        let process = self.handler().process;
        self.numbers.get_mut(&process).expect("a node gets its numbers with its first handler")
    }

    fn value(&mut self, number: ObjectRef<'_>) -> Option<ValueId> {
        self.numbers().values.get(as_index(number)?).copied()
    }

    fn frame(&mut self, number: ObjectRef<'_>) -> Option<FrameId> {
        self.numbers().frames.get(as_index(number)?).copied()
    }

    fn add(&mut self, report: ObjectRef<'_>) -> Option<()> {
        let parts = report.items()?;
        let now = self.now();
        match (parts.first()?.as_str(), &parts[1..]) {
            (None, &[frame, value]) => {
                let frame = self.frame(frame)?;
                let value = self.value(value)?;
                self.add_reading(ProbeId(as_index(parts[0])?), frame, value)?;
            }
            (Some("values"), &[described]) => self.add_values(&described.items()?)?,
            (Some("entry"), &[owner, key, value]) => {
                let owner = self.value(owner)?;
                let value = self.value(value)?;
                self.flow.heap.set(owner, key_text(key).into(), Some(value), now);
            }
            (Some("contents"), &[owner, contents]) => {
                let owner = self.value(owner).filter(|owner| !self.flow.heap.is_opaque(*owner))?;
                let entries = self.entries(contents)?;
                self.flow.heap.replace_entries(owner, entries, now);
            }
            (Some("enter"), &[outer, probe]) => self.enter(outer, ProbeId(as_index(probe)?))?,
            (Some("start"), &[coroutine, name]) => {
                let coroutine = self.value(coroutine)?;
                let call = self.flow.heap.values[coroutine].born;
                self.current = Some(self.flow.readings.get(call.0)?.previous);
                self.started = Some(name.as_str()?.to_owned());
            }
            _ => return None,
        }
        Some(())
    }

    /// All values get their IDs first, because they can contain each other.
    fn add_values(&mut self, described: &[ObjectRef<'_>]) -> Option<()> {
        let at = self.now();
        let mut containers = Vec::new();
        for description in described {
            let id = match description.items()?[..] {
                [scalar] => self.flow.heap.add_scalar(scalar, at),
                [name, contents] => {
                    let shape = shape_of(contents.items()?.first()?.as_str()?, name.as_str()?);
                    let id = self.flow.heap.add(shape, at);
                    containers.push((id, contents));
                    id
                }
                _ => return None,
            };
            self.numbers().values.push(id);
        }
        for (owner, contents) in containers {
            for (key, value) in self.entries(contents)? {
                if value > owner {
                    self.flow.heap.values[value].parent.get_or_insert((owner, key.clone()));
                }
                self.flow.heap.write(EntryWrite { owner, key, value: Some(value), at, is_initial: true });
            }
        }
        Some(())
    }

    fn entries(&mut self, contents: ObjectRef<'_>) -> Option<FlowEntries> {
        let [_, keys, values] = contents.items()?[..] else { return None };
        let keys = keys.items();
        let mut entries = FlowEntries::default();
        for (index, value) in values.items()?.into_iter().enumerate() {
            let key = match &keys {
                Some(keys) => key_text(*keys.get(index)?).into(),
                None => index_key(index),
            };
            entries.insert(key, self.value(value)?);
        }
        Some(entries)
    }

    fn add_frame(&mut self, process: ProcessId, shape: FlowShape) -> FrameId {
        let variables = self.flow.heap.add(shape, self.now());
        let frame = FlowFrame {
            process,
            variables,
            outer: None,
            caller: None,
            is_async: false,
            last: None,
            result: None,
        };
        self.flow.frames.push(frame);
        FrameId(self.flow.frames.len() - 1)
    }

    fn enter(&mut self, outer: ObjectRef<'_>, probe: ProbeId) -> Option<()> {
        let header = self.flow.code.probes.get(probe.0)?.site;
        let site = &self.flow.code.sites[header];
        let name = site.function_name().unwrap_or("lambda");
        let is_async = matches!(site.kind, FlowSiteKind::Function { is_async: true, .. });
        let is_generator = matches!(site.kind, FlowSiteKind::Function { is_generator: true, .. });
        let caller = match (name, &self.started) {
            _ if is_generator => self.unstarted.get_mut(name).and_then(Vec::pop).flatten(),
            // These run between two statements.
            ("__exit__" | "__next__", _) => None,
            (_, Some(started)) if is_async && started == name => self.current,
            (_, None) if !is_async => self.running_statement(),
            _ => None,
        };
        let process = self.handler().process;
        let frame = self.add_frame(process, FlowShape::Locals);
        self.numbers().frames.push(frame);
        self.flow.frames[frame].outer = self.frame(outer);
        self.flow.frames[frame].caller = caller;
        self.flow.frames[frame].is_async = is_async;
        if let Some(caller) = caller {
            self.flow.callees.entry(caller).and_modify(|only| *only = None).or_insert(Some(frame));
            let site = self.flow.statement(caller).site;
            self.flow.callers.entry(header).or_default().insert(site);
        }
        self.add_reading(probe, frame, self.flow.frames[frame].variables)
    }

    /// Returns the last reading of the statement that has neither ended nor begun to wait.
    fn running_statement(&self) -> Option<ReadingId> {
        let flow = &self.flow;
        let mut reading = self.current?;
        // If no other statement has begun after the end of one, then its function has returned.
        while flow.ends_statement(reading) {
            if flow.frame(reading).is_async || matches!(flow.site(reading).kind, FlowSiteKind::With) {
                return None;
            }
            reading = flow.frame(reading).caller?;
        }
        let next = &flow.code.probes[flow.readings[reading].probe.0 + 1];
        (!matches!(next.kind, FlowProbeKind::Await(_))).then_some(reading)
    }

    fn add_reading(&mut self, probe: ProbeId, frame: FrameId, value: ValueId) -> Option<()> {
        let now = self.now();
        let flow = &mut self.flow;
        let site = flow.code.probes.get(probe.0)?.site;
        if matches!(flow.code.probes[probe].kind, FlowProbeKind::Begin) {
            let previous = flow.frames[frame].last.replace(StatementId(flow.statements.len()));
            flow.statements.push(FlowStatement { site, frame, first: now, last: now, previous });
        }
        // The body of a lambda belongs to an earlier statement.
        let statement = flow.last_run(site, flow.frames[frame].last)?;
        let previous = std::mem::replace(&mut flow.statements[statement].last, now);
        flow.readings.push(FlowReading { probe, value, statement, previous });
        if matches!(
            flow.code.sites[site].kind,
            FlowSiteKind::Jump { has_result: true, .. } | FlowSiteKind::Callback { .. }
        ) && flow.ends_statement(now)
        {
            flow.frames[frame].result = Some(now);
        }
        if let Some(call) = flow.kind(now).call()
            && matches!(flow.heap.shape(value), FlowShape::Opaque(name) if &**name == "generator")
        {
            let calls = self.unstarted.entry(call.name.clone()).or_default();
            let only = calls.is_empty().then_some(previous);
            calls.fill(None);
            calls.push(only);
        }
        self.handler().readings.end = now.0 + 1;
        self.current = Some(now);
        self.started = None;
        self.add_implied_write(now)
    }

    /// Records the assignment of a variable, and the entry that a `defaultdict` creates when it is read.
    fn add_implied_write(&mut self, reading: ReadingId) -> Option<()> {
        let flow = &mut self.flow;
        let (owner, key) = match flow.kind(reading) {
            // An operator such as `+=` has changed a known container in place.
            FlowProbeKind::Bind(_, AssignedValue::Update(_))
                if flow.heap.is_known_container(flow.value(reading), reading) =>
            {
                return Some(());
            }
            FlowProbeKind::Bind(variable, _) => (flow.scope(reading, variable)?, name_key(&variable.name)),
            FlowProbeKind::Entry(access) => {
                let owner = flow.value(flow.operand(reading, access.owner)?);
                let FlowShape::Dict { has_default: true } = flow.heap.shape(owner) else { return Some(()) };
                let key = flow.key(reading, &access.key)?;
                if flow.heap.part(owner, std::slice::from_ref(&key), reading).is_some() {
                    return Some(());
                }
                (owner, key)
            }
            _ => return Some(()),
        };
        flow.heap.set(owner, key, Some(flow.value(reading)), reading);
        Some(())
    }

    fn add_effects(&mut self, effects: &[Effect]) {
        let current = self.current;
        for effect in effects.iter().skip(self.seen_effects) {
            let (op, file) = match effect {
                Effect::Send { payload, .. } | Effect::SendAs { payload, .. } => {
                    self.handler().sent.push((current, Arc::clone(payload)));
                    continue;
                }
                Effect::Disk { op, file, .. } => (*op, file),
                Effect::Sync { file, .. } => (DiskOp::Sync, file),
                _ => continue,
            };
            self.flow.file_uses.extend(current.map(|after| FileUse { after, op, file: file.clone() }));
        }
        self.seen_effects = effects.len();
    }
}

fn shape_of(shape: &str, type_name: &str) -> FlowShape {
    match shape {
        "dict" => FlowShape::Dict { has_default: false },
        "defaultdict" => FlowShape::Dict { has_default: true },
        "list" => FlowShape::List,
        "tuple" => FlowShape::Tuple,
        "set" => FlowShape::Set,
        "instance" => FlowShape::Instance(type_name.into()),
        _ => FlowShape::Opaque(type_name.into()),
    }
}
