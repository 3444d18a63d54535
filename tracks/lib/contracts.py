# The faults that a brief allows, as data, and the code that starts and ends them. docs/hunt.md describes each term.
from typing import Any

from sim import clock, fault, net, random, sleep, start

DELAY_MS = 300
OUTAGES = ["partition", "isolation", "link", "one-way", "pause", "down"]
CRASHES = ["one", "several", "all"]
DEFAULTS = {
    "outages": [], "tolerated": [], "victims": None, "outage_ms": 2000, "groups": None,
    "crashes": [], "disk": "keep", "down_ms": 20, "loses_last_messages": False, "startup_ms": 0,
    "calm_ms": 0, "faults": 12, "recovery_ms": 1500, "jump_ms": 0,
    "loss": None, "duplicates": None, "delays": None, "late_ms": 0,
    "entries": None, "waiting": 30, "waiting_per_node": 50,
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
        self.nodes, self.terms = nodes, terms
        self.kind: str | None = None
        self.victims: list[str] = []
        self.links: list[tuple] = []
        self.cuts: list = []
        self.absent: list[str] = []

    def working(self) -> list[str]:
        return [node for node in self.nodes if node not in self.victims]

    def affected(self) -> list[str]:
        return list(self.links[0]) if self.kind == "link" else self.victims

    def begin(self, kind: str, victims: list[str]) -> None:
        self.kind, self.victims = kind, victims
        pairs = [(victim, other) for victim in victims for other in self.working()]
        if kind == "link":
            self.links = [random.choice(pairs)]
        elif kind == "one-way":
            self.links = random.choice([pairs, [(other, victim) for victim, other in pairs]])
        for node in victims:
            if kind == "pause":
                fault.pause(node)
            elif kind == "down":
                self.kill(node)
        self.cut()

    def cut(self) -> None:
        if self.kind == "partition":
            self.cuts = [net.partition(self.victims, self.working())]
        elif self.kind == "isolation":
            self.cuts = [net.isolate(node) for node in self.victims]
        else:
            self.cuts = [net.cut(*link) if self.kind == "link" else net.cut_one_way(*link) for link in self.links]

    def reconnect(self) -> None:
        while self.cuts:
            net.heal(self.cuts.pop())

    def end(self) -> None:
        self.reconnect()
        for node in self.victims:
            if self.kind == "pause":
                fault.resume(node)
            elif self.kind == "down":
                fault.restart(node)
                start(self.admit(node))
        self.kind, self.victims, self.links = None, [], []

    def kill(self, node: str) -> None:
        fault.kill(node, disk=self.terms["disk"])
        self.absent.append(node)
        if self.terms["loses_last_messages"]:
            start(self.heal_later(net.isolate(node)))

    async def heal_later(self, cut: Any) -> None:
        await sleep(self.terms["down_ms"] - 1)
        net.heal(cut)

    def crash(self, nodes: list[str]) -> None:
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
        clock.jump(node, random.choice([-1, 1]) * min(longest, random.choice([10, 3000, longest, longest])))

    def disturb_messages(self) -> None:
        """Most runs leave most kinds off: a cluster that is always broken confirms nothing that it could lose."""
        if self.terms["loss"] and random.random() < 0.25:
            net.loss(*self.terms["loss"])
        if self.terms["duplicates"] and random.random() < 0.3:
            net.duplicate(*self.terms["duplicates"])
        if self.terms["delays"] and random.random() < 0.25:
            net.reorder(*self.terms["delays"], random.choice([30, DELAY_MS]))

    async def calm_messages(self) -> None:
        net.loss(0, 1)
        net.duplicate(0, 1)
        net.reorder(0, 1, DELAY_MS)
        await sleep(DELAY_MS if self.terms["delays"] else 0)
