"""Each node sends its own values directly to all peers, in batches that also carry cumulative acknowledgements."""

from typing import Any

from sim import every, node, now, reply, send

Json = dict[str, Any]

BATCH_MS = 250
ACK_MS = 1200
RETRY_MS = 2000

values: set[int] = set()
own: list[int] = []
announced = 0
acked: dict[str, int] = {}
received_count: dict[str, int] = {}
sent_at: dict[str, int] = {}
ack_due: dict[str, int] = {}


@node.on("topology")
def on_topology(msg: Json) -> None:
    reply(msg, {"type": "topology_ok"})


@node.on("broadcast")
def on_broadcast(msg: Json) -> None:
    values.add(msg["body"]["message"])
    own.append(msg["body"]["message"])
    reply(msg, {"type": "broadcast_ok"})


@node.on("read")
def on_read(msg: Json) -> None:
    reply(msg, {"type": "read_ok", "messages": sorted(values)})


@node.on("batch")
def on_batch(msg: Json) -> None:
    peer, body = msg["src"], msg["body"]
    values.update(body["values"])
    acked[peer] = max(acked.get(peer, 0), body["ack"])
    if body["count"] > received_count.get(peer, 0) or body["retry"]:
        ack_due.setdefault(peer, now() + ACK_MS)
    received_count[peer] = max(received_count.get(peer, 0), body["count"])


def update(peer: str, news: bool) -> None:
    missing = own[acked.get(peer, 0) :]
    retry = bool(missing) and now() - sent_at.get(peer, 0) >= RETRY_MS
    if news or retry:
        sent_at[peer] = now()
    elif peer not in ack_due or now() < ack_due[peer]:
        return
    ack_due.pop(peer, None)
    send(peer, {"type": "batch", "values": missing, "count": len(own), "ack": received_count.get(peer, 0), "retry": retry})


def flush() -> None:
    global announced
    for peer in node.peers:
        update(peer, len(own) > announced)
    announced = len(own)


@node.start
def start() -> None:
    every(BATCH_MS, flush)
