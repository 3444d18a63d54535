//! The story of a request that was served late or never. It names the delay that cost the most time.

use super::{LossStep, StoryDraft, StoryTeller, ms_between};
use crate::challenge::day::RequestKind;
use crate::challenge::journal::JournalMessage;
use crate::challenge::{DayRequest, ProcessStay};
use trace::{Time, Value};

/// Something that has held a request up.
struct RequestDelay {
    step: LossStep,
    cost: Time,
}

impl StoryTeller<'_> {
    /// Returns the middle one of the requests that were held up in the most common tier.
    pub(super) fn typical_late<'r>(&self, missed: &[&'r DayRequest]) -> &'r DayRequest {
        let tier_of = |request: &&DayRequest| Some(self.tier_number(self.main_delay(request)?.process));
        let tiers = Vec::from_iter(missed.iter().map(tier_of));
        let count = |tier: &&Option<usize>| tiers.iter().filter(|other| other == tier).count();
        let common = tiers.iter().max_by_key(count).expect("a request has missed the goal");
        let alike = Vec::from_iter(missed.iter().zip(&tiers).filter(|(_, tier)| *tier == common));
        alike[alike.len() / 2].0
    }

    pub(super) fn late_request(&self, request: &DayRequest) -> StoryDraft {
        let mut steps = vec![self.opening(request)];
        let delay = self.main_delay(request);
        let moment = delay.as_ref().map_or(request.ended, |step| step.at);
        steps.extend(delay);
        steps.extend(self.reaction(request));
        let waited = ms_between(request.sent, request.ended);
        let is_answered = self
            .journal
            .messages_of(request.number)
            .any(|message| message.to == request.user && message.arrived == Some(request.ended));
        let is_change = matches!(request.kind, RequestKind::PriceChange { .. });
        let user = if is_change { "shop" } else { &self.words.user };
        let (outcome, text) = match (request.is_served, is_answered) {
            (true, _) => ("waited too long", format!("The response comes after **{waited}**.")),
            (false, true) => ("wasn't served", format!("The {user} gets an **error** after {waited}.")),
            (false, false) => ("wasn't served", format!("The {user} **gives up** after {waited}.")),
        };
        steps.push(LossStep::new(request.ended, request.user, &text));
        StoryDraft { title: format!("{} {outcome}", self.subject(request)), steps, moment }
    }

    /// A refusal that the user has heard of explains a failure, however quick it was.
    fn main_delay(&self, request: &DayRequest) -> Option<LossStep> {
        let is_error = |message: &&JournalMessage<'_>| {
            message.to == request.user && message.kind() == "error" && message.sent <= request.ended
        };
        let error =
            self.journal.messages_of(request.number).find(is_error).map(|error| self.journal.origin(error));
        let refusal = error.and_then(|error| {
            let noted = self.refusal(request, error.sent).filter(|step| step.process == error.from);
            noted.or_else(|| self.raft_error(error))
        });
        refusal.or_else(|| {
            self.delays(request).into_iter().max_by_key(|delay| delay.cost).map(|delay| delay.step)
        })
    }

    /// Returns the last time that a module has turned the request away.
    pub(super) fn refusal(&self, request: &DayRequest, until: Time) -> Option<LossStep> {
        let mut notes =
            self.journal.all_notes_of(request.number).iter().rev().filter(|note| note.at <= until);
        notes.find_map(|note| {
            let deed = match note.fact {
                "refused" => {
                    let waiting = self.waiting_at(note.process, note.at);
                    let waste = self.wasted_work(&waiting, note.at).unwrap_or_default();
                    format!("**refuses** it, because {} others fill its queue.{waste}", waiting.len())
                }
                "expired" => "**drops** it, because it has waited too long in the queue.".to_owned(),
                "sold out" => format!("has **no seat left** to sell.{}", self.seats_elsewhere(note)),
                _ => return None,
            };
            Some(LossStep::new(note.at, note.process, &format!("{} {deed}", self.noun(note.process))))
        })
    }

    /// `raft-kv` writes no notes, but its errors have a text.
    fn raft_error(&self, error: &JournalMessage<'_>) -> Option<LossStep> {
        let text = error.body.get("text")?.as_text()?;
        let has_no_leader = error.body.get("leader") == Some(&Value::Null);
        let deed = if has_no_leader {
            "**knows no leader**, so it responds with error 11 (temporarily unavailable)".to_owned()
        } else {
            format!("responds with an **error**, which says that {text}")
        };
        Some(LossStep::new(error.sent, error.from, &format!("{} {deed}.", self.noun(error.from))))
    }

    fn delays(&self, request: &DayRequest) -> Vec<RequestDelay> {
        let messages = Vec::from_iter(
            self.journal.messages_of(request.number).filter(|message| message.sent < request.ended),
        );
        let mut delays = Vec::new();
        for message in &messages {
            if let Some(step) = self.mishap_step(message).filter(|step| step.at <= request.ended) {
                let next = messages.iter().find(|next| next.is_request() && next.sent > step.at);
                delays.push(RequestDelay {
                    cost: next.map_or(request.ended, |next| next.sent).since(step.at),
                    step,
                });
            } else if message.is_request() {
                delays.extend(self.far_way(message));
            }
        }
        let is_own = |stay: &&ProcessStay| {
            stay.begin < request.ended
                && self.journal.messages[stay.message].numbers.contains(&request.number)
        };
        for stay in self.journal.stays.iter().filter(is_own) {
            // An order stays in a queue after its confirmation, but the user doesn't wait for that.
            let response = messages.iter().find(|message| message.asked == Some(stay.message));
            let end = stay.end.min(response.map_or(request.ended, |response| response.sent));
            delays.push(RequestDelay {
                step: LossStep::new(stay.begin, stay.process, &self.stay_text(stay)),
                cost: end.since(stay.begin),
            });
        }
        delays
    }

    fn far_way(&self, message: &JournalMessage<'_>) -> Option<RequestDelay> {
        let ms = Some(self.journal.distance(message)).filter(|ms| *ms > 0)?;
        let text = format!(
            "{} must wait for {}, which is **{ms}\u{a0}ms away**.",
            self.noun(message.from),
            self.noun(message.to)
        );
        Some(RequestDelay {
            step: LossStep::new(message.sent, message.to, &text),
            cost: Time::from_ms(2 * u64::from(ms)),
        })
    }

    /// Tells what the sender did when no response came.
    fn reaction(&self, request: &DayRequest) -> Option<LossStep> {
        match self.repeated_attempts(request, request.ended)[..] {
            [first, second] => {
                let verb = if self.has_note(request, "hedged", second.from, second.sent) {
                    "also sends it to"
                } else {
                    "retries at"
                };
                let text = format!(
                    "After {}, {} {verb} {}.",
                    ms_between(first.sent, second.sent),
                    self.noun(second.from),
                    self.noun(second.to)
                );
                Some(LossStep::new(second.sent, second.from, &text))
            }
            ref attempts @ [_, _, .., last] => {
                let text = format!(
                    "{} retries, and has now sent it **{} times**.",
                    self.noun(last.from),
                    attempts.len()
                );
                Some(LossStep::new(last.sent, last.from, &text))
            }
            _ => self.single_timeout(request),
        }
    }

    /// Tells of a timeout that has ended the only attempt, or that has come too late for the user.
    fn single_timeout(&self, request: &DayRequest) -> Option<LossStep> {
        let timeout =
            *self.journal.notes_of(request.number, "timeout").first().filter(|_| !request.is_served)?;
        let is_attempt =
            |message: &&JournalMessage<'_>| message.is_request() && message.from == timeout.process;
        let attempts = Vec::from_iter(self.journal.messages_of(request.number).filter(is_attempt));
        let sender = self.noun(timeout.process);
        let first = attempts.first().filter(|first| first.sent < request.ended)?;
        let waited = ms_between(first.sent, timeout.at);
        if timeout.at > request.ended {
            let text = format!("{sender} is **still waiting**, because its timeout is {waited}.");
            return Some(LossStep::new(request.ended, timeout.process, &text));
        }
        let text = format!("{sender} stops waiting after **{waited}**, and doesn't retry.");
        (attempts.len() == 1).then(|| LossStep::new(timeout.at, timeout.process, &text))
    }
}
