//! The steps in which a message is lost, or in which a process turns a request away.

use super::{DraftStep, MessageCargo, StoryClaim, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::journal::{JournalMessage, NEVER, OutageKind};
use std::ops::RangeInclusive;
use trace::{DropReason, Time, Value};

impl StoryTeller<'_> {
    pub(super) fn loss_step(&self, message: &JournalMessage<'_>) -> Option<DraftStep> {
        let loss = message.lost?;
        let JournalMessage { event: sent, from, to, .. } = *message;
        let cargo = match message.kind() {
            _ if !message.is_request() => MessageCargo::Response,
            "copy" => MessageCargo::Copy,
            _ => MessageCargo::Request,
        };
        let is_down = loss.reason == DropReason::ReceiverDown;
        assert!(is_down || loss.reason == DropReason::Cut, "a day has no other way to lose a message");
        let step = if is_down {
            DraftStep::new(loss.at, to, StoryClaim::IsDown { sent, from, cargo })
        } else {
            DraftStep::new(loss.at, from, StoryClaim::IsCutOff { sent, to, cargo })
        };
        let tier = self.tier(to);
        Some(match cargo {
            MessageCargo::Request if is_down && tier.shares_power && tier.count > 1 => {
                step.and([StoryClaim::SharesPower])
            }
            MessageCargo::Request => step.and(self.unused_spare(message)),
            MessageCargo::Response | MessageCargo::Copy => step,
        })
    }

    /// Names a process beside the receiver if the sender uses none of them. Another shard is no spare.
    fn unused_spare(&self, message: &JournalMessage<'_>) -> Option<StoryClaim> {
        let sender = message.from;
        let spares = self.peers(message.to);
        let spare = *spares.first()?;
        let can_choose = self.tier_number(sender) > 0
            && !spares.contains(&sender)
            && !self.tier(sender).has_module(&["shard_by_key"]);
        let mut requests = self.journal.messages.iter().filter(|other| !other.numbers.is_empty());
        let uses_one = requests.any(|other| other.from == sender && spares.contains(&other.to));
        (can_choose && !uses_one).then_some(StoryClaim::IgnoresSpare { sender, spare })
    }

    /// Returns the step in which a message was lost, or in which its receiver crashed without having responded.
    pub(super) fn mishap_step(&self, message: &JournalMessage<'_>) -> Option<DraftStep> {
        self.loss_step(message).or_else(|| {
            let arrived = message.arrived.filter(|_| message.is_request() && message.response.is_none())?;
            let crash = self.journal.outage(OutageKind::Crash, message.to, arrived, NEVER)?;
            Some(DraftStep::new(crash.begin, message.to, StoryClaim::CrashesUnanswered))
        })
    }

    /// Returns the last step of this time in which a module has turned the request away.
    pub(super) fn refusal(&self, request: &DayRequest, during: RangeInclusive<Time>) -> Option<DraftStep> {
        let notes = self.journal.all_notes_of(request.number).iter().rev();
        notes.filter(|note| during.contains(&note.at)).find_map(|note| {
            let step = |claim| DraftStep::new(note.at, note.process, claim);
            match note.fact {
                "refused" => Some(step(StoryClaim::Refuses).and(self.full_queue(note.process, note.at))),
                "expired" => Some(step(StoryClaim::DropsExpired)),
                "sold out" => Some(step(StoryClaim::IsSoldOut).and(self.seats_elsewhere(note))),
                _ => None,
            }
        })
    }
}

/// `raft-kv` writes no notes, but its errors have a text.
pub(super) fn raft_error(error: &JournalMessage<'_>) -> Option<DraftStep> {
    let text = error.body.get("text")?.as_text()?.to_owned();
    let has_no_leader = error.body.get("leader") == Some(&Value::Null);
    let claim =
        if has_no_leader { StoryClaim::KnowsNoLeader } else { StoryClaim::RespondsWithError { text } };
    Some(DraftStep::sending(error, claim))
}
