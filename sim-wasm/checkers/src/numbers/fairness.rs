//! Whether all were served alike.

use super::calls::{count, locations};
use super::measure::{AT_LEAST, AT_MOST, Measured, Ratio, plain};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::verdict::{Finding, Malformed};
use crate::words::counted;
use trace::{Setting, SettingType, Settings, Value};

pub const FAIRNESS: Check = Check {
    name: "fairness",
    needs: Needs::History,
    settings: &[
        AT_MOST,
        AT_LEAST,
        Setting {
            name: "by",
            value_type: SettingType::Word { default: "" },
            description: "The request field that groups the calls, such as `tenant`. Without it, the check compares clients.",
        },
    ],
    description: "How evenly the successful calls are distributed over the clients, as **Jain's fairness index**. The index is 1 if \
           all clients have equally many, and 1/n if one of n clients has all of them. For the counts x1 to xn it is \
           (x1 + ... + xn)² / (n * (x1² + ... + xn²)). A client whose calls all failed counts as 0.\n\n\
           The verdict is unknown if no call succeeded.\n\n\
           Results: `value` is the index, `parties` the number of compared clients. `least` and `most` are the lowest and the \
           highest count.\n\n\
           Source: Jain, Chiu, Hawe, A quantitative measure of fairness, DEC-TR-301, 1984.",
    is_number: true,
    run,
};

/// Who is compared: how many calls succeeded, and the first call.
struct Party<'a> {
    ok: usize,
    first: &'a Operation,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let history = &evidence.history;
    let by = settings.word("by");
    let (names, parties) = parties(history, by)?;
    let all: u128 = parties.iter().map(|party| party.ok as u128).sum();
    let squares: u128 = parties.iter().map(|party| (party.ok as u128).pow(2)).sum();
    let numbered = || parties.iter().zip(0_u32..);
    let least = numbered().min_by_key(|(party, number)| (party.ok, u32::MAX - number));
    let most = numbered().max_by_key(|(party, number)| (party.ok, u32::MAX - number));
    let (Some(ratio), Some((least, last)), Some((most, top))) =
        (Ratio::of(all * all, parties.len() as u128 * squares), least, most)
    else {
        return Ok(Finding::unknown("no call succeeded, so there is nothing to compare"));
    };
    let whom = whom(by, parties.len());
    let named = |number, party: &Party<'_>| (plain(names.value(number)), party.ok);
    let (top, last) = (named(top, most), named(last, least));
    let measured = Measured {
        subject: "The fairness index".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!("{} The index is 1 if all have equally many.", compared(&whom, &top, &last)),
        witness: locations([most.first, least.first]),
    };
    let finding = measured.judged(settings).with("parties", count(parties.len()));
    Ok(finding.with("least", count(least.ok)).with("most", count(most.ok)))
}

fn parties<'a>(history: &'a History, by: &str) -> Result<(Interner, Vec<Party<'a>>), Malformed> {
    let mut names = Interner::default();
    let mut parties: Vec<Party<'a>> = Vec::new();
    for operation in &history.operations {
        let number = if by.is_empty() {
            names.number(&Value::text(client(history.process(operation))))
        } else {
            names.number(operation.required(by)?)
        };
        if number as usize == parties.len() {
            parties.push(Party { ok: 0, first: operation });
        }
        parties[number as usize].ok += usize::from(operation.is_ok());
    }
    Ok((names, parties))
}

fn compared(whom: &str, (top, most): &(String, usize), (last, least): &(String, usize)) -> String {
    if most == least {
        return format!("Of {whom}, each had {}.", counted(*most, "successful call"));
    }
    format!("Of {whom}, {top} had the most successful calls ({most}), and {last} the fewest ({least}).")
}

/// `2 clients`, `2 values of tenant`.
fn whom(by: &str, parties: usize) -> String {
    if by.is_empty() {
        counted(parties, "client")
    } else {
        format!("{} of `{by}`", counted(parties, "value"))
    }
}

/// The client behind a process: `c1` goes on as `c1/2` when it does not know how a call ended.
fn client(process: &str) -> &str {
    process.split_once('/').map_or(process, |(client, _)| client)
}
