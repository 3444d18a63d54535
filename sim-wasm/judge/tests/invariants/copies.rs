//! A copy answers as the node's own value does, or it raises an exception. The node itself is the oracle.

use super::run;
use trace::DiagnosticTopic;

const VALUES: &str = r#"from sim import node, reply
import asyncio, datetime, uuid
from collections import OrderedDict, defaultdict, deque, namedtuple
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum, StrEnum

class Log:
    limit = 7
    def __init__(self): self.entries = [1, 2]
    def __len__(self): return len(self.entries)
    def __iter__(self): return iter(self.entries)
    def __contains__(self, item): return item in self.entries
    @property
    def last(self): return None
class Shifted(list):
    def __len__(self): return 10
class Notes(list):
    def entries(self): return []
class Plain:
    def __init__(self, value): self._value = value
class Entry:
    def __init__(self, value, seen): self.value, self.seen = value, seen
    def __eq__(self, other): return self.value == other.value
class Ballot:
    def __init__(self, owner, number): self.owner, self.number = owner, number
    def __lt__(self, other): return self.number < other.number
class Link:
    def __init__(self, prev):
        self.prev, self.next = prev, None
        if prev: prev.next = self
@dataclass
class Point:
    x: int
@dataclass(order=True)
class Version:
    major: int
    minor: int
    def __post_init__(self): pass
@dataclass
class Job:
    rank: int
    note: str = field(compare=False)
class Role(Enum):
    LEADER = 1
    FOLLOWER = 2
class Mode(StrEnum):
    FAST = "fast"

journal, shifted, notes = Log(), Shifted([1]), Notes([1])
plains = [Plain(1), Plain(1), Plain(2)]
again, waiters = [plains[0]], set(plains)
entries = {"a": Entry(1, 1), "b": Entry(1, 2), "c": Entry(1, 1)}
old, new = Ballot("n2", 1), Ballot("n1", 2)
head = Link(None)
Link(head)
points, backup = {"k": Point(1)}, {"k": Point(2)}
versions, jobs = [Version(1, 9), Version(2, 0)], [Job(1, "a"), Job(1, "b")]
role, roles, mode = Role.LEADER, {Role.LEADER: 1, Role.FOLLOWER: 2}, Mode.FAST
money, days = [Decimal(1), Decimal(0)], [datetime.timedelta(1), datetime.timedelta(2)]
ids, lock = [uuid.UUID(int=1), uuid.UUID(int=2)], asyncio.Lock()
votes, recent, pair = defaultdict(int), deque([1, 2]), namedtuple("Pair", "a b")(1, 2)
shared = [[1], [1]]
@node.on("add")
def add(msg):
    reply(msg, {"type": "add_ok"})
"#;

const ANSWERED: [&str; 26] = [
    "len(node.journal.entries)",
    "node.journal.limit",
    "hasattr(node.journal, 'last')",
    "hasattr(node.journal, 'first')",
    "type(node.journal).__name__",
    "len(node.notes)",
    "len(node.waiters)",
    "node.plains[0] == node.plains[1]",
    "node.plains[0] == node.plains[2]",
    "len(set(node.plains))",
    "node.plains[0] == node.again[0]",
    "node.plains[0] is node.again[0]",
    "node.plains[0] is not (node.plains[2])",
    "node.entries['a'] == node.entries['c']",
    "node.points == node.backup",
    "node.points['k'] in [node.backup['k'], node.points['k']]",
    "max(node.versions).major",
    "node.role.name",
    "node.roles[node.role]",
    "node.role is list(node.roles)[0]",
    "(node.mode == 'fast', node.mode.name)",
    "len(set(node.ids))",
    "node.ids[0] == node.ids[1]",
    "bool(node.lock)",
    "(len(node.recent), node.pair.b, node.pair == (1, 2))",
    "node.head.next is None",
];

const REFUSED: [&str; 15] = [
    "len(node.journal)",
    "1 in node.journal",
    "list(node.journal)",
    "bool(node.journal)",
    "getattr(node.journal, 'last', 5)",
    "len(node.shifted)",
    "node.entries['a'] == node.entries['b']",
    "node.old < node.new",
    "node.head.next.prev == node.head",
    "node.jobs[0] == node.jobs[1]",
    "1 == node.money[0]",
    "bool(node.money[1])",
    "len(set(node.days))",
    "node.votes['n9']",
    "node.shared[0] is node.shared[1]",
];

/// Returns the lines at which the copies have refused an expression. Each has an invariant of its own.
fn refused_lines(expressions: &[&str]) -> Vec<String> {
    let own_values =
        expressions.iter().map(|expression| format!("repr({})", expression.replace("node.", "")));
    let program = format!("{VALUES}expected = [{}]\nvotes.clear()\n", Vec::from_iter(own_values).join(", "));
    let invariant = |(index, expression): (usize, &&str)| {
        format!(
            "@invariant\ndef rule_{index}(node):\n    answer = {expression}\n    assert repr(answer) == node.expected[{index}]\n"
        )
    };
    let report = run(&program, &String::from_iter(expressions.iter().enumerate().map(invariant)), "few");
    assert_eq!(report.broken_invariant, None);
    let is_refusal = |note: &trace::Diagnostic| note.topic == Some(DiagnosticTopic::UncheckedInvariant);
    assert!(report.diagnostics.iter().all(|note| is_refusal(note) || note.severity == trace::Severity::Note));
    let refusals = report.diagnostics.iter().filter(|note| is_refusal(note));
    refusals.map(|note| note.frames.last().unwrap_or_else(|| panic!("{note:?}")).code.clone()).collect()
}

#[test]
fn a_copy_answers_as_the_node_does() {
    assert_eq!(refused_lines(&ANSWERED), Vec::<String>::new());
}

#[test]
fn a_question_that_only_the_node_can_answer_raises_at_its_own_line() {
    for expressions in REFUSED.chunks(8) {
        let lines = expressions.iter().map(|expression| format!("answer = {expression}"));
        assert_eq!(refused_lines(expressions), Vec::from_iter(lines));
    }
}

#[test]
fn rafts_invariants_dont_accuse_a_log_that_is_a_class() {
    let raft = "from sim import raft_invariants\n\
        raft_invariants(term=lambda n: 1, is_leader=lambda n: False, log=lambda n: n.journal, commit=lambda n: 2)";
    let report = run(VALUES, raft, "few");
    assert_eq!(report.broken_invariant, None);
    assert!(
        report.diagnostics.iter().any(|note| note.message.contains("'Log' has no len()")),
        "{:?}",
        report.diagnostics
    );
}

#[test]
fn a_collection_from_an_earlier_step_is_the_same_copy_until_it_changes() {
    let invariant = "kept = [[1, 2]]\n@invariant\ndef f(node):\n    kept.append(node.journal.entries)\n    \
        assert len(kept) < 3 or node.id != 'n1', f'{kept[0] is kept[1]} {kept[-1] is node.journal.entries}'";
    assert_eq!(super::message(VALUES, invariant), "False True");
}

#[test]
fn rafts_invariants_take_a_tuple_in_an_entry_for_a_list() {
    let program = "from sim import node, reply\nfrom dataclasses import dataclass\n@dataclass\nclass Entry:\n    op: object\n\
        log = [Entry((1, 2) if node.id == 'n1' else [1, 2])]\n\
        @node.on('add')\ndef add(msg): reply(msg, {'type': 'add_ok'})\n";
    let raft = "from sim import raft_invariants\n\
        raft_invariants(term=lambda n: 1, is_leader=lambda n: False, log=lambda n: n.log, entry_term=lambda entry: 1)";
    let report = run(program, raft, "few");
    assert!(
        report.held_invariants.names.iter().any(|name| name == "log_matching"),
        "{:?}",
        report.broken_invariant
    );
    assert!(run(&program.replace("[1, 2]", "[1, 3]"), raft, "few").broken_invariant.is_some());
}
