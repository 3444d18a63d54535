//! Tells why a request has stayed long at one process. Every count is that of the queue which the arena draws.

use super::{DraftStep, QueueShare, StoryClaim, StoryTeller};
use crate::challenge::ProcessStay;
use crate::challenge::journal::OutageKind;
use trace::{ProcessId, Time};

/// With fewer requests ahead of it, the queue isn't what holds a request up.
const AHEAD_MIN: usize = 2;

/// Counts the requests of a queue that pass a test, if they are the larger part.
fn most(queue: &[&ProcessStay], test: impl Fn(&ProcessStay) -> bool) -> Option<QueueShare> {
    let count = queue.iter().filter(|stay| test(stay)).count();
    (count >= AHEAD_MIN && 2 * count > queue.len()).then_some(QueueShare { count, of: queue.len() })
}

impl StoryTeller<'_> {
    pub(super) fn stay_step(&self, stay: &ProcessStay) -> DraftStep {
        let step = |claim| DraftStep::new(stay.begin, stay.process, claim);
        let tier = self.tier(stay.process);
        let has_outage = |kind| self.journal.outage(kind, stay.process, stay.begin, stay.begin).is_some();
        let ahead = self.ahead_of(stay);
        let behind = StoryClaim::WaitsBehind { others: ahead.len() };
        let next_word = self.journal.next_word(stay);
        let wait = next_word.map(|message| message.sent.since(stay.begin));
        let is_batched =
            tier.has_module(&["batch"]) && next_word.is_some_and(|message| message.kind() == "append");
        let is_in_raft = tier.has_module(&["raft"]) && tier.count > 1;
        match wait {
            _ if has_outage(OutageKind::Stall) => step(StoryClaim::IsStalled),
            _ if is_in_raft && tier.distance_ms > 0 => {
                step(StoryClaim::WaitsForFarMajority { ms: tier.distance_ms })
            }
            Some(wait) if is_in_raft => step(StoryClaim::WaitsForMajority { wait }),
            _ if tier.has_module(&["compute"]) && has_outage(OutageKind::Slowness) => {
                let needs = wait.map(|wait| StoryClaim::Needs { wait });
                let detail = if ahead.is_empty() { needs } else { Some(behind) };
                step(StoryClaim::IsSlow).and(detail).and(self.answered_pings(stay))
            }
            Some(wait) if is_batched => step(StoryClaim::HoldsBatch { wait }),
            _ if tier.has_module(&["compute"]) && ahead.len() >= AHEAD_MIN => {
                step(behind).and(self.queue_cause(stay, &ahead))
            }
            Some(wait) => step(StoryClaim::Needs { wait }),
            None => step(StoryClaim::NeverFinishes),
        }
    }

    /// A tier that holds orders on purpose has no request that another one must wait for.
    fn ahead_of(&self, stay: &ProcessStay) -> Vec<&ProcessStay> {
        let is_ahead = |other: &&ProcessStay| *other != stay && !self.tier(stay.process).holds_orders();
        self.run.present_at(stay.process, stay.begin).filter(is_ahead).collect()
    }

    /// Describes the queue at the moment of a refusal.
    pub(super) fn full_queue(&self, process: ProcessId, at: Time) -> Vec<StoryClaim> {
        let queue = self.run.queue_at(process, at);
        let others = (queue.len() >= AHEAD_MIN).then_some(StoryClaim::OthersWait { others: queue.len() });
        others.into_iter().chain(self.wasted_work(&queue, at)).collect()
    }

    /// Tells why a health check hasn't helped.
    fn answered_pings(&self, stay: &ProcessStay) -> Option<StoryClaim> {
        let messages = &self.journal.messages[stay.message..];
        let mut during = messages.iter().take_while(|message| message.sent < stay.end);
        during
            .any(|pong| pong.from == stay.process && pong.sent >= stay.begin && pong.kind() == "leader_ok")
            .then_some(StoryClaim::AnswersPings)
    }

    /// Returns the claim that best explains a long queue.
    fn queue_cause(&self, own: &ProcessStay, ahead: &[&ProcessStay]) -> Option<StoryClaim> {
        let is_hedged = |stay: &ProcessStay| self.was_noted(stay, "hedged", own.begin);
        self.wasted_work(ahead, own.begin)
            .or_else(|| most(ahead, is_hedged).map(StoryClaim::WereHedged))
            .or_else(|| self.other_queues(own, ahead))
    }

    /// Tells of the requests in a queue whose senders have stopped waiting.
    fn wasted_work(&self, queue: &[&ProcessStay], at: Time) -> Option<StoryClaim> {
        most(queue, |stay| self.was_noted(stay, "timeout", at)).map(StoryClaim::HaveTimedOut)
    }

    /// A timeout counts only if it came after this attempt was sent.
    fn was_noted(&self, stay: &ProcessStay, fact: &str, until: Time) -> bool {
        let message = &self.journal.messages[stay.message];
        let since = if fact == "timeout" { message.sent } else { Time::default() };
        let mut notes = message.numbers.iter().flat_map(|number| self.journal.all_notes_of(*number));
        notes.any(|note| note.fact == fact && (since..=until).contains(&note.at))
    }

    /// Compares a queue with the others of its tier. Either all are overloaded, or one key may keep this one busy.
    fn other_queues(&self, own: &ProcessStay, ahead: &[&ProcessStay]) -> Option<StoryClaim> {
        let is_up =
            |peer: &ProcessId| self.journal.outage(OutageKind::Crash, *peer, own.begin, own.begin).is_none();
        let peers = self.peers(own.process).into_iter().filter(is_up);
        let idle = peers.min_by_key(|peer| self.run.present_at(*peer, own.begin).count())?;
        if let others @ 1.. = self.run.queue_at(idle, own.begin).len() {
            return Some(StoryClaim::ShortestQueue { others });
        }
        if !self.tier(self.journal.messages[own.message].from).has_module(&["shard_by_key"]) {
            return None;
        }
        let key_of = |stay: &ProcessStay| self.journal.messages[stay.message].body.get("key");
        let keys = Vec::from_iter(ahead.iter().map(|stay| key_of(stay)));
        let hot_key = keys.iter().max_by_key(|key| keys.iter().filter(|other| other == key).count())?;
        most(ahead, |stay| key_of(stay) == *hot_key).map(|share| StoryClaim::ShareKey { share, idle })
    }
}
