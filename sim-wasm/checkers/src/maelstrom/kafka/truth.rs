//! Whether logs are what they must be: one message an offset, one offset a message, and nothing polled that was not sent.

use super::super::words::response_location;
use super::acts::{Act, Acts, Key, Message, Sent};
use super::cases::{AnomalyExample, Cases, Kind};
use super::logs::{Logs, Place};
use crate::verdict::Location;
use std::collections::BTreeSet;

pub(super) fn judge(acts: &Acts<'_>, logs: &Logs, cases: &mut Cases) {
    for (key, log) in logs.all() {
        for same in log.stands.chunk_by(|a, b| a.offset == b.offset) {
            if let [first, second, ..] = same {
                cases.note(Kind::InconsistentOffsets, || acts.inconsistent(key, first, second));
            }
        }
        let mut by_message: Vec<&Place> = log.stands.iter().collect();
        by_message.sort_by_key(|place| (place.message, place.offset));
        for same in by_message.chunk_by(|a, b| a.message == b.message) {
            if let [first, second, ..] = same {
                cases.note(Kind::Duplicate, || acts.duplicate(key, first, second));
            }
        }
    }
    // A message is told once, however many polled it.
    let mut reported = BTreeSet::new();
    for act in &acts.all {
        for (key, entries) in &act.polled {
            for &(offset, message) in entries {
                if reported.contains(&(*key, message)) {
                    continue;
                }
                if let Some((kind, case)) = acts.wrongly_polled(logs, act, (*key, offset, message)) {
                    reported.insert((*key, message));
                    cases.note(kind, || case);
                }
            }
        }
        precommitted(acts, act, cases);
    }
}

fn precommitted(acts: &Acts<'_>, act: &Act<'_>, cases: &mut Cases) {
    if act.sends.is_empty() || act.polled.is_empty() {
        return;
    }
    let polled: BTreeSet<(Key, Message)> = act
        .polled
        .iter()
        .flat_map(|(key, entries)| entries.iter().map(|(_, message)| (*key, *message)))
        .collect();
    for sent in act.sends.iter().filter(|sent| polled.contains(&(sent.key, sent.message))) {
        cases.note(Kind::PrecommittedRead, || {
            let (txn, message, key) = (acts.describe(act), acts.message(sent.message), acts.key(sent.key));
            let reason = format!(
                "{txn} polled message {message} of key {key}, which the same transaction sends. A poll must only return \
                 messages of committed transactions."
            );
            (reason, act.operation.locations().collect())
        });
    }
}

impl Acts<'_> {
    /// The operation that shows where a message is stored, with what it did: `c1's send stored`, `c2's poll returned`.
    fn source(&self, key: Key, place: &Place) -> String {
        let act = &self.all[place.act];
        let is_sent =
            |sent: &Sent| (sent.key, sent.message, sent.offset) == (key, place.message, Some(place.offset));
        let did = if act.sends.iter().any(is_sent) { "stored" } else { "returned" };
        format!("{} {did}", self.describe(act))
    }

    fn locations(&self, places: [&Place; 2]) -> Vec<Location> {
        places.iter().map(|place| response_location(self.all[place.act].operation)).collect()
    }

    fn inconsistent(&self, key: Key, first: &Place, second: &Place) -> AnomalyExample {
        let reason = format!(
            "Offset {} of key {} holds two messages. {} message {} there, and {} message {}.",
            first.offset,
            self.key(key),
            self.source(key, first),
            self.message(first.message),
            self.source(key, second),
            self.message(second.message)
        );
        (reason, self.locations([first, second]))
    }

    fn duplicate(&self, key: Key, first: &Place, second: &Place) -> AnomalyExample {
        let reason = format!(
            "Message {} of key {} was sent once, but it is in the log twice. {} it at offset {}, and {} it at offset {}.",
            self.message(first.message),
            self.key(key),
            self.source(key, first),
            first.offset,
            self.source(key, second),
            second.offset
        );
        (reason, self.locations([first, second]))
    }

    /// Why a message should not have been polled, if so.
    fn wrongly_polled(
        &self,
        logs: &Logs,
        act: &Act<'_>,
        (key, offset, message): (Key, i64, Message),
    ) -> Option<(Kind, AnomalyExample)> {
        let senders = logs.senders(key, message);
        let polled = || {
            let (poll, message, key) = (self.describe(act), self.message(message), self.key(key));
            format!("{poll} returned message {message} at offset {offset} of key {key}, but")
        };
        let at = response_location(act.operation);
        match (senders.sent.map(|sent| &self.all[sent]), senders.failed.map(|failed| &self.all[failed])) {
            (None, None) => {
                Some((Kind::UnsentRead, (format!("{} no client ever sent it.", polled()), vec![at])))
            }
            (None, Some(failed)) => {
                let reason = format!("{} {} had failed.", polled(), self.describe(failed));
                Some((Kind::AbortedRead, (reason, failed.operation.locations().chain([at]).collect())))
            }
            (Some(sent), _) if self.history.is_timed && at < sent.operation.called => {
                let (who, later) = (self.who(sent), self.history.only_later(sent.operation.called_at));
                let reason = format!("{} {who} sent it {later}.", polled());
                Some((Kind::UnsentRead, (reason, vec![at, sent.operation.called])))
            }
            _ => None,
        }
    }
}
