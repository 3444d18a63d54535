"""A lock service on Multi-Paxos. Leases end on demand, and every node serves watches."""
from locks import Locks
from paxos import Replica
from sim import node, now, reply, sleep

WATCH_MS = 650
WATCH_POLL_MS = 30
MAX_EVENTS = 100

locks = Locks()
replica = Replica(locks, node.ids)


@node.on("leader")
def on_leader(msg: dict) -> None:
    reply(msg, replica.status())


@node.on("acquire")
@node.on("release")
@node.on("put")
def on_request(msg: dict) -> None:
    command = dict(msg["body"])
    if "lock" in command:
        command["expired_grant"] = locks.expired_grant(command["lock"])
    replica.submit(command, lambda result: reply(msg, result))


@node.on("watch")
async def on_watch(msg: dict) -> None:
    """Respond from this node's own events. They are all chosen, so they are final."""
    start = max(msg["body"]["revision"] - 1, 0)
    deadline = now() + WATCH_MS
    while len(locks.events) <= start and now() < deadline:
        await sleep(WATCH_POLL_MS)
    reply(msg, {"type": "watch_ok", "events": locks.events[start:start + MAX_EVENTS]})
