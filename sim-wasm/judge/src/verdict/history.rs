//! Judges histories that no run has made, with the same check that scenarios use.

use checkers::{Completion, Evidence, History, Location, Operation, Verdict, find_check};
use trace::{Time, Value};
use worker_api::{RegisterAccess, TimedAccess};

/// Returns for each history whether it is linearizable. The register starts at 0, and all times of a history must differ.
#[must_use]
pub fn check_histories(histories: &[Vec<TimedAccess>]) -> Vec<bool> {
    let check = find_check("linearizable").expect("this check exists");
    let options = [("model".to_owned(), Value::text("cas-register")), ("initial".to_owned(), Value::Int(0))];
    let is_linearizable = |calls: &Vec<TimedAccess>| {
        let mut operations: Vec<Operation> = calls.iter().map(operation).collect();
        operations.sort_by_key(|operation| operation.called);
        let clients = 0..=calls.iter().map(|call| call.client).max().unwrap_or_default();
        let history = History {
            processes: clients.map(|number| format!("c{number}")).collect(),
            operations,
            is_timed: true,
        };
        let finding = check.judge(&Evidence { history, ..Evidence::default() }, &options);
        match finding.expect("the calls are those of a register").verdict {
            Verdict::Pass => true,
            Verdict::Fail(_) => false,
            Verdict::Unknown { reason } => panic!("a history of a few calls has no verdict: {reason}"),
        }
    };
    histories.iter().map(is_linearizable).collect()
}

fn operation(call: &TimedAccess) -> Operation {
    let map = |fields: &[(&'static str, u8)]| {
        Value::map(fields.iter().map(|(name, value)| (*name, Value::Int((*value).into()))))
    };
    let (function, input, output) = match call.access {
        RegisterAccess::Read(value) => ("read", map(&[]), map(&[("value", value)])),
        RegisterAccess::Write(value) => ("write", map(&[("value", value)]), Value::Null),
        RegisterAccess::Swap(from, to) => ("cas", map(&[("from", from), ("to", to)]), Value::Null),
    };
    Operation {
        process: call.client,
        node: None,
        function: function.to_owned(),
        input,
        completion: call.end.map_or(Completion::Info, |_| Completion::Ok(output)),
        called: Location(call.start),
        returned: call.end.map(Location),
        called_at: Time::ZERO,
        returned_at: None,
        is_final: false,
    }
}
