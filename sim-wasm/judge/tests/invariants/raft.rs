//! Puts three nodes into chosen states, and asks which of Raft's invariants breaks.

use crate::common::{assert_clean, spec};

const PROGRAM: &str = r#"from sim import node, reply, send
s = {"term": 0, "leads": False, "vote": None, "log": [], "first": 1, "commit": 0, "match": {}}
@node.on("set")
def change(msg):
    s.update(msg["body"])
    send(node.peers[0], {"type": "hello"})
    reply(msg, {"type": "set_ok"})
node.on("hello")(lambda msg: None)
# file: invariants.py
from sim import raft_invariants
def field(name): return lambda n: n.s[name]
raft_invariants(term=field("term"), is_leader=field("leads"), vote=field("vote"), log=field("log"),
    entry_term=lambda entry: int(entry[0]), first_index=field("first"), commit=field("commit"), match=field("match"))
"#;

/// It begins with n1 as the leader of term 1. Both n1 and n2 have the entry "1a", whose term is 1.
const SCENARIO: &str = r#"from sim import activity, client, cluster, fault, scenario, sleep
def n(number, **fields): return f"n{number}", fields
@scenario("States", checks=[])
async def states():
    cluster(nodes=3)
    for node, fields in [n(2, term=1, vote="n1", log=["1a"]), n(1, term=1, vote="n1", leads=True, log=["1a"]), STEPS]:
        if "restart" in fields:
            fault.kill(node)
            fault.restart(node)
            await sleep(5)
        await client().call(node, {"type": "set", **fields})
    activity(True)
"#;

fn broken(steps: &str) -> Option<String> {
    let report = judge::run(&spec(&SCENARIO.replace("STEPS", steps)), PROGRAM, "states", 1).unwrap();
    assert_clean(&report);
    report.broken_invariant.map(|broken| broken.name)
}

#[test]
fn each_rule_notices_its_breach() {
    let cases = [
        ("election_safety", "n(3, term=1, leads=True)"),
        ("terms_only_grow", "n(3, term=2), n(3, term=1)"),
        ("votes_stay", "n(3, term=2, vote='n2'), n(3, vote='n3')"),
        ("votes_stay", "n(3, term=2, vote='n3', leads=True)"),
        ("votes_stay", "n(2, restart=1, term=1, log=['1a'])"),
        ("leader_append_only", "n(1, log=[])"),
        ("log_matching", "n(3, log=['1b'])"),
        ("log_matching", "n(2, log=['1a', '3c']), n(3, log=['2b', '3c'])"),
        ("state_machine_safety", "n(2, commit=2)"),
        ("state_machine_safety", "n(1, commit=1), n(1, commit=0)"),
        ("state_machine_safety", "n(1, commit=1), n(3, log=['2b'], commit=1)"),
        (
            "leader_completeness",
            "n(1, commit=1), n(2, term=2, vote='n3'), n(3, term=2, vote='n3', leads=True)",
        ),
        ("committed_on_a_majority", "n(1, log=['1a', '1b'], commit=2)"),
        ("committed_on_a_majority", "n(1, commit=1), n(2, restart=1, term=1, vote='n1')"),
        (
            "commits_in_own_term",
            "n(3, term=2, vote='n2'), n(2, term=2, vote='n2', leads=True), n(2, commit=1)",
        ),
        ("match_index_is_true", "n(3, term=1), n(1, match={'n3': 1})"),
        ("match_index_is_true", "n(1, match={'n2': 1}), n(2, log=[])"),
    ];
    for (rule, steps) in cases {
        assert_eq!(broken(steps).as_deref(), Some(rule), "{steps}");
    }
}

#[test]
fn a_right_node_may_compact_its_log_and_lose_what_nobody_has_counted_on() {
    let cases = [
        "n(3, term=5, vote='n3'), n(3, restart=1)",
        "n(2, restart=1, term=1, vote='n1')",
        "n(1, commit=1), n(2, commit=1), n(2, restart=1, term=1, vote='n1', log=['1a'])",
        "n(1, commit=1, match={'n2': 1}), n(2, first=2, log=[]), n(1, first=2, log=['1b']), n(3, first=2, commit=1)",
        "n(1, match={'n2': 1}), n(2, term=2, log=['2b'])",
    ];
    for steps in cases {
        assert_eq!(broken(steps), None, "{steps}");
    }
}

#[test]
fn a_single_node_may_lead_and_commit_in_its_first_step() {
    let first_step = "s.update(term=1, leads=True, vote='n1', log=['1a'], commit=1)\n# file:";
    let scenario = SCENARIO.replace("nodes=3)", "nodes=1)\n    await sleep(5)\n    return activity(True)");
    let report = judge::run(&spec(&scenario), &PROGRAM.replace("# file:", first_step), "states", 1).unwrap();
    assert_clean(&report);
    assert_eq!(report.broken_invariant, None);
}

#[test]
fn a_group_of_one_node_may_lead_a_term_again_that_it_lost_in_a_crash() {
    let program = PROGRAM.replace("raft_invariants(", "raft_invariants(group=lambda n: n.id, ");
    let broken_after = |steps: &str| {
        let report = judge::run(&spec(&SCENARIO.replace("STEPS", steps)), &program, "states", 1).unwrap();
        assert_clean(&report);
        report.broken_invariant.map(|broken| broken.name)
    };
    let restart = "n(1, restart=1, term=1, vote='n1', leads=True, log=['1b'])";
    assert_eq!(broken_after(restart), None);
    assert_eq!(
        broken_after(&format!("n(1, commit=1), {restart}")).as_deref(),
        Some("committed_on_a_majority")
    );
}
