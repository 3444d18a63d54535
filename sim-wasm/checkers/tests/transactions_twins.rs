//! Compares `list_append` and `rw_register` with a search over all serial orders, on small histories of a
//! faulty store.
//!
//! A history that fails must have no serial order (soundness). If the version order is known, a history
//! without a serial order must fail (completeness).

use checkers::{Completion, Evidence, Finding, History, Location, Operation, Verdict, find_check};
use rand::rngs::SmallRng;
use rand::{Rng, SeedableRng};
use std::collections::BTreeMap;
use trace::{Time, Value};

const HISTORIES: u64 = 20_000;
const KEYS: [&str; 2] = ["x", "y"];

/// A key and the value to write, or `None` for a read.
type SimulatedMicroOp = (usize, Option<i64>);

#[derive(Debug, Clone)]
struct SimulatedTxn {
    micro_ops: Vec<SimulatedMicroOp>,
    /// The read result of each micro-operation: a register's value, or all elements of a list.
    reads: Vec<Vec<i64>>,
    outcome: SimulatedOutcome,
    process: u32,
    called: u32,
    returned: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SimulatedOutcome {
    Ok,
    Failed,
    Open,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum StoreDataType {
    Lists,
    Registers,
}

/// A history of a store, with the order in which it installed its versions.
struct StoreExecution {
    txns: Vec<SimulatedTxn>,
    installed: [Vec<i64>; 2],
}

fn random_txn(rng: &mut SmallRng, next: &mut i64) -> SimulatedTxn {
    let count = rng.gen_range(1..=3);
    let mut micro_op = |rng: &mut SmallRng| {
        *next += 1;
        (rng.gen_range(0..2), rng.gen_ratio(1, 2).then_some(*next))
    };
    let micro_ops: Vec<SimulatedMicroOp> = (0..count).map(|_| micro_op(rng)).collect();
    let outcome = match rng.gen_range(0..8) {
        0 => SimulatedOutcome::Failed,
        1 => SimulatedOutcome::Open,
        _ => SimulatedOutcome::Ok,
    };
    SimulatedTxn {
        reads: vec![Vec::new(); micro_ops.len()],
        micro_ops,
        outcome,
        process: 0,
        called: 0,
        returned: 0,
    }
}

/// Simulates a store that usually runs transactions serially, but sometimes interleaves them or returns stale
/// reads.
fn simulate(rng: &mut SmallRng, store: StoreDataType) -> StoreExecution {
    let mut next = 0;
    let mut txns: Vec<SimulatedTxn> = (0..rng.gen_range(2..=4)).map(|_| random_txn(rng, &mut next)).collect();
    let (stale_percent, interleaved) = (rng.gen_range(0..3) * 8, rng.gen_ratio(1, 3));
    let mut state: [Vec<i64>; 2] = Default::default();
    let mut executed: Vec<usize> = vec![0; txns.len()];
    let mut clock = 0;
    let mut current = rng.gen_range(0..txns.len());
    while executed.iter().zip(&txns).any(|(executed, txn)| *executed < txn.micro_ops.len()) {
        let is_finished = executed[current] == txns[current].micro_ops.len();
        if is_finished || (interleaved && rng.gen_ratio(1, 2)) {
            current = rng.gen_range(0..txns.len());
            continue;
        }
        clock += 10;
        let txn = &mut txns[current];
        if executed[current] == 0 {
            txn.called = clock;
        }
        let (key, write) = txn.micro_ops[executed[current]];
        // Writes of failed transactions are rarely applied, and those of open ones half of the time.
        let is_applied = match txn.outcome {
            SimulatedOutcome::Ok => true,
            SimulatedOutcome::Failed => rng.gen_ratio(1, 8),
            SimulatedOutcome::Open => current.is_multiple_of(2),
        };
        match write {
            Some(write) if is_applied => state[key].push(write),
            Some(_) => {}
            None => {
                let seen = if rng.gen_ratio(stale_percent, 100) {
                    rng.gen_range(0..=state[key].len())
                } else {
                    state[key].len()
                };
                let seen = &state[key][..seen];
                let visible =
                    if store == StoreDataType::Lists { seen } else { &seen[seen.len().saturating_sub(1)..] };
                txn.reads[executed[current]] = visible.to_vec();
            }
        }
        executed[current] += 1;
        txn.returned = clock + 5;
    }
    widen_intervals(rng, &mut txns);
    if rng.gen_ratio(3, 4) {
        let visible = |list: &Vec<i64>| {
            if store == StoreDataType::Lists {
                list.clone()
            } else {
                list.last().copied().into_iter().collect()
            }
        };
        let (micro_ops, reads) = (vec![(0, None), (1, None)], state.iter().map(visible).collect());
        txns.push(SimulatedTxn {
            micro_ops,
            reads,
            outcome: SimulatedOutcome::Ok,
            process: 0,
            called: clock + 100,
            returned: clock + 101,
        });
    }
    let is_last_write = |txn: &SimulatedTxn, value: i64| {
        let key = txn.micro_ops.iter().find(|(_, write)| *write == Some(value)).map(|(key, _)| *key);
        key.is_some_and(|key| {
            txn.micro_ops.iter().rev().find(|micro_op| micro_op.0 == key && micro_op.1.is_some()).unwrap().1
                == Some(value)
        })
    };
    let is_installed = |value: &i64| {
        txns.iter().any(|txn| txn.outcome != SimulatedOutcome::Failed && is_last_write(txn, *value))
    };
    let installed = state.map(|list| list.into_iter().filter(is_installed).collect());
    txns.sort_by_key(|txn| txn.called);
    assign_processes(&mut txns);
    StoreExecution { txns, installed }
}

/// Moves calls earlier and returns later, so that transactions overlap.
fn widen_intervals(rng: &mut SmallRng, txns: &mut [SimulatedTxn]) {
    let margin = rng.gen_range(0..3) * 9;
    for (index, txn) in txns.iter_mut().enumerate() {
        let digit = index as u32 % 5;
        txn.called = txn.called.saturating_sub(rng.gen_range(0..=margin)) * 10 + digit;
        txn.returned = (txn.returned + rng.gen_range(0..=margin)) * 10 + digit;
    }
}

/// Reuses a process after its transaction has returned, but never after an open one.
fn assign_processes(txns: &mut [SimulatedTxn]) {
    let mut busy_until: Vec<u32> = Vec::new();
    for txn in txns.iter_mut() {
        let found = busy_until.iter().position(|returned| *returned < txn.called);
        let process = found.unwrap_or(busy_until.len());
        let until = if txn.outcome == SimulatedOutcome::Open { u32::MAX } else { txn.returned };
        if found.is_none() {
            busy_until.push(until);
        } else {
            busy_until[process] = until;
        }
        txn.process = process as u32;
    }
}

fn to_history(txns: &[SimulatedTxn], store: StoreDataType) -> History {
    let write_function = if store == StoreDataType::Lists { "append" } else { "w" };
    let value = |read: &[i64]| match (store, read) {
        (StoreDataType::Lists, read) => {
            Value::List(read.iter().map(|element| Value::Int(*element)).collect())
        }
        (StoreDataType::Registers, []) => Value::Null,
        (StoreDataType::Registers, [.., last]) => Value::Int(*last),
    };
    let list = |txn: &SimulatedTxn, is_response: bool| {
        let micro_op = |(index, (key, write)): (usize, &SimulatedMicroOp)| match write {
            Some(write) => {
                Value::List(vec![Value::text(write_function), Value::text(KEYS[*key]), Value::Int(*write)])
            }
            None => {
                let read = if is_response { value(&txn.reads[index]) } else { Value::Null };
                Value::List(vec![Value::text("r"), Value::text(KEYS[*key]), read])
            }
        };
        Value::map([("txn", Value::List(txn.micro_ops.iter().enumerate().map(micro_op).collect()))])
    };
    let operation = |txn: &SimulatedTxn| Operation {
        node: None,
        process: txn.process,
        function: "txn".to_owned(),
        input: list(txn, false),
        completion: match txn.outcome {
            SimulatedOutcome::Ok => Completion::Ok(list(txn, true)),
            SimulatedOutcome::Failed => Completion::Fail { error: Value::Null },
            SimulatedOutcome::Open => Completion::Info,
        },
        called: Location(txn.called),
        returned: (txn.outcome != SimulatedOutcome::Open).then_some(Location(txn.returned)),
        called_at: Time::ZERO,
        returned_at: None,
        is_final: false,
    };
    let processes = (0..txns.len()).map(|process| format!("c{process}")).collect();
    History { processes, operations: txns.iter().map(operation).collect(), is_timed: true }
}

/// Returns whether the reads determine the order of every list. At most one append per list may be unread,
/// and it must then be last.
fn is_order_known(txns: &[SimulatedTxn]) -> bool {
    let is_read = |key: usize, element: i64| {
        let reads = txns
            .iter()
            .filter(|txn| txn.outcome == SimulatedOutcome::Ok)
            .flat_map(|txn| txn.micro_ops.iter().zip(&txn.reads));
        reads.into_iter().any(|(micro_op, read)| *micro_op == (key, None) && read.contains(&element))
    };
    (0..KEYS.len()).all(|key| {
        let micro_ops =
            txns.iter().filter(|txn| txn.outcome != SimulatedOutcome::Failed).flat_map(|txn| &txn.micro_ops);
        let unread = micro_ops
            .filter(|micro_op| micro_op.0 == key && micro_op.1.is_some_and(|element| !is_read(key, element)));
        unread.count() < 2
    })
}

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

fn run_check(name: &str, history: &History, options: &[(&str, Value)]) -> Finding {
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
    for seed in 0..HISTORIES {
        let mut rng = SmallRng::seed_from_u64(seed);
        let run = simulate(&mut rng, StoreDataType::Lists);
        let is_strict = seed % 2 == 0;
        let history = to_history(&run.txns, StoreDataType::Lists);
        let finding = run_check("list_append", &history, &[models(is_strict)]);
        let expected = is_serializable(&run, StoreDataType::Lists, is_strict, None);
        let is_fail = matches!(finding.verdict, Verdict::Fail(_));
        let context = || format!("seed {seed}, serializable: {expected}, {finding:#?}\n{:#?}", run.txns);
        assert!(!is_fail || !expected, "unsound: {}", context());
        if is_order_known(&run.txns) {
            assert_eq!(is_fail, !expected, "{}", context());
            counts.record(is_fail);
        }
    }
    counts.assert_both_are_common();
}

#[test]
fn rw_register_agrees_with_brute_force_if_versions_are_declared() {
    let mut counts = SerializabilityCounts::default();
    for seed in 0..HISTORIES {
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
fn rw_register_never_fails_a_serializable_history() {
    let mut counts = SerializabilityCounts::default();
    for seed in 0..HISTORIES {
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
        counts.record(is_fail);
    }
    counts.assert_both_are_common();
}
