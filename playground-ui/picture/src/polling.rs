//! Recognises clients that poll: they repeat a request now and then, and get the same response.

use std::collections::VecDeque;
use trace::{OpId, OpOutcome, Payload, ProcessId, Time, Value};

/// Requests that repeat sooner are load.
const INTERVAL_MIN: Time = Time::from_ms(100);
const REMEMBERED_MAX: usize = 32;

struct RecentRequest<'a> {
    op: OpId,
    at: Time,
    node: ProcessId,
    body: &'a Payload,
    /// Until the response arrives, this is that of the previous poll.
    outcome: Option<&'a OpOutcome>,
}

/// The latest request comes first.
#[derive(Default)]
pub(crate) struct RecentRequests<'a>(VecDeque<RecentRequest<'a>>);

impl<'a> RecentRequests<'a> {
    /// Returns whether the request is new.
    pub fn add_request(&mut self, op: OpId, at: Time, node: ProcessId, body: &'a Payload) -> bool {
        let previous = self.0.iter().find(|known| known.node == node && has_same_content(known.body, body));
        let outcome = previous.filter(|known| at - known.at >= INTERVAL_MIN).and_then(|known| known.outcome);
        self.0.push_front(RecentRequest { op, at, node, body, outcome });
        self.0.truncate(REMEMBERED_MAX);
        outcome.is_none()
    }

    /// Returns whether the response is new. An error or a timeout always is.
    pub fn add_response(&mut self, op: OpId, outcome: &'a OpOutcome) -> bool {
        let request = self.0.iter_mut().find(|known| known.op == op);
        match (request.and_then(|request| request.outcome.replace(outcome)), outcome) {
            (Some(OpOutcome::Ok(previous)), OpOutcome::Ok(body)) => !has_same_content(previous, body),
            _ => true,
        }
    }
}

fn has_same_content(one: &Payload, other: &Payload) -> bool {
    let is_content = |(key, _): &&(String, Value)| key != "msg_id" && key != "in_reply_to";
    match (one, other) {
        (Payload::Body(Value::Map(one)), Payload::Body(Value::Map(other))) => {
            one.iter().filter(is_content).eq(other.iter().filter(is_content))
        }
        _ => one == other,
    }
}
