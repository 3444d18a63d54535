//! The check `bank`: transfers between accounts never change the total that a read sees.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, any, flag};
use trace::Value;

pub const CHECK: Check = Check {
    name: "bank",
    needs: EvidenceKind::History,
    settings: &[
        any("total", "The sum of all balances. Without it, the first read decides."),
        flag("negative_balances", false, "Whether an account may hold less than 0."),
    ],
    description: "Clients `transfer` money between accounts, and every `read` sees the same total. A read returns as `value` a \
           map from account to balance. Each balance is a whole number, and none is negative.\n\n\
           The verdict is unknown if no read succeeded.\n\n\
           Source: Jepsen's workload `bank`.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let mut total = match settings.value("total") {
        Value::Null => None,
        Value::Int(total) => Some(i128::from(*total)),
        other => return Err(MalformedEvidence::new(format!("`total` must be a whole number, not {other}"))),
    };
    let mut finding = Finding::unknown("no read succeeded, so there is nothing to judge");
    for read in evidence.history.operations.iter().filter(|operation| operation.function != "transfer") {
        if read.function != "read" {
            return Err(read.unknown_function(&["transfer", "read"]));
        }
        let Some(value) = read.response_field("value")? else { continue };
        let Value::Map(balances) = value else {
            let message = format!("a read must return a map from account to balance, not {value}");
            return Err(MalformedEvidence::at(read.returned.unwrap_or(read.called), message));
        };
        if let Some(problem) = find_problem(balances, &mut total, settings.flag("negative_balances")) {
            let reason = format!("{} returned {problem}.", evidence.history.describe(read));
            return Ok(Finding::fail(reason, read.locations().collect()));
        }
        finding = Finding::pass();
    }
    Ok(finding
        .with_blind_spot(
            *settings.value("total") == Value::Null,
            "The check didn't look for money that was lost or created before the first read; it does with `total`.",
        )
        .with_blind_spot(
            settings.flag("negative_balances"),
            "The check didn't look for overdrawn accounts; it does without `negative_balances`.",
        ))
}

/// Describes what is wrong with the balances of one read. Sets `total` if it isn't known yet.
fn find_problem(
    balances: &[(String, Value)],
    total: &mut Option<i128>,
    allows_negative: bool,
) -> Option<String> {
    let mut sum = 0;
    for (account, balance) in balances {
        match balance.as_int() {
            Some(amount) if amount >= 0 || allows_negative => sum += i128::from(amount),
            Some(_) => return Some(format!("{balance} for account {account} (expected at least 0)")),
            None => return Some(format!("{balance} for account {account} (expected a whole number)")),
        }
    }
    let expected = *total.get_or_insert(sum);
    (sum != expected).then(|| format!("balances that add up to {sum} (expected {expected})"))
}
