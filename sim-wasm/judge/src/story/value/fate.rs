//! Finds the step in which the followed value is dropped, overwritten or applied again.

use super::life::{ValueLife, ValueMove};
use super::sightings::ValuePlace;
use crate::story::cause::{StoryCause, deciding_step};
use crate::story::contrast::Contrast;
use crate::story::selection::{end_of_fault, is_request, is_restart};
use trace::{EventKind, FaultKind, OpOutcome, ProcessId, ProcessKind, Time};

/// For this long after its request, a value may still be on its way.
const SPREADING_TIME: Time = Time::from_ms(300);

fn first_variable<'a>(places: impl IntoIterator<Item = &'a ValuePlace>) -> Option<&'a ValuePlace> {
    places.into_iter().find(|place| !place.is_file)
}

fn cause_at(step: usize, place: &ValuePlace, text: String) -> StoryCause {
    StoryCause::at(step, text).about([if place.is_file { "disk" } else { &place.name }])
}

impl ValueLife<'_> {
    pub fn cause(&self, contrast: &Contrast<'_>) -> Option<StoryCause> {
        let reader = self.run.steps[self.value.response].process?;
        if self.value.count_in_response > 0 {
            return self.refused().or_else(|| self.applied_again());
        }
        self.not_loaded(reader)
            .or_else(|| self.dropped(reader))
            .or_else(|| self.not_durable(reader))
            .or_else(|| self.not_returned(reader))
            .or_else(|| self.not_kept(reader))
            .or_else(|| self.not_arrived(reader, contrast))
    }

    /// Returns the places of a node that hold the value in the end.
    fn final_places(&self, node: ProcessId) -> impl Iterator<Item = &ValuePlace> {
        self.last_move_of(node).into_iter().flat_map(|last| last.held.keys())
    }

    fn refused(&self) -> Option<StoryCause> {
        let (step, OpOutcome::Refused { .. }) = self.run.response_to(self.value.origin())? else {
            return None;
        };
        let requests = self.moves.iter().filter(|next| next.is_received && is_request(self.run, next.step));
        let text = format!(
            "Here the request with {} is refused, but the value is stored all the same.",
            self.value.text
        );
        (requests.count() == 1).then(|| StoryCause::at(step, text).about(["error"]))
    }

    fn applied_again(&self) -> Option<StoryCause> {
        let is_duplicate = self.value.count_in_response > 1;
        self.moves.iter().enumerate().filter(|(_, next)| !is_restart(self.run, next.step)).find_map(
            |(index, next)| {
                let was_lost = |place| {
                    self.moves[..index].iter().any(|old| {
                        old.node == next.node && old.lost.contains(place) && !is_restart(self.run, old.step)
                    })
                };
                let repeated = next
                    .gained
                    .iter()
                    .filter(|place| if is_duplicate { next.held[*place] > 1 } else { was_lost(*place) });
                let place = first_variable(
                    repeated.filter(|place| self.final_places(next.node).any(|kept| kept == *place)),
                )?;
                let (node, value) = (self.run.name(next.node), &self.value.text);
                Some(cause_at(
                    next.step,
                    place,
                    format!("Here {node} puts {value} into {} a second time.", place.describe()),
                ))
            },
        )
    }

    /// Returns a restart after which a node never has the value in memory again.
    fn forgetful_restart(&self, reader: ProcessId, is_on_disk: bool) -> Option<&ValueMove> {
        let restarts =
            self.moves.iter().filter(|next| is_restart(self.run, next.step) && !next.lost.is_empty());
        let forgetful = restarts
            .filter(|next| first_variable(next.held.keys().chain(self.final_places(next.node))).is_none());
        forgetful.filter(|next| next.held.is_empty() != is_on_disk).max_by_key(|next| next.node == reader)
    }

    fn not_loaded(&self, reader: ProcessId) -> Option<StoryCause> {
        let restart =
            self.forgetful_restart(reader, true).filter(|restart| first_variable(&restart.lost).is_some())?;
        let (file, node) = (restart.held.keys().next()?, self.run.name(restart.node));
        let text =
            format!("{} is still in {}, but {node} doesn't load it here.", self.value.text, file.describe());
        Some(cause_at(restart.step, file, text))
    }

    fn not_durable(&self, reader: ProcessId) -> Option<StoryCause> {
        let restart = self.forgetful_restart(reader, false)?;
        let (node, value) = (self.run.name(restart.node), &self.value.text);
        let mut earlier =
            self.moves.iter().rev().filter(|old| old.node == restart.node && old.step < restart.step);
        let Some((step, file)) =
            earlier.find_map(|old| Some((old.step, old.gained.iter().find(|place| place.is_file)?)))
        else {
            let text = format!("{node} had {value} in memory, but it restarts without it.");
            return Some(cause_at(restart.step, restart.lost.first()?, text));
        };
        let text = format!(
            "Here {node} writes {value} to {}, but the write doesn't survive the crash.",
            file.describe()
        );
        Some(cause_at(step, file, text))
    }

    /// A value that leaves a queue for a message, a response or another variable isn't dropped.
    fn dropped(&self, reader: ProcessId) -> Option<StoryCause> {
        let moves =
            self.moves.iter().filter(|next| next.sent_to.is_empty() && !is_restart(self.run, next.step));
        let drops = moves.filter_map(|next| {
            let responds = self.run.sent(next.step).any(|(to, _)| self.run.kind(to) == ProcessKind::Client);
            let is_last_copy = first_variable(next.held.keys().chain(self.final_places(next.node))).is_none();
            let place =
                next.lost.iter().find(|place| self.final_places(next.node).all(|kept| kept != *place))?;
            let is_gone = is_last_copy && (!place.is_file || next.held.is_empty());
            (is_gone || (next.node == reader && next.gained.is_empty() && !responds && !place.is_file))
                .then_some((next, place))
        });
        let (next, place) = drops.max_by_key(|(next, _)| next.node == reader)?;
        let (node, value) = (self.run.name(next.node), &self.value.text);
        Some(cause_at(
            next.step,
            place,
            format!("Here {node} drops or overwrites {value} in {}.", place.describe()),
        ))
    }

    fn not_returned(&self, reader: ProcessId) -> Option<StoryCause> {
        let (place, node) = (self.final_places(reader).next()?, self.run.name(reader));
        let text = format!(
            "{node} has {} in {}, but this step leads to a response without it.",
            self.value.text,
            place.describe()
        );
        Some(cause_at(deciding_step(self.run, self.value.response), place, text))
    }

    fn not_kept(&self, reader: ProcessId) -> Option<StoryCause> {
        let arrival = self
            .moves
            .iter()
            .find(|next| next.node == reader && next.sent_to.is_empty() && next.held.is_empty())?;
        // Without a visible copy anywhere, the program keeps its data where a story can't see it.
        let place = first_variable(self.moves.iter().flat_map(|next| &next.gained))?;
        let text = format!(
            "Here {} receives {}, but keeps it in no variable.",
            self.run.name(reader),
            self.value.text
        );
        (arrival.is_received && !is_request(self.run, arrival.step))
            .then(|| cause_at(arrival.step, place, text))
    }

    fn may_still_arrive(&self) -> bool {
        let (run, request) = (self.run, self.value.request);
        let is_cut = |step: &usize| {
            matches!(
                run.event(run.steps[*step].event).kind,
                EventKind::FaultStart { kind: FaultKind::Cut { .. }, .. }
            )
        };
        run.steps[request].at < run.steps[self.value.origin()].at + SPREADING_TIME
            || (0..request).filter(is_cut).any(|cut| end_of_fault(run, cut).is_none_or(|end| end > request))
    }

    fn not_arrived(&self, reader: ProcessId, contrast: &Contrast<'_>) -> Option<StoryCause> {
        if self.last_move_of(reader).is_some() {
            return None;
        }
        if !self.may_still_arrive() {
            return self.not_resent(reader, contrast);
        }
        let (value, name) = (&self.value.text, self.run.name(reader));
        let text = format!("{value} hasn't reached {name}, but this step leads to a response all the same.");
        Some(StoryCause::at(deciding_step(self.run, self.value.response), text))
    }

    fn not_resent(&self, reader: ProcessId, contrast: &Contrast<'_>) -> Option<StoryCause> {
        let (run, value, name) = (self.run, &self.value.text, self.run.name(reader));
        let is_for_reader = |place: &&ValuePlace| {
            place.peer.as_deref() == Some(name) || place.name.contains(&format!("['{name}']"))
        };
        let spreading = self.moves.iter().filter(|next| !(next.sent_to.is_empty() && next.gained.is_empty()));
        let last = spreading.max_by_key(|next| {
            next.sent_to.contains(&reader) || next.gained.iter().any(|place| is_for_reader(&place))
        })?;
        let later = self
            .moves
            .iter()
            .filter(|next| next.node == last.node && next.step > last.step && next.sent_to.is_empty());
        let losses = later.flat_map(|next| next.lost.iter().map(|place| (next.step, place)));
        let (sender, never) = (run.name(last.node), format!("{name} hasn't received {value}"));
        if let Some((step, place)) = losses
            .filter(|(_, place)| place.peer.is_none() || is_for_reader(place))
            .max_by_key(|(_, place)| is_for_reader(place))
        {
            return Some(cause_at(
                step,
                place,
                format!("{never}, but here {sender} removes it from {}.", place.describe()),
            ));
        }
        let unusual = contrast
            .reactions_to_faults()
            .rfind(|step| *step > last.step && run.steps[*step].process == Some(last.node));
        let text = format!("{never}. Between this step and the failure, {sender} doesn't send it to {name}.");
        Some(
            StoryCause::at(unusual.unwrap_or(last.step), text)
                .about(last.gained.iter().map(|place| place.name.as_str())),
        )
    }
}
