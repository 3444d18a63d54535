//! Histories: the requests of clients and their responses.
//!
//! The call and the return of an operation are [`Location`]s in the input. Only these locations define the
//! real-time order; timestamps don't.

use crate::phrases::{join_and, likely_typo_of};
use crate::verdict::{Location, MalformedEvidence};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{EventKind, OpId, OpOutcome, Payload, Phase, ProcessId, Time, Trace, Value};

/// The operations of a run, in order of their calls.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct History {
    /// The names of the logical processes. A process calls one operation at a time. After an operation with
    /// an unknown outcome, the client continues as a new process (`c1/2`), as in Jepsen.
    pub processes: Vec<String>,
    pub operations: Vec<Operation>,
    /// Whether the locations of different processes reflect real time. If not, as in a file that only lists
    /// sessions, only the order within each process is known. A timed history can still lack timestamps.
    pub is_timed: bool,
}

/// A client's request together with its outcome.
#[derive(Debug, Clone, PartialEq)]
pub struct Operation {
    /// The caller, as an index into [`History::processes`].
    pub process: u32,
    /// The name of the node that received the request, if the history records it.
    pub node: Option<Arc<str>>,
    /// The function's name, such as `write` or `txn`. For a message, this is its `type`.
    pub function: String,
    /// The arguments as a map: for a message, its body. The fields have Maelstrom's names: `key`, `value`,
    /// `from`, `to`, `element`, `delta`, `txn`.
    pub input: Value,
    pub completion: Completion,
    pub called: Location,
    /// The operation can't take effect after this location. `None` if the outcome is unknown: the operation
    /// then stays open until the end of the history.
    pub returned: Option<Location>,
    pub called_at: Time,
    /// The time at which the operation returned or the client stopped waiting, if either happened.
    pub returned_at: Option<Time>,
    /// Whether the operation was called after all faults had ended and the cluster had had time to recover.
    pub is_final: bool,
}

/// The outcome of an operation, with Jepsen's names.
#[derive(Debug, Clone, PartialEq)]
pub enum Completion {
    /// The operation took effect and returned this map (for a message, its body), or `null` if it has no
    /// result.
    Ok(Value),
    /// The operation definitely didn't take effect.
    Fail {
        /// The body of the error response, or `null`.
        error: Value,
    },
    /// The outcome is unknown: the operation may or may not have taken effect.
    Info,
}

impl Operation {
    /// Returns the response if the operation succeeded.
    #[must_use]
    pub const fn output(&self) -> Option<&Value> {
        match &self.completion {
            Completion::Ok(value) => Some(value),
            _ => None,
        }
    }

    #[must_use]
    pub const fn is_ok(&self) -> bool {
        matches!(self.completion, Completion::Ok(_))
    }

    #[must_use]
    pub const fn is_failed(&self) -> bool {
        matches!(self.completion, Completion::Fail { .. })
    }

    /// Returns whether the outcome is unknown ([`Completion::Info`]).
    #[must_use]
    pub const fn is_open(&self) -> bool {
        matches!(self.completion, Completion::Info)
    }

    #[must_use]
    pub fn argument(&self, name: &str) -> Option<&Value> {
        self.input.get(name)
    }

    pub fn required_argument(&self, name: &str) -> Result<&Value, MalformedEvidence> {
        self.argument(name).ok_or_else(|| {
            let message = format!("the `{}` request has no field `{name}`: {}", self.function, self.input);
            MalformedEvidence::at(self.called, message)
        })
    }

    /// Returns a field of the response, or `None` if the operation didn't succeed.
    ///
    /// # Errors
    /// Fails if the operation succeeded and its response lacks the field.
    pub fn response_field(&self, name: &str) -> Result<Option<&Value>, MalformedEvidence> {
        let Some(output) = self.output() else { return Ok(None) };
        let location = self.returned.unwrap_or(self.called);
        output.get(name).map(Some).ok_or_else(|| {
            let message = format!("the response to `{}` has no field `{name}`: {output}", self.function);
            MalformedEvidence::at(location, message)
        })
    }

    /// Returns the locations of the call and the return, for use in a witness.
    pub fn locations(&self) -> impl Iterator<Item = Location> {
        [Some(self.called), self.returned].into_iter().flatten()
    }

    /// Builds the error for an operation whose function isn't among the `known` functions of a check.
    #[must_use]
    pub fn unknown_function(&self, known: &[&str]) -> MalformedEvidence {
        let suggestion = likely_typo_of(&self.function, known.iter().copied());
        let suggestion =
            suggestion.map_or("; the check".to_owned(), |name| format!("; did you mean `{name}`? It"));
        let message = format!(
            "unknown function `{}`{suggestion} judges {}. If yours has another name, set `functions`",
            self.function,
            join_and(known, "nothing")
        );
        MalformedEvidence::at(self.called, message)
    }
}

impl History {
    /// Returns the name of the operation's process.
    #[must_use]
    pub fn process(&self, operation: &Operation) -> &str {
        self.processes.get(operation.process as usize).map_or("?", String::as_str)
    }

    /// Returns the index of a process, and adds the process if its name is new.
    pub fn intern_process(&mut self, name: &str) -> u32 {
        let found = self.processes.iter().position(|known| known == name);
        let index = found.unwrap_or_else(|| {
            self.processes.push(name.to_owned());
            self.processes.len() - 1
        });
        u32::try_from(index).expect("a history has fewer processes than 2^32")
    }

    /// Extracts the client operations that `include` accepts from a trace. Locations are event IDs.
    #[must_use]
    pub fn from_trace(trace: &Trace, include: impl Fn(OpId) -> bool) -> Self {
        let mut builder = TraceHistoryBuilder::default();
        for (index, event) in trace.events.iter().enumerate() {
            let location = Location(u32::try_from(index).unwrap_or(u32::MAX));
            match &event.kind {
                EventKind::Invoke { op, client, node, body } if include(*op) => {
                    let invocation = TraceInvocation { op: *op, client: *client, node: *node, body };
                    builder.invoke(invocation, trace, location, event.at);
                }
                EventKind::Return { op, outcome } => builder.complete(*op, outcome, location, event.at),
                EventKind::Phase(phase) => builder.is_final = *phase == Phase::Recover,
                _ => {}
            }
        }
        let TraceHistoryBuilder { processes, operations, .. } = builder;
        Self { processes, operations, is_timed: true }
    }

    /// Returns a copy with renamed functions. If `only` isn't empty, the copy contains only the functions
    /// that it lists.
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

#[derive(Default)]
struct TraceHistoryBuilder {
    processes: Vec<String>,
    operations: Vec<Operation>,
    is_final: bool,
    /// The client of each pending operation, and the operation's index in `operations`.
    open: BTreeMap<OpId, (ProcessId, usize)>,
    /// Each client's idle processes, and the number of processes that it has used.
    clients: BTreeMap<ProcessId, (Vec<u32>, u32)>,
    /// Node names, which operations share to save memory.
    nodes: BTreeMap<ProcessId, Arc<str>>,
}

#[derive(Clone, Copy)]
struct TraceInvocation<'a> {
    op: OpId,
    client: ProcessId,
    node: ProcessId,
    body: &'a Payload,
}

impl TraceHistoryBuilder {
    fn invoke(&mut self, invocation: TraceInvocation<'_>, trace: &Trace, location: Location, at: Time) {
        let TraceInvocation { op, client, node, body } = invocation;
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

    /// Returns the node's name. If a file names no node, the event has the client as its node, and the result
    /// is `None`.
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
        let name = trace.process_name(client);
        self.processes.push(if *count == 1 { name.to_owned() } else { format!("{name}/{count}") });
        u32::try_from(self.processes.len() - 1).expect("a history has fewer processes than 2^32")
    }

    fn complete(&mut self, op: OpId, outcome: &OpOutcome, location: Location, at: Time) {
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
