"""Transactions in a sorted write log that is replayed, as in Bayou.

Keys have no versions. Each node keeps the writes of all transactions in one log,
sorted by Lamport time and node. Nodes pull each other's transactions. If one
belongs in the middle of the log, the node replays the log from there on.
"""
from bisect import bisect_left

from sim import every, node, reply, send

PULL_MS = 200
PULL_LIMIT = 500

# An entry is a transaction's Lamport time, its node, and its keys with their values.
Entry = tuple[int, str, list[tuple[int, int]]]

values: dict[int, int] = {}
write_log: list[Entry] = []
own: list[Entry] = []
# How many of each peer's transactions this node has. They arrive without gaps.
received: dict[str, int] = {}


@node.on("txn")
def txn(msg: dict) -> None:
    """This handler never waits, so nobody sees a part of a transaction."""
    results = []
    writes: dict[int, int] = {}
    for kind, key, value in msg["body"]["txn"]:
        if kind == "w":
            values[key] = writes[key] = value
        results.append([kind, key, values.get(key)])
    if writes:
        time = write_log[-1][0] + 1 if write_log else 0
        entry = (time, node.id, list(writes.items()))
        write_log.append(entry)
        own.append(entry)
    reply(msg, {"type": "txn_ok", "txn": results})


def pull() -> None:
    for peer in node.peers:
        send(peer, {"type": "pull", "start": received.get(peer, 0)})


@node.start
def start_pulling() -> None:
    every(PULL_MS, pull)


@node.on("pull")
def on_pull(msg: dict) -> None:
    start = msg["body"]["start"]
    entries = own[start : start + PULL_LIMIT]
    if entries:
        send(msg["src"], {"type": "entries", "start": start, "entries": entries})


@node.on("entries")
def on_entries(msg: dict) -> None:
    peer, body = msg["src"], msg["body"]
    known = received.get(peer, 0)
    new: list[Entry] = [tuple(e) for e in body["entries"][known - body["start"] :]]
    if not new:
        return
    received[peer] = known + len(new)
    position = bisect_left(write_log, new[0])
    write_log[position:] = sorted(write_log[position:] + new)
    # Writes don't depend on earlier values, so there is nothing to undo first.
    for _, _, writes in write_log[position:]:
        values.update(writes)
