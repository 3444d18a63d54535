//! Compares `list_append` and `rw_register` with a search over all serial orders, on small histories of a
//! faulty store.
//!
//! A history that fails must have no serial order (soundness). If the version order is known, a history
//! without a serial order must fail (completeness).

use crate::transactions::store::{
    KEYS, SimulatedOutcome, SimulatedTxn, StoreDataType, StoreExecution, simulate, to_history,
};
use checkers::{Evidence, Finding, History, Verdict, find_check};
use rand::SeedableRng;
use rand::rngs::SmallRng;
use std::collections::BTreeMap;
use testing::cases;
use trace::Value;

const HISTORIES: u64 = 20_000;

/// The contents of each key, and the versions installed so far.
type SerialState = ([Vec<i64>; 2], [Vec<i64>; 2]);

struct SerialOrderSearch<'a> {
    txns: &'a [SimulatedTxn],
    store: StoreDataType,
    /// Whether the order must respect real time.
    is_strict: bool,
    /// The order in which versions must be installed, if that is known.
    installed: Option<&'a [Vec<i64>; 2]>,
}

impl SerialOrderSearch<'_> {
    /// Returns whether some order of all committed transactions and any open ones explains every read.
    fn is_possible(&self) -> bool {
        self.can_extend(&mut Vec::new(), &SerialState::default())
    }

    fn can_extend(&self, order: &mut Vec<usize>, state: &SerialState) -> bool {
        let is_complete = (0..self.txns.len())
            .all(|index| self.txns[index].outcome != SimulatedOutcome::Ok || order.contains(&index));
        if is_complete && self.installed.is_none_or(|installed| state.1 == *installed) {
            return true;
        }
        for (index, txn) in self.txns.iter().enumerate() {
            let is_late = |before: &usize| {
                txn.outcome == SimulatedOutcome::Ok && txn.returned < self.txns[*before].called
            };
            if order.contains(&index)
                || txn.outcome == SimulatedOutcome::Failed
                || (self.is_strict && order.iter().any(is_late))
            {
                continue;
            }
            if let Some(state) = self.apply(txn, state.clone()) {
                order.push(index);
                if self.can_extend(order, &state) {
                    return true;
                }
                order.pop();
            }
        }
        false
    }

    /// Returns the state after a transaction, or `None` if its reads don't match.
    fn apply(&self, txn: &SimulatedTxn, (mut contents, mut installed): SerialState) -> Option<SerialState> {
        let mut last: BTreeMap<usize, i64> = BTreeMap::new();
        for (index, (key, write)) in txn.micro_ops.iter().enumerate() {
            match write {
                Some(write) => {
                    if self.store == StoreDataType::Registers {
                        contents[*key].clear();
                    }
                    contents[*key].push(*write);
                    last.insert(*key, *write);
                }
                None if txn.outcome == SimulatedOutcome::Ok && txn.reads[index] != contents[*key] => {
                    return None;
                }
                None => {}
            }
        }
        last.into_iter().for_each(|(key, write)| installed[key].push(write));
        Some((contents, installed))
    }
}

fn is_serializable(
    run: &StoreExecution,
    store: StoreDataType,
    is_strict: bool,
    installed: Option<&[Vec<i64>; 2]>,
) -> bool {
    SerialOrderSearch { txns: &run.txns, store, is_strict, installed }.is_possible()
}

pub fn run_check(name: &str, history: &History, options: &[(&str, Value)]) -> Finding {
    let evidence = Evidence { history: history.clone(), ..Evidence::default() };
    let options: Vec<(String, Value)> =
        options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    find_check(name)
        .unwrap()
        .judge(&evidence, &options)
        .unwrap_or_else(|error| panic!("{error:?}: {history:#?}"))
}

fn models(is_strict: bool) -> (&'static str, Value) {
    ("models", Value::List(vec![Value::text(if is_strict { "strict-serializable" } else { "serializable" })]))
}

#[derive(Default)]
struct SerializabilityCounts {
    pass: u64,
    fail: u64,
}

impl SerializabilityCounts {
    fn record(&mut self, is_fail: bool) {
        *(if is_fail { &mut self.fail } else { &mut self.pass }) += 1;
    }

    fn assert_both_are_common(&self) {
        let tenth = (self.pass + self.fail) / 10;
        assert!(self.pass > tenth && self.fail > tenth, "{} pass, {} fail", self.pass, self.fail);
    }
}

#[test]
fn list_append_agrees_with_brute_force() {
    let mut counts = SerializabilityCounts::default();
    for seed in 0..cases(HISTORIES) {
        let mut rng = SmallRng::seed_from_u64(seed);
        let run = simulate(&mut rng, StoreDataType::Lists);
        let is_strict = seed % 2 == 0;
        let history = to_history(&run.txns, StoreDataType::Lists);
        let finding = run_check("list_append", &history, &[models(is_strict)]);
        let expected = is_serializable(&run, StoreDataType::Lists, is_strict, None);
        let is_fail = matches!(finding.verdict, Verdict::Fail(_));
        let context = || format!("seed {seed}, serializable: {expected}, {finding:#?}\n{:#?}", run.txns);
        assert_eq!(is_fail, !expected, "{}", context());
        counts.record(is_fail);
    }
    counts.assert_both_are_common();
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn rw_register_agrees_with_brute_force_if_versions_are_declared() {
    let mut counts = SerializabilityCounts::default();
    for seed in 0..cases(HISTORIES) {
        let mut rng = SmallRng::seed_from_u64(seed);
        let run = simulate(&mut rng, StoreDataType::Registers);
        let is_strict = seed % 2 == 0;
        let history = to_history(&run.txns, StoreDataType::Registers);
        let order = |list: &Vec<i64>| Value::List(list.iter().map(|value| Value::Int(*value)).collect());
        let versions = Value::map(KEYS.iter().zip(&run.installed).map(|(key, list)| (*key, order(list))));
        let finding = run_check("rw_register", &history, &[models(is_strict), ("versions", versions)]);
        let expected = is_serializable(&run, StoreDataType::Registers, is_strict, Some(&run.installed));
        let is_fail = matches!(finding.verdict, Verdict::Fail(_));
        let context = || {
            format!(
                "seed {seed}, serializable: {expected}, {:?}, {finding:#?}\n{:#?}",
                run.installed, run.txns
            )
        };
        assert_eq!(is_fail, !expected, "{}", context());
        counts.record(is_fail);
    }
    counts.assert_both_are_common();
}

#[test]
fn rw_register_agrees_with_brute_force_or_names_its_blind_spot() {
    let mut counts = SerializabilityCounts::default();
    for seed in 0..cases(HISTORIES) {
        let mut rng = SmallRng::seed_from_u64(seed);
        let run = simulate(&mut rng, StoreDataType::Registers);
        let is_strict = seed % 2 == 0;
        let history = to_history(&run.txns, StoreDataType::Registers);
        // In a strict order each key is linearizable, and writes follow reads in every serial one.
        let mut options = vec![models(is_strict), ("wfr_keys", Value::Bool(seed % 4 > 1))];
        if is_strict {
            options.push(("linearizable_keys", Value::Bool(seed % 8 > 3)));
            options.push(("sequential_keys", Value::Bool(seed % 16 > 7)));
        }
        let finding = run_check("rw_register", &history, &options);
        let is_fail = matches!(finding.verdict, Verdict::Fail(_));
        let expected = is_serializable(&run, StoreDataType::Registers, is_strict, None);
        assert!(!is_fail || !expected, "unsound: seed {seed}, {finding:#?}\n{:#?}", run.txns);
        let is_silent = finding.is_pass() && !finding.blind_spots.concat().contains("`versions`");
        assert!(!is_silent || expected, "missed: seed {seed}, {finding:#?}\n{:#?}", run.txns);
        counts.record(is_fail);
    }
    counts.assert_both_are_common();
}
