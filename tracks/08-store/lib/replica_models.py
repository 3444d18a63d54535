# Reference models of a node that takes snapshots of the store, of one that commits alone, and of one with several regions.
import json
from typing import Any, Callable

from lib.node_model import NODE, STEP_MS, MoveLeftOut, NodeModel, one_in
from lib.raft import state
from lib.raft_log_model import SnapshotModel
from lib.requests import text
from lib.store_models import execute, some_command, some_writes
from lib.stores import append, error, read, write
from sim import random

# The given code of read committed pauses after each step.
PAUSE_MS = 5


class StoreSnapshotModel(SnapshotModel):
    initial_state = {"store": {}, "sessions": {}}

    def __init__(self) -> None:
        super().__init__("follower")
        self.seq, self.page_size = 0, random.choice([0, 300, 900])

    def deserves_votes(self) -> bool:
        return False

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_request] * 40

    def variables(self) -> dict:
        """The state is too large for a failure message, so `judge` compares it key by key."""
        return {name: value for name, value in super().variables().items() if name not in ("snapshot_data", "store", "sessions")}

    def draw_command(self) -> dict:
        self.seq += 1
        command = write(f"page{self.seq % 4}", "x" * self.page_size) if one_in(5) else some_command({})
        return command if one_in(3) else {**command, "client": f"c{self.seq % 5}", "seq": self.seq // 5}

    def apply(self, state: dict, command: dict) -> tuple[dict, Any]:
        store, sessions = dict(state["store"]), dict(state["sessions"])
        response = execute(store, command)
        if "client" in command:
            sessions[command["client"]] = {"seq": command["seq"], "response": response}
        return {"store": store, "sessions": sessions}, response

    def snapshot_indexes(self) -> list[int]:
        log, last = len(json.dumps(self.log[self.snapshot_index:])), len(json.dumps(self.states[self.snapshot_index]))
        self.story += f" Its log had {log:,} bytes, and its last snapshot about {last:,}."
        # The expansion factor is 0.5 to 2. A tenth is to spare, for programs that count bytes in another way.
        may_wait, may_compact = log < 1.1 * max(1000, 2 * last), log >= max(1000, 0.9 * last / 2)
        return [self.snapshot_index] * may_wait + [self.commit] * may_compact

    def judge(self) -> None:
        super().judge()
        for place, holder, index in [("", self.found, self.commit), (" in its snapshot", self.found["snapshot_data"], self.snapshot_index)]:
            for name, expected in self.states[index].items():
                found = holder.get(name, {})
                for key in {**found, **expected} if found != expected else []:
                    self.expect(f"`{name}[{key!r}]`{place}", found.get(key, "missing"), expected.get(key, "missing"))


class ReadCommittedModel(NodeModel):
    sizes = [3]
    moves_per_run = 30

    def __init__(self) -> None:
        super().__init__()
        self.store: dict = {}
        self.stamps: dict[str, list] = {}
        self.commits: dict[str, dict] = {}  # the peers' writes, by stamp
        self.highest: list = [0, ""]

    def situation(self) -> str:
        return f"{NODE} had the values {self.store} with the stamps {self.stamps}."

    def moves(self) -> list[Callable]:
        return [self.send_commit, self.send_transaction]

    def judge(self) -> None:
        for key in "abc":
            self.expect(f"the value of {key}", repr(self.found["store"].get(key)), repr(self.store.get(key)))

    def merge(self, writes: dict, stamp: list) -> None:
        self.highest = max(self.highest, stamp)
        for key, value in writes.items():
            if stamp > self.stamps.get(key, []):
                self.store[key], self.stamps[key] = value, stamp

    async def send_commit(self) -> None:
        stamp = [max(1, self.highest[0] + random.randint(-3, 2)), random.choice(self.peers)]
        writes = self.commits.setdefault(str(stamp), some_writes() or {"a": 2})
        await self.tell(stamp[1], {"type": "merge", "writes": writes, "stamp": stamp})
        self.merge(writes, stamp)

    async def send_commit_before_own(self) -> None:
        """A peer's commit arrives after the last step of a transaction, which goes on even if shrinking removes that message."""
        try:
            await self.send_commit()
        except MoveLeftOut:
            return

    async def send_transaction(self) -> None:
        results, writes, aborts = [], {}, one_in(5)
        for key in random.choices(["a", "b", "c"], k=random.randint(1, 4)):
            kind = random.choice(["r", "w"])
            if kind == "w":
                writes[key] = random.choice([None, 0, 1, self.store.get(key)])
            results.append([kind, key, writes.get(key, self.store.get(key))])
        await self.ask({"type": "txn", "txn": [[kind, key, value if kind == "w" else None] for kind, key, value in results], "abort": aborts})
        await self.look(max(0, PAUSE_MS * (len(results) - 1) - STEP_MS))
        if len(results) > 1 and one_in(2):
            await self.send_commit_before_own()
        await self.look(PAUSE_MS + STEP_MS)
        for msg in [msg for msg in self.sent if msg["body"].get("type") == "merge"]:
            self.cluster.say(msg["dest"], {"type": "merge_ok", "in_reply_to": msg["body"]["msg_id"]})
        await self.look(2)
        if not aborts:
            self.expect_response(self.user.name, "txn_ok", txn=results)
        published = [body for body in self.bodies("merge", self.peers[0]) if body["writes"]]
        self.expect("the list of its published writes", [body["writes"] for body in published], [writes] if writes and not aborts else [])
        for body in published:
            if body["stamp"] <= self.highest or body["stamp"][1] != NODE:
                self.fail(f"Its commit got the stamp {body['stamp']} (expected: one with its own name, above {self.highest}).")
            self.merge(writes, body["stamp"])


class RegionModel(NodeModel):
    """n1 speaks for the service `raft`."""

    sizes = [2]
    keys = ["", "M", "c", "m", "ma", "t", "tea", "é"]

    def __init__(self) -> None:
        super().__init__()
        self.store: dict = {}
        self.regions = {1: {"id": 1, "start": "", "end": "", "epoch": 1}}
        self.sessions: dict[int, dict] = {1: {}}
        self.lengths: dict[int, int] = {}
        self.commands: list[dict] = []

    def variables(self) -> dict:
        return {"store": self.store}

    def situation(self) -> str:
        return f"{NODE} had the regions {list(self.regions.values())}."

    def moves(self) -> list[Callable]:
        return [self.send_entry]

    def draw_command(self) -> dict:
        if self.commands and one_in(3):
            return random.choice(self.commands[-5:])
        key, seq = random.choice(self.keys), len(self.commands)
        split = {"type": "split", "key": key, "new_id": 200 - seq}
        command = random.choice([split, read(key), write(key, ""), append(key, "I"), append(key, "I")])
        self.commands.append({**command, "client": random.choice(["ana", "ben", "eve"]), "seq": seq})
        return self.commands[-1]

    def owner(self, key: str) -> dict:
        return max([it for it in self.regions.values() if it["start"] <= key], key=lambda it: it["start"])

    async def send_entry(self) -> None:
        command = self.draw_command()
        region = random.choice(list(self.regions.values())) if one_in(4) else self.owner(command["key"])
        number, index = region["id"], self.lengths.get(region["id"], 0) + 1
        command = {**command, "region": number, "epoch": region["epoch"] + random.choice([-1, 0, 0, 0, 0, 0, 0, 1]), "msg_id": index}
        entry = {"type": "committed", "region": number, "index": index, "request": {"src": self.user.name, "dest": NODE, "body": command}}
        await self.tell("n1", entry, f"the committed {text(command)}")
        self.lengths[number] = index
        expected = self.apply(region, command)
        self.expect("the list of its responses", [{name: msg["body"].get(name) for name in expected} for msg in self.sent], [expected])
        found = {it.get("id"): {name: it.get(name) for name in region} for it in state(NODE)["regions"]}
        self.expect("`regions`", found, self.regions)

    def apply(self, region: dict, command: dict) -> dict:
        kind, key, table = command["type"], command["key"], self.sessions[region["id"]]
        if command["epoch"] != region["epoch"]:
            return {"type": "error", "name": "EpochNotMatch"}
        if self.owner(key) != region or (kind == "split" and key == region["start"]):
            return {"type": "error", "name": "KeyNotInRegion"}
        if kind == "split":
            region["epoch"] += 1
            self.regions[command["new_id"]] = {**region, "id": command["new_id"], "start": key}
            region["end"], self.sessions[command["new_id"]] = key, dict(table)
            return {"type": "split_ok"}
        if command["client"] not in table or command["seq"] > table[command["client"]][0]:
            execute(self.store, command)
            table[command["client"]] = (command["seq"], {"type": kind + "_ok", "value": self.store.get(key)})
        seq, response = table[command["client"]]
        return response if seq == command["seq"] else error(13)
