//! What a scenario may do to processes: kill, stop, slow, corrupt, rob, and plan their deaths.

use super::arguments::{Arguments, PyError};
use super::host::{DirectorHost, Done};
use super::reading::{dict, files_of};
use crate::session::HostResponse;
use crate::values::to_python;
use engine::{ByzantineRules, CrashMode, Trigger, TriggerAction, World};
use monty_types::MontyObject;
use trace::{DiskOp, ProcessId};

/// What a death may be planned for.
#[derive(Debug, Clone, PartialEq, Eq)]
enum CrashPoint {
    Disk(Option<DiskOp>),
    Send,
    Receive,
    Synced,
}

impl CrashPoint {
    fn named(word: &str) -> Option<Self> {
        match word {
            "disk" => Some(Self::Disk(None)),
            "send" => Some(Self::Send),
            "receive" => Some(Self::Receive),
            "synced" => Some(Self::Synced),
            _ => disk_op(word.strip_prefix("disk.")?).map(|op| Self::Disk(Some(op))),
        }
    }
}

/// An operation on the disk, as programs call it.
pub(super) fn disk_op(word: &str) -> Option<DiskOp> {
    DiskOp::ALL.into_iter().find(|op| op.name() == word)
}

/// The operations on the disk, for a complaint.
pub(super) fn disk_ops() -> String {
    DiskOp::ALL.map(DiskOp::name).join(", ")
}

impl DirectorHost<'_> {
    pub(super) fn on(&mut self, arguments: &Arguments<'_>, act: fn(&mut World, ProcessId)) -> Done {
        let who = self.target(arguments)?;
        act(self.world, who);
        Ok(HostResponse::none())
    }

    // ---- dying ---------------------------------------------------------------------------------

    pub(super) fn kill(&mut self, arguments: &Arguments<'_>) -> Done {
        let (who, crash_mode) = (self.target(arguments)?, read_crash_mode(arguments)?);
        self.world.kill_with(who, crash_mode);
        Ok(HostResponse::none())
    }

    pub(super) fn power_cut(&mut self, arguments: &Arguments<'_>) -> Done {
        for process in self.several(arguments, "names")? {
            if self.world.kind(process) == Some(trace::ProcessKind::Client) {
                let name = self.world.directory().name(process);
                return Err(
                    arguments.value_error(format!("{name} is a client: this acts on nodes and services"))
                );
            }
            self.world.kill_with(process, CrashMode { erases_disk: false, silent: true });
        }
        Ok(HostResponse::none())
    }

    pub(super) fn restart(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.target(arguments)?;
        if let Some(program) = arguments.maybe_text("program")? {
            if !self.is_down(who) {
                let name = arguments.text("name")?;
                return Err(arguments
                    .value_error(format!("{name} runs: kill it before it starts with another program")));
            }
            self.install(arguments, who, program)?;
        }
        self.world.restart(who);
        Ok(HostResponse::none())
    }

    pub(super) fn crash(&mut self, arguments: &Arguments<'_>) -> Done {
        let (who, crash_mode) = (self.machine(arguments)?, read_crash_mode(arguments)?);
        let (after, word) = match (arguments.maybe_text("after")?, arguments.maybe_text("before")?) {
            (Some(word), None) => (true, word),
            (None, Some(word)) => (false, word),
            _ => return Err(arguments.value_error("name what it dies of, in `after` or in `before`")),
        };
        let point = CrashPoint::named(word).filter(|point| after || *point != CrashPoint::Synced);
        let point = point.ok_or_else(|| arguments.value_error(unknown_crash_point(word, after)))?;
        let nth = arguments.count("nth", 1, u32::MAX)?.unwrap_or(1);
        let file = arguments.maybe_text("file")?.map(str::to_owned);
        let kind = arguments.maybe_text("type")?.map(str::to_owned);
        let to = self.maybe_named(arguments, "to")?;
        if let Some(name) = superfluous(arguments, &point) {
            return Err(arguments.value_error(format!("`{name}` says nothing about {word:?}")));
        }
        let trigger = match point {
            CrashPoint::Disk(op) => {
                self.world.kill_at_disk(who, (op, file), nth, after, crash_mode);
                return Ok(HostResponse::none());
            }
            CrashPoint::Send => Trigger::Sent { from: Some(who), to, kind },
            CrashPoint::Receive => Trigger::Delivered { from: None, to: Some(who), kind },
            CrashPoint::Synced => Trigger::Synced { process: Some(who), file },
        };
        self.world.add_trigger(trigger, nth, false, !after, TriggerAction::Kill(who, crash_mode));
        Ok(HostResponse::none())
    }

    // ---- computing -----------------------------------------------------------------------------

    pub(super) fn slow(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.machine(arguments)?;
        let percent = arguments.count("percent", 1, 1_000)?;
        self.world.set_speed(who, percent.unwrap_or(100));
        Ok(HostResponse::none())
    }

    pub(super) fn cores(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.machine(arguments)?;
        let cores = arguments.count("n", 1, 1_000)?;
        self.world.set_cores(who, cores.unwrap_or(1) as usize);
        Ok(HostResponse::none())
    }

    // ---- lying and robbing ---------------------------------------------------------------------

    pub(super) fn set_byzantine(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.machine(arguments)?;
        let rules = ByzantineRules {
            silent: arguments.chance("silent")?,
            equivocate: arguments.chance("equivocate")?,
            replay: arguments.chance("replay")?,
            forge: arguments.chance("forge")?,
        };
        if rules == ByzantineRules::default() {
            return Err(arguments.value_error("say how it lies: silent, equivocate, replay or forge"));
        }
        self.world.set_byzantine(who, Some(rules));
        Ok(HostResponse::none())
    }

    pub(super) fn honest(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.machine(arguments)?;
        self.world.set_byzantine(who, None);
        Ok(HostResponse::none())
    }

    pub(super) fn steal(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.machine(arguments)?;
        let disk = self.world.disk(who).map_or_else(MontyObject::none, |disk| {
            files_of(disk.list().map(|name| (name, disk.content(name))))
        });
        let variables = self.world.variables(who).into_iter();
        let variables = variables.map(|one| (MontyObject::string(one.name), to_python(&one.value)));
        Ok(HostResponse::Value(dict([("disk", disk), ("variables", MontyObject::dict(variables))])))
    }
}

/// How a process is to die.
fn read_crash_mode(arguments: &Arguments<'_>) -> Result<CrashMode, PyError> {
    let erases = arguments.word("disk", &[("keep", false), ("erase", true)])?.unwrap_or(false);
    Ok(CrashMode { erases_disk: erases, silent: arguments.flag("silent", false)? })
}

fn unknown_crash_point(word: &str, after: bool) -> String {
    let ops = DiskOp::ALL.map(|op| format!("disk.{}", op.name())).join(", ");
    let synced = if after { ", synced" } else { "" };
    format!("{word:?} is nothing to die of; there is send, receive{synced}, disk, {ops}")
}

/// What was said and does not narrow this trigger.
fn superfluous(arguments: &Arguments<'_>, point: &CrashPoint) -> Option<&'static str> {
    let narrowed: &[&str] = match point {
        CrashPoint::Disk(_) | CrashPoint::Synced => &["file"],
        CrashPoint::Send => &["type", "to"],
        CrashPoint::Receive => &["type"],
    };
    ["type", "to", "file"].into_iter().find(|name| arguments.get(name).is_some() && !narrowed.contains(name))
}
