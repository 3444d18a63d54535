"""Repair by change feeds, as in CouchDB's replication.

Each node numbers its changes, and each peer asks for those after its cursor. Cursors
are only in memory, so after a restart a node gets all its keys again. A cursor also
acknowledges the changes before it, which tells a node when it may drop a foreign key.
"""
import records
from placement import add_member, members, owners
from sim import after, crypto, node, reply, rpc, sleep

PULL_MS = 1000
TIMEOUT_MS = 150

# The numbers start again after a restart, so a cursor names the incarnation that issued it.
INCARNATION = crypto.hex(crypto.random_bytes(4))

acknowledged: dict[str, int] = {}


def start() -> None:
    for peer in node.peers:
        follow(peer)


def follow(peer: str) -> None:
    async def run() -> None:
        cursor = ["", 0]
        while True:
            try:
                response = await rpc(peer, {"type": "pull", "cursor": cursor}, timeout=TIMEOUT_MS)
            except TimeoutError:
                pass
            else:
                for key, record in response["records"].items():
                    records.add(key, record)
                drop_foreign_keys()
                await records.sync()
                cursor = response["cursor"]
            await sleep(PULL_MS)

    after(0, run)


@node.on("pull")
def on_pull(msg: dict) -> None:
    peer = msg["src"]
    if peer not in members:
        add_member(peer)
        follow(peer)
    incarnation, number = msg["body"]["cursor"]
    since = number if incarnation == INCARNATION else 0
    acknowledged[peer] = since
    news = {key: records.by_key[key] for key, change in records.changed_at.items() if change > since and peer in owners(key)}
    reply(msg, {"type": "pull_ok", "records": news, "cursor": [INCARNATION, records.changes]})


def drop_foreign_keys() -> None:
    """Drop each key that this node doesn't own, once all owners have it on their disks."""
    for key, change in list(records.changed_at.items()):
        nodes = owners(key)
        if node.id not in nodes and all(acknowledged.get(owner, 0) >= change for owner in nodes):
            records.drop(key)
