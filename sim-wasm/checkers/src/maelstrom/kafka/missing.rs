//! Messages that were acknowledged and that nobody ever polled: lost when somebody read past them, unseen when somebody
//! looked for them in the end.

use super::super::words::{int, response_location};
use super::acts::{Act, Acts, Key, Map, Sent};
use super::cases::{AnomalyExample, Cases, Kind};
use super::logs::Logs;
use crate::verdict::Location;
use trace::Value;

/// Of one key, the final polls that asked for it: when each was called, from where on it asked, and which act it is.
type Looks = Vec<(Location, i64, usize)>;

/// Judges; gives how many messages of each key were never polled.
pub(super) fn judge(acts: &Acts<'_>, logs: &Logs, cases: &mut Cases) -> Value {
    let finals = Finals::of(acts);
    let mut unseen: Map<Key, usize> = Map::default();
    for act in &acts.all {
        for sent in &act.sends {
            let Some(offset) = sent.offset.filter(|_| !logs.is_polled(sent.key, sent.message)) else {
                continue;
            };
            *unseen.entry(sent.key).or_default() += 1;
            let highest = logs.log(sent.key).and_then(|log| log.highest);
            if let Some((past, reader)) = highest.filter(|(highest, _)| offset <= *highest) {
                cases.note(Kind::LostWrite, || acts.lost((act, sent, offset), (&acts.all[reader], past)));
            }
            let after = if acts.history.is_timed { response_location(act.operation) } else { Location(0) };
            if let Some(poll) = finals.find_covering(sent.key, offset, after) {
                cases.note(Kind::Unseen, || acts.unseen((act, sent, offset), &acts.all[poll]));
            }
        }
    }
    Value::Map(unseen.iter().map(|(key, count)| (acts.key_name(*key).to_owned(), int(*count))).collect())
}

/// The final polls.
struct Finals {
    /// Those that named no offsets.
    of_all: Looks,
    by_key: Map<Key, Looks>,
}

impl Finals {
    fn of(acts: &Acts<'_>) -> Self {
        let mut finals = Self { of_all: Looks::new(), by_key: Map::default() };
        let is_final_poll =
            |act: &Act<'_>| act.operation.is_final && act.operation.is_ok() && act.operation.f == "poll";
        for (index, act) in acts.all.iter().enumerate().filter(|(_, act)| is_final_poll(act)) {
            let called = act.operation.called;
            match &act.start_offsets {
                None => finals.of_all.push((called, i64::MIN, index)),
                Some(requested) => {
                    for (key, from) in requested {
                        finals.by_key.entry(*key).or_default().push((called, *from, index));
                    }
                }
            }
        }
        finals.by_key.values_mut().for_each(lower);
        lower(&mut finals.of_all);
        finals
    }

    /// A final poll, called after `after`, that asked for a key from `offset` or below.
    fn find_covering(&self, key: Key, offset: i64, after: Location) -> Option<usize> {
        let among = |looks: &Looks| {
            let index = looks.partition_point(|(called, ..)| *called <= after);
            looks.get(index).filter(|(_, from, _)| *from <= offset).map(|(.., act)| *act)
        };
        self.by_key.get(&key).and_then(among).or_else(|| among(&self.of_all))
    }
}

/// Each look with the lowest offset among it and those after it.
fn lower(looks: &mut Looks) {
    for index in (1..looks.len()).rev() {
        let (_, from, act) = looks[index];
        let before = &mut looks[index - 1];
        if from < before.1 {
            (before.1, before.2) = (from, act);
        }
    }
}

impl Acts<'_> {
    /// `c1's send stored message 8 at offset 1 of key "a"`.
    fn stored(&self, (act, sent, offset): (&Act<'_>, &Sent, i64)) -> String {
        let (send, message, key) = (self.describe(act), self.message(sent.message), self.key(sent.key));
        format!("{send} stored message {message} at offset {offset} of key {key}")
    }

    fn lost(&self, sent: (&Act<'_>, &Sent, i64), (reader, past): (&Act<'_>, i64)) -> AnomalyExample {
        let poll = self.describe(reader);
        let passed = if past == sent.2 {
            format!("{poll} returned another message from that offset")
        } else {
            format!("{poll} already returned the later offset {past}")
        };
        let reason =
            format!("{}, but no poll ever returned it. {passed}, so the message is lost.", self.stored(sent));
        (reason, sent.0.operation.locations().chain([response_location(reader.operation)]).collect())
    }

    fn unseen(&self, sent: (&Act<'_>, &Sent, i64), poll: &Act<'_>) -> AnomalyExample {
        let from = poll.start_offsets.as_ref().and_then(|requested| requested.get(&sent.1.key));
        let requested = from.map_or_else(String::new, |from| format!(", which started at offset {from}"));
        let final_poll = self.history.describe_as(poll.operation, "final poll");
        let reason = format!(
            "{}, but no poll ever returned it. It was missing even from {final_poll}{requested}.",
            self.stored(sent)
        );
        (reason, sent.0.operation.locations().chain(poll.operation.locations()).collect())
    }
}
