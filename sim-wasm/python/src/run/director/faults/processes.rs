//! Process faults: crashes, restarts, pauses, slow CPUs, Byzantine behaviour and data theft.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::snapshot::{ObjectForm, to_plain_data};
use crate::interpreter::values::to_python;
use crate::run::arguments::Arguments;
use crate::run::director::evidence::queries::{dict, files_to_python};
use crate::run::director::host::DirectorHost;
use engine::{ByzantineRules, CrashMode, Trigger, TriggerAction, World};
use monty_types::MontyObject;
use trace::{DiskOp, ProcessId, Value};

/// The operation at which a planned crash or pause happens.
#[derive(Debug, Clone, PartialEq, Eq)]
enum FaultPoint {
    Disk(Option<DiskOp>),
    Send,
    Receive,
    Synced,
}

/// A stolen value that JSON can't hold becomes a text of about this length.
const STOLEN_CHARS_MAX: usize = 4_000;

impl FaultPoint {
    fn parse(name: &str) -> Option<Self> {
        match name {
            "disk" => Some(Self::Disk(None)),
            "send" => Some(Self::Send),
            "receive" => Some(Self::Receive),
            "synced" => Some(Self::Synced),
            _ => parse_disk_op(name.strip_prefix("disk.")?).map(|op| Self::Disk(Some(op))),
        }
    }
}

pub(crate) fn parse_disk_op(name: &str) -> Option<DiskOp> {
    DiskOp::ALL.into_iter().find(|op| op.name() == name)
}

/// Lists the disk operations for an error message.
pub(crate) fn disk_op_names() -> String {
    DiskOp::ALL.map(DiskOp::name).join(", ")
}

impl DirectorHost<'_> {
    pub(crate) fn apply_to_target(
        &mut self,
        arguments: &Arguments<'_>,
        action: fn(&mut World, ProcessId),
    ) -> HostResult {
        let process = self.fault_target(arguments)?;
        action(self.world, process);
        Ok(HostResponse::none())
    }

    pub(crate) fn kill(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.fault_target(arguments)?;
        let crash_mode = read_crash_mode(arguments)?;
        self.world.kill_with(process, crash_mode);
        Ok(HostResponse::none())
    }

    pub(crate) fn power_cut(&mut self, arguments: &Arguments<'_>) -> HostResult {
        for process in self.process_list_argument(arguments, "names")? {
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

    pub(crate) fn restart(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.fault_target(arguments)?;
        if let Some(program) = arguments.optional_text("program")? {
            if !self.is_down(process) {
                let name = arguments.text("name")?;
                return Err(arguments
                    .value_error(format!("{name} runs: kill it before it starts with another program")));
            }
            self.install(arguments, process, program)?;
        }
        self.world.restart(process);
        Ok(HostResponse::none())
    }

    pub(crate) fn schedule_crash(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        let crash_mode = read_crash_mode(arguments)?;
        self.plan_fault(arguments, process, TriggerAction::Kill(process, crash_mode))
    }

    pub(crate) fn pause(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if ["after", "before", "nth", "type", "to", "file"].iter().all(|name| arguments.get(name).is_none()) {
            return self.apply_to_target(arguments, World::pause);
        }
        let process = self.hardware_target(arguments)?;
        self.plan_fault(arguments, process, TriggerAction::Pause(process))
    }

    fn plan_fault(
        &mut self,
        arguments: &Arguments<'_>,
        process: ProcessId,
        action: TriggerAction,
    ) -> HostResult {
        let fault = if matches!(action, TriggerAction::Pause(_)) { "pause" } else { "crash" };
        let (after, point_name) =
            match (arguments.optional_text("after")?, arguments.optional_text("before")?) {
                (Some(name), None) => (true, name),
                (None, Some(name)) => (false, name),
                _ => {
                    let message = format!("name the {fault} point in either `after` or `before`");
                    return Err(arguments.value_error(message));
                }
            };
        let point = FaultPoint::parse(point_name).filter(|point| after || *point != FaultPoint::Synced);
        let point = point.ok_or_else(|| arguments.value_error(unknown_point(fault, point_name, after)))?;
        let nth = arguments.count("nth", 1, u32::MAX)?.unwrap_or(1);
        let file = arguments.optional_text("file")?.map(str::to_owned);
        let kind = arguments.optional_text("type")?.map(str::to_owned);
        let to = self.optional_process_argument(arguments, "to")?;
        if let Some(name) = inapplicable_filter(arguments, &point) {
            return Err(arguments.value_error(format!("`{name}` doesn't apply to {point_name:?}")));
        }
        let trigger = match (point, action) {
            (FaultPoint::Disk(op), TriggerAction::Kill(_, crash_mode)) => {
                self.world.kill_at_disk(process, op, file, nth, after, crash_mode);
                return Ok(HostResponse::none());
            }
            (FaultPoint::Disk(op), _) => Trigger::Disk { process: Some(process), op, file },
            (FaultPoint::Send, _) => Trigger::Sent { from: Some(process), to, kind },
            (FaultPoint::Receive, _) => Trigger::Delivered { from: None, to: Some(process), kind },
            (FaultPoint::Synced, _) => Trigger::Synced { process: Some(process), file },
        };
        self.world.add_trigger(trigger, nth, false, !after, action);
        Ok(HostResponse::none())
    }

    pub(crate) fn set_speed(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        let percent = arguments.count("percent", 1, 1_000)?;
        self.world.set_speed(process, percent.unwrap_or(100));
        Ok(HostResponse::none())
    }

    pub(crate) fn set_cores(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        let cores = arguments.count("n", 1, 1_000)?;
        self.world.set_cores(process, cores.unwrap_or(1) as usize);
        Ok(HostResponse::none())
    }

    pub(crate) fn set_byzantine(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        let rules = ByzantineRules {
            silent: arguments.probability("silent")?,
            equivocate: arguments.probability("equivocate")?,
            replay: arguments.probability("replay")?,
            forge: arguments.probability("forge")?,
        };
        if rules == ByzantineRules::default() {
            return Err(
                arguments.value_error("choose at least one behaviour: silent, equivocate, replay or forge")
            );
        }
        self.world.set_byzantine(process, Some(rules));
        Ok(HostResponse::none())
    }

    pub(crate) fn set_honest(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        self.world.set_byzantine(process, None);
        Ok(HostResponse::none())
    }

    pub(crate) fn steal(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.hardware_target(arguments)?;
        let disk = self.world.disk(process).map_or_else(MontyObject::none, |disk| {
            files_to_python(disk.list().map(|name| (name, disk.content(name))))
        });
        let snapshot = self.world.variables(process);
        let variables = snapshot.iter().flat_map(|snapshot| snapshot.root().fields());
        let variables = if arguments.flag("json", true)? {
            to_python(&Value::map(
                variables.map(|(name, value)| (name, value.to_json_or_text(STOLEN_CHARS_MAX))),
            ))
        } else {
            to_plain_data(variables, ObjectForm::Text).object
        };
        Ok(HostResponse::Value(dict([("disk", disk), ("variables", variables)])))
    }
}

fn read_crash_mode(arguments: &Arguments<'_>) -> Result<CrashMode, PyError> {
    let erases_disk = arguments.choice("disk", &[("keep", false), ("erase", true)])?.unwrap_or(false);
    Ok(CrashMode { erases_disk, silent: arguments.flag("silent", false)? })
}

fn unknown_point(fault: &str, name: &str, after: bool) -> String {
    let ops = DiskOp::ALL.map(|op| format!("disk.{}", op.name())).join(", ");
    let synced = if after { ", synced" } else { "" };
    format!("{name:?} is not a {fault} point. Available: send, receive{synced}, disk, {ops}")
}

/// Returns a filter argument that was passed but doesn't apply to this point.
fn inapplicable_filter(arguments: &Arguments<'_>, point: &FaultPoint) -> Option<&'static str> {
    let filters: &[&str] = match point {
        FaultPoint::Disk(_) | FaultPoint::Synced => &["file"],
        FaultPoint::Send => &["type", "to"],
        FaultPoint::Receive => &["type"],
    };
    ["type", "to", "file"].into_iter().find(|name| arguments.get(name).is_some() && !filters.contains(name))
}
