"""A replicated key-value store on Multi-Paxos. Only the leader serves clients."""
from paxos import Replica
from sim import node, reply
from store import Store, to_command

replica = Replica(Store(), node.ids)


@node.on("leader")
def on_leader(msg: dict) -> None:
    reply(msg, replica.status())


@node.on("read")
@node.on("write")
@node.on("cas")
def on_request(msg: dict) -> None:
    command = to_command(msg["body"])
    replica.submit(command, lambda result: reply(msg, result), read_only=command["type"] == "read")
