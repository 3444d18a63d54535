//! Fencing: a resource takes nothing from a holder whose lock has passed on.

use super::ballot::Ballot;
use super::fields::{about, choice, field, living, locations, named, number, plain, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use std::collections::BTreeMap;
use trace::Settings;

pub(super) const CHECK: Check = Check {
    name: "fencing",
    needs: Needs::Records,
    settings: &[
        word("token", "token", "The field with the fencing token of a request to the resource."),
        word(
            "accepted",
            "accepted",
            "The field that says whether the resource accepted the request: true or false. Without it, the resource accepted it.",
        ),
        word(
            "holder",
            "holder",
            "The field with the lock holder that sent the request. Without it, this is the process of the record.",
        ),
        word("resource", "resource", "The field that names the resource, if there are several."),
    ],
    description: "**Fencing tokens** protect a resource from a lock holder whose lock has expired. After the resource has accepted a \
           token, it never accepts a lower one. No two holders use the same token. A token is a whole number, or a list that \
           begins with one. Records without a token are ignored.\n\n\
           The verdict is unknown if the resource never accepted a request.\n\n\
           Results: `accepted` and `refused` are the numbers of requests.\n\n\
           Source: Kleppmann, \"How to do distributed locking\", 2016; \"sequencers\" in Burrows, \"The Chubby Lock Service\", OSDI \
           2006, section 2.4.",
    is_number: false,
    run,
};

/// The highest token that a resource has accepted, and its first use.
type Highest<'a> = (Ballot, &'a Record);

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let word = |setting| settings.word(setting);
    let mut resources: BTreeMap<String, Highest<'_>> = BTreeMap::new();
    let (mut accepted, mut refused) = (0, 0);
    for record in living(evidence)? {
        let Some(token) = Ballot::read(record, word("token"))? else { continue };
        if choice(record, word("accepted"), ("true", "false"))? == Some(false) {
            refused += 1;
            continue;
        }
        accepted += 1;
        let key = about(record, word("resource"));
        let highest = resources.entry(key).or_insert_with(|| (token.clone(), record));
        if let Some(reason) = check_token(highest, (&token, record), settings) {
            return Ok(Finding::fail(reason, locations([highest.1, record])));
        }
        if token > highest.0 {
            *highest = (token, record);
        }
    }
    if accepted == 0 {
        return Ok(Finding::unknown("no resource ever accepted a request, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("accepted", number(accepted)).with("refused", number(refused)))
}

/// What is wrong with accepting a token now.
fn check_token(
    (highest, by): &Highest<'_>,
    (token, record): (&Ballot, &Record),
    settings: &Settings,
) -> Option<String> {
    let whose = |record| whose(record, settings.word("holder"));
    let of = format!("the resource{}", named(record, settings.word("resource")));
    if token == highest && whose(by) != whose(record) {
        return Some(format!(
            "At {}, {of} accepted token {token} from {}, although it had accepted the same token from {} at {}. Every new \
             lock holder must get a higher token.",
            record.at,
            whose(record),
            whose(by),
            by.at
        ));
    }
    (token < highest).then(|| {
        format!(
            "At {}, {of} accepted token {token} from {}, although it had accepted the higher token {highest} from {} at {}. A \
             resource must reject lower tokens.",
            record.at,
            whose(record),
            whose(by),
            by.at
        )
    })
}

/// Who used the resource.
fn whose(record: &Record, holder: &str) -> String {
    field(record, holder).map_or_else(|| record.who.clone(), plain)
}
