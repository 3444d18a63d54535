//! Invariants: what they see, how a broken one is reported, and that they never change a run.

mod copies;
mod files;
mod raft;

use crate::common::{assert_clean, format_diagnostics, spec};
use trace::ScenarioReport;
use worker_api::failure::{FailingRun, ProgramPair, ReplayVerdict, RunPlan, TaskProgram};
use worker_api::{NodePrograms, SOLUTION_FILE, TaskSpec};

const SCENARIOS: &str = include_str!("scenarios.py");

const COUNTER: &str = r#"from sim import node, reply
total = 0
@node.on("add")
def add(msg):
    global total
    total += 1
    reply(msg, {"type": "add_ok", "total": total})
"#;

const SENT_TOTAL_STAYS: &str = r#"promised = {}
@invariant
def stays(sent, node):
    for msg in sent:
        promised[msg["src"]] = msg["body"]["total"]
    assert node.total >= promised.get(node.id, 0), f"It promised {promised[node.id]}."
"#;

fn joined(program: &str, invariants: &str) -> TaskProgram {
    let source = format!("{program}# file: invariants.py\nfrom sim import invariant\n{invariants}\n");
    TaskProgram { spec: spec(SCENARIOS), source }
}

fn run(program: &str, invariants: &str, scenario: &str) -> ScenarioReport {
    let TaskProgram { spec, source } = joined(program, invariants);
    judge::run(&spec, &source, scenario, 1).unwrap()
}

fn message(program: &str, invariants: &str) -> String {
    let report = run(program, invariants, "few");
    assert_clean(&report);
    report.broken_invariant.expect("the invariant breaks").message
}

#[test]
fn an_invariant_remembers_a_sent_message_across_a_crash() {
    let report = run(COUNTER, SENT_TOTAL_STAYS, "few");
    assert_clean(&report);
    let broken = report.broken_invariant.unwrap();
    assert_eq!([&broken.name, &broken.node, &broken.message], ["stays", "n1", "It promised 2."]);
    let step = &report.trace.events[broken.event.index()].kind;
    assert!(matches!(step, trace::EventKind::Start { incarnation: 2, .. }), "{step:?}");
    let [row] = &broken.rows[..] else { panic!("{:?}", broken.rows) };
    assert_eq!((&*row.path, &*row.values.join(" "), row.before.as_deref()), ("total", "0 3", Some("2")));
}

#[test]
fn nodes_can_run_a_reference_solution_that_has_invariants() {
    let TaskProgram { spec, source } = joined(COUNTER, SENT_TOTAL_STAYS);
    let node_programs = NodePrograms::Module(SOLUTION_FILE.to_owned());
    let spec = TaskSpec { solution: source, node_programs, ..spec };
    assert_clean(&judge::run(&spec, "", "few", 1).unwrap());
}

#[test]
fn a_function_gets_the_parameters_that_it_names() {
    let invariants = "@invariant\ndef f(crashed, received, nodes, now):\n    \
        assert not crashed, f\"{crashed[0].id} {crashed[0].total} {len(nodes)} {received[0]['body']['type']} {now}\"";
    assert_eq!(message(COUNTER, invariants), "n1 2 1 add 5.0");
    assert_eq!(message(COUNTER, "@invariant\ndef f(node):\n    return node.restarts == 0"), "");
}

#[test]
fn no_mistake_in_an_invariant_changes_the_trace_or_the_verdict() {
    let plain = judge::run(&spec(SCENARIOS), COUNTER, "few", 1).unwrap();
    let cases = [
        ("def f(:", "the invariants weren't checked: "),
        ("@invariant\ndef f(): assert (False, 'text')", "a tuple is always true"),
        ("def g(): assert (False, 'text')\n@invariant\ndef f(): g()", "a tuple is always true"),
        ("@invariant\ndef f(node): return node.total < 2 or []", "`f` returned []"),
        ("def f(node): assert False", "invariants.py has no invariant"),
        ("from sim import send", "`sim` has no `send`"),
        ("@invariant\ndef f(cluster): pass", "no parameter `cluster`"),
        ("@invariant\nasync def f(): pass", "can't wait"),
        ("@invariant()\ndef f(): pass", "the invariants weren't checked: TypeError"),
        ("@invariant\ndef f(node): node.totl", "`f` raised AttributeError"),
        ("@invariant\ndef f(node): node.total = 7", "`f` raised AttributeError"),
        ("@invariant\ndef f(): _sim_send('n2', {})", "can't act or wait"),
        ("@invariant\ndef f():\n    while True: pass", "too much time or memory"),
        (
            "kept = []\n@invariant\ndef f():\n    while True: kept.append('x' * 1_000_000)",
            "too much time or memory",
        ),
    ];
    for (invariants, expected) in cases {
        let report = run(COUNTER, invariants, "few");
        let notes = format_diagnostics(&report.diagnostics);
        assert!(report.is_flawless() && notes.contains(expected), "{invariants}: {notes}");
        assert_eq!(report.digest, plain.digest, "{invariants}");
        assert_eq!(report.held_invariants.summary(), None, "{invariants}");
    }
}

#[test]
fn an_ordinary_module_may_be_called_invariants() {
    let program = format!(
        "from invariants import STEP\n{}# file: invariants.py\nSTEP = 1\n",
        COUNTER.replace("+= 1", "+= STEP")
    );
    assert_clean(&judge::run(&spec(SCENARIOS), &program, "few", 1).unwrap());
}

#[test]
fn objects_enums_and_the_variables_of_modules_are_data() {
    let module = "import asyncio, collections, dataclasses, enum\nclass Role(enum.Enum):\n    LEADER = 4\n\
        @dataclasses.dataclass\nclass Entry:\n    index: int\n\
        class Raft:\n    def __repr__(self): raise SystemExit\n\
        raft = Raft()\nraft.me, raft.role, raft.lock, raft.unread = raft, Role.LEADER, asyncio.Lock(), 1\n\
        raft.log = collections.deque([Entry(2**70), bytearray(b'a'), {(1, 2)}])\n";
    let program = format!("import state\n{COUNTER}# file: state.py\n{module}");
    let invariants = "@invariant\ndef f(node):\n    r = node.raft\n    \
        assert False, f'{r.me} {r.role.name} {r.role.value} {bool(r.lock)} {r.log} {r.lock}'";
    assert_eq!(
        message(&program, invariants),
        "… LEADER 4 True [Entry(index=1180591620717411303424), b'a', {(1, 2)}] Lock()"
    );
}

#[test]
fn copies_follow_random_changes_and_earlier_copies_stay() {
    let program = r#"import random
from sim import node, reply
data = {}
def change(value, depth):
    key = random.randrange(4)
    if depth and (depth > 4 or isinstance(value, int) or random.random() < 0.03):
        return random.choice([key, [], {}, set()])
    if isinstance(value, set):
        value ^= {key}
    elif value and random.random() < 0.15:
        value.pop(random.choice(list(value) if isinstance(value, dict) else range(len(value))))
    elif isinstance(value, list) and key >= len(value):
        value.append(key)
    else:
        value[key] = change(value.get(key, 0) if isinstance(value, dict) else value[key], depth + 1)
    return value
@node.on("add")
def add(msg):
    for _ in range(3):
        change(data, 0)
    reply(msg, {"type": "add_ok", "text": repr(data)})
"#;
    let invariants = r#"copies = []
@invariant
def f(node, sent):
    copies.extend([(node.data, msg["body"]["text"]) for msg in sent])
    for copy, text in copies[-4:]:
        assert repr(copy) == text, f"{copy} is not {text}"
    assert len(copies) < 600, "All were equal."
"#;
    assert_eq!(run(program, invariants, "many").broken_invariant.unwrap().message, "All were equal.");
}

#[test]
fn a_scenario_selects_invariants_of_the_library() {
    let rules = "from sim import invariant\n@invariant\ndef never(): assert False\n@invariant\ndef below_three(node): assert node.total < 3\n";
    let spec = TaskSpec { library: vec![("rules".to_owned(), rules.to_owned())], ..spec(SCENARIOS) };
    let report = judge::run(&spec, COUNTER, "given", 1).unwrap();
    assert_clean(&report);
    assert_eq!(report.broken_invariant.unwrap().name, "below_three");
    assert!(
        judge::run(&TaskSpec { skips_invariants: true, ..spec }, COUNTER, "given", 1).unwrap().is_flawless()
    );
}

#[test]
fn a_hunt_discards_a_run_in_which_the_solution_breaks_an_invariant_of_the_scenario() {
    let rules = "from sim import invariant\n@invariant\ndef below_three(node): assert node.total < 3\n";
    let library = vec![("rules".to_owned(), rules.to_owned())];
    let task = TaskSpec { library, variation: Some(Default::default()), ..spec(SCENARIOS) };
    for (solution, is_find) in [(COUNTER.to_owned(), false), (COUNTER.replace("+= 1", "+= 0"), true)] {
        let program = TaskProgram { spec: TaskSpec { solution, ..task.clone() }, source: COUNTER.to_owned() };
        for hunt in ["given", "given.seeds"] {
            let hunted = judge::Hunter::new(&program, &[hunt.to_owned()]).unwrap().unwrap().run(1);
            assert_eq!(hunted.find.is_some(), is_find, "{hunt}");
        }
    }
}

#[test]
fn a_broken_invariant_is_a_find_except_in_grading() {
    let mut program = joined(COUNTER, SENT_TOTAL_STAYS);
    let find = |program: &TaskProgram| judge::Hunter::new(program, &[]).unwrap().unwrap().run(1).find;
    assert_eq!(find(&program), Some(("hunt_few".to_owned(), 1)));
    program.spec.skips_invariants = true;
    assert_eq!(find(&program), None);
}

#[test]
fn a_broken_invariant_is_shrunk_told_and_repeated_with_new_code() {
    let own = joined(COUNTER, SENT_TOTAL_STAYS);
    let programs = ProgramPair { reference: own.clone(), own };
    let failing = FailingRun { plan: RunPlan::whole("few", 1), check: "invariant stays".to_owned() };
    let shrunk = judge::shrink(&programs, &failing, &mut |_| {}).unwrap().unwrap();
    assert_eq!((shrunk.original_size.requests, shrunk.size.requests), (5, 1));
    let judge::ExplainedFailure { report, story } = judge::explain(&programs, &shrunk.smallest).unwrap();
    assert!(story.reason.unwrap().ends_with("It promised 1."));
    assert_eq!(story.steps.last().unwrap().event, report.broken_invariant.unwrap().event);
    let verdict = |edited: &TaskProgram| {
        judge::compare(&programs, edited, &shrunk.smallest).unwrap().comparison.verdict
    };
    assert!(matches!(verdict(&programs.own), ReplayVerdict::StillFails { .. }));
    assert_eq!(
        verdict(&joined(&COUNTER.replace("+= 1", "+= 0"), SENT_TOTAL_STAYS)),
        ReplayVerdict::PassesNow
    );
}

#[test]
fn the_story_of_a_failed_check_tells_the_step_that_breaks_an_invariant() {
    let mut own = joined(COUNTER, SENT_TOTAL_STAYS);
    own.spec.scenarios = SCENARIOS.replace("activity(True)", "check('responds', False, 'It ends badly.')");
    let programs = ProgramPair { reference: own.clone(), own };
    let failing = FailingRun { plan: RunPlan::whole("few", 1), check: "responds".to_owned() };
    let judge::ExplainedFailure { report, story } = judge::explain(&programs, &failing).unwrap();
    let notes: Vec<_> = story.steps.iter().filter_map(|step| step.note.as_deref()).collect();
    assert_eq!(notes, ["This step breaks the invariant `stays`. It promised 2."]);
    assert_eq!(story.suspect, None);
    assert_eq!(report.broken_invariant, None, "the report is about the check");
}
