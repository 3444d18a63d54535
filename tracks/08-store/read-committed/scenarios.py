"""Transactions overlap on one node, and commit on both sides of a partition."""
from lib.cluster_hunts import adversary_hunt
from lib.evidence import happened
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import delay, latest_event, state
from lib.replica_models import ReadCommittedModel
from lib.requests import describe, text
from lib.store_clusters import AvailableCluster
from lib.store_transactions import get, txn, txn_ok
from lib.stores import expect, expect_store
from sim import check, client, cluster, constant, exponential, heal, net, now, random, scenario, sleep, start, workload

# `publish` repeats a message every 200 ms.
REPAIR_MS = 300
NODES = ["n1", "n2", "n3"]


def put(key, value):
    return ["w", key, value]


def start_nodes():
    cluster(nodes=3, latency=constant(5))
    return client()


async def edit(user, name, **values):
    op = await user.call(name, txn(*[put(key, value) for key, value in values.items()]), timeout=100)
    expect("available", op, {"type": "txn_ok"})


def judge_convergence():
    first = state("n1").get("store", {})
    for name in NODES[1:]:
        found = state(name).get("store", {})
        for key in [key for key in {**first, **found} if first.get(key) != found.get(key)][:1]:
            reason = f"All messages have arrived by {now():,.0f} ms, but the key {key} holds {first.get(key)} on n1 "
            check("converges", False, reason + f"and {found.get(key)} on {name}.", latest_event())
    check("converges", True)


async def expect_everywhere(name, user, context, **values):
    for node in NODES:
        op = await user.call(node, txn(*[get(key) for key in values]))
        expect(name, op, txn_ok(*[get(key, value) for key, value in values.items()]), context)


@scenario("A client reads while another transaction is open", checks=["read-committed", "available"], seeds=1)
async def dirty_reads():
    editor, customer = start_nodes(), client()
    await edit(editor, "n1", price=3)
    slow = [put("price", 1), get("title"), get("picture"), put("price", 4)]
    for request, outcome, price in [({**txn(*slow), "abort": True}, "aborted", 3), (txn(*slow), "committed", 4)]:
        pending = start(editor.call("n1", request))
        await sleep(7)
        context = "The price 3 is committed, and c1's transaction is still open."
        expect("read-committed", await customer.call("n1", txn(get("price"))), txn_ok(get("price", 3)), context)
        await pending
        await sleep(10)
        await expect_everywhere("read-committed", customer, f"c1's transaction has {outcome}.", price=price)
    happened(operations=11)


@scenario("A transaction reads its own writes", checks=["read-committed", "available"], seeds=1)
async def own_writes():
    user = start_nodes()
    await edit(user, "n1", price=3)
    results = [get("price", 3), put("price", 5), get("price", 5), put("price", 0), get("price", 0), get("title")]
    results += [put("price", None), get("price", None)]
    request = txn(*[get(step[1]) if step[0] == "r" else step for step in results])
    expect("read-committed", await user.call("n1", request), txn_ok(*results))
    happened(operations=2)


@scenario("Editors change a product during a partition", checks=["right-winner", "converges", "available"], seeds=1)
async def dirty_writes():
    user = start_nodes()
    for number in [1, 2]:
        net.partition(["n1"], ["n2"], ["n3"])
        # The first time, the counters are equal. The second time, n1 has a longer history for the title only.
        for _ in range(2 * (number - 1)):
            await edit(user, "n1", title="draft")
        await edit(user, "n1", title=f"A{number}", picture=f"A{number}", price=number)
        await edit(user, "n2", picture=f"B{number}", title=f"B{number}", stock=number)
        await heal(REPAIR_MS)
        judge_convergence()
        op = await user.call("n3", txn(get("title"), get("picture")))
        values = [step[2] for step in op.body["txn"]] if op.ok else []
        reason = f"n1 and n2 each set both keys. Then {describe(op)} got {text(op.body)} (expected: both from one node)."
        check("right-winner", values in ([f"A{number}"] * 2, [f"B{number}"] * 2), reason, op)
        await expect_everywhere("right-winner", user, "Only one editor wrote each of these keys.", price=number, stock=number)
    happened(cuts=2, operations=14)


@scenario("Later commits replace earlier ones", checks=["right-winner", "available"], seeds=1)
async def later_wins():
    user = start_nodes()
    delay("n3", "n1", 80)
    await edit(user, "n3", title="late")
    for price in range(1, 5):
        await edit(user, "n2", price=price)
    # n1 gets n3's low counter after n2's high ones.
    await sleep(70)
    await edit(user, "n1", price=5)
    await sleep(10)
    context = "n1 merged n2's price 4, and then a late commit of n3 with a lower counter. Then n1 committed the price 5."
    await expect_everywhere("right-winner", user, context, price=5)
    pending = start(client().call("n1", txn(put("price", 8), get("title"), get("picture"), get("stock"))))
    await edit(user, "n1", price=6)
    await edit(user, "n1", price=7)
    await pending
    await sleep(10)
    await expect_everywhere("right-winner", user, "The write of 8 began first on n1, but committed last.", price=8)
    happened(operations=15)


@scenario("Maelstrom's txn-rw-register workload, with partitions", checks=["read-committed", "converges", "available"])
async def rw_register():
    cluster(nodes=3, latency=exponential(10))
    net.duplicate(1, 5)
    net.reorder(1, 5, 100)
    load = workload.txn_rw_register(clients=6, rate=60, key_count=3, until=800)
    for _ in range(2):
        await sleep(100)
        cut = net.partition("one")
        await sleep(300)
        net.heal(cut)
    await load.run()
    net.latency(constant(5))
    await heal(2 * REPAIR_MS)
    check.txn_rw_register("read-committed", load, models=["read-committed"])
    for op in load.ops():
        reason = f"{op['client']}'s transaction to {op['node']} at {op['invoked']:,.0f} ms got {text(op['response'])}"
        check("available", op["ok"], reason + " (expected: txn_ok).", op["events"])
    judge_convergence()
    happened(operations=20, cuts=2)


@scenario("A late commit meets more than 100 newer values", checks=["right-winner"], seeds=1)
async def many_keys():
    cluster(nodes=1)
    user, peer, keys = client(), client("as-n2"), names(large())
    stamp = [large(10**12), "n2"]
    await peer.call("n1", {"type": "merge", "writes": {keys[0]: "old"}, "stamp": stamp})
    await user.call("n1", txn(*[put(key, "new") for key in keys]))
    await peer.call("n1", {"type": "merge", "writes": dict.fromkeys(keys, "old"), "stamp": [stamp[0] - 1, "n2"]})
    context = f"n1 merged the stamp {stamp}, committed {len(keys)} keys, and then merged an earlier commit of n2."
    expect_store("right-winner", dict.fromkeys(keys, "new"), context)
    happened(operations=3)


@scenario("Commits with equal and empty values arrive twice, in any order", checks=["right-winner", "converges"], seeds=1)
async def equal_values():
    cluster(nodes=2)
    user, peer, keys = client(), client("as-peers"), ["tea", "Tea", "tea2"]
    for base in [10**13, 10**14, 10**15]:
        stamps, newest = [[base + step, name] for step in [-2000, -1, 0] for name in ["n3", "n4", "n5"]], {}
        commits = [(stamp, {key: random.choice([0, None, "a"]) for key in random.sample(keys, 2)}) for stamp in stamps]
        for stamp, writes in random.sample(commits * 2, 18):
            await peer.call("n1", {"type": "merge", "writes": writes, "stamp": stamp})
            newest.update({key: (stamp, value) for key, value in writes.items() if key not in newest or stamp > newest[key][0]})
            values = {key: value for key, (_, value) in newest.items()}
            expect_store("right-winner", values, f"n1 merged {writes} with the stamp {stamp}. The highest stamps so far are {newest}.")
        await user.call("n1", txn(*[put(key, value) for key, value in values.items()]))
        await sleep(900_000)
        await peer.call("n1", {"type": "merge", "writes": dict.fromkeys(values, "late"), "stamp": [base, "n9"]})
        context = f"n1 had seen the counter {base}, and committed the values that it already had."
        expect_store("right-winner", values, f"{context} Then it merged another commit with that counter.")
        op = await user.call("n2", txn(*[get(key) for key in values]))
        expect("converges", op, txn_ok(*[get(key, value) for key, value in values.items()]), context)
    happened(operations=60)


model_hunt(ReadCommittedModel)
adversary_hunt(AvailableCluster)
