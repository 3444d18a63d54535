"""A Kafka-style log with one leader and a set of in-sync replicas.

The leader puts all requests that need an order into one journal and copies it to the other brokers (replication.py).
Every broker applies the committed part of that journal to its logs (topics.py), so any broker can serve a poll.
`lin-kv` holds only the leader's name and the list of in-sync replicas (metadata.py).
"""

import replication
import topics
from sim import node, reply, rpc

FORWARD_TIMEOUT_MS = 500


@node.on("poll")
def on_poll(msg: dict) -> None:
    reply(msg, {"type": "poll_ok", "msgs": topics.read(msg["body"]["offsets"])})


@node.on("send")
async def on_send(msg: dict) -> None:
    await submit(msg)


@node.on("commit_offsets")
async def on_commit_offsets(msg: dict) -> None:
    await submit(msg)


@node.on("list_committed_offsets")
async def on_list_committed_offsets(msg: dict) -> None:
    # This read goes through the journal too, because a leader may have been replaced without knowing it.
    await submit(msg)


async def submit(msg: dict) -> None:
    """Hands a request to the leader, which responds once the request is committed."""
    leader = replication.leader_name
    if replication.leader is not None:
        replication.leader.propose(msg)
    elif leader is None or leader == node.id or msg["src"] in node.ids:
        reply(msg, {"type": "error", "code": 11, "text": "there is no leader right now"})
    else:
        try:
            reply(msg, await rpc(leader, msg["body"], timeout=FORWARD_TIMEOUT_MS))
        except TimeoutError:
            # The leader may have stored the request, so we can neither repeat it nor say that it failed.
            reply(msg, {"type": "error", "code": 13, "text": "the leader didn't respond"})
