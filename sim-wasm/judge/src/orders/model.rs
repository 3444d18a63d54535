//! A cluster as a model for the search: its states, the actions in each, and its properties.

use super::history::{ClientHistories, HistoryId};
use super::local::{ContentId, LocalId, LocalInput, LocalStates, LocalTransition, MessageContent};
use super::setup::{self, MoveBudget, SearchSetup, body_of};
use super::symmetry::NodeSymmetry;
use crate::programs::prepared::PreparedTask;
use engine::Engine;
use python::ScriptDirector;
use search::{Model, PropertyKind, fingerprint};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Diagnostic, ProcessId, Value};

/// The model hands control back after this many replays, so that a slow program still shows progress.
const TRANSITIONS_PER_REPORT: usize = 100;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct SearchState {
    pub locals: Vec<LocalId>,
    /// The messages in flight, sorted.
    pub messages: Vec<ContentId>,
    pub history: HistoryId,
    /// The moves made so far, indexed by [`MoveBudget`].
    pub spent: [u8; 4],
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SearchActionKind {
    /// The number is an index in [`SearchSetup::requests`].
    Request(usize),
    Input(LocalInput),
    Drop(ContentId),
    Duplicate(ContentId),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SearchAction {
    pub kind: SearchActionKind,
    /// The process that acts, or the receiver of the message.
    pub process: ProcessId,
    pub concerns_clients: bool,
}

impl SearchActionKind {
    pub const fn budget(self) -> Option<MoveBudget> {
        match self {
            Self::Input(LocalInput::Crash) => Some(MoveBudget::Crashes),
            Self::Input(LocalInput::Timer) => Some(MoveBudget::Timers),
            Self::Drop(_) => Some(MoveBudget::Drops),
            Self::Duplicate(_) => Some(MoveBudget::Duplicates),
            Self::Request(_) | Self::Input(LocalInput::Message(_) | LocalInput::Sync) => None,
        }
    }
}

/// For each property, the reason why it doesn't hold in a state.
pub type StateVerdicts = Rc<[Option<String>]>;

pub struct ClusterModel {
    pub setup: SearchSetup,
    pub locals: LocalStates,
    pub histories: ClientHistories,
    /// The state just after all processes have started.
    pub started: SearchState,
    request_messages: Vec<ContentId>,
    symmetry: Option<NodeSymmetry>,
    property_judge: Engine<ScriptDirector>,
    verdicts: BTreeMap<(Vec<u32>, HistoryId), StateVerdicts>,
    reported_transitions: usize,
}

impl ClusterModel {
    pub fn new(task: &PreparedTask, name: &str, seeks_symmetry: bool) -> Result<Self, Vec<Diagnostic>> {
        let setup::LoadedSearch { setup, property_judge } = setup::load(task, name)?;
        let mut locals = LocalStates::new(&property_judge.world, setup.remembered_types.clone())?;
        let starts: Vec<LocalTransition> = setup.servers().map(|process| locals.start(process)).collect();
        let mut histories = ClientHistories::default();
        let mut messages: Vec<_> = starts.iter().flat_map(|start| start.sends.iter().copied()).collect();
        messages.retain(|message| !setup.is_client(locals.message(*message).to));
        messages.sort_unstable();
        let ids = starts.iter().map(|start| start.next).collect();
        let history = histories.id_of(Vec::new());
        let contents = setup.requests.iter().map(|request| MessageContent {
            from: request.client,
            to: request.node,
            payload: request.payload.clone(),
        });
        let mut model = Self {
            request_messages: contents.map(|content| locals.message_id(content)).collect(),
            symmetry: seeks_symmetry.then(|| NodeSymmetry::new(&setup, &starts, &mut locals)).flatten(),
            started: SearchState { locals: ids, messages, history, spent: [0; 4] },
            verdicts: BTreeMap::new(),
            reported_transitions: 0,
            setup,
            locals,
            histories,
            property_judge,
        };
        model.resume().map(|()| model)
    }

    /// Ends an interruption, unless an error caused it.
    pub fn resume(&mut self) -> Result<(), Vec<Diagnostic>> {
        self.reported_transitions = self.locals.transition_count;
        if self.locals.errors.is_empty() { Ok(()) } else { Err(self.locals.errors.clone()) }
    }

    /// Returns whether the nodes have turned out not to be interchangeable. The search must then start again.
    pub fn drop_broken_symmetry(&mut self) -> bool {
        self.symmetry.take_if(|symmetry| symmetry.is_broken).is_some()
    }

    pub fn symmetric_nodes(&self) -> Vec<String> {
        let nodes = self.symmetry.iter().flat_map(|symmetry| &symmetry.nodes);
        nodes.map(|node| self.setup.name(*node).to_owned()).collect()
    }

    /// Returns all actions that are possible in a state, whatever the budgets allow.
    pub fn possible_actions(&self, state: &SearchState) -> Vec<SearchAction> {
        let mut actions = Vec::new();
        let mut add = |kind, process| actions.push(SearchAction { kind, process, concerns_clients: false });
        for (index, request) in self.setup.requests.iter().enumerate() {
            if self.histories.may_send(state.history, index, &self.setup) {
                add(SearchActionKind::Request(index), request.node);
            }
        }
        let deliver = |message| SearchActionKind::Input(LocalInput::Message(message));
        for kind in [deliver, SearchActionKind::Drop, SearchActionKind::Duplicate] {
            for copies in state.messages.chunk_by(|a, b| a == b) {
                add(kind(copies[0]), self.locals.message(copies[0]).to);
            }
        }
        for (process, local) in self.setup.servers().zip(&state.locals) {
            let local = self.locals.state(*local);
            let is_node = self.setup.nodes.contains(&process);
            let inputs = [
                (LocalInput::Sync, local.has_sync),
                (LocalInput::Timer, local.has_timer),
                (LocalInput::Crash, is_node),
            ];
            for (input, _) in inputs.into_iter().filter(|(_, is_possible)| *is_possible) {
                add(SearchActionKind::Input(input), process);
            }
        }
        actions
    }

    pub fn is_within_budget(&self, state: &SearchState, action: SearchAction) -> bool {
        action
            .kind
            .budget()
            .is_none_or(|budget| state.spent[budget as usize] < self.setup.budgets[budget as usize])
    }

    fn transition(&mut self, state: &SearchState, action: SearchAction) -> Option<LocalTransition> {
        let input = match action.kind {
            SearchActionKind::Request(index) => LocalInput::Message(self.request_messages[index]),
            SearchActionKind::Input(input) => input,
            SearchActionKind::Drop(_) | SearchActionKind::Duplicate(_) => return None,
        };
        let local = state.locals[action.process.index()];
        if let Some(symmetry) = &mut self.symmetry {
            symmetry.check_transition(local, input, &mut self.locals);
        }
        Some(self.locals.transition(local, input))
    }

    pub fn apply(&mut self, state: &SearchState, action: SearchAction) -> SearchState {
        let mut next = state.clone();
        match action.kind {
            SearchActionKind::Request(index) => next.history = self.histories.invoke(next.history, index),
            SearchActionKind::Input(LocalInput::Message(message)) | SearchActionKind::Drop(message) => {
                next.messages.remove(next.messages.partition_point(|other| *other < message));
            }
            SearchActionKind::Duplicate(message) => next.messages.push(message),
            SearchActionKind::Input(_) => {}
        }
        if let Some(budget) = action.kind.budget() {
            next.spent[budget as usize] = next.spent[budget as usize].saturating_add(1);
        }
        if let Some(transition) = self.transition(state, action) {
            next.locals[action.process.index()] = transition.next;
            for message in transition.sends.iter().copied() {
                if self.setup.is_client(self.locals.message(message).to) {
                    next.history = self.histories.receive(next.history, message, &self.locals, &self.setup);
                } else {
                    next.messages.push(message);
                }
            }
        }
        next.messages.sort_unstable();
        next
    }

    /// The properties run only once for all states that look the same to them.
    pub fn verdicts(&mut self, state: &SearchState) -> StateVerdicts {
        let appearances = state.locals.iter().map(|local| self.locals.state(*local).appearance);
        let key = (appearances.collect(), state.history);
        if let Some(known) = self.verdicts.get(&key) {
            return Rc::clone(known);
        }
        let value = self.to_value(state);
        let Engine { world, director, .. } = &mut self.property_judge;
        let verdicts: StateVerdicts = match director.judge_state(&value, world) {
            Some(Value::List(reasons)) if reasons.len() == self.setup.properties.len() => {
                reasons.iter().map(|reason| reason.as_text().map(str::to_owned)).collect()
            }
            _ => {
                self.locals.errors = [&self.locals.exceptions[..], &world.recorder().diagnostics].concat();
                vec![None; self.setup.properties.len()].into()
            }
        };
        self.verdicts.insert(key, Rc::clone(&verdicts));
        verdicts
    }

    fn to_value(&self, state: &SearchState) -> Value {
        let locals = || state.locals.iter().map(|local| self.locals.state(*local));
        let views = self.setup.names.iter().cloned().zip(locals().map(|local| local.view.clone()));
        let sent = locals().flat_map(|local| &local.sent).map(|message| {
            let MessageContent { from, to, payload } = self.locals.message(*message);
            let name = |process: &ProcessId| Value::text(self.setup.name(*process));
            Value::map([("src", name(from)), ("dest", name(to)), ("body", body_of(payload).clone())])
        });
        Value::map([
            ("nodes", Value::map(views)),
            ("ops", self.histories.to_value(state.history, &self.locals, &self.setup)),
            ("sent", Value::List(sent.collect())),
        ])
    }

    /// Returns the other states that differ from this one only in the names of interchangeable nodes.
    fn renamings(&mut self, state: &SearchState) -> Vec<SearchState> {
        let Self { symmetry, locals, histories, .. } = self;
        symmetry.as_mut().map(|symmetry| symmetry.renamings(state, locals, histories)).unwrap_or_default()
    }
}

impl Model for ClusterModel {
    type State = SearchState;
    type Action = SearchAction;

    fn properties(&self) -> Vec<PropertyKind> {
        self.setup.properties.iter().map(|property| property.kind).collect()
    }

    fn actions(&mut self, state: &SearchState, actions: &mut Vec<SearchAction>) {
        for mut action in self.possible_actions(state) {
            if self.is_within_budget(state, action) {
                let transition = self.transition(state, action);
                let mut receivers = transition
                    .iter()
                    .flat_map(|found| found.sends.iter())
                    .map(|id| self.locals.message(*id).to);
                action.concerns_clients = matches!(action.kind, SearchActionKind::Request(_))
                    || receivers.any(|receiver| self.setup.is_client(receiver));
                actions.push(action);
            }
        }
    }

    fn next_state(&mut self, state: &SearchState, action: SearchAction) -> Option<SearchState> {
        Some(self.apply(state, action))
    }

    fn holds(&mut self, property: usize, state: &SearchState) -> bool {
        let holds = self.verdicts(state)[property].is_none();
        let differs =
            self.renamings(state).iter().any(|other| self.verdicts(other)[property].is_none() != holds);
        if let (true, Some(symmetry)) = (differs, &mut self.symmetry) {
            symmetry.is_broken = true;
        }
        holds
    }

    /// A reader may drop more messages than the search allows. Nothing is promised after that.
    fn is_at_rest(&mut self, state: &SearchState) -> bool {
        let drops = MoveBudget::Drops as usize;
        let is_crash = |action: &SearchAction| action.kind == SearchActionKind::Input(LocalInput::Crash);
        state.messages.is_empty()
            && state.spent[drops] <= self.setup.budgets[drops]
            && self.possible_actions(state).iter().all(is_crash)
    }

    fn commute(&self, a: SearchAction, b: SearchAction) -> bool {
        let shares_budget = a.kind.budget().is_some() && a.kind.budget() == b.kind.budget();
        a.process != b.process && !(a.concerns_clients && b.concerns_clients) && !shares_budget
    }

    fn symmetric_fingerprint(&mut self, state: &SearchState) -> u64 {
        self.renamings(state).iter().map(fingerprint).fold(fingerprint(state), u64::min)
    }

    fn is_interrupted(&self) -> bool {
        self.locals.transition_count >= self.reported_transitions + TRANSITIONS_PER_REPORT
            || !self.locals.errors.is_empty()
            || self.symmetry.as_ref().is_some_and(|symmetry| symmetry.is_broken)
    }
}
