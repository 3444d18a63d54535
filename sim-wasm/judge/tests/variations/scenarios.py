# A scenario that never repeats a key, and never reads one after it has expired.
from sim import activity, check, client, cluster, scenario, sleep


@scenario("A client stores two keys", checks=["kept"])
async def two_keys():
    cluster(nodes=1)
    caller = client()
    await caller.call("n1", {"type": "open"})
    for key in "ba":
        await caller.call("n1", {"type": "put", "key": key, "value": 7})
        await sleep(50)
        op = await caller.call("n1", {"type": "get", "key": key})
        check("kept", op.ok and op.body["value"] == 7, "The value 7 is gone after 50 ms.", op)
    await caller.call("n1", {"type": "list"})
    await caller.call("n1", {"type": "close"})
    activity(True)
