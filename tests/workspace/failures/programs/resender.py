"""A broadcast that resends each value until the peer has acknowledged it."""
from sim import every, node, reply, send

seen: list[int] = []
pending: dict[str, set[int]] = {}


@node.on("broadcast")
def broadcast(msg: dict) -> None:
    value = msg["body"]["message"]
    learn(value)
    for peer in node.peers:
        pending.setdefault(peer, set()).add(value)
        send(peer, {"type": "gossip", "items": [value]})
    reply(msg, {"type": "broadcast_ok"})


def learn(value: int) -> None:
    if value not in seen:
        seen.append(value)


@node.on("gossip")
def gossip(msg: dict) -> None:
    for value in msg["body"]["items"]:
        learn(value)
    send(msg["src"], {"type": "ack", "items": msg["body"]["items"]})


@node.on("ack")
def ack(msg: dict) -> None:
    peer, items = msg["src"], msg["body"]["items"]
    pending[peer] = {value for value in pending[peer] if value not in items}


def resend() -> None:
    for peer, values in pending.items():
        if values:
            send(peer, {"type": "gossip", "items": sorted(values)})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "messages": seen})


every(300, resend)
