//! Single-decree Paxos ("Paxos Made Simple", Lamport, 2001, section 2) as a register that keeps its first
//! value. A server leads at most one ballot, and responds to reads only after it knows the decision.

use super::server::{RegisterMessage, RegisterServer, ServerContext};
use super::{RegisterContent, RegisterNode, SERVERS_MAX};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DecreeBallot {
    round: u8,
    leader: RegisterNode,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct DecreeProposal {
    ballot: DecreeBallot,
    /// This is the value, and also the client that waits for the decision.
    writer: RegisterNode,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DecreeMessage {
    Prepare(DecreeBallot),
    /// Carries the last proposal that the acceptor accepted.
    Promise(DecreeBallot, Option<DecreeProposal>),
    Accept(DecreeProposal),
    Accepted(DecreeBallot),
    Decided(DecreeProposal),
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PaxosServer {
    ballot: DecreeBallot,
    accepted: Option<DecreeProposal>,
    is_decided: bool,
    proposed: RegisterContent,
    /// The content of each server's promise, once it has arrived.
    promises: [Option<Option<DecreeProposal>>; SERVERS_MAX],
    has_accepted: [bool; SERVERS_MAX],
}

impl RegisterServer for PaxosServer {
    type PeerMessage = DecreeMessage;

    fn start(_node: RegisterNode) -> Self {
        Self::default()
    }

    fn handle(
        mut self,
        source: RegisterNode,
        message: RegisterMessage<DecreeMessage>,
        context: &mut ServerContext<DecreeMessage>,
    ) -> Option<Self> {
        match (self.is_decided, message) {
            (true, RegisterMessage::Read) => {
                context.send(source, RegisterMessage::ReadOk(self.accepted.map(|decision| decision.writer)));
            }
            (false, RegisterMessage::Write) if self.proposed.is_none() => self.lead(source, context),
            (false, RegisterMessage::Peer(message)) => return self.handle_peer(source, message, context),
            _ => return None,
        }
        Some(self)
    }
}

impl PaxosServer {
    fn lead(&mut self, writer: RegisterNode, context: &mut ServerContext<DecreeMessage>) {
        self.proposed = Some(writer);
        self.ballot = DecreeBallot { round: self.ballot.round + 1, leader: context.node };
        self.promises[usize::from(context.node)] = Some(self.accepted);
        context.broadcast(DecreeMessage::Prepare(self.ballot));
    }

    fn handle_peer(
        mut self,
        source: RegisterNode,
        message: DecreeMessage,
        context: &mut ServerContext<DecreeMessage>,
    ) -> Option<Self> {
        match message {
            DecreeMessage::Prepare(ballot) if ballot > self.ballot => {
                self.ballot = ballot;
                context.send(source, RegisterMessage::Peer(DecreeMessage::Promise(ballot, self.accepted)));
            }
            DecreeMessage::Promise(ballot, accepted) if ballot == self.ballot => {
                self.promises[usize::from(source)] = Some(accepted);
                self.propose_at_majority(context);
            }
            DecreeMessage::Accept(proposal) if proposal.ballot >= self.ballot => {
                self.accept(proposal);
                context.send(source, RegisterMessage::Peer(DecreeMessage::Accepted(proposal.ballot)));
            }
            DecreeMessage::Accepted(ballot) if ballot == self.ballot => {
                self.has_accepted[usize::from(source)] = true;
                self.decide_at_majority(context);
            }
            DecreeMessage::Decided(proposal) => {
                self.accept(proposal);
                self.is_decided = true;
            }
            _ => return None,
        }
        Some(self)
    }

    fn accept(&mut self, proposal: DecreeProposal) {
        self.ballot = proposal.ballot;
        self.accepted = Some(proposal);
    }

    fn own_proposal(&self) -> DecreeProposal {
        DecreeProposal { ballot: self.ballot, writer: self.proposed.expect("only a leader gets responses") }
    }

    fn propose_at_majority(&mut self, context: &mut ServerContext<DecreeMessage>) {
        if self.promises.iter().flatten().count() != context.majority() {
            return;
        }
        if let Some(latest) = self.promises.iter().flatten().flatten().max() {
            self.proposed = Some(latest.writer);
        }
        self.accept(self.own_proposal());
        self.has_accepted[usize::from(context.node)] = true;
        context.broadcast(DecreeMessage::Accept(self.own_proposal()));
    }

    fn decide_at_majority(&mut self, context: &mut ServerContext<DecreeMessage>) {
        if self.has_accepted.iter().filter(|has_accepted| **has_accepted).count() == context.majority() {
            self.is_decided = true;
            context.broadcast(DecreeMessage::Decided(self.own_proposal()));
            context.send(self.own_proposal().writer, RegisterMessage::WriteOk);
        }
    }
}
