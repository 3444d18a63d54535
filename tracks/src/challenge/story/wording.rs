//! The sentences of a story. The words of a step's claims are joined in their order.
//!
//! Architecture Invariant: this file never reads an event, so a sentence can state only what its claims say.

use super::{DraftStep, LossStep, MessageCargo, QueueShare, StoryClaim};
use crate::challenge::day::RequestKind;
use crate::challenge::{ChallengeWords, DayRequest, Design, GoalMeasure, WrongAnswer};
use trace::{ProcessId, ProcessInfo, Time, capitalize};

pub(super) struct StoryWording<'a> {
    pub design: &'a Design,
    pub processes: &'a [ProcessInfo],
    pub words: &'a ChallengeWords,
    pub request: &'a DayRequest,
    pub measure: GoalMeasure,
}

impl StoryWording<'_> {
    pub fn title(&self, steps: &[LossStep]) -> String {
        let subject = self.subject();
        capitalize(&match self.measure {
            GoalMeasure::Wrong(WrongAnswer::Stale) => format!("{subject} saw an old price"),
            GoalMeasure::Wrong(WrongAnswer::Twice) => format!("{subject} was {} twice", self.words.stored),
            GoalMeasure::Wrong(WrongAnswer::Lost) => format!("{subject} was confirmed, and is gone"),
            GoalMeasure::Wrong(WrongAnswer::Resold) => {
                let seat = steps.iter().find_map(|step| step.value.as_ref());
                format!("{} was sold twice", seat.expect("a sale shows its seat"))
            }
            GoalMeasure::Served => format!("{subject} wasn't served"),
            GoalMeasure::Wait | GoalMeasure::Cost => format!("{subject} waited too long"),
        })
    }

    pub fn step(&self, DraftStep { at, process, claims }: DraftStep) -> LossStep {
        let here = self.noun(process);
        let previous = std::iter::once(None).chain(claims.iter().map(Some));
        let parts = claims.iter().zip(previous).map(|(claim, previous)| self.part(claim, previous, &here));
        let text = capitalize(&String::from_iter(parts)) + ".";
        LossStep { at, process, text, value: claims.iter().find_map(value_of), claims }
    }

    /// A claim that comments on an earlier one begins with its comma or full stop.
    #[expect(clippy::too_many_lines, reason = "it is one table, with a row for each claim")]
    fn part(&self, claim: &StoryClaim, previous: Option<&StoryClaim>, here: &str) -> String {
        use StoryClaim::*;
        let ChallengeWords { user, order, stored } = self.words;
        let subject = self.subject();
        let is_change = matches!(self.request.kind, RequestKind::PriceChange { .. });
        let sender = if is_change { "shop" } else { user };
        let is_of_answer = matches!(self.measure, GoalMeasure::Wrong(_));
        // The story of a late request has named it in its first step.
        let it = if is_of_answer { &subject } else { "it" };
        let noun = |process: &ProcessId| self.noun(*process);
        let opener = |process: &ProcessId| capitalize(&self.noun(*process));
        match claim {
            Sends if matches!(self.request.kind, RequestKind::Read { .. }) => {
                format!("{subject} sends a request for a price")
            }
            Sends => format!("the {sender} sends {subject}"),
            GetsResponse { wait } => format!("the response comes after **{}**", ms(*wait)),
            GetsError { wait } => format!("the {sender} gets an **error** after {}", ms(*wait)),
            GivesUp { wait } => format!("the {sender} **gives up** after {}", ms(*wait)),

            IsDown { from, cargo, .. } => match cargo {
                MessageCargo::Request => format!("{} sends it to {here}, which is **down**", noun(from)),
                MessageCargo::Response => format!("{} responds, but {here} is **down**", noun(from)),
                MessageCargo::Copy => format!("{} sends a copy to {here}, which is **down**", noun(from)),
            },
            IsCutOff { to, cargo, .. } => match cargo {
                MessageCargo::Request => {
                    format!("{here} **can't reach** {}, because their link is cut", noun(to))
                }
                MessageCargo::Response => {
                    format!("the response of {here} is **lost**, because its link to {} is cut", noun(to))
                }
                MessageCargo::Copy => format!("{here} sends a copy, but its link to {} is **cut**", noun(to)),
            },
            SharesPower => ", like all machines that share its power".to_owned(),
            IgnoresSpare { sender, spare } => format!(". {} never turns to {}", opener(sender), noun(spare)),
            CrashesUnanswered if self.measure == GoalMeasure::Wrong(WrongAnswer::Lost) => {
                format!("{here} **crashes** before it has finished the {order}")
            }
            CrashesUnanswered => format!("{here} **crashes** before it can respond"),

            IsFar { sender, ms } => {
                format!("{} must wait for {here}, which is **{ms}\u{a0}ms away**", noun(sender))
            }
            IsStalled => format!("it waits at {here}, which has **stalled**"),
            IsSlow => format!("it goes to {here}, which has become **slow**"),
            AnswersPings => format!(". {} still responds to pings", capitalize(here)),
            WaitsForMajority { wait } => format!("{here} waits **{}** for a majority", ms(*wait)),
            WaitsForFarMajority { ms } => {
                format!("{here} waits for a majority, and the other machines are **{ms}\u{a0}ms away**")
            }
            HoldsBatch { wait } => {
                format!("it stays at {here} for **{}**, until its batch leaves", ms(*wait))
            }
            Needs { wait } if previous.is_some() => format!(" and needs {} for it", ms(*wait)),
            Needs { wait } => format!("{here} needs **{}** for it", ms(*wait)),
            NeverFinishes => format!("{here} **doesn't finish it** in time"),
            WaitsBehind { others: 1 } => ", and waits there behind another request".to_owned(),
            WaitsBehind { others } if previous.is_some() => {
                format!(", and waits there behind {others} others")
            }
            WaitsBehind { others } => format!("it waits at {here} behind **{others} others**"),

            OthersWait { others } => format!(", while {others} others are waiting"),
            HaveTimedOut(share) => format!(". {} have already timed out", share_text(*share)),
            WereHedged(share) => format!(". {} were sent twice", share_text(*share)),
            ShareKey { share, idle } => format!(
                ". {} have **the same key**, so they can't go to {}, which has time",
                share_text(*share),
                noun(idle)
            ),
            ShortestQueue { others } => format!(". Even the shortest queue beside it has {others} waiting"),

            Refuses => format!("{here} is at its limit and **refuses** it"),
            DropsExpired => format!("{here} **drops** it, because it has waited too long in the queue"),
            IsSoldOut => format!("{here} has **no seat left** to sell"),
            PeerSellsNone { peer } => format!(". {} hasn't sold any", opener(peer)),
            PeerHasSeats { peer } => format!(". {} still has some", opener(peer)),
            KnowsNoLeader => {
                format!("{here} **knows no leader**, so it responds with error 11 (temporarily unavailable)")
            }
            RespondsWithError { text } => {
                format!("{here} responds with an **error**, which says that {text}")
            }

            After { wait } => format!("after {}, ", ms(*wait)),
            AfterSilence { wait } => format!("after {} without a response, ", ms(*wait)),
            Retries { to } if is_of_answer => format!("{here} **retries** at {}", noun(to)),
            Retries { to } => format!("{here} retries at {}", noun(to)),
            Hedges { to } if is_of_answer => format!("{here} **also sends** {it} to {}", noun(to)),
            Hedges { to } => format!("{here} also sends it to {}", noun(to)),
            RestartsAndResends { to } => {
                format!("{here} restarts, and **sends {it} again**, to {}", noun(to))
            }
            RetriesOften { attempts } => format!("{here} retries, and has now sent it **{attempts} times**"),
            TimesOut { wait } if is_of_answer => {
                format!("{here} stops waiting for {it} after **{}**", ms(*wait))
            }
            TimesOut { wait } => format!("{here} stops waiting after **{}**", ms(*wait)),
            StillWaits { timeout_ms } => {
                let timeout = ms(Time::from_ms((*timeout_ms).into()));
                format!("{here} is **still waiting**, because its timeout is {timeout}")
            }
            DoesNotRetry => ", and doesn't retry".to_owned(),
            NothingIsLost => ", although no message is lost".to_owned(),
            KeyIsNew { .. } => ", which has never seen its key".to_owned(),
            HasNoResponse { .. } => ", which has no response to repeat".to_owned(),
            ChecksKeysOnEntry => ". It checks keys only on the way in".to_owned(),

            Stores => format!("{here} has **{stored}** {subject}"),
            StoresAgain => format!("{here} has **{stored} it again**"),
            Confirms => format!("{here} **confirms** {subject}"),
            CrashesBeforeCopy => format!("{here} **goes down** before it sends the next copy"),
            CrashesWithOnlyCopy => format!("{here} **goes down**, and no other database has the {order}"),
            CrashesAfterConfirming => format!("{here} **crashes** while the {order} is only in its memory"),
            TurnsTo { to } => format!("{here} turns to {}", noun(to)),
            StopsTrying { attempts } => format!("{here} gives up after {attempts} attempts"),
            NeverResends => format!("{here} **never sends the {order} again**"),
            EndsWithoutOrder { is_alone: true } => format!("in the end, {here} has **no {subject}**"),
            EndsWithoutOrder { is_alone: false } => format!("in the end, the system has **no {subject}**"),
            EndsWithOrderTwice => format!("in the end, the system lists {subject} **twice**"),

            ConfirmsPrice { price } => format!("the price changes to **${price}**, and {here} confirms that"),
            RespondsWithPrice { price } => format!("{here} responds with **{}**", price_text(*price)),
            LacksChange { price, .. } => {
                format!("{here} hasn't applied the change yet, and responds with **{}**", price_text(*price))
            }
            FillsCache { cache, price } => format!(
                "{} fetches the price from {here}, which still has **{}**",
                noun(cache),
                price_text(*price)
            ),
            RepeatsFill { .. } => format!("{here} has kept that price, and responds with it"),
            IsBypassed { through, price, .. } => format!(
                "{here} still has **{}** in its cache. The change went through {}",
                price_text(*price),
                noun(through)
            ),
            KeepsPrice { store, price } => format!(
                "{here} still has **{}**, and responds without asking {}",
                price_text(*price),
                noun(store)
            ),

            Sells { seat, buyer } => format!("{here} sells **seat {seat}** to {user} {buyer}"),
            SellsAgain { buyer, .. } if previous.is_some() => {
                format!(", and sells **the same seat** to {user} {buyer}")
            }
            SellsAgain { buyer, .. } => format!("{here} sells **the same seat** to {user} {buyer}"),
            IsUnaware { .. } => format!("{here} hasn't heard of that sale"),
            CrashesAndForgetsSeats => format!("{here} **crashes**, and forgets which seats are sold"),
        }
    }

    fn noun(&self, process: ProcessId) -> String {
        match self.design.process(&self.processes[process.index()].name) {
            Some(place) if place.tier > 0 => place.noun.clone(),
            _ => format!("the {}", self.words.user),
        }
    }

    /// Returns words such as "order 23".
    fn subject(&self) -> String {
        match self.request.kind {
            RequestKind::Read { .. } => format!("{} {}", self.words.user, self.request.number),
            RequestKind::Order { .. } => format!("{} {}", self.words.order, self.request.number),
            RequestKind::PriceChange { .. } => "the change of the price".to_owned(),
        }
    }
}

fn value_of(claim: &StoryClaim) -> Option<String> {
    match claim {
        StoryClaim::ConfirmsPrice { price } => Some(format!("${price}")),
        StoryClaim::RespondsWithPrice { price }
        | StoryClaim::LacksChange { price, .. }
        | StoryClaim::FillsCache { price, .. }
        | StoryClaim::RepeatsFill { price }
        | StoryClaim::IsBypassed { price, .. }
        | StoryClaim::KeepsPrice { price, .. } => Some(price_text(*price)),
        StoryClaim::Sells { seat, .. } | StoryClaim::SellsAgain { seat, .. } => Some(format!("seat {seat}")),
        _ => None,
    }
}

fn price_text(price: Option<i64>) -> String {
    price.map_or_else(|| "an empty price".to_owned(), |price| format!("${price}"))
}

fn share_text(QueueShare { count, of }: QueueShare) -> String {
    if count == of { format!("All {count}") } else { format!("Of those {of}, {count}") }
}

/// Rounds to whole ms.
fn ms(time: Time) -> String {
    match (time.0 + 500) / 1_000 {
        ms @ ..1_000 => format!("{ms}\u{a0}ms"),
        ms => format!("{},{:03}\u{a0}ms", ms / 1_000, ms % 1_000),
    }
}
