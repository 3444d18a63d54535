//! The stories of seats: one that was sold twice, and those that nobody could buy.

use super::{DraftStep, StoryClaim, StoryDraft, StoryTeller};
use crate::challenge::DayRequest;
use crate::challenge::journal::{JournalMessage, ModuleNote, OutageKind};
use trace::ProcessId;

/// An order with the response that gave it a seat.
struct SeatSale<'a> {
    number: usize,
    response: &'a JournalMessage<'a>,
}

/// Two sales of one seat, in the order of time.
struct DoubleSale<'a> {
    seat: i64,
    first: SeatSale<'a>,
    second: SeatSale<'a>,
}

impl<'a> StoryTeller<'a> {
    fn double_sale(&self, order: &DayRequest) -> DoubleSale<'a> {
        let sale_of =
            |order: &DayRequest| SeatSale { number: order.number, response: self.first_response(order) };
        let own = sale_of(order);
        let seat = own.response.int("seat").expect("the check has found the seat in this response");
        let others = self.run.requests.iter().filter(|other| other.is_served && other.number != order.number);
        let other = others.map(sale_of).find(|sale| sale.response.int("seat") == Some(seat));
        let mut sales = [other.expect("the seat has another buyer"), own];
        sales.sort_by_key(|sale| sale.response.sent);
        let [first, second] = sales;
        DoubleSale { seat, first, second }
    }

    /// Returns the fault that has kept the second seller from knowing of the first sale.
    fn fault_between(&self, sales: &DoubleSale<'_>) -> Option<DraftStep> {
        let seller = sales.second.response.from;
        let begin = sales.first.response.sent;
        let end = sales.second.response.sent;
        if sales.first.response.from == seller {
            let crash = self.journal.outage(OutageKind::Crash, seller, begin, end)?;
            return Some(DraftStep::new(crash.begin, seller, StoryClaim::CrashesAndForgetsSeats));
        }
        let is_copy = |message: &&JournalMessage<'_>| message.kind() == "copy" && message.to == seller;
        let mut copies = self.journal.messages_of(sales.first.number).filter(is_copy);
        copies.find_map(|copy| self.loss_step(copy)).filter(|step| step.at <= end)
    }

    /// Faster copies would mend some double sales, but not one that a fault has caused. So that one says more.
    pub(super) fn resold_in_fault<'r>(&self, missed: &[&'r DayRequest]) -> Option<&'r DayRequest> {
        missed.iter().copied().find(|order| self.fault_between(&self.double_sale(order)).is_some())
    }

    pub(super) fn resold_seat(&self, order: &DayRequest) -> StoryDraft<'a> {
        let sales = self.double_sale(order);
        let DoubleSale { seat, ref first, ref second } = sales;
        let seller = second.response.from;
        let reached = |number: usize| {
            let messages = self.journal.messages_of(number).filter(|message| message.to == seller);
            messages.filter_map(|message| message.arrived).min()
        };
        let has_heard = reached(first.number).is_some_and(|at| Some(at) <= reached(second.number));
        let sells_again = StoryClaim::SellsAgain { seat, buyer: second.number };
        let resale = if has_heard || first.response.from == seller {
            DraftStep::sending(second.response, sells_again)
        } else {
            let ignorance = StoryClaim::IsUnaware { first_buyer: first.number, second_buyer: second.number };
            DraftStep::sending(second.response, ignorance).and([sells_again])
        };
        let fault = self.fault_between(&sales);
        let moment = fault.as_ref().map_or(resale.at, |step| step.at);
        let mut steps =
            vec![DraftStep::sending(first.response, StoryClaim::Sells { seat, buyer: first.number })];
        steps.extend(fault);
        steps.push(resale);
        StoryDraft::new(steps, moment)
    }

    /// Names another database that sells a seat later, or none at all.
    pub(super) fn seats_elsewhere(&self, sold_out: &ModuleNote<'_>) -> Option<StoryClaim> {
        let describe = |peer: ProcessId| {
            let is_sale =
                |message: &&JournalMessage<'_>| message.from == peer && message.int("seat").is_some();
            let mut sales = self.journal.messages.iter().filter(is_sale);
            let Some(last) = sales.rfind(|sale| self.journal.origin(sale).from == peer) else {
                return Some(StoryClaim::PeerSellsNone { peer });
            };
            // After a crash, it sells seats that it has only forgotten.
            let has_crashed = self.journal.outage(OutageKind::Crash, peer, sold_out.at, last.sent).is_some();
            (last.sent > sold_out.at && !has_crashed).then_some(StoryClaim::PeerHasSeats { peer })
        };
        self.peers(sold_out.process).into_iter().find_map(describe)
    }
}
