//! Tests how scenarios control and inspect clocks and disks.

use crate::director_api::support::{NODE, assert_faults_ended, assert_passes, spec};

#[test]
fn clocks_can_skew_drift_jump_and_smear() {
    let report = assert_passes(
        r#"
clock.date("2026-03-01 12:00")
cluster(nodes=3)
c = client()
noon = 1772366400000
clock.skew("n2", -250.5)
works(clock.true_time() == noon and clock.read("n1") == noon, f"{clock.true_time()}")
works(clock.read("n2") == noon - 250.5, f"{clock.read('n2')}")
clock.jump("n1", 5000)
await sleep(1000)
response = await c.rpc("n1", {"type": "time"})
works(response["clock"] == noon + 6000 and response["now"] == 1000, f"a jump moves the wall clock alone: {response}")
clock.jump("n1", -5000)
clock.drift("n1", 100000)
await sleep(1000)
response = await c.rpc("n1", {"type": "time"})
works(response["clock"] == noon + 2100 and response["now"] == 2100, f"a drift moves both: {response}")
start = now()
await c.rpc("n1", {"type": "nap", "ms": 110})
works(now() - start == 100, f"and timers: {now() - start}")
clock.smear("n3", 1000, over=500)
before = clock.read("n3") - clock.true_time()
await sleep(250)
half = clock.read("n3") - clock.true_time()
await sleep(500)
whole = clock.read("n3") - clock.true_time()
works([before, half, whole] == [0, 500, 1000], f"{[before, half, whole]}")
clock.uncertainty("n1", 7)
await heal(10)
ahead = clock.read("n1") - clock.true_time()
await sleep(1000)
works(clock.read("n1") - clock.true_time() == ahead, "healing ends the drift but keeps the offset")
"#,
    );
    assert_faults_ended(&report);
}

#[test]
fn a_clock_can_be_set_while_its_node_is_down() {
    assert_passes(
        r#"
cluster(nodes=1)
c = client()
fault.kill("n1")
clock.jump("n1", -3600000)
fault.restart("n1")
await sleep(10)
response = await c.rpc("n1", {"type": "time"})
works(response["clock"] == clock.true_time() - 3600000 and response["now"] == 10, f"{response}")
"#,
    );
}

#[test]
fn disk_rules_set_latency_capacity_and_crash_behaviour() {
    assert_passes(
        r#"
disks.rules(sync_ms=25, crash="kept")
cluster(nodes=2)
c = client()
start = now()
await c.rpc("n1", {"type": "put", "file": "wal", "text": "abc"})
works(now() - start == 25, f"a sync takes {now() - start}")
await c.rpc("n1", {"type": "put", "file": "wal", "text": "def", "sync": False})
works(disks.files("n1") == {"wal": "abcdef"} and disks.durable("n1") == {"wal": "abc"}, "one is durable")
counted = disks.counters("n1", "wal")
works(counted["writes"] == 2 and counted["syncs"] == 1 and counted["bytes_written"] == 6, f"{counted}")
works(disks.counters("n1") == counted and disks.counters("n1", "no")["writes"] == 0, "counters for all files and for a missing file")
fault.kill("n1")
works(disks.files("n1") == {"wal": "abcdef"}, "kept")
disks.rules(["n1"], crash="lost", write_ms=30, page=4)
await heal(10)
start = now()
await c.rpc("n1", {"type": "put", "file": "wal", "text": "ghijklmno", "sync": False})
works(now() - start == 90, f"three pages begun: {now() - start}")
fault.kill("n1")
works(disks.files("n1") == {"wal": "abcdef"}, "lost")
disks.rules(["n2"], capacity=4)
works((await c.call("n2", {"type": "put", "file": "wal", "text": "12345"}, timeout=100)).body is None, "no room")
works(trace.errors()[0]["process"] == "n2", "a full disk raises an error")
"#,
    );
}

#[test]
fn a_torn_disk_keeps_some_sectors() {
    assert_passes(
        r#"
disks.rules(crash="torn", sector=1)
cluster(nodes=1)
c = client()
seen = set()
for _ in range(10):
    await c.rpc("n1", {"type": "put", "file": "wal", "text": "x" * 20, "sync": False})
    fault.kill("n1")
    left = disks.files("n1").get("wal", "")
    seen.add(str(left).count("x"))
    disks.erase("n1")
    fault.restart("n1")
    await sleep(1)
works(len(seen) > 2, f"the number of surviving bytes should vary: {seen}")
"#,
    );
}

/// Injects each disk fault in turn. Later steps depend on the file content that earlier ones leave.
const DISK_FAULTS: &str = r#"
cluster(nodes=1)
c = client()
async def put(text):
    return await c.call("n1", {"type": "put", "file": "wal", "text": text}, timeout=50)
await put("abc")
disks.full("n1")
works(not (await put("d")).ok, "full")
disks.full("n1", False)
works((await put("d")).ok, "room again")
disks.unreadable("n1", "wal")
works((await c.call("n1", {"type": "get", "file": "wal"})).code == 14, "unreadable")
disks.unreadable("n1", "wal", False)
works((await c.call("n1", {"type": "get", "file": "wal"})).body["text"] == "abcd", "readable")
disks.rot("n1", "wal", 0)
disks.rot("n1", "wal", 1, bit=5)
works(disks.files("n1") == {"wal": "`Bcd"}, f"{disks.files('n1')}")
disks.fail_sync("n1", "wal")
await put("e")
works(trace.disk_ops("n1")[-1]["ok"] is False, "the sync fails")
works(disks.durable("n1") == {"wal": "`Bcd"}, f"the unsynced data is lost: {disks.durable('n1')}")
disks.rules(["n1"], sector=2)
disks.misdirect("n1", -1)
await put("zz")
works(disks.files("n1")["wal"].startswith("`Bzz"), f"two bytes early: {disks.files('n1')}")
disks.erase("n1")
works(disks.files("n1") == {}, "empty")
await put("abc")
disks.full("n1")
disks.unreadable("n1", "wal")
await heal(10)
works((await put("d")).ok and (await c.rpc("n1", {"type": "get", "file": "wal"}))["text"] == "abcd", "healed")
ops = trace.disk_ops("n1")
works(ops[0]["op"] == "append" and ops[0]["bytes"] == 3 and ops[2]["op"] == "synced" and ops[2]["ok"], f"{ops[:3]}")
works(trace.disk_ops() == ops, "the default is all processes")
"#;

#[test]
fn disk_faults_take_effect_and_can_be_healed() {
    assert_faults_ended(&assert_passes(DISK_FAULTS));
}

#[test]
fn syncs_take_turns_and_succeed_if_their_file_is_replaced_or_deleted() {
    assert_passes(
        r#"
disks.rules(sync_ms=20)
cluster(nodes=1)
c = client()
puts = [start(c.call("n1", {"type": "put", "file": file, "text": "x"})) for file in ["log", "old"]]
await sleep(5)
c.send("n1", {"type": "steps", "steps": [["write", "new", "y"], ["rename", "new", "log"], ["delete", "old"]]})
results = [(op.body["ok"], op.done_at) for op in await gather(*puts)]
works(results == [(True, 20), (True, 40)] and disks.durable("n1") == {"log": ""}, results)
"#,
    );
}

#[test]
fn an_unreadable_file_is_healed_after_a_rename() {
    for heal in ["await heal(1)", "disks.unreadable('n1', 'b', False)"] {
        assert_passes(&format!(
            r#"
cluster(nodes=1)
c = client()
await c.rpc("n1", dict(type="put", file="a", text="x"))
disks.unreadable("n1", "a")
c.send("n1", dict(type="steps", steps=[["rename", "a", "b"]]))
works(not (await c.call("n1", dict(type="get", file="b"))).ok, "the fault follows the file")
{heal}
works((await c.call("n1", dict(type="get", file="b"))).ok, "readable again")
works(trace.faults()[0]["ended_at"] is not None, "the fault ended")
"#
        ));
    }
}

#[test]
fn a_replay_reports_the_files_at_each_crash() {
    use trace::ByteState::{Lost, Synced};
    let body = r#"
cluster(nodes=2)
disks.rules(crash="lost")
c = client()
await c.call("n1", {"type": "put", "file": "log", "text": "one", "sync": True})
await c.call("n1", {"type": "put", "file": "log", "text": "four", "sync": False})
fault.kill("n1")
fault.kill("n2")
await heal(10)
fault.kill("n1", disk="erase")
works(True, "")
"#;
    let events = assert_passes(body).statistics.events;
    let program = worker_api::failure::TaskProgram { spec: spec(body), source: NODE.to_owned() };
    let badges = judge::badges(
        &program,
        &worker_api::failure::RunPlan::whole("play", 1),
        events,
        judge::PictureOptions::default(),
    )
    .unwrap();
    let after = |crash: &trace::DiskCrash| -> Vec<_> {
        crash.files[0].after.iter().map(|span| (span.state, span.length)).collect()
    };
    let crashes: Vec<_> = badges.crashes.iter().map(after).collect();
    assert_eq!(crashes, [vec![(Synced, 3), (Lost, 4)], vec![(Lost, 3)]], "n2 has no files");
}
