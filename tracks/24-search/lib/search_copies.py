# A shard with three copies: writes, and the comparison of the copies with what was acknowledged.
from typing import Any

from lib.requests import describe, text
from lib.search_index import field, write_request
from sim import check, client, cluster, disks, gather, now, random, service, sleep, uniform

NODES = ["n1", "n2", "n3"]


class Shard:
    """Starts the copies. `kept` is the name of the check that acknowledged writes are on all in-sync copies."""

    def __init__(self, kept: str) -> None:
        service("lin-kv")
        cluster(nodes=3, latency=uniform(1, 20))
        disks.rules(sync_ms=5, crash="lost")
        self.kept, self.caller, self.auditor = kept, client(), client("auditor")
        self.acknowledged: dict[str, Any] = {}  # The newest acknowledged write of each document.
        self.ids: list[str] = []

    async def set_entry(self, primary: str = "n1", term: int = 1, in_sync: list[str] = NODES) -> None:
        entry = {"primary": primary, "term": term, "in_sync": in_sync, "version": 100 * term}
        await self.auditor.call("lin-kv", {"type": "write", "key": "shard", "value": entry})

    async def entry(self) -> dict:
        """The entry in lin-kv, with harmless values in the place of malformed ones."""
        value = field(await self.auditor.call("lin-kv", {"type": "read", "key": "shard"}), "value")
        value = value if isinstance(value, dict) else {}
        names = value.get("in_sync")
        in_sync = [name for name in NODES if isinstance(names, list) and name in names]
        return {"primary": value.get("primary"), "term": value.get("term"), "in_sync": in_sync}

    async def get(self, node: str, id: str) -> Any:
        return await self.auditor.call(node, {"type": "get", "id": id}, timeout=100)

    async def write(self, node: str, id: str, source: str | None, timeout: int = 1500, caller: Any = None) -> Any:
        """Indexes or deletes a document. After an acknowledgement, it looks for the write on the in-sync copies."""
        if id not in self.ids:
            self.ids.append(id)
        op = await (caller or self.caller).call(node, write_request(id, source), timeout=timeout)
        if op.ok:
            if id not in self.acknowledged or order(op) > order(self.acknowledged[id]):
                self.acknowledged[id] = op
            await self.audit([op])
        return op

    async def audit(self, writes: list | None = None, context: str = "") -> None:
        """Checks that each running in-sync copy has these writes, or later ones. Clients have no latency."""
        in_sync = (await self.entry())["in_sync"]
        writes = list(self.acknowledged.values()) if writes is None else writes
        await gather(*[self.look_for(write, name, context) for write in writes for name in in_sync])

    async def look_for(self, write: Any, name: str, context: str) -> None:
        op = await self.get(name, write.request["id"])
        same = order(op) == order(write) and field(op, "text") == write.request.get("text")
        if op.body is not None and not same and order(op) <= order(write):
            reason = f"{describe(write)} was acknowledged at {write.done_at:,.0f} ms. {context}At {op.sent_at:,.0f} ms, "
            reason += f"lin-kv listed {name} as in sync, but {name} had {content(op)} (expected: that write or a later one)."
            check(self.kept, False, reason, witness=[write, op])
        else:
            check(self.kept, True)

    async def expect_equal(self, name: str) -> None:
        """Checks that all three copies have the same version of each document."""
        for id in self.ids:
            ops = await gather(*[self.get(node, id) for node in NODES])
            ok = all(op.ok and content(op) == content(ops[0]) for op in ops)
            copies = "; ".join([f"{op.node} has {content(op)}" for op in ops])
            check(name, ok, f"At {now():,.0f} ms, after all faults, the copies of {id} differ: {copies}.", witness=ops)

    async def load(self, until: int) -> None:
        """A client writes to four documents. It tries another node after a failure."""
        caller, node = client(), "n1"
        while now() < until:
            source = None if random.randrange(4) == 0 else f"price {random.randrange(1000)}"
            op = await self.write(node, f"d{random.randrange(4)}", source, 600, caller)
            node = node if op.ok else random.choice(NODES)
            await sleep(random.randint(20, 200))


def order(op: Any) -> tuple[int, int]:
    """The primary term and the sequence number in a response."""
    term, seq_no = field(op, "_primary_term"), field(op, "_seq_no")
    return (term, seq_no) if isinstance(term, int) and isinstance(seq_no, int) else (0, 0)


def content(op: Any) -> str:
    """The response to a get in words: '"price 7" (term 1, seq_no 4)'."""
    if not op.ok:
        return f"an unknown text ({text(op.body)})"
    if field(op, "_seq_no") is None:
        return "no such document"
    source = "a tombstone" if field(op, "text") is None else f"\"{field(op, 'text')}\""
    return f"{source} (term {field(op, '_primary_term')}, seq_no {field(op, '_seq_no')})"


def operation(id: str, source: str | None, seq_no: int, term: int = 1) -> dict:
    return {"id": id, "text": source, "seq_no": seq_no, "term": term}


def replicate_request(id: str, source: str | None, seq_no: int, term: int = 1) -> dict:
    return {"type": "replicate", "term": term, "op": operation(id, source, seq_no, term)}
