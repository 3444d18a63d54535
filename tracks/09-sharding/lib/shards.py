# A sharded key-value store: its clients, a controller that moves shards, and the history of the shard map.
import hashlib

from lib.evidence import happened
from lib.requests import describe, text
from sim import check, client, cluster, constant, disks, exponential, gather, heal, net, now, random, service, sleep
from sim import start, trace

FIRST_MAP: dict = {"number": 1, "owners": ["n1", "n2", "n3"] * 4}
# KEYS[s] is a key of shard s.
KEYS = ["fig", "milk", "rye", "egg"]


def stable_hash(key: str) -> int:
    """The hash that the given code uses."""
    return int(hashlib.sha256(key.encode()).hexdigest()[:8], 16)


def stored_maps() -> list[tuple[dict, dict]]:
    """Every shard map that lin-kv has stored, in order, each with the message that brought it."""
    requests = {copy["event"]: message for message in trace.messages(dest="lin-kv") for copy in message["delivered"]}
    responses = trace.messages(src="lin-kv")
    writes = [requests[each["cause"]] for each in responses if each["body"]["type"] in ("cas_ok", "write_ok")]
    return [(write["body"].get("to", write["body"].get("value")), write) for write in writes]


class ShardedStore:
    """Starts the cluster, and records what clients do with it."""

    def __init__(self, nodes: int) -> None:
        self.nodes = cluster(nodes=nodes, latency=constant(5))
        service("lin-kv")
        disks.rules(sync_ms=2, crash="lost")
        self.idle, self.ops, self.appends = [], [], 0

    async def call(self, node: str, body: dict) -> None:
        caller = self.idle.pop() if self.idle else client()
        self.ops.append(await caller.call(node, body, timeout=2600))
        self.idle.append(caller)

    async def get(self, node: str, shard: int) -> None:
        await self.call(node, {"type": "get", "key": KEYS[shard]})

    async def append(self, node: str, shard: int) -> None:
        self.appends += 1
        await self.call(node, {"type": "append", "key": KEYS[shard], "value": f"[{self.appends}]"})

    async def load(self, nodes: list[str], shards: list[int], ms: int) -> None:
        """One client per node gets and appends for so many ms."""
        until = now() + ms

        async def work(node: str) -> None:
            while now() < until:
                shard = random.choice(shards)
                await (self.get(node, shard) if random.randrange(3) == 0 else self.append(node, shard))
                await sleep(random.randint(20, 100))

        await gather(*[work(node) for node in nodes])

    def judge_available(self, ops: list, why: str) -> None:
        for op in [op for op in ops if not op.ok][:1]:
            check("available", False, f"{describe(op)} got {text(op.body)}, although {why}.", op)
        check("available", True)

    async def judge(self, node: str, shards: list[int]) -> None:
        """Reads these shards once more, and evaluates `available` and `linearizable`."""
        await gather(*[self.get(node, shard) for shard in shards])
        reads = self.ops[-len(shards):]
        self.judge_available(reads, "every move should have been over by then")
        # A lost or repeated append gets its own message, which is easier to read than that of the general check.
        final = {read.request["key"]: read for read in reads if read.ok}
        for op in self.ops:
            read = final.get(op.request["key"])
            if read and op.ok and op.request["type"] == "append":
                value = str(read.body.get("value"))
                count = value.count(op.request["value"])
                if count != 1:
                    reason = f"{describe(op)} was acknowledged, but the final value {value}, "
                    reason += f"read at {read.sent_at:,.0f} ms, contains it {count} times (expected: once)."
                    check("linearizable", False, reason, [op, read])
        check.linearizable("linearizable", self.ops, model="kv")


class ShardMover:
    """A controller that the scenario plays. `ops` are its requests to the nodes."""

    def __init__(self) -> None:
        self.caller, self.ops = client("controller"), []
        self.number, self.owners = 1, list(FIRST_MAP["owners"])

    async def send(self, node: str, kind: str, shard: int, **fields: object) -> dict:
        body = {"type": kind, "shard": shard, "number": self.number + 1, **fields}
        op = await self.caller.call(node, body, timeout=200)
        self.ops.append(op)
        return op.body or {}

    async def publish(self, shard: int, target: str) -> None:
        self.number += 1
        self.owners[shard] = target
        value = {"number": self.number, "owners": self.owners}
        await self.caller.call("lin-kv", {"type": "write", "key": "shards", "value": value})

    async def move(self, shard: int, target: str, copy_ms: int = 20) -> None:
        frozen = await self.send(self.owners[shard], "freeze", shard)
        await sleep(copy_ms)
        await self.send(target, "install", shard, state=frozen.get("state"))
        await self.send(self.owners[shard], "drop", shard)
        await self.publish(shard, target)


async def append_during_move(store: ShardedStore, mover: ShardMover) -> None:
    """Shard 0 moves from n1 to n2. An append reaches n1 while the copy is on its way."""
    await store.append("n3", 0)
    moving = start(mover.move(0, "n2", copy_ms=60))
    await sleep(20)
    await store.append("n3", 0)
    await moving
    store.judge_available(store.ops, "the shard was frozen for only 60 ms")
    await store.judge("n3", [0])
    happened(operations=7)


async def retry_after_move(store: ShardedStore, mover: ShardMover) -> None:
    """n1 carries out an append, but its response is lost. The shard has moved to n2 when n3 retries."""
    net.cut_one_way("n1", "n3")
    appending = start(store.append("n3", 0))
    await sleep(50)
    await store.append("n2", 0)  # The owner must remember more than its latest response.
    await mover.move(0, "n2")
    await heal(0)
    await appending
    store.judge_available(store.ops, "messages were lost only briefly")
    await store.judge("n3", [0])
    happened(faults=1)


async def moves_under_load(store: ShardedStore, mover: ShardMover) -> None:
    """Two shards move five times. Messages are lost and duplicated, and old requests of the controller arrive again."""
    net.latency(exponential(10))
    net.loss(1, 20)
    net.duplicate(1, 5)
    load = start(store.load(store.nodes, [0, 1], 800))
    for _ in range(5):
        shard = random.randrange(2)
        await mover.move(shard, random.choice([node for node in store.nodes if node != mover.owners[shard]]))
        await sleep(120)
        old = random.choice(mover.ops)
        await mover.caller.call(old.node, old.request)
    await heal(0)
    await load
    await store.judge(random.choice(store.nodes), [0, 1])
    happened(operations=30)
