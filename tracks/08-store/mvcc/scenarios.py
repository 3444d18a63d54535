"""Transactions stay open while others commit and while the garbage is collected."""
from lib.cluster_hunts import adversary_hunt
from lib.evidence import happened
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, kill, latest_event, restart, state
from lib.raft_logs import LoneFollower, wait_for_agreement
from lib.requests import describe
from lib.staged import check_stage
from lib.store_clusters import VersionCluster
from lib.store_models import VersionModel
from lib.stores import error, expect, read_ok, start_store
from sim import check, client, clock, gather, heal, net, now, random, scenario, sleep, start

MAX_WAIT_MS = 1000
COMMIT_OK = {"type": "commit_ok"}


class Session:
    """A client of one node. It names a transaction by the operation that began it."""

    def __init__(self, name="n1"):
        self.user, self.name = client(), name

    async def begin(self):
        return await self.user.call(self.name, {"type": "begin"})

    async def send(self, txn, kind, **fields):
        return await self.user.call(self.name, {"type": kind, "start": txn.body["start"] if txn.ok else 0, **fields})

    async def put(self, **writes):
        op = await self.send(await self.begin(), "commit", writes=writes)
        expect("conflicts", op, COMMIT_OK, "Nobody else has committed since this transaction began.")

    async def expect_snapshot(self, txn, **values):
        for key, value in values.items():
            context = f"The transaction began at {txn.sent_at:,.0f} ms, and reads the values of that moment."
            expect("stable-snapshot", await self.send(txn, "read", key=key), read_ok(value), context)

    async def collect(self, **most):
        """Afterwards, each of these keys has at most so many versions. With 0, the key must be gone."""
        op = await self.user.call(self.name, {"type": "gc"})
        expect("few-versions", op, {"type": "gc_ok"})
        for key, count in most.items():
            found = state(self.name).get("versions", {}).get(key)
            reason = f"After {describe(op)}, the key {key} has the versions {found} "
            reason += f"(expected: at most {count})." if count else "(expected: the key is gone)."
            check("few-versions", found is None or 0 < len(found) <= count, reason, op)


async def judge_replicas(raft):
    leader = await wait_for_agreement(raft)
    for name in raft.others(leader):
        for field, words in [("open", "open transactions"), ("versions", "versions")]:
            found, expected = state(name).get(field), state(leader).get(field)
            reason = f"At {now():,.0f} ms, {name} has the {words} {found}, but the leader {leader} has {expected}."
            check("same-state", found == expected, reason, latest_event())


@scenario("Two transactions sell the same ticket", checks=["conflicts"], seeds=1)
async def lost_update():
    await start_store()
    shop = Session()
    await shop.put(tickets=10)
    first, second = await shop.begin(), await shop.begin()
    for txn in [first, second]:
        await shop.send(txn, "read", key="tickets")
    expect("conflicts", await shop.send(second, "commit", writes={"tickets": 9}), COMMIT_OK, "This is the first commit.")
    context = "Both transactions read 10, and the other one has committed 9."
    expect("conflicts", await shop.send(first, "commit", writes={"tickets": 9}), error(30), context)


@scenario("Commits with several keys, new keys and deletes", checks=["conflicts", "stable-snapshot", "few-versions"], seeds=1)
async def conflicts():
    await start_store()
    shop = Session()
    await shop.put(same=1, deleted=1, quiet=1, spare=1)
    txns = [await shop.begin() for _ in range(6)]
    await shop.put(same=1, deleted=None, new=1, brief=1)
    await shop.put(brief=None)
    await shop.collect()
    for txn, key in zip(txns, ["same", "deleted", "new", "brief"]):
        op = await shop.send(txn, "commit", writes={"quiet": 9, key: 9, "spare": 9})
        expect("conflicts", op, error(30), f"Another transaction has written the key {key} since this one began.")
    await shop.expect_snapshot(txns[4], same=1, deleted=1, new=None)
    context = "Since this transaction began, no commit that writes one of its keys has succeeded."
    expect("conflicts", await shop.send(txns[4], "commit", writes={"quiet": 2, "other": 2}), COMMIT_OK, context)
    expect("conflicts", await shop.send(txns[5], "commit", writes={}), COMMIT_OK, "This transaction writes nothing.")
    await shop.expect_snapshot(await shop.begin(), quiet=2, other=2, spare=1, deleted=None)


@scenario("Two reports stay open during garbage collection", checks=["conflicts", "stable-snapshot", "few-versions"], seeds=1)
async def reports():
    await start_store()
    shop = Session()
    await shop.collect()
    await shop.put(tea=1, milk=1, rice=1, salt=1, oil=1)
    await shop.put(tea=2, milk=None, salt=0, oil=None)
    early = await shop.begin()
    await shop.put(tea=3, rice=None, oil=2)
    late = await shop.begin()
    await shop.put(tea=4)
    await shop.collect(tea=3, milk=0, rice=2, salt=1, oil=1)
    await shop.expect_snapshot(early, tea=2, milk=None, rice=1, salt=0, oil=None)
    await shop.send(early, "commit", writes={})
    await shop.collect(tea=2, rice=0)
    await shop.expect_snapshot(late, tea=3, rice=None, oil=2)
    await shop.send(late, "commit", writes={})
    await shop.put(milk=5)
    await shop.collect(tea=1, milk=1)
    await shop.expect_snapshot(await shop.begin(), tea=4, milk=5, salt=0)


@scenario("Transactions are forgotten, and a node replays its log", checks=["conflicts", "stable-snapshot", "few-versions", "same-state"], seeds=1)
async def overdue():
    raft, _ = await start_store()
    shop = Session()
    await shop.put(tea=1)
    forgotten = [await shop.begin(), await shop.begin()]
    await shop.put(tea=2)
    await sleep(100)
    report = await shop.begin()
    await shop.put(tea=3)
    await sleep(max(0, report.sent_at + MAX_WAIT_MS - 40 - now()))
    await shop.collect(tea=2)
    for txn in forgotten:
        context = f"This transaction began at {txn.sent_at:,.0f} ms, more than 1,000 ms before the last gc."
        expect("few-versions", await shop.send(txn, "read", key="tea"), error(14), context)
    # The report is now exactly as old as the limit allows.
    await sleep(max(0, report.sent_at + MAX_WAIT_MS - now()))
    await shop.collect(tea=2)
    await shop.expect_snapshot(report, tea=2)
    kill("n3")
    await sleep(20)
    restart("n3")
    await heal(2 * HEARTBEAT_MS)
    await judge_replicas(raft)
    await shop.collect(tea=1)


@scenario("A follower's clock is five seconds ahead", checks=["same-state"], seeds=1)
async def wrong_clock():
    raft, user = await start_store()
    clock.jump("n3", 5000)
    for kind in ["begin", "gc"]:
        await user.call("n1", {"type": kind})
    await judge_replicas(raft)


async def transfer_and_audit(session, end):
    while now() < end:
        txn, keys = await session.begin(), random.sample(["a", "b", "c"], 3)
        ops = [await session.send(txn, "read", key=key) for key in keys] if txn.ok else [txn]
        if not all(op.ok for op in ops):
            await sleep(30)
            continue
        values = [op.body["value"] or 0 for op in ops]
        reason = f"Transfers keep the total at 300, but {txn.client}'s transaction at {txn.sent_at:,.0f} ms read {values}."
        check("stable-snapshot", sum(values) == 300, reason, ops)
        await session.send(txn, "commit", writes={keys[0]: values[0] - 5, keys[1]: values[1] + 5})
        await session.user.call(session.name, {"type": "gc"})


@scenario("Transfers and garbage collection while the leader changes", checks=["conflicts", "stable-snapshot", "same-state"], seeds=1)
async def transfers():
    raft, _ = await start_store()
    await Session().put(a=100, b=100, c=100)
    load = start(gather(*[transfer_and_audit(Session(name), now() + 900) for name in raft.nodes]))
    await sleep(random.randint(150, 300))
    net.isolate("n1")
    await sleep(350)
    await heal(0)
    await load
    await judge_replicas(raft)
    happened(ok_operations=15, faults=1)


@scenario("A report outlasts many versions, among more than 100 keys", checks=["stable-snapshot", "few-versions"], seeds=1)
async def many_versions():
    follower, keys, begin = LoneFollower(), names(large()), {"type": "begin", "at": 0}
    batch, last = [], large(105)
    for number in range(1, last + 1):
        # Two commits write all keys. Then the report begins, at index 5, and only the first key keeps changing.
        batch += [begin] * (2 if number == 3 else 1)
        batch.append({"type": "commit", "start": len(batch), "writes": dict.fromkeys(keys if number < 3 else keys[:1], number)})
    await follower.append([*batch, {"type": "gc", "at": 0}], commit=len(batch) + 1)
    versions = state("n1").get("versions", {})
    for key in keys:
        found = [list(version) for version in versions.get(key, []) if version[0] <= 5]
        reason = f"n1 has {len(keys)} keys, and a report with start 5 is open. After a gc, the versions of {key} "
        reason += f"up to that start are {found} (expected: [[4, 2]])."
        if found != [[4, 2]]:
            return check("few-versions" if [4, 2] in found else "stable-snapshot", False, reason, latest_event())
    newest = versions[keys[0]][-1][1]
    reason = f"The last commit wrote {last} to {keys[0]}, but after a gc its newest value is {newest}."
    check("stable-snapshot", newest == last, reason, latest_event())
    check("few-versions", True)


@scenario("The leader's clock jumps back, and many transactions stay open", checks=["conflicts", "few-versions"], seeds=1)
async def unordered_times():
    follower, keys = LoneFollower(), names(large())
    times = [9000, 0, 4000, 3999] + [5000] * large(105)
    values = {key: [0, "", False, []][number % 4] for number, key in enumerate(keys)}
    batch = [{"type": "begin", "at": at} for at in times] + [{"type": "gc", "at": 5000}]
    await follower.append(batch, commit=len(batch))
    ended = sorted(set(range(1, len(times) + 1)) - set(state("n1").get("open", [])))
    reason = f"Transactions began with the times {times[:4]}, and {len(times) - 4} more with 5000. "
    check("few-versions", ended == [2, 4], reason + f"A gc at 5000 ended the starts {ended[:9]} (expected: [2, 4]).", latest_event())
    last, others = keys[-1], {key: values[key] for key in keys[:-1]}
    writes = [{last: values[last]}, dict.fromkeys(keys, 9), others] + [{last: 9}] * 12
    later = [{"type": "commit", "start": index, "writes": it} for index, it in enumerate(writes, 5)]
    later += [{"type": "gc", "at": 20_000}, {"type": "begin", "at": 0}]
    later += [{"type": "commit", "start": len(batch + later), "writes": {last: values[last]}}, {"type": "gc", "at": 0}]
    await follower.append(later, commit=len(batch + later), previous=(len(batch), 1))
    versions = state("n1").get("versions", {})
    for key, value in values.items():
        found = [version[1] for version in versions.get(key, [])]
        reason = "Only the commits of a 9 had conflicts. After a gc without open transactions, "
        reason += f"the versions of {key} on n1 have the values {found} (expected: {[value]})."
        check_stage("few-versions" if len(found) > 1 else "conflicts", found == [value], reason, latest_event())


model_hunt(VersionModel)
adversary_hunt(VersionCluster)
