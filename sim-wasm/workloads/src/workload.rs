//! The interface between a workload, which generates requests, and a [`crate::Load`], which handles clients,
//! time and the world.

use rand::RngCore;
use trace::{OpOutcome, Time, Value};

/// Maelstrom's timeout for a response. A workload or a plan can override it.
pub const TIMEOUT_DEFAULT: Time = Time::from_ms(5_000);

/// The client for which a workload generates a request.
#[derive(Debug, Clone, Copy)]
pub struct ClientInfo<'a> {
    /// The index among the clients of the load.
    pub index: usize,
    pub client_count: usize,
    pub name: &'a str,
    /// The names of all nodes. The client talks to the one at `index` modulo their number.
    pub nodes: &'a [String],
    /// How often the client has been replaced (see [`Workload::should_replace_client`]).
    pub session: u32,
    pub now: Time,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedRequest {
    /// The body has `type` as its first field and no `msg_id`.
    pub body: Value,
    /// The client waits this long before it sends the request.
    pub delay: Time,
}

impl PlannedRequest {
    #[must_use]
    pub const fn immediate(body: Value) -> Self {
        Self { body, delay: Time::ZERO }
    }
}

/// Generates the requests of clients and reacts to the responses. Requests are bodies without `msg_id`, which
/// the [`crate::Load`] adds.
pub trait Workload: ForkWorkload + Send + std::fmt::Debug {
    /// Returns the request that clients send to every node before the load starts.
    fn setup_request(&self, _client: &ClientInfo<'_>) -> Option<Value> {
        None
    }

    /// Decides whether the client crashes before its next request, so that a new logical client takes over.
    fn should_replace_client(&mut self, _client: &ClientInfo<'_>, _rng: &mut dyn RngCore) -> bool {
        false
    }

    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value;

    /// Handles the outcome of a request, and may return a follow-up request. The same client sends that
    /// before it takes another operation, so the chain of follow-ups must be finite.
    fn on_outcome(
        &mut self,
        _client: &ClientInfo<'_>,
        _request: &Value,
        _outcome: &OpOutcome,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        None
    }

    /// Returns the type of a request without fields, if each client ends with exactly one such request.
    fn final_read_type(&self) -> Option<&'static str> {
        None
    }

    /// Returns whether clients send final requests after the cluster has recovered.
    fn has_final_requests(&self) -> bool {
        self.final_read_type().is_some()
    }

    /// Returns the client's final request number `nth`, counted from 0. Follow-ups from
    /// [`Workload::on_outcome`] are ignored for final requests.
    fn final_request(
        &mut self,
        _client: &ClientInfo<'_>,
        nth: u32,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let read_type = self.final_read_type()?;
        (nth == 0).then(|| PlannedRequest::immediate(body(read_type, [])))
    }

    /// Returns whether requests of this type change nothing, so that every failure counts as definite.
    fn is_read_only(&self, _request_type: &str) -> bool {
        false
    }

    /// Returns how long a client waits for a response.
    fn timeout(&self) -> Time {
        TIMEOUT_DEFAULT
    }

    /// Returns the highest number used so far for values, records or requests that must be unique in a run.
    fn last_unique_number(&self) -> u64 {
        0
    }

    /// Skips the numbers that an earlier workload of the same kind has used.
    fn continue_numbers_after(&mut self, _last: u64) {}
}

/// Copies a workload behind a pointer. Every workload that is `Clone` has this.
pub trait ForkWorkload {
    /// Returns a copy that behaves exactly like the original.
    fn fork(&self) -> Box<dyn Workload>;
}

impl<W: Workload + Clone + 'static> ForkWorkload for W {
    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Workload> {
    fn clone(&self) -> Self {
        (**self).fork()
    }
}

/// Builds a message body with `type` as its first field.
pub(crate) fn body<const N: usize>(message_type: &str, fields: [(&str, Value); N]) -> Value {
    let fields = fields.into_iter().map(|(key, value)| (key.to_owned(), value));
    Value::Map(std::iter::once(("type".to_owned(), Value::text(message_type))).chain(fields).collect())
}

/// Returns the `type` of a body, or an empty string if it has none.
pub(crate) fn type_of(body: &Value) -> &str {
    body.get("type").and_then(Value::as_text).unwrap_or_default()
}

/// Returns the body of the response if the operation succeeded.
pub(crate) fn success_body(outcome: &OpOutcome) -> Option<&Value> {
    match outcome {
        OpOutcome::Ok(payload) => match &**payload {
            trace::Payload::Body(body) => Some(body),
            trace::Payload::Text(_) => None,
        },
        OpOutcome::Refused { .. } | OpOutcome::Unknown { .. } => None,
    }
}

/// Converts an integer to a value, saturating at `i64::MAX`.
pub(crate) fn int(number: impl TryInto<i64>) -> Value {
    Value::Int(number.try_into().unwrap_or(i64::MAX))
}
