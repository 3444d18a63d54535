//! The check `echo`: every response must contain the value of its request.
//!
//! Every check has this form: a constant that describes it, and a pure function from evidence to a finding. The
//! function sees only the history, so it judges a simulated run and a file from a real system alike.
//!
//! It can end in four ways:
//!
//! - It fails, with a sentence for the learner and a witness. The witness here is the first wrong call and its
//!   return.
//! - It passes, if at least one call succeeded and no response was wrong.
//! - It is unknown if no call succeeded. Otherwise a node that never responds would pass.
//! - The evidence is malformed, and the caller decides whose fault that is. In a scenario, a response without `echo` fails
//!   the check, but a call of another function is the scenario's error.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::Settings;
use trace::Value;

/// The results list at most this many wrong responses.
const ERRORS_MAX: usize = 32;

/// `docs/checks.md` is generated from the description, so it must state every rule that `run` applies.
pub(super) const ECHO: Check = Check {
    name: "echo",
    needs: EvidenceKind::History,
    settings: &[],
    description: "Every response to `echo` contains the value that the client sent. Values are compared as JSON: the order of \
           a map's keys doesn't matter, but 1, 1.0 and \"1\" are three different values. Only calls that succeeded are \
           judged.\n\n\
           The verdict is unknown if no call succeeded.\n\n\
           Results: `error_count` is the number of wrong responses. `errors` lists the first 32 of them, each with \
           `process`, `sent` and `given`.\n\n\
           Source: Maelstrom's workload `echo`.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, _settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let mut response_count = 0_usize;
    let mut mismatches: Vec<EchoMismatch<'_>> = Vec::new();
    for operation in &evidence.history.operations {
        if operation.function != "echo" {
            return Err(operation.unknown_function(&["echo"]));
        }
        let sent = operation.required_argument("echo")?;
        // A call that failed or timed out has no value to compare. A fault can cause that, so it isn't a mistake.
        let Some(received) = operation.response_field("echo")? else { continue };
        response_count += 1;
        if sent != received {
            mismatches.push(EchoMismatch { operation, sent, received });
        }
    }
    let finding = match mismatches.first() {
        Some(first) => Finding::fail(
            first.describe(&evidence.history, mismatches.len()),
            first.operation.locations().collect(),
        ),
        None if response_count == 0 => {
            Finding::unknown("no `echo` call succeeded, so there is nothing to judge")
        }
        None => Finding::pass(),
    };
    let errors =
        mismatches.iter().take(ERRORS_MAX).map(|mismatch| mismatch.to_value(&evidence.history)).collect();
    Ok(finding.with("errors", Value::List(errors)).with("error_count", int_value(mismatches.len())))
}

struct EchoMismatch<'a> {
    operation: &'a Operation,
    sent: &'a Value,
    received: &'a Value,
}

impl EchoMismatch<'_> {
    fn describe(&self, history: &History, count: usize) -> String {
        let call = history.describe(self.operation);
        let others = match count {
            1 => String::new(),
            2 => " 1 other response is wrong too.".to_owned(),
            _ => format!(" {} other responses are wrong too.", count - 1),
        };
        format!("{call} returned {} (expected {}, the value that it sent).{others}", self.received, self.sent)
    }

    fn to_value(&self, history: &History) -> Value {
        Value::map([
            ("process", Value::text(history.process(self.operation))),
            ("sent", self.sent.clone()),
            ("given", self.received.clone()),
        ])
    }
}
