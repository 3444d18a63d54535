# A shop for the tasks about caches: application servers, a database of prices, cache servers and a client.
from typing import Any

from lib.inputs import large, names
from lib.requests import describe, text
from sim import actor, actor_reply, check, client, cluster, constant, gather, net, now, sleep

LINK_MS = 5


class CacheServer:
    """An actor that stores `entries`: a value and its expiry time, by key."""

    def __init__(self, name: str) -> None:
        self.entries = {}
        actor(name, lambda msg: self.handle(msg))

    def handle(self, msg: dict) -> None:
        body = msg["body"]
        key, response = str(body.get("key")), {"type": f"{body['type']}_ok"}
        if body["type"] == "cache_set":
            ttl = body.get("ttl")
            self.entries[key] = (body.get("value"), now() + ttl if isinstance(ttl, (int, float)) else float("inf"))
        elif body["type"] == "cache_delete":
            self.entries.pop(key, None)
        else:
            value, expires = self.entries.get(key, (None, 0))
            response = {**response, "value": value if now() < expires else None}
        actor_reply(msg, response)


class Shop:
    """Starts the nodes and the database `db`, and records what the client does. `put` uses no value twice."""

    def __init__(self, nodes: int, db_ms: int = 30, workers: int = 64) -> None:
        self.nodes, self.caller = cluster(nodes=nodes, latency=constant(LINK_MS), workers=workers), client()
        self.histories, self.last_value, self.db_reads = {}, 99, 0
        self.gets, self.acknowledged = [], {}
        actor("db", lambda msg: self.serve(msg))
        for node in self.nodes:
            self.set_db_ms(node, db_ms)

    def set_db_ms(self, node: str, ms: int) -> None:
        """Sets a node's round trip to the database. The response is the slow part, so its value can be out of date."""
        net.link("db", node, constant(ms - LINK_MS))

    def new_value(self) -> int:
        self.last_value += 1
        return self.last_value

    def history(self, key: str) -> list:
        """The values that the database has had for this key, oldest first."""
        if key not in self.histories:
            self.histories[key] = [self.new_value()]
        return self.histories[key]

    def serve(self, msg: dict) -> None:
        history = self.history(str(msg["body"].get("key")))
        if msg["body"]["type"] == "write":
            history.append(msg["body"].get("value"))
            actor_reply(msg, {"type": "write_ok"})
        else:
            self.db_reads += 1
            actor_reply(msg, {"type": "read_ok", "value": history[-1]})

    async def get(self, node: str, key: str, may_fail: bool = False) -> Any:
        """Evaluates `right-values`, as `put` does."""
        op = await self.caller.call(node, {"type": "get", "key": key}, timeout=1500)
        if op.ok and op.body.get("value") in self.history(key):
            self.gets.append(op)
            check("right-values", True)
        elif op.ok or not may_fail:
            reason = f"{describe(op)} got {text(op.body)}, but the database has {self.history(key)[-1]}."
            check("right-values", False, reason, op)
        return op

    async def put(self, node: str, key: str, may_fail: bool = False) -> Any:
        history, value = self.history(key), self.new_value()
        op = await self.caller.call(node, {"type": "put", "key": key, "value": value}, timeout=1500)
        if op.ok and value in history:
            self.acknowledged[value] = op
        elif op.ok or not may_fail:
            problem = ", but the database doesn't have this value." if op.ok else " (expected: put_ok)."
            check("right-values", False, f"{describe(op)} got {text(op.body)}{problem}", op)
        return op

    async def rewrite(self, node: str, key: str, value: int) -> Any:
        """Puts a value that the key may have had before. No other put may run meanwhile."""
        op = await self.caller.call(node, {"type": "put", "key": key, "value": value}, timeout=1500)
        stored = self.history(key)[-1]
        reason = f"{describe(op)} got {text(op.body)}, and the database has {stored} (expected: put_ok and {value})."
        check("right-values", op.ok and stored == value, reason, op)
        return op

    async def expect_rewrites(self) -> None:
        """n1 and n2 write the same few values again and again, and read them. Similar keys must keep their values."""
        for node, value in zip("n1 n1 n2 n1 n1 n1 n2 n2 n1".split(), [7, 7, 0, 7, 0, 7, 0, 2**40, 7]):
            await sleep(20)  # A node may fill the cache after it has responded.
            put = await self.rewrite(node, "jam", value)
            op = await self.get(node, "jam")
            reason = f"After {describe(put)}, a get from {node} got {text(op.body)} (expected: value {value})."
            check("right-values", op.ok and op.body.get("value") == value, reason, [put, op])
        for key in ("Jam", "jam1", "jam" * 100, "jam" * 101):
            await self.get("n1", key)

    def judge_staleness(self, name: str, most_ms: int = 0, context: str = "") -> float:
        """Returns the longest time between an acknowledged put and the start of a get that missed it."""
        worst, witness = -1, []
        for get in self.gets:
            history = self.histories[get.request["key"]]
            for newer in history[history.index(get.body["value"]) + 1:]:
                put = self.acknowledged.get(newer) if newer != get.body["value"] else None
                if put and put.events[-1] < get.events[0] and get.sent_at - put.done_at > worst:
                    worst, witness = get.sent_at - put.done_at, [put, get]
        if witness and (most_ms == 0 or worst > most_ms):
            put, get = witness
            reason = f"{describe(get)} returned the old value {get.body['value']}, although {put.node} had "
            reason += f"acknowledged the new value {put.request['value']} at {put.done_at:,.0f} ms."
            check(name, False, f"{reason} {context}".rstrip(), witness)
        check(name, True)
        return max(worst, 0)

    async def expect_hit(self, name: str, node: str, key: str, why: str) -> None:
        """Gets a key that must come from a cache. No other get may run meanwhile."""
        before = self.db_reads
        op = await self.get(node, key)
        is_hit = self.db_reads == before
        check(name, is_hit, "" if is_hit else f"{describe(op)} caused a database read, although {why}.", op)

    async def expect_zero_hit(self, name: str, first: str, second: str) -> None:
        """Gets a product with the price 0 through two nodes. The second get must be a hit."""
        self.histories["sample"] = [0]
        await self.get(first, "sample")
        await sleep(20)  # A node may fill the cache after it has responded.
        why = f"{first} had just read this key. Its value is 0"
        await self.expect_hit(name, second, "sample", why)

    async def expect_many_hits(self, name: str, least: int = 130) -> list[str]:
        """Gets many keys through n1 at once, and returns them. The first and the last must then be hits."""
        keys = names(large(least), "item")
        await gather(*[self.get("n1", key) for key in keys])
        await sleep(20)
        for key in (keys[0], keys[-1]):
            await self.expect_hit(name, "n1", key, "n1 had just read this key, and the cache has room for all keys")
        return keys


def judge_time(name: str, op: Any, most_ms: int, situation: str) -> None:
    """The operation must succeed within so many ms."""
    if not op.ok or op.took() > most_ms:
        reason = f"{situation}, {describe(op)} got {text(op.body)} after {op.took():,.0f} ms "
        check(name, False, reason + f"(expected: a value within {most_ms} ms).", op)
    check(name, True)
