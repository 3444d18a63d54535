//! The ballots of Paxos, and the values that are proposed with them.

use crate::kit::bodies::field;
use crate::kit::list;
use trace::Value;

/// Messages carry it as `[round, proposer]`. The name breaks ties, so no two proposers share a ballot.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PaxosBallot {
    pub round: i64,
    pub proposer: String,
}

impl PaxosBallot {
    pub fn read(body: &Value, name: &str) -> Option<Self> {
        let Value::List(parts) = body.get(name)? else { return None };
        let [Value::Int(round), Value::Text(proposer)] = parts.as_slice() else { return None };
        Some(Self { round: *round, proposer: proposer.clone() })
    }

    pub fn to_value(&self) -> Value {
        list([Value::Int(self.round), Value::text(&self.proposer)])
    }

    pub fn promise_record(&self) -> Value {
        Value::map([("promised", self.to_value())])
    }
}

#[derive(Debug, Clone)]
pub struct PaxosProposal {
    pub ballot: PaxosBallot,
    pub value: Value,
}

impl PaxosProposal {
    /// Reads the accepted proposal from a promise or a record.
    pub fn read(body: &Value) -> Option<Self> {
        Some(Self {
            ballot: PaxosBallot::read(body, "accepted_ballot")?,
            value: field(body, "accepted_value"),
        })
    }

    pub fn fields(accepted: Option<&Self>) -> [(&'static str, Value); 2] {
        [
            ("accepted_ballot", accepted.map_or(Value::Null, |proposal| proposal.ballot.to_value())),
            ("accepted_value", accepted.map_or(Value::Null, |proposal| proposal.value.clone())),
        ]
    }

    /// Accepting a proposal also promises its ballot.
    pub fn accept_record(&self) -> Value {
        Value::map(Self::fields(Some(self)).into_iter().chain([("promised", self.ballot.to_value())]))
    }
}
