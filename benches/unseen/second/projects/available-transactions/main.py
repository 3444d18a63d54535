"""Last writer wins, with one Lamport stamp per transaction.

A node numbers the changes of its store. It sends each peer all cells that changed since
the peer's last acknowledgement. They travel in one message, so transactions stay whole.
"""
from sim import every, node, reply, send

Stamp = tuple[int, str]

lamport = 0
values: dict[int, int] = {}
stamps: dict[int, Stamp] = {}
revision = 0
changed_at: dict[int, int] = {}
acked: dict[str, int] = {}


def store(key: int, value: int, stamp: Stamp) -> None:
    global revision
    if key not in stamps or stamp > stamps[key]:
        values[key] = value
        stamps[key] = stamp
        revision += 1
        changed_at[key] = revision


@node.on("txn")
def on_txn(msg: dict) -> None:
    global lamport
    writes: dict[int, int] = {}
    result: list[list] = []
    for kind, key, value in msg["body"]["txn"]:
        if kind == "w":
            writes[key] = value
        else:
            value = writes.get(key, values.get(key))
        result.append([kind, key, value])
    if writes:
        lamport += 1
        for key, value in writes.items():
            store(key, value, (lamport, node.id))
    reply(msg, {"type": "txn_ok", "txn": result})


def push() -> None:
    for peer in node.peers:
        since = acked.get(peer, 0)
        if since < revision:
            keys = [key for key, at in changed_at.items() if at > since]
            cells = [[key, values[key], stamps[key][0], stamps[key][1]] for key in keys]
            send(peer, {"type": "delta", "cells": cells, "upto": revision})


@node.on("delta")
def on_delta(msg: dict) -> None:
    global lamport
    body = msg["body"]
    for key, value, time, writer in body["cells"]:
        lamport = max(lamport, time)
        store(key, value, (time, writer))
    send(msg["src"], {"type": "ack", "upto": body["upto"]})


@node.on("ack")
def on_ack(msg: dict) -> None:
    peer = msg["src"]
    acked[peer] = max(acked.get(peer, 0), msg["body"]["upto"])


@node.start
def start() -> None:
    every(200, push)
