"""Broadcast through a hub. Each link carries a stream of values with cumulative acknowledgements."""
from dataclasses import dataclass, field

from sim import every, node, now, reply, send

BATCH_MS = 80
RETRY_MS = 500


@dataclass
class Link:
    stream: list[int] = field(default_factory=list)  # all values for the peer, in order
    sent: int = 0
    acked: int = 0
    received: int = 0  # how much of the peer's stream we have without a gap
    retry_at: int = 0


values: set[int] = set()
links: dict[str, Link] = {}


@node.start
def start() -> None:
    hub = node.ids[0]
    for peer in node.peers if node.id == hub else [hub]:
        links[peer] = Link()
    every(BATCH_MS, flush)


def learn(batch: list[int], source: str) -> None:
    for value in batch:
        if value in values:
            continue
        values.add(value)
        for peer, link in links.items():
            if peer != source:
                link.stream.append(value)


def flush() -> None:
    for peer, link in links.items():
        if link.acked < link.sent and now() >= link.retry_at:
            link.sent = link.acked
        batch = link.stream[link.sent:]
        if not batch:
            continue
        if link.sent == link.acked:
            link.retry_at = now() + RETRY_MS
        send(peer, {"type": "batch", "start": link.sent, "values": batch})
        link.sent = len(link.stream)


@node.on("batch")
def on_batch(msg: dict) -> None:
    body, link = msg["body"], links[msg["src"]]
    learn(body["values"], msg["src"])
    if body["start"] <= link.received:
        link.received = max(link.received, body["start"] + len(body["values"]))
    send(msg["src"], {"type": "ack", "count": link.received})


@node.on("ack")
def on_ack(msg: dict) -> None:
    count, link = msg["body"]["count"], links[msg["src"]]
    if count > link.acked:
        link.acked = count
        link.retry_at = now() + RETRY_MS


@node.on("topology")
def on_topology(msg: dict) -> None:
    reply(msg, {"type": "topology_ok"})


@node.on("broadcast")
def on_broadcast(msg: dict) -> None:
    learn([msg["body"]["message"]], msg["src"])
    reply(msg, {"type": "broadcast_ok"})


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "messages": sorted(values)})
