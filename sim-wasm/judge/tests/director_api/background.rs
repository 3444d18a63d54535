//! Tests background tasks in scenarios: `load = start(...)`, then faults, then `await load`.

use crate::director_api::support::{assert_passes, fatal_error_and_line, spec};

#[test]
fn a_background_task_runs_concurrently_and_returns_its_result() {
    assert_passes(
        r#"
cluster(nodes=2, latency=constant(1))
c = client()
results = []
async def load(times):
    for number in range(times):
        results.append((await c.call("n1", {"type": "echo", "echo": number})).ok)
        await sleep(10)
    return {"times": times}
w = start(load(5))
works(results == [], "it begins when the scenario waits")
await sleep(15)
works(len(results) == 2, f"{results}")
fault.kill("n1")
await sleep(15)
fault.restart("n1")
works((await w)["times"] == 5 and len(results) == 5, f"{results}")
works(await start(sleep(3)) is None and await start(gather(load(1), load(2))) == [{"times": 1}, {"times": 2}], "start accepts any awaitable")
quick = start(load(0))
await sleep(1)
works((await quick)["times"] == 0, "awaited after its end")
"#,
    );
}

#[test]
fn one_client_can_have_many_requests_in_flight() {
    assert_passes(
        r#"
cluster(nodes=1, workers=200)
c = client()
calls = []
for _ in range(200):
    calls.append(start(c.call("n1", {"type": "nap", "ms": 500})))
    await sleep(1)
works(now() == 200, f"{now()}")
ops = await gather(*calls)
works(all([op.ok and op.took() == 500 for op in ops]), f"{[op.took() for op in ops]}")
"#,
    );
}

#[test]
fn an_exception_is_raised_where_the_work_is_awaited() {
    assert_passes(
        r#"
async def broken():
    await sleep(5)
    return {}["nope"]
for pause in [0, 10]:
    w = start(broken())
    await sleep(pause)
    try:
        await w
        works(False, "it did not raise")
    except KeyError as error:
        works(str(error) == "'nope'", str(error))
"#,
    );
}

#[test]
fn an_unawaited_exception_is_reported_with_its_line() {
    let broken = "async def broken():\n    await sleep(5)\n    return {}[\"nope\"]\nw = start(broken())\n";
    let ends = [
        "await sleep(100)",
        "await sleep(100)\nNone.what",
        "await wait_for(sent=\"never\")",
        "while True:\n    await sleep(1000000)",
    ];
    for end in ends {
        let (error, line) = fatal_error_and_line(&format!("{broken}{end}"));
        assert_eq!(
            (error.message.as_str(), line.as_str()),
            ("KeyError: nope", "return {}[\"nope\"]"),
            "{end}"
        );
    }
    let (error, line) = fatal_error_and_line(&format!("{broken}await w"));
    assert_eq!((error.message.as_str(), line.as_str()), ("KeyError: nope", "return {}[\"nope\"]"));
}

#[test]
fn an_endless_scenario_is_reported_with_the_line_where_it_waits() {
    let request = "await c.call(\"n1\", {\"type\": \"nope\"})";
    let cases = [
        ("while True:\n    await sleep(0)", "await sleep(0)", "waits again and again at the same instant"),
        (
            &format!("cluster(nodes=1)\nc = client()\nwhile True:\n    {request}"),
            request,
            "sends requests without end",
        ),
    ];
    for (body, expected_line, expected) in cases {
        let (error, line) = fatal_error_and_line(body);
        assert!(error.message.contains(expected) && line == expected_line, "{error:?}");
    }
    let (error, _) = fatal_error_and_line("while True:\n    await sleep(100000)");
    assert!(
        error.message.ends_with("while the scenario was waiting in line 11: `await sleep(100000)`"),
        "{error:?}"
    );
}

#[test]
fn the_advice_for_asyncio_create_task_suggests_start() {
    let (error, _) = fatal_error_and_line("import asyncio\nasyncio.create_task(sleep(1))");
    assert!(error.advice.as_deref().unwrap_or_default().contains("`start(...)`"), "{error:?}");
}

#[test]
fn endless_polling_is_blamed_on_the_scenario_whichever_limit_ends_it() {
    let spec = spec("cluster(nodes=1)\nwhile view('n1') is None:\n    await sleep(1000)");
    let heartbeats = "from sim import every, send\nevery(5000, lambda: send('n1', {'pad': 'x' * 200000}))";
    for (program, limit) in [("", "simulated time"), (heartbeats, "large messages")] {
        let error = &judge::run(&spec, program, "play", 1).unwrap().diagnostics[0];
        let expected = format!("{limit}, while the scenario was waiting in line 12: `await sleep(1000)`");
        assert!(error.message.ends_with(&expected), "{error:?}");
        assert!(error.advice.as_ref().unwrap().contains("Give its loop a deadline"), "{error:?}");
    }
}

#[test]
fn the_advice_for_a_time_with_a_fraction_suggests_int() {
    for call in ["random.randint(now(), 20)", "range(now())"] {
        let (error, _) = fatal_error_and_line(&format!("await sleep(9.255)\n{call}"));
        assert!(error.advice.as_deref().unwrap_or_default().contains("`int(now())`"), "{error:?}");
    }
}
