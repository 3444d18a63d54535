//! Clues from the way in which a node came to the response that made a promise, or to the one that broke it.

use super::{ClueFacts, StoryCause};
use crate::story::operation::OperationSteps;
use crate::story::steps::SteppedRun;
use trace::{EventKind, FaultKind, ProcessId};

/// These errors promise that the request has no effect: temporarily unavailable, abort, and conflict.
const REFUSALS: [i64; 3] = [11, 14, 30];

fn is_refusal(operation: OperationSteps) -> bool {
    operation.error_code.is_some_and(|code| REFUSALS.contains(&code))
}

/// Returns how many links of a node are cut at a step.
fn cut_link_count(run: &SteppedRun, node: ProcessId, step: usize) -> usize {
    let mut count = 0;
    for start in 0..step {
        if let EventKind::FaultStart { kind: FaultKind::Cut { links }, .. } = run.trigger(start)
            && run.end_of_fault(start).is_none_or(|end| end > step)
        {
            count += links.iter().filter(|(from, to)| *from == node || *to == node).count();
        }
    }
    count
}

/// Returns whether a partition has put a node on a smaller side than another one.
fn is_cut_off(run: &SteppedRun, node: ProcessId, other: ProcessId, step: usize) -> bool {
    cut_link_count(run, node, step) > cut_link_count(run, other, step)
}

struct ContradictingResults {
    promise: OperationSteps,
    symptom: OperationSteps,
}

impl ClueFacts<'_> {
    /// Returns the promise and the symptom, if they are results from two nodes in a run with a fault.
    fn contradiction(&self) -> Option<ContradictingResults> {
        let promise = self.failure.promise?;
        let symptom = self.failure.symptom?;
        let are_results = !is_refusal(promise) && !is_refusal(symptom);
        let has_fault = self.has_before(symptom.decision, SteppedRun::is_fault);
        (promise.node != symptom.node && are_results && has_fault)
            .then_some(ContradictingResults { promise, symptom })
    }
}

pub fn refusal_after_wait(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let symptom = facts.failure.symptom.filter(|symptom| is_refusal(*symptom))?;
    let is_timer = matches!(facts.run.trigger(symptom.decision), EventKind::Timer { .. });
    let text = format!("Here {} stops waiting, and refuses the request.", facts.run.name(symptom.node));
    (is_timer && facts.failure.promise.is_none()).then(|| StoryCause::at(symptom.decision, text))
}

pub fn stale_response(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let ContradictingResults { promise, symptom } = facts.contradiction()?;
    let had_to_ask =
        promise.waits_for_peer(run) || is_cut_off(run, symptom.node, promise.node, symptom.decision);
    // After a restart, a node can also be out of date because it has lost its data.
    if !symptom.is_lone(run) || !had_to_ask || facts.has_before(symptom.decision, SteppedRun::is_restart) {
        return None;
    }
    let since_request = run.steps_of(symptom.node, promise.arrival..symptom.decision);
    let mut messages = since_request.into_iter().filter_map(|step| run.received(step));
    let has_news = messages
        .any(|message| message.from == promise.node && message.send > run.steps[promise.arrival].event);
    let [node, other] = [symptom.node, promise.node].map(|node| run.name(node));
    let text = format!(
        "Here {node} responds from its own state. It has no news from {other}, which has made the promise."
    );
    (!has_news).then(|| StoryCause::at(symptom.decision, text).about(["reply"]))
}
