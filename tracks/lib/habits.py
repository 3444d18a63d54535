# The moments and the nodes at which the adversary aims, and all its probabilities.
# Different habits find different bugs, so each run draws its own (swarm testing).
from typing import Any

from sim import random, trace

# Most messages take longer than such a restart.
QUICK_RESTART_MS = 1
LONG_STREAM_MS = 4000


class Odds:
    """The probabilities that are the same in every run."""

    FRUGAL = 0.6  # A run with many rounds sends few requests.
    FRUGAL_STREAMS = 0.15  # Such a run has long series of writes.
    STREAMS = 0.5  # Another run has them.
    NEW_OUTAGE = 0.9  # A strike begins an outage.
    MOST_VICTIMS = 0.6  # An outage has as many victims as the contract allows.
    NEW_VICTIMS = 0.7  # An outage spares the victims of the last one, so that the nodes that know least must go on.
    SPARE_CRASHED = 0.5  # An outage spares the node that crashes with it, so that it must go on with what it has saved.
    LINK_GROWS = 0.6  # A cut link becomes a partition.
    CRASH_AFTER_CALM = 0.5  # The fault after a calm time may be a crash.
    CRASH_OF_SUSPECT = 0.8  # A strike at a node that may be the only one to know a write is a crash.
    CLOCK_JUMP = 0.7  # A strike moves a clock.
    IGNORE_VICTIM = 0.8  # The action of a node in an outage doesn't count towards a moment.
    COUNT_RARE = 0.5  # A rare action counts.
    SILENT_END = 0.4  # No request follows the last strike, so none can repair its damage.
    REPLAY_TO_ALL = 0.5  # The late copies of a strike go to all nodes.
    ASK_SERVER = 0.7  # A regular write goes to the node that has confirmed the last one.
    ASK_BUSIEST = 0.6  # Another one goes to the busiest node.
    PROBE_UNUSUAL = 0.7  # A node gets requests after an unusual action.

    # These factors scale a habit on one occasion.
    TICK_READ = 0.3
    TICK_BURST = 0.3
    TICK_WRITE_TO_VICTIM = 0.4
    CONFIRMED_READ_AT_VICTIMS = 0.5
    UNUSUAL_REPLAY = 0.7
    RECOVERY_REPLAY = 0.15


def chance(probability: float) -> bool:
    return random.random() < probability


def some_of(items: list) -> list:
    return random.sample(items, random.randint(1, len(items))) if items else []


class Moment:
    """A kind of event that ends a round. The round waits for one of these `counts` of such events."""

    def __init__(self, *counts: int) -> None:
        self.counts = counts


CONFIRMED = Moment(1, 1, 1, 2, 5)  # A node confirms a write.
STREAM = Moment(10, 10, 10, 30, 30, 30, 120)  # The same, and each write follows the last one at once.
LONG_STREAM = Moment(70, 140, 300)  # The same, until logs are compacted, and batches and caches are full.
DOUBTED = Moment(1)  # A node that is cut off confirms a write, perhaps only after its own timeouts.
SERVED = Moment(1)  # A node serves a request, while the working nodes get only reads.
UNUSUAL = Moment(1, 2, 3, 4, 5, 6, 7, 8)  # A node does something that it hasn't done lately.
ANNOUNCED = Moment(1, 2, 2, 2, 3)  # The same, and it tells several nodes at once, as a new leader does.
RARE = Moment(1, 1, 1, 2, 5)  # A node does something that the whole run has hardly seen.
STEP = Moment(1, 2, 3, 4, 5, 6, 7, 8)  # A node does anything after a request.
RESTARTED = Moment(1, 2, 3, 4, 6)  # A node that has just restarted does anything.
UNSYNCED = Moment(1, 1, 2, 3)  # A node sends an unusual message while its disk has unsynced data.
WRITTEN = Moment(1, 1, 2, 3)  # A node begins to write to its disk after a request.
IN_HANDLER = Moment(1, 1, 2, 3, 4, 6)  # A node reaches a planned crash in the middle of a handler.
TIMER = Moment(1)  # Some time passes.
SILENCE = Moment(1)  # Some time passes without requests.


class Round:
    """The wait for the next strike. It comes at the `moment`, but not before `ready_at` or after `deadline`."""

    def __init__(self, moment: Moment, ready_at: float, deadline: float) -> None:
        assert ready_at <= deadline
        self.moment = moment
        self.ready_at = ready_at
        self.deadline = deadline
        self.countdown = random.choice(moment.counts)
        # The writes of a stream don't count towards the limit. In a long one, half of them may fail.
        self.requests = -self.countdown * (2 if moment is LONG_STREAM else 1)
        self.confirmations = 0
        self.has_ticked = False
        self.doomed: str | None = None  # The node with a planned crash.


def is_announcement(action: dict) -> bool:
    """Whether the node has sent this type of message to several nodes in a row."""
    if action["kind"] != "message":
        return False
    return len({dest for source, dest, kind in trace.latest(3) if source == action["node"] and kind == action["type"]}) > 1


def busiest_of(nodes: list[str]) -> str:
    """The node that has lately sent the most. It is often in charge, even if others respond to the clients."""
    senders = [sender for sender, _, _ in trace.latest()]
    return max(random.sample(nodes, len(nodes)), key=lambda node: senders.count(node))


def moments_for(terms: dict) -> list[Moment]:
    moments = [CONFIRMED, SERVED, UNUSUAL, ANNOUNCED, RARE, STEP, random.choice([TIMER, SILENCE])]
    if terms["crashes"] and terms["disk"] == "keep":
        moments += [UNSYNCED, WRITTEN, WRITTEN]
    if terms["crashes"] and terms["crashes_in_handlers"]:
        moments.append(IN_HANDLER)
    return moments


class Habits:
    """The adversary's tendencies in one run."""

    def __init__(self, terms: dict) -> None:
        self.rounds = min(terms["faults"], random.choice([1, 2, 3, 4, 6, 8, 12, 12, 12, 12]))
        # Some bugs need many requests. Others need many faults in a row, and then requests only use up the budget.
        self.is_frugal = self.rounds > 4 and not terms["calm_ms"] and chance(Odds.FRUGAL)
        self.tick_ms = 150 if self.is_frugal else random.choice([20, 70, 150])
        # With few kinds of moments and outages, each sequence of them is likely.
        self.moments = random.sample(moments_for(terms), random.randint(1, 3)) + [CONFIRMED] * random.randint(0, 2)
        self.moments += random.choice([[], [], [ANNOUNCED], [ANNOUNCED, ANNOUNCED, SERVED]])
        if chance(Odds.FRUGAL_STREAMS if self.is_frugal else Odds.STREAMS):
            self.moments.append(STREAM)
        self.outages = some_of(terms["outages"])[:2] + terms["outages"][:1] * random.choice([0, 2, 12])
        self.crash_kinds = some_of(terms["crashes"])
        has_long_stream = terms["long_streams"] and chance(terms["long_streams"])
        self.rounds_to_long_stream = random.randint(1, min(3, self.rounds)) if has_long_stream else 0
        # The other habits are probabilities.
        # A strike has a crash.
        self.crashes = random.choice([0.15, 0.4, 0.9]) if self.outages else 1
        # A node crashes right after it has destroyed old content on its disk.
        self.ambushes = random.choice([0, 0.2, 0.7]) if self.crash_kinds else 0
        # A node crashes again at once. The next restart then gets the responses to its first requests.
        self.relapses = random.choice([0, 0, 0.6]) if terms["down_ms"] <= QUICK_RESTART_MS and not terms["calm_ms"] else 0
        # A cut stays while nodes crash.
        self.overlaps = random.choice([0, 0, 0.5]) if self.crash_kinds and not terms["calm_ms"] else 0
        # A write that is confirmed in spite of an outage ends the round.
        self.distrust = random.choice([0, 0.2, 0.8])
        # A round waits for such a write. Beside the calm times of a contract, that wait costs little.
        self.doubts = 0.5 if terms["calm_ms"] else random.choice([0, 0, 0, 0.3])
        # A strike hits the node that has just acted, or the busiest one.
        self.aims = random.choice([0.5, 0.8, 0.95])
        # Of these two, it hits the busiest one.
        self.prefers_busiest = random.choice([0, 0.5, 1])
        # An outage lasts as long as it may. Only a long one makes a node give up on what it has begun.
        self.holds = random.choice([0, 0.7] if terms["calm_ms"] else [0, 0, 0, 0.25])
        # A strike loses a message that is on its way.
        self.losses = random.choice([0, 0, 0.7]) if terms["loss"] else 0
        # An occasion for late copies, a write, a read or many writes at once is taken.
        self.replays = random.choice([0, 0.3, 1]) if terms["late_ms"] else 0
        self.writes = random.choice([0.2, 0.6, 1])
        self.reads = random.choice([0.1, 1, 1])
        self.bursts = random.choice([0, 0, 0, 0.1] if self.is_frugal else [0, 0.1, 0.5])

    def next_moment(self, terms: dict, faults: Any, longest: float) -> tuple[Moment, float]:
        """Returns the moment of the next round, and how long to wait for it. The outage may last `longest` ms more."""
        patience = terms["recovery_ms"]
        self.rounds_to_long_stream -= 1
        if self.rounds_to_long_stream == 0:
            return LONG_STREAM, LONG_STREAM_MS
        if self.relapses and faults.crashed and chance(self.relapses):
            return RESTARTED, patience
        if faults.is_cut_only() and chance(self.doubts):
            return DOUBTED, patience
        if faults.kind and chance(self.holds):
            return random.choice([TIMER, SILENCE, SILENCE]), longest
        moment = random.choice(self.moments)
        if moment is IN_HANDLER and terms["calm_ms"] and faults.kind:
            # The crash would be a second fault.
            return STEP, patience
        if moment in (TIMER, SILENCE):
            return moment, random.choice([10, 30, 100, 300, patience / 2, patience])
        if faults.links or moment in (RARE, IN_HANDLER):
            # The moment may never come.
            return moment, patience / random.randint(1, 3)
        return moment, patience
