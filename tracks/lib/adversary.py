# The adversary of all hunts. It knows a contract and how to send requests, but nothing of the program.
#
# It plays in rounds. In each, the cluster works until a chosen moment, such as its next confirmed write. Then the
# adversary strikes: it ends the last outage, and starts another one, usually at the node that has just acted.
# Different habits find different bugs, so each run draws its own from its seed.
from typing import Any

from lib.contracts import Contract, Faults
from sim import activity, client, net, now, random, sleep, start, trace

# No node is cut off for longer, not even by several outages in a row.
STORM_MS = 19_000
QUIET_MS = 250
# Only a burst sends more to a node that doesn't respond.
USUAL_WAITING = 4
REQUESTS_PER_ROUND = 80
# A right program may keep a handler waiting for each request whose client has given up. So give this to `cluster`.
HUNT_WORKERS = 512

# One of these moments ends a round. A stream is a long series of confirmed writes, and a step is any action after a request.
# An action is unusual if its node hasn't lately done it, and rare if the whole run has hardly seen it.
MOMENTS = ["confirmed", "stream", "unusual", "step", "rare", "timer"]
# These disk operations destroy old content, so a crash right after them can lose the most.
REWRITES = ["rename", "truncate", "delete", "write"]


def chance(probability: float) -> bool:
    return random.random() < probability


def some_of(items: list) -> list:
    return random.sample(items, random.randint(1, len(items))) if items else []


class Callers:
    """Clients that each have one request under way. Some runs retry early, and others judge very late responses."""

    def __init__(self) -> None:
        self.idle, self.timeout = [], random.choice([300, 300, 1000, 1000, 4000])

    async def call(self, node: str, body: dict, timeout: float | None = None) -> Any:
        caller = self.idle.pop() if self.idle else client()
        op = await caller.call(node, body, timeout=timeout or self.timeout)
        self.idle.append(caller)
        return op


class Habits:
    """The adversary's tendencies in one run. The fractions are probabilities."""

    def __init__(self, terms: dict) -> None:
        self.rounds = min(terms["faults"], random.choice([1, 2, 3, 4, 6, 8, 12]))
        self.moments = some_of(MOMENTS) + ["confirmed"] * random.randint(0, 3)
        self.outages = some_of(terms["outages"]) + terms["outages"][:1] * random.choice([0, 4])
        self.crash_kinds = some_of(terms["crashes"])
        self.crashes = random.choice([0.15, 0.4, 0.9]) if self.outages else 1
        self.ambushes = random.choice([0, 0.2, 0.7]) if self.crash_kinds else 0
        self.distrust = random.choice([0, 0.2, 0.8])
        self.aims = random.choice([0.4, 0.7, 0.9])
        self.replays = random.choice([0, 0.2, 0.7]) if terms["late_ms"] else 0
        self.writes = random.choice([0.1, 0.4, 1])
        self.reads = random.choice([0.1, 1, 1])
        self.bursts = random.choice([0, 0, 0.1, 0.5])
        self.holds = random.choice([0, 0, 0, 0.5])
        self.tick_ms = random.choice([20, 70, 150, 150])


class Adversary:
    """`await write(node)` sends a request that changes something, and returns whether it was confirmed.
    `await read(node)` sends one that only looks. Without these two, the scenario must keep the nodes busy.
    """

    def __init__(self, nodes: list[str], contract: Contract, write: Any = None, read: Any = None) -> None:
        self.nodes, self.terms, self.write, self.read = nodes, contract.terms, write, read
        self.groups = self.terms["groups"] or [nodes]
        self.targets = [node for group in self.groups for node in group]
        self.entries = self.terms["entries"] or nodes
        self.faults, self.habits = Faults(nodes, self.terms), Habits(self.terms)
        self.rounds_left, self.is_over = self.habits.rounds, False
        self.seed, self.began = random.randrange(2**40), now()
        self.strikes: list[float] = []
        self.waiting: list[str] = []
        self.server: Any = None  # The node that has confirmed the last write.
        self.choose_moment(0)

    async def run(self) -> list[str]:
        """Returns the nodes that must now recover. The others are in a tolerated outage, which lasts until `heal`."""
        self.faults.disturb_messages()
        start(self.watch())
        while not self.is_over:
            if now() >= self.deadline:
                self.strike(self.server or random.choice(self.targets))
            elif self.ready_at <= now() < self.ready_at + self.terms["recovery_ms"] and self.moment != "silence":
                self.keep_busy()
            await sleep(max(1, min(self.habits.tick_ms, self.deadline - now())))
        if self.terms["late_ms"] and self.faults.kind and chance(0.5 * self.habits.replays):
            await self.disturb_recovery()
        await self.faults.calm_messages()
        while self.waiting or [node for node in self.faults.working() if node in self.faults.absent]:
            await sleep(50)
        # A hunt wants very short runs too, so a single run needs no minimum of activity.
        activity(True)
        return self.faults.working()

    async def disturb_recovery(self) -> None:
        """Requests and late copies go on while the nodes adapt to the last outage."""
        for _ in range(self.terms["recovery_ms"] // 50):
            self.keep_busy()
            await sleep(50)
            self.replay([random.choice(self.faults.working())])

    def situation(self) -> str:
        """Begins the failure messages after `run`. It stays true if shrinking leaves faults out."""
        return f"From {now():,.0f} ms on, no fault affected {', '.join(self.faults.working())}."

    # When to strike

    def choose_moment(self, pause: float) -> None:
        self.moment, self.ready_at = random.choice(self.habits.moments), now() + pause
        self.countdown = random.choice([1, 1, 1, 2, 5] if self.moment in ("confirmed", "rare") else range(1, 9))
        self.is_streaming = self.moment == "stream"
        if self.is_streaming:
            self.moment, self.countdown = "confirmed", random.choice([10, 30])
        longest = self.terms["outage_ms"] - pause - 1 if self.faults.kind else self.terms["recovery_ms"]
        patience = self.terms["recovery_ms"]
        if self.moment == "timer":
            self.moment, patience = random.choice(["timer", "silence"]), random.choice([30, 300, patience, longest])
        if self.faults.kind and self.habits.holds and chance(self.habits.holds):
            # Only a long outage makes a node give up on what it has begun.
            self.moment, patience = random.choice(["timer", "silence", "silence"]), longest
        if not self.terms["calm_ms"]:
            longest = min(longest, self.began + STORM_MS - now())
        self.deadline = self.ready_at + max(0, min(patience, longest))
        self.is_stepping, self.must_crash, self.requests = False, False, 0

    def count_down(self, actor: str, peer: str | None = None) -> None:
        if now() >= self.ready_at and not self.is_over:
            self.countdown -= 1
            if self.countdown == 0:
                self.strike(actor, peer)

    async def watch(self) -> None:
        while not self.is_over:
            sees_all = self.is_stepping or (self.write is None and self.moment in ("confirmed", "step"))
            action = await trace.unusual(quiet=0 if sees_all else QUIET_MS)
            if action is None or self.is_over:
                continue
            if action["kind"] != "response" and not sees_all:
                self.react(action["node"])
            is_rewrite = action["kind"] == "disk" and action["shape"].split()[0] in REWRITES
            if is_rewrite and self.server and now() >= self.ready_at and chance(self.habits.ambushes):
                self.must_crash = True
                self.strike(action["node"])
            elif self.is_awaited(action):
                self.count_down(action["node"], action["peer"])

    def is_awaited(self, action: dict) -> bool:
        if action["node"] in self.faults.victims and chance(0.8):
            return False
        if action["kind"] == "response":
            return self.write is None and self.moment == "confirmed" and "_ok" in action["shape"]
        if self.moment == "rare":
            return action["count"] <= len(self.nodes) and chance(0.5)
        return self.moment == "unusual" or (self.moment == "step" and (self.is_stepping or self.write is None))

    # How to strike

    def strike(self, actor: str, peer: str | None = None) -> None:
        # Each round has its own random choices, so that shrinking an earlier one changes less.
        random.seed(self.seed + len(self.strikes))
        aim = actor if self.must_crash or chance(self.habits.aims) else random.choice([peer, None])
        ended = self.faults.kind
        victims = [actor] if actor in self.faults.affected() and actor in self.targets else self.faults.victims
        self.faults.end()
        self.replay([actor] if chance(0.5) else self.nodes)
        self.strikes.append(now())
        if self.terms["jump_ms"] and chance(0.7):
            self.faults.jump_clock(actor if actor in self.targets else random.choice(self.targets))
        if self.terms["calm_ms"]:
            has_crashed = self.strike_calmly(aim, ended, victims)
        else:
            self.rounds_left = self.rounds_left - 1 if now() < self.began + STORM_MS else 0
            has_crashed = self.maybe_crash(aim)
            if chance(0.85):
                self.begin_outage(aim, ended)
        self.is_over = self.rounds_left == 0 and self.faults.kind in [None, *self.terms["tolerated"]]
        pause = self.terms["down_ms"] + 1 if has_crashed or self.faults.kind == "down" else 0
        self.choose_moment(pause if self.faults.kind else pause + self.terms["calm_ms"] + 1)
        start(self.probe_all(actor, pause))

    def strike_calmly(self, aim: str | None, ended: str | None, victims: list[str]) -> bool:
        """Starts or ends one fault. A cut link may grow into a partition, and a cut may end with a crash."""
        if ended == "link" and "partition" in self.terms["outages"] and chance(0.6):
            self.faults.begin("partition", victims)
            return False
        if ended:
            return ended != "down" and self.maybe_crash(victims[0])
        self.rounds_left -= 1
        if (self.must_crash or not self.habits.outages or chance(0.5)) and self.maybe_crash(aim):
            return True
        self.begin_outage(aim, None)
        return False

    def maybe_crash(self, aim: str | None) -> bool:
        if not self.habits.crash_kinds or not (self.must_crash or chance(self.habits.crashes)):
            return False
        one = aim if aim in self.targets else random.choice(self.targets)
        nodes = {"one": [one], "several": some_of(self.targets), "all": self.targets}
        self.faults.crash(nodes[random.choice(self.habits.crash_kinds)])
        return True

    def begin_outage(self, aim: str | None, ended: str | None) -> None:
        kinds = self.habits.outages
        if self.rounds_left == 0 and (not self.terms["calm_ms"] or not kinds):
            kinds = self.terms["tolerated"]
        # Two pauses in a row could be longer than the contract allows.
        kinds = [kind for kind in kinds if kind != "pause" or ended != "pause"]
        victims = [node for group in self.groups for node in self.victims_in(group, aim)]
        if kinds and victims:
            self.faults.begin(random.choice(kinds), victims)

    def victims_in(self, group: list[str], aim: str | None) -> list[str]:
        most = min(len(self.nodes) - 1, self.terms["victims"] or max(1, (len(group) - 1) // 2))
        order = sorted(random.sample(group, len(group)), key=lambda node: node != aim)
        return order[: most if chance(0.7) else min(1, most)]

    def replay(self, nodes: list[str]) -> None:
        """Prefers the messages that were on their way at an earlier strike."""
        if not chance(self.habits.replays):
            return
        since = max(0, now() - self.terms["late_ms"])
        recent = max(since, now() - random.choice([10, 50, 250]))
        until = random.choice([at + 10 for at in self.strikes[-3:] if at > since] + [recent])
        is_cut_off = bool(self.faults.cuts) and nodes[0] in self.faults.victims and not self.terms["calm_ms"]
        if is_cut_off:
            self.faults.reconnect()
        for node in nodes:
            net.replay(node, self.targets, since, until)
        if is_cut_off:
            self.faults.cut()

    # Requests

    def keep_busy(self) -> None:
        working = [node for node in self.faults.working() if node in self.entries] or self.entries
        node = self.server if self.server in working and chance(0.7) else random.choice(working)
        self.send(self.write, node)
        self.maybe_burst(node, 0.3)
        if self.faults.victims and chance(0.4 * self.habits.writes):
            self.send(self.write, random.choice(self.faults.victims))
        if chance(0.3 * self.habits.reads):
            self.send(self.read, random.choice(self.entries))
        self.is_stepping = self.moment == "step"

    def react(self, node: str) -> None:
        """A node that does something unusual may be between two roles."""
        if self.moment != "silence" and chance(0.7):
            self.probe(node)
        if chance(0.3):
            self.replay([node])

    async def probe_all(self, actor: str, pause: float) -> None:
        if self.moment != "silence":
            await sleep(pause)
            for node in self.nodes:
                self.probe(node)
            self.maybe_burst(actor, 1)

    def probe(self, node: str) -> None:
        if chance(self.habits.reads):
            self.send(self.read, node)
        if chance(self.habits.writes):
            self.send(self.write, node)

    def maybe_burst(self, node: str, factor: float) -> None:
        if node == self.server and chance(factor * self.habits.bursts):
            for _ in range(random.choice([2, 3, 8, self.terms["waiting"] * 3 // 4])):
                self.send(self.write, node, self.terms["waiting"])

    def send(self, request: Any, node: str, most: int = USUAL_WAITING) -> None:
        is_full = len(self.waiting) >= self.terms["waiting"] or self.requests >= max(most, REQUESTS_PER_ROUND)
        is_busy = self.waiting.count(node) >= min(most, self.terms["waiting_per_node"])
        if request is not None and node in self.entries and not is_full and not is_busy:
            self.waiting.append(node)
            self.requests += 1
            start(self.await_response(request, node))

    async def await_response(self, request: Any, node: str) -> None:
        try:
            is_confirmed = node not in self.faults.absent and await request(node) is True
        finally:
            self.waiting.remove(node)
        if is_confirmed:
            self.server = node
            self.on_confirmed(node)

    def on_confirmed(self, node: str) -> None:
        if self.is_over or now() < self.ready_at:
            return
        if node in self.faults.affected() and chance(self.habits.distrust):
            # The node may have confirmed a write that only it knows.
            self.must_crash = chance(0.8)
            return self.strike(node)
        if self.is_streaming and self.countdown > 1:
            self.send(self.write, node)
        elif chance(0.5 * self.habits.reads):
            # The nodes in an outage can't know of this write.
            for victim in self.faults.victims:
                self.send(self.read, victim)
        if self.moment == "confirmed":
            self.count_down(node)
