//! One life of a node's program: an interpreter, its workers, and what they wait for.

use super::Rules;
use super::arguments::NodePyError;
use super::host::{NodeHost, number, refused, unanswered};
use super::outcomes::Outcomes;
use super::state::{IncarnationState, Job, Purpose, Want};
use crate::program::Program;
use crate::session::{Brake, HostResponse, Session};
use crate::values::to_python;
use engine::{Context, Delivery, Effect, Input, Notice, Socket};
use monty_types::{ExcType, MontyException, MontyObject};
use std::fmt::Write as _;
use trace::{Payload, ProcessId, Value};

/// Jobs that may wait for a worker.
const BACKLOG_MAX: usize = 10_000;

/// What the exception says that ends a program which is woken again and again at the same instant.
pub const TIME_STANDS_STILL: &str = "simulated time stands still";

const PRELUDE: &str = include_str!("../prelude/node.py");

/// A life in progress.
#[derive(Debug)]
pub struct Core {
    session: Session,
    /// What it waits for.
    pub state: IncarnationState,
    /// Steps that may wait at once.
    workers: usize,
    jobs: u64,
    watched: Option<u64>,
    /// What the interpreter calls the program's files, in their order.
    pub files: Vec<String>,
}

impl Core {
    /// A life that has not begun. The job numbered `watched` runs without its worker catching what it
    /// raises, so that the exception arrives here with the lines it came through.
    pub fn new(context: &Context<'_>, rules: &Rules, watched: Option<u64>) -> Self {
        let session = Session::new(context.seed, Brake::LEARNERS);
        let state = IncarnationState::new(context.incarnation, context.seed, rules);
        let workers = rules.workers.clamp(1, Rules::WORKERS_MAX);
        Self { session, state, workers, jobs: 0, watched, files: Vec::new() }
    }

    /// Loads the program and runs its start steps. `ticks` says that its loops count their rounds.
    ///
    /// # Errors
    /// The exception that ended it.
    pub fn start(
        &mut self,
        program: &Program,
        ticks: bool,
        context: &mut Context<'_>,
    ) -> Result<(), MontyException> {
        self.feed(PRELUDE, context)?;
        for file in &program.files {
            let name = self.session.next_file();
            self.files.push(name.clone());
            self.feed(if ticks { &file.ticking } else { &file.text }, context)?;
            if let Some(last) = self.files.last_mut()
                && self.session.next_file() == name
            {
                // An empty source uses up no name: the next one gets it.
                last.clear();
            }
            if let Some(exception) = self.session.end_waiting() {
                return Err(exception);
            }
        }
        self.feed(&driver(program, self.workers), context)?;
        self.pump(context)
    }

    fn feed(&mut self, source: &str, context: &mut Context<'_>) -> Result<(), MontyException> {
        self.session.feed(source, &mut host(&mut self.state, context))
    }

    /// Lets the program handle an input.
    ///
    /// # Errors
    /// The exception that ended it.
    pub fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) -> Result<(), MontyException> {
        if !self.state.wakes_at(context.now) {
            return Err(MontyException::new(ExcType::TimeoutError, Some(TIME_STANDS_STILL.to_owned())));
        }
        match input {
            Input::Start => {}
            Input::Message(delivery) => self.on_message(delivery, context),
            Input::Intercepted { delivery, to } => self.third_party("intercept", delivery, to, context),
            Input::Tapped { delivery, to } => self.third_party("overhear", delivery, to, context),
            Input::Timer { token } => self.timer(token, context),
            Input::Synced { token, ok } => self.synced(token, ok),
            Input::Stream { socket, notice } => self.on_socket_event(socket, notice, context),
        }
        self.pump(context)
    }

    fn on_message(&mut self, delivery: Delivery<'_>, context: &mut Context<'_>) {
        if self.state.reads_text {
            let line = context.directory.line(delivery.from, context.me, delivery.payload);
            return self.plan(Job { kind: "raw", key: Value::Null, argument: Value::Text(line) }, context);
        }
        let Payload::Body(body) = &**delivery.payload else { return };
        let in_reply_to = body.get("in_reply_to");
        if let Some((call, timer)) =
            in_reply_to.and_then(Value::as_int).and_then(|id| self.state.calls.remove(&id))
        {
            host(&mut self.state, context).cancel_timer(timer);
            return self.state.ready.push_back((call, HostResponse::Value(to_python(body))));
        }
        let kind = if in_reply_to.is_some() { "reply" } else { "message" };
        let argument = envelope(delivery.from, context.me, body, context);
        let key = body.get("type").cloned().unwrap_or(Value::Null);
        self.plan(Job { kind, key, argument }, context);
    }

    /// A message that was meant for another. What the wire has damaged is lost here.
    fn third_party(
        &mut self,
        kind: &'static str,
        delivery: Delivery<'_>,
        to: ProcessId,
        context: &mut Context<'_>,
    ) {
        let Payload::Body(body) = &**delivery.payload else { return };
        let argument = envelope(delivery.from, to, body, context);
        self.plan(Job { kind, key: Value::Null, argument }, context);
    }

    fn timer(&mut self, token: u64, context: &mut Context<'_>) {
        match self.state.timers.remove(&token) {
            Some(Purpose::Wake { call }) => {
                let result = self.state.results.remove(&call).unwrap_or_else(HostResponse::none);
                self.state.ready.push_back((call, result));
            }
            Some(Purpose::Expire { msg_id, after_ms }) => {
                if let Some((call, _)) = self.state.calls.remove(&msg_id) {
                    let message = format!("no answer within {after_ms} ms");
                    self.state.ready.push_back((call, HostResponse::Raise(ExcType::TimeoutError, message)));
                }
            }
            Some(Purpose::GiveUp { mailbox, call }) => self.give_up(mailbox, call),
            Some(Purpose::Callback { period }) => {
                let kind = if period.is_some() { "timer" } else { "after" };
                let key = Value::Int(i64::try_from(token).unwrap_or_default());
                self.plan(Job { kind, key, argument: Value::Null }, context);
                if let Some(after) = period {
                    self.state.timers.insert(token, Purpose::Callback { period });
                    context.effects.push(Effect::SetTimer { token, after });
                }
            }
            Some(Purpose::Synced { .. }) | None => {}
        }
    }

    fn synced(&mut self, token: u64, ok: bool) {
        let Some(Purpose::Synced { call, file }) = self.state.timers.remove(&token) else { return };
        let response = if ok {
            HostResponse::none()
        } else {
            let message = format!("disk.sync({file:?}) failed, and the unsynced data is lost");
            HostResponse::Raise(ExcType::OSError, message)
        };
        self.state.ready.push_back((call, response));
    }

    fn on_socket_event(&mut self, socket: Socket, notice: Notice, context: &mut Context<'_>) {
        let end = number(socket);
        if notice == Notice::Accepted {
            return self.plan(Job { kind: "accept", key: Value::Null, argument: Value::Int(end) }, context);
        }
        let Some(waiting) = self.state.listeners.remove(&end) else { return };
        let mut others = Vec::new();
        for (call, want) in waiting {
            match socket_response(notice, want, end) {
                Some(response) => self.state.ready.push_back((call, response)),
                None => others.push((call, want)),
            }
        }
        if !others.is_empty() {
            self.state.listeners.insert(end, others);
        }
    }

    fn give_up(&mut self, mailbox: u32, call: u32) {
        if let Some(takers) = self.state.takers.get_mut(&mailbox) {
            takers.retain(|(waiting, _)| *waiting != call);
        }
        let message = "nothing was put into the mailbox in time".to_owned();
        self.state.ready.push_back((call, HostResponse::Raise(ExcType::TimeoutError, message)));
    }

    fn plan(&mut self, job: Job, context: &mut Context<'_>) {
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

    /// Answers what can be answered and hands out jobs, until every worker waits.
    fn pump(&mut self, context: &mut Context<'_>) -> Result<(), MontyException> {
        loop {
            let (call, response) = if let Some(ready) = self.state.ready.pop_front() {
                ready
            } else if !self.state.idle.is_empty()
                && let Some(job) = self.state.backlog.pop_front()
            {
                (self.state.idle.pop_front().unwrap_or_default(), self.hand_out(&job))
            } else {
                return Ok(());
            };
            (self.state.ticks, self.state.ticked_at) = (0, None);
            self.session.resolve(call, response, &mut host(&mut self.state, context))?;
        }
    }

    fn hand_out(&mut self, job: &Job) -> HostResponse {
        self.jobs += 1;
        HostResponse::Value(MontyObject::tuple([
            MontyObject::string(job.kind),
            to_python(&job.key),
            to_python(&job.argument),
            MontyObject::int(i64::try_from(self.jobs).unwrap_or_default()),
            MontyObject::bool(self.watched == Some(self.jobs)),
        ]))
    }

    /// A second life in the same state, if the interpreter can be copied.
    pub fn fork(&self) -> Option<Self> {
        Some(Self {
            session: self.session.fork()?,
            state: self.state.clone(),
            workers: self.workers,
            jobs: self.jobs,
            watched: self.watched,
            files: self.files.clone(),
        })
    }

    /// How many jobs were handed out; the last one's number.
    pub const fn jobs(&self) -> u64 {
        self.jobs
    }

    /// Wakes the looker, who runs the view (`what` is "view", or "watch" to let what it raises arrive
    /// here) or shows every variable.
    ///
    /// # Errors
    /// The exception that ended the program.
    pub fn inspect(&mut self, what: &str, context: &mut Context<'_>) -> Result<(), MontyException> {
        if what != "watch" {
            self.state.looked = Outcomes::default();
        }
        self.resume_inspector(MontyObject::string(what), context)
    }

    /// Lets the looker show how these fields of the view changed since the last time.
    ///
    /// # Errors
    /// The exception that ended the program.
    pub fn inspect_changes(
        &mut self,
        fields: &[String],
        context: &mut Context<'_>,
    ) -> Result<(), MontyException> {
        self.state.looked = Outcomes::default();
        let fields = fields.iter().map(|field| MontyObject::string(field.as_str()));
        self.resume_inspector(MontyObject::list(fields), context)
    }

    fn resume_inspector(
        &mut self,
        what: MontyObject,
        context: &mut Context<'_>,
    ) -> Result<(), MontyException> {
        let Some(call) = self.state.looker.take() else { return Ok(()) };
        (self.state.call_count, self.state.is_inspecting) = (0, true);
        let looked =
            self.session.resolve(call, HostResponse::Value(what), &mut host(&mut self.state, context));
        self.state.is_inspecting = false;
        looked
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
        disk: context.disk,
        streams: context.streams,
        notary: context.signer,
        effects: context.effects,
    }
}

/// A message as a step takes it.
fn envelope(from: ProcessId, to: ProcessId, body: &Value, context: &Context<'_>) -> Value {
    let name = |id| Value::text(context.directory.name(id));
    Value::Map(vec![
        ("src".to_owned(), name(from)),
        ("dest".to_owned(), name(to)),
        ("body".to_owned(), body.clone()),
    ])
}

/// What whoever waits at a connection is answered when something happens to it; `None` when it is not
/// what he waits for.
fn socket_response(notice: Notice, want: Want, end: i64) -> Option<HostResponse> {
    let raise = |(kind, message): NodePyError| Some(HostResponse::Raise(kind, message));
    match (notice, want) {
        (Notice::Opened, Want::Opened) => Some(HostResponse::Value(MontyObject::int(end))),
        (Notice::Refused, Want::Opened) => raise(refused()),
        (Notice::Reset, Want::Opened) => raise(unanswered()),
        // Whoever reads or writes looks again, and finds out what it is.
        (Notice::Readable, Want::Readable) | (Notice::Writable, Want::Writable) => Some(HostResponse::none()),
        (Notice::Reset | Notice::Refused, Want::Readable | Want::Writable) => Some(HostResponse::none()),
        _ => None,
    }
}

/// The source fed last: it knows the program's variables by name, and never comes to an end.
fn driver(program: &Program, workers: usize) -> String {
    let mut source = String::from("def _sim_variables():\n    pass\n");
    for name in program.variables() {
        // Writing to a String cannot fail.
        let _ = writeln!(source, "    _sim_variable(\"{name}\", lambda: {name})");
    }
    let _ = writeln!(source, "await _sim_main({workers})");
    source
}
