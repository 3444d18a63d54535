"""Every node has all keys, runs transactions alone, and tells the others afterwards.

Each transaction gets a stamp: the time of a Lamport clock, and the node's name to break ties. Of two values for a key, the
one with the higher stamp wins. So all nodes put the transactions in the same order, however their messages arrive.

No handler waits while it changes the store, and a transaction's final writes always travel together. So other
transactions see all of them or none, which makes the store read atomic.

A node keeps a log of its own transactions, and regularly sends each peer the part that the peer hasn't acknowledged.
"""

from sim import every, node, reply, send

REPLICATE_MS = 200

Stamp = tuple[int, str]

lamport_time = 0
values: dict[int, int] = {}
stamps: dict[int, Stamp] = {}
# Each entry has a transaction's time and its writes. They are pairs, because JSON would turn the keys of a dict into text.
log: list[tuple[int, list[tuple[int, int]]]] = []
# For each peer, the number of log entries that it has.
acknowledged: dict[str, int] = {}


def apply(stamp: Stamp, writes: list[tuple[int, int]]) -> None:
    for key, value in writes:
        if key not in stamps or stamp > stamps[key]:
            values[key], stamps[key] = value, stamp


@node.on("txn")
def txn(msg: dict) -> None:
    writes: dict[int, int] = {}
    results = []
    for kind, key, value in msg["body"]["txn"]:
        if kind == "w":
            writes[key] = value
        results.append([kind, key, writes.get(key, values.get(key))])
    if writes:
        commit(list(writes.items()))
    reply(msg, {"type": "txn_ok", "txn": results})


def commit(writes: list[tuple[int, int]]) -> None:
    global lamport_time
    lamport_time += 1
    apply((lamport_time, node.id), writes)
    log.append((lamport_time, writes))


def replicate() -> None:
    for peer in node.peers:
        entries = log[acknowledged.get(peer, 0) :]
        if entries:
            send(peer, {"type": "entries", "entries": entries, "end": len(log)})


@node.on("entries")
def on_entries(msg: dict) -> None:
    global lamport_time
    for time, writes in msg["body"]["entries"]:
        lamport_time = max(lamport_time, time)
        apply((time, msg["src"]), writes)
    send(msg["src"], {"type": "received", "end": msg["body"]["end"]})


@node.on("received")
def on_received(msg: dict) -> None:
    acknowledged[msg["src"]] = max(acknowledged.get(msg["src"], 0), msg["body"]["end"])


every(REPLICATE_MS, replicate)
