//! Finds the step to mark without a reference solution. Each clue is a fact of the run, which the story states.

use super::contrast::Contrast;
use super::selection::{causes, is_fault, is_request, is_restart};
use super::steps::SteppedRun;
use super::value::ValueLife;
use crate::uncaught::is_programming_error;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use trace::{EventKind, ProcessKind};

pub const UNKNOWN_CAUSE: &str =
    "The cause isn't known, so no step is marked. It can be in any step before the failure.";

/// A response is followed back through at most this many steps.
const CHAIN_STEPS_MAX: usize = 8;
/// The steps that run a line share this many points.
const POINTS_PER_LINE: u64 = 1 << 20;

pub struct StoryCause {
    pub step: usize,
    pub text: String,
    /// The lines at fault probably have one of these names.
    pub names: Vec<String>,
    /// From these lines on, only the failing run takes its way.
    pub unique_lines: Vec<u32>,
}

impl StoryCause {
    pub const fn at(step: usize, text: String) -> Self {
        Self { step, text, names: Vec::new(), unique_lines: Vec::new() }
    }

    /// Code reaches `raft.log.entries` by many ways, so only the last name counts.
    pub fn about<'a>(self, variables: impl IntoIterator<Item = &'a str>) -> Self {
        let names = variables.into_iter().filter_map(|path| path.rsplit('.').next()?.split('[').next());
        Self { names: names.map(str::to_owned).collect(), ..self }
    }
}

/// `witness` has the steps that show the failure.
pub fn find(
    run: &SteppedRun,
    (witness, reason): (&[usize], &str),
    life: Option<&ValueLife<'_>>,
    contrast: &Contrast<'_>,
) -> Option<StoryCause> {
    let last = witness.last().copied();
    programming_error(run)
        .or_else(|| life?.cause(contrast))
        .or_else(|| unanswered_request(run, witness))
        .or_else(|| last.is_none().then(|| busiest_sender(run, reason))?)
        .or_else(|| response_without_faults(run, last?))
        .or_else(|| contrast.cause(last.unwrap_or(usize::MAX)))
        .or_else(|| forgetful_restart(run, last?))
}

/// Returns the first step with the most lines that other steps seldom run.
pub fn rarest_step(run: &SteppedRun, steps: impl Iterator<Item = usize>) -> Option<usize> {
    let mut counts = BTreeMap::<u32, u64>::new();
    run.steps.iter().flat_map(|step| &step.lines).for_each(|line| *counts.entry(*line).or_default() += 1);
    let points =
        |step: usize| run.steps[step].lines.iter().map(|line| POINTS_PER_LINE / counts[line]).sum::<u64>();
    steps.filter(|step| points(*step) > 0).max_by_key(|step| (points(*step), Reverse(*step)))
}

/// Most steps between a request and its response only pass something on. This returns the one that does the work.
pub fn deciding_step(run: &SteppedRun, response: usize) -> usize {
    let chain: Vec<usize> =
        [response].into_iter().chain(causes(run, Some(response))).take(CHAIN_STEPS_MAX).collect();
    let length =
        chain.iter().position(|step| is_request(run, *step)).map_or(chain.len(), |request| request + 1);
    rarest_step(run, chain.into_iter().take(length)).unwrap_or(response)
}

fn programming_error(run: &SteppedRun) -> Option<StoryCause> {
    let mut outputs = run
        .steps
        .iter()
        .enumerate()
        .flat_map(|(index, step)| step.outputs.iter().map(move |output| (index, output)));
    outputs.find_map(|(step, output)| {
        let EventKind::ProgramError { message, line, .. } = &run.event(output.index()).kind else {
            return None;
        };
        let cause = StoryCause::at(step, "This step ends with an exception. Mend that first.".to_owned());
        is_programming_error(message, &run.report.trace)
            .then(|| StoryCause { unique_lines: Vec::from_iter(*line), ..cause })
    })
}

fn unanswered_request(run: &SteppedRun, witness: &[usize]) -> Option<StoryCause> {
    let request = *witness.iter().rfind(|step| is_request(run, **step))?;
    let (client, _) = run.received(request)?;
    let is_answered = (request..run.steps.len()).any(|step| run.sent(step).any(|(to, _)| to == client));
    let text = "This request gets no response in time. Look at what its handler waits for.";
    (!is_answered).then(|| StoryCause::at(request, text.to_owned()).about(["await"]))
}

fn busiest_sender(run: &SteppedRun, reason: &str) -> Option<StoryCause> {
    let mut senders = BTreeMap::new();
    for (index, step) in run.steps.iter().enumerate().filter(|(_, step)| !step.lines.is_empty()) {
        let count = run.sent(index).filter(|(to, _)| run.kind(*to) != ProcessKind::Client).count();
        senders.entry(&step.lines).or_insert((0, index)).0 += count;
    }
    let (count, step) = senders.into_values().max_by_key(|(count, step)| (*count, Reverse(*step)))?;
    let is_about_traffic = [" messages", " sent ", " received "].iter().any(|word| reason.contains(word));
    let text = format!("Steps like this one send the most messages: {}.", trace::with_commas(count as u64));
    (is_about_traffic && count > 0).then(|| StoryCause::at(step, text).about(["send", "rpc"]))
}

fn response_without_faults(run: &SteppedRun, last: usize) -> Option<StoryCause> {
    let responds = run.sent(last).any(|(to, _)| run.kind(to) == ProcessKind::Client);
    let text = "This run fails without any fault. This step leads to the last response that the check names, so begin here.";
    (responds && !(0..last).any(|step| run.steps[step].process.is_none() || is_fault(run, step)))
        .then(|| StoryCause::at(deciding_step(run, last), text.to_owned()))
}

/// Prefers the node that shows the failure.
fn forgetful_restart(run: &SteppedRun, last: usize) -> Option<StoryCause> {
    let restarts = (0..last).filter(|step| is_restart(run, *step) && !run.steps[*step].changes.is_empty());
    let step = restarts.max_by_key(|step| run.steps[*step].process == run.steps[last].process)?;
    let node = run.name(run.steps[step].process?);
    Some(
        StoryCause::at(
            step,
            format!("{node} restarts with other values than it had. The cause may be here."),
        )
        .about(["disk"]),
    )
}
