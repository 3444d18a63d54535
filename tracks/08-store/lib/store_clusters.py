# The clusters that the adversary attacks in the tasks on the store. Only a store with sessions tolerates copies of requests.
from typing import Any

from lib.cluster_hunts import ALL_FAULTS, HuntedCluster
from lib.node_model import FOLLOWS_LESSON, one_in
from lib.raft import latest_event, state
from lib.raft_logs import wait_for_agreement
from lib.store_sessions import SessionLoad, numbered
from lib.store_transactions import get, txn
from lib.stores import append, cas, read, write
from sim import check, clock, fault, gather, random, sleep

DRIFT_PPM = 50_000


class StoreCluster(HuntedCluster):
    contract = ALL_FAULTS.but(duplicates=None, late_ms=0, jump_ms=60_000)
    rules, rule_names = "lib/store_invariants.py", ["same_store_at_each_index"]

    def key(self) -> int:
        """Keys keep changing, so that they are sometimes missing, and their histories stay short."""
        return self.count // 12

    async def write(self, node: str) -> bool:
        value = self.fresh_number()
        key = f"k{self.key()}"
        return (await self.call(node, cas(key, value - 1, value) if one_in(4) else write(key, value))).ok

    async def read(self, node: str) -> None:
        await self.call(node, read(f"k{self.key()}"))

    async def finish(self) -> bool:
        """Returns whether any request has succeeded. Without one, a checker has no verdict, and `expect_service` decides."""
        leader = await wait_for_agreement(self.raft)
        await self.read(leader)
        await self.write(leader)
        await self.read(leader)
        return any(op.ok for op in self.ops)

    async def judge(self) -> None:
        if await self.finish():
            check.lin_kv(FOLLOWS_LESSON, self.ops)

    async def use(self, node: str) -> Any:
        """Sends each kind of request for a new key. Returns the first operation that fails, or else the last one."""
        key = f"last{self.fresh_number()}"
        op = await self.ask(node, write(key, "a"))
        for body in [read(key), cas(key, "a", "b"), append(key, "c")]:
            if op.ok:
                op = await self.ask(node, body)
        return op

    async def expect_service(self) -> None:
        await self.must_succeed(self.use)


class ForwardingCluster(StoreCluster):
    async def expect_service(self) -> None:
        await gather(*[self.must_succeed(self.use, node) for node in self.nodes])


class SessionCluster(HuntedCluster):
    sizes = [3]
    rules, rule_names = "lib/store_invariants.py", ["same_store_at_each_index", "same_sessions_at_each_index"]

    def __init__(self) -> None:
        super().__init__()
        self.load = SessionLoad(self.nodes)

    async def judge(self) -> None:
        await self.load.judge(FOLLOWS_LESSON)

    async def expect_service(self) -> None:
        """One of the sessions goes on."""
        user = random.choice(self.load.users)
        seq = len([op for op in self.load.ops if op.client == user.name and op.events])
        appended = await self.must_serve(numbered(user, seq + 1, append("x", "last")))
        if appended.ok:
            await self.must_serve(numbered(user, seq + 2, read("x")))


class ReadingCluster(StoreCluster):
    def __init__(self) -> None:
        super().__init__()
        for name in self.nodes:
            # A slow node takes longer to apply an entry than to confirm its leadership.
            fault.slow(name, random.choice([4, 100]))


class FollowerCluster(ReadingCluster):
    async def expect_service(self) -> None:
        last = await self.must_succeed(self.use)
        if last.ok:
            await gather(*[self.must_serve(read(last.request["key"]), node) for node in self.nodes])


class LeasingCluster(ReadingCluster):
    def __init__(self) -> None:
        super().__init__()
        for name in self.nodes:
            clock.drift(name, random.choice([-DRIFT_PPM, DRIFT_PPM]))

    async def write(self, node: str) -> bool:
        if one_in(6):
            await self.callers.call(node, {"type": "transfer", "target": random.choice(self.raft.others(node))}, timeout=20)
        return await super().write(node)


class TransactionCluster(StoreCluster):
    def reads(self, count: int) -> list:
        return [get(f"k{self.key() + random.randint(0, 1)}") for _ in range(count)]

    async def write(self, node: str) -> bool:
        steps = [["append", key, self.fresh_number()] for _, key, _ in self.reads(random.randint(1, 2))] + self.reads(random.randint(0, 2))
        return (await self.call(node, txn(*random.sample(steps, len(steps))))).ok

    async def read(self, node: str) -> None:
        await self.call(node, txn(*self.reads(random.randint(1, 4))))

    async def judge(self) -> None:
        if await self.finish():
            check.txn_list_append(FOLLOWS_LESSON, self.ops)

    async def use(self, node: str) -> Any:
        key = f"k{self.key()}"
        op = await self.ask(node, txn(["append", key, self.fresh_number()]))
        return await self.ask(node, txn(get(key))) if op.ok else op


class VersionCluster(HuntedCluster):
    contract = StoreCluster.contract
    rules, rule_names = "lib/store_invariants.py", ["same_versions_at_each_index"]

    async def write(self, node: str) -> bool:
        op = await self.call(node, {"type": "begin"})
        if op.ok and not one_in(5):
            writes = {random.choice("ab"): random.choice([None, self.fresh_number()])}
            op = await self.call(node, {"type": "commit", "start": op.body["start"], "writes": writes})
        return op.ok

    async def read(self, node: str) -> None:
        await self.call(node, {"type": "gc"})

    async def transact(self, node: str) -> Any:
        """Returns the first operation that fails, or else the commit."""
        begin = await self.ask(node, {"type": "begin"})
        if not begin.ok:
            return begin
        op = await self.ask(node, {**read("a"), "start": begin.body["start"]})
        commit = {"type": "commit", "start": begin.body["start"], "writes": {"a": self.fresh_number()}}
        return await self.ask(node, commit) if op.ok else op

    async def expect_service(self) -> None:
        await self.must_succeed(self.transact)
        await self.must_serve({"type": "gc"})


class AvailableCluster(HuntedCluster):
    contract, sizes = ALL_FAULTS.but(outages=["partition", "link", "one-way", "pause"], crashes=[]), [3]
    rules, rule_names = "lib/store_invariants.py", ["stamps_decide_the_values"]

    async def write(self, node: str) -> bool:
        steps = [random.choice([get(key), ["w", key, self.fresh_number()]]) for key in random.choices(["a", "b", "c"], k=3)]
        return (await self.call(node, {**txn(*steps), "abort": one_in(5)})).ok

    async def judge(self) -> None:
        await self.call("n1", txn(["w", "d", self.fresh_number()]))
        await self.call("n1", txn(*[get(key) for key in "abcd"]))
        check.txn_rw_register(FOLLOWS_LESSON, self.ops, models=["read-committed"])
        await sleep(600)  # The given code repeats a message every 200 ms.
        stores = {name: state(name).get("store") for name in self.nodes}
        reason = f"600 ms after all faults, the nodes held {stores} (expected: the same values)."
        check(FOLLOWS_LESSON, all(store == stores["n1"] for store in stores.values()), reason, latest_event())

    async def expect_service(self) -> None:
        for node in self.nodes:
            await self.must_serve(txn(["w", "d", self.fresh_number()]), node)
            await self.must_serve(txn(get("d")), node)
