//! Tells why a request has stayed long at one process.

use super::{StoryTeller, ms_between};
use crate::challenge::ProcessStay;
use crate::challenge::journal::OutageKind;
use trace::{ProcessId, Time, capitalize};

/// With fewer requests ahead of it, the queue isn't what holds a request up.
const AHEAD_MIN: usize = 2;

/// Returns a sentence about the requests of a queue that pass a test, if they are the larger part.
fn about_most(queue: &[&ProcessStay], fact: &str, test: impl Fn(&ProcessStay) -> bool) -> Option<String> {
    match queue.iter().filter(|stay| test(stay)).count() {
        count if count < AHEAD_MIN || 2 * count <= queue.len() => None,
        count if count == queue.len() => Some(format!(" All {count} {fact}.")),
        count => Some(format!(" Of those {}, {count} {fact}.", queue.len())),
    }
}

impl StoryTeller<'_> {
    pub(super) fn waiting_at(&self, process: ProcessId, at: Time) -> Vec<&ProcessStay> {
        let is_waiting = |stay: &&ProcessStay| stay.process == process && stay.begin < at && at < stay.end;
        self.journal.stays.iter().filter(is_waiting).collect()
    }

    pub(super) fn stay_text(&self, stay: &ProcessStay) -> String {
        let place = self.noun(stay.process);
        let tier = self.tier(stay.process);
        let has_outage = |kind| self.journal.outage(kind, stay.process, stay.begin, stay.begin).is_some();
        let ahead = self.waiting_at(stay.process, stay.begin);
        let took = ms_between(stay.begin, stay.end.min(self.run.end));
        if has_outage(OutageKind::Stall) {
            format!("It waits at {place}, which has **stalled**.")
        } else if tier.has_module(&["raft"]) {
            match tier.distance_ms {
                0 => format!("{place} waits **{took}** for a majority."),
                ms => {
                    format!("{place} waits for a majority, and the other machines are **{ms}\u{a0}ms away**.")
                }
            }
        } else if has_outage(OutageKind::Slowness) {
            let wait = match ahead.len() {
                0 => format!(" and needs {took} for it"),
                1 => ", and waits there behind another request".to_owned(),
                count => format!(", and waits there behind {count} others"),
            };
            format!("It goes to {place}, which has become **slow**{wait}.{}", self.answered_pings(stay))
        } else if tier.has_module(&["batch"]) {
            format!("It stays at {place} for **{took}**, until its batch leaves.")
        } else if tier.has_module(&["compute"]) && ahead.len() >= AHEAD_MIN {
            format!(
                "It waits at {place} behind **{} others**.{}",
                ahead.len(),
                self.queue_cause(stay, &ahead)
            )
        } else {
            format!("{place} needs **{took}** for it.")
        }
    }

    /// Tells why a health check hasn't helped.
    fn answered_pings(&self, stay: &ProcessStay) -> String {
        let mut pongs = self.journal.messages.iter().filter(|message| message.kind() == "leader_ok");
        if pongs.any(|pong| pong.from == stay.process && (stay.begin..stay.end).contains(&pong.sent)) {
            format!(" {} still responds to pings.", capitalize(&self.noun(stay.process)))
        } else {
            String::new()
        }
    }

    /// Returns the sentence that best explains a long queue, or an empty text.
    fn queue_cause(&self, own: &ProcessStay, ahead: &[&ProcessStay]) -> String {
        let is_hedged = |stay: &ProcessStay| self.was_noted(stay, "hedged", own.begin);
        self.wasted_work(ahead, own.begin)
            .or_else(|| about_most(ahead, "were sent twice", is_hedged))
            .or_else(|| self.other_queues(own, ahead))
            .unwrap_or_default()
    }

    /// Tells of the requests in a queue whose senders have stopped waiting.
    pub(super) fn wasted_work(&self, queue: &[&ProcessStay], at: Time) -> Option<String> {
        about_most(queue, "have already timed out", |stay| self.was_noted(stay, "timeout", at))
    }

    /// A timeout counts only if it came after this attempt was sent.
    fn was_noted(&self, stay: &ProcessStay, fact: &str, until: Time) -> bool {
        let message = &self.journal.messages[stay.message];
        let since = if fact == "timeout" { message.sent } else { Time::default() };
        let mut notes = message.numbers.iter().flat_map(|number| self.journal.all_notes_of(*number));
        notes.any(|note| note.fact == fact && (since..=until).contains(&note.at))
    }

    /// Compares a queue with the others of its tier. Either all are overloaded, or one key may keep this one busy.
    fn other_queues(&self, own: &ProcessStay, ahead: &[&ProcessStay]) -> Option<String> {
        let length = |process: &ProcessId| self.waiting_at(*process, own.begin).len();
        let is_up =
            |peer: &ProcessId| self.journal.outage(OutageKind::Crash, *peer, own.begin, own.begin).is_none();
        let shortest = self.peers(own.process).into_iter().filter(is_up).min_by_key(length)?;
        if length(&shortest) >= AHEAD_MIN {
            // The picture doesn't count the request that is being handled.
            return Some(format!(
                " Even the shortest queue beside it has {} waiting.",
                length(&shortest) - 1
            ));
        }
        let message = &self.journal.messages[own.message];
        if !self.tier(message.from).has_module(&["shard_by_key"]) {
            return None;
        }
        let key_of = |stay: &ProcessStay| self.journal.messages[stay.message].body.get("key");
        let keys = Vec::from_iter(ahead.iter().map(|stay| key_of(stay)));
        let hot_key = keys.iter().max_by_key(|key| keys.iter().filter(|other| other == key).count())?;
        let fact =
            format!("have **the same key**, so they can't go to {}, which has time", self.noun(shortest));
        about_most(ahead, &fact, |stay| key_of(stay) == *hot_key)
    }
}
