"""The state machine of a group: the shards that it holds, and those that it hands over.

A shard is in one place at a time: with a group, or in a handoff to one group.
Its epoch counts its handoffs, so a group recognizes a late copy of a handoff.
"""
from plans import FIRST_PLAN, OWN_GROUP, SHARDS
from store import Store

NOT_HERE = {"type": "not_here"}


class Shards:
    def __init__(self) -> None:
        self.plan = FIRST_PLAN
        self.epochs = [0] * SHARDS
        self.stores: list[Store | None] = [Store() if owner == OWN_GROUP else None for owner in self.plan["owners"]]
        self.handoffs: list[dict | None] = [None] * SHARDS
        self.has_garbage = False  # whether the disk still holds a shard that is gone

    def apply(self, command: dict) -> dict:
        if command["type"] == "adopt":
            return self.adopt(command["plan"])
        if command["type"] == "receive":
            # With a plan older than the sender's, this group would send the shard back.
            self.adopt(command["plan"])
            return self.receive(command["shard"], command["epoch"], command["state"])
        if command["type"] == "forget":
            return self.forget(command["shard"], command["epoch"])
        store = self.stores[command["key"] % SHARDS]
        return NOT_HERE if store is None else store.apply(command)

    def adopt(self, plan: dict) -> dict:
        """Follow this plan, unless it is old. Report whether the group has all its shards."""
        if plan["version"] > self.plan["version"]:
            self.plan = plan
            self.start_handoffs()
        owned = [self.stores[shard] for shard in range(SHARDS) if self.plan["owners"][shard] == OWN_GROUP]
        return {"type": "adopt_ok", "version": self.plan["version"], "complete": None not in owned}

    def receive(self, shard: int, epoch: int, state: dict) -> dict:
        if epoch > self.epochs[shard]:
            self.epochs[shard] = epoch
            self.stores[shard] = load_store(state)
            self.handoffs[shard] = None
            self.start_handoffs()
        return {"type": "receive_ok"}

    def forget(self, shard: int, epoch: int) -> dict:
        if epoch == self.epochs[shard]:
            self.handoffs[shard] = None
            self.has_garbage = True
        return {"type": "forget_ok"}

    def start_handoffs(self) -> None:
        for shard, owner in enumerate(self.plan["owners"]):
            store = self.stores[shard]
            if store is not None and owner != OWN_GROUP:
                self.stores[shard] = None
                self.epochs[shard] += 1
                self.handoffs[shard] = {"to": owner, "epoch": self.epochs[shard], "state": store.snapshot()}

    def snapshot(self) -> dict:
        stores = [None if store is None else store.snapshot() for store in self.stores]
        return {"plan": self.plan, "epochs": self.epochs, "stores": stores, "handoffs": self.handoffs}

    def restore(self, state: dict) -> None:
        self.plan = state["plan"]
        self.epochs = state["epochs"]
        self.stores = [None if store is None else load_store(store) for store in state["stores"]]
        self.handoffs = state["handoffs"]


def load_store(state: dict) -> Store:
    store = Store()
    store.restore(state)
    return store
