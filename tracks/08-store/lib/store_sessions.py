# Clients of the replicated store that number their requests, and repeat them until the outcome is known.
from typing import Any

from lib.evidence import happened
from lib.raft_logs import REPAIR_MS
from lib.stores import append, read, read_ok, start_store
from sim import activity, actor, actor_reply, check, client, gather, heal, net, random, sleep, start


def numbered(user: Any, seq: int, body: dict) -> dict:
    return {**body, "client": user.name, "seq": seq}


class SessionLoad:
    """Three users read two keys, and append texts that all differ. So a lost or repeated append stays visible.

    The actor `library` repeats their requests, so the history shows all attempts as one operation.
    """

    def __init__(self, nodes: list[str]) -> None:
        self.nodes, self.ops, self.stopped = nodes, [], False
        self.users, self.sender = [client() for _ in range(3)], client("attempts")
        actor("library", self.retry)
        for user in self.users:
            net.link(user.name, "library", reliable=True)
            net.link("library", user.name, reliable=True)
        self.running = start(gather(*[self.run(user) for user in self.users]))

    async def retry(self, msg: dict) -> None:
        request = dict(msg["body"])
        request.update({"client": msg["src"], "seq": request.pop("msg_id")})
        while True:
            op = await self.sender.call(random.choice(self.nodes), request, timeout=100)
            if op.code not in (0, 11, 13):
                # The checker ignores failed reads, but a missing key is a result that it must judge.
                actor_reply(msg, read_ok(None) if op.code == 20 else op.body)
                return
            await sleep(30)

    async def call(self, user: Any, body: dict) -> None:
        self.ops.append(await user.call("library", body, timeout=2 * REPAIR_MS))

    async def run(self, user: Any) -> None:
        count = 0
        while not self.stopped:
            key, count = random.choice(["x", "y"]), count + 1
            await self.call(user, read(key) if random.randint(0, 2) == 0 else append(key, f"{user.name}.{count} "))
            await sleep(random.randint(1, 40))

    async def judge(self, name: str) -> None:
        """Ends all faults, reads the final values, and checks that the whole history is linearizable."""
        self.stopped = True
        await heal(0)
        await self.running
        await gather(self.call(self.users[0], read("x")), self.call(self.users[1], read("y")))
        check.linearizable(name, self.ops, model="kv")
        activity(all(op.ok for op in self.ops[-2:]), "All faults have ended, but the final reads didn't succeed.")


async def judge_sessions(name: str) -> None:
    """Runs sessions while leaders crash or are cut off, and messages are lost and duplicated."""
    raft, _ = await start_store()
    load = SessionLoad(raft.nodes)
    await raft.random_faults(2, crashes=True)
    await load.judge(name)
    happened(ok_operations=10, faults=1)
