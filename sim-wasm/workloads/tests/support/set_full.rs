//! The stable latency of Jepsen's set-full checker: the time from an element becoming known to the start of
//! the last read that missed it.

use std::collections::BTreeMap;
use trace::{EventId, Time, Value};
use workloads::ClientOperation;

/// A read or an add. `completed` is `None` unless the operation succeeded.
#[derive(Debug, Clone)]
pub struct SetHistoryEntry {
    pub invoked: (EventId, Time),
    pub completed: Option<(EventId, Time)>,
    pub action: SetAction,
}

#[derive(Debug, Clone)]
pub enum SetAction {
    Add(i64),
    Read(ElementSet),
}

/// The elements are small integers, so they serve as indices. A run looks up a million of them.
#[derive(Debug, Clone, Default)]
pub struct ElementSet(Vec<bool>);

impl ElementSet {
    fn new(elements: impl Iterator<Item = i64>) -> Self {
        let mut flags = Vec::new();
        for index in elements.map(|element| usize::try_from(element).unwrap()) {
            flags.resize(flags.len().max(index + 1), false);
            flags[index] = true;
        }
        Self(flags)
    }

    fn contains(&self, element: i64) -> bool {
        self.0.get(element as usize) == Some(&true)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stability {
    /// Every read that started more than this many milliseconds after the element was known contains it.
    Stable(u64),
    /// The element was known, but the last reads miss it.
    Lost,
    /// The element is neither stable nor lost.
    NeverRead,
}

/// Converts the operations of a broadcast workload.
pub fn entries(operations: &[ClientOperation]) -> Vec<SetHistoryEntry> {
    let entry = |operation: &ClientOperation| {
        let action = match operation.request_type() {
            "broadcast" => SetAction::Add(operation.request.get("message")?.as_int()?),
            _ => SetAction::Read(operation.response().map(elements).unwrap_or_default()),
        };
        let completed = operation.return_event.zip(operation.completed_at).filter(|_| operation.is_ok());
        Some(SetHistoryEntry { invoked: (operation.invoke_event?, operation.invoked_at), completed, action })
    };
    operations.iter().filter_map(entry).collect()
}

fn elements(response: &Value) -> ElementSet {
    match response.get("messages") {
        Some(Value::List(messages)) => ElementSet::new(messages.iter().filter_map(Value::as_int)),
        _ => ElementSet::default(),
    }
}

#[derive(Debug, Clone, Copy, Default)]
struct ElementVisibility {
    /// The first completion of the element's add or of a read that contains it.
    known: Option<(EventId, Time)>,
    /// `present` and `absent` are the latest invocations of reads with and without the element.
    present: Option<(EventId, Time)>,
    absent: Option<(EventId, Time)>,
}

pub fn stabilities(entries: &[SetHistoryEntry]) -> BTreeMap<i64, Stability> {
    let mut events: Vec<(EventId, bool, &SetHistoryEntry)> = Vec::new();
    for entry in entries {
        events.push((entry.invoked.0, false, entry));
        events.extend(entry.completed.map(|(event, _)| (event, true, entry)));
    }
    events.sort_by_key(|(event, ..)| *event);
    let mut elements: BTreeMap<i64, ElementVisibility> = BTreeMap::new();
    for (_, is_completion, entry) in events {
        match (&entry.action, is_completion) {
            (SetAction::Add(element), false) => {
                elements.insert(*element, ElementVisibility::default());
            }
            (SetAction::Add(element), true) => {
                let element = elements.get_mut(element).expect("a completion follows its invocation");
                element.known = element.known.or(entry.completed);
            }
            (SetAction::Read(_), false) => {}
            (SetAction::Read(seen), true) => {
                elements
                    .iter_mut()
                    .for_each(|(element, state)| state.record_read(entry, seen.contains(*element)));
            }
        }
    }
    elements.into_iter().map(|(element, state)| (element, state.stability())).collect()
}

impl ElementVisibility {
    fn record_read(&mut self, entry: &SetHistoryEntry, is_present: bool) {
        let latest = if is_present { &mut self.present } else { &mut self.absent };
        *latest = (*latest).max(Some(entry.invoked));
        if is_present {
            self.known = self.known.or(entry.completed);
        }
    }

    fn stability(self) -> Stability {
        let known_before = |absent: (EventId, Time)| self.known.is_some_and(|known| known.0 < absent.0);
        match (self.present, self.absent) {
            (Some(_), None) => Stability::Stable(0),
            (Some(present), Some(absent)) if absent.0 < present.0 => {
                let known = self.known.expect("an element that was read is known").1;
                Stability::Stable(absent.1.since(known).as_ms())
            }
            (_, Some(absent)) if known_before(absent) => Stability::Lost,
            _ => Stability::NeverRead,
        }
    }
}

/// Returns Maelstrom's quantiles of the stable latencies, in milliseconds: 0.5, 0.95, 0.99 and 1.
pub fn quantiles(stabilities: &BTreeMap<i64, Stability>) -> [u64; 4] {
    let stable = |stability: &Stability| if let Stability::Stable(ms) = stability { Some(*ms) } else { None };
    let mut latencies: Vec<u64> = stabilities.values().filter_map(stable).collect();
    latencies.sort_unstable();
    assert!(!latencies.is_empty(), "no element was stable");
    [50, 95, 99, 100].map(|percent| latencies[(latencies.len() * percent / 100).min(latencies.len() - 1)])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Events are numbered by their times, which are milliseconds.
    fn entry(invoked: u32, completed: Option<u32>, action: SetAction) -> SetHistoryEntry {
        let at = |ms: u32| (EventId(ms), Time::from_ms(u64::from(ms)));
        SetHistoryEntry { invoked: at(invoked), completed: completed.map(at), action }
    }

    fn read(invoked: u32, completed: u32, seen: &[i64]) -> SetHistoryEntry {
        entry(invoked, Some(completed), SetAction::Read(ElementSet::new(seen.iter().copied())))
    }

    fn add(invoked: u32, completed: Option<u32>, element: i64) -> SetHistoryEntry {
        entry(invoked, completed, SetAction::Add(element))
    }

    #[test]
    fn an_example_history_is_classified_as_in_jepsen() {
        let history = [
            add(10, Some(20), 0),
            add(11, Some(21), 1),
            add(12, None, 2),
            add(13, None, 3),
            add(14, Some(22), 4),
            read(15, 16, &[2]),
            // This read misses 0 but starts before 0 is known, so it is not stale.
            read(18, 30, &[1, 2]),
            read(50, 51, &[0, 2]),
            // The last read that misses 1 starts 50 - 21 = 29 ms after 1 was known. For 2, it is 80 - 16 = 64
            // ms.
            read(80, 81, &[0, 1]),
            read(90, 91, &[0, 1, 2]),
        ];
        let stabilities = stabilities(&history);
        assert_eq!(stabilities[&0], Stability::Stable(0));
        assert_eq!(stabilities[&1], Stability::Stable(29));
        assert_eq!(stabilities[&2], Stability::Stable(64));
        // Element 3 was never known, so it may be absent. Element 4 was known but never read.
        assert_eq!(stabilities[&3], Stability::NeverRead);
        assert_eq!(stabilities[&4], Stability::Lost);
        // Of 0, 29 and 64, the median is 29, and all higher quantiles are 64.
        assert_eq!(quantiles(&stabilities), [29, 64, 64, 64]);
    }

    #[test]
    fn the_invocation_time_of_a_read_counts_not_its_completion() {
        // The stale read starts first and completes last.
        let history = [add(1, Some(2), 0), read(3, 20, &[]), read(10, 11, &[0])];
        assert_eq!(stabilities(&history)[&0], Stability::Stable(1));
    }
}
