//! The records that a load keeps of its operations, as input for checks.

use crate::workload::{success_body, type_of};
use trace::{EventId, OpId, OpOutcome, ProcessId, Time, Value};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum OperationPurpose {
    /// A request before the load starts. It does not appear in histories.
    Setup,
    /// A regular operation of the load.
    Load,
    /// A request that a client sends in reaction to its previous response.
    FollowUp,
    /// A request after the load has ended, such as a final read.
    Final,
}

/// One operation of a client: a request, its retries and its outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientOperation {
    pub purpose: OperationPurpose,
    /// The ID in the trace, or `None` for a setup request.
    pub op: Option<OpId>,
    pub client: ProcessId,
    /// How often the client had been replaced before (see [`crate::Load`]).
    pub session: u32,
    /// The receiver of the latest attempt.
    pub node: ProcessId,
    /// The request's body, without `msg_id`.
    pub request: Value,
    /// This is earlier than `invoked_at` if no client was idle.
    pub arrived_at: Time,
    /// The time of the first attempt.
    pub invoked_at: Time,
    /// This is `None` for a setup request.
    pub invoke_event: Option<EventId>,
    pub attempts: u32,
    /// This is `None` while the operation is in flight.
    pub completed_at: Option<Time>,
    /// This is `None` for a setup request.
    pub return_event: Option<EventId>,
    /// This is `None` while the operation is in flight.
    pub outcome: Option<OpOutcome>,
    /// A sentence that says how the response violates its schema. The outcome is then `Unknown`.
    pub malformed: Option<String>,
}

impl ClientOperation {
    #[must_use]
    pub fn request_type(&self) -> &str {
        type_of(&self.request)
    }

    /// Returns the body of the response if the operation succeeded.
    #[must_use]
    pub fn response(&self) -> Option<&Value> {
        success_body(self.outcome.as_ref()?)
    }

    #[must_use]
    pub const fn is_ok(&self) -> bool {
        matches!(self.outcome, Some(OpOutcome::Ok(_)))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LoadCounters {
    pub arrived: u64,
    pub started: u64,
    /// The number of arrivals that never started because no client was idle.
    pub skipped: u64,
    /// The number of arrivals that never started because their deadline or the time limit came first.
    pub expired: u64,
    /// The number of requests sent, including retries.
    pub requests: u64,
    /// The number of messages to clients that matched no request in flight.
    pub stale: u64,
}
