"""The groups: which nodes they have, this node's replica, and calls to any of them."""
import json

from raft import Raft, error
from shards import SHARDS, Shards
from sim import after, node, reply, rpc

CALL_MS = 150

SIZE = 3 if len(node.ids) >= 6 else 1
GROUPS = {f"g{index + 1}": node.ids[index * SIZE:(index + 1) * SIZE] for index in range(len(node.ids) // SIZE)}
FIRST_OWNERS = [f"g{shard % len(GROUPS) + 1}" for shard in range(SHARDS)]
MY_GROUP = f"g{node.ids.index(node.id) // SIZE + 1}"


class CompactingRaft(Raft):
    """Takes a snapshot after a drop, because the log still holds the values of the dropped shards."""

    def apply_up_to(self, index: int) -> None:
        super().apply_up_to(index)
        if self.machine.has_dropped:
            self.machine.has_dropped = False
            self.log.set_snapshot(self.applied, self.log.term_at(self.applied), json.dumps(self.machine.snapshot()))
            after(0, self.log.flush)


raft = CompactingRaft(Shards([shard for shard in range(SHARDS) if FIRST_OWNERS[shard] == MY_GROUP]), GROUPS[MY_GROUP])
# The position of the node to call in each group. Any node will do, because Raft forwards to its leader.
contact = {group: 0 for group in GROUPS}


async def call_group(group: str, command: dict) -> dict:
    """Makes one attempt. After error 0 or 11, the caller may repeat the command."""
    if group == MY_GROUP:
        return await run_here(command)
    position = contact[group]
    try:
        return await rpc(GROUPS[group][position], {"type": "command", "command": command}, timeout=CALL_MS)
    except TimeoutError:
        contact[group] = (position + 1) % SIZE
        return error(0)


@node.on("command")
async def on_command(msg: dict) -> None:
    reply(msg, await run_here(msg["body"]["command"]))


async def run_here(command: dict) -> dict:
    return await raft.query(command) if command["type"] == "read" else await raft.submit(command)
