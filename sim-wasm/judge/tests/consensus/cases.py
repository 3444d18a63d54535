"""Cases that random faults rarely or never reach."""

from sim import activity, actor_send, check, client, cluster, disks, fault, net, scenario, sleep, view, wait_for


def expect(actual: object, expected: object) -> None:
    activity(True)
    check("expected", actual == expected, f"got {actual} (expected {expected})")


@scenario("A single Raft node serves every kind of request", checks=["expected"])
async def raft_requests():
    cluster(nodes=1, program="raft")
    caller, read = client(), {"type": "read", "key": "x"}
    expect((await caller.call("n1", read)).code, 11)
    await sleep(400)
    expect((await caller.rpc("n1", {"type": "leader"}))["leader"], "n1")
    response = await caller.rpc("n1", {"type": "propose", "command": {"type": "write", "key": "x", "value": 7}})
    expect((response["index"], response["term"]), (1, 1))
    expect((await caller.rpc("n1", {"type": "execute", "command": read}))["result"]["value"], 7)
    for body, code in [({"type": "sing"}, 10), ({"type": "write"}, 12), ({"type": "read", "key": "y"}, 20)]:
        expect((await caller.call("n1", body)).code, code)


@scenario("A leader doesn't commit an entry of an earlier term by counting copies", checks=["expected"])
async def raft_figure_8():
    cluster(nodes=3, program="raft")
    fault.kill("n2")
    fault.kill("n3")
    caller = client()
    net.through("n1", "n2", caller.name)
    await caller.rpc("n1", {"type": "append_entries", "term": 1, "entries": [{"term": 1, "command": None}]})
    await wait_for(sent="request_vote")
    actor_send("n2", "n1", {"type": "request_vote_response", "term": 2, "granted": True})
    await sleep(10)
    for stored, committed in [(1, 0), (2, 2)]:
        actor_send("n2", "n1", {"type": "append_entries_response", "term": 2, "success": True, "match": stored})
        await sleep(10)
        expect(view("n1")["commit"], committed)


@scenario("A vote needs no log fields, and survives a crash", checks=["expected"])
async def raft_vote():
    cluster(nodes=3, program="raft")
    for is_granted in [True, False]:
        expect((await client().rpc("n1", {"type": "request_vote", "term": 1}))["granted"], is_granted)
        fault.kill("n1")
        fault.restart("n1")


@scenario("A node with a failing disk stops without a promise", checks=["expected"])
async def failing_disks():
    nodes = cluster(nodes=2, program="paxos")
    disks.full("n1")
    disks.fail_sync("n2", "journal")
    for name in nodes:
        op = await client().call(name, {"type": "prepare", "ballot": [1, "n9"]})
        expect((op.body, view(name)), (None, None))


@scenario("Malformed payments change nothing", checks=["expected"])
async def malformed_payments():
    cluster(nodes=2, program="two-phase-commit")
    caller = client()
    for changes in [None, {}, {"n1": ["a0", 1]}, {"n9": ["a0", 1]}, {"n2": ["a0"]}]:
        expect((await caller.call("n1", {"type": "pay", "txn": 1, "changes": changes})).code, 12)
    for txn, change in enumerate([["missing", 1], ["a0", -101], ["a0", 2**63 - 1]]):
        expect((await caller.rpc("n1", {"type": "pay", "txn": txn, "changes": {"n2": change}}))["outcome"], "aborted")
    expect(list((await caller.rpc("n2", {"type": "balances"}))["balances"].values()), [100] * 60)
