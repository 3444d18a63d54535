//! The story of an old price. It follows the value back to the process that had it first.

use super::{DraftStep, StoryClaim, StoryDraft, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::day::{CHANGING_KEY, RequestKind};
use crate::challenge::journal::JournalMessage;
use trace::ProcessId;

struct PriceChange<'a> {
    request: &'a DayRequest,
    price: u32,
}

impl<'a> StoryTeller<'a> {
    pub(super) fn stale_read(&self, read: &DayRequest) -> StoryDraft<'a> {
        let response = self.first_response(read);
        let price = response.int("value");
        let mut steps = vec![DraftStep::opening(read)];
        let mut reason = None;
        if let Some(change) =
            self.last_change_before(read).filter(|change| price != Some(change.price.into()))
        {
            let confirmation = self.first_response(change.request);
            steps.push(DraftStep::sending(confirmation, StoryClaim::ConfirmsPrice { price: change.price }));
            if let Some(source) = self.later_fill(response, confirmation) {
                steps
                    .push(DraftStep::sending(source, StoryClaim::FillsCache { cache: response.from, price }));
                reason = Some(StoryClaim::RepeatsFill { price });
            } else {
                reason = self.missed_change(read, change.request);
            }
        }
        steps.push(DraftStep::sending(response, reason.unwrap_or(StoryClaim::RespondsWithPrice { price })));
        StoryDraft::new(steps, response.sent)
    }

    fn last_change_before(&self, read: &DayRequest) -> Option<PriceChange<'a>> {
        let is_earlier = |change: &&DayRequest| change.is_served && change.ended <= read.sent;
        let mut earlier = self.run.requests.iter().rev().filter(is_earlier);
        earlier.find_map(|change| match (change.kind, read.kind) {
            (RequestKind::PriceChange { price }, RequestKind::Read { key: CHANGING_KEY }) => {
                Some(PriceChange { request: change, price })
            }
            _ => None,
        })
    }

    /// Tells why the process that has responded didn't have the new price.
    fn missed_change(&self, read: &DayRequest, change: &DayRequest) -> Option<StoryClaim> {
        let response = self.first_response(read);
        let holder = response.from;
        let price = response.int("value");
        let is_earlier =
            |message: &JournalMessage<'_>| message.from == holder && message.sent <= response.sent;
        if self.is_store(holder) {
            // A member of Raft applies a change without a message about it.
            let may_have_it = self.tier(holder).has_module(&["raft"])
                || self.journal.messages_of(change.number).any(is_earlier);
            return (!may_have_it).then_some(StoryClaim::LacksChange { change: change.number, price });
        }
        if self.journal.requests_of(read.number).any(is_earlier) {
            return None;
        }
        Some(match self.bypass(change, holder) {
            Some(through) => StoryClaim::IsBypassed { change: change.number, through, price },
            None => StoryClaim::KeepsPrice { store: self.first_response(change).from, price },
        })
    }

    /// Returns the response from which a cache got its old price, if that was made after the change.
    fn later_fill(
        &self,
        hit: &JournalMessage<'_>,
        confirmation: &JournalMessage<'_>,
    ) -> Option<&'a JournalMessage<'a>> {
        let key_of = |response: &JournalMessage<'_>| self.journal.messages[response.asked?].body.get("key");
        let is_fill = |message: &&JournalMessage<'_>| {
            let has_arrived = message.to == hit.from && message.arrived.is_some_and(|at| at <= hit.sent);
            has_arrived
                && message.kind() == "read_ok"
                && key_of(message) == key_of(hit)
                && message.int("value") == hit.int("value")
        };
        let source = self.journal.origin(self.journal.messages.iter().rfind(is_fill)?);
        (source.sent >= confirmation.sent).then_some(source)
    }

    /// Returns the process that the change has passed instead of this one.
    fn bypass(&self, change: &DayRequest, holder: ProcessId) -> Option<ProcessId> {
        let arrived = self.journal.requests_of(change.number).filter(|message| message.arrived.is_some());
        let receivers = Vec::from_iter(arrived.map(|message| message.to));
        let beside = receivers.iter().find(|other| self.tier_number(**other) == self.tier_number(holder));
        beside.copied().filter(|_| !receivers.contains(&holder))
    }
}
