//! What `list_append` and `rw_register` make of evidence that is none, of settings that are wrong, of budgets that are spent,
//! and of histories that were damaged: words or a verdict, and never a panic.

#[allow(dead_code)]
mod common;

use checkers::formats::netsplit;
use checkers::{Evidence, Finding, Refused, Verdict, check};
use common::Dice;
use std::path::Path;
use trace::Value;

const DAMAGED: u64 = 1_000;

fn judged(name: &str, text: &str, options: &str) -> Result<Finding, Refused> {
    let Value::Map(options) = Value::from_json(options).unwrap() else { panic!("options are a map") };
    check(name).unwrap().judge(&netsplit::read(text).unwrap(), &options)
}

fn refused(name: &str, text: &str, options: &str) -> String {
    match judged(name, text, options) {
        Err(Refused::Evidence(malformed)) => malformed.message,
        Err(Refused::Settings(message)) => message,
        Ok(finding) => panic!("{text}: {finding:?}"),
    }
}

#[test]
fn what_is_no_history_of_transactions_is_told() {
    let table = [
        ("list_append", "c1 calls read", "unknown function `read`"),
        ("list_append", "c1 calls txn {}", "the `txn` request has no field `txn`"),
        ("list_append", r#"c1 calls txn {"txn": 3}"#, "`txn` must be a list of steps, not 3"),
        (
            "list_append",
            r#"c1 calls txn {"txn": [3]}"#,
            "a step of `txn` must be [\"r\", key, null] or [\"append\", key, value], not 3",
        ),
        ("list_append", r#"c1 calls txn {"txn": [["w", "x", 1]]}"#, "a step of `txn` must be"),
        ("list_append", r#"c1 calls txn {"txn": [["append", "x"]]}"#, "a step of `txn` must be"),
        ("rw_register", r#"c1 calls txn {"txn": [["w", "x", null]]}"#, "a step of `txn` must be"),
        ("rw_register", r#"c1 calls txn {"txn": [["append", "x", 1]]}"#, "a step of `txn` must be"),
        (
            "rw_register",
            r#"c1 calls txn {"txn": [["w", "x", 1], ["w", "x", 1]]}"#,
            "1 is written to x twice, but all writes to a key must differ",
        ),
    ];
    for (name, text, expected) in table {
        let message = refused(name, text, "{}");
        assert!(message.starts_with(expected), "{text}: {message}");
    }
}

#[test]
fn wrong_settings_are_told_with_what_was_probably_meant() {
    let text = "c1 calls txn {\"txn\": [[\"w\", \"x\", 1]]}\nc1 ok {\"txn\": [[\"w\", \"x\", 1]]}";
    let table = [
        (
            r#"{"models": ["serialisable"]}"#,
            "there is no consistency model \"serialisable\"; did you mean \"serializable\"?",
        ),
        (r#"{"models": ["PL-4"]}"#, "there is no consistency model \"PL-4\"; did you mean \"PL-1\"?"),
        (r#"{"anomalies": ["G3"]}"#, "there is no anomaly \"G3\"; did you mean \"G0\"?"),
        (r#"{"versions": [1]}"#, "`versions` must be a map from keys to lists of values, not [1]"),
        (r#"{"versions": {"x": 1}}"#, "`versions` of x must be a list of values, not 1"),
        (r#"{"versions": {"x": [1, 2]}}"#, "`versions` of x contains 2 twice, or no transaction wrote 2"),
        (r#"{"versions": {"x": []}}"#, "`versions` of x must contain 1, which a transaction committed"),
        (
            r#"{"transaction_order": [0]}"#,
            "`transaction_order` must be a map from numbers to positions, not [0]",
        ),
        (
            r#"{"transaction_order": {"7": 1}}"#,
            "`transaction_order` has 7: 1, which is not a transaction and its position",
        ),
    ];
    for (options, expected) in table {
        assert_eq!(refused("rw_register", text, options), expected);
    }
}

#[test]
fn a_cycle_is_reported_even_if_the_budget_is_spent() {
    let text = std::fs::read_to_string(folder().join("bad/list_append/g-nonadjacent.txt")).unwrap();
    let finding = judged("list_append", &text, r#"{"budget": 1}"#).unwrap();
    assert!(matches!(finding.verdict, Verdict::Fail(_)), "{finding:?}");
    let types = finding.as_value().get("anomaly_types").unwrap().to_json();
    assert_eq!(types, r#"["G-nonadjacent-item", "cycle-search-timeout"]"#);
    let allowed = judged("list_append", &text, r#"{"budget": 1, "models": ["read-committed"]}"#).unwrap();
    assert!(matches!(allowed.verdict, Verdict::Unknown { .. }), "{allowed:?}");
}

#[test]
fn without_an_order_in_time_strict_serializability_is_never_granted() {
    let text = "c1 calls txn {\"txn\": [[\"append\", \"x\", 1]]}\nc1 ok {\"txn\": [[\"append\", \"x\", 1]]}\n\
                c2 calls txn {\"txn\": [[\"r\", \"x\", null]]}\nc2 ok {\"txn\": [[\"r\", \"x\", [1]]]}";
    let mut evidence = netsplit::read(text).unwrap();
    evidence.history.is_timed = false;
    let verdict = |models: &str| {
        let options = [("models".to_owned(), Value::List(vec![Value::text(models)]))];
        check("list_append").unwrap().judge(&evidence, &options).unwrap().verdict
    };
    assert!(matches!(verdict("strict-serializable"), Verdict::Unknown { .. }));
    assert_eq!(verdict("strong-session-serializable"), Verdict::Pass);
}

fn folder() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden/histories")
}

fn odd(dice: &mut Dice) -> Value {
    let texts =
        ["null", "-1", "1e3", "\"x\"", "[]", "[[]]", "{}", "[1, 1]", "[null]", "true", "9223372036854775807"];
    Value::from_json(dice.one_of(&texts)).unwrap()
}

/// Puts something odd somewhere into a value.
fn damage(value: &mut Value, dice: &mut Dice) {
    match value {
        Value::List(items) if !items.is_empty() && dice.falls(5, 6) => {
            let at = dice.below(items.len() as u64) as usize;
            match dice.below(6) {
                0 => drop(items.remove(at)),
                1 => items.push(items[at].clone()),
                _ => damage(&mut items[at], dice),
            }
        }
        Value::Map(pairs) if !pairs.is_empty() && dice.falls(9, 10) => {
            let at = dice.below(pairs.len() as u64) as usize;
            damage(&mut pairs[at].1, dice);
        }
        other => *other = odd(dice),
    }
}

fn damaged(mut evidence: Evidence, dice: &mut Dice) -> Evidence {
    for _ in 0..1 + dice.below(4) {
        let operations = &mut evidence.history.operations;
        if operations.is_empty() {
            return evidence;
        }
        let (at, other) =
            (dice.below(operations.len() as u64) as usize, dice.below(operations.len() as u64) as usize);
        match dice.below(7) {
            0 => drop(operations.remove(at)),
            1 => operations.push(operations[at].clone()),
            2 => operations.swap(at, other),
            3 => damage(&mut operations[at].input, dice),
            4 => operations[at].process = dice.below(5) as u32,
            5 => operations[at].returned = None,
            _ => {
                if let checkers::Completion::Ok(output) = &mut operations[at].completion {
                    damage(output, dice);
                }
            }
        }
    }
    evidence
}

#[test]
fn damaged_histories_never_make_a_check_panic() {
    for name in ["list_append", "rw_register"] {
        let kinds = ["ok", "bad", "unknown"].map(|kind| folder().join(kind).join(name));
        let entries = kinds.iter().flat_map(|folder| std::fs::read_dir(folder).unwrap());
        let mut files: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
        files.sort();
        let (mut verdicts, mut refused) = (0, 0);
        for seed in 0..DAMAGED {
            let mut dice = Dice::of(seed);
            let text = std::fs::read_to_string(dice.one_of(&files)).unwrap();
            let evidence = damaged(netsplit::read(&text).unwrap(), &mut dice);
            let flag = |dice: &mut Dice| Value::Bool(dice.falls(1, 2));
            let flags = ["wfr_keys", "sequential_keys", "linearizable_keys"]
                .map(|flag_name| (flag_name.to_owned(), flag(&mut dice)));
            let options = if name == "rw_register" { flags.to_vec() } else { Vec::new() };
            match check(name).unwrap().judge(&evidence, &options) {
                Ok(_) => verdicts += 1,
                Err(_) => refused += 1,
            }
        }
        assert!(verdicts > DAMAGED / 10 && refused > DAMAGED / 10, "{verdicts} verdicts, {refused} refused");
    }
}
