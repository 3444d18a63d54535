# The faults that a brief allows, as data, and the code that starts and ends them. docs/hunt.md describes each term.
from typing import Any

from lib.habits import chance, some_of
from sim import clock, fault, net, now, random, sleep, start, trace

DELAY_MS = 300
# A cut of this length loses little more than the messages that are on their way.
LOSS_MS = 10
# The probability that a run has loss, duplicates or delays, if the contract has other faults, and if it has none.
DISTURBED, DISTURBED_ALONE = 0.27, 0.7
OUTAGES = ["partition", "isolation", "link", "one-way", "scatter", "type", "pause", "freeze", "down"]
PAUSES = ["pause", "freeze"]
CRASHES = ["one", "several", "all"]
DEFAULTS = {
    "outages": [], "tolerated": [], "victims": None, "outage_ms": 2000, "groups": None,
    "crashes": [], "disk": "keep", "down_ms": 20, "loses_last_messages": False, "startup_ms": 0,
    "crashes_in_handlers": False, "calm_ms": 0, "faults": 12, "recovery_ms": 1500, "jump_ms": 0,
    "loss": None, "duplicates": None, "delays": None, "late_ms": 0,
    "entries": None, "waiting": 30, "waiting_per_node": 50, "long_streams": 0,
}


class Contract:
    def __init__(self, **terms: Any) -> None:
        self.terms = {**DEFAULTS, **terms}
        outages = self.terms["outages"] + self.terms["tolerated"]
        for names, known in [(terms, DEFAULTS), (outages, OUTAGES), (self.terms["crashes"], CRASHES)]:
            for name in names:
                if name not in known:
                    raise ValueError(f"A contract has no {name!r}. Available: {', '.join(known)}")

    def but(self, **terms: Any) -> "Contract":
        """A copy with some other terms."""
        return Contract(**{**self.terms, **terms})


class Faults:
    """The one outage that is under way, and the nodes that can't get requests because of a crash."""

    def __init__(self, nodes: list[str], terms: dict) -> None:
        self.nodes = nodes
        self.terms = terms
        self.kind: str | None = None
        self.victims: list[str] = []
        self.links: list[tuple] = []
        self.lost_type = ""
        self.latest_end: float = 0
        self.cuts: list = []
        self.absent: list[str] = []
        self.crashed: list[str] = []  # In the last strike.

    def working(self) -> list[str]:
        return [node for node in self.nodes if node not in self.victims]

    def affected(self) -> list[str]:
        return list(self.links[0]) if self.kind == "link" else self.victims

    def suspect(self, server: str) -> str | None:
        """The node that may be the only one to know a write that `server` has just confirmed."""
        if self.kind in ("link", "type"):
            # The server may have passed the request on.
            return random.choice([node for node in self.affected() if node == server or node in self.victims])
        return server if server in self.victims else None

    def is_cut_only(self) -> bool:
        return bool(self.cuts) and self.kind not in PAUSES

    def can_outlast_crash(self) -> bool:
        return self.is_cut_only() and now() + self.terms["down_ms"] + DELAY_MS < self.latest_end

    def choose_links(self) -> list[tuple]:
        outgoing = [(victim, other) for victim in self.victims for other in self.working()]
        if self.kind == "link":
            return [random.choice(outgoing)]
        if self.kind == "one-way":
            return random.choice([outgoing, [(other, victim) for victim, other in outgoing]])
        pairs = [(source, dest) for source in self.nodes for dest in self.nodes if source != dest]
        if self.kind == "scatter":
            return some_of([(source, dest) for source, dest in pairs if source < dest])
        assert self.kind == "type"
        return random.choice([pairs, [pair for pair in pairs if self.victims[0] in pair]])

    def begin(self, kind: str, victims: list[str]) -> None:
        assert self.kind is None and victims
        self.kind = kind
        self.victims = victims
        self.latest_end = now() + self.terms["outage_ms"] - 1
        if kind in ("link", "one-way", "scatter", "type"):
            self.links = self.choose_links()
        if kind == "type":
            self.lost_type = random.choice([message_type for _, _, message_type in trace.latest(4)] or [""])
        for node in victims:
            if kind in PAUSES:
                fault.pause(node)
            elif kind == "down":
                self.kill(node)
        self.cut()

    def cut(self) -> None:
        if self.kind == "partition":
            self.cuts = [net.partition(self.victims, self.working())]
        elif self.kind in ("isolation", "freeze"):
            self.cuts = [net.isolate(node) for node in self.victims]
        elif self.kind == "type":
            self.cuts = [net.drop(self.lost_type, *link) for link in self.links if self.lost_type]
        else:
            self.cuts = [net.cut_one_way(*link) if self.kind == "one-way" else net.cut(*link) for link in self.links]

    def lose_message(self) -> None:
        latest = trace.latest(3)
        if latest:
            source, dest, _ = random.choice(latest)
            start(self.heal_later(net.cut_one_way(source, dest), LOSS_MS))

    def reconnect(self) -> None:
        while self.cuts:
            net.heal(self.cuts.pop())

    def end(self) -> None:
        self.reconnect()
        for node in self.victims:
            if self.kind in PAUSES:
                fault.resume(node)
            elif self.kind == "down":
                fault.restart(node)
                start(self.admit(node))
        self.kind = None
        self.victims = []
        self.links = []

    def kill(self, node: str) -> None:
        fault.kill(node, disk=self.terms["disk"])
        self.absent.append(node)
        if self.terms["loses_last_messages"]:
            others = [other for other in self.nodes if other != node]
            peer = random.choice([None, random.choice(others or [None])])
            cut = net.cut_one_way(node, peer) if peer else net.isolate(node)
            start(self.heal_later(cut, self.terms["down_ms"] - 1))

    async def heal_later(self, cut: Any, ms: float) -> None:
        await sleep(ms)
        net.heal(cut)

    def crash(self, nodes: list[str]) -> None:
        self.crashed = nodes
        for node in nodes:
            self.kill(node)
            start(self.restart_later(node))

    async def restart_later(self, node: str) -> None:
        await sleep(self.terms["down_ms"])
        if self.kind != "down" or node not in self.victims:
            fault.restart(node)
        await self.admit(node)

    async def admit(self, node: str) -> None:
        await sleep(self.terms["startup_ms"])
        self.absent.remove(node)

    def jump_clock(self, node: str) -> None:
        longest = self.terms["jump_ms"]
        clock.jump(node, random.choice([-1, 1]) * min(longest, random.choice([10, 100, 3000, longest, longest])))

    def disturb_messages(self) -> None:
        """Most runs leave most kinds off: a cluster that is always broken confirms nothing that it could lose."""
        probability = DISTURBED if self.terms["outages"] or self.terms["crashes"] else DISTURBED_ALONE
        if self.terms["loss"] and chance(probability):
            net.loss(*self.terms["loss"])
        if self.terms["duplicates"] and chance(probability):
            net.duplicate(*self.terms["duplicates"])
        if self.terms["delays"] and chance(probability):
            net.reorder(*self.terms["delays"], random.choice([30, DELAY_MS]))

    async def calm_messages(self) -> None:
        net.loss(0, 1)
        net.duplicate(0, 1)
        net.reorder(0, 1, DELAY_MS)
        await sleep(DELAY_MS if self.terms["delays"] else LOSS_MS + 1 if self.terms["loss"] else 0)
