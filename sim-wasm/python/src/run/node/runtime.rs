//! Runs one incarnation of a node: turns engine inputs into jobs, and hands the jobs to worker coroutines in
//! the interpreter.

mod debugging;
mod loading;

use super::NodeRules;
use super::host::{NodeHost, connect_timeout, connection_refused, socket_handle};
use super::state::{HandlerJob, IncarnationState, SocketInterest, TimerPurpose};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{HostResponse, PyError, ReadyCall};
use crate::interpreter::resource_limits::LEARNER_LIMIT;
use crate::interpreter::resource_limits::TOO_MANY_WAKEUPS;
use crate::interpreter::session::Interpreter;
use crate::interpreter::values::{to_python, to_python_tuple};
use crate::run::node::peeked::PeekedNode;
use crate::run::node_program::NodeProgram;
use engine::{Context, Delivery, Effect, Input, Notice, Socket};
use monty_types::{ExcType, MontyObject};
use trace::{Payload, ProcessId, Value};

/// The number of jobs that may wait for a worker. Further jobs are dropped.
const BACKLOG_MAX: usize = 10_000;

#[derive(Debug)]
pub struct NodeRuntime {
    pub interpreter: Interpreter,
    pub state: IncarnationState,
    /// The number of handlers that may wait concurrently.
    workers: usize,
    job_count: u64,
    /// The number of timers and syncs that were created during the start.
    start_tokens: u64,
}

impl NodeRuntime {
    /// Creates a runtime that has not started.
    pub fn new(context: &Context<'_>, rules: &NodeRules) -> Self {
        let interpreter = Interpreter::new(context.seed, LEARNER_LIMIT);
        let state = IncarnationState::new(context.incarnation, context.seed, rules);
        let workers = rules.workers.clamp(1, NodeRules::WORKERS_MAX);
        Self { interpreter, state, workers, job_count: 0, start_tokens: 0 }
    }

    /// Handles one input. An error means that the interpreter has terminated.
    pub fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) -> Result<(), PythonError> {
        if !self.state.admit_wakeup(context.now) {
            return Err(PythonError::new(ExcType::TimeoutError, Some(TOO_MANY_WAKEUPS.to_owned())));
        }
        match input {
            Input::Start => {}
            Input::Message(delivery) => self.on_message(delivery, context),
            Input::Intercepted { delivery, to } => {
                self.on_third_party_message("intercept", delivery, to, context)
            }
            Input::Tapped { delivery, to } => self.on_third_party_message("overhear", delivery, to, context),
            Input::Timer { token } => self.on_timer(token, context),
            Input::Synced { token, ok } => self.on_synced(token, ok),
            Input::Stream { socket, notice } => self.on_socket_event(socket, notice, context),
        }
        self.run_until_blocked(context)
    }

    fn on_message(&mut self, delivery: Delivery<'_>, context: &mut Context<'_>) {
        if self.state.reads_text {
            let line = match &self.state.lines {
                Some(lines) => lines.line_of(delivery, context),
                None => context.directory.line(delivery.from, context.me, delivery.payload),
            };
            return self
                .enqueue(HandlerJob { kind: "raw", key: Value::Null, argument: Value::Text(line) }, context);
        }
        let Payload::Body(body) = &**delivery.payload else { return };
        let in_reply_to = body.get("in_reply_to");
        if let Some((call, timer)) =
            in_reply_to.and_then(Value::as_int).and_then(|id| self.state.pending_rpcs.remove(&id))
        {
            host(&mut self.state, context).cancel_timer(timer);
            return self
                .state
                .ready
                .push_back(ReadyCall { call, response: HostResponse::Value(to_python(body)) });
        }
        let kind = if in_reply_to.is_some() { "reply" } else { "message" };
        let argument = envelope(delivery.from, context.me, body, context);
        let key = body.get("type").cloned().unwrap_or(Value::Null);
        self.enqueue(HandlerJob { kind, key, argument }, context);
    }

    /// Handles an intercepted or overheard message. Corrupted messages are dropped.
    fn on_third_party_message(
        &mut self,
        kind: &'static str,
        delivery: Delivery<'_>,
        to: ProcessId,
        context: &mut Context<'_>,
    ) {
        let Payload::Body(body) = &**delivery.payload else { return };
        let argument = envelope(delivery.from, to, body, context);
        self.enqueue(HandlerJob { kind, key: Value::Null, argument }, context);
    }

    fn on_timer(&mut self, token: u64, context: &mut Context<'_>) {
        match self.state.timers.remove(&token) {
            Some(TimerPurpose::Wake { call }) => {
                let result = self.state.work_results.remove(&call).unwrap_or_else(HostResponse::none);
                self.state.ready.push_back(ReadyCall { call, response: result });
            }
            Some(TimerPurpose::RpcTimeout { msg_id, after_ms }) => {
                if let Some((call, _)) = self.state.pending_rpcs.remove(&msg_id) {
                    self.state.timed_out_rpc = Some(msg_id);
                    let message = format!("no answer within {after_ms} ms");
                    self.state.ready.push_back(ReadyCall {
                        call,
                        response: HostResponse::Raise(ExcType::TimeoutError, message),
                    });
                }
            }
            Some(TimerPurpose::MailboxTimeout { mailbox, call }) => self.time_out_take(mailbox, call),
            Some(TimerPurpose::Callback { period }) => {
                let kind = if period.is_some() { "timer" } else { "after" };
                let key = Value::Int(i64::try_from(token).unwrap_or_default());
                self.enqueue(HandlerJob { kind, key, argument: Value::Null }, context);
                if let Some(after) = period {
                    self.state.timers.insert(token, TimerPurpose::Callback { period });
                    context.effects.push(Effect::SetTimer { token, after });
                }
            }
            Some(TimerPurpose::Alarm) => {
                self.state.alarm = None;
                self.state.wake_event_loop();
            }
            Some(TimerPurpose::Synced { .. }) | None => {}
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool) {
        let Some(TimerPurpose::Synced { call, file }) = self.state.timers.remove(&token) else { return };
        let response = if ok {
            HostResponse::none()
        } else {
            let message = format!("disk.sync({file:?}) failed, and the unsynced data is lost");
            HostResponse::Raise(ExcType::OSError, message)
        };
        self.state.ready.push_back(ReadyCall { call, response });
    }

    fn on_socket_event(&mut self, socket: Socket, notice: Notice, context: &mut Context<'_>) {
        let handle = socket_handle(socket);
        if notice == Notice::Accepted {
            return self.enqueue(
                HandlerJob { kind: "accept", key: Value::Null, argument: Value::Int(handle) },
                context,
            );
        }
        let Some(waiters) = self.state.socket_waiters.remove(&handle) else { return };
        let mut remaining = Vec::new();
        for (call, interest) in waiters {
            match socket_response(notice, interest, handle) {
                Some(response) => self.state.ready.push_back(ReadyCall { call, response }),
                None => remaining.push((call, interest)),
            }
        }
        if !remaining.is_empty() {
            self.state.socket_waiters.insert(handle, remaining);
        }
    }

    fn time_out_take(&mut self, mailbox: u32, call: u32) {
        if let Some(waiters) = self.state.mailbox_waiters.get_mut(&mailbox) {
            waiters.retain(|(waiter, _)| *waiter != call);
        }
        let message = "nothing was put into the mailbox in time".to_owned();
        self.state
            .ready
            .push_back(ReadyCall { call, response: HostResponse::Raise(ExcType::TimeoutError, message) });
    }

    fn enqueue(&mut self, job: HandlerJob, context: &mut Context<'_>) {
        if self.state.backlog.len() < BACKLOG_MAX {
            self.state.backlog.push_back(job);
        } else {
            let message = format!(
                "{} handlers are waiting and {BACKLOG_MAX} messages are queued, so a message was dropped",
                self.workers
            );
            context.effects.push(Effect::Log(message));
        }
    }

    /// Resolves ready calls and assigns queued jobs until every worker waits.
    fn run_until_blocked(&mut self, context: &mut Context<'_>) -> Result<(), PythonError> {
        loop {
            let ReadyCall { call, response } = if let Some(ready) = self.state.ready.pop_front() {
                ready
            } else if !self.state.idle_workers.is_empty()
                && let Some(job) = self.state.backlog.pop_front()
            {
                ReadyCall {
                    call: self.state.idle_workers.pop_front().unwrap_or_default(),
                    response: self.assign_job(job),
                }
            } else if let Some(request) = self.request_workers() {
                request
            } else {
                if !self.state.backlog.is_empty() {
                    host(&mut self.state, context).report_backlog(self.workers);
                }
                return Ok(());
            };
            self.interpreter.resolve(call, response, &mut host(&mut self.state, context))?;
        }
    }

    /// Doubles the workers if a job waits for one. Most nodes need only a few, and each takes time to start.
    fn request_workers(&mut self) -> Option<ReadyCall> {
        let state = &mut self.state;
        let count = state.worker_count.max(1).min(self.workers - state.worker_count);
        let call = state.worker_starter.take_if(|_| count > 0 && !state.backlog.is_empty())?;
        state.worker_count += count;
        Some(ReadyCall { call, response: HostResponse::Value(MontyObject::int(count as i64)) })
    }

    fn assign_job(&mut self, job: HandlerJob) -> HostResponse {
        self.job_count += 1;
        HostResponse::Value(to_python_tuple([
            Value::text(job.kind),
            job.key,
            job.argument,
            Value::Int(i64::try_from(self.job_count).unwrap_or_default()),
        ]))
    }

    /// Copies the runtime, or returns `None` if the interpreter can't be copied.
    pub fn fork(&self) -> Option<Self> {
        Some(Self {
            interpreter: self.interpreter.fork()?,
            state: self.state.clone(),
            workers: self.workers,
            job_count: self.job_count,
            start_tokens: self.start_tokens,
        })
    }

    /// Resumes the inspector coroutine. The request "view" evaluates the view.
    pub fn inspect(&mut self, request: &str, context: &mut Context<'_>) -> Result<(), PythonError> {
        self.resume_inspector(MontyObject::string(request), context)
    }

    pub fn peek<'a>(&'a mut self, program: &'a NodeProgram) -> Option<PeekedNode<'a>> {
        Some(PeekedNode {
            program: &program.code,
            session: self.interpreter.peek()?,
            script_names: &self.state.script_names,
        })
    }

    /// Returns the variables and the random state as text, unless more than these determine the node's future: the
    /// local variables of a waiting handler, the callback of a later timer, or an object that `repr` hides.
    pub fn state_key(&mut self, context: &mut Context<'_>) -> Option<String> {
        let state = &self.state;
        let is_periodic = |(token, purpose): (&u64, &TimerPurpose)| {
            *token <= self.start_tokens && matches!(purpose, TimerPurpose::Callback { period: Some(_) })
        };
        if state.idle_workers.len() < state.worker_count || !state.timers.iter().all(is_periodic) {
            return None;
        }
        let counters = (state.next_msg_id, state.random.1, state.connect_count);
        self.inspect("state", context).ok()?;
        let variables = self.state.view.take()?;
        variables.as_text().filter(|text| !text.contains('<')).map(|text| format!("{counters:?}{text}"))
    }

    /// Makes the inspector report how these fields of the view changed since the last inspection.
    pub fn inspect_changes(
        &mut self,
        fields: &[String],
        context: &mut Context<'_>,
    ) -> Result<(), PythonError> {
        let fields = fields.iter().map(|field| MontyObject::string(field.as_str()));
        self.resume_inspector(MontyObject::list(fields), context)
    }

    fn resume_inspector(
        &mut self,
        request: MontyObject,
        context: &mut Context<'_>,
    ) -> Result<(), PythonError> {
        let Some(call) = self.state.inspector.take() else { return Ok(()) };
        self.state.call_count = 0;
        self.state.is_inspecting = true;
        let result =
            self.interpreter.resolve(call, HostResponse::Value(request), &mut host(&mut self.state, context));
        self.state.is_inspecting = false;
        result
    }
}

fn host<'a>(state: &'a mut IncarnationState, context: &'a mut Context<'_>) -> NodeHost<'a> {
    NodeHost {
        state,
        me: context.me,
        now: context.now,
        clock: context.clock,
        uncertainty: context.uncertainty,
        directory: context.directory,
        limits: context.limits,
        disk: context.disk,
        streams: context.streams,
        signer: context.signer,
        effects: context.effects,
    }
}

/// Builds the `msg` argument of a handler.
fn envelope(from: ProcessId, to: ProcessId, body: &Value, context: &Context<'_>) -> Value {
    let name = |id| Value::text(context.directory.name(id));
    Value::Map(vec![
        ("src".to_owned(), name(from)),
        ("dest".to_owned(), name(to)),
        ("body".to_owned(), body.clone()),
    ])
}

/// Returns the response for a call that waits on a socket, or `None` if the notice doesn't concern it.
fn socket_response(notice: Notice, interest: SocketInterest, handle: i64) -> Option<HostResponse> {
    let raise = |error: PyError| Some(HostResponse::from(error));
    match (notice, interest) {
        (Notice::Opened, SocketInterest::Opened) => Some(HostResponse::Value(MontyObject::int(handle))),
        (Notice::Refused, SocketInterest::Opened) => raise(connection_refused()),
        (Notice::Reset, SocketInterest::Opened) => raise(connect_timeout()),
        // The prelude retries the read or write, which then returns the data or the error.
        (Notice::Readable, SocketInterest::Readable) | (Notice::Writable, SocketInterest::Writable) => {
            Some(HostResponse::none())
        }
        (Notice::Reset | Notice::Refused, SocketInterest::Readable | SocketInterest::Writable) => {
            Some(HostResponse::none())
        }
        _ => None,
    }
}
