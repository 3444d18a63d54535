//! Tests the notes on differences from CPython. In each program, `# note: WORDS` marks a line whose note contains these
//! words. No other line may have a note.

use crate::common::handler::{program, run};
use trace::Severity;

fn assert_notes(top_level: &str) {
    let source = program(top_level, "pass");
    let report = run(&source, "go");
    assert!(report.passed(), "{:?}", report.diagnostics);
    assert!(report.diagnostics.iter().all(|note| note.severity == Severity::Note));
    for (number, line) in (1..).zip(source.lines()) {
        let note = report.diagnostics.iter().find(|note| note.line() == Some(number));
        match (line.split_once("# note: "), note) {
            (Some((_, words)), Some(note)) if note.message.contains(words) => {}
            (None, None) => {}
            _ => panic!("{line}: {note:?}"),
        }
    }
}

#[test]
fn depending_on_the_order_of_a_set_gets_a_note() {
    assert_notes(
        r#"
from collections import defaultdict
alive, votes = None, defaultdict(set)
alive = set()
class Group:
    def __init__(self):
        self.members = {"a", "b"}
    def leader(self):
        return list(self.members)[0]  # note: order of a set
def choose(term, down: set[str], key):
    first = next(iter(alive - down))  # note: order of a set
    voter = votes[term].pop()  # note: order of a set
    names = [name for name in alive]
    owner = names[key % len(names)]  # note: order of a set
    digest = ",".join(alive)  # note: order of a set
    for name in down:  # note: order of a set
        return name
"#,
    );
}

#[test]
fn harmless_uses_of_a_set_get_no_note() {
    assert_notes(
        r#"
import random
alive = {"a", "b"}
def visit(todo: set[str], items):
    while todo:
        send(todo.pop(), {})
    for name in alive:
        if name in items:
            return name
    names = list(alive)
    names.sort()
    copy = list(alive)
    log(",".join(alive), list(alive)[:3])
    batches = [copy[i:i + 2] for i in range(0, len(copy), 2)]
    return names[0], sorted(alive)[0], random.choice(copy), copy[random.randrange(2)], items.pop()
def agreed(values):
    distinct = set(values)
    return distinct.pop() if len(distinct) == 1 else None
class Table:
    def keys(self):
        return {"a", "b"}
def first_key(table, row):
    row[0] = set()
    return list(table.keys())[0], row[1].pop()
def shadow(alive):
    return alive.pop()
"#,
    );
}

#[test]
fn depending_on_an_eager_iterator_gets_a_note() {
    assert_notes(
        r#"
PEERS = (name for name in "ab")
def ask(peer):
    send(peer, {})
@node.on("other")
async def other(msg):
    size = len(filter(None, msg))  # note: only loop over
    reply(msg, {"keys": map(str, msg)})  # note: only loop over
    rows = zip(msg, msg)
    if rows:  # note: only loop over
        pass
    values = (value for value in msg)
    total = sum(values)
    largest = max(values)  # note: starts again
    for peer in PEERS:  # note: starts again
        pass
    keys = (key for key in msg)
    msg.clear()
    left = list(keys)  # note: changes before it ends
    for index, item in enumerate(left):  # note: changes before it ends
        left.append(item)
    map(ask, left)  # note: runs for all items
    for result in (ask(peer) for peer in left):  # note: runs for all items
        break
    return all(await rpc(peer, {}) for peer in left)  # note: asynchronous generator
"#,
    );
}

#[test]
fn harmless_uses_of_an_iterator_get_no_note() {
    assert_notes(
        r#"
def double(value):
    parts = []
    parts.append(value)
    return parts * 2
def work(items, flag):
    values = (item for item in items)
    if flag:
        return sum(values)
    values = filter(None, values)
    for index, item in enumerate(items):
        items[index] = item
        if item:
            items.pop(index)
            break
    for item in reversed(items):
        items.remove(item)
    for doubled in map(double, items):
        pairs = zip(doubled, items)
        if dict(pairs):
            break
    rest = map(double, items)
    first, second = next(rest), next(rest)
    return min(values) if flag else max(values), list(map(double, items))[0]
"#,
    );
}

#[test]
fn depending_on_a_detail_of_objects_gets_a_note() {
    assert_notes(
        r#"
class Session:
    def close(self, listeners, code):
        listeners.append(self.close)
        listeners.remove(self.close)  # note: equals no other
        return code is 1000  # note: identity
    def __exit__(self, kind, error, traceback):
        if traceback is not None:  # note: always `None`
            return True
        return __doc__  # note: `__doc__`
    def __del__(self):  # note: never calls `__del__`
        pass
"#,
    );
}
