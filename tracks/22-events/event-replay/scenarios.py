"""Two nodes serve the same accounts, and clients ask for current and past balances."""
from lib.event_streams import balance_of, event, field, insist, read_log, start_store, write, write_many
from lib.evidence import happened
from lib.faults import crash
from lib.requests import ask_all, describe, text
from sim import check, client, gather, heal, net, random, scenario, sleep, start, uniform

NODES = ["n1", "n2"]


def difficulty(events, account):
    """Says what a replay of these events has to cope with."""
    if len(events) > 20:
        return " `read_stream` returns them in pages, and the second page starts at revision 20."
    others = [each["type"] for each in events if each["type"] not in ("Deposited", "Withdrawn")]
    negative = [count for count in range(len(events)) if balance_of(events[: count + 1], account) < 0]
    notes = [f" The balance is negative after revision {revision}." for revision in negative[:1]]
    return "".join(notes) + (f" They include {' and '.join(others)}." if others else "")


def expect(name, op, log):
    account, until = op.request["account"], op.request.get("until")
    events = [each for each in log if each["stream"] == account and (until is None or each["revision"] <= until)]
    right = balance_of(events, account)
    reason = f"{describe(op)} got {text(op.body)}. Expected: {right}, from a replay of {len(events)} event(s)."
    ok = field(op, "balance") == right
    check(name, ok, "" if ok else reason + difficulty(events, account), witness=op)


async def compare(caller, account):
    one, two = await ask_all(caller, NODES, {"type": "balance", "account": account})
    reason = f"At {one.done_at:,.0f} ms, n1 gave {text(one.body)} for {account}, but n2 gave {text(two.body)}."
    check("same-on-all-nodes", one.body is None or field(one, "balance") == field(two, "balance"), reason, [one, two])
    log = await read_log(caller)
    for op in [one, two]:
        expect("right-balance", op, log)


@scenario("Two nodes change the same account", checks=["same-on-all-nodes", "right-balance"])
async def two_nodes():
    caller = start_store(2)
    await caller.call("n1", {"type": "deposit", "account": "account-1", "amount": 50})
    await caller.call("n2", {"type": "deposit", "account": "account-1", "amount": 30})
    await compare(caller, "account-1")
    await caller.call("n1", {"type": "withdraw", "account": "account-1", "amount": 15})
    await compare(caller, "account-1")
    happened(ok_operations=5)


def past_event():
    kind = random.choice(["Deposited", "Deposited", "Withdrawn"])
    return event(kind, amount=random.randint(1, 99))


@scenario("Long, short and empty streams, with other types of events", checks=["right-balance", "past-balance"])
async def long_streams():
    caller = start_store(1)
    await write(caller, "account-1", [past_event()])
    await write(caller, "account-2", [past_event() for _ in range(20)])
    await write(caller, "account-3", [past_event() for _ in range(45)])
    others = [event("LimitChanged", amount=500), event("OwnerMoved", city="Porto")]
    await write(caller, "account-4", [past_event(), *others, event("Withdrawn", amount=300), past_event()])
    log = await read_log(caller)
    queries = [{"type": "balance", "account": f"account-{number}"} for number in [1, 4, 3, 3, 2, 5]]
    for op in await gather(*[caller.call("n1", query) for query in queries]):
        expect("right-balance", op, log)
    for number, until in [(3, 7), (3, 0), (3, 19), (3, 20), (3, 43), (3, 44), (3, 90), (4, 3), (5, 0)]:
        query = {"type": "balance", "account": f"account-{number}", "until": until}
        expect("past-balance", await caller.call("n1", query), log)
    expect("right-balance", await caller.call("n1", queries[2]), log)
    happened(operations=16)


async def bank(caller):
    for _ in range(10):
        body = {"type": random.choice(["deposit", "withdraw", "balance"]), "account": f"account-{random.randint(1, 2)}"}
        if body["type"] != "balance":
            body["amount"] = random.randint(1, 99)
        await insist(caller, random.choice(NODES), body, timeout=300)


@scenario("Messages are lost, and a node and the store crash", checks=["same-on-all-nodes", "right-balance"])
async def crashes():
    caller = start_store(2, uniform(1, 20))
    net.loss(1, 10, everywhere=True)
    load = start(gather(*[bank(client()) for _ in range(3)]))
    for name in ["n1", "store"]:
        await sleep(random.randint(100, 300))
        await crash(name, 100)
    await load
    await heal(500)  # An open append is repeated within 200 ms.
    for account in ["account-1", "account-2"]:
        await compare(caller, account)
    happened(kills=2, ok_operations=15)


@scenario("A stream has more than a thousand events", checks=["right-balance"], seeds=1)
async def very_long_stream():
    caller, amounts = start_store(1), [random.randint(1, 10**9) for _ in range(random.randint(1021, 1050))]
    await write_many(caller, "account-1", [event("Deposited", amount=amount) for amount in amounts])
    op = await caller.call("n1", {"type": "balance", "account": "account-1"}, timeout=30_000)
    reason = f"{describe(op)} got {text(op.body)}. Expected: {sum(amounts)}, from a replay of {len(amounts):,} events."
    check("right-balance", field(op, "balance") == sum(amounts), reason, witness=op)
    happened(operations=2)


@scenario("Queries repeat and overlap, while equal events arrive", checks=["right-balance", "past-balance"], seeds=1)
async def growing():
    caller, amount = start_store(1), random.randint(10**12, 10**13)
    for kind in ["Deposited", "Deposited", "Withdrawn", "Withdrawn", "Withdrawn"]:
        for name, until in [("right-balance", None), ("past-balance", 3)]:
            query = {"type": "balance", "account": f"account-{until or 1}", "until": until}
            earlier = start(caller.call("n1", query))
            await sleep(12)  # The earlier query's first page is on its way back.
            await write(caller, query["account"], [event(kind, amount=amount)])
            expect(name, await caller.call("n1", query), await read_log(caller))
            await earlier
    happened(operations=10)
