//! Waiting for a moment of the run rather than for a time: the n-th message of a type, the k-th receiver
//! that one reaches, a write to the disk. What comes of it happens there and then, in the middle of a
//! step if need be.

use crate::world::World;
use std::collections::BTreeSet;
use trace::{DiskOp, Payload, ProcessId, Value};

/// What is waited for. What is `None` may be anything.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Trigger {
    /// A message is sent.
    Sent {
        /// By whom.
        from: Option<ProcessId>,
        /// To whom.
        to: Option<ProcessId>,
        /// Of which type.
        kind: Option<String>,
    },
    /// A message has been handled by its receiver.
    Delivered {
        /// Who sent it.
        from: Option<ProcessId>,
        /// Who received it.
        to: Option<ProcessId>,
        /// Of which type.
        kind: Option<String>,
    },
    /// A process did something to its disk.
    Disk {
        /// Who.
        process: Option<ProcessId>,
        /// What.
        op: Option<DiskOp>,
        /// To which file.
        file: Option<String>,
    },
    /// A sync came to its end; the process has not heard of it yet.
    Synced {
        /// Whose.
        process: Option<ProcessId>,
        /// Of which file.
        file: Option<String>,
    },
    /// A process began a life.
    Started {
        /// Who.
        process: Option<ProcessId>,
    },
    /// A process said a line that holds this text.
    Logged {
        /// Who.
        process: Option<ProcessId>,
        /// The text.
        text: String,
    },
}

/// What comes of a moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TriggerAction {
    /// The director is called, before time goes on.
    Wakeup(u64),
    /// A process is killed, there and then.
    Kill(ProcessId, CrashMode),
}

/// How a process dies.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CrashMode {
    /// Whether its disk is empty afterwards.
    pub erases_disk: bool,
    /// Whether its connections hear nothing of it, as when the whole machine loses its power.
    pub silent: bool,
}

/// Somebody waits.
#[derive(Debug, Clone)]
pub(crate) struct ArmedTrigger {
    trigger: Trigger,
    /// How many such moments are still let through.
    remaining: u32,
    /// Whether only different receivers count, and who was counted.
    distinct_receivers: Option<BTreeSet<ProcessId>>,
    /// Whether what comes of it comes before the message is sent.
    before: bool,
    action: TriggerAction,
}

/// Something that happens, for those who wait for it.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Occurrence<'a> {
    Sent { from: ProcessId, to: ProcessId, payload: &'a Payload },
    Delivered { from: ProcessId, to: ProcessId, payload: &'a Payload },
    Disk { process: ProcessId, op: DiskOp, file: &'a str },
    Synced { process: ProcessId, file: &'a str },
    Started { process: ProcessId },
    Logged { process: ProcessId, text: &'a str },
}

impl Trigger {
    fn matches(&self, occurrence: Occurrence<'_>) -> bool {
        match (self, occurrence) {
            (Self::Sent { from, to, kind }, Occurrence::Sent { from: f, to: t, payload })
            | (Self::Delivered { from, to, kind }, Occurrence::Delivered { from: f, to: t, payload }) => {
                matches_process(*from, f) && matches_process(*to, t) && matches_type(kind.as_deref(), payload)
            }
            (Self::Disk { process, op, file }, Occurrence::Disk { process: p, op: o, file: f }) => {
                matches_process(*process, p)
                    && op.is_none_or(|op| op == o)
                    && file.as_deref().is_none_or(|file| file == f)
            }
            (Self::Synced { process, file }, Occurrence::Synced { process: p, file: f }) => {
                matches_process(*process, p) && file.as_deref().is_none_or(|file| file == f)
            }
            (Self::Started { process }, Occurrence::Started { process: p }) => matches_process(*process, p),
            (Self::Logged { process, text }, Occurrence::Logged { process: p, text: t }) => {
                matches_process(*process, p) && t.contains(text.as_str())
            }
            _ => false,
        }
    }
}

fn matches_process(filter: Option<ProcessId>, process: ProcessId) -> bool {
    filter.is_none_or(|filter| filter == process)
}

fn matches_type(kind: Option<&str>, payload: &Payload) -> bool {
    kind.is_none_or(|kind| match payload {
        Payload::Body(body) => body.get("type").and_then(Value::as_text) == Some(kind),
        Payload::Text(_) => false,
    })
}

impl ArmedTrigger {
    /// Counts; tells whether its moment has come.
    fn observe(&mut self, occurrence: Occurrence<'_>) -> bool {
        if !self.trigger.matches(occurrence) {
            return false;
        }
        if let (Some(counted), Occurrence::Delivered { to, .. } | Occurrence::Sent { to, .. }) =
            (&mut self.distinct_receivers, occurrence)
            && !counted.insert(to)
        {
            return false;
        }
        self.remaining -= 1;
        self.remaining == 0
    }
}

impl World {
    /// Waits for the `nth` moment of a kind from now on (at least the first), once. `different` counts
    /// a receiver once; `before` lets what comes of a sending come just before it.
    pub fn add_trigger(
        &mut self,
        trigger: Trigger,
        nth: u32,
        distinct_receivers: bool,
        before: bool,
        action: TriggerAction,
    ) {
        let distinct_receivers = distinct_receivers.then(BTreeSet::new);
        self.triggers.push(ArmedTrigger {
            trigger,
            remaining: nth.max(1),
            distinct_receivers,
            before,
            action,
        });
    }

    /// Forgets every planned death and every moment waited for with it.
    pub(crate) fn cancel_pending_crashes(&mut self) {
        self.triggers.retain(|armed| matches!(armed.action, TriggerAction::Wakeup(_)));
        self.processes.iter_mut().for_each(|entry| entry.drive.clear_crash_points());
    }

    /// Whether a moment that is waited for kills this process.
    pub(crate) fn has_crash_trigger(&self, process: ProcessId) -> bool {
        self.triggers
            .iter()
            .any(|armed| matches!(armed.action, TriggerAction::Kill(target, _) if target == process))
    }

    /// Lets those who waited for this act.
    pub(crate) fn fire_triggers(&mut self, fire_triggers: Occurrence<'_>, before: bool) {
        if self.triggers.is_empty() {
            return;
        }
        let mut triggers = std::mem::take(&mut self.triggers);
        let mut due = Vec::new();
        triggers.retain_mut(|armed| {
            let fires = armed.before == before && armed.observe(fire_triggers);
            due.extend(fires.then_some(armed.action));
            !fires
        });
        triggers.append(&mut self.triggers);
        self.triggers = triggers;
        for action in due {
            match action {
                TriggerAction::Wakeup(token) => self.due_wakeups.push_back(token),
                TriggerAction::Kill(process, mode) => self.kill_with(process, mode),
            }
        }
    }
}
