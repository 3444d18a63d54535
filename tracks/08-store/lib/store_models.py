# Reference models of the store's state machines. One client sends random commands, and each response must be the model's.
from typing import Any

from lib.node_model import FOLLOWS_LESSON, one_in
from lib.raft import Raft, kill, restart, state
from lib.raft_logs import last_index
from lib.requests import describe, text
from lib.store_transactions import get, txn, txn_ok
from lib.stores import CAS_OK, WRITE_OK, append, append_ok, cas, error, read, read_ok, write
from sim import check, client, clock, constant, random, sleep

# No two of them are equal in Python but different in JSON, as 0 and False would be.
VALUES = [None, 0, 1, "", "1", "a", [], [1]]
MAX_WAIT_MS = 1000


def execute(store: dict, command: dict) -> dict:
    kind, key = command["type"], command["key"]
    if kind == "write":
        store[key] = command["value"]
        return WRITE_OK
    if kind == "append":
        store[key] = store.get(key, "") + command["value"]
        return append_ok(len(store[key]))
    if key not in store:
        return error(20)
    if kind == "read":
        return read_ok(store[key])
    if store[key] != command["from"]:
        return error(22)
    store[key] = command["to"]
    return CAS_OK


def some_command(store: dict) -> dict:
    key, word = random.choice(["tea", "Tea", ""]), random.choice(["", "a", " é"])
    value, old = random.choice(VALUES), random.choice([store.get(key), random.choice(VALUES)])
    on_text = [append("order", word), append("order", word), write("order", word), read("order")]
    return random.choice([read(key), read(key), write(key, value), cas(key, old, value), cas(key, old, value), *on_text])


class StoreModel:
    """Only two of the three nodes run, which saves events. They take turns as the leader."""

    def __init__(self) -> None:
        self.raft, self.user, self.leader = Raft(3, constant(1)), client(), "n1"
        self.store: dict = {}

    def draw(self) -> dict:
        return some_command(self.store)

    def apply(self, command: dict) -> list[dict]:
        """Changes the model, and returns the responses that the lesson allows."""
        return [execute(self.store, command)]

    def situation(self) -> str:
        return f"The store had to hold {self.store}."

    def flaw(self, command: dict) -> str:
        """Says what is wrong with the leader's state after this command, if anything is."""
        found = state(self.leader).get("store", {})
        is_right = all(found.get(key) == self.store.get(key) for key in {**found, **self.store})
        return "" if is_right else f"Then the store held {found} (expected: {self.store})."

    async def run(self) -> None:
        kill("n3")
        await self.raft.elect(self.leader)
        seed = random.randrange(2**40)
        for number in range(40):
            random.seed(seed + number)
            if one_in(20):
                kill(self.leader)
                restart(self.leader)
                await sleep(1)
                self.leader = random.choice(["n1", "n2"])
                await self.raft.elect(self.leader)
            if not await self.step(self.draw()):
                return

    async def step(self, command: dict) -> bool:
        story = self.situation()
        op = await self.user.call(self.leader, command)
        if not op.events:
            return True  # Shrinking has removed the request.
        allowed, body = self.apply(command), op.body or {}
        is_allowed = any(all(body.get(name) == value for name, value in it.items()) for it in allowed)
        problem = self.flaw(command) if is_allowed else f"Expected: {text(allowed[0])}."
        return check(FOLLOWS_LESSON, not problem, f"{story} {describe(op)} got {text(op.body)}. {problem}", op)


class SessionModel(StoreModel):
    """A program may run a read without its session. So the one client that numbers its reads loses no request."""

    def __init__(self) -> None:
        super().__init__()
        self.numbered: list[dict] = []
        self.seqs = {name: random.choice([-1, 7]) for name in ["c1", "c10", ""]}
        self.sessions: dict[str, tuple] = {}
        self.reads: dict[int, dict] = {}  # the first responses of c1's reads, by number

    def draw(self) -> dict:
        if self.numbered and one_in(2):
            return random.choice(self.numbered[-random.choice([2, 8]):])
        command, name = some_command(self.store), random.choice(list(self.seqs))
        if (command["type"] == "read" and name != "c1") or one_in(8):
            return command
        self.seqs[name] += random.choice([1, 1, 3])
        self.numbered.append({**command, "client": name, "seq": self.seqs[name]})
        # The first copy of a request can be lost.
        return self.draw() if name != "c1" and one_in(8) else self.numbered[-1]

    def situation(self) -> str:
        return f"{super().situation()} The clients' latest changes had the numbers { {name: it[0] for name, it in self.sessions.items()} }."

    def apply(self, command: dict) -> list[dict]:
        if "client" not in command:
            return super().apply(command)
        name, outdated = command["client"], [error(13), error(14)]
        tolerated = outdated if name == "c1" and command["seq"] < self.seqs[name] else []
        if command["type"] == "read":
            fresh = execute(self.store, command)
            return [self.reads.setdefault(command["seq"], fresh), fresh, *tolerated]
        if name not in self.sessions or command["seq"] > self.sessions[name][0]:
            self.sessions[name] = (command["seq"], execute(self.store, command))
        seq, response = self.sessions[name]
        return [response, *tolerated] if seq == command["seq"] else outdated


def run_steps(store: dict, steps: list) -> dict:
    changed, results = dict(store), []
    for kind, key, argument in steps:
        value = changed.get(str(key))
        if kind != "r":
            changed[str(key)] = (value or 0) + argument if kind == "add" else (value or []) + [argument]
        if kind == "add" and changed[str(key)] < 0:
            return error(14)
        results.append([kind, key, value if kind == "r" else argument])
    store.update(changed)
    return txn_ok(*results)


class TransactionModel(StoreModel):
    def draw_step(self) -> list:
        number, items = random.choice(["depot", "shelf", "van"]), random.choice(["orders", "returns", 0])
        amount = random.choice([0, 1, 2, -1, -self.store.get(number, 0)])
        return random.choice([get(number), get(items), ["add", number, amount], ["add", number, amount], ["append", items, random.choice(VALUES)]])

    def draw(self) -> dict:
        return txn(*[self.draw_step() for _ in range(random.randint(1, 6))])

    def apply(self, command: dict) -> list[dict]:
        return [run_steps(self.store, command["txn"])]


def some_writes() -> dict:
    return {key: random.choice([None, None, 0, "", 1, 1]) for key in random.sample(["a", "b", "c"], random.choice([0, 1, 1, 2, 3]))}


class ValidationModel(StoreModel):
    def __init__(self) -> None:
        super().__init__()
        self.versions = {key: [0] for key in "abcd"}

    def draw(self) -> dict:
        keys = random.sample(list(self.versions), random.randint(0, 3))
        reads = {key: random.choice(self.versions[key][-3:]) if one_in(3) else self.versions[key][-1] for key in keys}
        return {"type": "commit", "reads": reads, "writes": some_writes()}

    def situation(self) -> str:
        return f"The versions had to be { {key: it[-1] for key, it in self.versions.items()} }."

    def apply(self, command: dict) -> list[dict]:
        if any(self.versions[key][-1] != version for key, version in command["reads"].items()):
            return [error(30)]
        self.store.update(command["writes"])
        for key in command["writes"]:
            self.versions[key].append(last_index(self.leader))
        return [{"type": "commit_ok"}]


def visible(history: list, start: float) -> Any:
    return next((value for index, value in reversed(history) if index <= start), None)


class VersionModel(StoreModel):
    """The model never removes a version."""

    def __init__(self) -> None:
        super().__init__()
        self.versions: dict[str, list] = {key: [] for key in "abc"}
        self.open: dict[int, int] = {}

    def draw(self) -> dict:
        if one_in(4):
            clock.jump(self.leader, random.choice([-400, 300, 600]))
        elif self.open and one_in(6):
            limit = random.choice(list(self.open.values())) + MAX_WAIT_MS
            clock.jump(self.leader, limit + random.randint(0, 1) - int(clock.read(self.leader)))
        self.at = int(clock.read(self.leader))
        if self.open and random.randrange(5) < 2:
            return {"type": "commit", "start": random.choice(list(self.open)), "writes": some_writes()}
        return {"type": "gc" if one_in(3) else "begin"}

    def situation(self) -> str:
        ages = {start: self.at - began for start, began in self.open.items()}
        return f"{self.leader} had the versions {state(self.leader).get('versions')}, and open transactions with these starts and ages: {ages}."

    def apply(self, command: dict) -> list[dict]:
        if command["type"] == "begin":
            self.open[last_index(self.leader)] = self.at
        elif command["type"] == "gc":
            self.open = {start: began for start, began in self.open.items() if self.at - began <= MAX_WAIT_MS}
        else:
            del self.open[command["start"]]
            if any(index > command["start"] for key in command["writes"] for index, _ in self.versions[key]):
                return [error(30)]
            for key, value in command["writes"].items():
                self.versions[key].append([last_index(self.leader), value])
        return [{"type": command["type"] + "_ok"}]

    def flaw(self, command: dict) -> str:
        node = state(self.leader)
        if node["open"] != sorted(self.open):
            return f"Then the open transactions were {node['open']} (expected: {sorted(self.open)})."
        starts = [*self.open, node["last_index"]]
        for key, history in self.versions.items():
            found = node["versions"].get(key, [])
            story = f"Then {key} had the versions {found}"
            for start in starts:
                if visible(found, start) != visible(history, start):
                    return f"{story} (expected: the start {start} reads {visible(history, start)!r})."
                if history and history[-1][0] > start and not any(index > start for index, _ in found):
                    return f"{story} (expected: the write at index {history[-1][0]} still conflicts with the start {start})."
            old = [value for index, value in found if index <= min(starts)]
            if command["type"] == "gc" and (len(old) > 1 or None in old or (key in node["versions"] and not found)):
                return f"{story} (expected: no empty list, and no needless version up to index {min(starts)})."
        return ""
