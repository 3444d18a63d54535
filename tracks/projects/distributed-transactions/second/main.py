"""Transactions that agree on their order first, so that a conflict needs no abort.

The order comes from Skeen's algorithm for atomic multicast. A transaction has three rounds:

1. `propose`: each of its groups stores its own steps, and proposes a timestamp.
2. `order`: each group learns the highest proposal, which is the final timestamp.
   A group responds with its reads when no earlier transaction is left on those keys.
3. `finish`: each group applies the appends.

The outcome follows from the proposals alone, so the node that drives the rounds stores
nothing. If that node fails, any group of the transaction repeats the rounds (driver.py).
Each group is a state machine (shard.py) on the Multi-Paxos log of the Raft store project.
"""
from driver import GROUPS, RESEND_MS, Driver, drivers
from paxos import Replica
from shard import Shard
from sim import crypto, every, node, now, send

TAKEOVER_MS = 600

shard = Shard()
replica = Replica(shard, next(group for group in GROUPS if node.id in group))
waiting: set[tuple[str, str]] = set()  # the transactions and drivers that wait for reads
pending_since: dict[str, int] = {}


@node.on("txn")
def on_txn(msg: dict) -> None:
    groups = sorted({key % len(GROUPS) for _, key, _ in msg["body"]["txn"]})
    Driver(crypto.hex(crypto.random_bytes(6)), groups, msg).start()


@node.on("command")
def on_command(msg: dict) -> None:
    command = msg["body"]["command"]

    def on_applied(result: dict) -> None:
        # After an error, the driver sends the command again and finds the new leader.
        if result.get("type") == "error":
            return
        if command["round"] == "order":
            waiting.add((command["id"], msg["src"]))
        else:
            respond(msg["src"], command["id"], command["round"], result)
        if command["round"] != "propose":
            respond_to_ready()

    replica.submit(command, on_applied)


def respond(driver: str, txn_id: str, round_name: str, result: dict) -> None:
    send(driver, {"type": "outcome", "id": txn_id, "round": round_name, **result})


def respond_to_ready() -> None:
    for txn_id, driver in list(waiting):
        if not shard.must_wait(txn_id):
            waiting.remove((txn_id, driver))
            respond(driver, txn_id, "order", {"steps": shard.preview(txn_id)})


def tick() -> None:
    for driver in drivers.values():
        driver.resend()
    for finished in [txn_id for txn_id in pending_since if txn_id not in shard.pending]:
        del pending_since[finished]
    for txn_id, txn in shard.pending.items():
        since = pending_since.setdefault(txn_id, now())
        if now() - since >= TAKEOVER_MS and replica.is_leader() and txn_id not in drivers:
            Driver(txn_id, txn["groups"], None).start()


every(RESEND_MS, tick)
