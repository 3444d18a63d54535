//! Tests the search over all orders with Python programs and with a module, and playing by hand.

use crate::failures::{planted, program};
use worker_api::NodePrograms;
use worker_api::failure::{
    BreakingMove, FailingRun, Move, ProgramPair, ReplayVerdict, RunPlan, SearchEnd, SearchReport, TaskProgram,
};

const SEARCHES: &str = include_str!("programs/searches.py");
const PAXOS: &str = include_str!("programs/paxos.py");
const LOCK: &str = include_str!("programs/lock.py");

/// n1 tells its peers to count, and each acknowledges that.
const COUNTERS: &str = r#"
from sim import disk, node, reply, send
count = 0

@node.start
def recover():
    global count
    count = int(disk.read("count") or 0) if disk.exists("count") else 0

@node.on("go")
def on_go(msg):
    for peer in node.peers:
        send(peer, {"type": "count"})

@node.on("count")
async def on_count(msg):
    global count
    count = 1
    disk.write("count", str(count))
    await disk.sync("count")
    send(msg["src"], {"type": "counted"})

@node.view
def view():
    return count
"#;

fn counter_search(bounds: &str, properties: &str) -> String {
    format!(
        "from sim import cluster, search\n\n@search(\"Count\", remember=[\"counted\"], {bounds})\ndef counters():\n    \
         cluster(nodes=4)\n    search.request(\"c1\", \"n1\", {{\"type\": \"go\"}})\n    {properties}\n"
    )
}

const KEPT: &str =
    r#"search.always("kept", lambda s: all([s["nodes"][m["src"]] == 1 for m in s["sent"]]), "Wrong count.")"#;

fn search(program: &TaskProgram, name: &str, reduces: bool) -> SearchReport {
    judge::search_orders(program, name, reduces, &mut drop).unwrap()
}

fn counterexample(programs: &ProgramPair, name: &str) -> (FailingRun, Vec<Move>) {
    let reduced = search(&programs.own, name, true);
    let full = search(&programs.own, name, false);
    let failed = |report: &SearchReport| {
        report
            .properties
            .iter()
            .find(|found| !found.outcome.is_pass() && found.moves.is_some())
            .cloned()
            .unwrap()
    };
    let moves = failed(&reduced).moves.unwrap();
    assert_eq!((reduced.end, moves.len()), (Some(SearchEnd::Violation), failed(&full).moves.unwrap().len()));
    let plan = RunPlan::Moves { search: name.to_owned(), moves: moves.clone() };
    (FailingRun { plan, check: failed(&reduced).name }, moves)
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn paxos_has_all_three_kinds_of_properties_with_and_without_reductions() {
    let paxos = program(SEARCHES, PAXOS);
    let reduced = search(&paxos, "paxos", true);
    let full = search(&paxos, "paxos", false);
    assert!(
        reduced.properties.iter().chain(&full.properties).all(|found| found.outcome.is_pass()),
        "{reduced:#?}"
    );
    assert_eq!((reduced.end, reduced.states), (Some(SearchEnd::AllStates), full.states));
    assert!(reduced.moves < full.moves * 2 / 3, "{} and {}", reduced.moves, full.moves);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_proposer_that_ignores_accepted_values_breaks_agreement_until_it_is_fixed() {
    let programs = planted(SEARCHES, PAXOS, "max(earlier)[1] if earlier else value", "value");
    let (failing, moves) = counterexample(&programs, "paxos");
    // Each proposer needs its request, and two each of `prepare`, `promise` and `accept`.
    assert_eq!((failing.check.as_str(), moves.len()), ("agreement", 14));
    let story = judge::explain(&programs, &failing).unwrap().story;
    assert!(story.cause.contains("`proposal` is [2, \"a\"]"), "{story:#?}");
    assert_eq!(
        judge::compare(&programs, &programs.reference, &failing).unwrap().comparison.verdict,
        ReplayVerdict::PassesNow
    );
}

#[test]
fn nine_events_in_one_order_are_found_and_a_reader_is_led_to_them() {
    let lock = program(SEARCHES, LOCK);
    let (_, shortest) = counterexample(&ProgramPair { own: lock.clone(), reference: lock.clone() }, "lock");
    let mut moves = Vec::new();
    for left in (1..=9).rev() {
        let BreakingMove::Found { choice, steps, .. } =
            judge::suggest_move(&lock, "lock", &moves, &mut drop).unwrap()
        else {
            panic!("no suggestion after {moves:?}");
        };
        let next = judge::next_moves(&lock, "lock", &moves).unwrap();
        assert!(
            steps == left
                && next.violated.is_none()
                && next.options.iter().any(|option| option.choice == choice)
        );
        moves.push(choice);
    }
    assert_eq!(
        (judge::next_moves(&lock, "lock", &moves).unwrap().violated.as_deref(), &moves),
        (Some("closed"), &shortest)
    );
    assert_eq!(judge::suggest_move(&lock, "lock", &moves[1..2], &mut drop), Ok(BreakingMove::Impossible));
}

#[test]
fn each_kind_of_fault_is_tried_only_within_its_bound() {
    let converges = r#"search.eventually("all", lambda s: len(s["sent"]) == 3, "A node hasn't counted.")"#;
    let cases = [
        ("crashes=1", KEPT, "    await disk.sync(\"count\")\n", "", 3),
        ("duplicates=1", KEPT, "    count = 1\n", "    count += 1\n", 5),
        ("drops=1", converges, "count = 0\n", "count = 0 \n", 8),
        (
            "timers=1",
            KEPT,
            "@node.view",
            "from sim import after\nafter(5, lambda: send(\"n1\", {\"type\": \"counted\"}))\n@node.view",
            1,
        ),
    ];
    for (bounds, property, right, wrong, length) in cases {
        let programs = planted(&counter_search(bounds, property), COUNTERS, right, wrong);
        let (failing, moves) = counterexample(&programs, "counters");
        assert_eq!(moves.len(), length, "{bounds}: {moves:#?}");
        assert!(judge::explain(&programs, &failing).unwrap().story.reason.is_some(), "{bounds}");
        let unbounded =
            search(&program(&counter_search("", property), &programs.own.source), "counters", true);
        assert_eq!(unbounded.end, Some(SearchEnd::AllStates), "{bounds}");
    }
}

#[test]
fn symmetry_is_used_only_while_program_and_properties_are_symmetric() {
    let symmetric = program(&counter_search("crashes=1", KEPT), COUNTERS);
    let reduced = search(&symmetric, "counters", true);
    let full = search(&symmetric, "counters", false);
    assert_eq!((reduced.symmetric.len(), &reduced.properties), (3, &full.properties));
    assert!(reduced.states * 3 < full.states, "{} and {}", reduced.states, full.states);
    let only_n4 = planted(
        &symmetric.spec.scenarios,
        COUNTERS,
        "    await disk",
        "    if node.id != \"n4\": await disk",
    );
    let about_n4 = counter_search(
        "",
        r#"search.always("n4", lambda s: s["nodes"]["n4"] <= s["nodes"]["n2"], "n4 is first.")"#,
    );
    for program in [only_n4.own, program(&about_n4, COUNTERS)] {
        let report = search(&program, "counters", true);
        assert_eq!((report.end, report.symmetric.len()), (Some(SearchEnd::Violation), 0));
    }
}

#[test]
fn state_that_variables_do_not_show_is_not_merged_away() {
    let hidden = "def on_digit(msg, seen=[]):\n    global matched\n    seen.append(msg[\"body\"][\"digit\"])\n    \
                  matched = 9 if seen == [8, 7, 6] else 0\n    return\n";
    let programs = planted(SEARCHES, LOCK, "def on_digit(msg):\n    global matched\n", hidden);
    let (_, moves) = counterexample(&programs, "lock");
    assert_eq!(moves.len(), 3);
}

#[test]
fn a_module_can_be_searched() {
    let scenarios = r#"
from sim import cluster, search

def leaders(state):
    return [view["term"] for view in state["nodes"].values() if view["role"] == "leader"]

@search("Two candidates")
def rivals():
    cluster(nodes=3)
    search.request("c1", "n1", {"type": "timeout_now"})
    search.request("c2", "n2", {"type": "timeout_now"})
    search.always("no-second-term", lambda state: 2 not in leaders(state), "A node leads term 2.")
"#;
    let mut raft = program(scenarios, "");
    raft.spec.node_programs = NodePrograms::Module("raft".to_owned());
    let programs = ProgramPair { own: raft.clone(), reference: raft };
    let story = judge::explain(&programs, &counterexample(&programs, "rivals").0).unwrap().story;
    assert!(story.steps.last().unwrap().text.contains("to \"leader\""), "{:#?}", story.steps);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn errors_in_a_search_or_a_handler_end_it_with_a_message() {
    let cases = [
        (
            counter_search("", r#"search.always("a", lambda s: s["nodes"]["n1"] < 1, "")"#),
            "1 / 0".to_owned(),
            "ZeroDivision",
        ),
        (counter_search("crashes=-1", KEPT), COUNTERS.to_owned(), "whole number"),
        (counter_search("", r#"search.request("c2", "n9", {})"#), COUNTERS.to_owned(), "\"n9\""),
        (
            counter_search("", r#"search.always("a", lambda s: s["node"], "")"#),
            COUNTERS.to_owned(),
            "KeyError",
        ),
        (counter_search("", KEPT), COUNTERS.replace("    count = 1\n", "    while True: pass\n"), "handler"),
    ];
    for (scenarios, source, expected) in cases {
        let errors =
            judge::search_orders(&program(&scenarios, &source), "counters", true, &mut drop).unwrap_err();
        assert!(errors[0].message.contains(expected), "{errors:#?}");
    }
}
