//! Lists the steps in which the followed value arrives somewhere, or leaves.

use super::sightings::{Sighting, ValuePlace};
use super::{FollowedValue, values_of};
use crate::story::steps::SteppedRun;
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, join_with_and};

const NAMES_MAX: usize = 4;

/// One handler's effect on the value.
pub struct ValueMove {
    pub step: usize,
    pub node: ProcessId,
    pub gained: Vec<ValuePlace>,
    pub lost: Vec<ValuePlace>,
    pub sent_to: Vec<ProcessId>,
    /// How often each place of the node holds the value afterwards.
    pub held: BTreeMap<ValuePlace, usize>,
}

pub struct ValueLife<'a> {
    run: &'a SteppedRun,
    pub value: &'a FollowedValue,
    pub moves: Vec<ValueMove>,
    /// The steps in which a message with the value is dropped.
    pub lost_messages: Vec<usize>,
}

impl<'a> ValueLife<'a> {
    /// Returns `None` if a node couldn't be read, or if something else looks like the value.
    pub fn of(run: &'a SteppedRun, value: &'a FollowedValue) -> Option<Self> {
        assert!(value.origin < value.end, "a value is brought before its failure");
        let mut life = Self { run, value, moves: Vec::new(), lost_messages: Vec::new() };
        if (0..value.end).any(|step| life.has_lookalike(step) || life.is_brought_by_another(step)) {
            return None;
        }
        for step in value.origin..value.end {
            if let Some(node) = run.steps[step].process {
                life.add_move(step, node, run.steps[step].sightings.as_ref()?);
            } else if run.received(step).is_some_and(|message| value.is_in(message.payload)) {
                life.lost_messages.push(step);
            }
        }
        Some(life)
    }

    /// Returns whether a node has the value or a neighbour that no client has brought. That is a term, an index or a time.
    fn has_lookalike(&self, step: usize) -> bool {
        let sent = self.run.sent(step).flat_map(|message| self.value.words_in_message(message.payload));
        let held = self.run.steps[step].sightings.iter().flatten().map(|sighting| sighting.word.clone());
        sent.chain(held).any(|word| self.value.origins.get(&word).is_none_or(|origin| *origin > step))
    }

    /// Returns whether a request writes the same value to another key, or in another transaction.
    fn is_brought_by_another(&self, step: usize) -> bool {
        let target =
            |step| self.run.received(step).map(|request| [request.field("key"), request.field("txn")]);
        values_of(self.run, step).contains(&self.value.word) && target(step) != target(self.value.origin)
    }

    fn add_move(&mut self, step: usize, node: ProcessId, sightings: &[Sighting]) {
        let mut held = BTreeMap::new();
        for sighting in sightings.iter().filter(|sighting| sighting.word == self.value.word) {
            *held.entry(sighting.place.clone()).or_default() += 1;
        }
        let mut sent_to = Vec::new();
        for message in self.run.sent(step) {
            if self.value.is_in(message.payload) && !sent_to.contains(&message.to) {
                sent_to.push(message.to);
            }
        }
        let nothing = BTreeMap::new();
        let before = self.moves.iter().rfind(|last| last.node == node).map_or(&nothing, |last| &last.held);
        if held == *before && sent_to.is_empty() {
            return;
        }
        let gained = held.keys().filter(|place| held.get(*place) > before.get(*place)).cloned().collect();
        let lost = before.keys().filter(|place| !held.contains_key(*place)).cloned().collect();
        self.moves.push(ValueMove { step, node, gained, lost, sent_to, held });
    }

    /// Returns the steps that a story should tell, the most important first.
    pub fn main_steps(&self) -> Vec<usize> {
        let reader = self.run.steps[self.value.end - 1].process;
        let is_for_reader = |step: &usize| self.run.received(*step).map(|message| message.to) == reader;
        let mut steps = vec![self.value.origin];
        steps.extend(self.lost_messages.iter().copied().max_by_key(is_for_reader));
        let mut holders = BTreeSet::new();
        let mut arrivals = Vec::new();
        let mut losses = Vec::new();
        for next in &self.moves {
            if !next.gained.is_empty() && holders.insert(next.node) && next.step != self.value.origin {
                arrivals.push(next.step);
            } else if !next.lost.is_empty() && !self.run.is_restart(next.step) {
                losses.push((Some(next.node) == reader, next.step));
            }
        }
        losses.sort_unstable();
        steps.extend(losses.iter().rev().take(2).map(|(_, step)| step));
        steps.extend(arrivals);
        steps
    }

    /// Returns the steps in which the value leaves a place, the latest first, and then those in which it only enters one.
    pub fn changes(&self) -> Vec<usize> {
        let losses = self.moves.iter().rev().filter(|next| !next.lost.is_empty());
        let gains = self.moves.iter().filter(|next| next.lost.is_empty() && !next.gained.is_empty());
        losses.chain(gains).map(|next| next.step).collect()
    }

    /// Returns a sentence about a step's effect on the value.
    pub fn note(&self, step: usize) -> Option<String> {
        let value = &self.value.word;
        if self.lost_messages.contains(&step) {
            return Some(format!("The value {value} is in this message."));
        }
        let next = self.moves.iter().find(|next| next.step == step)?;
        let phrases: [(&str, Vec<String>); 3] = [
            ("leaves", next.lost.iter().map(ValuePlace::describe).collect()),
            ("enters", next.gained.iter().map(ValuePlace::describe).collect()),
            ("is sent to", next.sent_to.iter().map(|to| self.run.name(*to).to_owned()).collect()),
        ];
        let phrases = phrases.into_iter().filter(|(_, names)| !names.is_empty());
        let phrases = Vec::from_iter(phrases.map(|(verb, names)| format!("{verb} {}", short_list(names))));
        (!phrases.is_empty()).then(|| format!("The value {value} {}.", phrases.join(", and ")))
    }
}

fn short_list(mut names: Vec<String>) -> String {
    if names.len() > NAMES_MAX + 1 {
        let rest = names.split_off(NAMES_MAX).len();
        names.push(format!("{rest} more"));
    }
    join_with_and(&names)
}
