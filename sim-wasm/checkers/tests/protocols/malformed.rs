//! Tests that malformed evidence gives an error with its location instead of a verdict.

use crate::protocols::comparison::options;
use checkers::formats::netsplit;
use checkers::{CheckError, Location, find_check};

/// A check, its settings, the evidence, and the line and message of the expected error.
type MalformedRecordCase =
    (&'static str, &'static [(&'static str, &'static str)], &'static str, u32, &'static str);

const TABLE: &[MalformedRecordCase] = &[
    ("raft", &[], "n1 is 3", 1, "the record of n1 must be a map, or null after a crash, not 3"),
    (
        "raft",
        &[],
        "n1 is {\"state\": \"leader\", \"terms\": 1}",
        1,
        "no record has the field `role`; that of n1 has state and terms. If the field has another name, set `role`",
    ),
    (
        "one_leader_a_term",
        &[("term", "\"epoch\"")],
        "n1 is {\"role\": \"leader\", \"epochs\": 1}",
        1,
        "no record has the field `epoch`; that of n1 has role and epochs. If the field has another name, set `term`",
    ),
    (
        "one_leader_a_term",
        &[],
        "n1 is {}",
        1,
        "no record has the field `role`; that of n1 has nothing. If the field has another name, set `role`",
    ),
    (
        "one_leader_a_term",
        &[],
        "n2 is {\"role\": \"follower\", \"term\": 0}\nn1 is {\"role\": \"leader\", \"term\": null}",
        2,
        "n1 is leader, but its record has no `term`: {\"role\": \"leader\", \"term\": null}",
    ),
    ("one_leader_a_term", &[], "n1 is {\"role\": 3, \"term\": 1}", 1, "`role` of n1 must be a word, not 3"),
    (
        "term_never_goes_back",
        &[],
        "n1 is {\"term\": \"1\"}",
        1,
        "`term` of n1 must be a whole number, not \"1\"",
    ),
    (
        "one_vote_a_term",
        &[],
        "n1 is {\"term\": 1, \"vote\": null}\nn2 is {\"vote\": \"n1\"}",
        2,
        "n2 has voted, but its record has no `term`: {\"vote\": \"n1\"}",
    ),
    ("log_matching", &[], "n1 is {\"log\": 3}", 1, "`log` of n1 must be a list, not 3"),
    (
        "log_matching",
        &[],
        "n1 is {\"log\": [[1, \"a\"], \"b\"]}",
        1,
        "the log of n1 has the entry b at index 2; an entry must be a map with a whole number as `term`, or a list that begins with one",
    ),
    (
        "log_matching",
        &[("entry_term", "\"epoch\""), ("first", "0")],
        "n1 is {\"log\": [{\"term\": 1}]}",
        1,
        "the log of n1 has the entry {\"term\": 1} at index 0; an entry must be a map with a whole number as `epoch`, or a list that begins with one",
    ),
    (
        "leader_append_only",
        &[],
        "n1 is {\"role\": \"leader\", \"term\": 1}",
        1,
        "no record has the field `log`; that of n1 has role and term. If the field has another name, set `log`",
    ),
    (
        "leader_completeness",
        &[],
        "n1 is {\"role\": \"leader\", \"term\": 1, \"log\": [], \"commit\": 1.5}",
        1,
        "`commit` of n1 must be a whole number, not 1.5",
    ),
    (
        "state_machine_safety",
        &[],
        "n1 is {\"log\": []}",
        1,
        "no record has the field `commit`; that of n1 has log. If the field has another name, set `commit`",
    ),
    (
        "commit_never_goes_back",
        &[],
        "n1 is {\"commit\": []}",
        1,
        "`commit` of n1 must be a whole number, not []",
    ),
    (
        "one_value_chosen",
        &[],
        "n1 is {\"accepted_ballot\": \"1.n1\", \"accepted_value\": 3}",
        1,
        "`accepted_ballot` of n1 must be a whole number or a list such as [1, \"n1\"], not \"1.n1\"",
    ),
    (
        "one_value_chosen",
        &[],
        "n1 is {\"accepted_ballot\": null, \"accepted_value\": 3}",
        1,
        "n1 has accepted a value, but its record has no `accepted_ballot`: {\"accepted_ballot\": null, \"accepted_value\": 3}",
    ),
    (
        "promises_kept",
        &[],
        "n1 is {\"promise\": 1}",
        1,
        "no record has the field `promised`; that of n1 has promise. If the field has another name, set `promised`",
    ),
    ("agreement", &[], "n1 is [1]", 1, "the record of n1 must be a map, or null after a crash, not [1]"),
    (
        "atomic_commit",
        &[],
        "n1 is {\"vote\": \"maybe\"}",
        1,
        "`vote` of n1 must be \"yes\" or \"no\", not \"maybe\"",
    ),
    (
        "atomic_commit",
        &[("commit", "\"committed\""), ("abort", "\"aborted\"")],
        "n1 is {\"decision\": \"commit\"}",
        1,
        "`decision` of n1 must be \"committed\" or \"aborted\", not \"commit\"",
    ),
    ("quorum", &[], "c1 is {\"nodes\": \"n1\"}", 1, "`nodes` of c1 must be a list, not \"n1\""),
    (
        "quorum",
        &[],
        "c1 is {\"nodes\": [\"n1\"]}",
        1,
        "c1 used a quorum, but its record has no `kind`: {\"nodes\": [\"n1\"]}",
    ),
    (
        "quorum",
        &[],
        "c1 is {\"R\": 1, \"W\": true, \"N\": 3}",
        1,
        "`W` of c1 must be a whole number, not true",
    ),
    (
        "membership_agreement",
        &[],
        "n1 is {\"members\": [\"n1\"]}",
        1,
        "no record has the field `view`; that of n1 has members. If the field has another name, set `view`",
    ),
    (
        "membership_agreement",
        &[("judge", "\"end\"")],
        "n1 is {\"members\": {\"n1\": 1}}",
        1,
        "`members` of n1 must be a list, not {\"n1\": 1}",
    ),
    (
        "mutual_exclusion",
        &[],
        "c1 is \"acquired\"",
        1,
        "the record of c1 must be a map, or null after a crash, not \"acquired\"",
    ),
    ("leases", &[], "c1 is {\"until\": -1}", 1, "`until` of c1 must be a time in ms, not -1"),
    (
        "fencing",
        &[],
        "c1 is {\"token\": [\"a\"]}",
        1,
        "`token` of c1 must be a whole number or a list such as [1, \"n1\"], not [\"a\"]",
    ),
    (
        "fencing",
        &[],
        "c1 is {\"token\": 1, \"accepted\": \"no\"}",
        1,
        "`accepted` of c1 must be \"true\" or \"false\", not \"no\"",
    ),
];

#[test]
fn malformed_evidence_is_rejected_with_its_location() {
    for (name, settings, text, line, message) in TABLE {
        let evidence = netsplit::read(text).unwrap();
        match find_check(name).unwrap().judge(&evidence, &options(settings)) {
            Err(CheckError::Evidence(error)) => {
                assert_eq!(
                    (error.location, error.message.as_str()),
                    (Some(Location(*line)), *message),
                    "{name}: {text}"
                );
            }
            other => panic!("{name}: {text}: {other:?}"),
        }
    }
}

#[test]
fn the_verdict_is_unknown_without_live_records() {
    for check in checkers::protocols::CHECKS {
        let finding = check.judge(&netsplit::read("n1 is null").unwrap(), &[]).unwrap();
        assert!(matches!(finding.verdict, checkers::Verdict::Unknown { .. }), "{}: {finding:?}", check.name);
    }
}
