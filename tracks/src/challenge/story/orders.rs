//! The stories of orders that were stored twice or lost.

use super::attempts::AttemptPair;
use super::losses::raft_error;
use super::{DraftStep, StoryClaim, StoryDraft, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::journal::{JournalMessage, NEVER, OutageKind};
use trace::{ProcessId, Time};

/// The moment at which a database has stored an order that was sent to it.
struct Storing<'a> {
    at: Time,
    process: ProcessId,
    /// The requests that have brought the order there, from the user's on.
    route: Vec<&'a JournalMessage<'a>>,
}

impl<'a> StoryTeller<'a> {
    /// Leaves out what a crash has undone before it was synced. `raft-kv` writes no notes, so its responses tell this.
    fn storings(&self, order: &DayRequest) -> Vec<Storing<'a>> {
        let journal = self.journal;
        let storing = |at, request: &'a JournalMessage<'a>, copy| Storing {
            at,
            process: request.to,
            route: journal.route(order.number, request, copy),
        };
        let is_for_store =
            |request: &&JournalMessage<'_>| request.kind() == "append" && self.is_store(request.to);
        let requests = journal.requests_of(order.number).filter(is_for_store);
        let mut storings = Vec::new();
        if self.run.design.tiers.last().is_some_and(|tier| tier.has_module(&["raft"])) {
            for request in requests {
                let response = journal.response_to(request).filter(|response| {
                    response.kind() == "append_ok" && journal.origin(response).event == response.event
                });
                storings.extend(response.map(|response| storing(response.sent, request, 0)));
            }
            storings.sort_by_key(|storing| storing.at);
            return storings;
        }
        // A batch can have the same order more than once.
        let mut unmatched = Vec::new();
        for stay in requests.filter_map(|request| journal.stay_of(request)) {
            let copies =
                journal.messages[stay.message].numbers.iter().filter(|other| **other == order.number);
            unmatched.extend((0..copies.count()).map(|copy| (stay, copy)));
        }
        unmatched.sort_by_key(|(stay, _)| journal.messages[stay.message].arrived);
        for note in journal.notes_of(order.number, "stored") {
            // A timeout of the database can end a stay before the order is stored, so a note may have none.
            let position = unmatched.iter().position(|(stay, _)| {
                stay.process == note.process && (stay.begin..=stay.end).contains(&note.at)
            });
            match position.map(|position| unmatched.remove(position)) {
                Some((stay, _)) if journal.next_word(stay).is_none() => {}
                Some((stay, copy)) => storings.push(storing(note.at, &journal.messages[stay.message], copy)),
                None => storings.push(Storing { at: note.at, process: note.process, route: Vec::new() }),
            }
        }
        storings
    }

    /// The routes of the two storings part at the process that has made a second attempt. Other attempts have done no harm.
    pub(super) fn repeated_order(&self, order: &DayRequest) -> StoryDraft<'a> {
        let storings = self.storings(order);
        let [one, other, ..] = &storings[..] else {
            let closing = DraftStep::new(self.run.end, self.audited_store(), StoryClaim::EndsWithOrderTwice);
            return StoryDraft::new(vec![DraftStep::opening(order), closing], self.run.end);
        };
        let mut steps = vec![
            DraftStep::new(one.at, one.process, StoryClaim::Stores),
            DraftStep::new(other.at, other.process, StoryClaim::StoresAgain),
        ];
        let mut moment = other.at;
        let mut routes = [&one.route[..], &other.route[..]];
        let fork = routes[0].iter().zip(routes[1]).position(|(one, other)| one.event != other.event);
        // A route begins at a queue if that has read the order from its disk.
        if let Some(fork) = fork.filter(|fork| routes[0][*fork].from == routes[1][*fork].from) {
            routes.sort_by_key(|route| route[fork].event);
            let pair = AttemptPair { first: routes[0][fork], second: routes[1][fork] };
            let mishap = self.mishap_on(&routes[0][fork..], pair);
            moment = mishap.as_ref().map_or(pair.second.sent, |step| step.at);
            steps.extend(mishap.or_else(|| self.needless_timeout(order, pair)));
            steps.push(self.second_attempt(order, pair));
        }
        StoryDraft { steps, moment, route: Some(routes.concat()) }
    }

    /// Returns the first fault that has kept the response to the first attempt from coming back along its route.
    fn mishap_on(&self, route: &[&JournalMessage<'_>], pair: AttemptPair<'_>) -> Option<DraftStep> {
        let responses = route.iter().filter_map(|request| self.journal.response_to(request));
        let steps = route.iter().copied().chain(responses).filter_map(|message| self.mishap_step(message));
        steps.filter(|step| step.at <= pair.second.sent).min_by_key(|step| step.at)
    }

    fn needless_timeout(&self, order: &DayRequest, pair: AttemptPair<'_>) -> Option<DraftStep> {
        let timeout = self.timeout_step(order, pair.first).filter(|step| step.at <= pair.second.sent)?;
        let mut losses = self.journal.messages_of(order.number).filter_map(|message| message.lost);
        let has_loss = losses.any(|loss| loss.at <= timeout.at);
        Some(timeout.and((!has_loss).then_some(StoryClaim::NothingIsLost)))
    }

    fn second_attempt(&self, order: &DayRequest, pair: AttemptPair<'_>) -> DraftStep {
        let AttemptPair { first, second } = pair;
        let step = match self.repetition(order, pair) {
            hedge @ StoryClaim::Hedges { .. } => {
                let wait = second.sent.since(first.sent);
                DraftStep::sending(second, StoryClaim::AfterSilence { wait }).and([hedge])
            }
            repetition => DraftStep::sending(second, repetition),
        };
        step.and(self.unhelpful_keys(order, second))
    }

    /// Tells why the keys in a process's memory haven't stopped an attempt.
    fn unhelpful_keys(&self, order: &DayRequest, attempt: &JournalMessage<'_>) -> Option<StoryClaim> {
        let receiver = attempt.to;
        if !self.tier(receiver).has_module(&["local_keys"]) {
            return self
                .tier(attempt.from)
                .has_module(&["local_keys"])
                .then_some(StoryClaim::ChecksKeysOnEntry);
        }
        let arrived = attempt.arrived?;
        let messages = || self.journal.messages_of(order.number);
        if !messages().any(|other| other.to == receiver && other.arrived.is_some_and(|at| at < arrived)) {
            return Some(StoryClaim::KeyIsNew { receiver });
        }
        let is_remembered = |response: &JournalMessage<'_>| {
            let is_made =
                response.from == receiver && response.kind() == "append_ok" && response.sent <= arrived;
            is_made && self.journal.outage(OutageKind::Crash, receiver, response.sent, arrived).is_none()
        };
        (!messages().any(is_remembered)).then_some(StoryClaim::HasNoResponse { receiver })
    }

    /// Returns the databases that have responded to a reading of the orders after the day, the latest first.
    fn audited_stores(&self) -> impl Iterator<Item = ProcessId> {
        let journal = self.journal;
        let is_audit = move |message: &&JournalMessage<'_>| {
            let is_latest = |asked: usize| journal.messages[asked].body.get("latest").is_some();
            message.kind() == "read_ok" && message.asked.is_some_and(is_latest)
        };
        let readings = journal.messages.iter().rev().filter(is_audit);
        readings.map(|reading| journal.origin(reading).from).filter(|process| self.is_store(*process))
    }

    fn audited_store(&self) -> ProcessId {
        self.audited_stores().next().expect("a day with orders reads them at its end")
    }

    pub(super) fn lost_order(&self, order: &DayRequest) -> StoryDraft<'a> {
        let confirmation = self.first_response(order);
        let causes = match self.storings(order).first() {
            Some(storing) => self.stranded(order, storing),
            None => self.dropped_on_the_way(order, confirmation.from),
        };
        let moment = causes.first().map_or(confirmation.sent, |cause| cause.at);
        let mut steps = vec![DraftStep::sending(confirmation, StoryClaim::Confirms)];
        steps.extend(causes);
        // A queue can still be at work when the last user has gone.
        let end = steps.iter().map(|step| step.at).fold(self.run.end, Time::max);
        let store = self.audited_store();
        let is_alone = self.audited_stores().all(|other| other == store);
        steps.push(DraftStep::new(end, store, StoryClaim::EndsWithoutOrder { is_alone }));
        StoryDraft::new(steps, moment)
    }

    /// Tells how an order was left behind in a database that no longer counts.
    fn stranded(&self, order: &DayRequest, storing: &Storing<'_>) -> Vec<DraftStep> {
        let successor = self.audited_store();
        let copies =
            Vec::from_iter(self.journal.requests_of(order.number).filter(|message| message.kind() == "copy"));
        let cause = match copies.iter().find(|copy| copy.to == successor) {
            Some(copy) => self.loss_step(copy),
            None if copies.is_empty() => self.crash_without_copy(order, storing),
            None => copies.iter().find_map(|copy| self.loss_step(copy)),
        };
        cause.into_iter().chain(self.turn(storing, successor)).collect()
    }

    fn crash_without_copy(&self, order: &DayRequest, storing: &Storing<'_>) -> Option<DraftStep> {
        let crash = self.journal.outage(OutageKind::Crash, storing.process, storing.at, NEVER)?;
        let step = |claim| DraftStep::new(crash.begin, storing.process, claim);
        if self.tier(storing.process).has_module(&["async_copy"]) {
            return Some(step(StoryClaim::CrashesBeforeCopy));
        }
        let is_alone = self.storings(order).iter().all(|other| other.process == storing.process);
        is_alone.then(|| step(StoryClaim::CrashesWithOnlyCopy))
    }

    /// Returns the step in which the sender of a stored order first sends another one to the successor.
    fn turn(&self, storing: &Storing<'_>, successor: ProcessId) -> Option<DraftStep> {
        let sender = storing.route.last()?.from;
        let is_turn = |message: &&JournalMessage<'_>| {
            let is_order = message.from == sender && message.to == successor && message.kind() == "append";
            is_order && message.sent > storing.at
        };
        let fails_over = successor != storing.process && self.tier(sender).has_module(&["failover"]);
        let turn = self.journal.messages.iter().find(is_turn).filter(|_| fails_over)?;
        Some(DraftStep::sending(turn, StoryClaim::TurnsTo { to: successor }))
    }

    /// Tells what became of the last attempt to bring a confirmed order to a database.
    fn dropped_on_the_way(&self, order: &DayRequest, confirmer: ProcessId) -> Vec<DraftStep> {
        let is_onward = |request: &&JournalMessage<'_>| {
            request.to == confirmer || self.tier_number(request.from) >= self.tier_number(confirmer)
        };
        let last = self.journal.requests_of(order.number).filter(is_onward).last();
        let last = last.expect("the order has reached the process that confirmed it");
        let Some(cause) = self.dead_end(order, last) else { return Vec::new() };
        let attempts = self.attempts(order, confirmer);
        let Some(attempt) = attempts.last().filter(|_| cause.process != confirmer || last.lost.is_some())
        else {
            return vec![cause];
        };
        let has_crashed = self.journal.outage(OutageKind::Crash, confirmer, attempt.sent, NEVER).is_some();
        let claim = match attempts.len() {
            attempts @ 2.. if !has_crashed => StoryClaim::StopsTrying { attempts },
            _ => StoryClaim::NeverResends,
        };
        let end = DraftStep::new(cause.at, confirmer, claim);
        vec![cause, end]
    }

    /// Returns the step in which a request has ended without being stored or passed on.
    fn dead_end(&self, order: &DayRequest, request: &JournalMessage<'_>) -> Option<DraftStep> {
        let Some(response) = self.journal.response_to(request) else { return self.mishap_step(request) };
        if response.kind() == "error" {
            return self.refusal(order, response.sent..=response.sent).or_else(|| raft_error(response));
        }
        let crash = self.journal.outage(OutageKind::Crash, request.to, response.sent, NEVER)?;
        let step = DraftStep::new(crash.begin, request.to, StoryClaim::CrashesAfterConfirming);
        self.tier(request.to).has_module(&["memory_queue", "confirm_first"]).then_some(step)
    }
}
