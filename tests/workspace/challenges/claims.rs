//! The evidence that each kind of claim needs in the trace. A new kind doesn't compile until it has a row here.

use super::story_check::{StoryCheck, TracedDrop, TracedMessage};
use trace::{DropReason, EventId, EventKind, FaultKind, ProcessId, Time, Value};
use tracks::challenge::{LossStep, MessageCargo, QueueShare, StoryClaim, WrongAnswer};

impl<'a> StoryCheck<'a> {
    #[expect(clippy::too_many_lines, reason = "it is one table, with a row for each claim")]
    pub fn holds(&self, step: &LossStep, claim: &StoryClaim) -> bool {
        use StoryClaim::*;
        let LossStep { at, process, .. } = *step;
        let request = self.request;
        let number = request.number;
        let tier = self.tier(process);
        let noted = |fact| self.notes(fact, number, Some(process)).contains(&at);
        let crashes = || self.crashes(process).contains(&at) && self.is_down(process, at);
        let ends = |wait| at == request.ended && at == request.sent + wait;
        let gets = |kind: &dyn Fn(&TracedMessage<'_>) -> bool| {
            self.own().any(|message| message.to == process && message.arrived == Some(at) && kind(message))
        };
        let sends = |number, test: &dyn Fn(&TracedMessage<'_>) -> bool| {
            self.about(number).any(|message| message.from == process && message.sent == at && test(message))
        };
        let sends_price =
            |price| sends(number, &|message| message.is("read_ok") && message.int("value") == price);
        let sells = |seat, buyer| sends(buyer, &|message| message.int("seat") == Some(seat));
        let attempts = self.attempts(process);
        let attempt_before = |wait| attempts.iter().find(|attempt| attempt.sent + wait == at);
        let repeats =
            |to| attempts.iter().skip(1).any(|attempt| attempt.sent == at) && sends(number, &|m| m.to == to);
        let queue = self.run.queue_at(process, at);
        let asks_on = || attempts.iter().any(|attempt| attempt.sent <= at);
        match *claim {
            Sends => at == request.sent && sends(number, &|message| message.is_request()),
            GetsResponse { wait } => ends(wait) && request.is_served && gets(&|message| !message.is("error")),
            GetsError { wait } => ends(wait) && gets(&|message| message.is("error")),
            GivesUp { wait } => ends(wait) && !request.is_served && !gets(&|_| true),

            IsDown { sent, from, cargo } => {
                let drop = TracedDrop { at, reason: DropReason::ReceiverDown };
                self.is_lost(sent, [from, process], cargo, drop) && self.is_down(process, at)
            }
            IsCutOff { sent, to, cargo } => {
                self.is_lost(sent, [process, to], cargo, TracedDrop { at, reason: DropReason::Cut })
            }
            SharesPower => tier.count > 1 && self.peers(process).iter().all(|peer| self.is_down(*peer, at)),
            IgnoresSpare { sender, spare } => {
                let mut used =
                    self.messages.iter().filter(|message| message.from == sender && message.to == spare);
                self.tier_number(spare) > self.tier_number(sender)
                    && used.all(|message| message.numbers().is_empty())
            }
            CrashesUnanswered => {
                crashes() && self.received(process, at).any(|asked| self.response_to(asked).is_none())
            }

            IsFar { sender, ms } => self.own().any(|message| {
                let is_sent = message.from == sender && message.to == process && message.sent == at;
                let end = message.arrived.or(message.dropped.map(|drop| drop.at));
                is_sent && end.is_none_or(|end| end >= at + Time::from_ms(ms.into()))
            }),
            IsStalled => {
                self.begins_stay(step) && self.has_fault(at, |kind| *kind == FaultKind::Paused { process })
            }
            IsSlow => {
                let is_slow = |kind: &FaultKind| matches!(*kind, FaultKind::Slow { process: slow, percent: ..100 } if slow == process);
                self.begins_stay(step) && self.has_fault(at, is_slow)
            }
            AnswersPings => self
                .messages
                .iter()
                .any(|pong| pong.is("leader_ok") && pong.from == process && pong.sent >= at),
            WaitsForMajority { wait } => {
                tier.has_module(&["raft"]) && self.speaks_after(step, wait, |_| true)
            }
            WaitsForFarMajority { ms } => {
                self.begins_stay(step) && tier.has_module(&["raft"]) && tier.distance_ms == ms
            }
            HoldsBatch { wait } => {
                tier.has_module(&["batch"]) && self.speaks_after(step, wait, |next| next.is("append"))
            }
            Needs { wait } => self.speaks_after(step, wait, |_| true),
            NeverFinishes => {
                let is_open = |asked: &TracedMessage<'_>| self.response_to(asked).is_none();
                self.begins_stay(step) && self.received(process, at).any(is_open)
            }
            WaitsBehind { others } => {
                self.begins_stay(step) && queue.len() == others && self.is_real_queue(step)
            }

            OthersWait { others } => queue.len() == others && self.is_real_queue(step),
            HaveTimedOut(share) => self.has_share(step, share, |waiting| {
                let notes =
                    waiting.numbers().into_iter().flat_map(|number| self.notes("timeout", number, None));
                notes.into_iter().any(|note| (waiting.sent..=at).contains(&note))
            }),
            WereHedged(share) => self.has_share(step, share, |waiting| {
                waiting
                    .numbers()
                    .into_iter()
                    .flat_map(|number| self.notes("hedged", number, None))
                    .any(|note| note <= at)
            }),
            ShareKey { share, idle } => {
                let mut keys =
                    self.run.present_at(process, at).map(|stay| self.message(stay.sent).body.get("key"));
                let is_shared = |key| self.has_share(step, share, |waiting| waiting.body.get("key") == key);
                keys.any(is_shared) && self.run.queue_at(idle, at).is_empty() && !self.is_down(idle, at)
            }
            ShortestQueue { others } => {
                let running = self.peers(process).into_iter().filter(|peer| !self.is_down(*peer, at));
                running.map(|peer| self.run.queue_at(peer, at).len()).min() == Some(others)
            }

            Refuses => noted("refused"),
            DropsExpired => noted("expired"),
            IsSoldOut => noted("sold out"),
            PeerSellsNone { peer } => self.sales_of(peer).is_empty(),
            PeerHasSeats { peer } => self.sales_of(peer).iter().any(|sale| *sale > at),
            KnowsNoLeader => sends(number, &|error| {
                error.int("code") == Some(11) && error.body.get("leader") == Some(&Value::Null)
            }),
            RespondsWithError { ref text } => {
                sends(number, &|error| error.body.get("text") == Some(&Value::text(text)))
            }

            After { wait } => attempt_before(wait).is_some(),
            AfterSilence { wait } => {
                attempt_before(wait).is_some_and(|attempt| self.is_unanswered(attempt, at))
            }
            Retries { to } => repeats(to),
            Hedges { to } => repeats(to) && noted("hedged"),
            RestartsAndResends { to } => repeats(to) && self.crashes(process).iter().any(|crash| *crash < at),
            RetriesOften { attempts: count } => attempts.get(count - 1).is_some_and(|last| last.sent == at),
            TimesOut { wait } => {
                noted("timeout")
                    && attempt_before(wait).is_some_and(|attempt| self.is_unanswered(attempt, at))
            }
            StillWaits { timeout_ms } => {
                tier.option("timeout", "ms") == Some(timeout_ms)
                    && attempts.iter().any(|attempt| attempt.sent <= at && self.is_unanswered(attempt, at))
            }
            DoesNotRetry => attempts.len() == 1,
            NothingIsLost => self.own().all(|message| message.dropped.is_none_or(|drop| drop.at > at)),
            KeyIsNew { receiver } => {
                let first = self.own().filter(|message| message.to == receiver && message.arrived.is_some());
                first
                    .min_by_key(|message| message.arrived)
                    .is_some_and(|first| first.from == process && first.sent == at)
            }
            HasNoResponse { receiver } => {
                let crash =
                    self.crashes(receiver).into_iter().rfind(|crash| *crash <= at).unwrap_or_default();
                let mut responses =
                    self.own().filter(|message| message.from == receiver && message.is("append_ok"));
                !responses.any(|response| (crash..=at).contains(&response.sent))
            }
            ChecksKeysOnEntry => tier.has_module(&["local_keys"]),

            Stores => self.storings().contains(&StoredAt { at, process }),
            StoresAgain => self.storings()[1..].contains(&StoredAt { at, process }),
            Confirms => sends(number, &|message| message.is("append_ok")),
            CrashesBeforeCopy | CrashesWithOnlyCopy => {
                let storings = self.storings();
                let is_alone = storings.iter().all(|storing| storing.process == process);
                let is_as_said =
                    if *claim == CrashesBeforeCopy { tier.has_module(&["async_copy"]) } else { is_alone };
                let has_it = storings.iter().any(|storing| storing.process == process && storing.at <= at);
                crashes() && has_it && is_as_said && !self.own().any(|message| message.is("copy"))
            }
            CrashesAfterConfirming => {
                let is_confirmation =
                    |message: &TracedMessage<'_>| message.from == process && message.is("append_ok");
                crashes() && self.own().any(is_confirmation) && !tier.has_module(&["disk_queue", "database"])
            }
            TurnsTo { to } => {
                let orders =
                    self.messages.iter().filter(|message| message.from == process && message.is("append"));
                let orders = Vec::from_iter(orders.filter(|order| order.sent <= at));
                orders.iter().any(|order| order.sent == at && order.to == to)
                    && orders.iter().any(|order| order.to != to)
            }
            StopsTrying { attempts: count } => attempts.len() == count && attempts[count - 1].sent <= at,
            NeverResends => attempts.last().is_some_and(|last| last.sent <= at),
            EndsWithoutOrder { is_alone } => {
                let readings = self.final_readings();
                request.wrong.contains(&WrongAnswer::Lost)
                    && at >= self.run.end
                    && readings.iter().any(|reading| reading.from == process)
                    && (!is_alone
                        || !self.lists_order(readings.iter().filter(|reading| reading.from == process)))
            }
            EndsWithOrderTwice => request.wrong.contains(&WrongAnswer::Twice),

            ConfirmsPrice { price } => self.messages.iter().any(|message| {
                let is_confirmation = message.from == process && message.sent == at && message.is("write_ok");
                is_confirmation
                    && message.request.get("value") == Some(&Value::Int(price.into()))
                    && at <= request.sent
            }),
            RespondsWithPrice { price } => sends_price(price),
            LacksChange { change, price } => {
                sends_price(price)
                    && !self.about(change).any(|message| message.from == process && message.sent <= at)
            }
            FillsCache { cache, price } => {
                let mut prices = self
                    .messages
                    .iter()
                    .filter(|message| message.is("read_ok") && message.int("value") == price);
                prices.clone().any(|fill| fill.from == process && fill.sent == at)
                    && prices.any(|fill| fill.to == cache && fill.sent >= at)
            }
            RepeatsFill { price } => sends_price(price),
            IsBypassed { change, through, price } => {
                let passes = |place| {
                    self.about(change).any(|message| message.to == place && message.arrived.is_some())
                };
                sends_price(price) && !asks_on() && passes(through) && !passes(process)
            }
            KeepsPrice { store, price } => sends_price(price) && !asks_on() && self.is_store(store),

            Sells { seat, buyer } | SellsAgain { seat, buyer } => sells(seat, buyer),
            IsUnaware { first_buyer, second_buyer } => {
                let heard = |buyer| {
                    self.about(buyer)
                        .filter(|message| message.to == process)
                        .filter_map(|message| message.arrived)
                        .min()
                };
                heard(first_buyer).is_none_or(|first| Some(first) > heard(second_buyer))
            }
            CrashesAndForgetsSeats => crashes() && self.sales_of(process).iter().any(|sale| *sale <= at),
        }
    }

    /// Returns the requests that a process has sent on. Those of one moment are one attempt.
    fn attempts(&self, process: ProcessId) -> Vec<&TracedMessage<'a>> {
        let sent = self
            .own()
            .filter(|message| message.from == process && message.is_request() && !message.is("copy"));
        let mut attempts = Vec::from_iter(sent);
        attempts.dedup_by_key(|attempt| attempt.sent);
        attempts
    }

    fn received(&self, process: ProcessId, until: Time) -> impl Iterator<Item = &TracedMessage<'a>> {
        self.own().filter(move |message| {
            message.to == process && message.is_request() && message.has_arrived_by(until)
        })
    }

    fn is_unanswered(&self, attempt: &TracedMessage<'_>, at: Time) -> bool {
        self.response_to(attempt).and_then(|response| response.arrived).is_none_or(|arrived| arrived >= at)
    }

    /// A lost copy can be that of another buyer's seat.
    fn is_lost(&self, sent: EventId, link: [ProcessId; 2], cargo: MessageCargo, drop: TracedDrop) -> bool {
        let message = self.message(sent);
        let is_own = message.numbers().contains(&self.story.number);
        let is_cargo = match cargo {
            MessageCargo::Request => is_own && message.is_request() && !message.is("copy"),
            MessageCargo::Response => is_own && !message.is_request(),
            MessageCargo::Copy => message.is("copy"),
        };
        is_cargo && [message.from, message.to] == link && message.dropped == Some(drop)
    }

    /// A stalled process gets a message only when it goes on.
    fn begins_stay(&self, step: &LossStep) -> bool {
        let mut requests = self.own().filter(|message| message.to == step.process && message.is_request());
        let is_stalled = self.has_fault(step.at, |kind| *kind == FaultKind::Paused { process: step.process });
        requests.any(|message| message.arrived == Some(step.at) || (is_stalled && message.sent < step.at))
    }

    fn speaks_after(&self, step: &LossStep, wait: Time, test: impl Fn(&TracedMessage<'_>) -> bool) -> bool {
        let mut sent = self.own().filter(|message| message.from == step.process);
        self.begins_stay(step) && sent.any(|message| message.sent == step.at + wait && test(message))
    }

    /// Each request in the arena's queue has been sent there, and still lacks its response, unless a queue has confirmed it.
    fn is_real_queue(&self, step: &LossStep) -> bool {
        self.run.queue_at(step.process, step.at).iter().all(|stay| {
            let waiting = self.message(stay.sent);
            let is_open = self.response_to(waiting).is_none_or(|response| response.sent > step.at);
            waiting.to == step.process
                && waiting.sent < step.at
                && (is_open || self.tier(step.process).is_queue())
        })
    }

    /// A share is of the requests that are ahead of this one, or of the whole queue if this one was refused.
    fn has_share(
        &self,
        step: &LossStep,
        share: QueueShare,
        test: impl Fn(&TracedMessage<'_>) -> bool,
    ) -> bool {
        let queue = self.run.queue_at(step.process, step.at);
        let others = match step.claims[0] {
            StoryClaim::Refuses => queue.clone(),
            _ => self.run.present_at(step.process, step.at).take(queue.len()).collect(),
        };
        share
            == QueueShare {
                count: others.iter().filter(|stay| test(self.message(stay.sent))).count(),
                of: queue.len(),
            }
    }

    /// Returns when a process has responded with a seat that no other one has given to it.
    fn sales_of(&self, process: ProcessId) -> Vec<Time> {
        let with_seat = Vec::from_iter(self.messages.iter().filter(|message| message.int("seat").is_some()));
        let is_passed_on = |sale: &TracedMessage<'_>| {
            with_seat.iter().any(|other| other.to == process && other.arrived == Some(sale.sent))
        };
        with_seat
            .iter()
            .filter(|sale| sale.from == process && !is_passed_on(sale))
            .map(|sale| sale.sent)
            .collect()
    }

    /// A member of Raft notes nothing, so its confirmations count.
    fn storings(&self) -> Vec<StoredAt> {
        let number = Value::Int(self.story.number as i64);
        let notes = self.run.trace.events.iter().filter_map(|event| match &event.kind {
            EventKind::Metric { process, name, value } if name == "stored" && *value == number => {
                Some(StoredAt { at: event.at, process: *process })
            }
            _ => None,
        });
        let of_raft = self
            .own()
            .filter(|message| message.is("append_ok") && self.tier(message.from).has_module(&["raft"]));
        notes.chain(of_raft.map(|message| StoredAt { at: message.sent, process: message.from })).collect()
    }

    fn final_readings(&self) -> Vec<&TracedMessage<'a>> {
        self.messages
            .iter()
            .filter(|message| message.is("read_ok") && message.request.get("latest").is_some())
            .collect()
    }

    fn lists_order<'b>(&self, mut readings: impl Iterator<Item = &'b &'b TracedMessage<'b>>) -> bool {
        let number = self.story.number.to_string();
        readings.any(|reading| {
            reading.body.get("value").and_then(Value::as_text).unwrap().split(',').any(|item| item == number)
        })
    }
}

#[derive(PartialEq, Eq)]
struct StoredAt {
    at: Time,
    process: ProcessId,
}
