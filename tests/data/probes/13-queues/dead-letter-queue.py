# The given code must handle this case.


@scenario("A redrive is repeated during a slow sync", checks=["five-deliveries", "redrive-resets-count"], seeds=1)
async def probe_overlapping_redrives():
    caller = start_broker(sync_ms=30)
    await request(caller, "enqueue", value="poison")
    await fail_five_times("five-deliveries", caller, "", False)
    await request(caller, "dequeue")
    start(request(client(), "redrive"))
    await sleep(5)
    if expect("redrive-resets-count", await request(caller, "redrive"), ""):
        await crash("n1", 50)
        expect("redrive-resets-count", await request(caller, "dead_letters"), "n1 had confirmed a redrive.", values=[])
    happened(operations=9)
