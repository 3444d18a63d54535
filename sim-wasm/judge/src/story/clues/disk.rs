//! Clues from crashes. The simulator knows which changes weren't synced, and which of them a crash lost.

use super::{ClueFacts, StoryCause};
use crate::story::steps::SteppedRun;
use crate::story::value::ValuePlace;
use std::collections::VecDeque;
use trace::{DiskFault, DiskOp, EventKind, FaultKind, ProcessId};

/// Changes to a file that a crash lost.
struct LostWrite<'a> {
    node: &'a str,
    file: &'a str,
    /// The node's steps from the first of these changes to the crash.
    steps: Vec<usize>,
}

impl LostWrite<'_> {
    fn first_step_with(&self, run: &SteppedRun, operations: &[DiskOp]) -> Option<usize> {
        self.steps.iter().copied().find(|step| uses_disk(run, *step, operations))
    }

    fn has_sync(&self, run: &SteppedRun) -> bool {
        self.first_step_with(run, &[DiskOp::Sync]).is_some()
            || self.steps.iter().any(|step| ends_sync(run, *step))
    }
}

const WRITES: &[DiskOp] = &[DiskOp::Append, DiskOp::Write];

fn uses_disk(run: &SteppedRun, step: usize, operations: &[DiskOp]) -> bool {
    let mut outputs = run.steps[step].outputs.iter().map(|output| &run.event(*output).kind);
    outputs.any(|output| matches!(output, EventKind::Disk { op, .. } if operations.contains(op)))
}

fn ends_sync(run: &SteppedRun, step: usize) -> bool {
    matches!(run.trigger(step), EventKind::Synced { .. })
}

/// Returns a position in the steps of one node. A sync covers only the changes before its start, and syncs end in order.
fn start_of_last_finished_sync(run: &SteppedRun, steps: &[usize], name: &str) -> Option<usize> {
    let mut pending = VecDeque::new();
    let mut finished = None;
    for (position, step) in steps.iter().enumerate() {
        match run.trigger(*step) {
            EventKind::Start { .. } => {
                pending.clear();
                finished = position.checked_sub(1);
            }
            EventKind::Synced { file, .. } if file == name => finished = pending.pop_front().or(finished),
            _ => {}
        }
        for output in &run.steps[*step].outputs {
            if matches!(&run.event(*output).kind, EventKind::Disk { op: DiskOp::Sync, file, .. } if file == name)
            {
                pending.push_back(position);
            }
        }
    }
    finished
}

struct CrashStep {
    step: usize,
    process: ProcessId,
}

impl ClueFacts<'_> {
    /// No sync protects a disk that is erased, so such a run has no clue of this module.
    fn crashes(&self) -> Vec<CrashStep> {
        let mut crashes = Vec::new();
        for step in 0..self.end() {
            match self.run.trigger(step) {
                EventKind::Kill { process } => crashes.push(CrashStep { step, process: *process }),
                EventKind::FaultStart { kind: FaultKind::Disk { detail: DiskFault::Erased, .. }, .. } => {
                    return Vec::new();
                }
                _ => {}
            }
        }
        crashes
    }

    fn lost_writes(&self) -> Vec<LostWrite<'_>> {
        let run = self.run;
        let mut writes = Vec::new();
        for CrashStep { step: crash, process } in self.crashes() {
            for file in &run.steps[crash].lost_files {
                let mut steps = run.steps_of(process, 0..crash);
                let last_clean =
                    steps.iter().rposition(|step| !run.steps[*step].unsynced_files.contains(file));
                let last_safe = last_clean.max(start_of_last_finished_sync(run, &steps, file));
                let start = last_safe.map_or(0, |position| position + 1);
                writes.push(LostWrite { node: run.name(process), file, steps: steps.split_off(start) });
            }
        }
        writes
    }

    /// A node may respond about one value while it writes another one.
    fn may_have_value(&self, write: &LostWrite<'_>) -> bool {
        let Some(life) = &self.life else { return true };
        let file = ValuePlace::File(write.file.to_owned());
        life.moves.iter().any(|next| write.steps.contains(&next.step) && next.gained.contains(&file))
    }

    /// Returns whether a step responds to the message that brings the data of a lost write.
    fn acknowledges_data(&self, step: usize) -> bool {
        let Some(message) = self.run.received(step) else { return false };
        let brings_data = match &self.life {
            Some(life) => life.value.is_in(message.payload),
            None => uses_disk(self.run, step, WRITES),
        };
        brings_data && self.run.sent(step).any(|response| response.to == message.from)
    }
}

pub fn early_rename(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    facts.lost_writes().iter().find_map(|write @ LostWrite { node, file, .. }| {
        let step = write.first_step_with(facts.run, &[DiskOp::Rename])?;
        let text = format!(
            "Here {node} renames a file while `{file}` isn't synced. A crash then loses the new content."
        );
        Some(StoryCause::at(step, text).about(["rename", "replace", "disk"]))
    })
}

pub fn missing_sync(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let promise = facts.failure.promise?;
    facts.lost_writes().iter().find_map(|write @ LostWrite { node, file, steps }| {
        let step = write.first_step_with(run, WRITES)?;
        let goes_on =
            steps.iter().any(|later| *later <= promise.response && run.sent(*later).next().is_some());
        let text =
            format!("Here {node} changes `{file}`, and starts no sync. A crash then loses the change.");
        (goes_on && !write.has_sync(run)).then(|| StoryCause::at(step, text).about(["disk"]))
    })
}

pub fn response_before_sync(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let promise = facts.failure.promise.map(|promise| promise.decision);
    let mut writes = facts.lost_writes();
    writes.retain(|write| write.has_sync(facts.run) && facts.may_have_value(write));
    // The broken promise itself says more than an acknowledgement between nodes.
    writes.sort_by_key(|write| promise.is_none_or(|step| !write.steps.contains(&step)));
    writes.iter().find_map(|LostWrite { node, file, steps }| {
        // A step at the end of a sync may respond for that sync, while it writes the next change.
        let promise = promise.filter(|step| steps.contains(step) && !ends_sync(facts.run, *step));
        let step = promise.or_else(|| steps.iter().copied().find(|step| facts.acknowledges_data(*step)))?;
        let text = format!(
            "Here {node} responds while a change to `{file}` isn't synced. A crash then loses that change."
        );
        Some(StoryCause::at(step, text).about(["reply", "send", "sync"]))
    })
}

/// The records behind a torn one are unreadable after the next restart.
pub fn kept_torn_write(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    facts.crashes().into_iter().find_map(|CrashStep { step: crash, process }| {
        let file = run.steps[crash].torn_files.first()?;
        let later = run.steps_of(process, crash..facts.end());
        let length = later.iter().skip(1).position(|step| run.is_restart(*step))? + 1;
        let incarnation = &later[..length];
        let uses = |operations| incarnation.iter().any(|step| uses_disk(run, *step, operations));
        let repairs = uses(&[DiskOp::Truncate, DiskOp::Write, DiskOp::Delete]);
        let text = format!(
            "The crash has torn a write to `{file}`. {} leaves the torn bytes there, and goes on appending.",
            run.name(process)
        );
        (uses(&[DiskOp::Append]) && !repairs).then(|| StoryCause::at(later[0], text).about(["disk", "break"]))
    })
}
