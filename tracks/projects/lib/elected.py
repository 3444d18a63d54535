# A cluster of any design that elects a leader. Scenarios find the leader with the request `leader`, and aim faults at it.
from typing import Any

from lib.evidence import happened
from lib.faults import WEAK_MOMENTS
from lib.outside import UNKNOWN, calls, field_problem, is_served, outcome, require_forms, told, well_formed
from lib.requests import ask_all, text
from sim import check, client, cluster, disks, fault, gather, heal, net, now, random, sleep, start, trace, uniform, wait_for

PROGRESS_MS = 5000
SYNC_MS, SLOW_SYNC_MS = 2, 20
SHAPES = ["one", "minority", "majority", "bridge", "one-way"]


class Stuck(Exception):
    """A check has failed, and the rest of the scenario depends on it."""


class Cluster:
    """Use it as `async with Cluster(3) as group:`. The block ends early if the program makes no progress.

    It fails the checks `responses` and `progress`. A subclass adds its responses to `fields`, and can allow other `errors`.
    """

    def __init__(self, size: int) -> None:
        self.nodes = cluster(nodes=size, latency=uniform(2, 8), workers=512)
        disks.rules(sync_ms=SYNC_MS, crash="lost")
        self.caller, self.observer = client(), client("observer")
        self.fields: dict = {"leader": {"leader": None}}
        require_forms("responses", self.fields, leader_problem)
        self.errors = [0, 11, 13, 20, 22]
        self.ops: list = []
        self.is_loaded = False
        self.term = -1  # The highest term with which a node has named itself.
        self.last_leader = None
        self.connected, self.cut = self.nodes, None
        self.context = "The nodes started at 0 ms."
        self.faults: list[tuple] = []  # The time, the context and the cut-off nodes of each `note`.

    async def __aenter__(self) -> Any:
        return self

    async def __aexit__(self, kind: Any, error: Any, traceback: Any) -> bool:
        if error is not None and not isinstance(error, Stuck):
            return False
        check("responses", True)
        check("progress", True)
        self.judge()
        # A single node that names itself at once is asked only three times.
        happened(operations=1 if error else 3)
        return True

    def judge(self) -> None:
        """A subclass checks its whole history here."""

    def others(self, *names: str) -> list[str]:
        """The other nodes, in random order."""
        rest = [node for node in self.nodes if node not in names]
        random.shuffle(rest)
        return rest

    def give_up(self, reason: str, witness: Any) -> None:
        check("progress", False, told(self.context, reason), witness)
        raise Stuck()

    # Faults. Each of them sets `connected`, the majority that must now make progress.

    def note(self, connected: list[str], event: str, cut_off: Any = ()) -> None:
        self.connected, self.last_leader = sorted(connected), None
        self.context = f"At {now():,.0f} ms, {event}."
        if trace.omitted_faults():
            self.context, self.faults = "", []
        else:
            self.faults.append((now(), self.context, cut_off))

    def split(self, majority: list[str], minority: Any = ()) -> None:
        """Replaces the last partition. Each node that is in neither group is alone."""
        if self.cut is not None:
            net.heal(self.cut)
        alone = [[node] for node in self.nodes if node not in majority and node not in minority]
        groups = [list(group) for group in [majority, minority, *alone] if group]
        self.cut = net.partition(*groups)
        sides = " | ".join([" ".join(sorted(group)) for group in groups])
        self.note(majority, f"a partition split the nodes into {sides}", [node for node in self.nodes if node not in majority])

    def kill(self, name: str) -> None:
        fault.kill(name)
        self.note([node for node in self.connected if node != name], f"{name} crashed")

    async def power_cut(self) -> None:
        fault.power_cut()
        await sleep(10)
        for node in self.nodes:
            fault.restart(node)
        self.note(self.connected, "all nodes restarted after a power cut")

    async def heal(self) -> None:
        await heal(0)
        self.cut = None
        self.note(self.nodes, "all faults ended")

    async def churn(self, rounds: int, crashes: bool) -> None:
        """Injects one random fault after the other, mostly at the leader. No progress is demanded meanwhile."""
        for _ in range(rounds):
            await sleep(random.randint(150, 400))
            victim = self.claimant(await self.ask(self.nodes)) or random.choice(self.nodes)
            kind = random.choice(["isolate", "shape", "pause"] + (["crash", "crash", "power cut"] if crashes else []))
            cut = None
            if kind == "isolate":
                cut = net.isolate(victim)
            elif kind == "shape":
                # A ring of three nodes has all links.
                cut = net.partition(random.choice(SHAPES + (["ring"] if len(self.nodes) > 3 else [])))
            elif kind == "pause":
                fault.pause(victim)
            elif kind == "crash":
                for node in [victim, self.others(victim)[0]]:
                    fault.crash(node, nth=random.randint(1, 4), **random.choice(WEAK_MOMENTS))
            else:
                fault.power_cut()
            await sleep(20 if kind == "power cut" else random.randint(200, 700))
            if cut is not None:
                net.heal(cut)
            for node in self.nodes:
                fault.cancel(node)
                fault.resume(node)
                fault.restart(node)

    async def storm(self, rounds: int, everywhere: bool = False, delay_ms: int = 300) -> None:
        """All kinds of faults, on a bad network."""
        disturb(everywhere, delay_ms)
        await self.churn(rounds, crashes=True)

    # The leader

    async def ask(self, nodes: list[str]) -> list:
        """Sends `leader` to these nodes, and returns the operations whose response names a leader."""
        found = []
        for op in await ask_all(self.observer, nodes, {"type": "leader"}, timeout=100):
            check_handled(op)
            if well_formed("responses", op, errors=[0, 11, 13]):
                if op.body["leader"] is not None:
                    found.append(op)
            elif op.body is not None and op.code not in (0, 11, 13):
                raise Stuck()
        for op in found:
            if op.body["leader"] == op.node:
                self.on_claim(op)
                self.term = max(self.term, op.body["term"])
        return found

    def on_claim(self, op: Any) -> None:
        """A node has named itself as the leader. A subclass may check that."""

    def claimant(self, ops: list) -> Any:
        """The node that names itself with the highest term so far, or None."""
        return next((op.node for op in ops if op.body["leader"] == op.node and op.body["term"] >= self.term), None)

    def give_up_election(self, problem: str, ops: list) -> None:
        named = {op.node: f"{op.body['leader']} with term {op.body['term']}" for op in ops}
        listed = ", ".join([f"{node} names {named.get(node, 'no leader')}" for node in self.connected])
        if not self.claimant(ops) and any(op.body["leader"] == op.node for op in ops):
            problem = f"no connected node leads with a term as high as {self.term}, which an earlier leader had"
        self.give_up(f"After 5 s, {problem}: {listed}.", ops)

    async def leader(self) -> str:
        """Waits for a leader among the connected nodes. A new one is found before any of its messages arrives."""
        deadline = now() + PROGRESS_MS
        while len(self.nodes) > 1:
            ops = await self.ask(self.connected)
            self.last_leader = self.claimant(ops)
            if self.last_leader is not None:
                return self.last_leader
            if now() > deadline:
                self.give_up_election("none of the connected nodes is the leader", ops)
            # A new leader has to tell the others, and its messages take at least 2 ms.
            await wait_for(sent=True, timeout=100)
            await sleep(1)
        return self.nodes[0]

    async def agree(self) -> str:
        """Waits until all connected nodes name the same one of them."""
        deadline = now() + PROGRESS_MS
        while True:
            ops = await self.ask(self.connected)
            leader = self.claimant(ops)
            if leader and [op.body["leader"] for op in ops] == [leader] * len(self.connected):
                self.last_leader = leader
                return leader
            if now() > deadline:
                self.give_up_election("the connected nodes don't agree on one of them", ops)
            await sleep(100)

    # Requests

    async def call(self, node: str, body: dict, timeout: float = 1000, caller: Any = None) -> Any:
        """Sends one request, checks the form of its response, and adds it to the history."""
        op = await (caller or self.caller).call(node, body, timeout=timeout)
        self.record(op)
        return op

    def record(self, op: Any) -> None:
        if op.events:
            check_handled(op)
            well_formed("responses", op, errors=self.errors)
            self.ops.append(op)

    async def serve(self, body: dict, caller: Any = None) -> Any:
        """Sends a request to the leader until it is served, and returns the last attempt."""
        deadline = now() + PROGRESS_MS
        while True:
            is_last = now() > deadline
            op = await self.call(self.last_leader or await self.leader(), body, caller=caller)
            if is_served(op) or not op.events:
                return op
            if op.code not in self.errors:
                raise Stuck()
            if is_last:
                self.give_up(f"After 5 s, the leader still doesn't serve requests: {outcome(op)}.", op)
            self.last_leader = None
            await sleep(50)

    async def add_workload(self, load: Any) -> list:
        await load.run()
        ops = calls(load)
        for op in ops:
            self.record(op)
        return ops

    async def during(self, faults: Any, loops: list) -> list:
        """Runs the loops of clients, which end with `is_loaded`, during the faults. Then all faults end."""
        self.is_loaded = True
        running = start(gather(*loops))
        try:
            await faults
        finally:
            self.is_loaded = False
        await self.heal()
        return await running

    async def hand_over(self, target: str, body: dict, power_cut: bool = False) -> None:
        """Of three nodes, two serve a request. Then only `target` is left of them, together with the third node.

        So the next leader depends on what `target` knows. In most designs, `target` becomes the leader itself.
        """
        leader = await self.leader()
        helper = leader if leader != target else self.others(target)[0]
        self.split([helper, target])
        await self.serve(body)
        self.split(self.others(helper))
        if power_cut:
            await self.power_cut()


def leader_problem(op: Any) -> str:
    names_leader = op.request["type"] == "leader" and op.body["leader"] is not None
    return field_problem(op.body, {"leader": str, "term": int}) if names_leader else ""


def precedes(first: Any, second: Any) -> bool:
    # Events are numbered in order, even within one instant.
    return first.events[-1] < second.events[0]


def may_have_worked(op: Any) -> bool:
    return op.ok or op.code in UNKNOWN


def check_handled(op: Any) -> None:
    """Each stage brings new requests, so a missing handler is the first failure that a learner sees."""
    if op.code == 10:
        check("responses", False, f"{outcome(op)}.", op)


def expect(name: str, op: Any, expected: dict, context: str = "", witness: Any = ()) -> bool:
    """Checks that a response has these fields. `witness` lists the earlier operations that explain why."""
    if not op.events or all((op.body or {}).get(field) == value for field, value in expected.items()):
        return check(name, True)
    return check(name, False, f"{context} {outcome(op)} (expected: {text(expected)}).".strip(), [*witness, op])


async def finish(started: list) -> None:
    """Waits for requests that `start` has begun, so that they are part of the history."""
    for call in started:
        await call


def disturb(everywhere: bool = False, delay_ms: int = 300) -> None:
    """Loses one message in ten, and duplicates and delays one in five."""
    net.loss(1, 10, everywhere=everywhere)
    net.duplicate(1, 5, everywhere=everywhere)
    net.reorder(1, 5, delay_ms, everywhere=everywhere)
