//! Waiting for a moment of the run rather than for a time.

use super::arguments::{Arguments, PyError};
use super::faults::{disk_op, disk_ops};
use super::host::{DirectorHost, Done};
use super::state::Waits;
use crate::session::HostResponse;
use engine::{Trigger, TriggerAction};
use trace::DiskOp;

/// The kinds of moments, of which a call names one, each with what else may narrow it.
const KINDS: [(&str, &[&str]); 6] = [
    ("sent", &["type", "src", "dest", "receivers"]),
    ("delivered", &["type", "src", "dest", "receivers"]),
    ("disk", &["node", "file"]),
    ("synced", &["node", "file"]),
    ("started", &["node"]),
    ("said", &["node"]),
];

/// All that may narrow a moment.
const NARROWED_BY: [&str; 6] = ["type", "src", "dest", "receivers", "node", "file"];

impl DirectorHost<'_> {
    pub(super) fn wait_for_trigger(&mut self, call: u32, arguments: &Arguments<'_>) -> Done {
        let named: Vec<_> = KINDS.iter().filter(|(kind, _)| arguments.get(kind).is_some()).collect();
        let [(kind, narrowed)] = named.as_slice() else {
            return Err(arguments.value_error("name one of sent, delivered, disk, synced, started, said"));
        };
        if let Some(name) =
            NARROWED_BY.iter().find(|name| arguments.get(name).is_some() && !narrowed.contains(name))
        {
            return Err(arguments.value_error(format!("`{name}` says nothing about what is {kind}")));
        }
        let trigger = self.read_trigger(arguments, kind)?;
        let nth = arguments.count("nth", 1, u32::MAX)?.unwrap_or(1);
        let receivers = arguments.flag("receivers", false)?;
        let timeout = arguments.ms("timeout")?;
        let token = self.state.token(Waits::Trigger { call, until: None });
        self.world.add_trigger(trigger, nth, receivers, false, TriggerAction::Wakeup(token));
        if let Some(timeout) = timeout {
            let over = self.wake_after(timeout, Waits::TriggerTimeout { trigger_token: token });
            self.state.waits.insert(token, Waits::Trigger { call, until: Some(over) });
        }
        Ok(HostResponse::Wait)
    }

    fn read_trigger(&self, arguments: &Arguments<'_>, kind: &str) -> Result<Trigger, PyError> {
        let process = self.maybe_named(arguments, "node")?;
        let file = arguments.maybe_text("file")?.map(str::to_owned);
        Ok(match kind {
            "sent" | "delivered" => {
                let (from, to) = (self.maybe_named(arguments, "src")?, self.maybe_named(arguments, "dest")?);
                let named = true_or_text(arguments, kind)?;
                let kind_of = arguments.maybe_text("type")?.or(named).map(str::to_owned);
                if kind == "sent" {
                    Trigger::Sent { from, to, kind: kind_of }
                } else {
                    Trigger::Delivered { from, to, kind: kind_of }
                }
            }
            "disk" => Trigger::Disk { process, op: operation(arguments)?, file },
            "synced" => {
                Trigger::Synced { process, file: file.or(true_or_text(arguments, kind)?.map(str::to_owned)) }
            }
            "started" => {
                let named =
                    true_or_text(arguments, kind)?.map(|_| self.named(arguments, kind)).transpose()?;
                Trigger::Started { process: process.or(named) }
            }
            _ => Trigger::Logged { process, text: arguments.text("said")?.to_owned() },
        })
    }
}

/// What narrows a kind by its own argument; `None` for True.
fn true_or_text<'a>(arguments: &Arguments<'a>, kind: &str) -> Result<Option<&'a str>, PyError> {
    let value = arguments.get(kind);
    match (value.and_then(|value| value.as_str()), value.and_then(|value| value.as_bool())) {
        (Some(text), _) => Ok(Some(text)),
        (None, Some(true)) => Ok(None),
        _ => Err(arguments.wants(kind, "True or a str")),
    }
}

fn operation(arguments: &Arguments<'_>) -> Result<Option<DiskOp>, PyError> {
    let word = true_or_text(arguments, "disk")?;
    let error = || arguments.wants("disk", format!("True or one of {}", disk_ops()));
    word.map(|word| disk_op(word).ok_or_else(error)).transpose()
}
