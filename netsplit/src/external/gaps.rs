//! Finds the parts of a scenario that don't reach a child process, and takes back the verdicts that rest on them.
//!
//! A child has the simulated network, but real files, a real clock and a real CPU. The engine still carries out every
//! call, on a disk and a clock that the child doesn't use.

use python::ScenarioCall;
use std::collections::BTreeSet;
use trace::{
    CheckReport, Diagnostic, EventKind, Origin, Outcome, ProcessKind, ScenarioReport, Severity, Trace, Value,
};

/// The projects give an ordinary disk 1 or 2 ms for a sync, and a slow one at least 10 ms.
const ORDINARY_SYNC_MS_MAX: f64 = 5.0;

const ADVICE: &str = "For a verdict, run a Python file or a WASI module without --real-time.";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RealTimeGap {
    UnsyncedWrites,
    ErasedDisk,
    SlowDisk,
    DiskError,
    DiskOperation,
    DiskContent,
    ClockFault,
    ClockReading,
    CpuSpeed,
    Pause,
    NodeState,
    Connection,
}

impl RealTimeGap {
    /// Completes "Netsplit can't".
    const fn action(self) -> &'static str {
        match self {
            Self::UnsyncedWrites => "lose or tear unsynced writes in a crash",
            Self::ErasedDisk => "erase this program's files",
            Self::SlowDisk => "slow a disk down",
            Self::DiskError => "fill or damage a disk",
            Self::DiskOperation => "act at the moment of a disk operation",
            Self::DiskContent => "measure a node's files and syncs",
            Self::ClockFault => "change a node's clock",
            Self::ClockReading => "know what a node's clock shows",
            Self::CpuSpeed => "change a node's CPU",
            Self::Pause => "freeze a process on Windows",
            Self::NodeState => "read a node's variables",
            Self::Connection => "open a connection to a node",
        }
    }

    fn of_call(call: &ScenarioCall) -> Option<Self> {
        let argument = |name| call.arguments.get(name);
        let number = |name| match argument(name)? {
            Value::Float(number) => Some(*number),
            other => other.as_int().map(|number| number as f64),
        };
        let exceeds = |name, bound| number(name).is_some_and(|number| number > bound);
        let is_at_disk = |name| {
            let point = argument(name).and_then(Value::as_text);
            point.is_some_and(|point| point.starts_with("disk") || point == "synced")
        };
        let changes_nothing = [("ms", 0), ("ppm", 0), ("percent", 100)]
            .into_iter()
            .any(|(name, neutral)| argument(name) == Some(&Value::Int(neutral)))
            || argument("yes") == Some(&Value::Bool(false));
        Some(match call.function {
            _ if changes_nothing => return None,
            "disks.rules" if argument("capacity").is_some() => Self::DiskError,
            "disks.rules" => {
                let is_slow = exceeds("sync_ms", ORDINARY_SYNC_MS_MAX)
                    || exceeds("read_ms", 0.0)
                    || exceeds("write_ms", 0.0);
                return is_slow.then_some(Self::SlowDisk);
            }
            "disks.files" | "disks.durable" | "disks.counters" | "trace.disk_ops" => Self::DiskContent,
            name if name.starts_with("disks.") => Self::DiskError,
            "clock.date" | "clock.read" | "clock.true_time" => Self::ClockReading,
            name if name.starts_with("clock.") => Self::ClockFault,
            "fault.crash" | "fault.pause" if is_at_disk("after") || is_at_disk("before") => {
                Self::DiskOperation
            }
            "wait_for" if argument("disk").or(argument("synced")).is_some() => Self::DiskOperation,
            "fault.pause" if cfg!(windows) => Self::Pause,
            "fault.slow" | "fault.cores" => Self::CpuSpeed,
            "fault.steal" | "view" | "watch" => Self::NodeState,
            "c.connect" => Self::Connection,
            _ => return None,
        })
    }
}

/// The parts of a scenario that a run in real time has left out.
pub struct MissedParts<'a> {
    pub calls: &'a [ScenarioCall],
    /// Whether a crash had its full effect shows only when the node starts again, so no call tells these gaps.
    pub at_restarts: BTreeSet<RealTimeGap>,
}

impl MissedParts<'_> {
    /// Leaves a report without gaps as it is. Otherwise no check passes, and only a failure that a gap can't explain stays.
    pub fn settle(&self, report: &mut ScenarioReport) {
        let ScenarioReport { checks, trace, diagnostics, figures, .. } = report;
        let mut gaps = self.at_restarts.clone();
        gaps.extend(self.calls.iter().filter_map(|call| gap_of(call, trace)));
        if gaps.is_empty() {
            return;
        }
        figures.retain(|figure| !self.may_be_false(&figure.name, trace));
        let actions = Vec::from_iter(gaps.iter().map(|gap| gap.action())).join(", or ");
        let message = format!("this scenario can't pass in real time, where Netsplit can't {actions}");
        diagnostics.push(Diagnostic::new(Severity::Note, Origin::Program, message, Some(ADVICE.to_owned())));
        for check in checks {
            let reason = match &check.outcome {
                Outcome::Pass => format!("it didn't fail, but in real time Netsplit can't {actions}"),
                Outcome::Fail { reason, .. } if let Some(gap) = self.excuse(check, trace) => {
                    format!(
                        "in real time Netsplit can't {}, which may have caused this: {reason}",
                        gap.action()
                    )
                }
                Outcome::Fail { .. } | Outcome::Unknown { .. } => continue,
            };
            check.outcome = Outcome::Unknown { reason };
        }
    }

    /// Returns whether the scenario has made this figure after it read something that isn't the node's.
    fn may_be_false(&self, figure: &str, trace: &Trace) -> bool {
        use RealTimeGap::{ClockReading, DiskContent, NodeState};
        let is_reading = |call| matches!(gap_of(call, trace), Some(DiskContent | ClockReading | NodeState));
        let mut later = self.calls.iter().skip_while(|call| !is_reading(*call));
        later.any(|call| call.function == "figure" && name_in(call) == Some(figure))
    }

    /// Returns a gap that may have made the scenario fail a right program.
    fn excuse(&self, check: &CheckReport, trace: &Trace) -> Option<RealTimeGap> {
        let Outcome::Fail { witness, .. } = &check.outcome else { return None };
        let failure = trace.events.iter().position(
            |event| matches!(&event.kind, EventKind::Violation { check: name, .. } if *name == check.name),
        )?;
        let earlier = || self.calls.iter().filter(|call| call.event_count <= failure);
        // A ready-made check that fails with a witness has judged what the nodes really did.
        let is_ready_made = |call: &ScenarioCall| {
            call.function == "check.NAME" && call.event_count == failure && name_in(call) == Some(&check.name)
        };
        if !witness.is_empty() && earlier().any(is_ready_made) {
            return None;
        }
        earlier().rev().find_map(|call| {
            use RealTimeGap as Gap;
            gap_of(call, trace).filter(|gap| match gap {
                // The run was only easier without these faults.
                Gap::UnsyncedWrites | Gap::ErasedDisk | Gap::SlowDisk => false,
                Gap::ClockFault | Gap::CpuSpeed | Gap::Pause => false,
                // The scenario may expect a response to an error that the node never had.
                Gap::DiskError | Gap::Connection => true,
                // The scenario has seen an empty disk or the like. A later failure with a witness is about messages.
                Gap::DiskOperation | Gap::DiskContent | Gap::ClockReading | Gap::NodeState => {
                    witness.is_empty() || call.at == trace.events[failure].at
                }
            })
        })
    }
}

fn name_in(call: &ScenarioCall) -> Option<&str> {
    call.arguments.get("name").and_then(Value::as_text)
}

/// Services are still simulated, so every call reaches them.
fn gap_of(call: &ScenarioCall, trace: &Trace) -> Option<RealTimeGap> {
    let gap = RealTimeGap::of_call(call)?;
    let name = call.arguments.get("name").or(call.arguments.get("node")).and_then(Value::as_text);
    let target = trace.processes.iter().find(|process| Some(process.name.as_str()) == name);
    target.is_none_or(|process| process.kind == ProcessKind::Node).then_some(gap)
}
