# A reference model of an optimistic transaction on a follower. The hunt plays the leader, so it decides each commit.
from typing import Callable

from lib.node_model import NodeModel, one_in
from lib.store_transactions import get, txn
from lib.stores import error
from sim import now, random

LEADER, ATTEMPTS = "n1", 5
# A program may wait between its attempts.
PATIENCE_MS = 5000


class AttemptModel(NodeModel):
    sizes = [3]
    moves_per_run = 6

    def __init__(self) -> None:
        super().__init__()
        self.index = 0
        self.versions: dict[str, int] = {}  # A key's value is a list with its version.

    def moves(self) -> list[Callable]:
        return [self.transact]

    async def replicate(self, keys: list[str]) -> None:
        """Commits a write of these keys. Without keys, it only keeps the node a follower."""
        command = {"type": "commit", "reads": {}, "writes": dict.fromkeys(keys, [self.index + 1])}
        entries, story = [{"term": 1, "command": command}] if keys else [], self.story
        request = {"type": "append_entries", "term": 1, "leader": LEADER, "prev_log_index": self.index, "prev_log_term": min(1, self.index)}
        await self.tell(LEADER, {**request, "entries": entries, "leader_commit": self.index + len(entries)}, f"version {self.index + 1} of {keys}")
        self.index += len(entries)
        self.versions.update(dict.fromkeys(keys, self.index))
        self.story = self.story if keys else story

    async def await_commit(self, attempt: int) -> None:
        """Waits for the commit of this attempt, or for the client's response."""
        end = now() + PATIENCE_MS
        while not self.responses() and len(self.bodies("commit", LEADER)) < attempt and now() < end:
            await self.replicate([])
            await self.look(30)

    def last_commit(self, attempt: int) -> dict:
        self.expect("the number of its commits", len(self.bodies("commit", LEADER)), attempt)
        return self.bodies("commit", LEADER)[-1]

    def responses(self) -> list[dict]:
        return [msg["body"] for msg in self.sent if msg["dest"] == self.user.name]

    async def transact(self) -> None:
        keys = random.choices([f"k{self.requests}", f"k{self.requests + 1}"], k=random.randint(1, 3))
        last = random.choice([get(keys[-1]), ["append", keys[-1], 0]])
        await self.replicate([])
        await self.ask(txn(*[get(key) for key in keys[:-1]], last))
        outcome, attempt, rivals = error(30), 0, random.choice([0, 0, 1, 4, 5])
        while outcome == error(30) and attempt < ATTEMPTS:
            attempt += 1
            outcome = await self.decide(attempt, keys, attempt <= rivals or one_in(3))
        await self.await_commit(attempt + 1)
        commit = self.last_commit(attempt)
        if outcome["type"] == "error":
            self.expect_response(self.user.name, "error", code=outcome["code"])
        else:
            results = [get(key, [self.versions[key]] if key in self.versions else None) for key in keys]
            writes = {} if last[0] == "r" else {keys[-1]: (results[-1][2] or []) + [0]}
            self.expect("`writes` in its last commit", commit["writes"], writes)
            self.expect_response(self.user.name, "txn_ok", txn=results if last[0] == "r" else results[:-1] + [last])

    async def decide(self, attempt: int, keys: list[str], has_rival: bool) -> dict:
        """A rival's write arrives during the reads, or just before the commit."""
        before, is_early = dict(self.versions), one_in(2)
        if has_rival and is_early:
            await self.look(2)
            await self.replicate(keys[:1])
        await self.await_commit(attempt)
        commit = self.last_commit(attempt)
        for key in sorted({*keys, *commit["reads"]}):
            allowed = [before.get(key, 0), self.versions.get(key, 0)] if key in keys else [None]
            # A program that has seen two versions may make its commit fail with an impossible one.
            if len(set(allowed)) == 1 or key not in commit["reads"]:
                self.expect(f"the version of {key} in its read set", commit["reads"].get(key), *allowed)
        if has_rival and not is_early:
            await self.replicate(keys[-1:])
        is_valid = all(self.versions.get(key, 0) == version for key, version in commit["reads"].items())
        outcome = random.choice([{"type": "commit_ok"}] * 3 + [error(11), error(13)]) if is_valid else error(30)
        await self.tell(LEADER, {**outcome, "in_reply_to": commit["msg_id"]})
        return outcome
