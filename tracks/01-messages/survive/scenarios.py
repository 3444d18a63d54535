"""Customers buy at any of four shops, and ask a second one if the first doesn't respond. Node n5 keeps the ledger."""
import json

from lib.evidence import happened
from lib.faults import crash, crash_often, cut_for
from lib.inputs import large, names
from lib.requests import describe, text
from sim import check, client, cluster, constant, disks, exponential, fault, gather, heal, net, random, scenario, sleep
from sim import trace

SHOPS, LEDGER = ["n1", "n2", "n3", "n4"], "n5"
# A shop retries for 10 s, and its last attempt may take 2 s. Nodes count whole ms, and 10 ms are to spare.
RETRIES_MS, RESPONSE_MS = 9999, 12_010
CALM_MS = 1000
# Retries that double from 100 ms to 1 s are 14 attempts in 10 s. Two shops try, and 40 allows one every 500 ms.
MESSAGES_MAX = 40
# A customer's number and last outcome are some 80 characters of JSON. This is twice as much.
MEMORY_MAX = 160


async def buy(customer, seq, shops):
    """One purchase. Returns its requests: one, or two if the first shop doesn't respond within a second."""
    # Every purchase has an amount of its own, which shows its charges in the ledger's statement.
    amount, settled = 100 * int(customer.name[1:]) + seq, []

    async def ask(i):
        await sleep(1000 * i)
        if settled:
            return None
        body = {"type": "buy", "customer": customer.name, "seq": seq, "amount": amount}
        op = await customer.call(shops[i], body, timeout=RESPONSE_MS)
        settled.extend([op] if is_definite(op) else [])
        return op

    return [op for op in await gather(ask(0), ask(1)) if op is not None]


def is_definite(op):
    return op.body is not None and (op.ok or op.code != 0)


async def judge(purchases):
    """Compares all responses with the ledger's statement."""
    statement = await client().call(LEDGER, {"type": "statement"})
    reason = f"{LEDGER} can't read its journal. Each line must be one JSON object."
    charges = statement.body["charges"] if check("exactly-once", statement.ok, reason, statement) else []
    source = f"the ledger's statement at {statement.sent_at:,.0f} ms"
    for ops in purchases:
        receipts = [charge.get("receipt") for charge in charges if charge.get("amount") == ops[0].request["amount"]]
        reason = f"{describe(ops[0])} was charged {len(receipts)} times (expected: at most once), as {source} shows."
        check("exactly-once", len(receipts) <= 1, reason, ops + [statement])
        for op in [op for op in ops if is_definite(op)]:
            reason = f"{describe(op)} got {text(op.body)}, but {source} has the receipts {receipts} for it."
            name = "exactly-once" if op.ok else "true-result"
            check(name, receipts == ([op.body["receipt"]] if op.ok else []), reason, [op, statement])
        for op in [op for op in ops if not is_definite(op)]:
            reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: retries for 10 s, then error 0)."
            has_crashed = len(trace.crashes(op.node)) > 0
            check("responds", has_crashed or (op.body is not None and op.took() >= RETRIES_MS), reason, op)
    for name in ("true-result", "responds"):
        check(name, True)


async def judge_calm(customers, seq):
    """All faults have ended. Every customer buys once more."""
    await heal(2000)
    purchases = await gather(*[buy(customer, seq, random.sample(SHOPS, 2)) for customer in customers])
    for op in [ops[0] for ops in purchases]:
        reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms. All faults had ended (expected: within 1 s)."
        check("responds", is_definite(op) and op.took() <= CALM_MS, reason, op)
    return purchases


async def repeat_late(customer, seq, purchases):
    """A copy of an old request arrives after the customer's next purchase. It must not count as a purchase."""
    ops = next(ops for ops in purchases if ops[0].client == customer.name and ops[0].request["seq"] == seq)
    body = {name: ops[0].request[name] for name in ["type", "customer", "seq", "amount"]}
    op = await customer.call(random.choice(SHOPS), body, timeout=RESPONSE_MS)
    results = [text(earlier.body) for earlier in ops if is_definite(earlier)]
    reason = f"{describe(op)} was a late copy: purchase {seq + 1} was already over. It got {text(op.body)} (expected: error 0)."
    check("true-result", not is_definite(op) or not results or text(op.body) in results, reason, ops + [op])


@scenario("n1 gets no response from the ledger for 3 s, so Ada tries n2", ["exactly-once", "true-result", "responds"], seeds=1)
async def second_shop():
    cluster(nodes=5, latency=constant(20))
    ada = client("c1")
    ops, _ = await gather(buy(ada, 1, SHOPS), cut_for(3000, net.cut_one_way(LEDGER, "n1")))
    await judge([ops])
    await sleep(1000)
    reason = f"The shops sent Ada {len(ada.received())} responses to {len(ops)} requests (expected: one each)."
    check("responds", len(ada.received()) <= len(ops), reason, ops)
    happened(faults=1)


@scenario("Ada sends one purchase to all shops, while the ledger is still deciding it", ["exactly-once", "true-result", "responds"], seeds=1)
async def in_progress():
    cluster(nodes=5)
    disks.rules([LEDGER], sync_ms=20)
    ada = client("c1")

    async def ask(shop, after_ms):
        await sleep(after_ms)
        return await ada.call(shop, {"type": "buy", "customer": "c1", "seq": 1, "amount": 101}, timeout=RESPONSE_MS)

    # The bank decides from 1 to 21 ms, and the sync ends at 41 ms.
    ops = await gather(*[ask(shop, ms) for shop, ms in zip(SHOPS, [0, 5, 10, 30])])
    await sleep(1000)
    await judge([ops])
    for op in ops:
        requests = trace.messages(op.node, LEDGER)
        responses = [message for message in trace.messages(LEDGER, op.node) if message["body"].get("code", 14) == 14]
        reason = f"{op.node} sent {len(requests)} requests to {LEDGER}, and got {len(responses)} results (expected: one each)."
        check("responds", len(responses) >= len(requests), reason, requests)
        reason = f"{describe(op)} got {text(op.body)} at {op.done_at:.0f} ms, before the bank and the disk were done (41 ms)."
        check("exactly-once" if op.ok else "true-result", not is_definite(op) or op.done_at >= 40, reason, op)
    happened(operations=5)


@scenario("After each refusal, the ledger restarts and Ada tries another shop", ["exactly-once", "true-result", "responds"], seeds=1)
async def refusals():
    cluster(nodes=5)
    disks.rules([LEDGER], crash="lost")
    ada, purchases, refused = client("c1"), [], 0
    # If the ledger forgets refusals, the bank refuses all three purchases again in only 1 of 216 runs.
    while refused < 3 and len(purchases) < 90:
        seq = len(purchases) + 1
        ops = await buy(ada, seq, SHOPS)
        if ops[0].code == 14:
            refused += 1
            await crash(LEDGER, 10)
            ops += await buy(ada, seq, SHOPS[2:])
            reason = f"{describe(ops[0])} was refused. After a restart of {LEDGER}, the same purchase "
            reason += f"at {ops[-1].sent_at:,.0f} ms got {text(ops[-1].body)} "
            reason += "(expected: error 14)."
            check("true-result", ops[-1].code == 14, reason, ops)
        purchases.append(ops)
        if not is_definite(ops[0]):
            break
    await judge(purchases)
    # The chance that the bank approves all 90 purchases is (5/6)^90, or 1 in 13 million.
    check("true-result", refused or len(purchases) < 90, "The bank refuses one charge in six, but no customer got error 14.")
    happened(operations=2)


@scenario("The ledger and a shop crash, and messages are lost and duplicated", ["exactly-once", "true-result", "responds", "memory"])
async def crashes():
    cluster(nodes=5, latency=exponential(20))
    disks.rules([LEDGER], sync_ms=50, crash="lost")
    net.loss(1, 5)
    net.duplicate(1, 3)
    customers, purchases = [client() for _ in range(6)], []

    async def shop(customer):
        for seq in range(1, 9):
            purchases.append(await buy(customer, seq, random.sample(SHOPS, 2)))

    await gather(*[shop(customer) for customer in customers], crash_often(LEDGER, 8), crash("n1", 300))
    purchases += await judge_calm(customers, 9)
    await gather(*[repeat_late(customer, 8, purchases) for customer in customers])
    await judge(purchases)
    for node in SHOPS + [LEDGER]:
        size = len(json.dumps(fault.steal(node)["variables"]))
        reason = f"After {len(purchases)} purchases, the variables of {node} hold {size:,} characters of JSON "
        check("memory", size <= MEMORY_MAX * 6, f"{reason}(expected: at most {MEMORY_MAX} per customer).")
    happened(ok_operations=20, kills=8)


@scenario("For 12 seconds, the ledger's responses don't reach any shop", ["true-result", "responds", "retries"], seeds=1)
async def no_response():
    cluster(nodes=5, latency=exponential(20))
    customers = [client() for _ in range(2)]
    for shop in SHOPS:
        net.cut_one_way(LEDGER, shop)
    purchases = await gather(*[buy(customer, 1, random.sample(SHOPS, 2)) for customer in customers])
    nodes = SHOPS + [LEDGER]
    count = len([message for message in trace.messages() if message["src"] in nodes and message["dest"] in nodes])
    reason = f"The shops and the ledger sent {count} messages for 2 purchases in 12 s (expected: at most {MESSAGES_MAX} each)."
    check("retries", count <= 2 * MESSAGES_MAX, f"{reason} Wait longer after each attempt.")
    await judge(purchases + await judge_calm(customers, 2))
    happened(faults=1)


@scenario("Over 100 customers buy at once, and some requests are repeated much later", ["exactly-once", "true-result", "responds"], seeds=1)
async def many_customers():
    cluster(nodes=5, workers=512)
    caller, customers = client(), names(large(110), "customer")

    async def ask(i, shop):
        body = {"type": "buy", "customer": customers[i], "seq": 1, "amount": 100 + i}
        return await caller.call(shop, body, timeout=RESPONSE_MS)

    ops = await gather(*[ask(i, "n1") for i in range(len(customers))])
    await sleep(700_000)
    await judge([[ops[i], await ask(i, "n2")] for i in range(8)])
    happened(operations=110)


@scenario("Customers with similar names pay the same amount, and all their requests come again", ["exactly-once", "true-result"], seeds=1)
async def same_amount():
    cluster(nodes=2)
    caller = client()

    async def ask(customer, seq):
        return await caller.call("n1", {"type": "buy", "customer": customer, "seq": seq, "amount": 7}, timeout=RESPONSE_MS)

    ops = [await ask("c1", seq) for seq in range(1, 11)] + await gather(ask("c1", 11), ask("c11", 1), ask("C1", 1))
    for _ in range(2):
        await crash("n2", 10)
        for first in ops[:1] + ops[8:]:
            op, is_old = await ask(first.request["customer"], first.request["seq"]), first.sent_at < ops[-1].sent_at
            right = text(op.body) == text(first.body) if is_definite(op) else is_old
            reason = f"{describe(op)} got {text(op.body)}, and its first copy got {text(first.body)}"
            check("true-result", right, f"{reason} (expected: {'error 0' if is_old else 'the same definite result'}).", [first, op])
    statement = await caller.call("n2", {"type": "statement"})
    charged = [charge.get("receipt") for charge in statement.body["charges"]] if statement.ok else []
    receipts = [op.body.get("receipt") for op in ops if op.ok]
    reason = f"The customers got the receipts {receipts}, but the ledger's statement has {charged} (expected: the same)."
    check("exactly-once", sorted(receipts, key=str) == sorted(charged, key=str), reason, statement)
    happened(operations=25, restarts=2)
