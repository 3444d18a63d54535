"""Regions split under load, and each node gets the logs of different regions in its own order."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import latest_event, state
from lib.replica_models import RegionModel
from lib.requests import describe, text
from lib.staged import check_stage
from lib.stores import append, expect, expect_store, read, write
from sim import activity, actor, actor_send, check, client, cluster, gather, now, random, scenario, sleep, trace, uniform

NODES = ["n1", "n2", "n3"]
OLD_EPOCH, OUTSIDE, SPLIT_OK = "EpochNotMatch", "KeyNotInRegion", "split_ok"


class Groups:
    """Plays the Raft groups. `lag(name, region)` is the time until a node learns of a committed entry."""

    def __init__(self):
        cluster(nodes=3, clients=uniform(0, 2))
        self.lengths, self.lag = {}, lambda name, region: 5
        actor("raft", self.commit)

    async def commit(self, msg):
        request = msg["body"]["request"]
        region = request["body"]["region"]
        self.lengths[region] = self.lengths.get(region, 0) + 1
        body = {"type": "committed", "region": region, "index": self.lengths[region], "request": request}
        await gather(*[self.deliver(name, body) for name in NODES])

    async def deliver(self, name, body):
        await sleep(self.lag(name, body["region"]))
        actor_send("raft", name, body)


class User:
    def __init__(self):
        self.client, self.seq = client(), 0

    async def send(self, region, epoch, body, again=False, name="n1", timeout=100):
        self.seq += not again
        request = {**body, "region": region, "epoch": epoch, "client": self.client.name, "seq": self.seq}
        return await self.client.call(name, request, timeout=timeout)


def split(key, new_id):
    return {"type": "split", "key": key, "new_id": new_id}


def judge_stores(context):
    first = state("n1").get("store", {})
    for name in NODES[1:]:
        found = state(name).get("store", {})
        for key in [key for key in {**first, **found} if first.get(key) != found.get(key)][:1]:
            reason = f"{context} At {now():,.0f} ms, the key {key} holds {repr(first.get(key))} on n1, "
            check("same-store", False, reason + f"but {repr(found.get(key))} on {name}.", latest_event())
    check("same-store", True)


@scenario("A write lands in the old log after a split", checks=["same-store"], seeds=1)
async def late_write():
    groups, first, second = Groups(), User(), User()
    await first.send(1, 1, write("tea", "3"))
    await second.send(1, 1, split("m", 2))
    groups.lag = lambda name, region: 50 if (name, region) == ("n2", 1) else 5
    await first.send(1, 1, write("tea", "4"))
    await second.send(2, 2, write("tea", "5"))
    await sleep(100)
    judge_stores("The write of 4 is in log 1 after the split, and the write of 5 is in log 2. n2 got log 2 first.")
    happened(operations=4)


@scenario("Splits, borders and old epochs", checks=["regions", "right-responses"], seeds=1)
async def borders():
    Groups()
    user, ranges = User(), {1: ["", "", 1]}
    for region, epoch, body, expected, changes in [
        (1, 1, write("tea", "3"), "write_ok", {}),
        (1, 1, split("t", 2), SPLIT_OK, {1: ["", "t", 2], 2: ["t", "", 2]}),
        (1, 1, split("c", 8), OLD_EPOCH, {}),
        (1, 1, write("milk", "9"), OLD_EPOCH, {}),
        (1, 1, read("tea"), OLD_EPOCH, {}),
        (1, 3, write("milk", "9"), OLD_EPOCH, {}),
        (1, 2, write("t", "9"), OUTSIDE, {}),
        (1, 2, read("tea"), OUTSIDE, {}),
        (2, 2, write("sugar", "9"), OUTSIDE, {}),
        (2, 2, write("t", "1"), "write_ok", {}),
        (2, 2, write("~", "1"), "write_ok", {}),
        (2, 2, split("t", 9), OUTSIDE, {}),
        (1, 2, split("t", 9), OUTSIDE, {}),
        (1, 2, split("c", 7), SPLIT_OK, {1: ["", "c", 3], 7: ["c", "t", 3]}),
        (7, 3, split("m", 4), SPLIT_OK, {7: ["c", "m", 4], 4: ["m", "t", 4]}),
        (2, 2, split("w", 5), SPLIT_OK, {2: ["t", "w", 3], 5: ["w", "", 3]}),
        (4, 4, write("rice", "1"), "write_ok", {}),
    ]:
        context = f"Region {region} has [start, end, epoch] {ranges[region]}."
        op = await user.send(region, epoch, body)
        found = op.body and op.body.get("name", op.body.get("type"))
        reason = f"{context} {describe(op)} got {found or 'no response'} (expected: {expected})."
        check_stage("right-responses", found == expected, reason, op)
        ranges.update(changes)
        found = {it.get("id"): [it.get("start"), it.get("end"), it.get("epoch")] for it in state("n1").get("regions", [])}
        reason = f"After {describe(op)}, n1's regions have [start, end, epoch] {found} (expected: {ranges})."
        check_stage("regions", found == ranges, reason, op)
    found, expected = state("n1").get("store"), {"tea": "3", "t": "1", "~": "1", "rice": "1"}
    reason = f"n1's store is {found} (expected: {expected})."
    check_stage("right-responses", found == expected, reason, op)
    happened(operations=17)


@scenario("Clients repeat their requests after splits", checks=["exactly-once"], seeds=1)
async def repeated():
    Groups()
    users, operator, keys = [User(), User()], User(), ["jam", "tea"]
    for region, key, retries in [(1, "m", [(1, 2), (2, 2)]), (2, "s", [(1, 2), (3, 3)])]:
        for user, name, (old, epoch) in zip(users, keys, [(1, region), (region, region)]):
            await user.send(old, epoch, append(name, "I"))
        await operator.send(region, region, split(key, region + 1))
        for user, name, (new, epoch) in zip(users, keys, retries):
            op = await user.send(new, epoch, append(name, "I"), again=True)
            context = f"This request has already run before region {region} was split."
            expect("exactly-once", op, {"type": "append_ok", "value": "I" * region}, context)
    happened(operations=10)


@scenario("One client uses both halves, and one log is late", checks=["same-store"], seeds=1)
async def both_halves():
    groups, user = Groups(), User()
    await user.send(1, 1, write("jam", "1"))
    await user.send(1, 1, split("m", 2))
    groups.lag = lambda name, region: 50 if (name, region) == ("n2", 1) else 5
    await user.send(1, 2, write("jam", "2"))
    await user.send(2, 2, write("tea", "3"))
    await sleep(100)
    context = "A client wrote to region 1, and then with a higher seq to region 2. n2 got log 2 first."
    judge_stores(context)
    happened(operations=4)


async def request(user, cache, body):
    """Repeats a request until it succeeds. `cache` holds the regions that the client has heard of."""
    for attempt in range(20):
        known = [it for it in cache if it["start"] <= body["key"] and (not it["end"] or body["key"] < it["end"])]
        region = max(known, key=lambda it: it["epoch"])
        op = await user.send(region["id"], region["epoch"], body, attempt > 0, random.choice(NODES), 50)
        for it in (op.body or {}).get("current_regions", []):
            if all(it.get(field) is not None for field in cache[0]):
                cache.append(it)
        if op.ok or (body["type"] == "split" and op.code == 0):
            break
    return op


@scenario("Appends and splits, with late logs and impatient clients", checks=["same-store", "exactly-once"])
async def under_load():
    groups, ops = Groups(), []
    groups.lag = lambda name, region: random.choice([5, 5, 10, 20, 70])

    async def work(bodies, pause):
        user, cache = User(), [{"id": 1, "start": "", "end": "", "epoch": 1}]
        for body in bodies:
            await sleep(pause)
            ops.append(await request(user, cache, body))

    appends = [[append(random.choice("abcdef"), f"{name}{i} ") for i in range(10)] for name in "xyz"]
    splits = [split(key, number) for number, key in enumerate(random.sample("bcdef", 4), 2)]
    await gather(work(splits, 50), *[work(bodies, 5) for bodies in appends])
    await sleep(100)
    judge_stores("All nodes have applied all logs.")
    for op in [op for op in ops if op.request["type"] == "append"]:
        count = str(state("n1").get("store", {}).get(op.request["key"])).count(op.request["value"])
        reason = f"{describe(op)} got {text(op.body)}, and n1 has its text {count} times (expected: once)."
        check("exactly-once", count == 1 or (count == 0 and not op.ok), reason, op)
    happened(ok_operations=20)


@scenario("A request is repeated after more than 100 splits", checks=["exactly-once", "regions"], seeds=1)
async def many_regions():
    cluster(nodes=1)
    group, keys = client("raft"), sorted(names(large(105)), reverse=True)
    request = {**append("jam", "I"), "client": "c1", "seq": 1}
    log = [{**request, "epoch": 1}] + [{**split(key, epoch + 1), "epoch": epoch} for epoch, key in enumerate(keys, 1)]
    log.append({**request, "epoch": len(keys) + 1})
    # The first entry arrives last, so n1 applies them all in one go. No client waits at n1.
    for index in range(len(log), 0, -1):
        group.send("n1", {"type": "committed", "region": 1, "index": index, "request": {"dest": "n2", "body": log[index - 1]}})
    await sleep(5)
    count = len(state("n1").get("regions", []))
    reason = f"After {len(keys)} splits, n1 has {count} regions (expected: {len(keys) + 1})."
    check("regions", count == len(keys) + 1, reason, latest_event())
    expect_store("exactly-once", {"jam": "I"}, f"A client repeated its only append after {len(keys)} splits.")
    activity(trace.stats()["sent"] > len(keys), "Too few entries were committed.")


@scenario("More than 100 clients repeat a request in the new half", checks=["exactly-once", "right-responses"], seeds=1)
async def many_sessions():
    cluster(nodes=1)
    group, users, keys = client("raft"), names(large(105), "user"), ["", "Z", "k", "k10", "k9", "k90", "é"]
    appends = [{**append(user, "I"), "client": user, "seq": 0} for user in users]
    logs = {1: [{**body, "epoch": 1} for body in [*appends, split("k9", 2)]], 2: [{**body, "epoch": 2} for body in appends]}
    for region, log in logs.items():
        log += [{**append(key, str(region)), "client": "c1", "seq": seq, "epoch": 2} for seq, key in enumerate(keys)]
        for index, body in enumerate(log, 1):
            group.send("n1", {"type": "committed", "region": region, "index": index, "request": {"dest": "n2", "body": body}})
    await sleep(5)
    expect_store("exactly-once", dict.fromkeys(users, "I"), f"{len(users)} clients repeated their only append after a split.")
    context = f"After a split at k9, each half got an append of its ID to each of the keys {keys}."
    expect_store("right-responses", {key: "1" if key < "k9" else "2" for key in keys}, context)
    activity(trace.stats()["sent"] > len(users), "Too few entries were committed.")


model_hunt(RegionModel)
