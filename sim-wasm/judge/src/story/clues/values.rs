//! Clues from the moves of the value that the check names.

use super::{ClueFacts, StoryCause};
use crate::story::steps::SteppedRun;
use crate::story::value::{ValueMove, ValuePlace};

/// A value that moves on to another place or node isn't dropped.
fn dropped_from(next: &ValueMove) -> Option<&str> {
    let moves_on = !next.gained.is_empty() || !next.sent_to.is_empty();
    next.lost.iter().find_map(ValuePlace::variable).filter(|_| !moves_on)
}

pub fn overtaken_message(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let life = facts.life.as_ref()?;
    let is_confirmed = facts.failure.promise?.error_code.is_none();
    let is_returned = life.value.is_in(facts.failure.symptom?.message(run).payload);
    if !is_confirmed || is_returned {
        return None;
    }
    life.moves.iter().find_map(|next| {
        let variable = dropped_from(next)?;
        let older = run.received_from_peer(next.step)?;
        let arrival = life.moves.iter().find(|first| first.node == next.node).expect("a node gains a value first");
        let newer = run.received_from_peer(arrival.step)?;
        let text = format!("This message is older than the one that brought {}, but it removes that value from `{variable}`.", life.value.word);
        (older.from == newer.from && older.send < newer.send).then(|| StoryCause::at(next.step, text).about([variable]))
    })
}

pub fn second_copy(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let life = facts.life.as_ref()?;
    let symptom = facts.failure.symptom?;
    // A transaction may read one key twice, so a repeated value says nothing about a broken promise.
    if facts.failure.promise.is_some() || life.value.count_in(symptom.message(facts.run).payload) < 2 {
        return None;
    }
    life.moves.iter().filter(|next| next.node == symptom.node).find_map(|next| {
        let variable =
            next.gained.iter().filter(|place| next.held[*place] > 1).find_map(ValuePlace::variable)?;
        let text = format!(
            "Here {} puts {} into `{variable}` a second time.",
            facts.run.name(next.node),
            life.value.word
        );
        Some(StoryCause::at(next.step, text).about([variable]))
    })
}

/// Applies if the sender could have tried again: it keeps the value, and no fault lasts until the failure.
pub fn last_attempt(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let life = facts.life.as_ref()?;
    let symptom = facts.failure.symptom?;
    let mut lost = life.lost_messages.iter().filter_map(|step| run.received(*step));
    let message = lost.rfind(|message| message.to == symptom.node)?;
    let step = run.sender_of(message)?;
    let is_sent_again = life.moves.iter().any(|next| next.step > step && next.sent_to.contains(&message.to));
    let has_arrived = life.moves.iter().any(|next| next.node == message.to);
    let is_kept = !life.moves.iter().rfind(|last| last.node == message.from)?.held.is_empty();
    let faults = run.steps_where(0..symptom.arrival, SteppedRun::is_fault);
    let is_healed =
        faults.into_iter().all(|fault| run.end_of_fault(fault).is_some_and(|end| end < symptom.arrival));
    let [sender, receiver] = [message.from, message.to].map(|node| run.name(node));
    let text = format!(
        "Here {sender} sends {} to {receiver} for the last time before the failure. This message is dropped.",
        life.value.word
    );
    (is_kept && is_healed && !is_sent_again && !has_arrived).then(|| StoryCause::at(step, text))
}
