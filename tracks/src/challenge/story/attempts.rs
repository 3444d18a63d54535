//! The steps in which a process stops waiting for a response, or sends a request again.

use super::{DraftStep, StoryClaim, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::journal::{JournalMessage, OutageKind};
use trace::{ProcessId, Time};

/// A timer is set in seconds, so it can end this much before its whole ms.
const TIMER_ROUNDING: Time = Time(2);

/// Two attempts of one process, in the order of their sending.
#[derive(Clone, Copy)]
pub(super) struct AttemptPair<'a> {
    pub first: &'a JournalMessage<'a>,
    pub second: &'a JournalMessage<'a>,
}

impl<'a> StoryTeller<'a> {
    /// Returns what a process has sent to the next tier. A read that goes to all shards at once is one attempt.
    pub(super) fn attempts(&self, request: &DayRequest, sender: ProcessId) -> Vec<&'a JournalMessage<'a>> {
        let is_attempt = |message: &&JournalMessage<'_>| message.from == sender && !self.is_store(sender);
        let sent = self.journal.requests_of(request.number).filter(is_attempt);
        let mut attempts = Vec::from_iter(sent.filter(|message| message.kind() != "copy"));
        attempts.dedup_by_key(|attempt| attempt.sent);
        attempts
    }

    pub(super) fn timeout_ms(&self, process: ProcessId) -> Option<u32> {
        self.tier(process).option("timeout", "ms")
    }

    /// Returns the step in which the sender stops waiting for this attempt.
    pub(super) fn timeout_step(
        &self,
        request: &DayRequest,
        attempt: &JournalMessage<'_>,
    ) -> Option<DraftStep> {
        let due = attempt.sent + Time::from_ms(self.timeout_ms(attempt.from)?.into()) - TIMER_ROUNDING;
        let mut notes = self.journal.notes_of(request.number, "timeout");
        let note = notes.find(|note| note.process == attempt.from && note.at >= due)?;
        let wait = note.at.since(attempt.sent);
        let step = DraftStep::new(note.at, note.process, StoryClaim::TimesOut { wait });
        let has_crashed =
            self.journal.outage(OutageKind::Crash, attempt.from, attempt.sent, note.at).is_some();
        (!has_crashed && !self.is_answered(attempt, note.at)).then_some(step)
    }

    /// Returns whether the response has arrived before this time.
    fn is_answered(&self, attempt: &JournalMessage<'_>, before: Time) -> bool {
        self.journal.response_to(attempt).and_then(|response| response.arrived).is_some_and(|at| at < before)
    }

    /// Says in which way the second attempt came about.
    pub(super) fn repetition(&self, request: &DayRequest, pair: AttemptPair<'_>) -> StoryClaim {
        let AttemptPair { first, second } = pair;
        let to = second.to;
        let mut hedges = self.journal.notes_of(request.number, "hedged");
        let is_hedged = hedges.any(|note| note.process == second.from && note.at == second.sent);
        if self.journal.outage(OutageKind::Crash, second.from, first.sent, second.sent).is_some() {
            StoryClaim::RestartsAndResends { to }
        } else if is_hedged && !self.is_answered(first, second.sent) {
            StoryClaim::Hedges { to }
        } else {
            StoryClaim::Retries { to }
        }
    }
}
