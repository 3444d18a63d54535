"""Decides which servers form the chain. Each new chain gets the next epoch.

A member is one incarnation of a server, such as "n2/5f03a1c4". So a server that
restarts is a new member, and its old member times out like any crashed one.
"""
from sim import every, node, now, send

NAME = "n1"
HEARTBEAT_MS = 100
SUSPECT_MS = 600

epoch = 0
chain: list[str] = []
complete: list[str] = []  # the members that are known to have every confirmed write
heard_at: dict[str, int] = {}


def start() -> None:
    node.on("heartbeat")(on_heartbeat)
    every(HEARTBEAT_MS, reconfigure)


def on_heartbeat(msg: dict) -> None:
    body = msg["body"]
    member = body["member"]
    heard_at[member] = now()
    if body["epoch"] < epoch:
        send(msg["src"], {"type": "chain", "epoch": epoch, "chain": chain})
    elif body["has_state"] and member not in complete:
        complete.append(member)


def reconfigure() -> None:
    global epoch, chain, complete
    alive = [member for member, time in heard_at.items() if now() - time < SUSPECT_MS]
    # Before the first epoch there are no writes that a member could lack.
    survivors = [member for member in complete if member in alive] if epoch else alive
    # Without a survivor, the only safe choice is to wait for one to come back.
    if not survivors or set(alive) == set(chain):
        return
    epoch += 1
    complete = survivors
    chain = survivors + [member for member in alive if member not in survivors]
