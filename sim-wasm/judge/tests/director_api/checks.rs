//! Tests the built-in checks in scenarios: their inputs, their recorded outcomes and their return values.

use crate::director_api::support::{assert_passes, run_with_safe_check};
use trace::{EventKind, Outcome, ScenarioReport};

/// A counter whose view shows the count and whether it is even.
const COUNTER: &str = r#"
from sim import node, reply
count = 0

@node.on("add")
def add(msg):
    global count
    count += msg["body"]["delta"]
    reply(msg, {"type": "add_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "value": count})

@node.view
def shown():
    return {"count": count, "even": count % 2 == 0}
"#;

/// Runs a scenario that declares the check `safe`.
fn run_scenario(body: &str) -> ScenarioReport {
    run_with_safe_check(COUNTER, body)
}

fn safe_outcome(report: &ScenarioReport) -> &Outcome {
    let check = report.checks.iter().find(|check| check.name == "safe");
    &check.unwrap_or_else(|| panic!("{:?}", report.diagnostics)).outcome
}

/// This register acknowledges every write but always reads 0.
const LOST_WRITE: &str = r#"
cluster(nodes=1)
def forget(msg):
    actor_reply(msg, {"type": msg["body"]["type"] + "_ok", "value": 0})
actor("reg", forget)
c = client()
a = await c.call("reg", {"type": "write", "value": 5})
b = await c.call("reg", {"type": "read"})
"#;

#[test]
fn only_a_pass_reports_the_blind_spots_of_its_check() {
    let blind_spots = |rest: &str| {
        let report =
            run_scenario(&format!("{LOST_WRITE}check.linearizable(\"safe\", only=[\"write\"])\n{rest}"));
        report.checks[0].blind_spots.clone()
    };
    assert_eq!(blind_spots(""), ["The check didn't look at the operations that `only` leaves out."]);
    assert!(blind_spots("check.linearizable(\"safe\")").is_empty());
}

#[test]
fn a_check_of_a_workload_returns_its_results() {
    assert_passes(
        r#"
cluster(nodes=1)
service("lin-kv")
w = workload.lin_kv(clients=4, nodes=["lin-kv"], rate=200, until=1000)
await w.run()
found = check.linearizable("works", w, model="cas-register")
works(found["valid"] is True and found["operations"] > 50, f"{found}")
works(measure.availability(w)["value"] > 0.2, f"{measure.availability(w)}")
check.availability("works", w, at_least=0.2)
"#,
    );
}

#[test]
fn a_failure_has_witness_events() {
    let report =
        run_scenario(&format!("{LOST_WRITE}check.linearizable(\"safe\", [a, b], model=\"register\")\n"));
    let Outcome::Fail { witness, reason, .. } = safe_outcome(&report) else {
        panic!("{:?}", safe_outcome(&report))
    };
    assert!(reason.contains('5'), "{reason}");
    assert!(!witness.is_empty());
    for event in witness {
        let kind = &report.trace.events[event.index()].kind;
        assert!(matches!(kind, EventKind::Invoke { .. } | EventKind::Return { .. }), "{kind:?}");
    }
}

#[test]
fn only_the_listed_operations_are_checked() {
    let report =
        run_scenario(&format!("{LOST_WRITE}check.linearizable(\"safe\", [a], model=\"register\")\n"));
    assert!(safe_outcome(&report).is_pass(), "{:?}", safe_outcome(&report));
    let full_history =
        run_scenario(&format!("{LOST_WRITE}check.linearizable(\"safe\", model=\"register\")\n"));
    assert!(matches!(safe_outcome(&full_history), Outcome::Fail { .. }), "{:?}", safe_outcome(&full_history));
}

#[test]
fn operations_can_be_selected_by_name() {
    let report = run_scenario(
        r#"
cluster(nodes=1)
c = client()
ops = [await c.call("n1", {"type": "add", "delta": 2}), await c.call("n1", {"type": "read"})]
found = check.linearizable("safe", ops, model="counter", only=["add", "read"])
"#,
    );
    assert!(safe_outcome(&report).is_pass(), "{:?}", safe_outcome(&report));
}

#[test]
fn a_search_that_reaches_its_limit_does_not_pass() {
    let report = run_scenario(&format!(
        "{LOST_WRITE}check.linearizable(\"safe\", [a, b], model=\"register\", budget=1)\ncheck(\"safe\", True)\n"
    ));
    assert!(
        matches!(safe_outcome(&report), Outcome::Unknown { reason: error } if error.contains("reached its limit")),
        "{:?}",
        safe_outcome(&report)
    );
    assert!(!report.passed());
}

#[test]
fn a_later_pass_does_not_override_a_failure() {
    let report = run_scenario(&format!(
        "{LOST_WRITE}check.linearizable(\"safe\", [a, b], model=\"register\")\n\
         check.linearizable(\"safe\", [a], model=\"register\")\n"
    ));
    assert!(matches!(safe_outcome(&report), Outcome::Fail { .. }), "{:?}", safe_outcome(&report));
}

#[test]
fn a_malformed_response_fails_the_check() {
    let report = run_scenario(
        r#"
cluster(nodes=1)
def respond_without_value(msg):
    actor_reply(msg, {"type": "read_ok"})
actor("reg", respond_without_value)
ops = [await client().call("reg", {"type": "read"})]
check.linearizable("safe", ops, model="register")
"#,
    );
    let Outcome::Fail { witness, reason, .. } = safe_outcome(&report) else {
        panic!("{:?}", safe_outcome(&report))
    };
    assert!(reason.contains("`read` has no field `value`") && witness.len() == 1, "{reason}");
}

#[test]
fn watched_views_are_checked_at_every_change() {
    let body = |watch: &str| {
        format!(
            r#"
cluster(nodes=1)
{watch}
c = client()
for delta in [2, 1, 1]:
    await c.call("n1", {{"type": "add", "delta": delta}})
check.always("safe", field="even", is_=True)
"#
        )
    };
    let report = run_scenario(&body("watch()"));
    let Outcome::Fail { witness, reason, .. } = safe_outcome(&report) else {
        panic!("{:?}", report.diagnostics)
    };
    assert!(reason.contains("n1") && !witness.is_empty(), "{reason}");
    let old = run_scenario(&body("watch(fields=[\"even\"])").replace("is_=True", "**{\"is\": True}"));
    assert_eq!(
        safe_outcome(&old),
        safe_outcome(&report),
        "the old option name and a field filter give the same outcome"
    );
    let unwatched = run_scenario(&body(""));
    let diagnostics = format!("{:?}", unwatched.diagnostics);
    assert!(diagnostics.contains("no views were recorded: call watch()"), "{diagnostics}");
}

#[test]
fn a_failure_has_no_witness_unless_the_scenario_names_events() {
    let report = run_scenario(
        r#"
cluster(nodes=2)
await sleep(10)
c = client()
await c.call("n1", {"type": "read"})
facts = [{"who": name, "at": 5, "role": "leader", "term": 1} for name in ["n1", "n2"]]
check.one_leader_a_term("safe", facts)
"#,
    );
    let Outcome::Fail { witness, .. } = safe_outcome(&report) else { panic!("{:?}", safe_outcome(&report)) };
    assert!(witness.is_empty(), "{witness:?}");
    let report = run_scenario(
        "cluster(nodes=1)\nc = client()\nawait c.call(\"n1\", {\"type\": \"read\"})\ncheck(\"safe\", False, \"no\")",
    );
    assert_eq!(*safe_outcome(&report), Outcome::fail(Vec::new(), "no".to_owned()));
}

/// A node with a log that requests can append to, truncate and modify in place.
const LOG_NODE: &str = r#"
from sim import node, reply
log = []

@node.on("append")
def append(msg):
    for _ in range(msg["body"].get("times", 1)):
        log.append({"term": 1, "at": len(log)})
    reply(msg, {"type": "append_ok"})

@node.on("cut")
def cut(msg):
    while len(log) > msg["body"]["length"]:
        log.pop()
    reply(msg, {"type": "cut_ok"})

@node.on("change")
def change(msg):
    log[msg["body"]["index"]]["term"] = 2
    reply(msg, {"type": "change_ok"})

@node.view
def shown():
    return {"role": "leader", "term": 1, "log": log, "length": len(log), "large": list(range(500))}
"#;

fn check_log(calls: &str, check: &str) -> Outcome {
    let body = format!(
        r#"
cluster(nodes=1)
watch()
c = client()
async def ask(kind, **fields):
    await c.rpc("n1", {{"type": kind, **fields}})
{calls}
{check}
"#
    );
    safe_outcome(&run_with_safe_check(LOG_NODE, &body)).clone()
}

#[test]
fn a_long_list_is_watched_as_it_grows_shrinks_and_changes() {
    let appends = "for _ in range(300):\n    await ask(\"append\", times=10)\n";
    let append_only = "check.leader_append_only(\"safe\")";
    assert!(check_log(appends, append_only).is_pass());
    let truncated = check_log(&format!("{appends}await ask(\"cut\", length=2990)"), append_only);
    assert!(
        matches!(&truncated, Outcome::Fail { reason, .. } if reason.contains("index 2991")),
        "{truncated:?}"
    );
    // A change to a recent entry is detected immediately. A change to an old entry is detected when the check
    // runs.
    for index in [5, 2999] {
        let changed = format!("{appends}await ask(\"change\", index={index})");
        let changed = check_log(&changed, append_only);
        let expected = format!("index {}", index + 1);
        assert!(
            matches!(&changed, Outcome::Fail { reason: actual, .. } if actual.contains(&expected)),
            "{changed:?}"
        );
    }
    let grows = check_log(appends, "check.sometimes(\"safe\", field=\"log.2999.at\", is_=2999)");
    assert!(grows.is_pass(), "{grows:?}");
}

#[test]
fn facts_from_a_scenario_can_be_checked() {
    let report = run_scenario(
        r#"
cluster(nodes=2)
facts = [
    {"who": "n1", "at": 1, "event": 0, "role": "leader", "term": 1},
    {"who": "n2", "at": 2.5, "event": 1, "role": "leader", "term": 1},
]
check.one_leader_a_term("safe", facts)
"#,
    );
    assert!(
        matches!(safe_outcome(&report), Outcome::Fail { reason, .. } if reason.contains("n2")),
        "{:?}",
        safe_outcome(&report)
    );
}

#[test]
fn a_scenario_has_the_crypto_functions_of_a_node() {
    assert_passes(
        r#"
cluster(nodes=1)
tag = crypto.hex(crypto.hmac_sha256("Jefe", "what do ya want for nothing?"))
works(tag.startswith("5bdcc146bf60754e"), f"test case 2 of RFC 4231: {tag}")
works(len(crypto.pbkdf2("password", "salt", 100)) == 32 and now() == 0, "hashing takes no time")
"#,
    );
}
