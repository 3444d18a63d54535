//! Lists the steps in which the followed value arrives somewhere, or leaves.

use super::sightings::{Sighting, ValuePlace};
use super::{FollowedValue, payload_text, values_of};
use crate::story::selection::is_request;
use crate::story::steps::SteppedRun;
use std::collections::{BTreeMap, BTreeSet};
use trace::{EventKind, Payload, ProcessId, ProcessKind, join_with_and};

const NAMES_MAX: usize = 4;

/// One handler's effect on the value.
pub struct ValueMove {
    pub step: usize,
    pub node: ProcessId,
    pub is_received: bool,
    pub gained: Vec<ValuePlace>,
    pub lost: Vec<ValuePlace>,
    pub sent_to: Vec<ProcessId>,
    /// How often each place of the node holds the value afterwards.
    pub held: BTreeMap<ValuePlace, usize>,
}

pub struct ValueLife<'a> {
    pub(super) run: &'a SteppedRun,
    pub(super) value: &'a FollowedValue,
    pub(super) moves: Vec<ValueMove>,
    /// The steps in which a message with the value is dropped.
    lost_messages: Vec<usize>,
    /// These hold numbers that no client has brought, so an equal number there is a term, an index or a time.
    counters: BTreeSet<(String, (String, bool))>,
}

impl<'a> ValueLife<'a> {
    /// Returns `None` if a node couldn't be read, because the value might be there.
    pub fn of(run: &'a SteppedRun, value: &'a FollowedValue) -> Option<Self> {
        let mut life =
            Self { run, value, moves: Vec::new(), lost_messages: Vec::new(), counters: BTreeSet::new() };
        (0..=value.response).for_each(|step| life.find_counters(step));
        for step in value.origin()..=value.response {
            if let Some(node) = run.steps[step].process {
                life.add_move(step, node, run.steps[step].sightings.as_ref()?);
            } else if life.has_input(step) {
                life.lost_messages.push(step);
            }
        }
        Some(life)
    }

    fn in_message(&self, payload: &Payload) -> Vec<Sighting> {
        self.value.sightings_in(&payload_text(payload), "", false)
    }

    fn find_counters(&mut self, step: usize) {
        let sent: Vec<_> = self.run.sent(step).flat_map(|(_, payload)| self.in_message(payload)).collect();
        for sighting in sent.iter().chain(self.run.steps[step].sightings.iter().flatten()) {
            let is_brought = self.value.origins.get(&sighting.text).is_some_and(|origin| *origin <= step);
            if !is_brought && !values_of(self.run, self.value.request).contains(&sighting.text) {
                self.counters.insert((sighting.place.name.clone(), sighting.role.clone()));
            }
        }
    }

    fn is_value(&self, sighting: &Sighting) -> bool {
        sighting.text == self.value.text
            && !self.counters.contains(&(sighting.place.name.clone(), sighting.role.clone()))
    }

    fn carries(&self, payload: &Payload) -> bool {
        self.in_message(payload).iter().any(|sighting| self.is_value(sighting))
    }

    fn has_input(&self, step: usize) -> bool {
        if is_request(self.run, step) {
            return values_of(self.run, step).contains(&self.value.text);
        }
        self.run.received(step).is_some_and(|(_, payload)| self.carries(payload))
    }

    pub(super) fn last_move_of(&self, node: ProcessId) -> Option<&ValueMove> {
        self.moves.iter().rfind(|last| last.node == node)
    }

    fn add_move(&mut self, step: usize, node: ProcessId, sightings: &[Sighting]) {
        let is_received = self.has_input(step);
        // A node that has never received the value holds an equal one only by chance.
        let last = self.last_move_of(node).map(|last| last.held.clone());
        let Some(before) = last.or_else(|| is_received.then(BTreeMap::new)) else { return };
        let mut held = BTreeMap::new();
        for sighting in sightings.iter().filter(|sighting| self.is_value(sighting)) {
            *held.entry(sighting.place.clone()).or_default() += 1;
        }
        let gained = held.keys().filter(|place| held.get(*place) > before.get(*place)).cloned().collect();
        let lost = before.keys().filter(|place| !held.contains_key(*place)).cloned().collect();
        let sent = self
            .run
            .sent(step)
            .filter(|(to, payload)| self.run.kind(*to) != ProcessKind::Client && self.carries(payload));
        let sent_to: Vec<_> = sent.map(|(to, _)| to).collect();
        if is_received || held != before || !sent_to.is_empty() {
            self.moves.push(ValueMove { step, node, is_received, gained, lost, sent_to, held });
        }
    }

    /// Returns the steps that a story should tell, the most important first.
    pub fn main_steps(&self) -> Vec<usize> {
        let (run, mut holders) = (self.run, BTreeSet::new());
        let reader = run.steps[self.value.response].process;
        let is_for_reader = |step: &usize| {
            let send = run.event(run.steps[*step].event).cause.map(|send| &run.event(send.index()).kind);
            matches!(send, Some(EventKind::Send { to, .. }) if Some(*to) == reader)
        };
        let lost = self.lost_messages.iter().copied().max_by_key(is_for_reader);
        let at_reader =
            self.moves.iter().rev().filter(|next| {
                Some(next.node) == reader && !(next.gained.is_empty() && next.lost.is_empty())
            });
        let arrivals = self.moves.iter().filter(|next| !next.gained.is_empty() && holders.insert(next.node));
        let losses = self.moves.iter().rev().filter(|next| !next.lost.is_empty() && next.held.is_empty());
        let moves = at_reader.take(2).chain(arrivals.take(3)).chain(losses);
        [self.value.origin()].into_iter().chain(lost).chain(moves.map(|next| next.step)).collect()
    }

    pub fn note(&self, step: usize) -> Option<String> {
        let (value, mut sentences) = (&self.value.text, Vec::new());
        sentences
            .extend((step == self.value.origin()).then(|| format!("This request brings the value {value}.")));
        sentences.extend(self.lost_messages.contains(&step).then(|| format!("{value} is in this message.")));
        if let Some(next) = self.moves.iter().find(|next| next.step == step) {
            let phrases = [
                ("leaves", next.lost.iter().map(ValuePlace::describe).collect::<Vec<_>>()),
                ("enters", next.gained.iter().map(ValuePlace::describe).collect()),
                ("is sent to", next.sent_to.iter().map(|to| self.run.name(*to).to_owned()).collect()),
            ];
            let phrases = phrases.into_iter().filter(|(_, names)| !names.is_empty());
            sentences.extend(phrases.map(|(verb, names)| format!("{value} {verb} {}.", short_list(names))));
        }
        sentences.extend((step == self.value.response).then(|| match self.value.count_in_response {
            0 => format!("The response doesn't have {value}."),
            1 => format!("The response has {value}."),
            _ => format!("The response has {value} more than once."),
        }));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}

fn short_list(mut names: Vec<String>) -> String {
    if names.len() > NAMES_MAX + 1 {
        let rest = names.split_off(NAMES_MAX).len();
        names.push(format!("{rest} more"));
    }
    join_with_and(&names)
}
