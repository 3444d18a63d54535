//! What clients asked and were answered: a history. An operation's call and its return are places in what
//! was read, and only these say what came before what.

use crate::phrases::join_and;
use crate::verdict::{Location, MalformedEvidence};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{EventKind, OpId, OpOutcome, Payload, Phase, ProcessId, Time, Trace, Value};

/// The operations of a run, in order of their calls.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct History {
    /// Who called, by name. A process calls one operation after another; a client that does not know how one
    /// ended goes on as another process (`c1/2`), as Jepsen's do.
    pub processes: Vec<String>,
    /// In order of their calls.
    pub operations: Vec<Operation>,
    /// Whether the places of calls and returns of different processes say what came first. Where they do not
    /// (a file that only lists sessions), only the order within a process is known.
    pub is_timed: bool,
}

/// One operation.
#[derive(Debug, Clone, PartialEq)]
pub struct Operation {
    /// Who called it: a position in [`History::processes`].
    pub process: u32,
    /// The node that was asked, by name; `None` where the history does not say.
    pub node: Option<Arc<str>>,
    /// Which function: `write`, `txn`; of a message its `type`.
    pub function: String,
    /// Its arguments: a map, of a message its body. By Maelstrom's names: `key`, `value`, `from`, `to`, `element`,
    /// `delta`, `txn`.
    pub input: Value,
    /// How it ended.
    pub completion: Completion,
    /// Where it was called.
    pub called: Location,
    /// Where it returned: after this it can have no effect. `None` for one of which nobody knows whether and when it
    /// happened: it stays open to the end.
    pub returned: Option<Location>,
    /// When it was called.
    pub called_at: Time,
    /// When it returned or was given up; `None` when neither.
    pub returned_at: Option<Time>,
    /// Whether it is one of the last: asked when all faults had ended and the cluster had had its time to settle.
    pub is_final: bool,
}

/// How an operation ended.
#[derive(Debug, Clone, PartialEq)]
pub enum Completion {
    /// It happened, and gave this: a map, of a message its body (`null` where nothing was given).
    Ok(Value),
    /// It did not happen.
    Fail {
        /// What was given instead: an error's body, or `null`.
        error: Value,
    },
    /// Nobody knows whether it happened.
    Info,
}

impl Operation {
    /// What it gave, if it happened.
    #[must_use]
    pub const fn output(&self) -> Option<&Value> {
        match &self.completion {
            Completion::Ok(value) => Some(value),
            _ => None,
        }
    }

    /// Whether it happened.
    #[must_use]
    pub const fn is_ok(&self) -> bool {
        matches!(self.completion, Completion::Ok(_))
    }

    /// Whether it did not happen.
    #[must_use]
    pub const fn is_failed(&self) -> bool {
        matches!(self.completion, Completion::Fail { .. })
    }

    /// Whether nobody knows whether it happened.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        matches!(self.completion, Completion::Info)
    }

    /// An argument by its name.
    #[must_use]
    pub fn argument(&self, name: &str) -> Option<&Value> {
        self.input.get(name)
    }

    /// An argument by its name, which must be there.
    ///
    /// # Errors
    /// When it is not.
    pub fn required_argument(&self, name: &str) -> Result<&Value, MalformedEvidence> {
        self.argument(name).ok_or_else(|| {
            let message = format!("the `{}` request has no field `{name}`: {}", self.function, self.input);
            MalformedEvidence::at(self.called, message)
        })
    }

    /// A field of what it gave, which must be there.
    ///
    /// # Errors
    /// When it happened and gave no such field.
    pub fn response_field(&self, name: &str) -> Result<Option<&Value>, MalformedEvidence> {
        let Some(output) = self.output() else { return Ok(None) };
        let location = self.returned.unwrap_or(self.called);
        output.get(name).map(Some).ok_or_else(|| {
            let message = format!("the response to `{}` has no field `{name}`: {output}", self.function);
            MalformedEvidence::at(location, message)
        })
    }

    /// Its places in order, for a witness.
    pub fn locations(&self) -> impl Iterator<Item = Location> {
        [Some(self.called), self.returned].into_iter().flatten()
    }

    /// A function that a check does not know.
    #[must_use]
    pub fn unknown_function(&self, known: &[&str]) -> MalformedEvidence {
        let suggestion = trace::nearest(&self.function, known.iter().copied());
        let message = format!(
            "unknown function `{}`; did you mean `{suggestion}`? It judges {}. If yours has another name, set \
             `functions`",
            self.function,
            join_and(known, "nothing")
        );
        MalformedEvidence::at(self.called, message)
    }
}

impl History {
    /// The operation's process, by name.
    #[must_use]
    pub fn process(&self, operation: &Operation) -> &str {
        self.processes.get(operation.process as usize).map_or("?", String::as_str)
    }

    /// The number of a process; a new name is taken in.
    pub fn intern_process(&mut self, name: &str) -> u32 {
        let found = self.processes.iter().position(|known| known == name);
        let index = found.unwrap_or_else(|| {
            self.processes.push(name.to_owned());
            self.processes.len() - 1
        });
        u32::try_from(index).expect("a history has fewer processes than 2^32")
    }

    /// The operations that clients invoked in a trace, of those that `wanted` takes. Marks are event ids.
    #[must_use]
    pub fn from_trace(trace: &Trace, include: impl Fn(OpId) -> bool) -> Self {
        let mut builder = TraceHistoryBuilder::default();
        for (index, event) in trace.events.iter().enumerate() {
            let location = Location(u32::try_from(index).unwrap_or(u32::MAX));
            match &event.kind {
                EventKind::Invoke { op, client, node, body } if include(*op) => {
                    builder.invoke(*op, (*client, *node), trace, body, (location, event.at));
                }
                EventKind::Return { op, outcome } => builder.complete(*op, outcome, (location, event.at)),
                EventKind::Phase(phase) => builder.is_final = *phase == Phase::Recover,
                _ => {}
            }
        }
        let TraceHistoryBuilder { processes, operations, .. } = builder;
        Self { processes, operations, is_timed: true }
    }

    /// The same with functions under other names, and only those that are wanted (all when none is named).
    #[must_use]
    pub fn with_renamed_functions(&self, functions: &[(&str, &str)], only: &[&str]) -> Self {
        let mut renamed = self.clone();
        for operation in &mut renamed.operations {
            if let Some((_, name)) = functions.iter().find(|(from, _)| *from == operation.function) {
                operation.function = (*name).to_owned();
            }
        }
        renamed.operations.retain(|operation| only.is_empty() || only.contains(&operation.function.as_str()));
        renamed
    }
}

/// A history while a trace is read.
#[derive(Default)]
struct TraceHistoryBuilder {
    processes: Vec<String>,
    operations: Vec<Operation>,
    is_final: bool,
    /// Operations under way: whose each is, and which of `operations`.
    open: BTreeMap<OpId, (ProcessId, usize)>,
    /// Of each client, its processes: which are free, and how many there were.
    clients: BTreeMap<ProcessId, (Vec<u32>, u32)>,
    /// The names of the nodes that were asked, shared by their operations.
    nodes: BTreeMap<ProcessId, Arc<str>>,
}

impl TraceHistoryBuilder {
    fn invoke(
        &mut self,
        op: OpId,
        (client, node): (ProcessId, ProcessId),
        trace: &Trace,
        body: &Payload,
        (location, at): (Location, Time),
    ) {
        let input = payload_value(body);
        let process = self.allocate_process(client, trace);
        let node = self.node(client, node, trace);
        self.open.insert(op, (client, self.operations.len()));
        self.operations.push(Operation {
            process,
            node,
            function: input.get("type").and_then(Value::as_text).unwrap_or_default().to_owned(),
            input,
            completion: Completion::Info,
            called: location,
            returned: None,
            called_at: at,
            returned_at: None,
            is_final: self.is_final,
        });
    }

    /// A file that names no node has the client in its place.
    fn node(&mut self, client: ProcessId, node: ProcessId, trace: &Trace) -> Option<Arc<str>> {
        let info = trace.processes.get(node.index()).filter(|_| node != client)?;
        Some(Arc::clone(self.nodes.entry(node).or_insert_with(|| info.name.as_str().into())))
    }

    fn allocate_process(&mut self, client: ProcessId, trace: &Trace) -> u32 {
        let (free, count) = self.clients.entry(client).or_default();
        if let Some(process) = free.pop() {
            return process;
        }
        *count += 1;
        let name = trace.processes.get(client.index()).map_or("?", |info| info.name.as_str());
        self.processes.push(if *count == 1 { name.to_owned() } else { format!("{name}/{count}") });
        u32::try_from(self.processes.len() - 1).expect("a history has fewer processes than 2^32")
    }

    fn complete(&mut self, op: OpId, outcome: &OpOutcome, (location, at): (Location, Time)) {
        let Some((client, index)) = self.open.remove(&op) else { return };
        let operation = &mut self.operations[index];
        operation.returned_at = Some(at);
        operation.completion = match outcome {
            OpOutcome::Ok(payload) => Completion::Ok(payload_value(payload)),
            OpOutcome::Refused { body, .. } => Completion::Fail { error: payload_value(body) },
            OpOutcome::Unknown { .. } => return,
        };
        operation.returned = Some(location);
        if let Some((free, _)) = self.clients.get_mut(&client) {
            free.push(operation.process);
        }
    }
}

fn payload_value(payload: &Payload) -> Value {
    match payload {
        Payload::Body(value) => value.clone(),
        Payload::Text(text) => Value::text(text.as_str()),
    }
}
