//! Generates histories of any length in Netsplit's text format. Operations overlap, and each history is
//! valid by construction.

use rand::{Rng, SeedableRng};
use rand_xoshiro::SplitMix64;
use std::collections::{BTreeMap, VecDeque};
use trace::Value;

/// The number of concurrent clients.
const CLIENTS: u32 = 10;
/// The number of active keys in transactions.
const KEYS: i64 = 8;
/// After this many appends, a key is replaced with a new one.
const APPENDS_MAX: usize = 16;
const TXN_LENGTH_MAX: u64 = 4;

/// Generates a history for a `queue`, a `stack`, or `list-append` transactions.
///
/// # Errors
/// Fails for any other kind.
pub fn by_name(kind: &str, operations: u32) -> Result<String, String> {
    match kind {
        "queue" => Ok(generate(&mut QueueOrStack::new(true), operations)),
        "stack" => Ok(generate(&mut QueueOrStack::new(false), operations)),
        "list-append" => Ok(generate(&mut AppendLists::default(), operations)),
        _ => Err(format!("there is no sample \"{kind}\": queue, stack, list-append")),
    }
}

struct SampleRequest {
    function: &'static str,
    arguments: Value,
}

/// A shared object that defines the correct result of each operation.
trait SequentialObject {
    fn next_request(&mut self, rng: &mut impl Rng) -> SampleRequest;
    /// Applies an operation atomically and returns its output.
    fn apply(&mut self, arguments: &Value) -> Value;
}

#[derive(Default)]
enum SampleClient {
    #[default]
    Idle,
    /// The operation with these arguments has not taken effect yet.
    Invoked(Value),
    /// The operation has taken effect with this output, but has not returned.
    Applied(Value),
}

/// In each tick, a random client invokes, applies or completes an operation.
fn generate(object: &mut impl SequentialObject, operations: u32) -> String {
    // Unlike `SmallRng`, this generator gives the same history on every platform.
    let mut rng = SplitMix64::seed_from_u64(1);
    let mut clients: [SampleClient; CLIENTS as usize] = Default::default();
    let mut invoked = 0;
    let mut returned = 0;
    let mut text = String::new();
    for tick in 1.. {
        let process = rng.gen_range(0..CLIENTS);
        let client = &mut clients[process as usize];
        let mut record = |event: String| text += &format!("@{tick} c{} {event}\n", process + 1);
        match client {
            SampleClient::Idle if invoked < operations => {
                let SampleRequest { function, arguments } = object.next_request(&mut rng);
                record(format!("calls {function} {}", arguments.to_json()));
                *client = SampleClient::Invoked(arguments);
                invoked += 1;
            }
            SampleClient::Idle if returned == operations => break,
            SampleClient::Idle => {}
            SampleClient::Invoked(arguments) => *client = SampleClient::Applied(object.apply(arguments)),
            SampleClient::Applied(output) => {
                record(format!("ok {}", output.to_json()));
                *client = SampleClient::Idle;
                returned += 1;
            }
        }
    }
    text
}

/// A queue or a stack of unique numbers. It is never empty when a removal takes effect.
struct QueueOrStack {
    is_queue: bool,
    items: VecDeque<i64>,
    last_value: i64,
    /// The number of items minus the removals in flight.
    unclaimed: i64,
}

impl QueueOrStack {
    const fn new(is_queue: bool) -> Self {
        Self { is_queue, items: VecDeque::new(), last_value: 0, unclaimed: 0 }
    }
}

impl SequentialObject for QueueOrStack {
    fn next_request(&mut self, rng: &mut impl Rng) -> SampleRequest {
        if self.unclaimed > 0 && rng.gen_ratio(1, 2) {
            self.unclaimed -= 1;
            let function = if self.is_queue { "dequeue" } else { "pop" };
            return SampleRequest { function, arguments: Value::Null };
        }
        self.last_value += 1;
        let arguments = Value::map([("value", Value::Int(self.last_value))]);
        SampleRequest { function: if self.is_queue { "enqueue" } else { "push" }, arguments }
    }

    fn apply(&mut self, arguments: &Value) -> Value {
        if let Some(value) = arguments.get("value").and_then(Value::as_int) {
            self.items.push_back(value);
            self.unclaimed += 1;
            return Value::Null;
        }
        let item = if self.is_queue { self.items.pop_front() } else { self.items.pop_back() };
        Value::map([("value", item.map_or(Value::Null, Value::Int))])
    }
}

/// One list per key, which transactions read and append to.
#[derive(Default)]
struct AppendLists {
    lists: BTreeMap<i64, Vec<Value>>,
    /// The number of appends requested for each key.
    append_counts: BTreeMap<i64, usize>,
    /// The lowest active key.
    first_key: i64,
    last_value: i64,
}

impl AppendLists {
    fn random_micro_operation(&mut self, rng: &mut impl Rng) -> Value {
        let key = self.first_key + rng.gen_range(0..KEYS);
        let appends = self.append_counts.entry(key).or_default();
        if *appends == APPENDS_MAX || rng.gen_ratio(1, 2) {
            return Value::List(vec![Value::text("r"), Value::Int(key), Value::Null]);
        }
        *appends += 1;
        self.last_value += 1;
        while self.append_counts.get(&self.first_key) == Some(&APPENDS_MAX) {
            self.first_key += 1;
        }
        Value::List(vec![Value::text("append"), Value::Int(key), Value::Int(self.last_value)])
    }
}

impl SequentialObject for AppendLists {
    fn next_request(&mut self, rng: &mut impl Rng) -> SampleRequest {
        let micro_operations =
            (0..rng.gen_range(1..=TXN_LENGTH_MAX)).map(|_| self.random_micro_operation(rng)).collect();
        SampleRequest { function: "txn", arguments: Value::map([("txn", Value::List(micro_operations))]) }
    }

    fn apply(&mut self, arguments: &Value) -> Value {
        let Some(Value::List(micro_operations)) = arguments.get("txn") else { return Value::Null };
        let mut output = Vec::new();
        for micro_operation in micro_operations {
            let Value::List(micro_operation) = micro_operation else { continue };
            let [name, Value::Int(key), value] = micro_operation.as_slice() else { continue };
            let list = self.lists.entry(*key).or_default();
            if *value != Value::Null {
                list.push(value.clone());
            }
            let read = if *value == Value::Null { Value::List(list.clone()) } else { value.clone() };
            output.push(Value::List(vec![name.clone(), Value::Int(*key), read]));
        }
        Value::map([("txn", Value::List(output))])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use checkers::History;

    fn history(kind: &str, operations: u32) -> History {
        checkers::formats::netsplit::read(&by_name(kind, operations).unwrap()).unwrap().history
    }

    #[test]
    fn operations_overlap_and_all_complete() {
        for (kind, count) in [("queue", 2_000), ("stack", 510), ("list-append", 1_000)] {
            let history = history(kind, count);
            assert_eq!((history.operations.len(), history.processes.len()), (count as usize, 10), "{kind}");
            assert!(
                history.operations.iter().all(|operation| operation.is_ok() && operation.returned.is_some())
            );
            let calls = history.operations.windows(2);
            let overlap = calls.filter(|pair| pair[0].returned > Some(pair[1].called)).count();
            assert!(overlap > count as usize / 2, "{kind}: {overlap} of {count} overlap the next");
            assert_eq!(by_name(kind, count), by_name(kind, count));
        }
        assert!(by_name("heap", 1).unwrap_err().contains("there is no sample"));
    }

    #[test]
    fn no_value_is_dequeued_twice() {
        let history = history("queue", 3_000);
        let mut dequeued: Vec<i64> = history
            .operations
            .iter()
            .filter(|operation| operation.function == "dequeue")
            .map(|operation| operation.output().unwrap().get("value").unwrap().as_int().unwrap())
            .collect();
        let count = dequeued.len();
        assert!(count > 1_000, "{count} were dequeued");
        dequeued.sort_unstable();
        dequeued.dedup();
        assert_eq!(dequeued.len(), count);
    }

    #[test]
    fn lists_that_are_read_are_prefixes_of_each_other() {
        let history = history("list-append", 2_000);
        let mut longest: BTreeMap<String, Vec<Value>> = BTreeMap::new();
        let mut reads = 0;
        for operation in &history.operations {
            let Some(Value::List(micro_operations)) = operation.output().unwrap().get("txn") else {
                panic!("expected a transaction")
            };
            for micro_operation in micro_operations {
                let Value::List(micro_operation) = micro_operation else { panic!("expected a list") };
                let Value::List(read) = &micro_operation[2] else { continue };
                let known = longest.entry(micro_operation[1].to_json()).or_default();
                let shared = known.len().min(read.len());
                assert_eq!(known[..shared], read[..shared]);
                reads += usize::from(!read.is_empty());
                if read.len() > known.len() {
                    known.clone_from(read);
                }
            }
        }
        assert!(reads > 1_000, "{reads} lists were read");
        assert!(longest.values().all(|list| list.len() <= APPENDS_MAX));
    }
}
