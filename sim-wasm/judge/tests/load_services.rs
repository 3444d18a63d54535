//! Tests the services that model load: a queue server with limited capacity, an open-loop load driver, and a runner of jobs.

use worker_api::TaskSpec;

fn assert_passes(body: &str) {
    let body: String = body.lines().map(|line| format!("    {line}\n")).collect();
    let scenarios = format!(
        "from sim import activity, check, client, cluster, fault, service, sleep, scenario\n\n\n\
         def works(ok, reason):\n    check('works', ok, reason)\n\n\n\
         @scenario('Load meets a queue', checks=['works'])\nasync def play():\n    cluster(nodes=1)\n{body}    activity(True)\n"
    );
    let spec = TaskSpec { task: "test/world".into(), scenarios, ..TaskSpec::default() };
    let report = judge::run(&spec, "from sim import node\n", "play", 1).expect("the scenario loads");
    assert!(report.passed(), "{:?} {:?}", report.checks, report.diagnostics);
}

#[test]
fn a_queue_responds_quickly_within_its_capacity_and_falls_behind_above_it() {
    assert_passes(
        r#"service("queue-server", work_ms=10)
service("load-driver")
order = {"type": "drive", "dest": "queue-server", "rate": 50, "ms": 2000, "body": {"type": "work"}, "timeout": 500}
calm = await client().call("load-driver", order, timeout=10000)
works(calm.body["sent"] == 100 and calm.body["answered"] == 100, f"{calm.body}")
works(calm.body["p50"] in (12, 11, 10) and calm.body["p99"] <= 13, f"{calm.body}")
rush = await client().call("load-driver", {**order, "rate": 200}, timeout=10000)
# 100 a second can be done: after two seconds 200 wait, and of the 400 the last 300 have waited longer than 500 ms.
works(rush.body["sent"] == 400 and 90 <= rush.body["answered"] <= 110, f"{rush.body}")
works(rush.body["p50"] == 500 and rush.body["p99"] == 500, f"{rush.body}")"#,
    );
}

#[test]
fn the_runner_counts_words_with_one_call_per_caller_at_a_time() {
    assert_passes(
        r#"service("runner")
caller, other = client(), client()
caller.send("runner", {"type": "map", "split": "to be to"})
caller.send("runner", {"type": "reduce", "values": [1, 1, 3]})
other.send("runner", {"type": "reduce", "values": []})
await sleep(400)
pairs, total = caller.received()
works(pairs["body"]["pairs"] == [["to", 1], ["be", 1], ["to", 1]] and total["body"]["value"] == 5, f"{pairs} {total}")
works([int(m["at"]) // 50 * 50 for m in [pairs, total] + other.received()] == [250, 350, 100], f"{other.received()}")"#,
    );
}

#[test]
fn a_pause_delays_a_queue_and_a_crash_empties_it() {
    assert_passes(
        r#"service("queue-server", work_ms=10)
caller = client()
for number in range(3):
    caller.send("queue-server", {"type": "work", "id": number})
await sleep(5)
fault.pause("queue-server")
await sleep(500)
fault.resume("queue-server")
await sleep(100)
works([m["body"]["id"] for m in caller.received()] == [0, 1, 2], f"{caller.received()}")
works(caller.received()[-1]["at"] >= 500, f"{caller.received()}")
caller.send("queue-server", {"type": "work", "id": 3})
await sleep(5)
fault.kill("queue-server")
fault.restart("queue-server")
op = await caller.call("queue-server", {"type": "work", "id": 4})
works(op.body["id"] == 4 and op.body["served"] == 4, f"{op.body}")
await sleep(100)
works(len(caller.received()) == 4, f"{caller.received()}")"#,
    );
}

#[test]
fn a_ping_skips_the_queue() {
    assert_passes(
        r#"service("queue-server", work_ms=100)
caller = client()
caller.send("queue-server", {"type": "work"})
op = await caller.call("queue-server", {"type": "ping"})
works(op.body["type"] == "ping_ok" and op.took() < 100, f"{op.body} after {op.took()} ms")"#,
    );
}

#[test]
fn the_load_driver_rejects_invalid_requests() {
    assert_passes(
        r#"service("load-driver")
op = await client().call("load-driver", {"type": "drive", "dest": "nobody", "rate": 1, "ms": 1, "body": {}, "timeout": 1})
works(op.code == 12, f"{op.body}")
op = await client().call("load-driver", {"type": "ride"})
works(op.code == 10, f"{op.body}")"#,
    );
}
