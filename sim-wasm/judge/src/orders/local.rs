//! The states of single processes, and what each input does in them. A handler runs only the first time that its
//! state meets an input. The process gets into that state by a replay, because the browser can't copy an interpreter.

use super::setup::body_of;
use crate::programs::provider::scenario_error;
use engine::{ManualRun, World};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use trace::{Diagnostic, Digest, Payload, ProcessId, Severity, Value};

/// Processes that still are in a new state are kept, which saves the replay for their next input.
const KEPT_RUNS_MAX: usize = 128;
/// The browser needs a few minutes for this many replays.
const TRANSITIONS_MAX: usize = 100_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalId(pub u32);

/// Messages with the same sender, receiver and body have the same ID.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ContentId(pub u32);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LocalInput {
    Message(ContentId),
    Timer,
    Sync,
    Crash,
}

/// A state, and the input that led away from it.
#[derive(Debug, Clone, Copy)]
struct LocalOrigin {
    parent: LocalId,
    input: LocalInput,
}

#[derive(Debug, Clone)]
pub struct MessageContent {
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Arc<Payload>,
}

#[derive(Debug, Clone)]
pub struct LocalTransition {
    pub next: LocalId,
    pub sends: Rc<[ContentId]>,
}

#[derive(Debug)]
pub struct LocalState {
    process: ProcessId,
    /// The first way that led here. It is `None` for a process that has just started.
    origin: Option<LocalOrigin>,
    pub view: Value,
    /// The remembered messages that the process has sent, sorted.
    pub sent: Vec<ContentId>,
    /// This is equal for states that properties can't tell apart.
    pub appearance: u32,
    pub has_timer: bool,
    pub has_sync: bool,
    transitions: Vec<(LocalInput, LocalTransition)>,
}

#[derive(Debug)]
pub struct LocalStates {
    /// No process has started in this world.
    template: World,
    remembered_types: Vec<Value>,
    states: Vec<LocalState>,
    state_ids: BTreeMap<Digest, LocalId>,
    appearances: BTreeMap<String, u32>,
    messages: Vec<MessageContent>,
    message_ids: BTreeMap<(ProcessId, ProcessId, String), ContentId>,
    kept_runs: BTreeMap<LocalId, ManualRun>,
    pub transition_count: usize,
    /// The reasons why the search can't go on.
    pub errors: Vec<Diagnostic>,
    /// The first exceptions of a program. They don't end the search, but they may be why a property raises one.
    pub exceptions: Vec<Diagnostic>,
}

impl LocalStates {
    pub fn new(world: &World, remembered_types: Vec<Value>) -> Result<Self, Vec<Diagnostic>> {
        let template =
            world.fork().ok_or_else(|| vec![scenario_error("a program can't be copied".to_owned())])?;
        Ok(Self {
            template,
            remembered_types,
            states: Vec::new(),
            state_ids: BTreeMap::new(),
            appearances: BTreeMap::new(),
            messages: Vec::new(),
            message_ids: BTreeMap::new(),
            kept_runs: BTreeMap::new(),
            transition_count: 0,
            errors: Vec::new(),
            exceptions: Vec::new(),
        })
    }

    pub fn state(&self, id: LocalId) -> &LocalState {
        &self.states[id.0 as usize]
    }

    pub fn message(&self, id: ContentId) -> &MessageContent {
        &self.messages[id.0 as usize]
    }

    pub const fn is_full(&self) -> bool {
        self.transition_count >= TRANSITIONS_MAX
    }

    pub fn message_id(&mut self, content: MessageContent) -> ContentId {
        let key = (content.from, content.to, body_of(&content.payload).to_json());
        *self.message_ids.entry(key).or_insert_with(|| {
            self.messages.push(content);
            ContentId(self.messages.len() as u32 - 1)
        })
    }

    pub fn new_run(&self) -> ManualRun {
        ManualRun::new(self.template.fork().expect("the template is itself a copy"))
    }

    pub fn start(&mut self, process: ProcessId) -> LocalTransition {
        let mut run = self.new_run();
        run.start(process);
        self.record(run, process, None, None)
    }

    pub fn transition(&mut self, id: LocalId, input: LocalInput) -> LocalTransition {
        if let Some((_, known)) = self.state(id).transitions.iter().find(|(known, _)| *known == input) {
            return known.clone();
        }
        let process = self.state(id).process;
        let mut run = self.kept_runs.remove(&id).unwrap_or_else(|| self.replay(id));
        let crash_key = self.apply(&mut run, process, input);
        let transition = self.record(run, process, Some(LocalOrigin { parent: id, input }), crash_key);
        self.states[id.0 as usize].transitions.push((input, transition.clone()));
        self.transition_count += 1;
        transition
    }

    fn replay(&self, id: LocalId) -> ManualRun {
        let origins = std::iter::successors(self.state(id).origin, |origin| self.state(origin.parent).origin);
        let inputs: Vec<LocalInput> = origins.map(|origin| origin.input).collect();
        let mut run = self.new_run();
        let process = self.state(id).process;
        run.start(process);
        for input in inputs.into_iter().rev() {
            run.take_messages();
            self.apply(&mut run, process, input);
        }
        run.take_messages();
        run
    }

    /// After a crash, returns the key of the crashed process. It determines the state after the restart.
    fn apply(&self, run: &mut ManualRun, process: ProcessId, input: LocalInput) -> Option<String> {
        match input {
            LocalInput::Message(id) => {
                let MessageContent { from, to, payload } = self.message(id).clone();
                run.send(from, to, payload);
                run.take_messages().into_iter().for_each(|message| run.deliver(message));
            }
            LocalInput::Timer => run.fire_timer(process),
            LocalInput::Sync => run.finish_sync(process),
            LocalInput::Crash => {
                run.crash(process);
                let key = run.state_key(process).map(|key| format!("restarted {key}"));
                run.start(process);
                return key;
            }
        }
        None
    }

    /// Finds the state that a run has reached, or adds it. A state without a key is known only by its origin.
    fn record(
        &mut self,
        mut run: ManualRun,
        process: ProcessId,
        origin: Option<LocalOrigin>,
        crash_key: Option<String>,
    ) -> LocalTransition {
        if run.is_aborted() && self.errors.is_empty() {
            self.errors.clone_from(&run.world.recorder().diagnostics);
        }
        if self.exceptions.is_empty() {
            let diagnostics = run.world.recorder().diagnostics.iter();
            self.exceptions.extend(diagnostics.filter(|found| found.severity != Severity::Note).cloned());
        }
        let sends = self.take_sends(&mut run);
        let mut sent = origin.map(|origin| self.state(origin.parent).sent.clone()).unwrap_or_default();
        sent.extend(sends.iter().filter(|id| self.is_remembered(**id)));
        sent.sort_unstable();
        sent.dedup();
        let key = run.state_key(process).or(crash_key).unwrap_or_else(|| format!("{origin:?}"));
        let digest = Digest::of_text(&format!("{process:?}{sent:?}{key}"));
        let next = *self.state_ids.entry(digest).or_insert(LocalId(self.states.len() as u32));
        if next.0 as usize == self.states.len() {
            self.add_state(&mut run, process, origin, sent);
        }
        if self.kept_runs.insert(next, run).is_none() && self.kept_runs.len() > KEPT_RUNS_MAX {
            self.kept_runs.pop_first();
        }
        LocalTransition { next, sends }
    }

    fn add_state(
        &mut self,
        run: &mut ManualRun,
        process: ProcessId,
        origin: Option<LocalOrigin>,
        sent: Vec<ContentId>,
    ) {
        let view = run.world.view(process).unwrap_or(Value::Null);
        let count = self.appearances.len() as u32;
        let appearance = *self.appearances.entry(format!("{view}{sent:?}")).or_insert(count);
        let has_timer = run.has_timer(process);
        let has_sync = run.has_sync(process);
        let transitions = Vec::new();
        self.states.push(LocalState {
            process,
            origin,
            view,
            sent,
            appearance,
            has_timer,
            has_sync,
            transitions,
        });
    }

    fn take_sends(&mut self, run: &mut ManualRun) -> Rc<[ContentId]> {
        let contents = run.take_messages().into_iter().map(|message| MessageContent {
            from: message.from(),
            to: message.to(),
            payload: Arc::clone(message.payload()),
        });
        contents.map(|content| self.message_id(content)).collect()
    }

    fn is_remembered(&self, id: ContentId) -> bool {
        body_of(&self.message(id).payload)
            .get("type")
            .is_some_and(|kind| self.remembered_types.contains(kind))
    }
}
