//! Tests that each process fault takes effect and ends with `heal`.

use crate::director_api::support::{assert_faults_ended, assert_passes};
use trace::{EventKind, FaultKind};

#[test]
fn a_kill_keeps_or_erases_the_disk_and_heal_restarts_the_node() {
    let report = assert_passes(
        r#"
cluster(nodes=2)
c = client()
for name in ["n1", "n2"]:
    await c.rpc(name, {"type": "put", "file": "wal", "text": "kept"})
fault.kill("n1")
fault.kill("n2", disk="erase", silent=True)
works(not (await c.call("n1", {"type": "echo"}, timeout=20)).ok, "dead")
await heal(10)
works((await c.rpc("n1", {"type": "get", "file": "wal"}))["text"] == "kept", "kept")
works((await c.rpc("n2", {"type": "get", "file": "wal"}))["text"] is None, "erased")
works(len(trace.starts("n1")) == 2 and len(trace.crashes("n1")) == 1, "two starts and one crash")
fault.kill("n1")
fault.restart("n1")
await sleep(1)
works((await c.call("n1", {"type": "echo"}, timeout=20)).ok, "restarted")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn a_power_cut_crashes_all_nodes_at_the_same_instant() {
    let report = assert_passes(
        r#"
cluster(nodes=3)
await sleep(5)
fault.power_cut()
works([trace.crashes(n) for n in ["n1", "n2", "n3"]] == [[5], [5], [5]], "all")
await heal(10)
fault.power_cut(["n2"])
works([len(trace.crashes(n)) for n in ["n1", "n2", "n3"]] == [1, 2, 1], "one")
await heal(10)
works(view("n2") == {"notes": []}, "up again")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn pauses_speed_and_cores_affect_response_times() {
    let report = assert_passes(
        r#"
cluster(nodes=1)
c = client()
fault.pause("n1")
works(not (await c.call("n1", {"type": "echo"}, timeout=50)).ok, "paused")
fault.resume("n1")
works((await c.call("n1", {"type": "echo"}, timeout=50)).ok, "resumed")
async def took(count):
    start = now()
    await gather(*[c.rpc("n1", {"type": "work", "ms": 40}) for _ in range(count)])
    return now() - start
works(await took(1) == 40, "at full speed")
fault.slow("n1", 25)
works(await took(1) == 160, "at a quarter")
fault.slow("n1", 100)
works(await took(2) == 80, "one core")
fault.cores("n1", 2)
works(await took(2) == 40, "two cores")
fault.slow("n1", 50)
fault.pause("n1")
await heal(10)
works(await took(1) == 40, "healed")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn crashes_can_be_scheduled_at_disk_operations_and_messages() {
    let cases = [
        (r#"fault.crash("n1", after="disk.append")"#, "", "ops == ['append']"),
        (r#"fault.crash("n1", before="disk.append", file="wal")"#, "", "ops == []"),
        (r#"fault.crash("n1", after="disk.sync", nth=1)"#, "", "ops == ['append', 'sync']"),
        (
            r#"fault.crash("n1", after="synced", file="wal", silent=True)"#,
            "line",
            "ops == ['append', 'sync', 'synced']",
        ),
        (r#"fault.crash("n1", before="receive", type="put")"#, "", "ops == [] and puts == 0"),
        (r#"fault.crash("n1", after="receive", type="put")"#, "", "ops == ['append', 'sync'] and puts == 1"),
        (r#"fault.crash("n1", before="send", type="put_ok")"#, "line", "len(ops) == 3 and responses == 0"),
        (
            r#"fault.crash("n1", after="send", to="c1", disk="erase")"#,
            "None",
            "len(ops) == 3 and responses == 1",
        ),
    ];
    for (crash, content, condition) in cases {
        let report = assert_passes(&format!(
            r#"
cluster(nodes=1)
c = client()
{crash}
await c.call("n1", {{"type": "put", "file": "wal", "text": "line"}}, timeout=50)
works(len(trace.crashes("n1")) == 1, "n1 crashed")
ops = [op["op"] for op in trace.disk_ops("n1")]
puts = len([m for m in trace.messages(type="put") if m["delivered"]])
responses = len(trace.messages(type="put_ok"))
works({condition}, f"{{ops}} {{puts}} {{responses}}")
await heal(10)
read = (await c.rpc("n1", {{"type": "get", "file": "wal"}}))["text"]
works(str(read or "") == "{content}" or str(read) == "{content}", f"it read {{read}}")
"#
        ));
        assert_faults_ended(&report);
    }
}

#[test]
fn heal_cancels_pending_crash_points() {
    assert_passes(
        r#"
cluster(nodes=1)
c = client()
fault.crash("n1", after="disk.append", nth=2)
fault.crash("n1", after="receive", type="echo", nth=3)
await c.rpc("n1", {"type": "put", "file": "a", "text": "x"})
await heal(10)
for _ in range(5):
    await c.rpc("n1", {"type": "put", "file": "a", "text": "x"})
    await c.rpc("n1", {"type": "echo"})
works(trace.crashes("n1") == [], "alive")
"#,
    );
}

#[test]
fn nodes_leave_are_replaced_and_join() {
    assert_passes(
        r#"
nodes = cluster(nodes=3, neighbours="line")
c = client()
await c.rpc("n3", {"type": "put", "file": "wal", "text": "old"})
works(fault.replace("n3") == "n3", "under the same name")
await sleep(5)
works((await c.rpc("n3", {"type": "get", "file": "wal"}))["text"] is None, "with an empty disk")
works((await c.rpc("n2", {"type": "who"}))["neighbours"] == ["n1", "n3"], "in the same place")
works(fault.replace("n2", as_="m") == "m", "under another")
await sleep(5)
works((await c.rpc("m", {"type": "who"}))["neighbours"] == ["n1", "n3"], "with its neighbours")
fault.leave("n1")
works(not (await c.call("m", {"type": "relay", "to": "n3"}, timeout=500)).body is None, "the others go on")
works(join() == "n4" and join("zed") == "zed", "newcomers")
await sleep(5)
works((await c.rpc("n4", {"type": "who"}))["ids"] == ["n3", "m", "n4", "zed"], "the list of nodes is current")
await heal(10)
works((await c.call("zed", {"type": "echo"}, timeout=50)).ok, "up")
"#,
    );
}

#[test]
fn a_byzantine_node_misbehaves_until_it_is_made_honest() {
    let cases = [
        ("silent=(1, 1)", "len(got) == 0"),
        (
            "equivocate=(1, 1)",
            "any(m['body']['i'] != 0 or m['body']['type'] != 'note' or m['body']['pad'] for m in sent)",
        ),
        ("replay=(1, 1)", "len(sent) > 2"),
        ("forge=(1, 1)", "any(m['src'] != 'n1' for m in sent)"),
    ];
    for (behaviour, condition) in cases {
        let report = assert_passes(&format!(
            r#"
cluster(nodes=3, latency=constant(1))
c = client()
net.authenticated(False)
await c.rpc("n1", {{"type": "echo"}})
fault.byzantine("n1", {behaviour})
await c.call("n1", {{"type": "notify", "to": ["n2", "n3"]}}, timeout=20)
sent = [m for m in trace.messages() if m["dest"] in ("n2", "n3")]
got = view("n2")["notes"] + view("n3")["notes"]
works({condition}, f"{{sent}}")
await heal(10)
fault.honest("n1")
net.authenticated(True)
before = len(view("n2")["notes"])
await c.rpc("n1", {{"type": "notify", "to": ["n2"]}})
await sleep(10)
works(len(view("n2")["notes"]) == before + 1 and view("n2")["notes"][-1] == ["n1", 0], "honest")
"#
        ));
        let was_byzantine = report.trace.events.iter().any(|event| {
            matches!(event.kind, EventKind::FaultStart { kind: FaultKind::Byzantine { .. }, .. })
        });
        assert!(was_byzantine);
    }
}

#[test]
fn steal_returns_the_disk_and_the_variables() {
    assert_passes(
        r#"
cluster(nodes=1)
c = client()
await c.rpc("n1", {"type": "put", "file": "wal", "text": "gold"})
stolen = fault.steal("n1")
works(stolen["disk"] == {"wal": "gold"}, f"{stolen}")
works(stolen["variables"]["secret"] == "open sesame", f"{stolen}")
fault.kill("n1")
works(fault.steal("n1") == {"disk": {"wal": "gold"}, "variables": {}}, "a crashed node has a disk but no variables")
"#,
    );
}

#[test]
fn messages_to_a_node_that_has_left_are_lost() {
    assert_passes(
        r#"
cluster(nodes=3)
c = client()
fault.leave("n2")
works((await c.call("n1", {"type": "notify", "to": ["n2"]})).ok, "send")
works((await c.rpc("n1", {"type": "relay", "to": "n2"}))["text"] == "no response", "rpc")
works((await c.call("n2", {"type": "echo"})).body is None, "a client's request")
reasons = [message["dropped"][0]["reason"] for message in trace.messages(dest="n2")]
works(reasons == ["dead"] * 3 and trace.errors() == [], reasons)
"#,
    );
}

#[test]
fn a_crash_drops_waiting_messages_without_sending_them_over_the_link_again() {
    for fault in ["net.cut('n1', 'n2')", "net.through('n1', 'n2', 'n3')"] {
        assert_passes(&format!(
            r#"
cluster(nodes=3)
fault.pause("n2")
client().send("n1", dict(type="notify", to=["n2"]))
await sleep(100)
{fault}
fault.kill("n2")
await sleep(1)
dropped = trace.messages(type="note")[0]["dropped"]
works([drop["reason"] for drop in dropped] == ["dead"], dropped)
"#
        ));
    }
}
