//! The story of a request that was served late or never. It names the delay that cost the most time.

use super::attempts::AttemptPair;
use super::losses::raft_error;
use super::{DraftStep, StoryClaim, StoryDraft, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::day::RequestKind;
use crate::challenge::journal::JournalMessage;
use trace::Time;

/// Something that has held a request up.
struct RequestDelay {
    step: DraftStep,
    cost: Time,
}

impl<'a> StoryTeller<'a> {
    /// Returns the middle one of the requests that were held up in the most common tier.
    pub(super) fn typical_late<'r>(&self, missed: &[&'r DayRequest]) -> &'r DayRequest {
        let tier_of = |request: &&DayRequest| Some(self.tier_number(self.main_delay(request)?.process));
        let tiers = Vec::from_iter(missed.iter().map(tier_of));
        let count = |tier: &&Option<usize>| tiers.iter().filter(|other| other == tier).count();
        let common = tiers.iter().max_by_key(count).expect("a request has missed the goal");
        let alike = Vec::from_iter(missed.iter().zip(&tiers).filter(|(_, tier)| *tier == common));
        alike[alike.len() / 2].0
    }

    pub(super) fn late_request(&self, request: &DayRequest) -> StoryDraft<'a> {
        let mut steps = vec![DraftStep::opening(request)];
        let delay = self.main_delay(request);
        let moment = delay.as_ref().map_or(request.ended, |step| step.at);
        steps.extend(delay);
        steps.extend(self.reaction(request));
        let wait = request.ended.since(request.sent);
        let outcome = match self.last_word(request) {
            _ if request.is_served => StoryClaim::GetsResponse { wait },
            Some(_) => StoryClaim::GetsError { wait },
            None => StoryClaim::GivesUp { wait },
        };
        steps.push(DraftStep::new(request.ended, request.user, outcome));
        StoryDraft::new(steps, moment)
    }

    /// Returns the response that has ended the user's wait.
    fn last_word(&self, request: &DayRequest) -> Option<&'a JournalMessage<'a>> {
        let mut messages = self.journal.messages_of(request.number);
        messages.find(|message| message.to == request.user && message.arrived == Some(request.ended))
    }

    /// A refusal that the user has heard of explains a failure, however quick it was.
    fn main_delay(&self, request: &DayRequest) -> Option<DraftStep> {
        let error = self.last_word(request).filter(|_| !request.is_served);
        let refusal = error.map(|error| self.journal.origin(error)).and_then(|error| {
            let noted = self.refusal(request, error.sent..=error.sent);
            noted.filter(|step| step.process == error.from).or_else(|| raft_error(error))
        });
        refusal.or_else(|| {
            self.delays(request).into_iter().max_by_key(|delay| delay.cost).map(|delay| delay.step)
        })
    }

    /// Returns the messages that the user has waited for. Those that follow an early confirmation hold nobody up.
    fn awaited(&self, request: &DayRequest) -> Vec<&'a JournalMessage<'a>> {
        let is_order = matches!(request.kind, RequestKind::Order { .. });
        let mut tiers = self.run.design.tiers.iter();
        let confirming = tiers.position(|tier| is_order && tier.count > 0 && tier.confirms_early());
        let is_awaited = |message: &&JournalMessage<'_>| {
            let asked = message.asked.map_or(*message, |asked| &self.journal.messages[asked]);
            message.sent < request.ended
                && confirming.is_none_or(|tier| self.tier_number(asked.from) < tier)
                && !self.journal.is_later_copy(asked)
        };
        self.journal.messages_of(request.number).filter(is_awaited).collect()
    }

    fn delays(&self, request: &DayRequest) -> Vec<RequestDelay> {
        let messages = self.awaited(request);
        let mut delays = Vec::new();
        for message in &messages {
            if let Some(step) = self.mishap_step(message).filter(|step| step.at <= request.ended) {
                let next = messages.iter().find(|next| next.is_request() && next.sent > step.at);
                let cost = next.map_or(request.ended, |next| next.sent).since(step.at);
                delays.push(RequestDelay { step, cost });
            } else if message.is_request() {
                delays.extend(self.far_way(message));
            }
        }
        let stays = messages.iter().filter_map(|message| self.journal.stay_of(message));
        for stay in stays.filter(|stay| stay.begin < request.ended) {
            let end = self.journal.next_word(stay).map_or(stay.end, |message| message.sent);
            let cost = end.min(request.ended).since(stay.begin);
            delays.push(RequestDelay { step: self.stay_step(stay), cost });
        }
        delays
    }

    fn far_way(&self, message: &JournalMessage<'_>) -> Option<RequestDelay> {
        let ms = Some(self.journal.distance(message)).filter(|ms| *ms > 0)?;
        Some(RequestDelay {
            step: DraftStep::new(message.sent, message.to, StoryClaim::IsFar { sender: message.from, ms }),
            cost: Time::from_ms(2 * u64::from(ms)),
        })
    }

    /// Tells what the first process that has sent more than it got, or else the first with a timeout, did without a response.
    fn reaction(&self, request: &DayRequest) -> Option<DraftStep> {
        let mut sent = self.awaited(request);
        sent.retain(|message| message.is_request());
        let mut senders = Vec::from_iter(sent.iter().map(|message| message.from));
        senders.dedup();
        let repeated = senders.iter().find_map(|sender| {
            let mut attempts = self.attempts(request, *sender);
            attempts.retain(|attempt| attempt.sent < request.ended);
            let got =
                sent.iter().filter(|message| message.to == *sender && message.arrived.is_some()).count();
            (attempts.len() > got.max(1)).then_some(attempts)
        });
        match repeated.as_deref() {
            Some(&[first, second]) => {
                let after = StoryClaim::After { wait: second.sent.since(first.sent) };
                let repetition = self.repetition(request, AttemptPair { first, second });
                Some(DraftStep::sending(second, after).and([repetition]))
            }
            Some(attempts @ [.., last]) => {
                Some(DraftStep::sending(last, StoryClaim::RetriesOften { attempts: attempts.len() }))
            }
            _ if request.is_served => None,
            _ => {
                let attempts = sent.iter().filter(|attempt| !self.is_store(attempt.from));
                let timeouts = attempts.filter_map(|attempt| self.timeout_step(request, attempt));
                self.single_timeout(request, timeouts.min_by_key(|step| step.at)?)
            }
        }
    }

    /// Tells of a timeout that has ended the only attempt, or that has come too late for the user.
    fn single_timeout(&self, request: &DayRequest, timeout: DraftStep) -> Option<DraftStep> {
        let sender = timeout.process;
        if timeout.at > request.ended {
            let claim = StoryClaim::StillWaits { timeout_ms: self.timeout_ms(sender)? };
            return Some(DraftStep::new(request.ended, sender, claim));
        }
        (self.attempts(request, sender).len() == 1).then(|| timeout.and([StoryClaim::DoesNotRetry]))
    }
}
