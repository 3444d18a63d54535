"""Transactions overlap, abort halfway, reach a replaced leader, and are committed after their timeout."""
from lib.cluster_hunts import adversary_hunt
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, kill, latest_event, state
from lib.request_models import SubmittingModel
from lib.requests import describe, open_loop, text
from lib.store_clusters import TransactionCluster
from lib.store_models import TransactionModel
from lib.store_transactions import get, judge_list_append, txn, txn_ok
from lib.stores import error, expect, expect_store, judge_stores, start_store
from sim import check, client, heal, random, scenario, sleep, start

COUNT = txn(get("depot"), get("shelf"))


def add(key, amount):
    return ["add", key, amount]


def move(boxes):
    return txn(add("depot", -boxes), add("shelf", boxes))


def counted(depot, shelf):
    return txn_ok(get("depot", depot), get("shelf", shelf))


async def start_shop():
    raft, user = await start_store()
    await user.call("n1", txn(add("depot", 10), add("shelf", 0)))
    return raft, user


@scenario("A client counts the stock during a move", checks=["isolated"], seeds=1)
async def count_during_move():
    _, user = await start_shop()
    moving = start(user.call("n1", move(4)))
    await sleep(1)
    op = await client().call("n1", txn(get("shelf"), get("depot")))
    allowed = [[get("shelf", 0), get("depot", 10)], [get("shelf", 4), get("depot", 6)]]
    reason = f"A move of 4 boxes was under way. {describe(op)} got {text(op.body)} (expected: 10 boxes in total)."
    check("isolated", op.ok and op.body.get("txn") in allowed, reason, [await moving, op])


@scenario("A client tries every step", checks=["right-responses"], seeds=1)
async def steps():
    _, user = await start_store()
    boxes = random.randint(2, 9)
    for results in [
        [],
        [get("depot"), get("orders")],
        [add("depot", boxes), get("depot", boxes), add("depot", 1), get("depot", boxes + 1)],
        [add("depot", -boxes - 1), get("depot", 0)],
        [["append", "orders", 0], get("orders", [0]), ["append", "orders", 7], get("orders", [0, 7])],
        [get("orders", [0, 7]), ["append", "orders", 7], get("depot", 0)],
        [get("orders", [0, 7, 7])],
    ]:
        request = txn(*[get(step[1]) if step[0] == "r" else step for step in results])
        expect("right-responses", await user.call("n1", request), txn_ok(*results))


@scenario("A late step fails", checks=["atomic", "right-responses"], seeds=1)
async def aborts():
    raft, user = await start_shop()
    await user.call("n1", txn(["append", "orders", 1]))
    for last in [[add("depot", -11)], [add("depot", -6), add("depot", -6), add("depot", 6)], [add("van", -1)]]:
        first = [add("shelf", 2), add("shelf", 3), ["append", "orders", 2], ["append", "returns", 1], add("bin", 1)]
        op = await user.call("n1", txn(*first, *last))
        expect("right-responses", op, error(14), "The depot holds 10, and the van doesn't exist.")
        if op.code != 14:
            return check("atomic", True)
        before = {"depot": 10, "shelf": 0, "orders": [1], "returns": None, "bin": None, "van": None}
        found = await user.call("n2", txn(*[get(key) for key in before]))
        expect("atomic", found, txn_ok(*[get(key, value) for key, value in before.items()]), f"{describe(op)} aborted.")
    await judge_stores("atomic", raft)


@scenario("Three moves compete for the last boxes", checks=["isolated"], seeds=1)
async def last_boxes():
    _, user = await start_shop()
    await open_loop(3, 1, lambda _: client().call("n1", move(4)))
    expect("isolated", await user.call("n1", COUNT), counted(2, 8), "Only two of three moves of 4 fit the 10 boxes.")


@scenario("A leader that is cut off gets a count", checks=["isolated"], seeds=1)
async def old_leader():
    raft, user = await start_shop()
    raft.connect("n2", "n3")
    await raft.elect("n2")
    await user.call("n2", move(4))
    pending = start(user.call("n1", COUNT))
    await sleep(20)
    await heal(0)
    op = await pending
    if op.code not in (11, 13):
        expect("isolated", op, counted(6, 4), "n2 has replaced the leader n1, and has confirmed a move of 4.")
    check("isolated", True)


@scenario("A move is committed after its timeout", checks=["right-responses"], seeds=1)
async def late_commit():
    _, user = await start_shop()
    kill("n2", "n3")
    context = "Both followers are down. The entry can still be committed, so a second attempt could run the move twice."
    expect("right-responses", await user.call("n1", move(4), timeout=1100), error(13), context)
    await heal(2 * HEARTBEAT_MS)
    expect("right-responses", await user.call("n1", COUNT), counted(6, 4), "One move of 4 was committed late.")


@scenario("Maelstrom's txn-list-append workload, with a partition", checks=["isolated"], seeds=1)
async def list_append():
    await judge_list_append("isolated")


@scenario("Transactions have more than 100 steps", checks=["atomic"], seeds=1)
async def many_steps():
    _, user = await start_store()
    stock = {key: random.randint(1, 10**12) for key in names(large())}
    delivery = [add(key, boxes) for key, boxes in stock.items()]
    await user.call("n1", txn(*delivery))
    await user.call("n1", txn(*delivery, add("van", -1)))
    expect_store("atomic", stock, f"Two transactions added to {len(stock)} keys, and the second had to abort at its last step.")
    orders = [0, "", None, [], [1, 2]] * 13
    for _ in range(2):
        await user.call("n1", txn(*[["append", "orders", order] for order in orders]))
    found = state("n1").get("store", {}).get("orders") or []
    reason = f"Two equal transactions each appended {orders[:5]} 13 times. n1's list has {len(found)} elements, "
    check("atomic", found == orders * 2, reason + f"and begins with {found[:5]} (expected: all 130, in order).", latest_event())


@scenario("An aborted move fits later, but a replaced leader doesn't know", checks=["isolated", "right-responses"], seeds=1)
async def old_stock():
    raft, user = await start_shop()
    expect("right-responses", await user.call("n1", move(11)), error(14), "The depot holds 10.")
    raft.connect("n2", "n3")
    await raft.elect("n2")
    await user.call("n2", txn(add("depot", 20)))
    pending = start(user.call("n1", move(11)))
    await sleep(20)
    await heal(0)
    op = await pending
    reason = f"The new leader n2 had confirmed a stock of 30, but {describe(op)} got error 14 (abort). "
    check("isolated", op.code != 14, reason + "Expected: no decision from n1's old values.", op)
    expect("right-responses", await user.call("n2", move(11)), {"type": "txn_ok"}, "The depot now holds enough.")


model_hunt(lambda: random.choice([TransactionModel, SubmittingModel])())
adversary_hunt(TransactionCluster)
