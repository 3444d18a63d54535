# Numbered requests and large values for the project raft-store: the checks `once` and `disk`.
from typing import Any

from lib.elected import expect
from lib.outside import is_served, outcome
from lib.replicated_store import CAS_OK, Store, cas, error, holds, noise, read, write
from lib.requests import describe
from sim import check, client, disks, gather, now, random, sleep

DISK_BYTES = 32000


class Session:
    """A client that numbers its requests."""

    def __init__(self) -> None:
        self.caller, self.seq = client(), 0

    def number(self, body: dict) -> dict:
        self.seq += 1
        return {**body, "client": self.caller.name, "seq": self.seq}


class RetryStore(Store):
    async def count_under(self, faults: Any, clients: int, *loops: Any) -> None:
        """Each client counts up its own key with `cas`, and retries. A second execution would get error 22."""
        sessions = [Session() for _ in range(clients)]
        self.unjudged += [session.caller.name for session in sessions]
        for session in sessions:
            await self.serve(session.number(write(session.caller.name, 0)), session.caller)
        await self.serve(self.fresh("start"))
        unfinished = await self.during(faults, [*[self.count(session) for session in sessions], *loops])
        for session, attempts in zip(sessions, unfinished):
            name = session.caller.name
            last = await self.serve(attempts[-1].request, session.caller)
            self.expect_counted(last, attempts)
            context = f"Only {name} changes this key, and {describe(last)} was its last change."
            expect("once", await self.serve(read(name)), holds(last.request["to"]), context, [last])
        await self.read_all()

    async def count(self, session: Session) -> list:
        """Returns the attempts of the last request."""
        name, node, attempts, body = session.caller.name, random.choice(self.nodes), [], None
        while self.is_loaded or not attempts:
            if body is None:
                attempts, body = [], session.number(cas(name, session.seq - 1, session.seq))
            op = await self.call(node, body, 300, session.caller)
            if is_served(op):
                self.expect_counted(op, attempts)
                body = None
            else:
                node = random.choice(self.nodes)
            attempts.append(op)
            await sleep(random.randint(20, 120))
        return attempts

    def expect_counted(self, op: Any, attempts: list) -> None:
        if not op.ok:
            context = f"Only {op.client} changes this key, and the store had confirmed the value {op.request['from']}. "
            context += "So a request ran twice, or a confirmed write was lost:"
            expect("once", op, CAS_OK, context, [attempt for attempt in attempts if attempt.code != 11][-3:])
        check("once", True)

    async def plant_retry(self, key: Any) -> list:
        """One client's `cas` changes a key from 1 to 2, and another client changes it back."""
        self.unjudged.append(key)
        first, second = Session(), Session()
        await self.serve(first.number(write(key, 1)), first.caller)
        changed = await self.serve(first.number(cas(key, 1, 2)), first.caller)
        expect("once", changed, CAS_OK, "The key holds 1.")
        return [changed, await self.serve(second.number(write(key, 1)), second.caller)]

    async def retry_planted(self, planted: list) -> None:
        """Repeats the `cas` of `plant_retry` from another `src`."""
        changed, reverted = planted
        context = f"{describe(changed)} succeeded, and then {reverted.client} wrote 1 again. {self.context}"
        again = await self.serve(changed.request)
        expect("once", again, CAS_OK, f"{context} A retry must get the first result, but", planted)
        found = await self.serve(read(changed.request["key"]))
        expect("once", found, holds(1), f"{context} After a retry of the cas,", [*planted, again])

    async def repeat_requests(self) -> None:
        """Without faults: a plain retry, two copies at once, the retry of a refused `cas`, and a late copy."""
        await self.retry_planted(await self.plant_retry("tea"))
        one, other = Session(), Session()
        body = one.number(cas("tea", 1, 3))
        for op in await gather(self.serve(body, one.caller), self.serve(body)):
            expect("once", op, CAS_OK, "The key held 1, and two copies of one request arrived together.")
        refused = await self.serve(one.number(cas("tea", 4, 5)), one.caller)
        changed = await self.serve(other.number(write("tea", 4)), other.caller)
        context = f"{outcome(refused)}. A retry must get the same result, but"
        expect("once", await self.serve(refused.request), error(22), context, [refused, changed])
        expect("once", await self.serve(read("tea")), holds(4), f"After {describe(changed)},", [changed])
        newer = await self.serve(other.number(write("tea", 6)), other.caller)
        late = await self.caller.call(await self.leader(), changed.request, timeout=300)
        context = f"After {describe(newer)}, a late copy of the previous write arrived. Then"
        expect("once", await self.serve(read("tea")), holds(6), context, [newer, late])

    # The disk

    def filler(self) -> dict:
        """Four keys of 500 characters, and the few small keys of a scenario, stay below 4,000 bytes."""
        self.values += 1
        key = f"large-{self.values % 4}"
        if key not in self.unjudged:
            self.unjudged.append(key)
        return write(key, noise(500))

    async def fill(self, node: str, until_shrunk: bool) -> None:
        """Writes until the node crashes. 70 values exceed the disk budget, so the node has to free space on the way."""
        size = 0
        for _ in range(70):
            for body in (self.filler(), self.fresh("last")):
                if not is_served(await self.call(node, body, 300)):
                    return
            before, size = size, self.disk_bytes(node)
            if until_shrunk and size < before:
                return

    async def keep_filling(self) -> None:
        caller, node = client(), random.choice(self.nodes)
        while self.is_loaded:
            if not (await self.call(node, self.filler(), 300, caller)).ok:
                node = random.choice(self.nodes)
            await sleep(random.randint(10, 40))

    def disk_bytes(self, node: str) -> int:
        sizes = {name: len(content) for name, content in disks.files(node).items()}
        total = sum(sizes.values())
        if total > DISK_BYTES:
            largest = max(sizes, key=lambda name: sizes[name])
            reason = f"At {now():,.0f} ms, the files of {node} take {total:,} bytes (at most {DISK_BYTES:,}). "
            reason += f"The largest is {largest}, with {sizes[largest]:,}. The current data is less than 4,000 bytes."
            check("disk", False, reason, self.ops[-1])
        check("disk", True)
        return total
