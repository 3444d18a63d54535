//! The checks `broadcast` and `g_set`: an added element must stay in the set. Each element is classified as
//! stable, lost or never read, as in Jepsen's `set-full`.

mod analysis;
mod report;

use super::independent::judge_objects;
use super::values::{require_list, response_location};
use crate::check::{Check, EvidenceKind};
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::verdict::{Finding, MalformedEvidence};
use analysis::SetAnalysis;
use trace::Value;

pub(super) const BROADCAST: Check = Check {
    name: "broadcast",
    needs: EvidenceKind::History,
    settings: &[],
    description: "Every message that was broadcast stays in the `messages` that `read` returns. The rules and the results are those \
           of `g_set`: `broadcast` of a `message` is its `add` of an element. Calls of `topology` are ignored.\n\n\
           Source: Maelstrom's workload `broadcast`.",
    is_measurement: false,
    run: |evidence, _| judge(&evidence.history, &MESSAGES),
};

pub(super) const G_SET: Check = Check {
    name: "g_set",
    needs: EvidenceKind::History,
    settings: &[],
    description: "Every element that a client added stays in the set. `add` takes an `element`, and `read` returns the elements as \
           the list `value`.\n\n\
           An element is *known* as soon as its `add` is acknowledged or a read returns it. For each element, the reads \
           that returned after its first `add` was called decide what became of it:\n\n\
           - *Stable*: the read that was called last contains it.\n\
           - *Lost*: the read that was called last doesn't contain it, although the element was known before that call.\n\
           - *Never read*: all others.\n\n\
           The check fails if an element is lost. Unlike Maelstrom's checker, it also fails in these cases:\n\n\
           - A read contains an element more than once.\n\
           - A read contains an element that no client added, or that only failed adds contained.\n\
           - A read returned an element before any client had called `add` for it.\n\n\
           Stale reads don't fail the check: an element may still be missing from some reads after it is known.\n\n\
           The verdict is unknown if no element is stable, or if the history doesn't contain the order of calls.\n\n\
           Results:\n\n\
           - `attempt_count`: the number of different elements in all adds.\n\
           - `stable_count`, `lost_count`, `never_read_count`: the number of elements of each kind. `lost` and \
           `never_read` list them.\n\
           - `stale_count`, `stale`: the stable elements with a stable latency above 0. `worst_stale` describes the eight \
           slowest.\n\
           - `stable_latencies`: the time from when a stable element was known to the call of the last read without it.\n\
           - `lost_latencies`: the time from when a lost element was known to the call of the last read that contained it.\n\
           - `duplicated_count`, `duplicated`: the elements that one read contained more than once, each as [element, \
           highest count in one read].\n\
           - `unexpected_count`, `unexpected`: the elements that a read should not have contained.\n\n\
           Latencies are whole milliseconds, rounded down, and 0 if there is no such read. They are given as the quantiles 0, \
           0.5, 0.95, 0.99 and 1: of n sorted values, quantile p is the one at index min(n - 1, floor(n * p)).\n\n\
           Source: Maelstrom's workload `g-set` and Jepsen's checker `set-full`.",
    is_measurement: false,
    run: |evidence, _| judge(&evidence.history, &ELEMENTS),
};

/// The function and field names of a workload.
#[derive(Debug)]
struct SetVocabulary {
    add: &'static str,
    element: &'static str,
    elements: &'static str,
    /// Functions that the check skips.
    ignored: &'static [&'static str],
    /// The past tense of `add`: "no client added it".
    added: &'static str,
}

const ELEMENTS: SetVocabulary =
    SetVocabulary { add: "add", element: "element", elements: "value", ignored: &[], added: "added" };

const MESSAGES: SetVocabulary = SetVocabulary {
    add: "broadcast",
    element: "message",
    elements: "messages",
    ignored: &["topology"],
    added: "broadcast",
};

/// A history indexed by element. Element IDs are assigned in order of first appearance.
struct SetHistory<'a> {
    history: &'a History,
    names: &'static SetVocabulary,
    values: Interner,
    /// Indexed by element ID.
    elements: Vec<SetElement<'a>>,
    /// The successful reads, in call order.
    reads: Vec<&'a Operation>,
    /// For each duplicated element: its ID, the read that contains it most often, and that count.
    duplicates: Vec<(u32, &'a Operation, usize)>,
}

/// The operations that added or read one element.
#[derive(Default)]
struct SetElement<'a> {
    /// The first add that did not fail.
    added: Option<&'a Operation>,
    /// The first add that failed.
    failed: Option<&'a Operation>,
    /// The successful add that returned first.
    acknowledged: Option<&'a Operation>,
    /// The reads that contain the element, as ascending indexes into `SetHistory::reads`.
    present: Vec<u32>,
}

fn judge(history: &History, names: &'static SetVocabulary) -> Result<Finding, MalformedEvidence> {
    judge_objects(history, &|history| {
        let set = SetHistory::read(history, names)?;
        let analysis = SetAnalysis::new(&set);
        Ok(report::finding(&set, &analysis))
    })
}

impl<'a> SetHistory<'a> {
    fn read(history: &'a History, names: &'static SetVocabulary) -> Result<Self, MalformedEvidence> {
        let mut set = Self {
            history,
            names,
            values: Interner::default(),
            elements: Vec::new(),
            reads: Vec::new(),
            duplicates: Vec::new(),
        };
        for operation in &history.operations {
            match operation.function.as_str() {
                "read" => set.record_read(operation)?,
                function if function == names.add => set.record_add(operation)?,
                function if names.ignored.contains(&function) => {}
                _ => return Err(operation.unknown_function(&[names.add, "read"])),
            }
        }
        set.keep_largest_duplicates();
        Ok(set)
    }

    fn intern(&mut self, value: &Value) -> u32 {
        let id = self.values.intern(value);
        if id as usize == self.elements.len() {
            self.elements.push(SetElement::default());
        }
        id
    }

    fn record_add(&mut self, operation: &'a Operation) -> Result<(), MalformedEvidence> {
        let id = self.intern(operation.required_argument(self.names.element)?);
        let element = &mut self.elements[id as usize];
        if operation.is_failed() {
            element.failed.get_or_insert(operation);
            return Ok(());
        }
        element.added.get_or_insert(operation);
        let is_first =
            element.acknowledged.is_none_or(|first| response_location(operation) < response_location(first));
        if operation.is_ok() && is_first {
            element.acknowledged = Some(operation);
        }
        Ok(())
    }

    fn record_read(&mut self, operation: &'a Operation) -> Result<(), MalformedEvidence> {
        let Some(response) = operation.response_field(self.names.elements)? else { return Ok(()) };
        let subject = format!("`{}`", self.names.elements);
        let values = require_list(response, response_location(operation), &subject)?;
        let mut ids: Vec<u32> = values.iter().map(|value| self.intern(value)).collect();
        ids.sort_unstable();
        let position = u32::try_from(self.reads.len()).expect("a history has fewer reads than 2^32");
        for group in ids.chunk_by(|a, b| a == b) {
            self.elements[group[0] as usize].present.push(position);
            if group.len() > 1 {
                self.duplicates.push((group[0], operation, group.len()));
            }
        }
        self.reads.push(operation);
        Ok(())
    }

    fn keep_largest_duplicates(&mut self) {
        self.duplicates.sort_by_key(|(id, _, count)| (*id, usize::MAX - count));
        self.duplicates.dedup_by_key(|(id, _, _)| *id);
    }
}
