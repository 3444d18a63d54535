# Only n1 runs the learner's program. The scenario speaks for its peers, so it controls every message to the millisecond.
from lib.raft import latest_event, state
from lib.staged import check_stage
from sim import client, cluster, constant, disks, now, sleep, trace

# A message takes 1 ms to reach n1, and n1 may sync twice before it responds.
STEP_MS = 4


async def sleep_until(ms: float) -> None:
    await sleep(max(0, ms - now()))


class Script:
    def __init__(self, nodes: int) -> None:
        programs = {f"n{number}": "lib/election_peer.py" for number in range(2, nodes + 1)}
        self.peers = cluster(nodes=nodes, latency=constant(1), programs=programs)[1:]
        self.operator = client("operator")
        disks.rules(sync_ms=1)

    def send(self, peer: str, kind: str, **fields: object) -> float:
        """Sends n1 a message from a peer. Returns the time at which it will arrive."""
        self.operator.send(peer, {"type": "relay", "message": {"type": kind, **fields}})
        return now() + 1

    async def tell(self, peer: str, kind: str, **fields: object) -> float:
        """Like `send`, but also gives n1 the time to handle the message."""
        arrival = self.send(peer, kind, **fields)
        await sleep(STEP_MS)
        return arrival

    async def elect(self) -> float:
        """Gives n1 the votes of all peers. Returns the time at which it wins."""
        self.operator.send("n1", {"type": "timeout_now"})
        await sleep(STEP_MS)
        term, won_at = state("n1").get("term", 0), now() + 1
        for peer in self.peers:
            self.send(peer, "request_vote_response", term=term, granted=True)
        await sleep(STEP_MS)
        return won_at

    def sent(self, kind: str, since: float = 0, to: str = "n2") -> list[dict]:
        return [message for message in trace.messages(src="n1", dest=to, type=kind) if message["sent_at"] >= since]

    def expect(self, name: str, story: str, **fields: object) -> None:
        """Compares fields of n1's view. `story` says what has happened before."""
        shown = state("n1")
        for field, expected in fields.items():
            reason = f"{story} At {now():,.0f} ms, n1's {field} was {shown.get(field)} (expected: {expected})."
            check_stage(name, shown.get(field) == expected, reason, latest_event())
