"""Three nodes keep the settings of a service. Clients read and change them at any node."""
import json

from lib.evidence import happened
from lib.faults import crash, crash_when
from lib.inputs import large, names
from lib.requests import describe, open_loop, text
from lib.searches import never, successes
from sim import check, client, clock, cluster, constant, disks, fault, gather, heal, net, random, scenario, search, sleep

# The sync takes 5 ms.
LOCAL_MS = 10
# A crashed node is down for 100 ms and begins its rounds up to 200 ms later. In its first round it tells one of the
# others, and in the next round one of these two tells the third: 100 + 200 + 20 + 200 + 20 = 540 ms.
SPREAD_MS = 1000


def start_nodes():
    nodes = cluster(nodes=3, latency=constant(10))
    disks.rules(sync_ms=5, crash="lost")
    return nodes


async def send(caller, node, body):
    """Sends a request of a client, which the node must handle on its own."""
    op = await caller.call(node, body)
    reason = f"{describe(op)} got {text(op.body)} after {op.took():.0f} ms (expected: within {LOCAL_MS} ms)."
    check("works-alone", op.ok and op.took() <= LOCAL_MS + 0.5, reason, op)
    return op


async def change(caller, node, key, value):
    """Puts a value, or removes the key if the value is None."""
    put = {"type": "put", "key": key, "value": value}
    return await send(caller, node, {"type": "remove", "key": key} if value is None else put)


async def judge_value(name, caller, nodes, key, expected, why, witness):
    """All these nodes return the expected value."""
    for node in nodes:
        op = await send(caller, node, {"type": "get", "key": key})
        value = op.body.get("value") if op.ok else "no value"
        reason = f"{why} At {op.done_at:,.0f} ms {node} returned {json.dumps(value)} (expected {json.dumps(expected)})."
        check(name, value == expected, reason, [witness, op])


@scenario(
    "Clocks are 2 s apart. One setting is changed at one node after another, and each crashes right after it confirmed",
    checks=["slow-clock", "survives-crash", "works-alone"],
)
async def in_turn():
    nodes, caller = start_nodes(), client()
    slow, fast = random.sample(nodes, 2)
    clock.skew(slow, -1000)
    clock.skew(fast, 1000)
    await sleep(500)
    for node, value in [(fast, 1), (slow, 2), (fast, None), (slow, 3), (fast, 4), (slow, None)]:
        confirmation = "remove_ok" if value is None else "put_ok"
        op, _ = await gather(change(caller, node, "timeout", value), crash_when(node, confirmation, down_ms=100))
        why = f"{describe(op)} got {text(op.body)}. Then the node crashed and restarted."
        await judge_value("survives-crash", caller, [node], "timeout", value, why, op)
        await sleep(SPREAD_MS)
        why = f"{describe(op)} was the last change. Even with a slow clock, "
        why += "its timestamp must exceed that of every entry that the node has received."
        await judge_value("slow-clock", caller, nodes, "timeout", value, why, op)
    happened(ok_operations=15, kills=6)


@scenario(
    "One node is cut off, and clients change the same settings on both sides. All clocks are exact",
    checks=["concurrent-changes", "works-alone"],
)
async def partition():
    nodes, caller, last = start_nodes(), client(), {}
    far, near = random.sample(nodes, 2)
    net.isolate(far)
    for key, busy, quiet, value in [("timeout", near, far, 1), ("retries", far, near, 2), ("limit", near, far, None)]:
        for number in range(4):
            await change(caller, busy, key, 10 + number)
        await sleep(100)
        last[key] = await change(caller, quiet, key, value)
    await sleep(500)
    await heal(SPREAD_MS)
    for key, op in last.items():
        why = f"{describe(op)} was the last change, while {far} was cut off."
        await judge_value("concurrent-changes", caller, nodes, key, op.request.get("value"), why, op)
    happened(ok_operations=12, faults=1)


@scenario("A node that other people wrote exchanges tables with one of yours", checks=["merge", "works-alone"])
async def foreign_node():
    node, caller, peer, begun = random.choice(start_nodes()), client(), client("n9"), clock.true_time()

    async def exchange(key, entry):
        await peer.call(node, {"type": "exchange", "table": {key: entry}})

    # Older than the entry here, newer, and as old with a greater or a smaller name.
    for number, (ms, name, wins) in enumerate([(-1, "n9", False), (1, "n0", True), (0, "n9", True), (0, "n0", False)]):
        key, value = f"setting-{number}", random.choice([number, None])
        put = await change(caller, node, key, value)
        op = await peer.call(node, {"type": "exchange", "table": {}})
        mine = op.body["table"].get(key) if op.ok else None
        reason = f"{describe(put)} got {text(put.body)}. Its entry is {json.dumps(mine)} (expected [ms, {node}, {value}])."
        valid = isinstance(mine, list) and mine[1:] == [node, value] and mine[0] >= begun - 1
        if not check("merge", valid, reason, [put, op]):
            return
        other = [mine[0] + ms, name, 10 + number]
        await exchange(key, other)
        why = f"{node} had the entry {json.dumps(mine)} for {key}, and received {json.dumps(other)}."
        await judge_value("merge", caller, [node], key, other[2] if wins else value, why, put)
    ahead = [clock.true_time() + 5000, "n9", 20]
    await exchange("timeout", ahead)
    puts = await open_loop(2, 2, lambda i: change(caller, node, "timeout", 21 + i))
    why = f"{node} had received the entry {json.dumps(ahead)}. Then a client put 21 and, 2 ms later, 22."
    await judge_value("merge", caller, [node], "timeout", 22, why, puts)
    newer = [ahead[0] + 5000, "n9", 30]
    await open_loop(2, 2, lambda i: exchange("timeout", newer) if i else change(caller, node, "timeout", 31))
    why = f"While a put of 31 waited for the disk, {node} received the newer entry {json.dumps(newer)}."
    await judge_value("merge", caller, [node], "timeout", 30, why, puts)
    happened(ok_operations=10)


@scenario("n1 gets over 100 entries from a clock that is a day ahead, and changes other keys", checks=["merge", "slow-clock", "works-alone"], seeds=1)
async def many_keys():
    fault.power_cut(start_nodes()[1:])
    caller, peer, ahead = client(), client("n9"), int(clock.true_time()) + 86_400_000
    entries = {key: [ahead - i, "n9", random.choice([i, None])] for i, key in enumerate(names(large()))}
    await peer.call("n1", {"type": "exchange", "table": entries})
    puts = await open_loop(2, 2, lambda i: change(caller, "n1", f"setting-{i}", i))
    op = await peer.call("n1", {"type": "exchange", "table": {}})
    kept = len([key for key in entries if op.ok and op.body["table"].get(key) == entries[key]])
    check("merge", kept == len(entries), f"n1 received entries for {len(entries)} new keys, but its table has {kept} of them.", op)
    for i, put in enumerate(puts):
        await judge_value("merge", caller, ["n1"], f"setting-{i}", i, f"{describe(put)} overlapped with another put.", put)
        await peer.call("n1", {"type": "exchange", "table": {f"setting-{i}": [ahead, "n9", 99]}})
        why = f"n1 had seen the timestamp {ahead} before {describe(put)}. Then an entry with that timestamp arrived for this key."
        await judge_value("slow-clock", caller, ["n1"], f"setting-{i}", i, why, put)
    happened(operations=10)


@scenario("The same few values are put, removed and received again and again", checks=["merge", "survives-crash", "works-alone"], seeds=1)
async def same_values():
    fault.power_cut(start_nodes()[1:])
    caller, peer, newest, last = client(), client("n9"), int(clock.true_time()) - 1, {}
    for key, value in [("limit", None), ("limit", 0), ("Limit", ""), ("limits", False), ("limits", None), ("Limit", [])]:
        for turn in range(3):
            if turn == 2:
                newest += 5000
                await peer.call("n1", {"type": "exchange", "table": {key: [newest, "n9", value]}})
            put = last[key] = await change(caller, "n1", key, value)
            op = await peer.call("n1", {"type": "exchange", "table": {}})
            entry = op.body["table"].get(key) if op.ok else None
            valid = isinstance(entry, list) and entry[1:] == ["n1", value] and entry[0] > newest
            reason = f"After {describe(put)}, the entry was {json.dumps(entry)} (expected: {json.dumps(value)} from n1, later than {newest})."
            newest = entry[0] if check("merge", valid, reason, [put, op]) else newest
    await crash("n1", 100)
    for key, put in last.items():
        await judge_value("survives-crash", caller, ["n1"], key, put.request.get("value"), f"n1 restarted after {describe(put)}.", put)
    happened(operations=45)


def values_read(state):
    return [op["response"].get("value") for op in successes(state, "get")]


def old_value_wins(state):
    values = values_read(state)
    if len(values) == 2 and values[0] == 5 and values[1] != 7:
        return f"c2 read 5 from n1, and then put 7 there. But n1 then returned {json.dumps(values[1])} (expected: 7)."
    return None


def confirmed_put_is_lost(state):
    for value in values_read(state):
        if value != 5:
            return f"n1 confirmed a put of 5, but then returned {json.dumps(value)} (expected: 5)."
    return None


@search("n1 overwrites a value from n2, and an old table arrives twice", duplicates=1, timers=1)
def overwrite_in_all_orders():
    cluster(nodes=2)
    search.request("c1", "n2", {"type": "put", "key": "timeout", "value": 5}, first=True)
    search.request("c2", "n1", {"type": "get", "key": "timeout"})
    search.request("c2", "n1", {"type": "put", "key": "timeout", "value": 7})
    search.request("c2", "n1", {"type": "get", "key": "timeout"})
    never("slow-clock", old_value_wins)
    reason = "In no order of events does n1 confirm the put of 7 and return that value."
    search.sometimes("works-alone", lambda state: 7 in values_read(state), reason)


@search("n1 confirms a put, and one node restarts", crashes=1, timers=1)
def restart_in_all_orders():
    cluster(nodes=2)
    disks.rules(crash="lost")
    search.request("c1", "n1", {"type": "put", "key": "timeout", "value": 5})
    search.request("c1", "n1", {"type": "get", "key": "timeout"})
    never("survives-crash", confirmed_put_is_lost)
    reason = "In no order of events does n1 confirm the put and return its value."
    search.sometimes("works-alone", lambda state: values_read(state) == [5], reason)
