//! `paxos`: agreement on one value, as in Lamport, "Paxos Made Simple". Every node is an acceptor and a learner.
//! A client's request makes it a proposer too.
//!
//! | message between nodes | response |
//! | --- | --- |
//! | `prepare {ballot}` | `promise {ballot, accepted_ballot, accepted_value}`, or `nack {promised}` |
//! | `accept {ballot, value}` | `accepted {ballot, value}`, or `nack {promised}` |
//! | `decided {value}` | `ack {}` |

mod ballot;
mod messages;
mod picture;
mod proposer;

use crate::kit::bodies::{field, names, reject_unknown, text_or_null};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, PictureData, ReplyTo, Save};
use crate::{Module, ModuleRole};
use ballot::{PaxosBallot, PaxosProposal};
use messages::{PaxosMessage, UnreadMessage};
use proposer::PaxosAttempt;
use settings::count;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "paxos",
    description: "Single-decree Paxos, with its promises on disk. `propose {value}` → `propose_ok {value}` returns \
           the chosen value, which may be that of another client. The view has the fields of `check.agreement`, \
           `check.one_value_chosen` and `check.promises_kept`.",
    role: ModuleRole::Node,
    settings: &[count(
        "retry_ms",
        100,
        1..=60_000,
        "A proposer tries a higher ballot after one to three times this long.",
    )],
    factory: |settings| {
        Box::new(DurableProcess::new(PaxosNode {
            retry_ms: settings.count("retry_ms"),
            ..PaxosNode::default()
        }))
    },
};

const RETRY_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct PaxosNode {
    retry_ms: u64,

    // Durable state, which only `apply` changes.
    promised: Option<PaxosBallot>,
    accepted: Option<PaxosProposal>,
    decided: Option<Value>,

    proposed: Option<Value>,
    highest_round: i64,
    attempt: Option<PaxosAttempt>,
    clients: Vec<ReplyTo>,
    /// The peers that this node still has to tell the decision.
    uninformed: Vec<ProcessId>,
}

impl PaxosNode {
    fn on_propose(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let value = field(request.body, "value");
        if value == Value::Null {
            context.reply_error(request, MALFORMED, "a proposal needs a `value` other than null");
            return None;
        }
        self.clients.push(ReplyTo::new(request));
        self.respond_if_decided(context);
        if self.decided.is_some() || self.proposed.is_some() {
            return None;
        }
        self.proposed = Some(value);
        Some(self.start_ballot(context))
    }

    /// An acceptor takes part in no ballot below its promise. Returns the refusal for such a ballot.
    fn refusal(&self, ballot: &PaxosBallot) -> Option<PaxosMessage> {
        self.promised.clone().filter(|promised| promised > ballot).map(PaxosMessage::Nack)
    }

    fn on_prepare(
        &self,
        request: &Message<'_>,
        ballot: PaxosBallot,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        if let Some(refusal) = self.refusal(&ballot) {
            refusal.reply_to(request, context);
        } else if self.promised.as_ref() == Some(&ballot) {
            PaxosMessage::Promise { ballot, accepted: self.accepted.clone() }.reply_to(request, context);
        } else {
            return Some(Save::ThenRepeat(ballot.promise_record()));
        }
        None
    }

    fn on_accept(
        &self,
        request: &Message<'_>,
        proposal: PaxosProposal,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        if let Some(refusal) = self.refusal(&proposal.ballot) {
            refusal.reply_to(request, context);
        } else if self.accepted.as_ref().is_some_and(|accepted| accepted.ballot == proposal.ballot) {
            PaxosMessage::Accepted(proposal).reply_to(request, context);
        } else {
            return Some(Save::ThenRepeat(proposal.accept_record()));
        }
        None
    }

    fn on_decided(
        &mut self,
        message: &Message<'_>,
        value: Value,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        if self.decided.is_none() {
            return Some(Save::ThenRepeat(Value::map([("decided", value)])));
        }
        self.respond_if_decided(context);
        PaxosMessage::Ack.reply_to(message, context);
        None
    }

    fn respond_if_decided(&mut self, context: &mut NodeContext<'_, '_>) {
        let Some(value) = &self.decided else { return };
        for client in self.clients.drain(..) {
            client.reply("propose_ok", [("value", value.clone())], context);
        }
    }

    fn announce(&self, context: &mut NodeContext<'_, '_>) {
        let Some(value) = self.decided.as_ref().filter(|_| !self.uninformed.is_empty()) else { return };
        for peer in &self.uninformed {
            PaxosMessage::Decided(value.clone()).send(*peer, context);
        }
        context.set_timer(RETRY_TIMER, self.retry_ms);
    }
}

impl DurableProtocol for PaxosNode {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        if let Some(ballot) = PaxosBallot::read(record, "promised") {
            self.highest_round = self.highest_round.max(ballot.round);
            // This node is one of its own acceptors, so a higher promise ends its attempt.
            self.attempt.take_if(|attempt| attempt.ballot < ballot);
            self.promised = Some(ballot);
        }
        if let Some(proposal) = PaxosProposal::read(record) {
            self.accepted = Some(proposal);
        }
        if let Some(value) = record.get("decided") {
            self.decided = Some(value.clone());
            self.attempt = None;
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        // The crash may have interrupted an announcement.
        if self.decided.is_some() {
            self.uninformed = context.peers();
            self.announce(context);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let sender = message.from;
        match PaxosMessage::read(message) {
            Ok(PaxosMessage::Prepare(ballot)) => return self.on_prepare(message, ballot, context),
            Ok(PaxosMessage::Promise { ballot, accepted }) => {
                return self.on_promise(sender, &ballot, accepted, context);
            }
            Ok(PaxosMessage::Accept(proposal)) => return self.on_accept(message, proposal, context),
            Ok(PaxosMessage::Accepted(proposal)) => {
                return self.on_accepted(sender, &proposal.ballot, context);
            }
            Ok(PaxosMessage::Decided(value)) => return self.on_decided(message, value, context),
            Ok(PaxosMessage::Nack(promised)) => self.highest_round = self.highest_round.max(promised.round),
            Ok(PaxosMessage::Ack) => self.uninformed.retain(|peer| *peer != sender),
            Err(UnreadMessage::OtherType) if message.kind == "propose" => {
                return self.on_propose(message, context);
            }
            Err(UnreadMessage::OtherType) => reject_unknown(message, "only propose", context),
            // A damaged message counts as lost.
            Err(UnreadMessage::MissingField) => {}
        }
        None
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.announce(context);
        self.decided.is_none().then(|| self.start_ballot(context))
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        if self.decided.is_none() {
            return self.start_phase(record, context);
        }
        self.respond_if_decided(context);
        self.uninformed = context.peers();
        self.announce(context);
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        let is_proposer = self.proposed.is_some() && self.decided.is_none();
        let [accepted_ballot, accepted_value] = PaxosProposal::fields(self.accepted.as_ref());
        vec![
            ("role", Value::text(if is_proposer { "proposer" } else { "acceptor" })),
            ("promised", self.promised.as_ref().map_or(Value::Null, PaxosBallot::to_value)),
            // The name that the checks read is too long for a badge.
            ("accepted", accepted_value.1.clone()),
            ("decided", self.decided.clone().unwrap_or(Value::Null)),
            ("proposed", self.proposed.clone().unwrap_or(Value::Null)),
            accepted_ballot,
            accepted_value,
            ("phase", text_or_null(self.attempt.as_ref().map(PaxosAttempt::phase))),
            ("votes", names(self.attempt.iter().flat_map(|attempt| &attempt.votes), context)),
            ("highlight", text_or_null(self.decided.as_ref().map(|_| "knows the chosen value"))),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.draw(context).into_value())
    }
}
