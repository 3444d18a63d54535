//! Tests how scenarios start, run, finish and inspect workloads.

use crate::director_api::support::{assert_faults_ended, assert_passes};

#[test]
fn a_workload_sends_requests_at_its_rate_and_exposes_its_operations() {
    let report = assert_passes(
        r#"
cluster(nodes=3, clients=constant(2))
c = client()
w = workload.echo(clients=4, rate=100, arrivals="every", until=1000)
await w.run()
ops = w.ops()
works(len(ops) == 100 and now() >= 1000, f"{len(ops)} by {now()}")
first = ops[0]
works(first["type"] == "echo" and first["ok"] and first["ended"] - first["invoked"] == 4, f"{first}")
works(first["response"]["echo"] == first["request"]["echo"] and first["code"] is None, f"{first}")
works({op["node"] for op in ops} == {"n1", "n2", "n3"} and {op["client"] for op in ops} == set(w.clients()), "spread")
works(w.counts()["begun"] == 100 and w.clients() == ["c2", "c3", "c4", "c5"], f"{w.counts()} {w.clients()}")
works((await c.call("n1", {"type": "echo"})).ok, "the scenario's own client still works")
check("works", True, witness=first)
chain = trace.cause(first["events"][1])
works(len(chain) >= 4 and chain[0] > first["events"][0], f"the causal chain covers the request and the response: {chain}")
"#,
    );
    assert_eq!(report.statistics.operations, 101);
}

#[test]
fn a_closed_loop_workload_continues_through_faults_and_ends_with_final_reads() {
    let report = assert_passes(
        r#"
cluster(nodes=3)
service("lin-kv")
w = workload.lin_kv(clients=2, nodes=["lin-kv"], think=constant(10), until=500, timeout=50, values=3)
async def chaos():
    await sleep(100)
    fault.pause("lin-kv")
    await sleep(200)
    await heal(100)
await gather(w.run(), chaos())
ops = w.ops()
works(any(op["code"] == 0 for op in ops) and any(op["ok"] for op in ops), f"{ops[:5]}")
b = workload.broadcast(clients=2, nodes=["n1"], ops_max=3)
await b.run()
await b.finish()
works(all(op["kind"] in ("load", "final") for op in b.ops()), f"{b.ops()}")
works([op["final"] for op in b.ops()].count(True) >= 1, f"{b.ops()}")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn maelstroms_schedule_heals_by_itself() {
    let report = assert_passes(
        r#"
cluster(nodes=2)
net.partition("halves")
w = workload.broadcast(rate=10, until=1000, maelstrom=True)
await w.run()
works(now() >= 11000 and any(op["final"] for op in w.ops()), f"{now()}")
works(w.stop() is None and await w.finish() is None, "nothing more to do")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn a_workload_can_be_stopped() {
    assert_passes(
        r#"
cluster(nodes=1)
w = workload.echo(rate=100, arrivals="poisson", busy="skip", until=60000)
await sleep(500)
w.stop()
await w.run()
works(now() <= 6000 and 20 < len(w.ops()) < 90, f"{len(w.ops())} at {now()}")
"#,
    );
}

#[test]
fn requests_of_one_client_can_overlap_so_that_overload_shows() {
    assert_passes(
        r#"
cluster(nodes=1, workers=1)
def slow(msg):
    actor_reply(msg, {"type": "echo_ok", "echo": msg["body"]["echo"]})
late = []
async def later(msg):
    late.append(msg)
    await sleep(200)
    slow(msg)
actor("slow", later)
w = workload.echo(clients=2, nodes=["slow"], rate=100, arrivals="every", until=1000, busy="overlap")
await sleep(150)
works(len(late) == 15, f"requests don't wait for earlier responses: {len(late)}")
await w.run()
ops = w.ops()
works(len(ops) == 100 and all(op["ok"] and op["ended"] - op["invoked"] == 200 for op in ops), f"{ops[:3]}")
works(len(w.clients()) == 2 and {op["client"] for op in ops} == set(w.clients()), f"{w.clients()}")
ids = [(m["src"], m["body"]["msg_id"]) for m in trace.messages(type="echo")]
works(len(set(ids)) == 100, "each request has a unique ID")
works(w.counts()["skipped"] == 0 and w.counts()["stale"] == 0, f"{w.counts()}")
check.availability("works", w, at_least=1)
"#,
    );
}

#[test]
fn workloads_of_the_same_kind_never_reuse_values() {
    assert_passes(
        r#"
cluster(nodes=1)
lists = {}
def transact(msg):
    done = []
    for kind, key, value in msg["body"]["txn"]:
        if kind == "append":
            lists.setdefault(key, []).append(value)
        done.append([kind, key, lists.get(key, [])[:] if kind == "r" else value])
    actor_reply(msg, {"type": "txn_ok", "txn": done})
actor("db", transact)
for _ in range(3):
    w = workload.txn_list_append(clients=2, nodes=["db"], ops_max=60, key_count=3)
    await w.run()
works(all(len(values) == len(set(values)) for values in lists.values()), f"{lists}")
check.list_append("works")
one = workload.broadcast(clients=1, rate=50, until=500)
two = workload.broadcast(clients=1, rate=50, until=500)
await gather(one.run(), two.run())
three = workload.broadcast(clients=1, ops_max=10)
await three.run()
sent = [op["request"]["message"] for w in [one, two, three] for op in w.ops() if op["type"] == "broadcast"]
works(sent[0] == 0 and len(sent) == len(set(sent)), f"concurrent workloads use distinct values: {sent}")
"#,
    );
}

#[test]
fn clients_switch_to_a_replacement_node() {
    assert_passes(
        r#"
cluster(nodes=2)
w = workload.echo(clients=1, nodes=["n2"], rate=100, arrivals="every", until=1000, timeout=50)
await sleep(500)
fault.replace("n2")
await w.run()
late = [op for op in w.ops() if op["invoked"] > 510]
works(len(late) > 40 and all(op["ok"] for op in late), f"{late[:3]}")
"#,
    );
}

#[test]
fn every_node_gets_the_topology_even_with_fewer_clients() {
    assert_passes(
        r#"
nodes = cluster(nodes=5)
fault.kill("n4")
w = workload.broadcast(clients=2, ops_max=10, timeout=50, retries=1, elsewhere=True)
await w.run()
receivers = [m["dest"] for m in trace.messages(type="topology")]
works(receivers == nodes + ["n4"], f"a retry goes to the same node: {receivers}")
works(len([op for op in w.ops() if op["invoked"] == 100]) == 2, f"two clients start: {w.ops()}")
"#,
    );
}

#[test]
fn a_workload_ends_after_ten_seconds_even_if_ops_max_allows_more() {
    assert_passes(
        r#"
cluster(nodes=1)
w = workload.echo(rate=1, arrivals="every", ops_max=1000)
await w.run()
works(now() == 10000 and len(w.ops()) == 10, f"{len(w.ops())} at {now()}")
"#,
    );
}
