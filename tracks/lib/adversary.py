# The adversary of all hunts. It knows a contract and how to send requests, but nothing of the program.
#
# It plays in rounds. In each, the cluster works until a chosen moment, such as its next confirmed write. Then the
# adversary strikes: it ends the last outage, and starts another one, usually at the node that has just acted.
# habits.py has the moments and the probabilities.
from typing import Any

from lib.contracts import PAUSES, Contract, Faults
from lib.habits import ANNOUNCED, CONFIRMED, DOUBTED, IN_HANDLER, LONG_STREAM, RARE, RESTARTED, SERVED, SILENCE, STEP, STREAM
from lib.habits import UNSYNCED, UNUSUAL, WRITTEN, Habits, Odds, Round, busiest_of, chance, is_announcement, some_of
from sim import activity, client, fault, net, now, random, sleep, start, trace, wait_for

# No node is cut off for longer, not even by several outages in a row.
STORM_MS = 19_000
QUIET_MS = 250
# The watch adapts to a new round at least this often.
WATCH_MS = 150
# A round begins this much after a strike or a restart. Otherwise, other events of that instant would end it at once.
GAP_MS = 0.5
RETRY_MS = 10
# Only a burst sends more to a node that doesn't respond.
USUAL_WAITING = 4
REQUESTS_PER_ROUND = 80
# A cluster that has confirmed so many writes in a round will hardly do anything unusual.
SETTLED_WRITES = 3
# A right program may keep a handler waiting for each request whose client has given up. So give this to `cluster`.
HUNT_WORKERS = 512
# These disk operations destroy old content, so a crash right after them can lose the most.
REWRITES = ["rename", "truncate", "delete", "write"]


class Callers:
    """Clients that each have one request under way. Some runs retry early, and others judge very late responses."""

    def __init__(self) -> None:
        self.idle: list = []
        self.timeout = random.choice([300, 300, 1000, 1000, 4000])

    async def call(self, node: str, body: dict, timeout: float | None = None) -> Any:
        caller = self.idle.pop() if self.idle else client()
        op = await caller.call(node, body, timeout=timeout or self.timeout)
        self.idle.append(caller)
        return op


class Adversary:
    """`await write(node)` sends a request that changes something, and returns whether it was confirmed.
    `await read(node)` sends one that only looks. Without these two, the scenario must keep the nodes busy.
    """

    def __init__(self, nodes: list[str], contract: Contract, write: Any = None, read: Any = None) -> None:
        self.nodes = nodes
        self.terms = contract.terms
        self.write = write
        self.read = read
        self.groups = self.terms["groups"] or [nodes]
        self.targets = [node for group in self.groups for node in group]
        self.entries = self.terms["entries"] or nodes
        self.faults = Faults(nodes, self.terms)
        self.habits = Habits(self.terms)
        self.rounds_left = self.habits.rounds
        self.is_over = False
        self.seed = random.randrange(2**40)
        self.storm_end = now() + STORM_MS
        self.strikes: list[float] = []
        self.waiting: list[str] = []
        self.server: Any = None  # The node that has confirmed the last write.
        self.rewrites: list[str] = []  # The kinds of rewrites that the program has used.
        self.round = self.next_round(0)

    async def run(self) -> list[str]:
        """Returns the nodes that must now recover. The others are in a tolerated outage, which lasts until `heal`."""
        self.faults.disturb_messages()
        start(self.watch())
        while not self.is_over:
            at = now()
            if at >= self.round.deadline:
                self.strike(self.server or random.choice(self.targets))
            elif 0 <= at - self.round.ready_at < self.terms["recovery_ms"] and self.round.moment is not SILENCE:
                self.tick()
            # A round that drags on gets fewer requests.
            pause = max(self.habits.tick_ms, (at - self.round.ready_at) / 3)
            await sleep(max(1, min(pause, self.round.deadline - at)))
        if self.faults.kind and chance(Odds.RECOVERY_REPLAY * self.habits.replays):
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

    def next_round(self, pause: float) -> Round:
        ready_at = now() + pause
        longest = self.faults.latest_end - ready_at if self.faults.kind else self.terms["recovery_ms"]
        moment, patience = self.habits.next_moment(self.terms, self.faults, longest)
        if self.is_over and chance(Odds.SILENT_END):
            moment = SILENCE
        elif moment is SERVED and (self.read is None or self.server is None):
            moment = CONFIRMED
        if moment is LONG_STREAM and not self.faults.kind:
            longest = patience
        if not self.terms["calm_ms"]:
            longest = min(longest, self.storm_end - ready_at)
        return Round(moment, ready_at, ready_at + max(0, min(patience, longest)))

    def tick(self) -> None:
        if self.round.moment is IN_HANDLER and not self.round.has_ticked:
            self.plan_crash(random.choice([busiest_of(self.targets), random.choice(self.targets)]))
        self.round.has_ticked = True
        self.keep_busy()

    def plan_crash(self, node: str) -> None:
        if node in self.faults.absent:
            return
        if self.rewrites and chance(self.habits.ambushes):
            fault.crash(node, after=f"disk.{random.choice(self.rewrites)}", disk=self.terms["disk"])
        else:
            fault.crash(node, after="send", nth=self.round.countdown, disk=self.terms["disk"])
        self.round.doomed = node
        start(self.await_crash(node, self.round))

    async def await_crash(self, node: str, planned_in: Round) -> None:
        if await wait_for(crashed=node) and self.round is planned_in:
            self.strike(node, must_crash=True)

    def count_down(self) -> bool:
        self.round.countdown -= 1
        return self.round.countdown == 0

    async def watch(self) -> None:
        while not self.is_over:
            sees_all = self.is_stepping() or self.counts_responses()
            action = await trace.unusual(0 if sees_all else QUIET_MS, WATCH_MS)
            if action is None or self.is_over:
                continue
            if not sees_all and (is_announcement(action) if self.habits.is_frugal else action["kind"] != "response"):
                self.react(action["node"])
            is_rewrite = action["kind"] == "disk" and action["type"] in REWRITES
            if is_rewrite and action["type"] not in self.rewrites:
                self.rewrites.append(action["type"])
            if is_rewrite and self.server and chance(self.habits.ambushes):
                await self.ambush(action["node"])
            elif self.is_awaited(action) and self.may_strike() and self.count_down():
                if self.round.moment is WRITTEN:
                    await self.ambush(action["node"])
                else:
                    self.strike(action["node"], action["peer"], self.round.moment in (UNSYNCED, RESTARTED))

    async def ambush(self, node: str) -> None:
        """Crashes a node before a sync of 1 ms ends, even one of its recovery. A read may see the unsynced data first."""
        if self.may_strike():
            self.send(self.read, node)
        await sleep(1.5 * GAP_MS)
        if self.may_strike():
            self.strike(node, must_crash=True)

    def may_strike(self) -> bool:
        return not self.is_over and self.round.doomed is None and now() >= self.round.ready_at

    def is_stepping(self) -> bool:
        return self.round.moment in (STEP, WRITTEN) and (self.round.has_ticked or self.write is None)

    def counts_responses(self) -> bool:
        """Without requests of its own, the adversary takes each success for a confirmed write."""
        return self.write is None and self.round.moment in (CONFIRMED, STREAM, LONG_STREAM)

    def is_awaited(self, action: dict) -> bool:
        moment = self.round.moment
        if action["node"] in self.faults.victims and chance(Odds.IGNORE_VICTIM):
            return False
        if moment is WRITTEN:
            return action["kind"] == "disk"
        if moment is RESTARTED:
            return action["node"] in self.faults.crashed
        if moment is UNSYNCED:
            return action["unsynced"]
        if action["kind"] == "response":
            return (moment is SERVED or self.counts_responses()) and action["type"].endswith("_ok")
        if moment is ANNOUNCED:
            return is_announcement(action)
        if moment is RARE:
            return action["count"] <= len(self.nodes) and chance(Odds.COUNT_RARE)
        return moment is UNUSUAL or self.is_stepping()

    # How to strike

    def choose_aim(self, actor: str, peer: str | None) -> str | None:
        if not chance(self.habits.aims):
            return random.choice([peer, None])
        return busiest_of(self.targets) if chance(self.habits.prefers_busiest) else actor

    def strike(self, actor: str, peer: str | None = None, must_crash: bool = False) -> None:
        assert not self.is_over
        # Each round has its own random choices, so that shrinking an earlier one changes less.
        random.seed(self.seed + len(self.strikes))
        if self.round.doomed:
            fault.cancel(self.round.doomed)
        self.faults.crashed = []
        aim = actor if must_crash else self.choose_aim(actor, peer)
        if self.terms["jump_ms"] and chance(Odds.CLOCK_JUMP):
            self.faults.jump_clock(actor if actor in self.targets else random.choice(self.targets))
        if self.terms["calm_ms"]:
            has_crashed = self.strike_calmly(actor, aim, must_crash)
        else:
            has_crashed = self.strike_in_storm(actor, aim, must_crash)
        self.strikes.append(now())
        self.is_over = self.rounds_left == 0 and self.faults.kind in [None, *self.terms["tolerated"]]
        pause = self.terms["down_ms"] + GAP_MS if has_crashed or self.faults.kind == "down" else 0
        self.round = self.next_round(max(pause, GAP_MS) + (0 if self.faults.kind else self.terms["calm_ms"]))
        if self.round.moment is not SILENCE:
            start(self.probe_all(actor, pause))

    def strike_in_storm(self, actor: str, aim: str | None, must_crash: bool) -> bool:
        """Replaces the outage, or adds a crash to it. Returns whether nodes have crashed."""
        self.rounds_left = self.rounds_left - 1 if now() < self.storm_end else 0
        if self.rounds_left > 0 and self.faults.can_outlast_crash() and chance(self.habits.overlaps):
            return self.maybe_crash(aim, True)
        spared = self.faults.victims if chance(Odds.NEW_VICTIMS) else []
        ended = self.end_outage(actor)
        if chance(self.habits.losses):
            self.faults.lose_message()
        has_crashed = self.maybe_crash(aim, must_crash)
        if has_crashed and aim and chance(Odds.SPARE_CRASHED):
            self.begin_outage(None, ended, [aim, *spared])
        elif chance(Odds.NEW_OUTAGE):
            self.begin_outage(aim, ended, spared)
        return has_crashed

    def strike_calmly(self, actor: str, aim: str | None, must_crash: bool) -> bool:
        """Starts or ends one fault. A cut link may grow into a partition, and a cut may end with a crash."""
        victims = [actor] if actor in self.faults.affected() and actor in self.targets else self.faults.victims
        ended = self.end_outage(actor)
        if ended == "link" and "partition" in self.terms["outages"] and chance(Odds.LINK_GROWS):
            self.faults.begin("partition", victims)
            return False
        if ended:
            return ended != "down" and self.maybe_crash(victims[0], must_crash)
        self.rounds_left -= 1
        if (must_crash or not self.habits.outages or chance(Odds.CRASH_AFTER_CALM)) and self.maybe_crash(aim, must_crash):
            return True
        self.begin_outage(aim, None, [])
        return False

    def end_outage(self, actor: str) -> str | None:
        ended = self.faults.kind
        self.faults.end()
        if chance(self.habits.replays):
            self.replay(self.nodes if chance(Odds.REPLAY_TO_ALL) else [actor])
        return ended

    def maybe_crash(self, aim: str | None, must_crash: bool) -> bool:
        if not self.habits.crash_kinds or not (must_crash or chance(self.habits.crashes)):
            return False
        one = aim if aim is not None and aim in self.targets else random.choice(self.targets)
        others = [node for node in self.targets if node != one]
        nodes = {"one": [one], "several": [one, *some_of(others)[1:]], "all": self.targets}
        self.faults.crash(nodes[random.choice(self.habits.crash_kinds)])
        return True

    def begin_outage(self, aim: str | None, ended: str | None, spared: list[str]) -> None:
        kinds = self.habits.outages
        if self.rounds_left == 0 and (not self.terms["calm_ms"] or not kinds):
            kinds = self.terms["tolerated"]
        # Two pauses in a row could be longer than the contract allows.
        kinds = [kind for kind in kinds if kind not in PAUSES or ended not in PAUSES]
        victims = [node for group in self.groups for node in self.victims_in(group, aim, spared)]
        if kinds and victims:
            self.faults.begin(random.choice(kinds), victims)

    def victims_in(self, group: list[str], aim: str | None, spared: list[str]) -> list[str]:
        most = min(len(self.nodes) - 1, self.terms["victims"] or max(1, (len(group) - 1) // 2))
        order = sorted(random.sample(group, len(group)), key=lambda node: (node != aim, node in spared))
        return order[: most if chance(Odds.MOST_VICTIMS) else min(1, most)]

    def replay(self, nodes: list[str]) -> None:
        """Prefers the messages that were on their way at an earlier strike."""
        since = max(0, now() - self.terms["late_ms"])
        recent = max(since, now() - random.choice([10, 50, 250]))
        until = random.choice([at + 10 for at in self.strikes[-5:] if at > since] + [recent])
        is_cut_off = bool(self.faults.cuts) and nodes[0] in self.faults.victims and not self.terms["calm_ms"]
        if is_cut_off:
            self.faults.reconnect()
        for node in nodes:
            net.replay(node, self.targets, since, until)
        if is_cut_off:
            self.faults.cut()

    async def replay_after_requests(self, nodes: list[str]) -> None:
        """A node may take an old message for the response that a new request needs."""
        await sleep(1)
        if not self.is_over:
            self.replay(nodes)

    # Requests

    def keep_busy(self) -> None:
        victims = self.faults.victims
        node = self.server
        if self.round.moment is DOUBTED:
            self.send(self.write, victims[0])
        if node is None or node in victims or not chance(Odds.ASK_SERVER):
            working = [entry for entry in self.entries if entry not in victims] or self.entries
            node = busiest_of(working) if chance(Odds.ASK_BUSIEST) else random.choice(working)
        self.send(self.write, node)
        self.maybe_burst(node, Odds.TICK_BURST)
        if self.habits.is_frugal and self.round.requests > USUAL_WAITING:
            return
        if victims and chance(Odds.TICK_WRITE_TO_VICTIM * self.habits.writes):
            self.send(self.write, random.choice(victims))
        if chance(Odds.TICK_READ * self.habits.reads):
            self.send(self.read, random.choice(self.entries))

    def react(self, node: str) -> None:
        """A node that does something unusual may be between two roles."""
        if self.round.moment is not SILENCE and chance(Odds.PROBE_UNUSUAL):
            self.probe(node)
        if chance(Odds.UNUSUAL_REPLAY * self.habits.replays):
            start(self.replay_after_requests([node]))

    async def probe_all(self, actor: str, pause: float) -> None:
        await sleep(pause)
        for node in self.nodes:
            if not self.habits.is_frugal or node == actor or node == self.server:
                self.probe(node)
        self.maybe_burst(actor, 1)

    def probe(self, node: str) -> None:
        if chance(self.habits.reads):
            self.send(self.read, node)
        if chance(self.habits.writes):
            self.send(self.write, node)

    def maybe_burst(self, node: str, factor: float) -> None:
        if node == self.server and chance(factor * self.habits.bursts):
            for _ in range(random.choice([2, 3, 8, self.terms["waiting"]])):
                self.send(self.write, node, self.terms["waiting"])

    def send(self, request: Any, node: str, most: int = USUAL_WAITING) -> None:
        if request is self.write and self.round.moment is SERVED and node not in self.faults.victims:
            request = self.read
        is_full = len(self.waiting) >= self.terms["waiting"] or self.round.requests >= max(most, REQUESTS_PER_ROUND)
        if is_full or request is None or node not in self.entries:
            return
        if self.waiting.count(node) < min(most, self.terms["waiting_per_node"]):
            self.waiting.append(node)
            self.round.requests += 1
            start(self.await_response(request, node))

    async def await_response(self, request: Any, node: str) -> None:
        try:
            is_confirmed = node not in self.faults.absent and await request(node) is True
        finally:
            self.waiting.remove(node)
        if is_confirmed:
            self.server = node
            if self.may_strike():
                self.on_confirmed(node)
        elif self.round.moment is LONG_STREAM and request is self.write and node == self.server:
            await sleep(RETRY_MS)
            if not self.is_over:
                self.send(self.write, node)

    def on_confirmed(self, node: str) -> None:
        suspect = self.faults.suspect(node)
        if suspect and (self.round.moment is DOUBTED or chance(self.habits.distrust)):
            return self.strike(suspect, must_crash=chance(Odds.CRASH_OF_SUSPECT))
        if (self.round.moment in (STREAM, LONG_STREAM) and self.round.countdown > 1) or self.round.moment is UNSYNCED:
            self.send(self.write, node)
        elif self.faults.victims and chance(Odds.CONFIRMED_READ_AT_VICTIMS * self.habits.reads):
            # The nodes in an outage can't know of this write.
            for victim in self.faults.victims:
                self.send(self.read, victim, 2 * USUAL_WAITING)
            if chance(self.habits.replays):
                start(self.replay_after_requests(self.faults.victims))
        if self.round.moment in (CONFIRMED, STREAM, LONG_STREAM):
            if self.count_down():
                self.strike(node)
        elif self.round.moment in (UNUSUAL, ANNOUNCED, RARE):
            self.round.confirmations += 1
            if self.round.confirmations == SETTLED_WRITES:
                self.strike(node)
