//! Clues from the way in which a node came to the response that made a promise, or to the one that broke it.

use super::{ClueFacts, StoryCause};
use crate::story::operation::OperationSteps;
use crate::story::steps::SteppedRun;
use trace::{DropReason, EventKind, FaultKind, ProcessId};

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

impl ClueFacts<'_> {
    /// Returns the promise and the symptom, if they are results from two nodes in a run with a fault.
    fn contradiction(&self) -> Option<(OperationSteps, OperationSteps)> {
        let promise = self.failure.promise?;
        let symptom = self.failure.symptom?;
        let are_results = !is_refusal(promise) && !is_refusal(symptom);
        let has_fault = self.has_before(symptom.decision, SteppedRun::is_fault);
        (promise.node != symptom.node && are_results && has_fault).then_some((promise, symptom))
    }
}

pub fn false_refusal(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let promise = facts.failure.promise.filter(|promise| is_refusal(*promise))?;
    let node = facts.run.name(promise.node);
    let text =
        format!("Here {node} refuses a request, which promises that it has no effect. But it takes effect.");
    Some(StoryCause::at(promise.decision, text).about(["error", "code"]))
}

pub fn refusal_after_wait(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let symptom = facts.failure.symptom.filter(|symptom| is_refusal(*symptom))?;
    let is_timer = matches!(facts.run.trigger(symptom.decision), EventKind::Timer { .. });
    let text = format!("Here {} stops waiting, and refuses the request.", facts.run.name(symptom.node));
    (is_timer && facts.failure.promise.is_none()).then(|| StoryCause::at(symptom.decision, text))
}

pub fn wait_for_lost_message(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let request = facts.failure.unanswered_request?;
    // A handler can start a task for the message, so one more step may lie between them.
    let drop = (request..facts.end()).find(|step| {
        matches!(run.trigger(*step), EventKind::Drop { reason: DropReason::Cut | DropReason::Loss, .. })
            && run.causes(*step).take(2).any(|cause| cause == request)
    })?;
    let receiver = run.name(run.received(drop)?.to);
    let text = format!(
        "This request leads to a message that never reaches {receiver}, and gets no response in time."
    );
    Some(StoryCause::at(request, text).about(["await"]))
}

/// In a design in which no response waits for another node, a lone one says nothing.
pub fn lone_promise(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let (promise, symptom) = facts.contradiction()?;
    let mut successes = OperationSteps::all(run).filter(|other| other.error_code.is_none());
    // The larger side of a partition may have decided to go on alone.
    let may_go_on = is_cut_off(run, symptom.node, promise.node, promise.decision);
    let is_unusual =
        promise.is_retry(run) || (!may_go_on && successes.any(|other| other.waits_for_peer(run)));
    let [node, other] = [promise.node, symptom.node].map(|node| run.name(node));
    let text = format!(
        "Here {node} responds, but has heard from no other node since the request. Later, {other} contradicts this response."
    );
    (promise.is_lone(run) && is_unusual).then(|| StoryCause::at(promise.decision, text).about(["reply"]))
}

pub fn stale_response(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let (promise, symptom) = facts.contradiction()?;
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

pub fn single_node(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let symptom = facts.failure.symptom?;
    let is_quiet = (0..facts.end()).flat_map(|step| run.sent(step)).all(|message| run.is_client(message.to));
    // If another handler has made one of the witness's responses, the mistake can as well be there.
    let lines = &run.steps[symptom.decision].lines;
    let mut responses = facts.failure.witness.iter().filter(|step| run.sent(**step).next().is_some());
    let is_one_handler = responses.all(|step| run.steps[*step].lines.iter().any(|line| lines.contains(line)));
    let has_restart = facts.has_before(symptom.decision, SteppedRun::is_restart);
    let text =
        "No node sends a message to another one, and none restarts. This step makes the wrong response.";
    (is_quiet && is_one_handler && !has_restart).then(|| StoryCause::at(symptom.decision, text.to_owned()))
}
