"""Clients call methods of n1. The checks compare the responses, the access log and the quotas."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import open_loop
from lib.staged import check_stage
from sim import client, cluster, exponential, fault, heal, random, scenario, sleep, trace, view

CHECKS = ["right-status", "one-log-entry", "quota"]
TOKENS = {"kim": "Bearer k1", "lee": "Bearer k2"}
PRICES = {"tea": 4, "milk": 2, "rice": 3, "salt": 1, "oil": 6}


def setup():
    cluster(nodes=1, clients=exponential(3))
    return client()


def state(field):
    return (view("n1") or {"access_log": [], "used": {}})[field]


async def send(caller, user, **fields):
    return await caller.call("n1", {"type": "call", "method": "price", "user": user, "authorization": TOKENS[user], **fields})


def outcome(op):
    errors = [error["message"] for error in trace.errors() if error["at"] >= op.sent_at]
    if op.body is None:
        return f"no response, because of the exception {errors[0]}" if errors else "no response"
    return f"{op.body.get('status')}" + (f" with the value {op.body.get('value')}" if op.ok else "")


def matches(entry, expected):
    """Whether a log entry is right. `now()` counts whole ms, so a duration can be off by one."""
    return any([entry == {**expected, "ms": expected["ms"] + error} for error in (-1, 0, 1)])


async def call(caller, what, status, attempts, user="kim", value=None, **fields):
    """Makes a call that must get `status`, after so many `attempts` have reached the handler."""
    logged, used = len(state("access_log")), state("used").get(user, 0)
    op = await send(caller, user, **fields)
    where = f"{caller.name}'s call as {user} at {op.sent_at:,.0f} ms ({what})"
    expected = f"OK with the value {value or PRICES[fields['item']]}" if status == "OK" else status
    reason = f"{where} got {outcome(op)} (expected: {expected})."
    if "authorization" in fields and status != "OK":
        check_stage("authenticated", not op.ok, reason, op)
    charged = state("used").get(user, 0) - used
    if op.body is not None:
        check_stage("quota", charged == attempts, f"{where} used {charged} of the quota (expected: {attempts}).", op)
    check_stage("right-status", outcome(op) == expected, reason, op)
    entries = state("access_log")[logged:]
    ms = attempts * 10 if op.request["method"] == "price" else 0
    wanted = [] if op.request["method"] == "health" else [{"user": user, "status": status, "ms": ms}]
    ok = len(entries) == len(wanted) and all([matches(entry, wanted[0]) for entry in entries])
    check_stage("one-log-entry", ok, f"For {where}, n1 logged {entries or 'nothing'} (expected: {wanted or 'nothing'}).", op)


@scenario("A stranger asks for Kim's balance", checks=CHECKS + ["authenticated"])
async def stranger():
    intruder, kim = setup(), client()
    await call(intruder, "with a wrong token", "UNAUTHENTICATED", 0, method="balance", authorization="Bearer guess")
    await call(kim, "with the right token", "OK", 1, value=100, method="balance")
    await call(intruder, "with Lee's token, for cached data", "UNAUTHENTICATED", 0, method="balance", authorization=TOKENS["lee"])
    await call(intruder, "to `health`, which has an empty chain", "OK", 0, value="serving", method="health", authorization="")
    happened(operations=4)


@scenario("A handler and an interceptor raise exceptions", checks=CHECKS + ["authenticated"])
async def exceptions():
    caller = setup()
    await call(caller, "with a token that makes `authenticate` raise", "UNKNOWN", 0, item="tea", authorization="k1")
    await call(caller, "for an item that makes the handler raise", "UNKNOWN", 1, item="gold")
    await call(caller, "with a number as its token", "UNKNOWN", 0, item="tea", authorization=7)
    await call(caller, "after the exceptions", "OK", 1, item="tea")
    happened(operations=4)


@scenario("Retries and cached responses meet the quota", checks=CHECKS)
async def retries():
    caller = setup()
    first, second, third = random.sample(list(PRICES), 3)
    await call(caller, "whose first attempt fails", "OK", 2, item=first, failures=1)
    await call(caller, "for a cached item", "OK", 0, item=first)
    await call(caller, "whose two attempts fail", "UNAVAILABLE", 2, item=second, failures=2)
    await call(caller, "whose second attempt exceeds the quota", "RESOURCE_EXHAUSTED", 1, item=third, failures=1)
    await call(caller, "for a cached item, with no quota left", "OK", 0, item=first)
    await call(caller, "by another user", "OK", 1, "lee", item=third)
    happened(operations=6)


@scenario("Calls overlap inside the chain", checks=CHECKS)
async def overlapping():
    caller = setup()
    plans = [("kim", "tea", 90, 1), ("lee", "milk", random.randint(50, 70), 1), ("kim", "rice", 30, 0), ("lee", "oil", 10, 0)]
    ops = await open_loop(4, 15, lambda i: send(caller, plans[i][0], item=plans[i][1], ms=plans[i][2], failures=plans[i][3]))
    entries = state("access_log")
    for op, (user, item, ms, failures) in zip(ops, plans):
        where = f"{caller.name}'s call for {item} at {op.sent_at:,.0f} ms overlapped with others"
        expected = f"OK with the value {PRICES[item]}"
        check_stage("right-status", outcome(op) == expected, f"{where}, and got {outcome(op)} (expected: {expected}).", op)
        wanted = {"user": user, "status": "OK", "ms": ms * (1 + failures)}
        found = len([entry for entry in entries if matches(entry, wanted)])
        check_stage("one-log-entry", found == 1, f"{where}. n1 logged {entries} (expected: one entry {wanted}).", op)
    reason = f"Three attempts of each user should have reached the handler, but n1 counted {state('used')}."
    check_stage("quota", state("used") == {"kim": 3, "lee": 3}, reason, ops)
    happened(operations=4)


@scenario("Kim makes over 100 calls, the first takes a minute, and failures repeat", checks=CHECKS + ["authenticated"], seeds=1)
async def many_calls():
    caller, count, ms = setup(), large(), random.randint(66_000, 70_000)
    await send(caller, "kim", item="tea", ms=ms)
    await sleep(ms)
    ops = await open_loop(count - 1, 1, lambda _: send(caller, "kim", item="tea"))
    entries, wanted = state("access_log"), {"user": "kim", "status": "OK", "ms": ms}
    reason = f"After {count} calls, the log had {len(entries)} entries, and began with {entries[:1]} (expected: {count}, and {wanted})."
    check_stage("one-log-entry", len(entries) == count and matches(entries[0], wanted), reason, ops[-1])
    fault.kill("n1")
    await heal(10)
    for _ in range(6):
        await call(caller, "with a wrong token", "UNAUTHENTICATED", 0, "lee", item="tea", authorization="Bearer guess")
        for token in ["", None]:
            await call(caller, "with a token that makes `authenticate` raise", "UNKNOWN", 0, "lee", item="tea", authorization=token)
    for _ in range(2):
        await call(caller, "that makes the handler raise a `TypeError`", "UNKNOWN", 1, "lee", item="tea", failures="none")
    await call(caller, "after many failed calls", "OK", 1, "lee", item="tea")
    happened(operations=count)
