# A Raft cluster for scenarios, which can choose its leaders and the order of its messages.
from lib.moments import latest_event
from sim import activity, check, client, cluster, constant, disks, fault, net, now, random, sleep, trace, view, wait_for

LINK_MS, HEARTBEAT_MS = 5, 50
# A request and its response take 10 ms, and up to three syncs of 1 ms. The rest is to spare.
ROUND_TRIP_MS = 20
# This is ten of the longest election timeouts, so a few split votes in a row don't fail a correct program.
ELECTION_MS = 3000


def state(name: str) -> dict:
    """The view of a node. It is empty while the node is down."""
    return view(name) or {}


def delay(source: str, dest: str, ms: int = LINK_MS) -> None:
    """Sets the latency of one direction. Messages that are under way keep theirs, so later ones can overtake them."""
    net.link(source, dest, constant(ms))


def kill(*names: str) -> None:
    """Crashes nodes. Unlike nodes that are cut off, they start no elections until 150 ms after their restart."""
    for name in names:
        fault.kill(name)


def restart(*names: str) -> None:
    for name in names:
        fault.restart(name)


class Raft:
    """Starts the nodes. A sync takes 1 ms, and a crash tears unsynced writes at any byte."""

    def __init__(self, nodes: int, latency: object = None, workers: int = 64) -> None:
        self.nodes = cluster(nodes=nodes, latency=latency or constant(LINK_MS), workers=workers)
        self.operator, self.cut = None, None
        disks.rules(sync_ms=1, sector=1, crash="torn")

    def others(self, *names: str) -> list[str]:
        return [name for name in self.nodes if name not in names]

    def connect(self, *names: str) -> None:
        """Replaces the last partition: these nodes reach each other, and every other node is alone."""
        self.split(list(names), *[[name] for name in self.others(*names)])

    def split(self, *groups: list[str]) -> None:
        """Replaces the last partition by these groups. Without groups, it only ends."""
        if self.cut is not None:
            net.heal(self.cut)
        self.cut = net.partition(*groups) if len(groups) > 1 else None

    def time_out(self, *names: str) -> None:
        """Makes these nodes start an election now."""
        self.operator = self.operator or client("operator")
        for name in names:
            self.operator.send(name, {"type": "timeout_now"})

    async def campaign(self, name: str) -> bool:
        """Returns whether the node wins an election, at the moment of its first heartbeat. Links must take 5 ms.

        It gets three attempts, because the first one may only teach it the current term.
        """
        for _ in range(3):
            self.time_out(name)
            await sleep(LINK_MS)
            await wait_for(sent="append_entries", src=name, timeout=ROUND_TRIP_MS - LINK_MS)
            if state(name).get("role") == "leader":
                return True
        return False

    async def elect(self, name: str, settle: int = ROUND_TRIP_MS) -> None:
        """Makes a node the leader, and gives the followers `settle` ms to hear of it."""
        won = await self.campaign(name)
        activity(won, f"The scenario needs {name} as its leader at {now():,.0f} ms, but {name} lost three elections.")
        await sleep(settle)

    def leader(self, above: int = 0) -> str | None:
        """The running leader with the highest term, if that term is higher than `above`."""
        found = None
        for name in self.nodes:
            node = state(name)
            if node.get("role") == "leader" and node["term"] > above:
                found, above = name, node["term"]
        return found

    async def wait_for_leader(self, above: int = 0) -> str | None:
        end = now() + ELECTION_MS
        while self.leader(above) is None and now() < end:
            await wait_for(sent="append_entries", timeout=100)
            await sleep(1)
        return self.leader(above)

    async def expect_leader(self, name: str, above: int = 0, advice: str = "") -> str | None:
        """Waits for a leader of a term higher than `above`. The check `name` fails if there is none in time."""
        since = now()
        leader = await self.wait_for_leader(above)
        roles = [f"{n} was a {state(n)['role']} in term {state(n)['term']}" for n in self.nodes if state(n)]
        reason = f"A majority was connected from {since:,.0f} ms on, but elected no new leader within 3 seconds. "
        reason += f"At {now():,.0f} ms, {', '.join(roles)}. {advice}"
        check(name, leader is not None, reason.rstrip(), latest_event())
        return leader

    async def random_faults(self, rounds: int, crashes: bool = False) -> None:
        """Loses, repeats and delays messages. Every 400 ms, the leader is cut off or crashes. Then call `heal`."""
        net.loss(1, 10)
        net.duplicate(1, 10)
        net.reorder(1, 10, 200)
        for _ in range(rounds):
            await sleep(400)
            leader = self.leader() or random.choice(self.nodes)
            minority = [leader] + random.sample(self.others(leader), random.randint(0, (len(self.nodes) - 3) // 2))
            if crashes and random.randint(0, 1):
                fault.crash(leader, after="disk")
                await wait_for(crashed=leader, timeout=100)
                fault.cancel(leader)
                kill(*minority)
                restart(*minority)
            else:
                self.split(minority, self.others(*minority))
        await sleep(400)
        self.split()
