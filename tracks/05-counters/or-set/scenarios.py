"""Phones share a grocery list, and change it while they can't reach each other."""
from lib.crdts import ROUND_MS, Replicas, change_concurrently, skip_minutes
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.searches import never, precedes, requests, successes
from sim import check, cluster, heal, net, scenario, search, sleep


async def spread(replicas, node, kind, element):
    await replicas.change(node, kind, element=element)
    await sleep(ROUND_MS)


def request(element, quantity):
    return {"type": "add" if quantity else "remove", "element": element}


@scenario("Tea is added, removed and added again", checks=["removed-stays-removed", "add-again"], seeds=1)
async def remove_and_add():
    replicas = Replicas()
    await spread(replicas, "n1", "add", "tea")
    await replicas.change("n1", "remove", element="tea")
    await replicas.expect("removed-stays-removed", "n1 removed tea.", [], at="n1")
    await sleep(ROUND_MS)
    await replicas.expect("removed-stays-removed", "n1 removed tea, and the nodes gossiped.", [])
    await spread(replicas, "n1", "add", "tea")
    await replicas.expect("add-again", "n1 removed tea and later added it again.", ["tea"])
    await replicas.remove_missing("removed-stays-removed", "n1", "remove", element="jam")
    happened(ok_operations=10)


@scenario("One side of a partition removes what the other side adds", checks=["add-wins"], seeds=1)
async def concurrent():
    replicas = Replicas()
    await spread(replicas, "n3", "add", "tea")
    net.partition(["n1", "n2"], ["n3"])
    await spread(replicas, "n3", "add", "tea")
    await spread(replicas, "n1", "remove", "tea")
    await heal(ROUND_MS)
    await replicas.expect("add-wins", "n3 added tea again, and n1 removed tea without seeing that add.", ["tea"])
    happened(ok_operations=6, faults=1)


@scenario("A tombstone reaches n2 before its tag", checks=["removed-stays-removed"], seeds=1)
async def tombstone_first():
    replicas = Replicas()
    cut = net.isolate("n2")
    await spread(replicas, "n1", "add", "tea")
    net.isolate("n3")
    await spread(replicas, "n1", "remove", "tea")
    net.heal(cut)
    await sleep(ROUND_MS)
    net.heal()
    net.isolate("n1")
    await sleep(ROUND_MS)
    story = "n2 got a tombstone from n1 for a tag that it had never seen. Later it got that tag from n3."
    await replicas.expect("removed-stays-removed", story, [])
    happened(ok_operations=5, faults=1)


@scenario(
    "Two nodes add milk, and one of them restarts with empty memory",
    checks=["converges", "removed-stays-removed", "add-again"],
    seeds=1,
)
async def restart():
    replicas = Replicas()
    await replicas.change("n2", "add", element="milk")
    await spread(replicas, "n3", "add", "milk")
    await replicas.expect("converges", "n2 and n3 both added milk.", ["milk"])
    await spread(replicas, "n1", "remove", "milk")
    await replicas.expect("removed-stays-removed", "n1 saw two adds of milk, and removed milk.", [])
    await crash("n3", 10)
    await spread(replicas, "n3", "add", "milk")
    await replicas.expect("add-again", "After milk was removed, n3 restarted and added milk.", ["milk"])
    happened(ok_operations=13, kills=1)


@scenario("One node gets similar names, and then a long list", checks=["converges"], seeds=1)
async def long_list():
    replicas = Replicas(nodes=1)
    for element in ["tea", "green tea", "teapot", "pot"]:
        await replicas.change("n1", "add", element=element)
    for element in ["tea", "teapot"]:
        await replicas.change("n1", "remove", element=element)
    story = "n1 removed tea and teapot, which must not affect elements with similar names."
    await replicas.expect("converges", story, ["green tea", "pot"])
    # 1,000 random tags of 16 bits have a repeat with a chance of over 99.9%.
    items = [f"item{number}" for number in range(1000)]
    for item in items:
        replicas.caller.send("n1", {"type": "add", "element": item})
    await sleep(10)
    read = await replicas.caller.call("n1", {"type": "read"}, timeout=10)
    listed = read.body["value"] if read.ok else []
    lost = sorted(set(items) - {str(element) for element in listed})
    reason = f"n1 added 1,000 elements, but doesn't list {len(lost):,} of them, such as {lost[:1]}."
    check("converges", not lost, reason, read)
    happened(operations=8)


@scenario("Four nodes change the list while gossip is lost, duplicated and delayed", checks=["converges"])
async def unreliable():
    replicas, entries = Replicas(nodes=4), []
    for _ in range(2):
        entries = await change_concurrently(replicas, entries, request)
        story = "All nodes changed the list at once, and the network has worked for 1 s."
        await replicas.expect("converges", story, sorted({element for element, _ in entries}))
    happened(ok_operations=8, faults=1)


@scenario("n2 misses the removal of many tags for 20 minutes, and then elements return", checks=["removed-stays-removed", "converges"], seeds=1)
async def many_tombstones():
    replicas, count = Replicas(nodes=2), large(260)
    for _ in range(count):
        replicas.caller.send("n1", {"type": "add", "element": "tea"})
    await sleep(ROUND_MS)
    net.isolate("n2")
    await replicas.change("n1", "remove", element="tea")
    await skip_minutes(replicas.nodes)
    await heal(ROUND_MS)
    story = "n1 added tea again and again, and removed it while n2 was cut off for 20 minutes."
    await replicas.expect("removed-stays-removed", story, [])
    elements = ["tea", "Tea", "", "tea", "", " tea", "thé: 1", "tea", "tea", "Tea"]
    for old, new in zip(elements, elements[1:]):
        await replicas.change("n1", "remove", element=old)
        await spread(replicas, "n1", "add", new)
        await replicas.expect("converges", f"n1 removed {old!r}, and added {new!r}.", [new])
    happened(faults=1)


def reads_at(state, name, has_tea):
    reads = [op for op in successes(state, "read") if op["node"] == name]
    return [op for op in reads if ("tea" in op["response"]["value"]) == has_tea]


def comes_back(state):
    for read in reads_at(state, "n1", True):
        if not [op for op in requests(state, "add") if op["node"] == "n2" and precedes(op, read)]:
            return "n1 removed tea, and nobody added it again. But n1 then listed tea (expected: an empty set)."
    return None


def add_is_lost(state):
    for add in [op for op in requests(state, "add") if op["node"] == "n2"]:
        if reads_at(state, "n2", False) and not [op for op in requests(state, "remove") if precedes(add, op)]:
            return "n2 added tea, and no removal began after that add. But n2 then listed no tea (expected: tea)."
    return None


@search("n1 removes an element, n2 adds it again, and gossip arrives in any order", timers=3)
def add_and_remove_in_all_orders():
    cluster(nodes=2)
    search.request("c1", "n1", {"type": "add", "element": "tea"}, first=True)
    search.request("c1", "n1", {"type": "remove", "element": "tea"})
    search.request("c1", "n1", {"type": "read"})
    search.request("c2", "n2", {"type": "add", "element": "tea"})
    search.request("c2", "n2", {"type": "read"})
    never("removed-stays-removed", comes_back)
    never("add-wins", add_is_lost)
    reason = "n2 adds tea again, but in no order of events does n1 list it after its own removal."
    search.sometimes("converges", lambda state: len(reads_at(state, "n1", True)) > 0, reason)
