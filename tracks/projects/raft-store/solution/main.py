"""A key-value store that Raft replicates.

The program has four layers, and only this file knows about keys and values:

- main.py is the state machine, and handles the requests of clients.
- sessions.py makes sure that a retry takes effect once.
- raft.py gives every node the same commands in the same order.
- storage.py keeps Raft's state on disk.
"""
import json

from raft import Raft, error
from sessions import Sessions
from sim import node, reply


class Store:
    def __init__(self) -> None:
        # JSON turns the keys of a dict into text. So each key is stored as JSON, and survives a snapshot unchanged.
        self.values: dict = {}

    def apply(self, command: dict) -> dict:
        key = json.dumps(command["key"])
        if command["type"] == "write":
            self.values[key] = command["value"]
            return {"type": "write_ok"}
        if key not in self.values:
            return error(20)
        if self.values[key] != command["from"]:
            return error(22)
        self.values[key] = command["to"]
        return {"type": "cas_ok"}

    def query(self, request: dict) -> dict:
        key = json.dumps(request["key"])
        return {"type": "read_ok", "value": self.values[key]} if key in self.values else error(20)

    def snapshot(self) -> dict:
        return self.values

    def restore(self, state: dict) -> None:
        self.values = state


raft = Raft(Sessions(Store()), node.ids)


@node.on("write")
async def write(msg: dict) -> None:
    reply(msg, await raft.submit(msg["body"]))


@node.on("cas")
async def cas(msg: dict) -> None:
    reply(msg, await raft.submit(msg["body"]))


@node.on("read")
async def read(msg: dict) -> None:
    reply(msg, await raft.query(msg["body"]))


@node.on("leader")
def leader(msg: dict) -> None:
    reply(msg, {"type": "leader_ok", "leader": raft.leader, "term": raft.log.term})
