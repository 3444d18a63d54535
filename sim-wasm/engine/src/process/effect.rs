//! Applies the effects that a handler returned: messages, timers, disk operations and log lines.
//!
//! An effect never calls a handler. A message, a timer or a sync becomes an event in the queue, even if it takes no
//! time, so handlers never nest.
//!
//! Applying an effect can fire a trigger that crashes the process, for example between its write and its response. So
//! this file often asks whether the process is still alive.
//!
//! A program can ask for too much, such as a huge message. It then gets a diagnostic, because assertions are only for
//! bugs in Netsplit.

use super::Effect;
use crate::faults::byzantine::ByzantineMessage;
use crate::faults::triggers::{CrashMode, Occurrence};
use crate::run::scheduled::{PendingSync, ScheduledEvent};
use crate::world::World;
use std::sync::Arc;
use trace::{
    Diagnostic, DiagnosticTopic, DiskOp, EventId, EventKind, Origin, Payload, ProcessId, Severity, Time,
};

impl World {
    /// Applies the effects of one handler call in order.
    #[inline(always)]
    pub(crate) fn apply_effects(&mut self, process: ProcessId, event: EventId, effects: &mut Vec<Effect>) {
        let limit = self.limits.effects_per_handler_max;
        if effects.len() > limit {
            effects.truncate(limit);
            let message =
                format!("one handler did more than {limit} things at once, so the rest was ignored");
            let advice = "Look for an endless loop that sends or logs.";
            let error = Effect::ProgramError(Box::new(program_error(message, advice)));
            effects.push(error);
        }
        if !self.triggers.is_empty() {
            return self.apply_interruptible_effects(process, event, effects);
        }
        for effect in effects.drain(..) {
            self.apply_effect(process, event, effect);
            // Discard the effects that follow a crash.
            if self.aborted || !self.processes[process.index()].is_alive() {
                break;
            }
        }
    }

    /// `event` is the event that the handler ran for. The timers, syncs and diagnostics of the handler refer to it.
    #[inline(always)]
    pub(crate) fn apply_effect(&mut self, process: ProcessId, event: EventId, effect: Effect) {
        assert!(self.processes[process.index()].is_alive(), "a crashed process has no effects");
        match effect {
            Effect::Send { to, payload } => self.send_checked(process, event, process, to, payload),
            Effect::SendAs { from, to, payload } => self.send_checked(process, event, from, to, payload),
            Effect::SetTimer { token, after } => {
                // The process measures the delay on its own clock, which can drift, but the queue has the true time.
                let at = self.now + self.processes[process.index()].clock.true_duration(after);
                self.set_timer(process, token, at, event);
            }
            Effect::CancelTimer { token } => self.cancel_timer(process, token),
            Effect::Work { token, cost } => {
                let now = self.now;
                let at = self.processes[process.index()].cores.schedule(now, cost);
                self.set_timer(process, token, at, event);
            }
            Effect::Sync { file, token } => self.start_sync(process, token, file, event),
            Effect::Disk { op, file, bytes } => {
                self.processes[process.index()].drive.commit_operation();
                self.record_disk_operation(process, op, file, bytes);
            }
            Effect::Log(text) => self.log_line(process, event, text),
            Effect::Metric { name, value } => {
                self.recorder.record(self.now, || EventKind::Metric { process, name, value });
            }
            Effect::ProgramError(diagnostic) => self.report_error(process, event, *diagnostic),
            Effect::Note(diagnostic) => self.report_diagnostic(process, event, *diagnostic),
            Effect::Halt(mode) => self.kill_with(process, mode),
            Effect::Exit => self.exit(process),
            Effect::Crash(diagnostic) => {
                self.report_error(process, event, *diagnostic);
                self.kill_with(process, CrashMode::default());
            }
            Effect::Abort(diagnostic) => {
                self.report_error(process, event, *diagnostic);
                self.aborted = true;
            }
        }
    }

    // ---- timers --------------------------------------------------------------------------------

    /// Fires a timer of a running process now. A process that acts outside the simulation gets its turn in this way.
    pub fn wake(&mut self, process: ProcessId, token: u64) {
        if self.processes[process.index()].is_alive() {
            self.set_timer(process, token, self.now, self.recorder.last_event());
        }
    }

    /// A token has at most one timer, so the earlier one is cancelled first.
    fn set_timer(&mut self, process: ProcessId, token: u64, at: Time, set_by: EventId) {
        self.cancel_timer(process, token);
        let incarnation = self.processes[process.index()].incarnation;
        let handle = self.queue.push(at, ScheduledEvent::Timer { process, incarnation, token, set_by });
        self.processes[process.index()].timers.insert(token, handle);
    }

    fn cancel_timer(&mut self, process: ProcessId, token: u64) {
        let entry = &mut self.processes[process.index()];
        if let Some(handle) = entry.timers.remove(&token) {
            self.queue.cancel(handle);
        } else if !entry.inbox.is_empty() {
            // The timer may have fired while the process was paused or blocked, and still wait in the inbox.
            entry.inbox.retain(|event| match event {
                ScheduledEvent::Timer { token: other, .. } => *other != token,
                _ => true,
            });
        }
    }

    // ---- messages ------------------------------------------------------------------------------

    fn send_checked(
        &mut self,
        process: ProcessId,
        event: EventId,
        from: ProcessId,
        to: ProcessId,
        payload: Arc<Payload>,
    ) {
        if let Some(message) = self.size_error(&payload) {
            let advice = "Send less at once: only the data that the receiver doesn't have yet.";
            let error = program_error(message, advice).with_topic(DiagnosticTopic::Limit);
            return self.report_error(process, event, error);
        }
        self.count_retained_bytes(payload.footprint());
        if from != process && !self.may_send_as(process, from, to) {
            let message = format!("a message in the name of {} was not sent", self.directory.name(from));
            let advice = "Only a Byzantine node can forge the sender, and only while authentication is off.";
            return self.report_error(process, event, program_error(message, advice));
        }
        if !self.triggers.is_empty() {
            self.fire_triggers_before(Occurrence::Sent { from, to, payload: &payload });
            if !self.processes[process.index()].is_alive() {
                return;
            }
        }
        if self.processes[process.index()].byzantine.is_none() {
            self.transmit(from, to, payload, from != process);
            return;
        }
        for ByzantineMessage { sender, payload } in self.byzantine_messages(from, to, payload) {
            // Each of these messages can fire a trigger that crashes the sender.
            if self.processes[process.index()].is_alive() {
                self.transmit(sender, to, payload, from != process);
            }
        }
    }

    fn size_error(&self, payload: &Payload) -> Option<String> {
        let limits = &self.limits;
        match payload {
            Payload::Body(body) => (body.count() > limits.message_values_max)
                .then(|| format!("a message of more than {} values was not sent", limits.message_values_max)),
            Payload::Text(text) => (text.len() > limits.message_bytes_max)
                .then(|| format!("a message of more than {} bytes was not sent", limits.message_bytes_max)),
        }
    }

    // ---- the disk ------------------------------------------------------------------------------

    /// Schedules the completion of a sync. A disk performs one sync at a time.
    fn start_sync(&mut self, process: ProcessId, token: u64, file: String, requested_by: EventId) {
        self.record_disk_operation(process, DiskOp::Sync, file.clone(), 0);
        let now = self.now;
        let entry = &mut self.processes[process.index()];
        // Recording the sync can fire a trigger that crashes the process.
        if !entry.is_alive() {
            return;
        }
        let duration = entry.drive.disk().rules().sync_time;
        entry.disk_free_at = entry.disk_free_at.max(now) + duration;
        let incarnation = entry.incarnation;
        let at = entry.disk_free_at;
        let ticket = entry.drive.disk_mut().begin_sync(&file);
        let pending = PendingSync { process, incarnation, token, file, ticket, requested_by };
        self.queue.push(at, ScheduledEvent::Synced(Box::new(pending)));
    }

    fn record_disk_operation(&mut self, process: ProcessId, op: DiskOp, file: String, bytes: u64) {
        let name = (!self.triggers.is_empty()).then(|| file.clone());
        self.recorder.record(self.now, || EventKind::Disk { process, op, file, bytes });
        if let Some(file) = name {
            self.fire_triggers_after(Occurrence::Disk { process, op, file: &file });
        }
    }

    // ---- logs and diagnostics ------------------------------------------------------------------

    fn log_line(&mut self, process: ProcessId, event: EventId, mut text: String) {
        let limits = self.limits;
        self.line_count += 1;
        if self.line_count > limits.lines_max {
            let message = format!("more than {} lines were printed; the rest is not shown", limits.lines_max);
            let mut note = Diagnostic::new(Severity::Note, Origin::Program, message, None);
            note.topic = Some(DiagnosticTopic::TruncatedLog);
            self.report_diagnostic(process, event, note);
            return;
        }
        if text.len() > limits.line_bytes_max {
            let end = (0..=limits.line_bytes_max).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
            text.truncate(end);
            text.push_str(" …");
        }
        let line = (!self.triggers.is_empty()).then(|| text.clone());
        self.recorder.record(self.now, || EventKind::Log { process, text });
        if let Some(text) = line {
            self.fire_triggers_after(Occurrence::Logged { process, text: &text });
        }
    }

    fn report_error(&mut self, process: ProcessId, event: EventId, diagnostic: Diagnostic) {
        let message = diagnostic.message.clone();
        let line = diagnostic.line();
        self.recorder.record(self.now, || EventKind::ProgramError { process, message, line });
        self.report_diagnostic(process, event, diagnostic);
    }

    fn report_diagnostic(&mut self, process: ProcessId, event: EventId, mut diagnostic: Diagnostic) {
        diagnostic.process = Some(process);
        diagnostic.event = Some(event);
        self.diagnose(diagnostic);
    }
}

fn program_error(message: String, advice: &str) -> Diagnostic {
    Diagnostic::new(Severity::Error, Origin::Program, message, Some(advice.to_owned()))
}
