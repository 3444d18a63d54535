"""Customers buy in two shops, n1 and n2, which charge them at the ledger, n3. Messages get lost, and n3 crashes."""
from lib.evidence import group, happened
from lib.faults import crash, crash_often, cut_for
from lib.inputs import large, names
from lib.requests import describe, open_loop, text
from lib.searches import never, successes
from sim import check, client, cluster, constant, disks, exponential, fault, gather, heal, net, random, scenario
from sim import search, sleep

LEDGER = "n3"
# A shop retries for 10 s. Its last attempt can begin just before that and takes 200 ms. 10 ms are to spare.
GIVE_UP_MS, LATEST_MS = 10_000, 10_210
BANK_MS = SYNC_MS = 20
CHECKS = ["charged-once", "confirmed", "own-charge", "durable"]
SAME_KEY = ["charged-once", "own-charge", "same-receipt", "conflict", "durable"]


async def buy(customer, shop, amount):
    return await customer.call(shop, {"type": "buy", "amount": amount}, timeout=12_000)


def judge_confirmed(ops, limit=LATEST_MS):
    for op in ops:
        reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: buy_ok within {limit:,} ms)."
        check("confirmed", op.ok and op.body["type"] == "buy_ok" and op.took() <= limit, reason, op)


async def judge_charges(ops):
    """Compares purchases, or charges sent by hand, with the ledger's journal."""
    statement = await client().call(LEDGER, {"type": "statement"})
    reason = f"{LEDGER} can't read its journal. Each line must be one JSON object."
    lines = statement.body["charges"] if check("charged-once", statement.ok, reason, statement) else []
    for amount, same in group(ops, lambda op: op.request["amount"]).items():
        receipts = [line.get("receipt") for line in lines if line["amount"] == amount]
        reason = f"{describe(same[0])} was charged {len(receipts)} times (expected: once), "
        reason += f"as the ledger's statement at {statement.sent_at:,.0f} ms shows."
        if len(same) > 1:
            reason = f"{len(same)} purchases for {amount} led to {len(receipts)} charges (expected: {len(same)})."
        check("charged-once", len(receipts) <= len(same), reason, same + [statement])
        for op in [op for op in same if op.ok]:
            receipt = op.body.get("receipt")
            reason = f"{describe(op)} got receipt {receipt}, but the journal has no such charge of {amount}."
            check("durable", receipt in receipts, reason, [op, statement])
    for receipt, same in group([op for op in ops if op.ok], lambda op: op.body.get("receipt")).items():
        reason = f"{describe(same[0])} and {describe(same[-1])} both got receipt {receipt}. These are two purchases."
        check("own-charge", len(same) == 1, reason, same)


@scenario("Ada buys a lamp for 30, and the ledger's first response is lost", CHECKS, seeds=1)
async def lost_response():
    cluster(nodes=3, latency=constant(20))
    ada = client("ada")
    op, _ = await gather(buy(ada, "n1", 30), cut_for(150, net.cut_one_way(LEDGER, "n1")))
    await judge_charges([op])
    judge_confirmed([op])
    await sleep(500)
    responses = ada.received()
    reason = f"Ada bought once, but n1 sent her {len(responses)} responses (expected: one)."
    check("confirmed", len(responses) <= 1, reason, responses[:2])
    happened(faults=1)


@scenario("The ledger gets one charge five times, and its key twice with another amount", SAME_KEY)
async def same_key():
    cluster(nodes=3)
    disks.rules([LEDGER], sync_ms=SYNC_MS)
    shop, key = client("shop"), f"order-{random.randint(1, 1000)}"

    async def charge(after_ms, amount):
        await sleep(after_ms)
        return await shop.call(LEDGER, {"type": "charge", "key": key, "amount": amount})

    # One retry arrives while the bank decides (0 to 20 ms), one during the sync (20 to 40 ms), and one after it.
    times = [0, random.randint(1, 19), random.randint(21, 39), random.randint(50, 90)]
    ops = await gather(*[charge(ms, 30) for ms in times], charge(random.randint(1, 39), 50))
    fault.kill(LEDGER)
    fault.restart(LEDGER)
    ops += [await charge(10, 30), await charge(0, 50)]
    first, began = ops[0], min([op.sent_at for op in ops])
    await judge_charges([first])
    for op in [op for op in ops if op.request["amount"] == 30]:
        same = op.ok and first.ok and op.body.get("receipt") == first.body.get("receipt")
        reason = f"{describe(op)} got {text(op.body)}, but the first got {text(first.body)}."
        check("same-receipt", same, reason, [first, op])
        early = op.ok and op.done_at < began + BANK_MS + SYNC_MS - 1  # Nodes count whole ms.
        reason = f"{describe(op)} got a receipt at {op.done_at:.0f} ms, before the bank and the disk were done (40 ms)."
        check("durable", not early, reason, op)
    for op in [op for op in ops if op.request["amount"] == 50]:
        reason = f"{describe(op)} got {text(op.body)}, but the key belongs to a charge of 30 (expected: error 22)."
        check("conflict", op.code == 22, reason, [first, op])
    happened(operations=7, restarts=1)


@scenario("The ledger crashes again and again, and one message in four is lost", CHECKS)
async def crashes():
    cluster(nodes=3, latency=exponential(20))
    disks.rules([LEDGER], sync_ms=5, crash=random.choice(["lost", "kept"]))
    net.loss(1, 4)
    # Purchases 0 and 1 have the same amount, 2 and 3 too, and so on.
    customers = [client() for _ in range(4)]
    load = open_loop(24, 70, lambda i: buy(customers[i // 2 % 4], random.choice(["n1", "n2"]), 10 + i // 2))
    ops, _ = await gather(load, crash_often(LEDGER, 6))
    await heal(1000)
    # Three purchases in the same millisecond, because a program might make its keys from the clock.
    ops += await gather(*[buy(customers[0], shop, 50) for shop in ["n1", "n1", "n2"]])
    await judge_charges(ops)
    judge_confirmed(ops)
    judge_confirmed([await buy(client(), shop, 99) for shop in ["n1", "n2"]], limit=1000)
    happened(ok_operations=20, kills=6)


@scenario("For 12 seconds, the ledger's responses don't reach shop n1", ["unknown", "confirmed"], seeds=1)
async def no_response():
    cluster(nodes=3, latency=exponential(20))
    op, _ = await gather(buy(client("ada"), "n1", 30), cut_for(12_000, net.cut_one_way(LEDGER, "n1")))
    right = op.body and op.code == 0 and not op.ok and GIVE_UP_MS - 1 <= op.took() <= LATEST_MS
    reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: error 0 after {GIVE_UP_MS:,} ms)."
    check("unknown", right, reason, op)
    happened(faults=1)
    await heal(1000)
    judge_confirmed([await buy(client("ben"), "n1", 50)], limit=1000)


@scenario("A shop restarts. Then over 100 charges run at once, and the first is repeated much later", CHECKS + ["same-receipt", "conflict"], seeds=1)
async def many_keys():
    cluster(nodes=3, workers=512)
    caller, purchases = client(), []
    for _ in range(2):
        purchases.append(await buy(caller, "n1", 30))
        await crash("n1", 10)
    judge_confirmed(purchases)
    bodies = [{"type": "charge", "key": key, "amount": 100 + i} for i, key in enumerate(names(large(), "order-"))]
    ops = await gather(*[caller.call(LEDGER, body, timeout=10_000) for body in bodies + bodies[:1] * 12])
    await sleep(700_000)
    retries = [*ops[-12:], await caller.call(LEDGER, bodies[0])]
    await crash(LEDGER, 10)
    retries.append(await caller.call(LEDGER, bodies[0]))
    for op in retries:
        reason = f"{describe(op)} got {text(op.body)}, but the first got {text(ops[0].body)}. The ledger had got many other purchases too."
        check("same-receipt", op.ok and ops[0].ok and op.body.get("receipt") == ops[0].body.get("receipt"), reason, [ops[0], op])
    similar = ["lamp", "Lamp", "lamp ", "lamp1", "é" * 64 + "1", "é" * 64 + "2"]
    firsts = [await caller.call(LEDGER, {"type": "charge", "key": key, "amount": 7}) for key in similar]
    await crash(LEDGER, 10)
    for first in [ops[0]] + firsts:
        for change in [-1, -1, 0]:
            op = await caller.call(LEDGER, {"type": "charge", "key": first.request["key"], "amount": first.request["amount"] + change})
            right = op.code == 22 if change else op.ok and first.ok and op.body.get("receipt") == first.body.get("receipt")
            expected = "error 22, because the key has another amount" if change else f"the first receipt, {text(first.body)}"
            check("conflict" if change else "same-receipt", right, f"{describe(op)} got {text(op.body)} (expected: {expected}).", [first, op])
    await judge_charges(purchases + ops[:3] + firsts)
    happened(operations=130, restarts=4)


def statements(state):
    """The charges in each statement that c1 read after its purchase had ended."""
    return [op["response"]["charges"] for op in successes(state, "statement")]


def double_charge(state):
    for charges in statements(state):
        if len(charges) > 1:
            return f"c1 made one purchase, but the ledger's statement has {len(charges)} charges (expected: 1)."
    return None


def lost_charge(state):
    if successes(state, "buy") and [] in statements(state):
        return "c1 got a receipt, but the ledger's statement then had no charge (expected: 1)."
    return None


# Three timers are enough for one timeout of the shop and two approvals of the bank.
@search("The shop retries one purchase, and one node restarts", crashes=1, timers=3)
def retry_in_all_orders():
    shop, ledger = cluster(nodes=2)
    disks.rules(crash="lost")
    search.request("c1", shop, {"type": "buy", "amount": 30})
    search.request("c1", ledger, {"type": "statement"})
    never("charged-once", double_charge)
    never("durable", lost_charge)
    reason = "No order of events gives c1 a receipt (expected: at least one order)."
    search.sometimes("confirmed", lambda state: len(successes(state, "buy")) > 0, reason)
