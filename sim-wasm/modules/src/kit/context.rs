//! The API for a module's handlers: cluster membership, time, randomness, messages, disk and logging.

use super::Message;
use engine::{Context, DiskError, Effect, Streams};
use rand::RngCore;
use rand::seq::SliceRandom;
use std::sync::Arc;
use trace::{Payload, ProcessId, Time, Value};

/// A process's access to the simulation during one handler call.
#[derive(Debug)]
pub struct NodeContext<'a, 'b> {
    pub(super) context: &'a mut Context<'b>,
}

impl<'b> NodeContext<'_, 'b> {
    // ---- membership -----------------------------------------------------------------------------

    pub fn me(&self) -> ProcessId {
        self.context.me
    }

    pub fn name(&self, process: ProcessId) -> &'b str {
        self.context.directory.name(process)
    }

    pub fn my_name(&self) -> &'b str {
        self.name(self.me())
    }

    pub fn lookup(&self, name: &str) -> Option<ProcessId> {
        self.context.directory.address(name)
    }

    /// Returns the members of the cluster in the order in which they joined.
    pub fn nodes(&self) -> Vec<ProcessId> {
        self.context.directory.nodes.clone()
    }

    /// Returns all nodes except this one.
    pub fn peers(&self) -> Vec<ProcessId> {
        self.nodes().into_iter().filter(|node| *node != self.context.me).collect()
    }

    /// Returns the neighbours in the scenario's topology, or all peers if there is no topology.
    pub fn neighbours(&self) -> Vec<ProcessId> {
        self.context.directory.neighbours.get(&self.context.me).cloned().unwrap_or_else(|| self.peers())
    }

    /// Ends this process after the handler's earlier effects.
    pub fn exit(&mut self) {
        self.context.effects.push(Effect::Exit);
    }

    // ---- time and randomness --------------------------------------------------------------------

    /// Returns the monotonic time since the start of this incarnation, rounded down.
    pub fn now_ms(&self) -> u64 {
        self.context.now.as_ms()
    }

    /// Returns the wall-clock time in milliseconds since 1970.
    pub fn clock_ms(&self) -> u64 {
        self.context.clock.as_ms()
    }

    /// Returns the wall-clock time since midnight, when runs start. It can't restart, so nodes can share an axis.
    pub fn day_ms(&self) -> u64 {
        self.clock_ms() % 86_400_000
    }

    /// Returns 1 after the first start, and one more after each restart.
    pub fn incarnation(&self) -> u32 {
        self.context.incarnation
    }

    /// Returns the node's random number generator. Sample `u64` ranges, because `usize` is not portable.
    pub fn rng(&mut self) -> impl RngCore {
        self.context.rng()
    }

    /// Returns `count` distinct random items in the order in which they were drawn, or all items if there are fewer.
    pub fn sample<T>(&mut self, mut items: Vec<T>, count: usize) -> Vec<T> {
        // `partial_shuffle` fills the slice from its end.
        items.partial_shuffle(&mut self.rng(), count);
        items.into_iter().rev().take(count).collect()
    }

    /// Sets a timer that fires after `ms`. It replaces a pending timer with the same token.
    pub fn set_timer(&mut self, token: u64, ms: u64) {
        self.context.effects.push(Effect::SetTimer { token, after: Time::from_ms(ms) });
    }

    /// Sets a timer with a random delay below `ms`. This jitter keeps nodes that start together from running
    /// their rounds at the same time.
    pub fn set_random_timer(&mut self, token: u64, ms: u64) {
        let delay_ms = self.context.choose(ms);
        self.set_timer(token, delay_ms);
    }

    pub fn cancel_timer(&mut self, token: u64) {
        self.context.effects.push(Effect::CancelTimer { token });
    }

    /// Occupies a CPU core for `ms`, and then fires a timer with this token.
    pub fn start_work(&mut self, token: u64, ms: u64) {
        self.context.effects.push(Effect::Work { token, cost: Time::from_ms(ms) });
    }

    // ---- messages -------------------------------------------------------------------------------

    pub fn send(
        &mut self,
        to: ProcessId,
        kind: &str,
        fields: impl IntoIterator<Item = (&'static str, Value)>,
    ) {
        self.send_body(to, Value::map([("type", Value::text(kind))].into_iter().chain(fields)));
    }

    /// Sends a complete body, which must include its `type`.
    pub fn send_body(&mut self, to: ProcessId, body: Value) {
        self.context.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(body)) });
    }

    /// Sends a response, with `in_reply_to` if `message` has a `msg_id`.
    pub fn reply(
        &mut self,
        message: &Message<'_>,
        kind: &str,
        fields: impl IntoIterator<Item = (&'static str, Value)>,
    ) {
        let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
        self.send(message.from, kind, in_reply_to.into_iter().chain(fields));
    }

    /// Responds with one of Maelstrom's error codes and an explanation. It never responds to an error,
    /// because two nodes could then exchange errors forever.
    pub fn reply_error(&mut self, message: &Message<'_>, code: i64, text: impl Into<String>) {
        if message.kind == "error" {
            return;
        }
        self.reply(message, "error", [("code", Value::Int(code)), ("text", Value::Text(text.into()))]);
    }

    /// Returns the socket API for connections.
    pub fn streams(&mut self) -> &mut Streams {
        self.context.streams
    }

    // ---- the disk -------------------------------------------------------------------------------

    /// Returns the names of all files, sorted.
    pub fn files(&self) -> Vec<String> {
        self.context.disk.disk().list().map(str::to_owned).collect()
    }

    /// Reads a whole file.
    ///
    /// # Errors
    /// Fails if the file is missing or unreadable.
    pub fn read_file(&mut self, file: &str) -> Result<Vec<u8>, DiskError> {
        self.context.disk.read(file, self.context.effects)
    }

    /// Reads up to `length` bytes from `offset`.
    ///
    /// # Errors
    /// Fails if the file is missing or unreadable.
    pub fn read_at(&mut self, file: &str, offset: usize, length: usize) -> Result<Vec<u8>, DiskError> {
        self.context.disk.read_at(file, offset, length, self.context.effects)
    }

    /// Appends `line` and a newline to a file.
    ///
    /// # Errors
    /// Fails if the disk is full.
    pub fn append_line(&mut self, file: &str, line: &str) -> Result<(), DiskError> {
        self.context.disk.append(file, format!("{line}\n").as_bytes(), self.context.effects)
    }

    /// Returns the complete lines of a file, without a torn last line. A missing file counts as empty.
    ///
    /// # Errors
    /// Fails if the file is unreadable.
    pub fn read_lines(&mut self, file: &str) -> Result<Vec<String>, DiskError> {
        match self.context.disk.read(file, self.context.effects) {
            Ok(bytes) => {
                let text = String::from_utf8_lossy(&bytes).into_owned();
                Ok(text
                    .split_inclusive('\n')
                    .filter_map(|line| line.strip_suffix('\n'))
                    .map(str::to_owned)
                    .collect())
            }
            Err(DiskError::Missing(_)) => Ok(Vec::new()),
            Err(other) => Err(other),
        }
    }

    /// Removes the partial last line that a crash can leave. Otherwise the next appended line would be joined
    /// to it.
    ///
    /// # Errors
    /// Fails if the file is unreadable.
    pub fn truncate_torn_line(&mut self, file: &str) -> Result<(), DiskError> {
        let bytes = match self.context.disk.read(file, self.context.effects) {
            Ok(bytes) => bytes,
            Err(DiskError::Missing(_)) => return Ok(()),
            Err(other) => return Err(other),
        };
        let complete_length = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1);
        if complete_length == bytes.len() {
            return Ok(());
        }
        self.context.disk.truncate(file, complete_length, self.context.effects)
    }

    /// Starts to make the current content of a file durable. The result arrives in `on_synced` with this
    /// token.
    pub fn sync(&mut self, file: &str, token: u64) {
        self.context.disk.sync(file, token, self.context.effects);
    }

    // ---- logs and metrics -----------------------------------------------------------------------

    /// Logs a line, which the timeline shows.
    pub fn log(&mut self, line: impl Into<String>) {
        self.context.effects.push(Effect::Log(line.into()));
    }

    pub fn metric(&mut self, name: &str, value: Value) {
        self.context.effects.push(Effect::Metric { name: name.to_owned(), value });
    }
}
