"""Anti-entropy and hinted handoff.

Every round, a node sends each peer the root of a Merkle tree with two levels, over the keys that both own.
A peer with another root returns its buckets' digests, and gets our records of the buckets that differ.
"""

import placement
import store
from sim import node, rpc, send

INTERVAL_MS = 1000
HANDOFF_TIMEOUT_MS = 200


def root(peer: str) -> int:
    return sum(store.digests[peer])


async def run_round() -> None:
    for peer in placement.members:
        if peer != node.id:
            send(peer, {"type": "root", "root": root(peer)})
    await hand_off_hints()


@node.on("root")
def on_root(msg: dict) -> None:
    peer = msg["src"]
    if peer not in placement.members:
        placement.add_members([peer])
        store.rebuild_index()
    if msg["body"]["root"] != root(peer):
        send(peer, {"type": "digests", "digests": store.digests[peer]})


@node.on("digests")
def on_digests(msg: dict) -> None:
    peer, theirs = msg["src"], msg["body"]["digests"]
    differing = {number for number, digest in enumerate(store.digests[peer]) if digest != theirs[number]}
    shared = [key for key in store.records if key not in store.hints and peer in placement.owners(key)]
    records = {key: store.records[key] for key in shared if store.bucket(key) in differing}
    if records:
        send(peer, {"type": "repair", "records": records})


@node.on("repair")
async def on_repair(msg: dict) -> None:
    await store.save(msg["body"]["records"])


async def hand_off_hints() -> None:
    """Sends the keys that we don't own to their owners, and drops those that all three have saved."""
    hints = {key: store.records[key] for key in store.hints}
    unconfirmed = set()
    for peer in list(placement.members):
        records = {key: record for key, record in hints.items() if peer in placement.owners(key)}
        if records:
            try:
                await rpc(peer, {"type": "save", "records": records}, HANDOFF_TIMEOUT_MS)
            except TimeoutError:
                unconfirmed.update(records)
    for key, record in hints.items():
        # A put may have changed the record while we waited.
        if key not in unconfirmed and store.records.get(key) == record:
            store.drop_hint(key)
