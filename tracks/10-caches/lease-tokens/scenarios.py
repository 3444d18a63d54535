"""The learner's code runs on the node `cache`. n1 waits long for the database, so its sets arrive late."""
from lib.caches import Shop, judge_time
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.requests import describe, open_loop, text
from lib.searches import never, precedes, successes
from lib.staged import check_stage
from lib.walks import take_steps, walk_hunt
from sim import check, cluster, fault, figure, heal, join, net, random, scenario, search, service, sleep, start, trace
from sim import uniform

CHECKS = ["no-stale-reads", "cached", "right-values"]
# The lease lasts 500 ms, the next attempt takes up to 60 ms, and the database 30 ms.
TAKEOVER_MS = 650


def setup(slow_ms):
    shop = Shop(3)
    join("cache")
    shop.set_db_ms("n1", slow_ms)
    return shop


async def judge_end(shop, context=""):
    await sleep(30)
    await shop.expect_hit("cached", "n2", "tea", "a node had just read this key, and should have had a valid lease" + context)
    shop.judge_staleness("no-stale-reads")


async def two_leases(restarts):
    """n1's old value reaches the cache server while n3 holds a newer lease."""
    shop = setup(200)
    shop.set_db_ms("n3", 200)
    start(shop.get("n1", "tea"))
    await sleep(20)
    await shop.put("n2", "tea")
    if restarts:
        # Both leases begin 5 ms after a start of the server, so tokens that come from `now()` are equal.
        await crash("cache", 20)
    await shop.get("n3", "tea")
    await judge_end(shop, ". n1's set with an old token came first")
    happened(operations=4)


@scenario("n2 changes a price while n1 is still reading the old one", checks=CHECKS, seeds=1)
async def stale_set():
    shop = setup(100)
    reading = start(shop.get("n1", "tea"))
    await sleep(20)
    await shop.put("n2", "tea")
    await reading
    await sleep(10)
    await shop.get("n3", "tea")
    await judge_end(shop)
    await shop.put("n2", "tea")  # This time the delete finds a value, and no lease.
    await shop.get("n3", "tea")
    await judge_end(shop)
    happened(operations=4)


@scenario("A free sample has the price 0", checks=["cached", "right-values"], seeds=1)
async def price_zero():
    await setup(100).expect_zero_hit("cached", "n2", "n3")
    happened(operations=2)


@scenario("The old value arrives while n3 holds a newer lease", checks=CHECKS, seeds=1)
async def newer_lease():
    await two_leases(restarts=False)


@scenario("The cache server restarts between two leases", checks=CHECKS, seeds=1)
async def restart():
    await two_leases(restarts=True)


@scenario("One key gets 200 leases, and a delete cancels each of them", checks=["no-stale-reads"], seeds=1)
async def many_leases():
    caller, grants = setup(100).caller, {}
    for _ in range(200):
        op = await caller.call("cache", {"type": "cache_get", "key": "tea"})
        token = (op.body or {}).get("token")
        first = op if token is None else grants.setdefault(str(token), op)
        reason = f"The leases at {first.sent_at:,.0f} and {op.sent_at:,.0f} ms both had the token {token}, "
        check("no-stale-reads", first is op, reason + "so the first reader could store its old value.", [first, op])
        await caller.call("cache", {"type": "cache_delete", "key": "tea"})
        await sleep(1)
    happened(operations=400)


@scenario("Sets arrive with a replaced token and with a used one", checks=["cached"], seeds=1)
async def old_tokens():
    caller = setup(100).caller

    async def call(kind, key):
        return await caller.call("cache", {"type": kind, "key": key})

    async def expect_after_set(grant, value, expected, situation):
        token = (grant.body or {}).get("token")
        caller.send("cache", {"type": "cache_set", "key": "tea", "value": value, "token": token})
        await sleep(10)
        await call("cache_delete", "rice")  # This must not affect the value or the lease of tea.
        op = await call("cache_get", "tea")
        reason = f"A set of the value {value} had the token from {grant.sent_at:,.0f} ms, {situation}. After it and a "
        reason += f"delete of another key, {describe(op)} got {text(op.body)} (expected: {expected[0]} {expected[1]})."
        check("cached", (op.body or {}).get(expected[0]) == expected[1], reason, [grant, op])

    expired = await call("cache_get", "tea")
    await sleep(520)
    current = await call("cache_get", "tea")
    await expect_after_set(expired, 100, ("wait", True), "whose expired lease should be replaced with a new token")
    await expect_after_set(current, 101, ("value", 101), "which was the current one")
    await expect_after_set(current, 102, ("value", 101), "whose lease had ended with the previous set")
    happened(operations=8)


@scenario("Three nodes miss the same key during a slow read", checks=["one-lease", "right-values"], seeds=1)
async def stampede():
    shop = setup(450)
    await open_loop(3, 20, lambda i: shop.get(shop.nodes[i], "tea"))
    reason = f"Gets within one lease caused {shop.db_reads} database reads (expected: 1)."
    check("one-lease", shop.db_reads == 1, reason, trace.messages(dest="db"))
    figure("database reads", shop.db_reads, at_most=1, optimum=1)
    happened(operations=3)


@scenario("n1 crashes while it holds a lease", checks=["survives-crash", "cached", "right-values"], seeds=1)
async def holder_crashes():
    shop = setup(100)
    start(shop.get("n1", "tea", may_fail=True))
    await sleep(20)
    fault.kill("n1")
    judge_time("survives-crash", await shop.get("n3", "rice", may_fail=True), 100, "While only tea had a lease")
    judge_time("survives-crash", await shop.get("n2", "tea", may_fail=True), TAKEOVER_MS, "After n1 had crashed")
    await sleep(30)
    await shop.expect_hit("cached", "n3", "tea", "n2 had just read this key and should have had a lease that replaced the expired one")
    happened(kills=1)


@scenario("Gets and puts race, messages are lost and duplicated, and the cache server restarts", checks=CHECKS)
async def races():
    shop = setup(100)
    for node in shop.nodes:
        net.link("db", node, uniform(5, 150))
    net.loss(1, 20)
    net.duplicate(1, 20)

    async def request(i):
        node, key = random.choice(shop.nodes), random.choice(["tea", "rice"])
        await (shop.put(node, key) if i % 4 == 3 else shop.get(node, key, may_fail=True))

    load = start(open_loop(40, 25, request))
    await sleep(random.randint(200, 600))
    await crash("cache", 50)
    await load
    await heal(TAKEOVER_MS)
    await shop.get("n3", "tea")
    await judge_end(shop)
    happened(operations=42, restarts=1)


@scenario("Many keys have a lease at the same time", checks=["cached"], seeds=1)
async def many_keys():
    caller, keys = setup(100).caller, names(large())
    grants = [await caller.call("cache", {"type": "cache_get", "key": key}) for key in keys]
    for value, key in enumerate(keys):
        token = (grants[value].body or {}).get("token")
        caller.send("cache", {"type": "cache_set", "key": key, "value": value, "token": token})
    await sleep(10)
    for value in (0, len(keys) - 1):
        op = await caller.call("cache", {"type": "cache_get", "key": keys[value]})
        reason = f"Each key had a get, and then a set with the returned token. Then {describe(op)} got {text(op.body)} "
        check("cached", (op.body or {}).get("value") == value, f"{reason}(expected: value {value}).", op)
    happened(operations=130)


@scenario("Three similar keys get leases, sets and deletes in random order", checks=["cached"], seeds=1)
async def random_calls():
    caller, expected, current, tokens, last = setup(100).caller, {}, {}, [0], {}
    for number in range(150):
        key, value = random.choice(["tea", "tea1", "Tea"]), random.choice([0, 7])
        token = random.choice([current.get(key, 0), random.choice(tokens[-4:])])
        body = random.choice([{"type": "cache_delete"}] + [{"type": "cache_set", "value": value, "token": token}] * 2)
        caller.send("cache", {**body, "key": key})
        last[key] = text(body)
        if body["type"] == "cache_delete":
            expected.pop(key, None)
        elif expected.get(key) == ("wait", True) and token == current[key]:
            expected[key] = ("value", value)
        await sleep(1)
        if number % 10 == 9:
            await sleep(520)
            expected = {key: state for key, state in expected.items() if state[0] == "value"}
        # After a pause, these gets replace all expired leases.
        for key in list(last) if number % 10 == 9 else [random.choice(list(last))]:
            op = await caller.call("cache", {"type": "cache_get", "key": key})
            field, wanted = expected.get(key, ("token", "of a new lease"))
            found = (op.body or {}).get(field)
            reason = f"{describe(op)} got {text(op.body)} (expected: {field} {wanted}). Its last set or delete was {last[key]}."
            check_stage("cached", found is not None if field == "token" else found == wanted, reason, op)
            if field == "token":
                expected[key], current[key] = ("wait", True), found
                tokens.append(found)
    happened(operations=150)


def stale_read(state):
    for put in successes(state, "put"):
        for get in successes(state, "get"):
            if precedes(put, get) and get["response"]["value"] != 7:
                reason = f"{put['node']} acknowledged the new value 7, but a later get from {get['node']} returned "
                return reason + f"{get['response']['value']} (expected: 7)."
    return None


def has_hit(state):
    return any([message["body"].get("value") is not None for message in state["sent"]])


@search("A slow reader races with a put, and one node restarts", crashes=1, remember=["cache_get_ok"])
def slow_reader_in_all_orders():
    cluster(nodes=2)
    join("cache")
    service("lin-kv", name="db")
    search.request("setup", "db", {"type": "write", "key": "tea", "value": 5}, first=True)
    search.request("c1", "n1", {"type": "get", "key": "tea"})
    search.request("c2", "n2", {"type": "put", "key": "tea", "value": 7})
    search.request("c2", "n2", {"type": "get", "key": "tea"})
    search.request("c2", "n2", {"type": "get", "key": "tea"})
    never("no-stale-reads", stale_read)
    reason = "In no order of events does n2 acknowledge the put."
    search.sometimes("right-values", lambda state: len(successes(state, "put")) > 0, reason)
    search.sometimes("cached", has_hit, "In no order of events does the cache server respond with a value.")


async def walk():
    caller, values, leases, grants = setup(100).caller, {}, {}, []
    keys = ["tea", "rice"][:random.randint(1, 2)]

    async def get(key):
        op, lease = await caller.call("cache", {"type": "cache_get", "key": key}), leases.get(key)
        found, age = op.body or {}, op.sent_at - lease.sent_at if lease else 1000
        got = f"{describe(op)} got {text(op.body)}"
        if key in values:
            reason = f"{got} (expected: value {values[key]}, which came with the key's current token)."
            check_stage("cached", found.get("value") == values[key], reason, op)
        elif found.get("value") is not None:
            check_stage("cached", False, f"{got} (expected: no value, as none came with a current token).", op)
        elif age < 498:
            reason = f"{got} (expected: wait True, because the lease from {lease.sent_at:,.0f} ms was running)."
            check_stage("one-lease", bool(found.get("wait")), reason, [lease, op])
        elif age > 502 or not found.get("wait"):
            check_stage("cached", found.get("token") is not None, f"{got} (expected: a new lease's token).", op)
            for old in [old for old in grants if old.request["key"] == key and text(old.body) == text(op.body)]:
                reason = f"{got}, as at {old.sent_at:,.0f} ms. So the earlier reader could store its old value."
                check_stage("no-stale-reads", False, reason, [old, op])
            if found.get("token") is not None:
                leases[key] = op
                grants.append(op)

    async def fill():
        for grant in random.choices(grants[-random.choice([1, 2, 6]):], k=1) if grants else []:
            key, value = grant.request["key"], random.randrange(4)
            caller.send("cache", {"type": "cache_set", "key": key, "value": value, "token": grant.body["token"]})
            if leases.get(key) is grant:
                values[key] = value
                del leases[key]
            await sleep(1)
            if random.randrange(2):
                await get(key)

    async def delete():
        key = random.choice(keys)
        if (await caller.call("cache", {"type": "cache_delete", "key": key})).ok:
            values.pop(key, None)
            leases.pop(key, None)

    async def restart_server():
        before = len(trace.crashes("cache"))
        await crash("cache", 20)
        if len(trace.crashes("cache")) > before:
            values.clear()
            leases.clear()

    steps = [lambda: get(random.choice(keys))] * 3 + [fill] * 3 + [delete] * 3 + [restart_server]
    await take_steps(200, steps + [lambda: sleep(random.choice([100, 250, 490, 510, 510, 5000]))] * 4)


WALK_CHECKS = ["no-stale-reads", "cached", "one-lease"]
walk_hunt("Gets, late sets, deletes, expiries and restarts come in random order", WALK_CHECKS, walk)
