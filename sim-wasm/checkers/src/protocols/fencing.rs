//! Checks fencing tokens: a resource must reject requests from a former lock holder.

use super::ballot::Ballot;
use super::fields::{field, instance_key, live_records, locations, name_suffix, read_choice};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word};
use std::collections::BTreeMap;

pub(super) const CHECK: Check = Check {
    name: "fencing",
    needs: EvidenceKind::Records,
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
    is_measurement: false,
    run,
};

/// The highest token that a resource has accepted.
struct HighestToken<'a> {
    token: Ballot,
    first_use: &'a Record,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let name_of = |setting| settings.word(setting);
    let mut resources: BTreeMap<String, HighestToken<'_>> = BTreeMap::new();
    let mut accepted = 0;
    let mut refused = 0;
    for record in live_records(evidence)? {
        let Some(token) = Ballot::read(record, name_of("token"))? else { continue };
        if read_choice(record, name_of("accepted"), "true", "false")? == Some(false) {
            refused += 1;
            continue;
        }
        accepted += 1;
        let key = instance_key(record, name_of("resource"));
        let highest =
            resources.entry(key).or_insert_with(|| HighestToken { token: token.clone(), first_use: record });
        if let Some(reason) = check_token(highest, &token, record, settings) {
            return Ok(Finding::fail(reason, locations([highest.first_use, record])));
        }
        if token > highest.token {
            *highest = HighestToken { token, first_use: record };
        }
    }
    if accepted == 0 {
        return Ok(Finding::unknown("no resource ever accepted a request, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("accepted", int_value(accepted)).with("refused", int_value(refused)))
}

/// Returns a failure message if the resource should have rejected the token.
fn check_token(
    HighestToken { token: highest, first_use }: &HighestToken<'_>,
    token: &Ballot,
    record: &Record,
    settings: &Settings,
) -> Option<String> {
    let holder = |record| holder_of(record, settings.word("holder"));
    let resource = format!("the resource{}", name_suffix(record, settings.word("resource")));
    if token == highest && holder(first_use) != holder(record) {
        return Some(format!(
            "At {}, {resource} accepted token {token} from {}, although it had accepted the same token from {} at {}. Every new \
             lock holder must get a higher token.",
            record.at,
            holder(record),
            holder(first_use),
            first_use.at
        ));
    }
    (token < highest).then(|| {
        format!(
            "At {}, {resource} accepted token {token} from {}, although it had accepted the higher token {highest} from {} at {}. A \
             resource must reject lower tokens.",
            record.at,
            holder(record),
            holder(first_use),
            first_use.at
        )
    })
}

/// Returns the lock holder of a request, which defaults to the process of the record.
fn holder_of(record: &Record, holder_field: &str) -> String {
    field(record, holder_field).map_or_else(|| record.node.clone(), unquoted)
}
