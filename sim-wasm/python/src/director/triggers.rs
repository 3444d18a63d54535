//! Implements `wait_for`, which suspends a scenario until a matching event happens.

use super::faults::{disk_op_names, parse_disk_op};
use super::host::DirectorHost;
use super::state::PendingWait;
use crate::arguments::Arguments;
use crate::interpreter::{HostResponse, HostResult, PyError};
use engine::{Trigger, TriggerAction};
use trace::DiskOp;

/// The kinds of triggers, each with the filters that apply to it. A call must name exactly one kind.
const KINDS: [(&str, &[&str]); 6] = [
    ("sent", &["type", "src", "dest", "receivers"]),
    ("delivered", &["type", "src", "dest", "receivers"]),
    ("disk", &["node", "file"]),
    ("synced", &["node", "file"]),
    ("started", &["node"]),
    ("logged", &["node"]),
];

const FILTERS: [&str; 6] = ["type", "src", "dest", "receivers", "node", "file"];

impl DirectorHost<'_> {
    pub(super) fn wait_for_trigger(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let selected: Vec<_> = KINDS.iter().filter(|(kind, _)| arguments.get(kind).is_some()).collect();
        let [(kind, filters)] = selected.as_slice() else {
            return Err(arguments.value_error("name one of sent, delivered, disk, synced, started, logged"));
        };
        if let Some(name) =
            FILTERS.iter().find(|name| arguments.get(name).is_some() && !filters.contains(name))
        {
            return Err(arguments.value_error(format!("`{name}` doesn't apply to {kind}")));
        }
        let trigger = self.read_trigger(arguments, kind)?;
        let nth = arguments.count("nth", 1, u32::MAX)?.unwrap_or(1);
        let receivers = arguments.flag("receivers", false)?;
        let timeout = arguments.duration("timeout")?;
        let token = self.state.register_wait(PendingWait::Trigger { call, timeout_token: None });
        self.world.add_trigger(trigger, nth, receivers, false, TriggerAction::Wakeup(token));
        if let Some(timeout) = timeout {
            let timeout_token =
                self.wake_after(timeout, PendingWait::TriggerTimeout { trigger_token: token });
            self.state.waits.insert(token, PendingWait::Trigger { call, timeout_token: Some(timeout_token) });
        }
        Ok(HostResponse::Pending)
    }

    fn read_trigger(&self, arguments: &Arguments<'_>, kind: &str) -> Result<Trigger, PyError> {
        let process = self.optional_process_argument(arguments, "node")?;
        let file = arguments.optional_text("file")?.map(str::to_owned);
        Ok(match kind {
            "sent" | "delivered" => {
                let (from, to) = (
                    self.optional_process_argument(arguments, "src")?,
                    self.optional_process_argument(arguments, "dest")?,
                );
                let shorthand = true_or_text(arguments, kind)?;
                let message_type = arguments.optional_text("type")?.or(shorthand).map(str::to_owned);
                if kind == "sent" {
                    Trigger::Sent { from, to, kind: message_type }
                } else {
                    Trigger::Delivered { from, to, kind: message_type }
                }
            }
            "disk" => Trigger::Disk { process, op: read_disk_op(arguments)?, file },
            "synced" => {
                Trigger::Synced { process, file: file.or(true_or_text(arguments, kind)?.map(str::to_owned)) }
            }
            "started" => {
                let shorthand = true_or_text(arguments, kind)?
                    .map(|_| self.process_argument(arguments, kind))
                    .transpose()?;
                Trigger::Started { process: process.or(shorthand) }
            }
            _ => Trigger::Logged { process, text: arguments.text("logged")?.to_owned() },
        })
    }
}

/// Returns the filter in a shorthand such as `sent="vote"`, or `None` for `sent=True`.
fn true_or_text<'a>(arguments: &Arguments<'a>, kind: &str) -> Result<Option<&'a str>, PyError> {
    let value = arguments.get(kind);
    match (value.and_then(|value| value.as_str()), value.and_then(|value| value.as_bool())) {
        (Some(text), _) => Ok(Some(text)),
        (None, Some(true)) => Ok(None),
        _ => Err(arguments.expected_error(kind, "True or a str")),
    }
}

fn read_disk_op(arguments: &Arguments<'_>) -> Result<Option<DiskOp>, PyError> {
    let name = true_or_text(arguments, "disk")?;
    let error = || arguments.expected_error("disk", format!("True or one of {}", disk_op_names()));
    name.map(|name| parse_disk_op(name).ok_or_else(error)).transpose()
}
